// The keys that edit a drawing. docs/logs.md lists them.
#include <algorithm>

#include "app/front_ends/window/features/draw_logs/draft.h"
#include "app/front_ends/window/widgets/keys.h"

namespace ui {
namespace {

// The columns count from 0: term, vote, commit, and then the entries.
constexpr std::size_t kFieldColumns = 3;

std::size_t column_of(const drawn::Cell& cell) {
  if (cell.kind == drawn::Cell::Kind::kEntry) return kFieldColumns + cell.index - 1;
  return cell.kind == drawn::Cell::Kind::kTerm ? 0 : cell.kind == drawn::Cell::Kind::kVote ? 1 : 2;
}

drawn::Cell cell_in(const drawn::Drawing& drawing, std::size_t place, std::size_t column) {
  place = std::min(place, drawing.size() - 1);
  if (column < kFieldColumns)
    return {place, column == 0   ? drawn::Cell::Kind::kTerm
                   : column == 1 ? drawn::Cell::Kind::kVote
                                 : drawn::Cell::Kind::kCommit};
  return {place, drawn::Cell::Kind::kEntry,
          std::min(column - kFieldColumns, drawing[place].log.size()) + 1};
}

std::optional<drawn::Cell> moved_by_key(const drawn::Drawing& drawing, const drawn::Cell& from) {
  const std::size_t column = column_of(from), place = from.place;
  if (key_pressed(key::kLeft)) return cell_in(drawing, place, std::max<std::size_t>(column, 1) - 1);
  if (key_pressed(key::kRight)) return cell_in(drawing, place, column + 1);
  if (key_pressed(key::kUp)) return cell_in(drawing, std::max<std::size_t>(place, 1) - 1, column);
  if (key_pressed(key::kDown)) return cell_in(drawing, place + 1, column);
  if (key_pressed(key::kHome)) return cell_in(drawing, place, kFieldColumns);
  if (key_pressed(key::kEnd)) return cell_in(drawing, place, SIZE_MAX);
  if (key_pressed(key::kEnter))
    return cell_in(drawing, (place + 1) % drawing.size(), kFieldColumns);
  return std::nullopt;
}

std::uint64_t cleared_value(drawn::Cell::Kind kind) {
  if (kind == drawn::Cell::Kind::kTerm) return drawn::Edit::kTermOpen;
  return kind == drawn::Cell::Kind::kVote ? drawn::Edit::kVoteNotDrawn : 0;
}

// Returns the cursor after the edit, or nullopt if no such key was pressed.
std::optional<drawn::Cell> edited_by_key(Draft& draft, drawn::Cell at) {
  const bool entry = at.kind == drawn::Cell::Kind::kEntry;
  for (int digit = key::k0; digit <= key::k9; ++digit) {
    if (!key_pressed(digit, false) || (entry && digit == key::k0)) continue;
    draft.edit({at, static_cast<std::uint64_t>(digit - key::k0)});
    return entry ? cell_in(draft.drawing(), at.place, column_of(at) + 1) : at;
  }
  const bool more = key_pressed(key::kEqual), back = key_pressed(key::kBackspace);
  if (more || key_pressed(key::kMinus)) {
    // After a typed entry the cursor is at the log's end, and that entry is meant.
    if (entry && at.index > 1 && drawn::value_of(draft.drawing(), at) == 0) --at.index;
    const std::uint64_t value = drawn::value_of(draft.drawing(), at);
    if (more || value > (entry ? 1U : 0U)) draft.edit({at, more ? value + 1 : value - 1});
  } else if (back || key_pressed(key::kDelete)) {
    if (back && entry && at.index > 1 && drawn::value_of(draft.drawing(), at) == 0) --at.index;
    draft.edit({at, cleared_value(at.kind)});
  } else if (key_pressed('C', false)) {
    draft.switch_down(at.place);
  } else {
    return std::nullopt;
  }
  return at;
}

}  // namespace

bool edit_by_keys(Draft& draft) {
  const drawn::Cell from =
      draft.cursor.value_or(cell_in(draft.drawing(), draft.selected.value_or(0), SIZE_MAX));
  std::optional<drawn::Cell> to = moved_by_key(draft.drawing(), from);
  if (to && !draft.cursor) to = from;
  if (!to) to = edited_by_key(draft, from);
  if (!to) return false;
  draft.cursor = to;
  draft.selected = to->place;
  draft.choosing = false;
  draft.follows_cursor = true;
  return true;
}

}  // namespace ui
