// The editor's keys for whole lines, and the menu of a right click, which lists them.
#include <algorithm>
#include <vector>

#include "app/front_ends/window/features/step/actions.h"
#include "app/front_ends/window/features/step/editor/script_pane.h"
#include "app/front_ends/window/widgets/clipboard.h"
#include "app/front_ends/window/widgets/own_field.h"
#include "app/support/characters/line_edits.h"

namespace ui {
namespace {

using characters::PlainText;

// Scripting cannot tell from the new text which line has moved, so this brings the stops along.
void move_with_stops(Scripting& scripting, PlainText& text, int by) {
  const auto [first, last] = characters::selected_lines(text);
  const std::size_t top = by < 0 ? first : first + 1, bottom = by < 0 ? last + 1 : last + 2;
  std::vector<bool> stops;
  for (std::size_t line = top; line <= bottom; ++line) stops.push_back(scripting.line(line).stop);
  const std::uint64_t revision = scripting.revision();
  if (!characters::move_lines(text, by) || scripting.revision() == revision) return;
  std::rotate(stops.begin(), by < 0 ? stops.begin() + 1 : stops.end() - 1, stops.end());
  for (std::size_t line = top; line <= bottom; ++line) {
    if (scripting.line(line).stop != stops[line - top])
      scripting.carry_out({InScript::What::kToggleStop, line});
  }
}

// Names a key as the user's keyboard does.
std::string with_control(char letter, const std::string& shift = "") {
  ActionInfo row = info(action::kUndo);
  row.code = static_cast<unsigned char>(letter);
  const std::string keys = "Ctrl+" + shift + letter;
  row.keys = keys;
  return key_of(row);
}

}  // namespace

bool take_line_keys(const PanelContext& c, PlainText& text) {
  const ImGuiIO& io = ImGui::GetIO();
  const int by = key_pressed(key::kUp) ? -1 : key_pressed(key::kDown) ? 1 : 0;
  if (io.KeyAlt && !io.KeyCtrl && by != 0) {
    io.KeyShift ? characters::duplicate_lines(text, by)
                : move_with_stops(c.part<Scripting>(), text, by);
  } else if (control_key_pressed('D', true)) {
    characters::duplicate_lines(text, 1);
  } else if (io.KeyShift && control_key_pressed('K', true)) {
    characters::delete_lines(text);
  } else if (control_key_pressed(key::kSlash)) {
    characters::toggle_comments(text);
  } else {
    return false;
  }
  return true;
}

void draw_text_menu(PanelContext& c, Surface& s, ScriptPane& pane, const scene::Box& box) {
  if (ImGui::IsMouseReleased(ImGuiMouseButton_Right) && box.contains(s.mouse()) &&
      ImGui::IsWindowHovered(ImGuiHoveredFlags_AllowWhenBlockedByActiveItem)) {
    imgui::leave_field();
    ImGui::OpenPopup("menu.text");
    c.state.menu_at = ImGui::GetIO().MousePos;
  }
  if (!ImGui::IsPopupOpen("menu.text")) return;
  PlainText& text = pane.text;
  const std::vector<MenuItem> items = {
      {"text.cut", tr("Cut text"), with_control('X'), text.selects()},
      {"text.copy", tr("Copy text"), with_control('C'), text.selects()},
      // A browser hands over its clipboard only for the key.
      {"text.paste", tr("Paste text"), with_control('V'), !c.state.in_browser},
      {},
      {"text.up", tr("Move line up"), "Alt+Up"},
      {"text.down", tr("Move line down"), "Alt+Down"},
      {"text.duplicate", tr("Duplicate line"), with_control('D')},
      {"text.delete", tr("Delete line"), with_control('K', "Shift+")},
      {"text.comment", tr("Comment or uncomment"), with_control('/')},
      {},
      menu_item_of(c, info(action::kFind))};
  const int chosen = menu(c.gui, "menu.text", c.state.menu_at, "", items);
  if (chosen < 0) return;
  const std::string& name = items[static_cast<std::size_t>(chosen)].name;
  if (name == action::kFind.name) return c.out.push_back(action::kFind);
  text.end_undo_step();
  if (name == "text.cut" || name == "text.copy") clipboard::set(text.selected_words().c_str());
  if (name == "text.cut") text.erase(1);
  if (name == "text.paste") paste_into(text, {.is_editor = true});
  if (name == "text.up" || name == "text.down")
    move_with_stops(c.part<Scripting>(), text, name == "text.up" ? -1 : 1);
  if (name == "text.duplicate") characters::duplicate_lines(text, 1);
  if (name == "text.delete") characters::delete_lines(text);
  if (name == "text.comment") characters::toggle_comments(text);
  text.end_undo_step();
  pane.completions.close();
  pane.focus = true;
}

}  // namespace ui
