// Above a lesson while a question of it is asked again after days: which of how many it is, when it
// comes back, and the way to the next.
#include "app/front_ends/window/learning/learning.h"
#include "app/front_ends/window/panels/lessons/lessons.h"
#include "app/teaching/progress/schedule.h"

namespace ui {
namespace {

// When a question with these answers is asked again.
std::string told(const progress::Memory& memory, const AskedAgain& question) {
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
  const Round& round = *c.learning.round();
  Pane s(c.gui, "###asked_again", box, c.gui.theme->select);
  const scene::Theme& t = s.t();
  const float x = c.layout.tabbed || c.layout.small ? 20.0f : 32.0f, middle = s.h() / 2;
  const bool last = round.at + 1 == round.questions.size();
  const bool answered = c.learning.answered_now().has_value();
  const std::string next = last ? tr("To the lessons") : tr("Next question");
  const float w = button_width(s, next, "");
  // Before there is an answer the question is what matters.
  if (button(s, "again.next", {s.w() - x - w, middle - 15, w, 30},
             {.label = next,
              .kind = answered ? ButtonKind::kPlain : ButtonKind::kQuiet,
              .tip = {answered ? "" : tr("Without an answer it is asked another time"), "", ""}}))
    c.out.emplace_back(Action::kAskAgain);
  const std::string text =
      answered ? told(c.learning.memory(), round.question())
               : tr("Asked again: {1} of {2}", round.at + 1, round.questions.size());
  s.list().text_within(x, middle + 5, text, s.w() - 2 * x - w - 12,
                       {.size = 14, .color = t.ink, .weight = 600});
  s.list().line({0, s.h() - 0.5f}, {s.w(), s.h() - 0.5f}, {.stroke = t.divider, .width = 1});
  s.flush();
}

}  // namespace ui
