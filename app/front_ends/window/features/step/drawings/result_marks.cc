#include "app/front_ends/window/features/step/drawings/result_marks.h"

#include <algorithm>
#include <cstddef>
#include <utility>

#include "app/support/words/tr.h"

namespace ui::result_marks {
namespace {

bool draw_seed_tile(Surface& s, const scene::Box& box, const script::Trial& trial, bool is_shown) {
  const scene::Theme& t = s.t();
  const std::string number = std::to_string(trial.number), name = "seed:" + number;
  const Touch touch = trial.number != 0 ? s.touch(name, box) : Touch{};
  s.list().rect(box, 5,
                {.fill = touch.hovered || is_shown ? t.select : t.raised,
                 .stroke = is_shown ? t.accent : t.divider});
  if (trial.number == 0) return false;
  const bool is_tried = trial.end != script::TrialEnd::kNotTried,
             passes = trial.end == script::TrialEnd::kPasses;
  const scene::Style style{
      .size = 12, .color = is_tried ? t.ink2 : t.ink3, .face = scene::Face::kMono};
  const float sign = is_tried ? 12 : 0,
              x = box.x + (box.w - sign - s.list().width(number, style)) / 2, y = box.y + box.h / 2;
  std::string result = words::tr("not tried");
  if (is_tried) {
    scene::draw_icon(s.pen(), passes ? scene::Icon::kCheck : scene::Icon::kCross, x + 4, y,
                     passes ? t.ink : t.danger, 0.7F);
    result = passes ? words::tr("passes") : trial.result.text();
  }
  s.list().text(x + sign, y + 4.5F, number, style);
  s.tip(name, touch, {words::tr("Seed {1}: {2}", trial.number, result), "", ""});
  return touch.clicked;
}

}  // namespace

void draw_title(Column& page, const std::string& title, const std::string& start,
                const std::string& wrong) {
  Surface& s = page.surface();
  const scene::Style style{.size = 20, .color = s.t().ink, .weight = 600};
  const bool has_wrong = !wrong.empty() && title.starts_with(start) && start.ends_with(" " + wrong);
  const std::size_t red_to = has_wrong ? start.size() : 0,
                    red_from = has_wrong ? red_to - wrong.size() : 0;
  std::size_t at = 0;
  for (const std::string& row : wrapped(s.list().measure(), title, page.width(), style)) {
    at = std::min(title.size(), title.find(row, at));
    const std::size_t from = std::clamp(red_from, at, at + row.size()) - at;
    const std::size_t to = std::clamp(red_to, at, at + row.size()) - at;
    const scene::Box box = page.picture(line_height(style));
    float x = box.x;
    const auto draw = [&](const std::string& text, scene::Color color) {
      if (!text.empty()) x = s.list().text(x, box.y + style.size, text, colored(style, color));
    };
    draw(row.substr(0, from), s.t().ink);
    draw(row.substr(from, to - from), s.t().danger);
    draw(row.substr(to), s.t().ink);
    at += row.size();
  }
}

scene::Style lead_style(const Column& page) { return {.size = 15, .color = page.theme().ink}; }

std::uint64_t draw_seed_tiles(Column& page, const std::vector<script::Trial>& seeds,
                              std::uint64_t shown) {
  constexpr float kLeastStep = 35, kHeight = 26, kApart = 4;
  const std::size_t in_row = std::clamp<std::size_t>(
      static_cast<std::size_t>((page.width() + kApart) / kLeastStep), 1, 10);
  const float step = (page.width() + kApart) / static_cast<float>(in_row);
  std::uint64_t clicked = 0;
  scene::Box row;
  for (std::size_t i = 0; i < seeds.size(); ++i) {
    if (i % in_row == 0) row = page.picture(kHeight + kApart);
    const scene::Box box{row.x + step * static_cast<float>(i % in_row), row.y, step - kApart,
                         kHeight};
    if (draw_seed_tile(page.surface(), box, seeds[i], shown != 0 && seeds[i].number == shown))
      clicked = seeds[i].number;
  }
  return clicked;
}

}  // namespace ui::result_marks
