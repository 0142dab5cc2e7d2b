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

constexpr float kStripGap = 12, kAfterTerm = 14, kRoomyStrip = 500;

// It stands for a command that is too long or not known, because a term alone means a no-op.
constexpr const char* kLeftOutCommand = "[…]";

std::string span_figures(std::uint64_t first, std::uint64_t last) {
  return std::to_string(first) + (first == last ? "" : "–" + std::to_string(last));
}

std::string cell_term(Term term) {
  return words::tr("term {1}", term.value == 0 ? "?" : std::to_string(term.value));
}

std::string cell_command(const Log& log, std::uint64_t index) {
  const auto found = log.commands.find(index);
  return found == log.commands.end() ? kLeftOutCommand : found->second;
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
    const Stretch* entry = log->stretch_at(last);
    if (first < last || entry == nullptr) continue;
    const float term = brush_.width(cell_term(entry->term), kSmallestText);
    const float command = brush_.width(cell_command(*log, last), kSmallestText, Font::kCode);
    if (command == 0 || wish_.width > kRoomyStrip) width = std::max(width, term);
    width = std::max(width, command + (wish_.with_terms ? term + kAfterTerm : 0));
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
    if (wish_.with_terms && span.first == span.last) worded = words::tr("entry {1}", figures);
    if (!wish_.with_terms && span.first == 1) worded = words::tr("log {1}", figures);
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
    const scene::PartScope part(brush_.list(), scene::PartKind::kEntries,
                                {.first = span.first, .last = span.last});
    const Box box = place(span.first, span.last, row);
    brush_.take({.box = box});
    if (span.first == span.last) {
      const std::string command = cell_command(log, span.last);
      draw_cell(box, *newest, wish_.with_terms || command.empty() ? cell_term(newest->term) : "",
                command);
      continue;
    }
    // A fold has a thin cell for each stretch, and at least three if it has that many entries.
    std::vector<Stretch> looks(oldest, newest + 1);
    if (looks.size() < 3) {
      looks = {*oldest, *newest};
      if (span.last - span.first > 1)
        looks.insert(looks.begin() + 1, *log.stretch_at((span.first + span.last) / 2));
    }
    // Too many stretches share one cell without a term.
    if (7 * real(looks.size()) > box.w + 3) looks = {{.state = EntryState::kUntold}};
    Box thin{box.x, box.y, (box.w + 3) / real(looks.size()) - 3, box.h};
    for (const Stretch& look : looks) {
      draw_entries(brush_, thin, look, {.blank = true});
      thin.x += thin.w + 3;
    }
  }
}

void LogStrip::draw_snapshot(const Log& log, const Box& box, EntryState state) const {
  const scene::PartScope part(brush_.list(), scene::PartKind::kSnapshot);
  const std::string word = words::tr("compacted"), term = cell_term(log.snapshot_term);
  brush_.take({.box = box});
  if (state != EntryState::kCommitted)
    return draw_cell(box, {.term = log.snapshot_term, .state = state}, word, "");
  const Type type{kSmallestText, brush_.colours().second_ink, Font::kPlain, Anchor::kMiddle};
  const bool two_lines = box.h >= 60 && log.snapshot_term.value != 0 &&
                         std::max(brush_.width(word, type), brush_.width(term, type)) + 8 <= box.w;
  if (!two_lines) return draw_compacted(brush_, box);
  draw_missing_entry(brush_, box);
  const Point middle = centre_of(box);
  brush_.text({middle.x, middle.y - 13}, word, type);
  brush_.text({middle.x, middle.y + 13}, term, type);
}

void LogStrip::draw_cell(const Box& box, const Stretch& look, std::string word,
                         std::string command) const {
  const TermColours own = brush_.colours().of(look.term);
  draw_entries(brush_, box, look, {.blank = true});
  const bool solid = look.state == EntryState::kCommitted && look.term.value != 0;
  Type type{28, solid ? own.on_fill : brush_.colours().ink};
  const auto lead = [&] {
    return brush_.width(word, type) + (word.empty() || command.empty() ? 0 : kAfterTerm);
  };
  const auto whole = [&] { return lead() + brush_.width(command, type.size, Font::kCode); };
  if (whole() + 14 > box.w) type.size = kSmallestText;
  if (whole() + 4 > box.w && !command.empty()) command = kLeftOutCommand;
  if (whole() + 4 > box.w && wish_.with_terms && look.term.value != 0)
    word = std::to_string(look.term.value);
  if (whole() + 4 > box.w && look.term.value != 0) command.clear();
  if (whole() + 4 > box.w || whole() == 0) return;
  const Point start{centre_of(box).x - whole() / 2, centre_of(box).y};
  if (look.state == EntryState::kDoomed)
    brush_.box(box_around(centre_of(box), std::min(whole() + 10, box.w - 6), type.size), 6,
               own.tint);
  brush_.text(start, word, type);
  brush_.text({start.x + lead(), start.y}, command,
              {type.size, type.color, word.empty() ? Font::kCode : Font::kPlainCode});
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
