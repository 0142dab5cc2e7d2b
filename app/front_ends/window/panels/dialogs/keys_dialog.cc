// Every key, as this keyboard has it, by what it acts on: some keys do several things, each at its
// time.
#include <algorithm>
#include <array>
#include <cmath>

#include "app/front_ends/window/panels/panels.h"

namespace ui {
namespace {

using scene::Box;

constexpr float kKeyLine = 20, kAboveHeading = 10;  // between lines; above a heading
constexpr float kKeysHead = 76, kFoot = 58;         // of the dialog
constexpr float kSide = 24, kApart = 20;            // beside the columns, and between them
constexpr scene::Style kWords{.size = 14};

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

int columns_in(float w) { return w >= 900 ? 3 : 2; }

// The least height at which all groups, one behind the other, stand in so many columns.
float height_in(const std::vector<float>& heights, int columns) {
  float room = *std::max_element(heights.begin(), heights.end());
  while (true) {
    float used = 0, more = INFINITY;  // how much higher the next try must be
    int column = 1;
    for (const float height : heights) {
      if (used + height > room) {
        more = std::min(more, used + height - room);
        used = 0;
        ++column;
      }
      used += height;
    }
    if (column <= columns) return room;
    room += std::max(more, 1.0f);
  }
}

// All groups in columns, in a dialog of that width.
struct Columns {
  std::vector<Group> groups = ui::groups();
  int count = 0;
  float w = 0, wide = 0;  // of a column, and of the keys in it
  std::vector<float> heights;
  float height = 0;

  Columns(const scene::TextMeasure& measure, float dialog) : count(columns_in(dialog)) {
    const auto all = static_cast<float>(count);
    w = (dialog - 2 * kSide - (all - 1) * kApart) / all;
    for (const Group& group : groups) {
      for (const Line& line : group)
        wide = std::max(wide, measure.width(line.keys, 14, scene::Face::kMono, 400));
    }
    for (const Group& group : groups) {
      std::size_t lines = 0;
      for (const Line& line : group) lines += words_of(measure, line).size();
      heights.push_back(kAboveHeading + kKeyLine * static_cast<float>(lines));
    }
    height = height_in(heights, count);
  }

  // Beside its keys, in as many lines as they need.
  std::vector<std::string> words_of(const scene::TextMeasure& measure, const Line& line) const {
    return wrapped(measure, line.label, w - indent(line), kWords);
  }
  float indent(const Line& line) const { return line.keys.empty() ? 0 : wide + 10; }
};

// Lines that stand below each other.
struct Column {
  Surface& s;
  const Columns& layout;
  Box box;          // what can be seen
  float moved = 0;  // so far it is scrolled

  void draw(const Group& group, float& y) const {
    y += kAboveHeading;
    for (const Line& line : group) {
      const bool heading = line.keys.empty();
      put(0, y, line.keys, {.size = 14, .color = s.t().ink, .face = scene::Face::kMono});
      for (const std::string& part : layout.words_of(s.list().measure(), line)) {
        put(layout.indent(line), y, part,
            {.size = 14, .color = heading ? s.t().ink : s.t().ink2, .weight = heading ? 600 : 400});
        y += kKeyLine;
      }
    }
  }

  void put(float x, float y, const std::string& text, const scene::Style& style) const {
    const float at = box.y + y - moved;
    if (at >= box.y && at + kKeyLine <= box.bottom() && !text.empty())
      s.list().text(box.x + x, at + 14, text, style);
  }
};

// By wheel and keys, whole lines at a time. Returns how far.
float scrolled(DialogState& dialog, const Box& box, float height) {
  const int most = static_cast<int>(std::ceil(std::max(0.0f, height - box.h) / kKeyLine));
  const int page = std::max(1, static_cast<int>(box.h / kKeyLine) - 2);
  if (dialog.fresh) dialog.first = 0;
  if (key_pressed(key::kDown)) ++dialog.first;
  if (key_pressed(key::kUp)) --dialog.first;
  if (key_pressed(key::kPageDown)) dialog.first += page;
  if (key_pressed(key::kPageUp)) dialog.first -= page;
  dialog.first -= static_cast<int>(ImGui::GetIO().MouseWheel * 3);
  dialog.first = std::clamp(dialog.first, 0, most);
  return kKeyLine * static_cast<float>(dialog.first);
}

}  // namespace

scene::Point keys_dialog_size(const scene::TextMeasure& measure, float room) {
  const float w = std::min(room, 1160.0f);
  return {w, kKeysHead - kKeyLine + Columns(measure, w).height + kFoot};
}

void draw_keys(PanelContext& c, Surface& s, const Box& box) {
  const Columns layout(s.list().measure(), box.w);
  const Box seen{box.x + kSide, box.y + kKeysHead - kKeyLine, layout.w,
                 box.h - kKeysHead - kFoot + kKeyLine};
  const float moved = scrolled(c.state.dialog, seen, layout.height);
  Column column{s, layout, seen, moved};
  float y = 0;
  for (std::size_t i = 0; i < layout.groups.size(); ++i) {
    if (y + layout.heights[i] > layout.height + 1) {
      column.box.x += layout.w + kApart;
      y = 0;
    }
    column.draw(layout.groups[i], y);
  }
  if (layout.height > seen.h + 1) {
    const float share = seen.h / layout.height;
    s.list().rect({box.right() - 10, seen.y + moved * share, 3, seen.h * share}, 1.5f,
                  {.fill = s.t().control});
  }
  if (button(s, "dialog.no", {box.right() - 24 - 96, box.bottom() - 46, 96, 30},
             {.label = tr("Close"), .key = "Esc"}))
    c.out.emplace_back(Action::kEscape);
}

}  // namespace ui
