// Help > Keys: every key, grouped by what it acts on. One key can appear in several groups.
#include <algorithm>
#include <array>
#include <span>

#include "app/front_ends/window/common/dialog_box.h"
#include "app/front_ends/window/common/shortcuts.h"
#include "app/front_ends/window/features/lectures/actions.h"
#include "app/front_ends/window/features/watch/actions.h"
#include "app/front_ends/window/shell/dialogs.h"

namespace ui {
namespace {

struct Line {
  std::string keys;  // empty: a heading
  std::string label;
};
using Group = std::vector<Line>;

enum KeyGroup : std::uint8_t {
  kRemote,
  kFile,
  kSession,
  kStep,
  kNode,
  kMessage,
  kClass,
  kComparing,
  kLesson,
  kView,
  kKeyGroups,
};

KeyGroup group_of_key(const ActionInfo& row) {
  if (row.on_node() != nullptr) return kNode;
  if (row.scope == KeyScope::kMessage || row.scope == KeyScope::kInbox) return kMessage;
  if (row.scope == KeyScope::kCompare || row.action == action::kCompare) return kComparing;
  if (row.scope == KeyScope::kRemote) return kRemote;
  if (row.scope == KeyScope::kStepping) return kStep;
  if (row.scope == KeyScope::kLecture || row.action.name.starts_with("room.")) return kClass;
  if (row.menu == Menu::kFile) return kFile;
  if (row.action.name.starts_with("view.")) return kView;
  if (row.action.name.starts_with("session.") || row.menu == Menu::kSession) return kSession;
  return row.menu == Menu::kLesson || row.menu == Menu::kThisLesson ? kLesson : kView;
}

bool yields_to_remote(const ActionInfo& row) {
  const bool arrow = row.code >= key::kRight && row.code <= key::kUp;
  return !row.control && row.scope != KeyScope::kRemote &&
         (arrow || row.code == info(action::kBlack).code);
}

// In a lecture, the keys of a remote come first, and replace their usual meanings. Step's keys do
// the same in Step.
std::vector<Group> groups(bool lecture, const Shown& shown) {
  const bool stepping = shown.has(Show::kStep);
  const std::array<std::string, kKeyGroups> headings = {tr("In a lecture"),
                                                        tr("File"),
                                                        tr("Run"),
                                                        tr("Step"),
                                                        tr("A chosen node"),
                                                        tr("A chosen message, and the inbox"),
                                                        tr("With lecturer's notes, or a room"),
                                                        tr("Comparing"),
                                                        tr("Lesson"),
                                                        tr("View and help")};
  std::vector<Group> out;
  for (const std::string& heading : headings) out.push_back({{"", heading}});
  out[kNode].push_back({tr("1 to 9"), tr("Choose a node")});
  out[kRemote].push_back({tr("Right, Down"), tr("Go on")});
  out[kRemote].push_back({tr("Space, Enter"), tr("Go on, except in free play")});
  out[kRemote].push_back({tr("Left, Up"), tr("Back")});
  for (const ActionInfo& row : action_table()) {
    if (lecture && yields_to_remote(row)) continue;
    if (!working_key_of(row, shown).empty())
      out[group_of_key(row)].push_back({key_of(row), tr(row.label)});
  }
  out[kRemote].push_back({".", tr(info(action::kBlack).label)});
  if (!stepping) out.erase(out.begin() + kStep);
  if (!lecture) out.erase(out.begin() + kRemote);
  return out;
}

void draw_key_group(Column& column, const Group& lines) {
  const Type& type = column.type();
  column.heading(lines.front().label);
  const auto widest = std::max_element(
      lines.begin(), lines.end(),
      [](const Line& one, const Line& other) { return one.keys.size() < other.keys.size(); });
  for (const Line& line : std::span(lines).subspan(1)) {
    column.between({piece::label(line.keys, type.code, widest->keys)},
                   [&](Column& words) { words.text(line.label, type.soft); });
  }
}

// Assigns the groups, in order, to `count` columns. Keeps the tallest column as short as possible.
std::vector<std::size_t> spread_over_columns(const std::vector<float>& heights, std::size_t count) {
  for (float most = *std::max_element(heights.begin(), heights.end());;
       most += length(Gap::kSmall)) {
    std::vector<std::size_t> columns;
    std::size_t column = 0;
    float used = 0;
    for (const float height : heights) {
      if (used + height > most) {
        ++column;
        used = 0;
      }
      used += height;
      columns.push_back(column);
    }
    if (column < count) return columns;
  }
}

}  // namespace

void draw_keys(PanelContext& c, DialogBox& box) {
  constexpr std::size_t kMostColumns = 3;
  const std::size_t count = box.cells_in_row(kMostColumns, Cell::kText);
  const std::vector<Group> all = groups(c.why_off(action::kStartShowing).empty(), c.state.shown);
  std::vector<std::size_t> columns;
  box.grid(count, count, Cell::kText, [&](Column& column, std::size_t number) {
    if (columns.empty()) {
      std::vector<float> heights;
      heights.reserve(all.size());
      for (const Group& group : all) {
        heights.push_back(height_of(c.gui, column.width(),
                                    [&](Column& hidden) { draw_key_group(hidden, group); }));
      }
      columns = spread_over_columns(heights, count);
    }
    for (std::size_t i = 0; i < all.size(); ++i) {
      if (columns[i] == number) draw_key_group(column, all[i]);
    }
  });
  box.scroll_with_arrows();
  box.foot({.no = tr("Close")});
}

}  // namespace ui
