// The dialogs of Draw logs: what to start from, and logs as text.
#include "app/front_ends/window/common/dialog_box.h"
#include "app/front_ends/window/features/draw_logs/dialogs.h"
#include "app/front_ends/window/features/draw_logs/requests.h"
#include "app/front_ends/window/features/draw_logs/set_up.h"

namespace ui {

void draw_start_from(PanelContext& c, DialogBox& box) {
  add_starts(c, box);
  box.foot({.no = tr("Close")});
}

void draw_paste_logs(PanelContext& c, DialogBox& box) {
  constexpr std::size_t kLines = 9;
  DialogState& dialog = c.state.dialog;
  box.paragraph(
      tr("Paste or type one log on each line, such as n1: 1 1 4. A spreadsheet's cells and a "
         "scenario with boot lines work, too."),
      box.type().soft);
  box.line({piece::input("paste.text", dialog.path, {.focus = dialog.fresh, .lines = kLines})});
  box.error();
  box.foot(Pieces{
      piece::fill(), box.close_button(tr("Cancel")),
      piece::button("dialog.yes", {.label = tr("Use these logs"), .kind = ButtonKind::kPrimary},
                    [&] { c.out.emplace_back(ReadLogs{dialog.path}); })});
}

}  // namespace ui
