#include "app/pictures/class_picture/log_strip.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <utility>

#include "app/pictures/scene/parts.h"
#include "app/pictures/signs/signs.h"
#include "app/support/words/tr.h"

namespace picture {
namespace {

constexpr float kStripGap = 12;

std::string span_figures(std::uint64_t first, std::uint64_t last) {
  return std::to_string(first) + (first == last ? "" : "–" + std::to_string(last));
}

}  // namespace

LogStrip::LogStrip(const Brush& brush, Wish wish) : brush_(brush), wish_(std::move(wish)) {
  constexpr std::uint64_t kFarthest = 8;
  constexpr float kMostSqueeze = 1.15F, kMostStretch = 1.3F;
  std::erase(wish_.named, 0U);
  // No column lies across the start or the end of a log, or goes on after a named entry.
  std::set<std::uint64_t> ends(wish_.named.begin(), wish_.named.end());
  for (const Log* log : wish_.logs) {
    ends.insert({log->compacted, log->last});
    if (!log->stretches.empty()) ends.insert(log->stretches.front().first - 1);
  }
  const auto add = [&](std::uint64_t index, float room) {
    const auto has = [index](const Log* log) { return log->stretch_at(index) != nullptr; };
    if (std::none_of(wish_.logs.begin(), wish_.logs.end(), has)) return;
    std::set<std::uint64_t> more = ends;
    more.insert({index - 1, index});
    if (lay_out(more) <= room) ends = std::move(more);
  };
  for (const std::uint64_t index : wish_.named)
    add(index, (index == wish_.named.front() ? 2 : kMostSqueeze) * wish_.width);
  for (const Log* log : wish_.logs) wish_.named.push_back(log->last);
  for (std::uint64_t away = 0; away <= kFarthest; ++away) {
    for (const std::uint64_t index : wish_.named) {
      add(index + away, wish_.width);
      add(index - std::min(index, away), wish_.width);
    }
  }
  const float factor = std::min(kMostStretch, wish_.width / std::max(1.0F, lay_out(ends)));
  for (Span& span : spans_) {
    span.x = wish_.x + factor * span.x;
    span.width *= factor;
  }
}

float LogStrip::lay_out(const std::set<std::uint64_t>& ends) {
  spans_.clear();
  float x = 0;
  for (const std::uint64_t end : ends) {
    if (end == 0) continue;
    spans_.push_back({last() + 1, end, x, width_of(last() + 1, end)});
    x += spans_.back().width + kStripGap;
  }
  return x - kStripGap;
}

float LogStrip::width_of(std::uint64_t first, std::uint64_t last) const {
  float width = brush_.width(span_figures(first, last), kSmallestText, Font::kPlain) - 12;
  for (const Log* log : wish_.logs) {
    if (first == 1 && log->compacted > 0)
      width = std::max(width, brush_.width(words::tr("compacted"), kSmallestText));
    const Stretch *oldest = log->stretch_at(first), *newest = log->stretch_at(last);
    if (oldest == nullptr || newest == nullptr) continue;
    float wanted =
        term_part_width(newest->term) * real(std::min<std::ptrdiff_t>(newest - oldest + 1, 3));
    if (const std::string* command = first == last ? log->command_at(last) : nullptr)
      wanted += command->empty() ? brush_.width(words::tr("no-op"), kSmallestText, Font::kPlain)
                                 : brush_.width(*command, kSmallestText, Font::kCode);
    width = std::max(width, wanted);
  }
  return std::max(width, 28.0F) + 18;
}

Box LogStrip::place(std::uint64_t first, std::uint64_t last, const Box& row) const {
  Box box{wish_.x, row.y, 0, row.h};
  for (const Span& span : spans_) {
    if (span.first <= first) box.x = span.x;
    if (span.first <= last) box.w = span.x + span.width - box.x;
  }
  return box;
}

float LogStrip::middle(std::uint64_t index) const {
  const Box box = place(index, index, {});
  const bool ends_range = index > 1 && place(index - 1, index - 1, {}) == box;
  return box.x + box.w * (ends_range ? 0.82F : 0.5F);
}

void LogStrip::draw_indexes(float y, std::uint64_t last, std::uint64_t strong) const {
  const scene::PartScope part(brush_.list(), scene::PartKind::kIndexes);
  const Palette& c = brush_.colours();
  for (const Span& span : spans_) {
    if (span.first > last) break;
    const bool is_strong = span.last == strong;
    const Type type{kSmallestText, is_strong ? c.ink : c.second_ink,
                    is_strong ? Font::kStrong : Font::kPlain, Anchor::kMiddle};
    const std::string figures = span_figures(span.first, span.last);
    std::string worded;
    if (wish_.names_entries && span.first == span.last) worded = words::tr("entry {1}", figures);
    if (!wish_.names_entries && span.first == 1) worded = words::tr("log {1}", figures);
    const Box room{span.x - 3, y - 20, span.width + 6, 40};
    if (!brush_.try_label(centre_of(room), worded, type, room))
      brush_.try_label(centre_of(room), figures, type, room);
  }
}

void LogStrip::draw_log(const Log& log, const Box& row, EntryState snapshot) const {
  if (log.compacted > 0) draw_snapshot(log, place(1, log.compacted, row), snapshot);
  for (const Span& span : spans_) {
    const Stretch *oldest = log.stretch_at(span.first), *newest = log.stretch_at(span.last);
    if (oldest == nullptr || newest == nullptr) continue;
    Box box = place(span.first, span.last, row);
    // A fold has a cell for each stretch. If they are too many, the oldest share one without a
    // term.
    const auto most =
        static_cast<std::ptrdiff_t>((box.w + 3) / (term_part_width(newest->term) - 4));
    std::vector<Stretch> parts(std::max(oldest, newest + 1 - std::max<std::ptrdiff_t>(most, 1)),
                               newest + 1);
    if (parts.front() != *oldest) parts.front() = {0, parts.front().last, {}, EntryState::kUntold};
    parts.front().first = span.first;
    parts.back().last = span.last;
    box.w = (box.w + 3) / real(parts.size()) - 3;
    for (const Stretch& part : parts) {
      draw_entries(brush_, box, part,
                   {.command = span.first == span.last ? log.command_at(span.last) : nullptr,
                    .stacked = part.first < part.last && box.w > term_part_width(part.term) + 10});
      box.x += box.w + 3;
    }
  }
}

void LogStrip::draw_snapshot(const Log& log, const Box& box, EntryState state) const {
  const scene::PartScope part(brush_.list(), scene::PartKind::kSnapshot);
  const std::string word = words::tr("compacted"),
                    term = words::tr("term {1}", log.snapshot_term.value);
  brush_.take({.box = box});
  if (state != EntryState::kCommitted) {
    draw_entries(brush_, box, {.term = log.snapshot_term, .state = state}, {.blank = true});
    const Type ink{.color = brush_.colours().ink, .anchor = Anchor::kMiddle};
    if (brush_.width(word, ink) + 4 <= box.w) brush_.text(centre_of(box), word, ink);
    return;
  }
  const Type type{kSmallestText, brush_.colours().second_ink, Font::kPlain, Anchor::kMiddle};
  const bool two_lines = box.h >= 60 && log.snapshot_term.value != 0 &&
                         std::max(brush_.width(word, type), brush_.width(term, type)) + 8 <= box.w;
  if (!two_lines) return draw_compacted(brush_, box);
  draw_missing_entry(brush_, box);
  const Point middle = centre_of(box);
  brush_.text({middle.x, middle.y - 13}, word, type);
  brush_.text({middle.x, middle.y + 13}, term, type);
}

void draw_pointer(const Brush& brush, std::vector<Point> points, const Edge& edge) {
  const scene::PartScope part(brush.list(), scene::PartKind::kArrow);
  const Point tip = points.back(), from = points[points.size() - 2];
  const Point base = between(tip, from, 16 / std::hypot(tip.x - from.x, tip.y - from.y));
  const Point side{0.56F * (tip.y - base.y), 0.56F * (base.x - tip.x)};
  points.back() = base;
  brush.line(points, edge);
  brush.shape(std::array{tip, Point{base.x - side.x, base.y - side.y},
                         Point{base.x + side.x, base.y + side.y}},
              edge.color);
}

std::string figure_or_unknown(const std::optional<std::uint64_t>& value) {
  return value ? std::to_string(*value) : "?";
}

}  // namespace picture
