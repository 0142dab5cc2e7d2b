// Puts the wall of app/classroom/wall into the window, and takes the clicks on its answers.
#include "app/classroom/wall/wall.h"

#include "app/front_ends/window/learning/classroom.h"
#include "app/front_ends/window/learning/hands.h"
#include "app/front_ends/window/learning/lecture.h"
#include "app/front_ends/window/panels/panels.h"
#include "app/front_ends/window/state/lesson_run.h"
#include "app/front_ends/window/widgets/pictures.h"
#include "app/teaching/lesson/library.h"

namespace ui {
namespace {

const Image* wall_image(const PanelContext& c, const lesson::Block& block) {
  const auto path = lesson::picture_path(c.lesson->path(), block.code);
  return path ? c.gui.pictures->find(*path).image : nullptr;
}

wall::Words wall_words(const PanelContext& c) {
  wall::Words words =
      wall::words_of(c.stage, c.lecture.board(), c.classroom.host(), c.layout.stage);
  if (c.lesson == nullptr) return words;
  words.aspect = [&c](const lesson::Block& block) {
    const Image* image = wall_image(c, block);
    return image == nullptr ? 0
                            : static_cast<float>(image->width) / static_cast<float>(image->height);
  };
  if (c.state.presenter.bars && words.question.predict != nullptr) {
    const Hands hands =
        count_hands(c.state.presenter.hands, words.question.predict->choices.size());
    if (hands.all > 0) words.hands = hands.of;
  }
  return words;
}

void draw_wall_words(PanelContext& c, const wall::Words& words) {
  Pane s(c.gui, "###question", c.layout.caption, c.gui.theme->canvas, true);
  const wall::Places places = wall::draw_words(s.pen(), {2, 0, s.w() - 4, s.h() - 2}, words);
  for (const auto& [block, box] : places.pictures) s.image(box, *wall_image(c, block));
  for (std::size_t i = 0; i < places.answers.size(); ++i) {
    if (s.touch("question.answer:" + std::to_string(i + 1), places.answers[i]).clicked)
      c.out.emplace_back(AnswerLesson{i});
  }
  if (places.bottom > s.h()) s.content(places.bottom);
}

// Notices are for the lecturer, so the second window has none.
bool draw_wall_notice(PanelContext& c, Surface& s, const scene::Box& box) {
  if (c.state.notice.empty() || c.gui.picture) return false;
  s.list().text_within(box.x + 24, box.y + box.h / 2 + 4, c.state.notice, box.w - 32,
                       {.size = 13, .color = s.t().ink2});
  return true;
}

}  // namespace

bool draw_around_cluster(PanelContext& c) {
  const wall::Words words = wall_words(c);
  draw_wall_words(c, words);
  if (c.lesson != nullptr && lesson::is_about_tape(c.lesson->walk().shown_step())) return false;
  Pane s(c.gui, "###demo_seats", c.layout.time, c.gui.theme->canvas);
  const scene::Box all{0, 0, s.w(), s.h()};
  if (!draw_wall_notice(c, s, all))
    wall::draw_foot(s.pen(), all, c.view, c.state.told, words.name_size);
  return true;
}

void draw_invitation(PanelContext& c) {
  Pane s(c.gui, "###invitation", {0, 0, c.layout.w, c.layout.h}, c.gui.theme->canvas);
  wall::draw_invitation(s.pen(), {0, 0, s.w(), s.h()}, *c.classroom.host());
}

void draw_wall_head(PanelContext& c, Surface& s) {
  wall::draw_head(s.pen(), c.layout.header, c.lecture.board());
}

}  // namespace ui
