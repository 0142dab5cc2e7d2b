// A lesson's text, question and answers for the class, in letters as large as the room allows.
#include <vector>

#include "app/front_ends/window/learning/hands.h"
#include "app/front_ends/window/learning/lesson_run.h"
#include "app/front_ends/window/panels/lessons/drawings/marks.h"
#include "app/front_ends/window/panels/lessons/lessons.h"
#include "app/front_ends/window/widgets/rich_text.h"
#include "app/teaching/lesson/wall.h"

namespace ui {
namespace {

class Question {
 public:
  Question(PanelContext& c, const std::vector<lesson::Block>& prose, float scale)
      : c_(c),
        prose_(prose),
        t_(*c.gui.theme),
        walk_(c.lesson->walk()),
        asked_(c.lesson->question()),
        head_(scaled(Type(t_).soft, scale)),
        sentence_(scaled({.size = Type(t_).subtitle.size, .color = t_.ink}, scale)),
        question_(scaled(Type(t_).title, scale)),
        answer_(bold(sentence_)),
        gap_(scale < 1 ? Gap::kSmall : Gap::kMedium) {}

  void operator()(Column& column) const {
    column.text(walk_.shown_step().title, head_);
    column.gap(gap_);
    add_prose(column, prose_, colored(sentence_, asked_ == nullptr ? t_.ink : t_.ink2),
              c_.lesson->path());
    if (asked_ == nullptr) return add_last_event(column);
    column.gap(gap_);
    column.text(lesson::plain(asked_->question), question_);
    column.gap(Gap::kMedium);
    const bool open = walk_.asked() == asked_;
    const Hands hands = count_hands(c_.state.presenter.bars ? c_.state.presenter.hands : "",
                                    asked_->choices.size());
    for (std::size_t i = 0; i < asked_->choices.size(); ++i) add_answer(column, i, open, hands);
    for (const lesson::Choice& choice : asked_->choices) {
      if (choice.right && !open) column.text(lesson::plain(choice.comment), sentence_);
    }
  }

 private:
  static scene::Style scaled(scene::Style style, float scale) {
    style.size *= scale;
    return style;
  }

  // After the class has answered, the right answer stands out and the others fade.
  void add_answer(Column& column, std::size_t i, bool open, const Hands& hands) const {
    constexpr float kFaded = 0.45f;
    Surface& s = column.surface();
    const lesson::Choice& choice = asked_->choices[i];
    const bool right = !open && choice.right, wrong = !open && !choice.right;
    const scene::Color strong = right ? t_.on_accent : t_.accent;
    const scene::Style words = colored(answer_, right ? t_.on_accent : t_.ink);
    const Piece letter = drawing::letter_square(
        answer_letter(i), colored(answer_, right ? t_.accent : t_.on_accent), strong);
    const std::string count = hands.all > 0 ? std::to_string(hands.of[i]) : "";
    const ItemOptions options{
        .paint = {.fill = right ? t_.accent : t_.panel, .stroke = t_.control, .width = t_.line},
        .padding = gap_,
        .enabled = open};
    if (wrong) s.list().push_alpha(kFaded);
    const Touch touch =
        column.tile("question.answer:" + std::to_string(i + 1), options, [&](Column& row) {
          row.beside(
              letter, [&](Column& text) { text.text(lesson::plain(choice.text), words); },
              piece::label(count, words));
        });
    if (!count.empty()) drawing::draw_share(s, column.used(), hands.share(i), strong);
    if (wrong) s.list().pop_alpha();
    if (touch.clicked) c_.out.emplace_back(AnswerLesson{i});
    column.gap(gap_);
  }

  void add_last_event(Column& column) const {
    const scene::Told& told = c_.state.told;
    if (told.what.empty()) return;
    column.gap(Gap::kLarge);
    column.accented([&](Column& event) {
      event.text(told.what.capitalised().text(), bold(sentence_));
      if (!told.why.empty()) event.text(told.why.capitalised().text(), head_);
    });
  }

  PanelContext& c_;
  const std::vector<lesson::Block>& prose_;
  const scene::Theme& t_;
  const lesson::Walkthrough& walk_;
  const lesson::Predict* asked_;
  scene::Style head_, sentence_, question_, answer_;
  Gap gap_;
};

}  // namespace

void draw_question(PanelContext& c, const scene::Box& box) {
  constexpr float kMostScale = 1.1f, kReadableScale = 0.8f, kLeastScale = 0.6f, kScaleStep = 0.05f;
  Pane s(c.gui, "###question", box, c.gui.theme->canvas, true);
  Column column(s, length(Gap::kSmall), Gap::kNone);
  const lesson::Walkthrough& walk = c.lesson->walk();
  const lesson::Predict* asked = c.lesson->question();
  std::vector<lesson::Block> prose =
      lesson::wall_text(walk.lesson(), walk.step(), c.lesson->parts_in_sight(), asked);
  const auto fits = [&](float scale) {
    return height_of(c.gui, column.width(), Question(c, prose, scale)) <=
           s.h() - length(Gap::kMedium);
  };
  // Nobody scrolls a wall. The earliest paragraphs give way.
  const bool answered = asked != nullptr && walk.asked() != asked;
  while (lesson::can_give_way(prose, answered) && !fits(kReadableScale)) prose.erase(prose.begin());
  float scale = kMostScale;
  while (scale > kLeastScale && !fits(scale)) scale -= kScaleStep;
  Question(c, prose, scale)(column);
  column.scroll_if_needed();
}

}  // namespace ui
