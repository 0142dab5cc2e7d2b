#include "app/front_ends/window/features/lessons/drawings/marks.h"
#include "app/pictures/signs/message_words.h"
#include "app/pictures/signs/tokens.h"

#include <algorithm>
#include <utility>

namespace ui::drawing {
namespace {

using scene::Box;

// Returns the box of bar `i` in a row of `count` bars. The width is negative if the bars do not
// fit.
Box step_bar(const Box& row, std::uint64_t i, std::uint64_t count) {
  const float gap = count > 20 ? 2.0f : 6.0f, step = (row.w + gap) / static_cast<float>(count);
  return {row.x + step * static_cast<float>(i), row.y + (row.h - 4) / 2, step - gap, 4};
}

}  // namespace

Piece lesson_steps(const lesson::Walkthrough& walk, std::function<void(std::size_t)> go_to) {
  return piece::strip(8, [&walk, go_to = std::move(go_to)](Surface& s, const Box& row) {
    const scene::Theme& t = s.t();
    const std::size_t count = walk.lesson().steps.size();
    if (step_bar(row, 0, count).w < 3) {
      Box bar = step_bar(row, 0, 1);
      s.list().rect(bar, 2, {.fill = t.divider});
      bar.w *= static_cast<float>(walk.step() + 1) / static_cast<float>(count);
      return s.list().rect(bar, 2, {.fill = t.accent});
    }
    for (std::size_t i = 0; i < count; ++i) {
      Box bar = step_bar(row, i, count);
      const bool reached = i <= walk.reached_step(), here = i == walk.step();
      const std::string name = "lesson.step:" + std::to_string(i + 1);
      const Touch touch = s.touch(name, {bar.x, bar.y - 8, bar.w, 20}, reached, false);
      s.tip(name, touch, {reached ? walk.lesson().steps[i].title : tr("not reached yet")});
      if (here || (touch.hovered && reached)) bar = {bar.x, bar.y - 1, bar.w, bar.h + 2};
      const scene::Color ahead = reached ? t.control : t.divider;
      s.list().rect(bar, bar.h / 2, {.fill = i <= walk.step() ? t.accent : ahead});
      if (touch.clicked && !here) go_to(i);
    }
  });
}

Piece puzzle_steps(std::uint64_t made, std::uint64_t fewest) {
  return piece::strip(8, [made, fewest](Surface& s, const Box& row) {
    const std::uint64_t count = std::max(made, fewest);
    for (std::uint64_t i = 0; i < count; ++i) {
      Box bar = step_bar(row, i, count);
      bar.w = std::max(2.0f, bar.w);
      const scene::Color used = i < fewest ? s.t().accent : s.t().danger;
      s.list().rect(bar, 2, {.fill = i < made ? used : s.t().divider});
    }
  });
}

Piece move_sign(const sim::ClusterView& view, const sim::MessageView* message) {
  return piece::picture({16, 16}, [&view, message](Surface& s, const Box& box) {
    const float x = box.x + 6, y = box.y + 8;
    if (message == nullptr) return s.list().circle(x, y, 3.5f, {.fill = s.t().accent});
    picture::draw_wordless(picture::Brush(s.pen()), {x, y}, 7,
                           picture::worded_message(view, *message, true));
  });
}

}  // namespace ui::drawing
