#include "app/front_ends/window/shell/menu_bar.h"

#include <algorithm>
#include <iterator>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "app/support/characters/shortened.h"

namespace ui {
namespace {

struct MenuTitle {
  Menu which;
  const char *widget, *label, *id, *about;
};
constexpr MenuTitle kMenus[] = {
    {Menu::kFile, "menu:File", tr_later("File"), "menu.file",
     tr_later("Open, save and share runs")},
    {Menu::kSession, "menu:Session", tr_later("Run"), "menu.session",
     tr_later("Move through time, and act on the cluster")},
    {Menu::kView, "menu:View", tr_later("View"), "menu.view",
     tr_later("Choose what the window shows, and how it looks")},
    {Menu::kLesson, "menu:Lesson", tr_later("Lesson"), "menu.lesson",
     tr_later("Lessons, puzzles and lectures")},
    {Menu::kHelp, "menu:Help", tr_later("Help"), "menu.help", tr_later("The manual and the keys")}};

// An action on a lesson, a puzzle or a lecture is listed only while one is open.
bool is_in_menu_now(const ActionInfo& row, const Shown& shown) {
  const auto* window = std::get_if<OnWindow>(&row.does);
  return window == nullptr || !window->within || shown.has(*window->within);
}

// Each name is followed by that of its folder, which tells equal names apart.
void draw_recent_menu(PanelContext& c, const char* id, std::string_view title) {
  constexpr std::size_t kMostNameBytes = 40, kMostFolderBytes = 20;
  std::vector<MenuItem> items;
  for (const std::string& path : c.state.recent) {
    const std::string above = split_path(path.substr(0, path.size() - 1)).folder;
    items.push_back({.name = "menu.recent:" + std::to_string(items.size()),
                     .label = characters::shortened(path.substr(above.size()), kMostNameBytes),
                     .key = characters::shortened(
                         split_path(above.substr(0, above.size() - 1)).rest, kMostFolderBytes)});
  }
  const int chosen = menu(c.gui, id, c.state.menu_at, tr(title), items, MenuPlace::kBelow);
  if (chosen >= 0) c.out.emplace_back(OpenFile{c.state.recent[static_cast<std::size_t>(chosen)]});
}

void draw_menu(PanelContext& c, Menu which, const char* id, std::string_view title) {
  if (!ImGui::IsPopupOpen(id)) return;
  if (which == Menu::kRecent) return draw_recent_menu(c, id, title);
  std::vector<MenuItem> items;
  std::vector<Action> actions;
  for (const ActionInfo& row : action_table()) {
    if (row.menu != which || !is_in_menu_now(row, c.state.shown)) continue;
    if (row.separator_before && !items.empty()) items.emplace_back();
    items.push_back(menu_item_of(c, row));
    actions.resize(items.size(), row.action);
  }
  const int chosen = menu(c.gui, id, c.state.menu_at, tr(title), items, MenuPlace::kBelow);
  if (chosen >= 0) c.out.emplace_back(actions[static_cast<std::size_t>(chosen)]);
}

}  // namespace

void explain_in_header(Surface& s, const scene::Box& box, const Tip& tip) {
  const ImVec2 now = ImGui::GetIO().MousePos, clicked = ImGui::GetIO().MouseClickedPos[0];
  const bool has_moved = now.x != clicked.x || now.y != clicked.y;
  Touch touch;
  touch.hovered = has_moved && ImGui::IsWindowHovered() && box.contains(s.mouse());
  s.tip("header:" + tip.what, touch, tip);
}

// While a menu is open, hovering over another title opens that menu.
float draw_menus(PanelContext& c, Surface& s, float x, float gap) {
  std::optional<std::pair<const char*, float>> wanted;  // the menu to open, and its left edge
  Menu open = Menu::kNone;
  for (const auto& [which, widget, label, id, about] : kMenus) {
    if (ImGui::IsPopupOpen(id)) open = which;
  }
  for (const auto& [which, widget, label, id, about] : kMenus) {
    const std::string word = tr(label);
    const float w = s.list().width(word, {.size = 14});
    const scene::Box box{x - gap / 2, 8, w + gap, 28};
    const Touch touch = s.touch(widget, box);
    explain_in_header(s, box, {tr(about)});
    const bool over = box.contains(s.mouse());
    if (touch.hovered || open == which)
      s.list().rect({box.x + 2, box.y, box.w - 4, box.h}, 6, {.fill = s.t().select});
    s.list().text(x, 27, word, {.size = 14, .color = open == which ? s.t().ink : s.t().ink2});
    if (touch.clicked || (open != Menu::kNone && open != which && over)) wanted = {id, box.x};
    if (open == which) c.state.menu_at = s.at(box.x, 42);
    x += w + gap;
  }
  const std::optional<Menu> asked = std::exchange(c.state.menu_asked, std::nullopt);
  for (const ActionInfo& row : action_table()) {
    const auto* window = std::get_if<OnWindow>(&row.does);
    if (window == nullptr || !window->submenu) continue;
    const std::string id(row.action.name);
    if (asked == window->submenu) ImGui::OpenPopup(id.c_str());
    draw_menu(c, *window->submenu, id.c_str(), row.label);
  }
  if (wanted) {
    c.state.menu_at = s.at(wanted->second, 42);
    ImGui::OpenPopup(wanted->first);
  }
  for (const auto& [which, widget, label, id, about] : kMenus) draw_menu(c, which, id, "");
  return x;
}

}  // namespace ui
