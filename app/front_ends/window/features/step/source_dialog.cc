// The function of raft/ or kv/ that checks a rule, with that line lit.
#include "app/front_ends/window/common/dialog_box.h"
#include "app/front_ends/window/features/step/dialogs.h"
#include "app/front_ends/window/features/step/step_state.h"

namespace ui {
namespace {

// Draws the function with line `lit_line` lit. Returns how many of its lines can be folded.
std::size_t draw_function(PanelContext& c, DialogBox& box, const step::Source& source,
                          std::size_t lit_line) {
  const Type& type = box.type();
  box.caption(std::string(source.function), bold(type.code), source.text(), type.small_code);
  box.gap(Gap::kSmall);
  std::size_t foldable = 0;
  for (const step::SourceLine& line : source.lines()) {
    if (line.folded) ++foldable;
    if (line.folded && !c.state.own<StepState>().unfolds_mistakes) continue;
    const bool lit = line.number == lit_line;
    const std::size_t indent = std::min(line.text.size(), line.text.find_first_not_of(' '));
    const bool faint = line.folded || line.text.substr(indent).starts_with("//");
    box.item("", {.chosen = lit, .padding = lit ? Gap::kTight : Gap::kNone}, [&](Column& item) {
      const scene::Box drawn = item.line(
          {piece::right_aligned(std::to_string(line.number), type.small_code, "000"),
           piece::text(std::string(line.text),
                       faint ? type.small_code : colored(type.small_code, type.body.color))});
      if (lit && c.state.dialog.fresh) box.reveal(drawn);
    });
  }
  box.gap(Gap::kSmall);
  return foldable;
}

}  // namespace

void draw_source(PanelContext& c, DialogBox& box) {
  StepState& state = c.state.own<StepState>();
  if (c.state.dialog.fresh) state.unfolds_mistakes = false;
  std::size_t foldable = draw_function(c, box, state.source, state.source.line);
  if (const auto answering = state.source.answering())
    foldable += draw_function(c, box, *answering, 0);
  if (foldable > 0) {
    const std::string label = state.unfolds_mistakes ? tr("Fold the mistakes that are off")
                                                     : tr("Unfold the mistakes that are off");
    box.flow({piece::button("source.fold", {.label = label},
                            [&state] { state.unfolds_mistakes = !state.unfolds_mistakes; })});
  }
  box.scroll_with_arrows();
  box.foot({.no = tr("Close")});
}

}  // namespace ui
