#include "app/pictures/desk_picture/sequence_axis.h"

#include <algorithm>
#include <cmath>
#include <string>
#include <utility>
#include <vector>

#include "app/support/characters/printable.h"

namespace scene {
namespace {

constexpr float kWidestStopText = 300;

double millis_between(sim::Instant from, sim::Instant to) {
  return to > from ? static_cast<double>((to - from).millis) : 0;
}

// Breaks the text at the blank that is nearest to its middle, but never before a last number.
std::vector<std::string> halves_of_label(const std::string& text) {
  std::size_t best = 0;
  const auto longer_half = [&](std::size_t at) { return std::max(at, text.size() - at); };
  const std::size_t end = std::min(text.size(), text.find_last_not_of("0123456789"));
  for (std::size_t at = 0; at < end; ++at) {
    if (text[at] == ' ' && longer_half(at) < longer_half(best)) best = at;
  }
  if (best == 0) return {text};
  return {text.substr(0, best), text.substr(best + 1)};
}

std::vector<std::string> lines_of_stop(const SequenceStop& stop, std::size_t most) {
  std::vector<std::string> lines;
  for (const words::Phrase& part : stop.label) lines.push_back(characters::printable(part.text()));
  if (lines.size() == 1 && most > 1 && stop.look >= StopLook::kPlain)
    lines = halves_of_label(lines[0]);
  const auto join_last_two = [&] {
    lines[lines.size() - 2] = words::tr("{1}, {2}", lines[lines.size() - 2], lines.back());
    lines.pop_back();
  };
  if (stop.lost > 0) lines.push_back(words::tr("{1} lost", stop.lost));
  while (lines.size() > most) join_last_two();
  return lines;
}

void measure_stop(SequenceStop& stop, const TextMeasure& measure, std::size_t most_lines) {
  Style style = style_of_stop(stop);
  const auto fit = [&](std::string& text) {
    text = shortened(measure, text, kWidestStopText, style);
    // Whole halves keep all places whole, so that they do not depend on where the axis begins.
    return 2 * std::ceil(measure.width_in(text, style) / 2);
  };
  stop.is_measured = true;
  stop.lines.clear();
  stop.caption.clear();
  stop.w = stop.h = stop.look <= StopLook::kDot ? 6 : 12;
  if (stop.is_box()) {
    stop.lines = lines_of_stop(stop, stop.row.client != 0 ? 1 : most_lines);
    for (std::string& line : stop.lines) stop.w = std::max(stop.w, fit(line) + 14);
    stop.h = most_lines == 1 ? 20 : 9 + 15 * static_cast<float>(stop.lines.size());
    stop.caption = stop.count.text();
    style.weight = 400;
  } else if (stop.brief || !stop.label.empty()) {
    stop.caption = characters::printable((stop.brief ? *stop.brief : stop.label[0]).text());
  }
  stop.caption_w = stop.caption.empty() ? 0 : fit(stop.caption);
}

// The words of a client or a command must never give way, so they count toward its width.
double half_room_of(const SequenceStop& stop) {
  const bool of_node = stop.row.node != raft::kNoNode;
  return static_cast<double>(of_node ? stop.w : std::max(stop.w, stop.caption_w)) / 2;
}

}  // namespace

Style style_of_stop(const SequenceStop& stop) {
  const bool is_bold = stop.look == StopLook::kFinal || stop.row.client != 0;
  return {.size = kStopTextSize, .weight = is_bold ? 600 : 400, .anchor = Anchor::kMiddle};
}

bool SequenceAxis::folds(const SequenceStop& before, const SequenceStop& after) const {
  return options_.folds && after.at > before.at + kLongestUnfolded;
}

void SequenceAxis::place_one(SequenceStops& stops, std::size_t index) const {
  constexpr double kGap = 8, kLeastArrow = 30, kUnfoldedTick = 60;
  constexpr auto kFold = static_cast<double>(kSequenceFoldWidth) + 2 * kGap;
  std::deque<SequenceStop>& all = stops.stops_;
  SequenceStop& stop = all[index];
  const SequenceStop& previous = all[index - 1];
  const double half = half_room_of(stop);
  double x = std::max(previous.x + static_cast<double>(kLeastStopGap), all[0].x + kGap + half);
  if (!options_.folds) {
    const double ticks = millis_between(previous.at, stop.at) / 1000;
    x = std::max(x, previous.x + std::round(ticks * kUnfoldedTick));
  }
  // The present always has room for a fold and for messages in flight, so the picture stands still.
  if (stop.key == kKeyOfNow) x = std::max(x, previous.edge + kFold + half);
  for (std::size_t i = index; i-- > 0;) {
    const SequenceStop& other = all[i];
    if (folds(other, all[i + 1])) x = std::max(x, other.edge + kFold + half);
    if (other.edge + kLeastArrow + half < x) break;
    // In close rows, one box above another would hide the arrows between them.
    if (other.row == stop.row || (options_.lines < 3 && other.is_box() && stop.is_box())) {
      x = std::max(x, other.x + half_room_of(other) + kGap + half);
    } else if (!other.has_row() || !stop.has_row()) {  // a command crosses all rows
      x = std::max(x, other.x + static_cast<double>(other.w + stop.w) / 2 + 2);
    }
    if (stop.incoming != 0 && other.key == stop.source) x = std::max(x, other.x + kLeastArrow);
  }
  stop.x = x;
  stop.edge = std::max(previous.edge, x + half);
}

void SequenceAxis::place(SequenceStops& stops, const TextMeasure& measure, Options options) {
  std::deque<SequenceStop>& all = stops.stops_;
  const float sample = measure.width_in("commits", {.size = kStopTextSize});
  if (options != options_ || words::language() != language_ || sample != sample_width_) {
    options_ = options;
    language_ = words::language();
    sample_width_ = sample;
    for (SequenceStop& stop : all) stop.is_measured = false;
    stops.changed_from_ = 0;
  }
  // While the beginning can be in sight, the places must not depend on forgotten stops.
  constexpr std::size_t kFewStops = 200;
  const bool has_forgotten = std::exchange(stops.has_forgotten_, false);
  if (has_forgotten && all.size() < kFewStops) stops.changed_from_ = 0;
  const StopKey from = std::exchange(stops.changed_from_, kKeyOfNow);
  if (from != kKeyOfNow) ++version_;
  for (std::size_t i = std::max<std::size_t>(1, stops.index_from(from)); i < all.size(); ++i) {
    if (!all[i].is_measured) measure_stop(all[i], measure, options.lines);
    place_one(stops, i);
  }
}

double place_on_axis(const SequenceStops& stops, StopKey key, sim::Instant at) {
  const std::size_t index = stops.index_from(key);
  const SequenceStop& after = stops.all()[index];
  if (after.key == key) return after.x;
  const SequenceStop& before = stops.all()[index - 1];
  const double whole = millis_between(before.at, after.at);
  if (whole == 0) return before.x;
  return before.x + (after.x - before.x) * std::min(1.0, millis_between(before.at, at) / whole);
}

std::size_t stop_from_place(const SequenceStops& stops, double place) {
  const std::deque<SequenceStop>& all = stops.all();
  const auto found = std::partition_point(
      all.begin(), all.end() - 1, [place](const SequenceStop& one) { return one.x < place; });
  return static_cast<std::size_t>(found - all.begin());
}

sim::Instant instant_at_place(const SequenceStops& stops, double place) {
  const std::size_t index = stop_from_place(stops, place);
  const SequenceStop& after = stops.all()[index];
  if (index == 0 || place >= after.x) return after.at;
  const SequenceStop& before = stops.all()[index - 1];
  const double millis =
      millis_between(before.at, after.at) * (place - before.x) / (after.x - before.x);
  return before.at + sim::Duration{static_cast<std::uint64_t>(std::llround(millis))};
}

}  // namespace scene
