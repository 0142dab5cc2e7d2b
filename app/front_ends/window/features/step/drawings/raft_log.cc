// A node's RaftLog: its snapshot and its newest entries, with the markers below them.
#include <algorithm>

#include "app/explaining/step/account.h"
#include "app/front_ends/window/common/signs.h"
#include "app/front_ends/window/features/step/drawings/raft_log.h"
#include "app/pictures/desk_picture/log_cells.h"
#include "app/pictures/signs/signs.h"
#include "app/presenting/for_class/content.h"

namespace ui::drawing {
namespace {

constexpr float kLogCard = 78, kLogSnapshot = 112, kLogGap = 26, kLogHeight = 26, kMarkerLine = 17;
constexpr float kLogScale = 13 / picture::kSmallestText;

// A marker's label. It ends at the marker's line, unless the left edge is in the way.
struct MarkerLabel {
  std::string text;
  float line = 0, left = 0, right = 0;
  std::size_t row = 0;
};

struct LogPlaces {
  float cards = 0;        // where the first card begins
  std::size_t first = 0;  // the place of that card among the entries
  bool gap = false;       // entries between the snapshot and that card are left out
  std::vector<MarkerLabel> labels;
  std::size_t rows = 0;
};

LogPlaces places_of(Surface& s, const step::LogState& log, float width) {
  LogPlaces places;
  const float start = log.snapshot.value > 0 ? kLogSnapshot : 0;
  const auto fitting = [&](float room) {
    return std::min(log.entries.size(), static_cast<std::size_t>(std::max(1.0F, room / kLogCard)));
  };
  const auto first_index = [&] {
    return log.entries.empty() ? log.snapshot.value + 1 : log.entries[places.first]->index.value;
  };
  places.first = log.entries.size() - fitting(width - start);
  places.gap = first_index() > log.snapshot.value + 1;
  if (places.gap) places.first = log.entries.size() - fitting(width - start - kLogGap);
  places.cards = start + (places.gap ? kLogGap : 0);

  const auto x_after = [&](std::uint64_t index) {
    if (index <= log.snapshot.value) return start;
    if (index + 1 < first_index()) return start + kLogGap / 2;
    const auto shown =
        std::min<std::uint64_t>(index + 1 - first_index(), log.entries.size() - places.first);
    return places.cards + kLogCard * static_cast<float>(shown);
  };
  const auto markers = step::markers_of(log);
  for (auto marker = markers.begin(); marker != markers.end(); ++marker) {
    // Markers at one index share a label.
    std::string names(marker->name);
    while (marker + 1 != markers.end() && marker[1].index == marker->index)
      names += ", " + std::string((++marker)->name);
    MarkerLabel label{names + " " + std::to_string(marker->index.value),
                      x_after(marker->index.value)};
    const float wide = s.list().width(label.text, {.size = 13});
    label.left = label.line - wide - 5 >= 0 ? label.line - wide - 5 : label.line + 5;
    label.left = std::max(0.0F, std::min(label.left, width - wide));
    label.right = label.left + wide;
    const auto is_in_the_way = [&](const MarkerLabel& other) {
      return other.row == label.row && other.left < label.right + 8 && label.left < other.right + 8;
    };
    while (std::any_of(places.labels.begin(), places.labels.end(), is_in_the_way)) ++label.row;
    places.rows = std::max(places.rows, label.row + 1);
    places.labels.push_back(std::move(label));
  }
  return places;
}

void draw_log_card(Surface& s, const scene::Box& box, const raft::Entry& entry,
                   const step::LogState& log) {
  using enum picture::EntryState;
  picture::EntryState state = log.stabled && entry.index > *log.stabled ? kUnsynced : kStored;
  if (log.committed && entry.index <= *log.committed) state = kCommitted;
  const std::string command = presenting::cell_command(entry);
  scene::draw_lone_entry(s.pen(), box, entry.term, state, 13, &command);
}

void draw_raft_log(Surface& s, const scene::Box& box, const step::LogState& log) {
  const LogPlaces places = places_of(s, log, box.w);
  const scene::Style faint{.size = 13, .color = s.t().ink2};
  if (log.snapshot.value > 0)
    picture::draw_compacted(picture::Brush(s.pen(), {box.x, box.y}, kLogScale),
                            {0, 0, (kLogSnapshot - 3) / kLogScale, kLogHeight / kLogScale});
  if (places.gap) s.list().text(box.x + places.cards - kLogGap + 6, box.y + 17, "…", faint);
  if (log.entries.empty() && log.snapshot.value == 0 && log.last == raft::Index{})
    s.list().text(box.x + 6, box.y + 17, tr("Its log is empty."), faint);
  for (std::size_t i = places.first; i < log.entries.size(); ++i) {
    const float x = box.x + places.cards + kLogCard * static_cast<float>(i - places.first);
    draw_log_card(s, {x + 2, box.y, kLogCard - 4, kLogHeight}, *log.entries[i], log);
  }
  const auto foot_of = [&](const MarkerLabel& label) {
    return box.y + kLogHeight + kMarkerLine * static_cast<float>(label.row + 1);
  };
  for (const MarkerLabel& label : places.labels)
    s.list().line({box.x + label.line, box.y}, {box.x + label.line, foot_of(label)},
                  s.pen().stroked(s.t().ink2, 1.2F));
  // A label covers the lines of other markers that cross it.
  for (const MarkerLabel& label : places.labels) {
    s.list().rect({box.x + label.left - 1, foot_of(label) - 14, label.right - label.left + 2, 15},
                  0, {.fill = s.t().panel});
    s.list().text(box.x + label.left, foot_of(label) - 2, label.text, faint);
  }
}

}  // namespace

Piece raft_log(const step::LogState& log) {
  Piece out;
  out.measure = [&log](Surface& s, float room) {
    return scene::Point{
        room, kLogHeight + kMarkerLine * static_cast<float>(places_of(s, log, room).rows) + 2};
  };
  out.paint = [&log](Surface& s, const scene::Box& box) { draw_raft_log(s, box, log); };
  return out;
}

}  // namespace ui::drawing
