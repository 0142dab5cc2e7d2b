// The dialog that offers each piece of work that was not saved.
#include "app/front_ends/window/common/dialog_box.h"
#include "app/front_ends/window/shell/dialogs.h"
#include "app/front_ends/window/shell/requests.h"

namespace ui {
namespace {

std::string kind_of_spare(const Spare& spare) {
  if (spare.kind == Writing::kStory) return tr("a story");
  if (spare.kind == Writing::kLecture) return tr("a lecture");
  if (spare.kind == Writing::kScenario) return tr("a scenario");
  return spare.kind == Writing::kDrawing ? tr("a drawing of logs") : tr("a run");
}

}  // namespace

void draw_recover(PanelContext& c, DialogBox& box) {
  DialogState& dialog = c.state.dialog;
  box.paragraph(dialog.spares.empty() ? tr("There is nothing to recover.")
                                      : tr("This work was not saved when Raftarium ended."),
                box.type().soft);
  box.error();
  for (std::size_t i = 0; i < dialog.spares.size(); ++i) {
    const Spare& spare = dialog.spares[i];
    const std::string number = std::to_string(i + 1);
    const bool first = i == 0;
    // The first click on Delete only asks.
    const bool sure = dialog.overwrite == spare.path;
    const Callback ask = [&] { dialog.overwrite = spare.path; };
    box.row(spare.name, kind_of_spare(spare) + (spare.detail.empty() ? "" : " · " + spare.detail),
            {piece::button("recover.delete:" + number,
                           {.label = sure ? tr("Delete for good") : tr("Delete"),
                            .kind = sure ? ButtonKind::kDanger : ButtonKind::kPlain},
                           sure ? c.sends(DeleteSpare{spare}) : ask),
             piece::button("recover.open:" + number,
                           {.label = tr("Open"),
                            .key = first ? "Enter" : "",
                            .kind = first ? ButtonKind::kPrimary : ButtonKind::kPlain},
                           c.sends(RecoverSpare{spare}))});
  }
  if (dialog.spares.empty()) return box.foot({.no = tr("Close")});
  box.foot({.on_yes = c.sends(RecoverSpare{dialog.spares.front()}), .no = tr("Later")});
}

}  // namespace ui
