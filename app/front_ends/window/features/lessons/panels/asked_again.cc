// The bar above a lesson while the learner repeats a question. It shows which question this is,
// when it will be asked again, and a button for the next one.
#include "app/front_ends/window/features/lessons/actions.h"
#include "app/front_ends/window/features/lessons/learning.h"
#include "app/front_ends/window/features/lessons/panels/guide_pane.h"
#include "app/front_ends/window/features/lessons/panels/lessons.h"
#include "app/teaching/progress/schedule.h"

namespace ui {
namespace {

std::string when_asked_again(const progress::Memory& memory, const AskedAgain& question) {
  const auto& answers =
      memory.learnt().lessons.at(question.lesson).questions.at(question.marks).answers;
  const auto then = progress::asked_again_at(answers);
  if (!then) return tr("Right: this one is learnt");
  const std::uint64_t days = progress::days_until(*then, memory.now());
  if (days == 1) return tr("Asked again tomorrow");
  return tr("Right: again in {1} days", days);
}

}  // namespace

void draw_asked_again(PanelContext& c, const scene::Box& box) {
  const Round& round = *c.part<Learning>().round();
  const std::size_t number = round.at + 1;
  const bool answered = c.part<Learning>().answered_now().has_value();
  const std::string text = answered
                               ? when_asked_again(c.part<Learning>().memory(), round.question())
                               : tr("Asked again: {1} of {2}", number, round.questions.size());
  // The button has no frame until the learner has answered.
  const ButtonOptions next{
      .label = number == round.questions.size() ? tr("To the lessons") : tr("Next question"),
      .kind = answered ? ButtonKind::kPlain : ButtonKind::kQuiet,
      .tip = {answered ? "" : tr("If you skip it, it is asked again later")}};
  const auto content = [&](Column& column) {
    column.line({piece::text(text, column.type().heading), piece::fill(),
                 piece::button("again.next", next, c.sends(action::kAskAgain))});
  };
  show_guide_strip(c, box, {"###asked_again", c.gui.theme->select, content});
}

}  // namespace ui
