// Help > Keys: every key, grouped by what it acts on. One key can appear in several groups.
#include <algorithm>
#include <array>

#include "app/front_ends/window/panels/dialogs/dialogs.h"

namespace ui {
namespace {

struct Line {
  std::string keys;  // empty: a heading
  std::string label;
};
using Group = std::vector<Line>;

enum Place : std::uint8_t {
  kFile,
  kSession,
  kNode,
  kMessage,
  kComparing,
  kNotes,
  kLesson,
  kView,
  kHelp,
  kPlaces,
};

Place place_of(const ActionInfo& row) {
  if (row.on_node() != nullptr) return kNode;
  if (row.scope == KeyScope::kMessage || row.scope == KeyScope::kInbox) return kMessage;
  if (row.scope == KeyScope::kCompare) return kComparing;
  if (row.scope == KeyScope::kLecture) return kNotes;
  if (row.menu == Menu::kFile) return kFile;
  if (row.menu == Menu::kSession) return kSession;
  if (row.menu == Menu::kLesson) return kLesson;
  return row.menu == Menu::kView ? kView : kHelp;
}

std::vector<Group> groups() {
  const std::array<std::string, kPlaces> headings = {
      tr("File"),          tr("Session"),
      tr("A chosen node"), tr("A chosen message, and the inbox"),
      tr("Comparing"),     tr("With lecturer's notes"),
      tr("Lesson"),        tr("View"),
      tr("Help")};
  std::vector<Group> out;
  for (const std::string& heading : headings) out.push_back({{"", heading}});
  out[kNode].push_back({tr("1 to 9"), tr("Choose a node")});
  for (const ActionInfo& row : action_table()) {
    if (!row.keys.empty()) out[place_of(row)].push_back({key_of(row), tr(row.label)});
  }
  return out;
}

// Splits the groups into at most `count` columns, and keeps the longest column short.
std::vector<Group> in_columns(const std::vector<Group>& groups, std::size_t count) {
  for (std::size_t most = 1;; ++most) {
    std::vector<Group> columns;
    for (const Group& group : groups) {
      if (columns.empty() || columns.back().size() + group.size() > most) columns.emplace_back();
      columns.back().insert(columns.back().end(), group.begin(), group.end());
    }
    if (columns.size() <= count) return columns;
  }
}

void draw_key_lines(Column& column, const Group& lines) {
  const Type& type = column.type();
  const auto width = [&](const Line& line) {
    return column.surface().list().width(line.keys, type.code);
  };
  const Line& widest =
      *std::max_element(lines.begin(), lines.end(),
                        [&](const Line& a, const Line& b) { return width(a) < width(b); });
  for (const Line& line : lines) {
    if (line.keys.empty()) {
      column.heading(line.label);
    } else {
      column.between({piece::label(line.keys, type.code, widest.keys)},
                     [&](Column& words) { words.text(line.label, type.soft); });
    }
  }
}

}  // namespace

void draw_keys(PanelContext& /*c*/, DialogBox& box) {
  constexpr std::size_t kMostColumns = 3;
  const std::vector<Group> columns =
      in_columns(groups(), box.cells_in_row(kMostColumns, Cell::kText));
  box.grid(columns.size(), kMostColumns, Cell::kText,
           [&](Column& column, std::size_t i) { draw_key_lines(column, columns[i]); });
  box.scroll_with_arrows();
  box.foot({.no = tr("Close")});
}

}  // namespace ui
