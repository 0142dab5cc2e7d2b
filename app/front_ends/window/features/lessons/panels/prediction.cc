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
        clickable_(run.walk().asked() == &predict || run.walk().open_again() == &predict),
        open_(clickable_ || run.walk().is_open_again(predict)),
        decided_(!open_ && run.tells_verdict(predict)) {}

  void draw(Column& column) {
    column.card({.fill = t_.canvas, .stroke = decided_ ? t_.divider : t_.control},
                [&](Column& card) {
                  add_head(card);
                  card.gap(Gap::kSmall);
                  add_text(card, predict_.question, bold(guide_.prose));
                  card.gap(Gap::kSmall);
                  card.padded(-length(Gap::kSmall), Gap::kNone, [&](Column& wide) {
                    for (std::size_t i = 0; i < predict_.choices.size(); ++i) add_choice(wide, i);
                  });
                  if (decided_) add_comment(card);
                });
  }

 private:
  void add_head(Column& card) const {
    const bool right = answer_ && predict_.choices[*answer_].right;
    const std::string verdict = open_       ? ""
                                : !answer_  ? tr("not answered")
                                : !decided_ ? tr("the run will decide")
                                : right     ? tr("answered, right")
                                            : tr("answered, wrong");
    const scene::Icon icon = right ? scene::Icon::kCheck : scene::Icon::kCross;
    card.line({piece::label(tr("Predict"), card.type().small), piece::fill(),
               answer_ && decided_ ? piece::icon(icon, t_.ink2) : piece::none(),
               piece::text(verdict, card.type().small)});
  }

  // A choice has no tooltip, because that would cover the choices below it.
  void add_choice(Column& column, std::size_t i) {
    const lesson::Choice& choice = predict_.choices[i];
    const bool chosen = answer_ == i;
    const scene::Style style = colored(guide_.remark, chosen || !decided_ ? t_.ink : t_.ink2);
    const Piece mark = chosen ? piece::label(tr("your answer"), column.type().small)
                       : decided_ && choice.right ? piece::icon(scene::Icon::kCheck, t_.ink)
                                                  : piece::none();
    const std::string name = clickable_ ? "lesson.choice:" + std::to_string(i + 1) : "";
    const Touch touch = column.tile(name, {.chosen = chosen}, [&](Column& row) {
      row.between({drawing::radio_button(chosen)},
                  [&](Column& middle) { add_text(middle, choice.text, style); }, {mark});
    });
    if (touch.clicked) c_.out.emplace_back(AnswerLesson{i});
  }

  // Adds the lesson's comment on the learner's answer, and then that on the right one.
  void add_comment(Column& card) const {
    const auto& choices = predict_.choices;
    const auto is_right = [](const lesson::Choice& choice) { return choice.right; };
    if (answer_ && !choices[*answer_].comment.empty()) {
      card.rule();
      add_text(card, choices[*answer_].comment, guide_.remark);
    }
    const auto right = std::find_if(choices.begin(), choices.end(), is_right);
    const bool knew = answer_ && choices[*answer_].right;
    if (!knew && right != choices.end() && !right->comment.empty()) {
      card.rule();
      if (answer_) card.text(tr("Why the right answer is right"), bold(card.type().small));
      add_text(card, right->comment, guide_.remark);
    }
    if (const std::string remark = lesson::contradiction(predict_); !remark.empty()) {
      card.rule();
      card.paragraph(remark, bold(guide_.remark));
    }
  }

  PanelContext& c_;
  const scene::Theme& t_;
  const GuideType guide_;
  const lesson::Predict& predict_;
  const std::optional<std::size_t> answer_;
  const bool clickable_;
  const bool open_;     // the learner may still answer, now or later
  const bool decided_;  // the run has shown which answer is right
};

}  // namespace

void add_prediction(PanelContext& c, Column& column, const LessonRun& run,
                    const lesson::Predict& predict) {
  column.gap(Gap::kMedium);
  column.padded(-length(Gap::kSmall), Gap::kNone,
                [&](Column& wide) { PredictionCard(c, run, predict).draw(wide); });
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
