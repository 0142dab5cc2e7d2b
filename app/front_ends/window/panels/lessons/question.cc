// A lesson's text, question and answers for the class, in letters as large as the room allows.
#include <cmath>
#include <variant>

#include "app/front_ends/window/learning/hands.h"
#include "app/front_ends/window/learning/lesson_run.h"
#include "app/front_ends/window/panels/lessons/drawings/marks.h"
#include "app/front_ends/window/panels/lessons/lessons.h"
#include "app/teaching/lesson/lesson.h"

namespace ui {
namespace {

// Returns the first paragraph of the last prose part before the question `asked`. If `asked` is
// null, uses the last prose part that is shown.
std::string sentence_of(const lesson::Walkthrough& walk, const lesson::Predict* asked) {
  const std::vector<lesson::Part>& parts = walk.shown_step().parts;
  std::string out;
  for (std::size_t i = 0; i < walk.shown_parts() && i < parts.size(); ++i) {
    if (const auto* predict = std::get_if<lesson::Predict>(&parts[i]); predict == asked && asked)
      break;
    const auto* prose = std::get_if<lesson::Prose>(&parts[i]);
    if (prose == nullptr) continue;
    for (const lesson::Block& block : prose->blocks) {
      if (block.kind != lesson::BlockKind::kParagraph) continue;
      out = lesson::plain(block.text);
      break;
    }
  }
  return out;
}

class Question {
 public:
  Question(PanelContext& c, float scale)
      : c_(c),
        t_(*c.gui.theme),
        walk_(c.lesson->walk()),
        asked_(c.lesson->question()),
        head_(scaled(Type(t_).soft, scale)),
        sentence_(scaled({.size = Type(t_).subtitle.size, .color = t_.ink}, scale)),
        question_(scaled(Type(t_).title, scale)),
        answer_(bold({.size = 17 * scale, .color = t_.ink})),
        gap_(scale < 1 ? Gap::kSmall : Gap::kMedium) {}

  void operator()(Column& column) const {
    column.text(walk_.shown_step().title, head_);
    column.gap(gap_);
    if (asked_ == nullptr) {
      column.text(sentence_of(walk_, asked_), question_);
      return add_last_event(column);
    }
    column.text(sentence_of(walk_, asked_), colored(sentence_, t_.ink2));
    column.gap(gap_);
    column.text(lesson::plain(asked_->question), question_);
    column.gap(Gap::kMedium);
    const bool open = walk_.asked() == asked_;
    const Hands hands = count_hands(c_.state.presenter.bars ? c_.state.presenter.hands : "",
                                    asked_->choices.size());
    for (std::size_t i = 0; i < asked_->choices.size(); ++i) add_answer(column, i, open, hands);
    if (const auto given = walk_.answer_to(*asked_); given && !open)
      column.text(lesson::plain(asked_->choices[*given].comment), sentence_);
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
  const scene::Theme& t_;
  const lesson::Walkthrough& walk_;
  const lesson::Predict* asked_;
  scene::Style head_, sentence_, question_, answer_;
  Gap gap_;
};

}  // namespace

void draw_question(PanelContext& c, const scene::Box& box) {
  constexpr float kLeastScale = 0.6f, kScaleStep = 0.05f;
  Pane s(c.gui, "###question", box, c.gui.theme->canvas, true);
  Column column(s, length(Gap::kSmall), Gap::kNone);
  const float room = s.h() - length(Gap::kMedium);
  float scale = 1.1f;
  while (scale > kLeastScale && height_of(c.gui, column.width(), Question(c, scale)) > room)
    scale -= kScaleStep;
  Question(c, scale)(column);
  column.scroll_if_needed();
}

}  // namespace ui
