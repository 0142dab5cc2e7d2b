#include "app/pictures/desk_picture/tape_marks.h"

#include <algorithm>
#include <cmath>
#include <string>
#include <utility>

#include "app/pictures/signs/signs.h"
#include "app/support/words/server_names.h"
#include "app/support/words/tr.h"

namespace scene {
namespace {

constexpr float kSignWidth = 16;
// A mark that would stand further from its moment is left out. The tape's tooltip still names it.
constexpr float kMostShift = 3 * kSignWidth;

std::string mark_words(const TapeEvent& event) {
  if (event.deed.one.empty()) return event.label.empty() ? event.text : event.label.text();
  const bool of_client = event.mark == TapeMark::kRetry;
  return words::tr("{1} {2}", of_client ? event.text : words::short_name(event.node),
                   event.deed.label().text());
}

// Returns how many nodes the mark stands for. Four or more that crash or restart at one instant
// share the first one's mark, because not all of their signs would find room.
std::size_t nodes_in_mark(const TapeInput& input, const TapeEvent* first) {
  if (first->mark != TapeMark::kCrash && first->mark != TapeMark::kRestart) return 1;
  const TapeEvent* const end = input.events.data() + input.events.size();
  std::size_t count = 1;
  while (first + count != end && first[count].at == first->at && first[count].mark == first->mark &&
         first[count].node != first->node)
    ++count;
  return count < 4 ? 1 : count;
}

std::string shared_mark_words(const TapeInput& input, const TapeEvent* first) {
  const std::size_t nodes = nodes_in_mark(input, first);
  if (nodes == 1 && first->line != 0)
    return words::tr("line {1}: {2}", first->line, mark_words(*first));
  if (nodes == 1) return mark_words(*first);
  return words::tr("{1} {2}", words::tr("{1} nodes", nodes), first->deed.many.text());
}

// The stretches of the row of marks that signs and words have taken, each from left to right.
using TakenStretches = std::vector<std::pair<float, float>>;

// Each mark's words stand at its right if they fit there, or else at its left.
TakenStretches draw_mark_words(const Pen& pen, const TapeInput& input,
                               const std::vector<PlacedMark>& marks, const TapeScale& scale,
                               float baseline) {
  constexpr float kBeside = kSignWidth / 2 + 3, kApart = 6, kLeastRoom = 30, kWidest = 200;
  TakenStretches stretches;
  float taken = scale.x0 - kBeside;
  for (std::size_t i = 0; i < marks.size(); ++i) {
    const float x = marks[i].x;
    const bool fails = marks[i].event != nullptr && marks[i].event->mark == TapeMark::kFailure;
    const Style style{
        .size = 13, .color = fails ? pen.t.danger : pen.t.ink2, .weight = fails ? 600 : 400};
    const float end = i + 1 < marks.size() ? marks[i + 1].x - kBeside - kApart : scale.x1;
    const float right = end - x - kBeside, left = x - kBeside - taken;
    taken = x + kBeside + kApart;
    stretches.emplace_back(x - kSignWidth / 2, x + kSignWidth / 2);
    if (marks[i].event == nullptr || std::max(left, right) < kLeastRoom) continue;
    const std::string text =
        shortened(pen.list.measure(), shared_mark_words(input, marks[i].event), kWidest, style);
    const float wide = pen.list.width(text, style);
    if (wide <= right) {
      taken = pen.list.text(x + kBeside, baseline, text, style) + kApart;
      stretches.back().second = taken;
    } else if (wide <= left) {
      pen.list.text(x - kBeside - wide, baseline, text, style);
      stretches.back().first = x - kBeside - wide - kApart;
    }
  }
  return stretches;
}

struct CloseWrites {
  const TapeEvent* last = nullptr;
  std::size_t count = 0;
};

// Groups the writes whose signs would touch. The newest group is first.
std::vector<CloseWrites> newest_writes(const TapeInput& input, const TapeScale& scale) {
  constexpr std::size_t kMostGroups = 12;
  std::vector<CloseWrites> groups;
  for (auto event = input.events.rbegin(); event != input.events.rend(); ++event) {
    if (event->mark != TapeMark::kWrite || event->at < scale.start) continue;
    if (groups.empty() ||
        scale.x_of(groups.back().last->at) - scale.x_of(event->at) >= kSignWidth) {
      if (groups.size() == kMostGroups) break;
      groups.push_back({&*event});
    }
    ++groups.back().count;
  }
  return groups;
}

// The newest writes get the room that the other marks have left. Close ones share a mark.
void draw_write_marks(const Pen& pen, const TapeInput& input, const TapeScale& scale, float y,
                      const TakenStretches& faults) {
  constexpr float kBeside = 11, kHalf = 6, kApart = 8;
  TakenStretches taken = faults;
  const Style style{.size = 13, .color = pen.t.ink2};
  const auto take = [&](float from, float to) {
    if (from < scale.x0 - kBeside || to > scale.x1 + kBeside) return false;
    for (const auto& [left, right] : taken) {
      if (left < to && from < right) return false;
    }
    taken.emplace_back(from, to);
    return true;
  };
  for (const CloseWrites& writes : newest_writes(input, scale)) {
    const std::string text =
        writes.count == 1 ? mark_words(*writes.last) : words::tr("{1} writes", writes.count);
    const float moment = scale.x_of(writes.last->at), wide = kBeside + pen.list.width(text, style);
    // If a fault's words are in its place, the mark follows them, with a line to its moment.
    float x = moment;
    for (const auto& [from, to] : faults) {
      if (from < moment && moment - kHalf < to) x = to + kHalf + kApart;
    }
    const bool right = take(x - kHalf, x + wide + kApart);
    if (!right && !take(x - wide - kApart, x + kHalf)) continue;
    if (x > moment)
      pen.list.path({{moment, y + 12}, {moment, y + 9}, {x, y + 9}, {x, y}}, false,
                    {.stroke = pen.t.ink3, .width = 1});
    draw_tape_sign(pen, x, y, TapeMark::kWrite);
    pen.list.text(right ? x + kBeside : x - wide, y + 4.5F, text, style);
  }
}

constexpr float kNumberWidth = 2 * kNumberRadius + 2;

bool is_left_of(const PlacedMark& one, const PlacedMark& other) { return one.x < other.x; }

// Close numbers stand side by side. If the tape is too short for all, the earliest are left out.
std::vector<PlacedMark> place_numbers(const TapeInput& input, const TapeScale& scale) {
  std::vector<PlacedMark> placed;
  for (const sim::Instant at : input.numbers.moments)
    placed.push_back({nullptr, scale.x_of(at), scale.x_of(at), placed.size() + 1});
  std::stable_sort(placed.begin(), placed.end(), is_left_of);
  float edge = scale.x0 - kNumberWidth;
  for (PlacedMark& mark : placed) edge = mark.x = std::max(mark.x, edge + kNumberWidth);
  edge = scale.x1 + kNumberWidth;
  for (auto mark = placed.rbegin(); mark != placed.rend(); ++mark)
    edge = mark->x = std::min(mark->x, edge - kNumberWidth);
  std::erase_if(placed, [&scale](const PlacedMark& mark) { return mark.x < scale.x0 - 1; });
  return placed;
}

// Draws the numbers, with their name before them if it has room. Adds their places to `marks`.
void draw_numbers(const Pen& pen, const TapeInput& input, const TapeScale& scale, float y,
                  std::vector<PlacedMark>& marks) {
  std::vector<PlacedMark> numbers = place_numbers(input, scale);
  if (numbers.empty()) return;
  for (const PlacedMark& mark : numbers) {
    pen.list.line({mark.x, y + 8}, {mark.moment, y + 13}, {.stroke = pen.t.ink3, .width = 1});
    draw_number_sign(pen, {mark.x, y}, mark.number, input.numbers.current);
  }
  const Style style{.size = 13, .color = pen.t.ink2};
  const float first = numbers.front().x,
              from = first - kNumberRadius - 6 - pen.list.width(input.numbers.name, style);
  if (from > scale.x0 && std::none_of(marks.begin(), marks.end(), [&](const PlacedMark& mark) {
        return from - kSignWidth < mark.x && mark.x < first;
      })) {
    pen.list.text(from, y + 4.5F, input.numbers.name, style);
    numbers.push_back({.x = from + kSignWidth / 2});
  }
  marks.insert(marks.end(), numbers.begin(), numbers.end());
  std::stable_sort(marks.begin(), marks.end(), is_left_of);
}

}  // namespace

std::vector<PlacedMark> place_marks(const TapeInput& input, const TapeScale& scale) {
  std::vector<const TapeEvent*> events;
  for (const auto* kind : {&input.events, &input.stops, &input.captions}) {
    const auto merged = static_cast<std::ptrdiff_t>(events.size());
    for (std::size_t i = 0; i < kind->size(); i += nodes_in_mark(input, &(*kind)[i])) {
      if ((*kind)[i].mark != TapeMark::kWrite) events.push_back(&(*kind)[i]);
    }
    std::inplace_merge(events.begin(), events.begin() + merged, events.end(),
                       [](const TapeEvent* a, const TapeEvent* b) { return a->at < b->at; });
  }
  std::vector<PlacedMark> placed;
  for (const TapeEvent* event : events) {
    const float moment = scale.x_of(event->at);
    const float x = placed.empty() ? moment : std::max(moment, placed.back().x + kSignWidth);
    const bool is_alarm = event->mark == TapeMark::kViolation || event->mark == TapeMark::kFailure;
    if (x - moment <= kMostShift && x <= scale.x1) {
      placed.push_back({event, moment, x});
    } else if (is_alarm && !placed.empty() && moment <= scale.x1) {
      placed.back() = {event, moment, placed.back().x};  // it is never crowded out
    }
  }
  for (const PlacedMark& number : place_numbers(input, scale)) {
    std::erase_if(placed, [&number](const PlacedMark& mark) {
      return std::abs(mark.x - number.x) < (kSignWidth + kNumberWidth) / 2;
    });
  }
  return placed;
}

void draw_number_sign(const Pen& pen, Point centre, std::size_t number, std::size_t current) {
  const Theme& t = pen.t;
  const bool is_ahead = number > current;
  Paint paint{
      .fill = is_ahead ? t.panel : t.select, .stroke = is_ahead ? t.control : t.ink2, .width = 1};
  Style style{
      .size = 12, .color = is_ahead ? t.ink2 : t.ink, .weight = 600, .anchor = Anchor::kMiddle};
  if (number == current) {
    paint = {.fill = t.accent};
    style.color = t.on_accent;
  }
  pen.list.circle(centre.x, centre.y, kNumberRadius, paint);
  pen.list.text(centre.x, centre.y + 4.3F, std::to_string(number), style);
}

void draw_tape_sign(const Pen& pen, float x, float y, TapeMark mark) {
  DisplayList& list = pen.list;
  switch (mark) {
    case TapeMark::kCrash:
    case TapeMark::kFailure:
      return draw_icon(pen, Icon::kCross, x, y, pen.t.danger, 0.9F);
    case TapeMark::kHalt:
      return list.rect({x - 5, y - 5, 10, 10}, 2, {.fill = pen.t.danger});
    case TapeMark::kStop:
      return list.rect({x - 4.5F, y - 4.5F, 9, 9}, 1.5F, {.fill = pen.t.ink});
    case TapeMark::kRestart:
      return draw_icon(pen, Icon::kRestart, x, y, pen.t.ink);
    case TapeMark::kPause:
      return draw_icon(pen, Icon::kPause, x, y, pen.t.ink, 0.7F);
    case TapeMark::kResume:
      return draw_icon(pen, Icon::kPlay, x, y, pen.t.ink, 0.65F);
    case TapeMark::kHeal:
      return draw_icon(pen, Icon::kHeal, x, y, pen.t.ink);
    case TapeMark::kRetry:
      list.arc(x, y, 4.5F, 60, 350, pen.rounded(pen.t.ink, 1.6F));
      return list.path({{x - 1.5F, y - 7.5F}, {x + 3, y - 4.5F}, {x - 1.5F, y - 1.5F}}, true,
                       {.fill = pen.t.ink});
    case TapeMark::kMembers:
      for (const Point node : {Point{0, -4}, Point{-4.5F, 3.5F}, Point{4.5F, 3.5F}})
        list.circle(x + node.x, y + node.y, 2.8F, {.fill = pen.t.ink});
      return;
    case TapeMark::kViolation:
      return list.path({{x, y - 7}, {x + 7, y + 5}, {x - 7, y + 5}}, true, {.fill = pen.t.danger});
    case TapeMark::kCut:
      return picture::draw_zigzag(picture::Brush(pen, {x, y}, 0.65F), {0, -9}, {0, 9}, 4.5F);
    case TapeMark::kCompaction:
    case TapeMark::kSnapshotSent:
    case TapeMark::kSnapshotInstalled:
      for (const float down : {-4.0F, 0.0F, 4.0F})
        list.line({x - 5.5F, y + down}, {x + 5.5F, y + down}, {.stroke = pen.t.ink, .width = 2});
      return;
    case TapeMark::kBookmark:
      // Draw a ribbon with a notch in two halves, because filled paths must be convex.
      for (const float side : {-4.5F, 4.5F})
        list.path({{x, y - 6.5F}, {x + side, y - 6.5F}, {x + side, y + 6.5F}, {x, y + 2.5F}}, true,
                  {.fill = pen.t.ink});
      return;
    case TapeMark::kCaption:
      list.rect({x - 6, y - 6, 12, 9}, 2, {.fill = pen.t.ink});
      return list.path({{x - 3, y + 2}, {x + 2, y + 2}, {x - 3, y + 7}}, true, {.fill = pen.t.ink});
    case TapeMark::kWrite:
      return list.rect({x - 4.5F, y - 4.5F, 9, 9}, 2.5F, {.fill = pen.t.ink});
  }
}

void draw_tape_marks(const Pen& pen, const TapeInput& input, const TapeScale& scale, float band) {
  const float y = band - (input.form == TapeForm::kFull ? 14.0F : 12.0F);
  std::vector<PlacedMark> marks = place_marks(input, scale);
  for (const PlacedMark& mark : marks) {
    pen.list.line({mark.x, y + 8}, {mark.moment, band}, {.stroke = pen.t.ink3, .width = 1});
    draw_tape_sign(pen, mark.x, y, mark.event->mark);
  }
  draw_numbers(pen, input, scale, y, marks);
  const TakenStretches taken = draw_mark_words(pen, input, marks, scale, y + 4.5F);
  // Step's stops have nearly the same sign.
  if (input.stops.empty() && input.numbers.moments.empty())
    draw_write_marks(pen, input, scale, y, taken);
}

}  // namespace scene
