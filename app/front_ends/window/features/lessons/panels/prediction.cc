#include "app/front_ends/window/features/lessons/panels/prediction.h"

#include <algorithm>
#include <optional>

#include "app/front_ends/window/common/signs.h"
#include "app/front_ends/window/features/lessons/drawings/marks.h"
#include "app/front_ends/window/features/lessons/panels/guide_pane.h"
#include "app/front_ends/window/features/lessons/requests.h"
#include "app/front_ends/window/state/lesson_run.h"
#include "app/front_ends/window/widgets/rich_text.h"
#include "app/teaching/lesson/verdict.h"

namespace ui {
namespace {

class PredictionCard {
 public:
  PredictionCard(PanelContext& c, const LessonRun& run, const lesson::Predict& predict)
      : c_(c),
        t_(*c.gui.theme),
        guide_(c),
        predict_(predict),
        answer_(run.walk().answer_to(predict)),
        tries_(run.walk().tries_at(predict)),
        clickable_(run.walk().asked() == &predict || run.walk().open_again() == &predict),
        open_(clickable_ || run.walk().is_open_again(predict)),
        decided_(!open_ && run.tells_verdict(predict)) {}

  void draw(Column& column) {
    add_text(column, predict_.question, bold(guide_.prose));
    column.gap(Gap::kMedium);
    if (decided_) return add_verdict(column);
    for (std::size_t i = 0; i < predict_.choices.size(); ++i) add_choice(column, i);
    if (open_) return;
    column.text(!answer_ ? tr("You have skipped this question.")
                : lesson::is_checked(predict_)
                    ? tr("The run will decide.")
                    : tr("The answer follows. It is not checked against the run."),
                guide_.note);
  }

 private:
  // A choice has no tooltip, because that would cover the choices below it.
  void add_choice(Column& column, std::size_t i) {
    if (std::count(tries_.begin(), tries_.end(), i) > 0) {
      // Only the last try keeps its room.
      if (open_ && i == tries_.back())
        add_judged(column, predict_.choices[i], tr("Not quite. Try again."));
      return;
    }
    const bool chosen = answer_ == i;
    if (!open_ && !chosen) return;
    const std::string name = clickable_ ? "lesson.choice:" + std::to_string(i + 1) : "";
    const ItemOptions options{.chosen = chosen,
                              .paint = {.fill = t_.raised, .stroke = t_.control},
                              .padding = Gap::kMedium};
    const Touch touch = column.tile(name, options, [&](Column& row) {
      row.between({drawing::radio_button(chosen)}, [&](Column& middle) {
        add_text(middle, predict_.choices[i].text, guide_.prose);
      });
    });
    column.gap(Gap::kSmall);
    if (touch.clicked) once(c_, AnswerLesson{i})();
  }

  void add_judged(Column& column, const lesson::Choice& choice, const std::string& verdict) const {
    const scene::Color ink = choice.right ? t_.on_accent : t_.ink,
                       sign = choice.right ? ink : t_.danger;
    const scene::Paint paint = choice.right ? scene::Paint{.fill = t_.accent}
                                            : scene::Paint{.fill = t_.raised, .stroke = t_.danger};
    column.card(paint, [&](Column& card) {
      card.between({piece::icon(choice.right ? scene::Icon::kCheck : scene::Icon::kCross, sign)},
                   [&](Column& text) {
                     text.text(verdict, bold(colored(guide_.note, sign)));
                     add_text(text, choice.text, bold(colored(guide_.prose, ink)));
                     if (!choice.comment.empty())
                       add_text(text, choice.comment, colored(guide_.remark, ink));
                   });
    });
    column.gap(Gap::kSmall);
  }

  // Adds the learner's answer, and then the right ones, each with the lesson's comment.
  void add_verdict(Column& column) const {
    const auto& choices = predict_.choices;
    const bool knew = answer_ && choices[*answer_].right;
    if (answer_ && tries_.empty())
      add_judged(column, choices[*answer_],
                 knew ? tr("Your answer: right") : tr("Your answer: not quite"));
    for (const lesson::Choice& choice : choices) {
      if (choice.right && !knew) add_judged(column, choice, tr("The right answer"));
    }
    column.paragraph(lesson::contradiction(predict_), bold(guide_.remark));
  }

  PanelContext& c_;
  const scene::Theme& t_;
  const GuideType guide_;
  const lesson::Predict& predict_;
  const std::optional<std::size_t> answer_;
  const std::vector<std::size_t> tries_;
  const bool clickable_;
  const bool open_;     // the learner may still answer, now or later
  const bool decided_;  // the run has shown which answer is right
};

}  // namespace

void add_prediction(PanelContext& c, Column& column, const LessonRun& run,
                    const lesson::Predict& predict) {
  column.gap(Gap::kLarge);
  PredictionCard(c, run, predict).draw(column);
  column.gap(Gap::kMedium);
}

void add_prediction_result(Column& column, const lesson::Walkthrough& walk,
                           const lesson::Predict& predict) {
  const scene::Theme& t = column.theme();
  const auto answer = walk.answer_to(predict);
  const Piece mark = !answer ? piece::label("–", colored(column.type().body, t.ink3), "––")
                     : predict.choices[*answer].right ? piece::icon(scene::Icon::kCheck, t.ink)
                                                      : piece::icon(scene::Icon::kCross, t.ink2);
  column.between({mark}, [&](Column& rest) { add_text(rest, predict.question, rest.type().soft); });
}

}  // namespace ui
