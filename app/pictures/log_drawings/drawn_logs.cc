#include "app/pictures/log_drawings/drawn_logs.h"

#include <algorithm>
#include <cmath>

#include "app/checking/drawn/edit.h"
#include "app/pictures/desk_picture/log_cells.h"
#include "app/support/characters/printable.h"
#include "app/support/words/tr.h"
#include "app/teaching/exercises/practice.h"
#include "raft/node_name.h"

namespace log_drawings {
namespace {

using drawn::Cell;
using scene::Anchor;
using scene::Box;
using scene::Face;
using scene::Style;
using words::tr;

// In rows: the brackets and indexes above them, a name, the box for "up", a field, and an entry.
constexpr float kHeadRows = 1.5F, kNameRows = 1.5F, kUpRows = 0.9F, kFieldRows = 1.65F,
                kCellRows = 1.125F;
constexpr float kUsualRow = 32, kSmallRow = 28, kLeastRow = 18;
constexpr std::array kFields = {Cell::Kind::kTerm, Cell::Kind::kVote, Cell::Kind::kCommit};

float real(std::size_t number) { return static_cast<float>(number); }

std::size_t longest_log(const drawn::Drawing& drawing) {
  std::size_t longest = 0;
  for (const drawn::Node& node : drawing) longest = std::max(longest, node.log.size());
  return longest;
}

// True if the logs alone do not say it all.
bool needs_fields(const drawn::Drawing& drawing) {
  std::vector<drawn::Log> logs;
  for (const drawn::Node& node : drawing) logs.push_back(node.log);
  return drawn::all_terms_given(drawing) != drawn::with_logs(logs);
}

float rows_before_cells(const DrawnLogs& logs) {
  return kNameRows * (logs.names.empty() ? 1 : 1.6F) +
         (logs.fields ? kUpRows + 3 * kFieldRows + 0.3F : 0);
}

Style small_words(const scene::Pen& pen, const DrawnLayout& layout) {
  return {
      .size = std::max(12.0F, 0.36F * layout.row), .color = pen.t.ink3, .anchor = Anchor::kMiddle};
}

void draw_bracket(const scene::Pen& pen, const DrawnLayout& layout, std::size_t from,
                  std::size_t to, bool safe) {
  from = std::max(from, layout.first);
  to = std::min(to, layout.first + layout.columns - 1);
  if (from > to) return;
  const float left = layout.box_of({0, Cell::Kind::kEntry, from}).x + 1,
              right = layout.box_of({0, Cell::Kind::kEntry, to}).right() - 1;
  const float y = layout.corner.y - 1.05F * layout.row, middle = (left + right) / 2;
  Style style = small_words(pen, layout);
  style.color = pen.t.ink2;
  const std::string words = safe ? tr("safe") : tr("not safe");
  float gap = pen.list.width(words, style) / 2 + 3;
  if (2 * gap > right - left + 4) gap = 0;
  const scene::Paint paint =
      safe ? pen.stroked(pen.t.control, 1.2F) : pen.dashed(pen.t.control, 1.2F, 3, 3);
  if (middle - gap > left) {
    pen.list.path({{left, y + 6}, {left, y}, {middle - gap, y}}, false, paint);
    pen.list.path({{right, y + 6}, {right, y}, {middle + gap, y}}, false, paint);
  }
  if (gap == 0 && safe) return;
  if (gap == 0) style.anchor = Anchor::kStart;
  pen.list.text(gap > 0 ? middle : right + 6, y + 0.34F * style.size, words, style);
}

void draw_column_heads(const scene::Pen& pen, const DrawnLogs& logs, const DrawnLayout& layout) {
  const Style style = small_words(pen, layout);
  const auto above = [&](const Box& box, const std::string& text) {
    pen.list.text(box.x + box.w / 2, layout.corner.y - 0.2F * layout.row, text, style);
  };
  if (logs.fields) {
    above(layout.up_box(0), tr("up"));
    above(layout.box_of({0, Cell::Kind::kTerm}), tr("term"));
    above(layout.box_of({0, Cell::Kind::kVote}), tr("vote"));
    above(layout.box_of({0, Cell::Kind::kCommit}), tr("commit"));
  } else {
    above(layout.name_box(0), tr("index"));
  }
  for (std::size_t index = layout.first; layout.shows(index) && index <= longest_log(logs.drawing);
       ++index)
    above(layout.box_of({0, Cell::Kind::kEntry, index}), std::to_string(index));
  std::size_t safe = 0, open = 0;
  for (const auto& [entry, fate] : logs.fates) {
    if (fate == drawn::Fate::kDoomed) continue;
    (fate == drawn::Fate::kSafe ? safe : open) = static_cast<std::size_t>(entry.index.value);
  }
  draw_bracket(pen, layout, 1, safe, true);
  draw_bracket(pen, layout, safe + 1, open, false);
}

void draw_fields(const scene::Pen& pen, const DrawnLogs& logs, const DrawnLayout& layout,
                 std::size_t place) {
  const Box up = layout.up_box(place);
  const float side = 0.5F * layout.row, x = up.x + up.w / 2, y = up.y + up.h / 2;
  const bool down = logs.drawing[place].down;
  pen.list.rect({x - side / 2, y - side / 2, side, side}, 3,
                down ? pen.stroked(pen.t.danger, 1.4F) : scene::Paint{.fill = pen.t.ink3});
  scene::draw_icon(pen, down ? scene::Icon::kCross : scene::Icon::kCheck, x, y,
                   down ? pen.t.danger : pen.t.panel, side / 20);
  for (const Cell::Kind kind : kFields) {
    const Box box = layout.box_of({place, kind});
    const std::string text = value_text(kind, drawn::value_of(logs.drawing, {place, kind}));
    const bool open = kind == Cell::Kind::kTerm && logs.drawing[place].term_open;
    pen.list.rect(box, 5,
                  open ? pen.dashed(pen.t.control, 1, 3, 3)
                       : scene::Paint{.fill = pen.t.sunken, .stroke = pen.t.divider, .width = 1});
    const Style style{.size = std::min(0.44F * layout.row, box.w / 2.8F),
                      .color = pen.t.ink,
                      .face = characters::is_plain(text) ? Face::kMono : Face::kSans,
                      .anchor = Anchor::kMiddle};
    pen.list.text(box.x + box.w / 2, y + 0.36F * style.size, text, style);
  }
}

void draw_log_row(const scene::Pen& pen, const DrawnLogs& logs, const DrawnLayout& layout,
                  std::size_t place) {
  const drawn::Node& node = logs.drawing[place];
  if (logs.selected == place) pen.list.rect(layout.row_box(place), 6, {.fill = pen.t.select});
  const Box name = layout.name_box(place);
  const float size = 0.44F * layout.row, baseline = name.y + name.h / 2 + 0.36F * size;
  pen.list.text(name.x + 0.3F * layout.row, baseline,
                logs.names.empty() ? raft::node_name(drawn::id_of(place)) : logs.names[place],
                {.size = size, .color = node.down ? pen.t.ink3 : pen.t.ink, .weight = 600});
  if (logs.fields) draw_fields(pen, logs, layout, place);
  if (node.log.empty() && !logs.fields)
    pen.list.text(layout.cells_from + 4, baseline, tr("empty"),
                  {.size = 0.8F * size, .color = pen.t.ink3});
  if (layout.first > 1 && !node.log.empty())
    pen.list.text(layout.cells_from - 1, baseline, "…",
                  {.size = 0.8F * size, .color = pen.t.ink3, .anchor = Anchor::kEnd});
  for (std::size_t index = layout.first; layout.shows(index) && index <= node.log.size(); ++index) {
    const drawn::Entry entry = drawn::entry_at(node.log, index);
    const auto fate = logs.fates.find(entry);
    const bool doomed = fate != logs.fates.end() && fate->second == drawn::Fate::kDoomed;
    using enum picture::EntryState;
    const picture::EntryState state = index <= node.commit.value ? kCommitted : kStored;
    const Box box = layout.box_of({place, Cell::Kind::kEntry, index});
    scene::draw_lone_entry(pen, box, entry.term, doomed ? kDoomed : state, size);
    if (std::find(logs.pointed.begin(), logs.pointed.end(), entry) != logs.pointed.end())
      pen.list.rect(box.inset(-1.5F), 6, pen.stroked(pen.t.accent, 2));
  }
}

}  // namespace

DrawnLogs logs_of(const drawn::Drawing& drawing, const drawn::Answers* answers) {
  DrawnLogs logs{.drawing = drawing, .fields = needs_fields(drawing)};
  if (answers == nullptr) return logs;
  logs.wrong = answers->occurrence.cells;
  for (const auto& [entry, stretch] : answers->stretch_of)
    logs.fates[entry] = answers->stretches[stretch].fate;
  return logs;
}

DrawnLogs logs_of(const exercises::Practice& practice) {
  const exercises::Problem& problem = practice.problem();
  DrawnLogs logs = logs_of(problem.drawing, nullptr);
  logs.selected = problem.candidate;
  if (problem.entry) logs.pointed = {*problem.entry};
  if (problem.reply) logs.fields = false;  // the question gives the term and the vote
  if (!practice.decided()) return logs;
  logs.wrong = problem.wrong;
  if (problem.reply && problem.reply->log != problem.drawing.front().log) {
    logs.drawing.push_back({problem.reply->log, {}});
    logs.names = {tr("before"), tr("after")};
  }
  return logs;
}

std::size_t DrawnLayout::index_at(float x) const {
  return static_cast<std::size_t>(
      std::max(0.0F, real(first) + std::floor((x - cells_from) / cell)));
}

Box DrawnLayout::row_box(std::size_t place) const {
  return {corner.x, corner.y + row * real(place), cells_from + cell * real(columns) - corner.x,
          row};
}

Box DrawnLayout::name_box(std::size_t place) const {
  return {corner.x, row_box(place).y, kNameRows * row, row};
}

Box DrawnLayout::up_box(std::size_t place) const {
  const Box name = name_box(place);
  return {name.right(), name.y, kUpRows * row, row};
}

Box DrawnLayout::box_of(const Cell& which) const {
  const float gap = 0.09F * row, y = row_box(which.place).y + gap, h = row - 2 * gap;
  if (which.kind == Cell::Kind::kEntry)
    return {cells_from + cell * (real(which.index) - real(first)) + gap / 2, y, cell - gap, h};
  const auto column = std::find(kFields.begin(), kFields.end(), which.kind) - kFields.begin();
  return {up_box(0).right() + field * static_cast<float>(column) + gap, y, field - 2 * gap, h};
}

float editor_height(std::size_t nodes, bool small) {
  return (small ? kSmallRow : kUsualRow) * (real(nodes) + kHeadRows);
}

DrawnLayout lay_editor(const DrawnLogs& logs, const Box& box, std::size_t first) {
  constexpr float kLeastCell = 24, kNarrow = 520;
  DrawnLayout layout;
  layout.row = std::clamp(box.h / (real(logs.drawing.size()) + kHeadRows), kLeastRow,
                          box.w < kNarrow ? 26 : kUsualRow);
  layout.corner = {box.x, box.y + kHeadRows * layout.row};
  layout.field = kFieldRows * layout.row;
  layout.cells_from = box.x + rows_before_cells(logs) * layout.row;
  const float room = std::max(kLeastCell, box.right() - layout.cells_from);
  // One more column holds the sign that adds an entry.
  const std::size_t wanted = longest_log(logs.drawing) + 1;
  layout.cell = std::max(kLeastCell, std::min(kCellRows * layout.row, room / real(wanted)));
  layout.columns = static_cast<std::size_t>(room / layout.cell + 0.01F);
  layout.first = std::clamp<std::size_t>(first, 1, wanted + 1 - std::min(wanted, layout.columns));
  return layout;
}

DrawnLayout lay_picture(const DrawnLogs& logs, const Box& box, float most_row) {
  const std::size_t longest = std::max<std::size_t>(longest_log(logs.drawing), 2);
  const float before = rows_before_cells(logs), head = logs.fates.empty() ? 0.8F : kHeadRows;
  const float rows = real(logs.drawing.size()) + head;
  DrawnLayout layout;
  layout.row = std::min(
      {most_row, box.h / rows, std::max(kLeastRow, box.w / (before + kCellRows * real(longest)))});
  layout.field = logs.fields ? kFieldRows * layout.row : 0;
  layout.cell = kCellRows * layout.row;
  const float room = std::max(layout.cell, box.w - before * layout.row);
  layout.columns = std::min(longest, static_cast<std::size_t>(room / layout.cell + 0.01F));
  layout.first = longest + 1 - layout.columns;
  const float wide = before * layout.row + layout.cell * real(layout.columns);
  layout.corner = {box.x + (box.w - wide) / 2,
                   box.y + (box.h - rows * layout.row) / 2 + head * layout.row};
  layout.cells_from = layout.corner.x + before * layout.row;
  return layout;
}

void draw_drawn_logs(const scene::Pen& pen, const DrawnLogs& logs, const DrawnLayout& layout) {
  draw_column_heads(pen, logs, layout);
  for (std::size_t place = 0; place < logs.drawing.size(); ++place)
    draw_log_row(pen, logs, layout, place);
  for (const Cell& cell : logs.wrong) {
    if (cell.kind == Cell::Kind::kEntry ? !layout.shows(cell.index) : !logs.fields) continue;
    pen.list.rect(layout.box_of(cell).inset(-1.5F), 6, pen.stroked(pen.t.danger, 2.5F));
  }
}

std::string value_text(Cell::Kind kind, std::uint64_t value) {
  if (kind == Cell::Kind::kTerm && value == drawn::Edit::kTermOpen) return "?";
  if (kind != Cell::Kind::kVote) return std::to_string(value);
  if (value == drawn::Edit::kVoteNotDrawn) return "?";
  return value == drawn::Edit::kNoVote ? tr("none") : raft::node_name({value});
}

}  // namespace log_drawings
