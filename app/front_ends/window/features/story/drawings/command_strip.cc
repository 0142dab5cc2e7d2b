// The strip of the start screen: a box for each command, with a curve to its moment on the tape.
#include <algorithm>
#include <array>
#include <string>
#include <vector>

#include "app/front_ends/window/features/story/panels/start.h"
#include "app/front_ends/window/features/story/story_requests.h"
#include "app/support/characters/shortened.h"
#include "app/teaching/story/points/point_words.h"

namespace ui::drawing {
namespace {

using story_cards::CommandBox;
using story_cards::CommandUse;

constexpr float kCommandBoxHeight = 76;
// A value may have a megabyte, and measuring that would stall each frame.
constexpr std::size_t kShownCommandBytes = 160;

// A box of the card's strip as it is drawn, or several left-out ones that are folded into one.
struct StripChip {
  std::size_t first = 0, end = 0;
  std::array<std::string, 2> lines{};
  float width = 0;

  bool is_folded() const { return end - first > 1; }
};

// Breaks a long command at the space nearest to its middle, but not inside a group of nodes.
std::array<std::string, 2> command_in_two_lines(const std::string& line) {
  constexpr std::size_t kShort = 12;
  std::size_t best = 0;
  const auto longer_half = [&](std::size_t cut) { return std::max(cut, line.size() - cut); };
  for (std::size_t i = 1; line.size() > kShort && i < line.size() && line[i] != '{'; ++i) {
    if (line[i] == ' ' && longer_half(i) < longer_half(best)) best = i;
  }
  if (best == 0) return {line, ""};
  return {line.substr(0, best), line.substr(best)};
}

class CommandStrip {
 public:
  CommandStrip(PanelContext& c, Surface& s, const scene::Box& box)
      : c_(c),
        s_(s),
        box_(box),
        start_(*c.part<Storytelling>().start()),
        strip_(start_.chosen().strip) {}

  void draw() {
    scene::TapeInput tape = start_.tape();
    tape.box = {box_.x, box_.bottom() - scene::kTapeHeight, box_.w - 6, scene::kTapeHeight};
    scale_ = scene::tape_scale(tape);
    dots_ = tape.box.y + 16;
    scene::build_tape(tape, s_.t(), s_.list());
    for (std::size_t i = 0; i < strip_.size(); ++i) chips_.push_back(chip_of(i));
    while (!start_.unfolded && width_of(0, chips_.size()) > box_.w && fold_longest_row()) {
    }
    draw_page();
    // The dots of kept commands lie on top.
    for (const bool kept : {false, true}) {
      for (const CommandBox& one : strip_) {
        if ((one.use != CommandUse::kLeftOut) == kept) draw_dots(one);
      }
    }
    float taken = box_.x;
    std::vector<story::Point> points = start_.chosen().points();
    std::stable_sort(points.begin(), points.end(),
                     [](const auto& a, const auto& b) { return a.seen.events < b.seen.events; });
    for (const story::Point& point : points) taken = draw_point_mark(point, taken);
  }

 private:
  static constexpr float kApart = 8, kInside = 10, kArrow = 28;

  scene::Style label_style() const { return {.size = 13, .color = s_.t().ink2}; }
  bool is_left_out(const StripChip& chip) const {
    return strip_[chip.first].use == CommandUse::kLeftOut;
  }
  scene::Color color_of(CommandUse use) const {
    if (use == CommandUse::kLeftOut) return s_.t().control;
    return use == CommandUse::kPutBack ? s_.t().warn : s_.t().accent;
  }

  StripChip chip_of(std::size_t place) const {
    const CommandBox& one = strip_[place];
    const std::string first = characters::shortened(one.commands.front().line, kShownCommandBytes);
    StripChip chip{place, place + 1, command_in_two_lines(first)};
    if (one.commands.size() > 1)
      chip.lines = {first, characters::shortened(one.commands.back().line, kShownCommandBytes)};
    float wide = 24 + s_.list().width(story_cards::label_of(one.use).text(), bold(label_style()));
    for (const std::string& line : chip.lines)
      wide = std::max(wide, s_.list().width(line, command_style(line, {})));
    chip.width = std::min(wide, 200.0F) + 2 * kInside;
    return chip;
  }

  float width_of(std::size_t first, std::size_t end) const {
    float sum = -kApart;
    for (std::size_t i = first; i < end; ++i) sum += chips_[i].width + kApart;
    return sum;
  }

  // Returns false if no two neighbours are left out.
  bool fold_longest_row() {
    std::size_t first = 0, count = 1;
    for (std::size_t i = 0, row = 0; i < chips_.size(); ++i) {
      row = is_left_out(chips_[i]) ? row + 1 : 0;
      if (row <= count) continue;
      count = row;
      first = i + 1 - row;
    }
    if (count == 1) return false;
    StripChip& chip = chips_[first];
    chip.end = chips_[first + count - 1].end;
    std::size_t commands = 0;
    for (std::size_t i = chip.first; i < chip.end; ++i) commands += strip_[i].commands.size();
    chip.lines = {tr("{1} commands", commands), tr("Show them")};
    chip.width = 2 * kInside + std::max(s_.list().width(chip.lines[0], label_style()),
                                        s_.list().width(chip.lines[1], label_style()));
    const auto kept = chips_.begin() + static_cast<std::ptrdiff_t>(first);
    chips_.erase(kept + 1, kept + static_cast<std::ptrdiff_t>(count));
    return true;
  }

  void draw_page() {
    if (chips_.empty()) return;
    const bool paged = width_of(0, chips_.size()) > box_.w;
    const float beside = paged ? kArrow + kApart : 0, room = box_.w - 2 * beside;
    const auto first_before = [&](std::size_t end) {
      std::size_t first = std::max<std::size_t>(end, 1) - 1;
      while (first > 0 && width_of(first - 1, end) <= room) --first;
      return first;
    };
    std::size_t first = first_before(chips_.size());
    while (first > 0 && chips_[first].first > start_.first_box) --first;
    std::size_t end = first + 1;
    while (end < chips_.size() && width_of(first, end + 1) <= room) ++end;
    if (paged && draw_arrow(false, first > 0)) start_.first_box = chips_[first_before(first)].first;
    // The boxes share some of the spare room, and use the rest to stand above their moments.
    const auto count = static_cast<float>(end - first);
    const float wider = std::min((room - width_of(first, end)) / count, 24.0F);
    for (std::size_t i = first; i < end; ++i) chips_[i].width += wider;
    float x = box_.x + beside;
    for (std::size_t i = first; i < end; x += chips_[i++].width + kApart) {
      const float moment = scale_.x_of(strip_[chips_[i].first].commands.front().at.at);
      const float latest = box_.right() - beside - width_of(i, end);
      if (!paged) x = std::max(x, std::min(moment - chips_[i].width / 2, latest));
      draw_chip(chips_[i], {x, box_.y, chips_[i].width, kCommandBoxHeight});
    }
    if (paged && draw_arrow(true, end < chips_.size())) start_.first_box = chips_[end].first;
  }

  bool draw_arrow(bool later, bool enabled) {
    return button(s_, later ? "points.later" : "points.earlier",
                  {later ? box_.right() - kArrow : box_.x, box_.y, kArrow, kCommandBoxHeight},
                  {.label = later ? "→" : "←",
                   .enabled = enabled,
                   .tip = {later ? tr("Later commands") : tr("Earlier commands")}});
  }

  void draw_chip(const StripChip& chip, const scene::Box& box) {
    const scene::Theme& t = s_.t();
    const CommandBox& one = strip_[chip.first];
    const bool out = is_left_out(chip);
    const Touch touch = chip.is_folded() ? touch_folded(chip, box) : touch_box(chip.first, box);
    const scene::Color edge = out && touch.hovered ? t.ink2 : color_of(one.use);
    s_.list().rect(
        box, 7,
        out ? s_.pen().dashed(edge, 1, 3, 2) : s_.pen().stroked(edge, 1).with_fill(t.select));
    const sim::Instant from = one.commands.front().at.at,
                       to = strip_[chip.end - 1].commands.back().at.at;
    draw_curve(box, from, out ? t.mesh : edge);
    if (to != from) draw_curve(box, to, out ? t.mesh : edge);
    const float x = box.x + kInside, room = box.w - 2 * kInside + 1;
    if (chip.is_folded()) {
      s_.list().text(x, box.y + 21, chip.lines[0], colored(label_style(), t.ink3));
      s_.list().text(x, box.y + 64, chip.lines[1], label_style());
      return;
    }
    draw_command(s_, {x, box.y + 21}, chip.lines[0], room, out ? t.ink3 : t.ink);
    draw_command(s_, {x, box.y + 39}, chip.lines[1], room, out ? t.ink3 : t.ink);
    draw_use(one.use, {x, box.y + 51, 16, 16});
  }

  Touch touch_folded(const StripChip& chip, const scene::Box& box) {
    const Touch touch = s_.touch("points.unfold:" + std::to_string(chip.first + 1), box);
    if (touch.clicked) {
      start_.unfolded = true;
      start_.first_box = chip.first;
      if (touch.focused) c_.gui.focus = put_back_widget(chip.first);
    }
    return touch;
  }

  Touch touch_box(std::size_t place, const scene::Box& box) {
    using What = in_story::AtStart::What;
    const CommandBox& one = strip_[place];
    const bool out = one.use == CommandUse::kLeftOut;
    const std::string name = put_back_widget(place);
    const Touch touch = s_.touch(name, box, start_.offer().is_chosen_ready(), true);
    if (touch.hovered) s_.tip(name, touch, {box_in_words(one)});
    if (touch.clicked)
      c_.out.emplace_back(
          InStory{in_story::AtStart{out ? What::kPutBack : What::kLeaveOut, place}});
    return touch;
  }

  void draw_use(CommandUse use, const scene::Box& sign) {
    const scene::Theme& t = s_.t();
    scene::Style style = label_style();
    if (use == CommandUse::kLeftOut) {
      s_.list().rect(sign, 4, s_.pen().stroked(t.control, 1).with_fill(t.sunken));
    } else {
      s_.list().rect(sign, 4, {.fill = t.accent});
      scene::draw_icon(s_.pen(), scene::Icon::kCheck, sign.x + 8, sign.y + 8, t.on_accent, 0.8F);
    }
    if (use == CommandUse::kPutBack) style.color = t.warn;
    if (use == CommandUse::kNeeded || use == CommandUse::kNeededTogether)
      style = bold(colored(style, t.ink));
    s_.list().text(sign.right() + 8, sign.y + 13, story_cards::label_of(use).text(), style);
  }

  // A cubic Bézier curve that leaves the box downwards, and meets the dot from above.
  void draw_curve(const scene::Box& chip, sim::Instant to, scene::Color color) {
    const float left = chip.x + chip.w / 2, wide = scale_.x_of(to) - left;
    std::array<scene::Point, 25> points;
    for (std::size_t i = 0; i < points.size(); ++i) {
      const float u = static_cast<float>(i) / static_cast<float>(points.size() - 1), v = 1 - u;
      const float down = 2 * v * v * u + v * u * u + u * u * u;
      points[i] = {left + wide * u * u * (3 - 2 * u),
                   chip.bottom() + (dots_ - chip.bottom()) * down};
    }
    s_.list().path(points, false, s_.pen().stroked(color, 1.5F));
  }

  void draw_dots(const CommandBox& one) {
    const scene::Color color = color_of(one.use);
    const scene::Color fill = one.use == CommandUse::kLeftOut ? s_.t().panel : color;
    for (const story_cards::OfferedCommand& command : one.commands)
      s_.list().circle(scale_.x_of(command.at.at), dots_, 3.5F, {fill, color, 1.2F});
  }

  // The name stands beside its line, and above the dots if one is in its way. It is left out
  // if an earlier name, which ends at `taken`, has its room. Returns where the last name ends.
  float draw_point_mark(const story::Point& point, float taken) {
    const scene::Style style = bold(colored(label_style(), s_.t().danger));
    const std::string name = story::words_of(point).name.text();
    const float x = scale_.x_of(point.seen.at), wide = s_.list().width(name, style);
    const float left = x + 6 + wide <= box_.right() ? x + 6 : std::max(box_.x, x - 6 - wide);
    float y = dots_;
    for (const CommandBox& one : strip_) {
      for (const story_cards::OfferedCommand& command : one.commands) {
        const float dot = scale_.x_of(command.at.at);
        if (dot > left - 3 && dot < left + wide + 3) y = dots_ - 9;
      }
    }
    const bool has_room = left >= taken;
    if (has_room)
      s_.list().rect({left - 2, y - 12, wide + 4, 16}, 3, {.fill = s_.t().panel.faded(0.85F)});
    s_.list().line({x, y - 10}, {x, dots_ + 6}, s_.pen().stroked(style.color, 2));
    if (!has_room) return taken;
    s_.list().text(left, y, name, style);
    return left + wide + 8;
  }

  PanelContext& c_;
  Surface& s_;
  scene::Box box_;
  StoryStart& start_;
  const std::vector<CommandBox>& strip_;
  std::vector<StripChip> chips_;
  scene::TapeScale scale_;
  float dots_ = 0;  // the y of the commands' dots
};

}  // namespace

scene::Style command_style(std::string_view line, scene::Color ink) {
  return with_face({.size = 13, .color = ink, .face = scene::Face::kMono}, line);
}

void draw_command(Surface& s, scene::Point at, std::string_view line, float room,
                  scene::Color ink) {
  const std::string start = characters::shortened(line, kShownCommandBytes);
  const scene::Style style = command_style(line.substr(0, kShownCommandBytes / 4), ink);
  const std::string shown = scene::shortened(s.list().measure(), start, room, style);
  const std::size_t verb = std::min(shown.find(' '), shown.size());
  s.list().text(s.list().text(at.x, at.y, shown.substr(0, verb), bold(style)), at.y,
                shown.substr(verb), style);
}

Piece command_strip(PanelContext& c) {
  const float curves = c.layout.small ? 14 : 42;
  return piece::strip(kCommandBoxHeight + curves + scene::kTapeHeight,
                      [&c](Surface& s, const scene::Box& box) {
                        if (s.visible(box)) CommandStrip(c, s, box).draw();
                      });
}

}  // namespace ui::drawing
