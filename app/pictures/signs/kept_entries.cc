#include "app/pictures/signs/kept_entries.h"

#include <algorithm>

#include "app/pictures/signs/columns.h"

namespace picture {
namespace {

// The room that a slide has for its logs when all else has given way.
constexpr float kWidestLogs = 780;

// Returns the first spoken entry of each slide after the first.
std::vector<std::uint64_t> slide_starts(const Content& content) {
  const scene::RoughMeasure measure;
  const Ruler ruler(measure, 1);
  const ColumnChoice choice(ruler, content, {});
  std::vector<std::uint64_t> starts, together;
  if (choice.whole_width() <= kWidestLogs) return starts;
  for (const std::uint64_t index : spoken_entries(content)) {
    together.push_back(index);
    if (together.size() == 1 || choice.width_with(together) <= kWidestLogs) continue;
    starts.push_back(index);
    together = {index};
  }
  return starts;
}

}  // namespace

std::uint64_t last_index_of(const Content& content) {
  std::uint64_t last = 0;
  for (const Node& node : content.nodes) {
    if (!node.log) continue;
    last = std::max({last, node.log->last, node.log->coming.last});
    for (const FormerEntry& entry : node.log->former) last = std::max(last, entry.index);
  }
  for (const Highlight& highlight : content.highlights) last = std::max(last, highlight.last);
  return last;
}

std::uint64_t oldest_held(const Content& content) {
  std::uint64_t oldest = last_index_of(content) + 1;
  for (const Node& node : content.nodes) {
    if (node.log && !node.log->stretches.empty())
      oldest = std::min(oldest, node.log->stretches.front().first);
  }
  return oldest;
}

std::uint64_t newest_held(const Content& content, std::uint64_t up_to) {
  std::uint64_t held = 0, end = 0;
  for (const Node& node : content.nodes) {
    if (!node.log) continue;
    end = std::max(end, node.log->last);
    const std::uint64_t own = std::min(up_to, node.log->last);
    if (own > node.log->compacted) held = std::max(held, own);
  }
  return up_to > end ? up_to : held;
}

void add_range(std::uint64_t first, std::uint64_t last, std::vector<std::uint64_t>& entries) {
  constexpr std::uint64_t kShortRange = 4;
  entries.push_back(first);
  for (std::uint64_t index = first + 1; index < last && last - first < kShortRange; ++index)
    entries.push_back(index);
  if (last != first) entries.push_back(last);
}

std::vector<std::uint64_t> spoken_entries(const Content& content) {
  std::vector<std::uint64_t> entries = content.named;
  for (const Highlight& one : content.highlights) add_range(one.first, one.last, entries);
  const std::uint64_t last = last_index_of(content);
  std::erase_if(entries, [last](std::uint64_t index) { return index == 0 || index > last; });
  std::sort(entries.begin(), entries.end());
  entries.erase(std::unique(entries.begin(), entries.end()), entries.end());
  return entries;
}

std::uint64_t first_conflict(const Log& one, const Log& other, std::uint64_t none) {
  auto a = one.stretches.begin(), b = other.stretches.begin();
  while (a != one.stretches.end() && b != other.stretches.end()) {
    const std::uint64_t first = std::max(a->first, b->first);
    const bool known = a->term.value != 0 && b->term.value != 0;
    if (known && a->term != b->term && first <= std::min(a->last, b->last)) return first;
    ++(a->last < b->last ? a : b);
  }
  return none;
}

std::uint64_t first_conflict_of(const Content& content) {
  std::uint64_t conflict = UINT64_MAX;
  for (const Node& node : content.nodes) {
    for (const Node* other = content.nodes.data(); node.log && other != &node; ++other) {
      if (other->log)
        conflict = std::min(conflict, first_conflict(*node.log, *other->log, conflict));
    }
  }
  return conflict == UINT64_MAX ? 0 : conflict;
}

std::vector<std::uint64_t> helpful_entries(const Content& content) {
  const std::uint64_t last = last_index_of(content), conflict = first_conflict_of(content);
  std::uint64_t lacking = last + 1;
  for (const Node& node : content.nodes) {
    if (node.log) lacking = std::min(lacking, node.log->last + 1);
  }
  // Two versions of an entry say more than the end of a short log.
  std::vector<std::uint64_t> entries{conflict > 0 ? conflict : lacking, last};
  if (lacking < conflict) entries.push_back(lacking);
  for (const std::uint64_t index : spoken_entries(content)) {
    entries.push_back(index - 1);
    entries.push_back(index + 1);
  }
  std::erase_if(entries, [last](std::uint64_t index) { return index == 0 || index > last; });
  return entries;
}

std::size_t slides_needed(const Content& content) { return 1 + slide_starts(content).size(); }

void keep_for_slide(Content& content, std::size_t slide) {
  const std::vector<std::uint64_t> starts = slide_starts(content);
  if (starts.empty()) return;
  slide = std::min(slide, starts.size());
  content.named = spoken_entries(content);
  std::erase_if(content.named, [&](std::uint64_t index) {
    return (slide > 0 && index < starts[slide - 1]) ||
           (slide < starts.size() && index >= starts[slide]);
  });
  for (Highlight& one : content.highlights) {
    one.first = std::max(one.first, content.named.front());
    one.last = std::min(one.last, content.named.back());
  }
  std::erase_if(content.highlights, [](const Highlight& one) { return one.first > one.last; });
}

}  // namespace picture
