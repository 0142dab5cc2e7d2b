#include "app/front_ends/window/features/lessons/drawings/marks.h"
#include "app/pictures/signs/message_words.h"
#include "app/pictures/signs/tokens.h"

#include <algorithm>
#include <utility>
#include "app/front_ends/window/common/signs.h"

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

Piece course_button(std::string label) {
  static constexpr float kSigns = 54;
  Piece out = piece::picture({}, [label](Surface& s, const Box& box) {
    const scene::Theme& t = s.t();
    const float y = box.y + box.h / 2;
    s.list().rect(box, 7, {.fill = t.raised, .stroke = t.divider});
    s.list().path({{box.x + 17, y - 5}, {box.x + 12, y}, {box.x + 17, y + 5}}, false,
                  s.pen().rounded(t.ink, 2));
    draw_logo(s.pen(), {box.x + 36, y + 1}, 9);
    s.list().text(box.x + kSigns, y + 5, label, {.size = 15, .color = t.ink, .weight = 600});
  });
  out.measure = [label = std::move(label)](Surface& s, float /*room*/) {
    const float words = s.list().width(label, {.size = 15, .weight = 600});
    return scene::Point{kSigns + (label.empty() ? 0 : words + 12), 34};
  };
  return out;
}

Piece beat_dots(const lesson::Walkthrough& walk) {
  static constexpr float kApart = 22;
  const std::vector<std::size_t>& beats = walk.shown_step().beats;
  const float apart = std::min(kApart, 8 * kApart / static_cast<float>(beats.size()));
  const auto paint = [&beats, apart, now = walk.shown_beat().first](Surface& s, const Box& box) {
    float x = box.x + 6;
    for (const std::size_t beat : beats) {
      const scene::Color ink = beat == now ? s.t().accent : s.t().ink2;
      s.list().circle(
          x, box.y + box.h / 2, beat == now ? 7 : 5,
          beat <= now ? scene::Paint{.fill = ink} : s.pen().stroked(s.t().control, 1.5F));
      x += apart;
    }
  };
  return piece::picture({apart * static_cast<float>(beats.size()), 32}, paint);
}

Piece lesson_steps(const lesson::Walkthrough& walk, bool has_finished,
                   std::function<void(std::size_t)> go_to) {
  return piece::strip(
      8, [&walk, has_finished, go_to = std::move(go_to)](Surface& s, const Box& row) {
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
          const bool reached = has_finished || i <= walk.reached_step(), here = i == walk.step();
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

Piece move_button(std::string name, std::string label, lesson::Offer::State state, float text_size,
                  Callback on_click) {
  using State = lesson::Offer::State;
  constexpr float kInside = 14, kLine = 1.3F, kGold = 5;
  const scene::Style measured{.size = text_size, .weight = 600, .anchor = scene::Anchor::kMiddle};
  const auto lines_in = [label, measured](Surface& s, float width) {
    return wrapped(s.list().measure(), label, width - 6 * kInside, measured);
  };
  Piece out;
  out.measure = [=](Surface& s, float room) {
    return scene::Point{
        room, 2 * kInside + kLine * text_size * static_cast<float>(lines_in(s, room).size())};
  };
  out.paint = [=](Surface& s, const Box& box) {
    const scene::Theme& t = s.t();
    const bool is_next = state == State::kNext, enabled = is_next || state == State::kChoice;
    const Touch touch = s.touch(name, box, enabled);
    if (is_next) {
      const picture::Palette& gold = picture::palette_for(t);
      s.list().rect(box, 10,
                    {.fill = gold.highlight,
                     .stroke = gold.highlight_edge,
                     .width = touch.hovered ? 3.0F : 2.0F});
      s.list().rect(box.inset(kGold), 6, {.fill = t.accent});
    } else {
      s.list().rect(box.inset(kGold / 2), 8,
                    {.fill = enabled && touch.hovered ? t.select : t.panel,
                     .stroke = enabled ? t.control : t.divider});
    }
    if (state == State::kMade)
      scene::draw_icon(s.pen(), scene::Icon::kCheck, box.x + 24, box.y + box.h / 2, t.ink2);
    float y = box.y + kInside + text_size;
    for (const std::string& line : lines_in(s, box.w)) {
      s.list().text(box.x + box.w / 2, y, line,
                    colored(measured, is_next   ? t.on_accent
                                      : enabled ? t.ink
                                                : t.ink3));
      y += kLine * text_size;
    }
    if (touch.clicked) on_click();
  };
  return out;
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
