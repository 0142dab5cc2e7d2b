// Handles the keyboard in each frame: shortcuts from the action table, other special keys, and
// moving the focus with Tab.
#include <algorithm>
#include <string>
#include <vector>

#include "app/front_ends/window/app.h"
#include "app/front_ends/window/features/lectures/editor/lecture_editor.h"
#include "app/front_ends/window/features/lectures/hall_actions.h"
#include "app/front_ends/window/features/lessons/panels/lesson_slider.h"
#include "app/front_ends/window/state/lesson_run.h"
#include "app/front_ends/window/widgets/keys.h"
#include "app/front_ends/window/widgets/text_field.h"

namespace ui {
namespace {

// During the tour, the keys can only go to the next step, go to the previous step, or end the tour.
void tour_keys(UiState& state, const Gui& gui) {
  const auto any = [](std::initializer_list<int> codes) {
    return std::any_of(codes.begin(), codes.end(),
                       [](int code) { return key_pressed(code, false); });
  };
  const std::size_t step = *state.tour;
  // A focused button handles Enter itself.
  if (gui.press) return;
  if (any({key::kEscape})) {
    state.tour.reset();
  } else if (any({key::kEnter, key::kRight, key::kSpace, key::kPageDown})) {
    state.tour = step + 1;
    if (*state.tour >= tour_steps()) state.tour.reset();
  } else if (any({key::kLeft, key::kBackspace, key::kPageUp}) && step > 0) {
    state.tour = step - 1;
  }
}

// The arrows move the focus, and Enter or Space chooses. At first they start from the first card.
void welcome_keys(Gui& gui) {
  const std::vector<std::string>& order = gui.order_before;
  const auto is_own = [](const std::string& name) { return name.starts_with("welcome."); };
  // In the first frame, and after a dialog, the order is still that of other widgets.
  const auto first = std::find_if(order.begin(), order.end(), is_own);
  if (first == order.end()) return;
  auto at = std::find(first, order.end(), gui.focus);
  if (at == order.end()) at = first;
  if (key_pressed(key::kDown) || key_pressed(key::kRight)) {
    if (at + 1 != order.end()) ++at;
  } else if (key_pressed(key::kUp) || key_pressed(key::kLeft)) {
    if (at != first) --at;
  } else if (key_pressed(key::kEnter, false) || key_pressed(key::kSpace, false)) {
    gui.press = true;
  } else {
    return;
  }
  gui.focus = *at;
}

// The keys 1 to 9 select a node.
void choose_by_digit(App& app) {
  UiState& state = app.state();
  for (int digit = key::k1; digit <= key::k9; ++digit) {
    if (!key_pressed(digit, false)) continue;
    const raft::NodeId node{static_cast<std::uint64_t>(digit - key::k0)};
    if (app.view().node(node) == nullptr) continue;
    state.selected = scene::Target::of_node(node);
    state.keyboard_focus = true;
    if (app.puzzling().puzzle() != nullptr) continue;  // the pane would hide the puzzle
    const LessonRun* lesson = app.guide().lesson();
    if (lesson != nullptr && lesson->walk().asked() != nullptr && app.guide().shares_pane())
      continue;  // or the question
    show_selection(state);
  }
}

}  // namespace

// Tab moves the focus, and Enter presses the focused widget. In the console and the editor, Tab
// completes the word being typed instead.
void App::handle_focus() {
  const ImGuiIO& io = ImGui::GetIO();
  gui_.press = gui_.focus_moved = false;
  if (ImGui::IsMouseClicked(ImGuiMouseButton_Left)) gui_.focus.clear();
  const bool typing = io.WantTextInput;
  const bool enter = key_pressed(key::kEnter, false);
  if (enter && !typing && !gui_.focus.empty()) gui_.press = true;
  const auto& order = gui_.order_before;
  const bool completes =
      editor_takes_tab(gui_) || (state_.console.active && !state_.console.text.empty()) ||
      (typing && state_.dialog.open == Dialog::kStops && !state_.dialog.path.empty());
  if (!key_pressed(key::kTab) || completes || order.empty() || ignores_tab(*this)) return;
  // A dialog or a click puts the caret into a field without giving it our focus.
  const auto found = std::find(order.begin(), order.end(), typing ? gui_.edited : gui_.focus);
  const std::size_t count = order.size();
  std::size_t place = static_cast<std::size_t>(found - order.begin());
  if (found == order.end()) {
    place = io.KeyShift ? count - 1 : 0;
  } else {
    place = (place + (io.KeyShift ? count - 1 : 1)) % count;
  }
  if (typing) ImGui::SetWindowFocus(nullptr);  // leave the text field
  gui_.focus = order[place];
  gui_.focus_moved = true;
}

void App::handle_keys() {
  const ImGuiIO& io = ImGui::GetIO();
  const bool typing = io.WantTextInput;
  if (state_.tour) return tour_keys(state_, gui_);
  const bool free = !typing && state_.dialog.open == Dialog::kNone && !gui_.menu_open;
  const bool welcomes = state_.welcome_open;
  if (welcomes && free)
    lecture_editor_->is_shown() ? lecture_editor_->take_keys() : welcome_keys(gui_);
  if (!welcomes && gui_.focus.starts_with("welcome.")) gui_.focus.clear();
  const bool for_mode = free && !welcomes && !gui_.press;
  // In Practice, the B of a remote must not answer the class's problem. The key 2 still does.
  const bool blanks = state_.shown.has(Show::kPractice) && key_pressed('B', false) &&
                      listens_to_remote(*this) && why_no_black(*this).empty();
  if (state_.shown.sets_up() && for_mode && !blanks && setting_up_.take_keys()) return;
  if (state_.shown.has(Show::kStory) && for_mode && story_.take_keys()) return;
  const bool covered = welcomes || state_.dialog.open != Dialog::kNone || gui_.menu_open;
  if (!covered && take_remote_key(*this)) return;
  // The console keeps the keys after it has inserted a line, which Ctrl+Z must still take back.
  const bool has_sent_line =
      state_.console.active && state_.console.text.empty() && state_.shown.has(Show::kStep);
  for (const ActionInfo& row : action_table()) {
    if (row.code == 0 || row.control != io.KeyCtrl || row.action == Action::kEscape) continue;
    // Page Up and Page Down work even while typing. Only an editor needs them, and a
    // presentation clicker has no other keys.
    const bool turns_page =
        (row.code == key::kPageUp || row.code == key::kPageDown) && !editor_has_keys(gui_);
    if (typing && !row.control && row.code < key::kF1 && !turns_page) continue;
    // While the user types, Ctrl+Z and Ctrl+Y belong to the text field.
    if (typing && !has_sent_line && (row.action == Action::kUndo || row.action == Action::kRedo))
      continue;
    // In Story's fields, Ctrl+B makes words bold.
    if (typing && row.action == Action::kBranches && state_.shown.has(Show::kStory)) continue;
    if (state_.dialog.open != Dialog::kNone) continue;
    // On the welcome screen, a stray letter must not change the run.
    if (welcomes && !row.control && row.code < key::kF1) continue;
    if (slider_takes(gui_.focus, row.code)) continue;
    // While a menu is open, the arrow and page keys must not step or rewind the run.
    if (gui_.menu_open && row.code >= key::kRight && row.code <= key::kEnd) continue;
    const bool repeats = row.action == Action::kOneEvent || row.action == Action::kOneTick ||
                         row.action == Action::kEventBack || row.action == Action::kTickBack ||
                         row.scope == KeyScope::kInbox;
    if (!key_pressed(row.code, repeats)) continue;
    const KeyScopes scopes{
        state_.shown.has(Show::kStep),   state_.selected.kind == scene::Target::Kind::kMessage,
        state_.inbox && !state_.playing, playback_.comparison() != nullptr,
        state_.shown.has(Show::kNotes),  listens_to_remote(*this)};
    if (action_of_key(row.code, row.control, scopes) != row.action) continue;
    // Enter is not a shortcut while a field, a menu or a widget has the focus.
    if (row.code == key::kEnter && !row.control &&
        (typing || gui_.menu_open || !gui_.focus.empty()))
      continue;
    gui_.close_menus = true;
    // Ctrl+Shift+Z also means redo.
    perform(row.action == Action::kUndo && io.KeyShift ? Action::kRedo : row.action);
  }
  if (key_pressed(key::kEscape, false)) {
    // Esc closes an open menu before anything else.
    if (gui_.menu_open) {
      gui_.close_menus = true;
    } else if (!editor_has_keys(gui_)) {
      perform(Action::kEscape);
    }
  }
  if (!typing && !io.KeyCtrl && state_.dialog.open == Dialog::kNone && !state_.shown.hides_run() &&
      !welcomes)
    choose_by_digit(*this);
}

}  // namespace ui
