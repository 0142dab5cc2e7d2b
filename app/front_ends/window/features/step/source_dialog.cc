// The function of raft/ or kv/ that checks a rule, with that line lit.
#include "app/front_ends/window/common/dialog_box.h"
#include "app/front_ends/window/features/step/dialogs.h"
#include "app/front_ends/window/features/step/step_state.h"

namespace ui {

void draw_source(PanelContext& c, DialogBox& box) {
  const step::Source& source = c.state.own<StepState>().source;
  const Type& type = box.type();
  const std::vector<std::string_view> lines = source.lines();
  box.caption(std::string(source.function), bold(type.code), source.text(), type.small_code);
  box.gap(Gap::kSmall);
  for (std::size_t i = 0; i < lines.size(); ++i) {
    const std::string_view line = lines[i];
    const bool lit = source.first_line + i == source.line;
    const bool comment =
        line.substr(std::min(line.size(), line.find_first_not_of(' '))).starts_with("//");
    box.item("", {.chosen = lit, .padding = lit ? Gap::kTight : Gap::kNone}, [&](Column& item) {
      const scene::Box drawn = item.line(
          {piece::right_aligned(std::to_string(source.first_line + i), type.small_code, "000"),
           piece::text(std::string(line),
                       comment ? type.small_code : colored(type.small_code, type.body.color))});
      if (lit && c.state.dialog.fresh) box.reveal(drawn);
    });
  }
  box.scroll_with_arrows();
  box.foot({.no = tr("Close")});
}

}  // namespace ui
