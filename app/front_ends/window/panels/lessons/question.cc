// What a lesson says and asks, for the last row of a lecture hall: the sentence, the question, its
// answers as large as there is room.
#include <algorithm>

#include "app/front_ends/window/learning/lesson_run.h"
#include "app/front_ends/window/panels/lessons/hands.h"
#include "app/front_ends/window/panels/lessons/lessons.h"
#include "app/teaching/lesson/lesson.h"

namespace ui {
namespace {

using scene::Anchor;
using scene::Style;

// The first paragraph of what stands last above the question, or last of all.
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

// Sizes of mock and lecture hall: they shrink together until all fits.
struct Sizes {
  float head = 15, sentence = 17, question = 25, answer = 19, gap = 12;
  Sizes times(float k) const { return {head * k, sentence * k, question * k, answer * k, gap * k}; }
};

class Question {
 public:
  Question(PanelContext& c, Surface& s)
      : c_(c), s_(s), t_(s.t()), walk_(c.lesson->walk()), asked_(c.lesson->question()) {}

  void draw() {
    float k = 1;
    while (k > 0.55f && lay(k, false) > s_.h() - 6) k -= 0.05f;
    lay(k, true);
  }

 private:
  float lines(float y, const std::string& text, float x, const Style& style, bool draw) {
    const float lead = style.size * 1.28f;
    for (const std::string& line : wrapped(s_.list().measure(), text, s_.w() - x - 12, style)) {
      y += lead;
      if (draw) s_.list().text(x, y - 0.28f * style.size, line, style);
    }
    return y;
  }

  // Returns the height that it takes.
  float lay(float k, bool draw) {
    const Sizes z = Sizes{}.times(k);
    float y =
        lines(0, walk_.shown_step().title, 8, {.size = z.head, .color = t_.ink2}, draw) + z.gap;
    const std::string sentence = sentence_of(walk_, asked_);
    if (asked_ == nullptr) {
      y = lines(y, sentence, 8, {.size = z.question, .color = t_.ink, .weight = 600}, draw);
      return told(y + 2 * z.gap, z, draw);
    }
    y = lines(y, sentence, 8, {.size = z.sentence, .color = t_.ink2}, draw) + z.gap;
    y = lines(y, lesson::plain(asked_->question), 8,
              {.size = z.question, .color = t_.ink, .weight = 600}, draw) +
        1.6f * z.gap;
    const auto given = walk_.answer_to(*asked_);
    const bool open = walk_.asked() == asked_;
    for (std::size_t i = 0; i < asked_->choices.size(); ++i)
      y = answer(y, i, z, open, draw) + z.gap;
    if (!open && given)
      y = lines(y, lesson::plain(asked_->choices[*given].comment), 8,
                {.size = z.sentence, .color = t_.ink}, draw);
    return y;
  }

  float answer(float y, std::size_t i, const Sizes& z, bool open, bool draw) {
    const lesson::Choice& choice = asked_->choices[i];
    const float tile = 1.9f * z.answer, left = 8 + tile + 2 * z.gap;
    const bool right = !open && choice.right;
    const Style words{.size = z.answer, .color = right ? t_.on_accent : t_.ink, .weight = 600};
    const float end =
        std::max(lines(y + 0.7f * z.gap, lesson::plain(choice.text), left, words, false),
                 y + tile + z.gap) +
        0.7f * z.gap;
    if (!draw) return end;
    const scene::Box box{8, y, s_.w() - 16, end - y};
    const std::string name = "question.answer:" + std::to_string(i + 1);
    const Touch touch = s_.touch(name, box, open);
    if (!open && !right) s_.list().push_alpha(0.45f);
    s_.list().rect(box, 7,
                   {.fill = right           ? t_.accent
                            : touch.hovered ? t_.select
                                            : t_.panel,
                    .stroke = t_.control,
                    .width = 1.4f * t_.line});
    const scene::Box letter{box.x + 0.8f * z.gap, box.y + (box.h - tile) / 2, tile, tile};
    s_.list().rect(letter, 5, {.fill = right ? t_.on_accent : t_.accent});
    s_.list().text(letter.x + tile / 2, letter.y + tile / 2 + 0.36f * z.answer,
                   std::string(1, static_cast<char>('A' + i)),
                   {.size = z.answer,
                    .color = right ? t_.accent : t_.on_accent,
                    .weight = 600,
                    .anchor = Anchor::kMiddle});
    const float text = lines(0, lesson::plain(choice.text), left, words, false);
    lines(box.y + (box.h - text) / 2, lesson::plain(choice.text), left, words, true);
    if (c_.state.presenter.bars) {
      const Hands hands = count_hands(c_.state.presenter.hands, asked_->choices.size());
      if (hands.all > 0) {
        const float share = static_cast<float>(hands.of[i]) / static_cast<float>(hands.all);
        s_.list().rect({box.x, box.bottom() - 5, box.w * share, 5}, 2,
                       {.fill = right ? t_.on_accent : t_.accent});
        s_.list().text(box.right() - 10, box.y + box.h / 2 + 0.36f * z.answer,
                       std::to_string(hands.of[i]),
                       {.size = z.answer,
                        .color = words.color,
                        .face = scene::Face::kMono,
                        .anchor = Anchor::kEnd});
      }
    }
    if (!open && !right) s_.list().pop_alpha();
    if (touch.clicked) c_.out.emplace_back(AnswerLesson{i});
    return end;
  }

  // What has just happened in the run.
  float told(float y, const Sizes& z, bool draw) {
    const scene::Told& told = c_.state.told;
    if (told.what.empty()) return y;
    if (draw) s_.list().rect({8, y + 4, 4, 2.4f * z.sentence}, 2, {.fill = t_.accent});
    y = lines(y, told.what.capitalised().text(), 22,
              {.size = z.sentence, .color = t_.ink, .weight = 600}, draw);
    if (!told.why.empty())
      y = lines(y, told.why.capitalised().text(), 22, {.size = z.head, .color = t_.ink2}, draw);
    return y;
  }

  PanelContext& c_;
  Surface& s_;
  const scene::Theme& t_;
  const lesson::Walkthrough& walk_;
  const lesson::Predict* asked_;
};

}  // namespace

void draw_question(PanelContext& c, const scene::Box& box) {
  Pane s(c.gui, "###question", box, c.gui.theme->canvas);
  Question(c, s).draw();
}

}  // namespace ui
