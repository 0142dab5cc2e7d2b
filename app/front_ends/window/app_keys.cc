// Handles the keyboard in each frame: the keys of the features, the shortcuts from the table of
// actions, and moving the focus with Tab.
#include <algorithm>
#include <string>
#include <vector>

#include "app/front_ends/window/app.h"
#include "app/front_ends/window/common/action_names.h"
#include "app/front_ends/window/common/shortcuts.h"
#include "app/front_ends/window/widgets/keys.h"
#include "app/front_ends/window/widgets/text_field.h"

namespace ui {

bool App::is_kept(int code, bool control) {
  return std::any_of(features().begin(), features().end(),
                     [&](const auto& feature) { return feature->keeps_key(code, control); });
}

// Tab moves the focus, and Enter presses the focused widget. In the editor, Tab completes the word
// being typed instead.
void App::handle_focus() {
  const ImGuiIO& io = ImGui::GetIO();
  gui().press = gui().focus_moved = false;
  if (ImGui::IsMouseClicked(ImGuiMouseButton_Left)) gui().focus.clear();
  const bool typing = io.WantTextInput;
  const bool enter = key_pressed(key::kEnter, false);
  if (enter && !typing && !gui().focus.empty()) gui().press = true;
  const auto& order = gui().order_before;
  if (!key_pressed(key::kTab) || editor_takes_tab(gui()) || order.empty() ||
      is_kept(key::kTab, false))
    return;
  // A dialog or a click puts the caret into a field without giving it our focus.
  const auto found = std::find(order.begin(), order.end(), typing ? gui().edited : gui().focus);
  const std::size_t count = order.size();
  std::size_t place = static_cast<std::size_t>(found - order.begin());
  if (found == order.end()) {
    place = io.KeyShift ? count - 1 : 0;
  } else {
    place = (place + (io.KeyShift ? count - 1 : 1)) % count;
  }
  if (typing) ImGui::SetWindowFocus(nullptr);  // leave the text field
  gui().focus = order[place];
  gui().focus_moved = true;
}

void App::handle_keys() {
  const ImGuiIO& io = ImGui::GetIO();
  const bool typing = io.WantTextInput;
  const bool welcomes = state().welcome_open || state().shown.has(Show::kCourse);
  const bool covered =
      welcomes || state().tour || state().dialog.open != Dialog::kNone || gui().menu_open;
  const KeyboardUse use{covered, !covered && !typing && !gui().press};
  for (const auto& feature : features()) {
    if (feature->take_keys(use)) return;
  }
  // The console keeps the keys after it has inserted a line, which Ctrl+Z must still take back.
  const bool has_sent_line =
      state().console.active && state().console.text.empty() && state().shown.has(Show::kStep);
  for (const ActionInfo& row : action_table()) {
    if (row.code == 0 || row.control != io.KeyCtrl || row.action == action::kEscape) continue;
    // Page Up and Page Down work even while typing. Only an editor needs them, and a
    // presentation clicker has no other keys.
    const bool turns_page =
        (row.code == key::kPageUp || row.code == key::kPageDown) && !editor_has_keys(gui());
    if (typing && !row.control && row.code < key::kF1 && !turns_page) continue;
    // While the user types, Ctrl+Z and Ctrl+Y belong to the text field.
    if (typing && !has_sent_line && (row.action == action::kUndo || row.action == action::kRedo))
      continue;
    if (state().dialog.open != Dialog::kNone) continue;
    // On the welcome screen and in the course, a stray letter must not change the run.
    if (welcomes && !row.control && row.code < key::kF1) continue;
    // While a menu is open, the arrow and page keys must not step or rewind the run.
    if (gui().menu_open && row.code >= key::kRight && row.code <= key::kEnd) continue;
    const bool repeats =
        ((row.code == key::kRight || row.code == key::kLeft) && row.scope <= KeyScope::kStepping) ||
        row.action == action::kOneTick || row.action == action::kTickBack ||
        row.scope == KeyScope::kInbox;
    if (!key_pressed(row.code, repeats) || is_kept(row.code, row.control)) continue;
    const KeyScopes scopes{
        state().shown.has(Show::kStep),    state().selected.kind == scene::Target::Kind::kMessage,
        state().inbox && !state().playing, playback().comparison() != nullptr,
        state().shown.has(Show::kNotes),   state().presenter.remote};
    if (action_of_key(row.code, row.control, scopes) != row.action) continue;
    // Enter is not a shortcut while a field, a menu or a widget has the focus.
    if (row.code == key::kEnter && !row.control &&
        (typing || gui().menu_open || !gui().focus.empty()))
      continue;
    gui().close_menus = true;
    if (is_key_off(row, state().shown)) {
      state().notice = tr("In Step, this key gives no command. To type, click the text first");
      continue;
    }
    // Ctrl+Shift+Z also means redo.
    perform(row.action == action::kUndo && io.KeyShift ? action::kRedo : row.action);
  }
  if (key_pressed(key::kEscape, false)) {
    // Esc closes an open menu before anything else.
    if (gui().menu_open) {
      gui().close_menus = true;
    } else if (!editor_has_keys(gui())) {
      perform(action::kEscape);
    }
  }
}

}  // namespace ui
