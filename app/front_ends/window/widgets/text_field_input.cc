// What keys and the mouse do in a text field. A frame brings either letters or one other key (see
// Keyboard::feed).
#include <algorithm>
#include <cmath>
#include <tuple>
#include <utility>

#include "app/front_ends/window/widgets/clipboard.h"
#include "app/front_ends/window/widgets/keys.h"
#include "app/front_ends/window/widgets/own_field.h"
#include "app/front_ends/window/widgets/stand_ins.h"
#include "app/front_ends/window/widgets/text_field.h"
#include "app/support/characters/line_edits.h"
#include "app/support/characters/unicode.h"

namespace ui {
namespace {

bool has_mac_keys = false;

bool mac_command_is_down() { return ImGui::GetIO().KeyCtrl && has_mac_keys; }
bool word_key_is_down() { return ImGui::GetIO().KeyCtrl || ImGui::GetIO().KeyAlt; }

TextRange whole_paragraph(const characters::EditableText& text, std::size_t paragraph) {
  return {{paragraph, 0}, text.next_to({paragraph, text.length(paragraph)}, 1)};
}

}  // namespace

void use_mac_keys(bool mac) { has_mac_keys = mac; }

bool control_key_pressed(int code, bool repeat) {
  // Windows reports AltGr as Ctrl and Alt.
  return ImGui::GetIO().KeyCtrl && !ImGui::GetIO().KeyAlt && key_pressed(code, repeat);
}

void TextField::take_letters() {
  const ImGuiIO& io = ImGui::GetIO();
  if (io.KeyCtrl && !io.KeyAlt) return;
  // A slow frame brings several words. Each is undone by itself.
  std::string word;
  char32_t previous = 0;
  for (const ImWchar letter : io.InputQueueCharacters) {
    if (letter < ' ' && letter != '\n' && (letter != '\t' || key_pressed(key::kTab))) continue;
    if (characters::begins_undo_step(std::exchange(previous, letter), letter) && !word.empty())
      text_.type(from_field(std::exchange(word, {})));
    characters::append_utf8(word, letter);
  }
  if (!word.empty()) text_.type(from_field(word));
}

void TextField::move_in(const TextRow& row, TextPlace place, bool select) {
  text_.move_to(place, select);
  memory_.before_wrap.reset();
  if (place == row.end() && !row.ends_paragraph) memory_.before_wrap = place;
}

void TextField::take_mouse() {
  constexpr double kDoubleClick = 0.4;  // seconds
  constexpr float kSamePoint = 4, kScrollSpeed = 12;
  const ImGuiIO& io = ImGui::GetIO();
  if (!ImGui::IsMouseDown(ImGuiMouseButton_Left)) memory_.grabbed.reset();
  const bool drags = memory_.grabbed && ImGui::IsMouseDragging(ImGuiMouseButton_Left, 2);
  if ((!clicked_ && !drags) || !ImGui::IsMousePosValid()) return;
  const scene::Point mouse = s_.mouse();
  const float y = std::max(room_.y, std::min(mouse.y, room_.bottom() - 1));
  if (drags) scroll_by((mouse.y - y) * std::min(1.0F, kScrollSpeed * io.DeltaTime));
  const ShownRow pointed = row_at(top_row(), y);
  const bool below_text = y >= pointed.y + pointed.row->height;
  const TextPlace place = below_text ? text_.end() : pointed.row->place_at(mouse.x);
  if (clicked_) {
    const bool again =
        ImGui::GetTime() - memory_.click_time < kDoubleClick &&
        memory_.key_time <= memory_.click_time &&
        std::hypot(mouse.x - memory_.clicked_at.x, mouse.y - memory_.clicked_at.y) < kSamePoint;
    memory_.clicks = again ? memory_.clicks % 3 + 1 : 1;
    memory_.click_time = ImGui::GetTime();
    memory_.clicked_at = mouse;
  }
  TextRange range{place, place};
  if (memory_.clicks == 2) range = text_.word_at(place);
  if (memory_.clicks == 3) range = whole_paragraph(text_, place.paragraph);
  if (clicked_) memory_.grabbed = io.KeyShift ? TextRange{text_.anchor(), text_.anchor()} : range;
  const bool backwards = range.first < memory_.grabbed->first;
  text_.move_to(backwards ? memory_.grabbed->second : memory_.grabbed->first);
  move_in(*pointed.row, backwards ? range.first : range.second, true);
  memory_.column.reset();
}

// Moves the caret to the row that lies `distance` below the top of its own.
void TextField::move_down(float distance) {
  const bool select = ImGui::GetIO().KeyShift;
  const TextRow& from = row_showing(text_.caret());
  const TextRow& to =
      *row_at({&from, 0}, distance > 0 ? std::max(distance, from.height) : distance).row;
  if (!memory_.column) memory_.column = from.x_of(text_.caret().letter);
  if (&to == &from) return text_.move_to(distance < 0 ? TextPlace{} : text_.end(), select);
  move_in(to, to.place_at(*memory_.column), select);
  keeps_column_ = true;
}

void TextField::take_moves(bool pages) {
  const ImGuiIO& io = ImGui::GetIO();
  const bool command = mac_command_is_down();
  const auto take = [&](int by, int sideways, int upright, int far, int page) {
    if ((io.KeyCtrl && key_pressed(far)) || (command && key_pressed(upright))) {
      text_.move_to(by < 0 ? TextPlace{} : text_.end(), io.KeyShift);
    } else if (key_pressed(far) || (command && key_pressed(sideways))) {
      // At the end of a row, the key goes on to the end of the paragraph.
      const TextRow& row = row_showing(text_.caret());
      TextPlace place{row.paragraph, by < 0 ? row.begin().letter : row.last};
      if (place == text_.caret()) place.letter = by < 0 ? 0 : text_.length(row.paragraph);
      move_in(row, place, io.KeyShift);
    } else if (key_pressed(sideways)) {
      const TextPlace edge = by < 0 ? text_.selection().first : text_.selection().second;
      const bool collapses = text_.selects() && !io.KeyShift;
      text_.move_to(collapses ? edge : text_.beside(by, word_key_is_down()), io.KeyShift);
      memory_.before_wrap.reset();
    } else if (key_pressed(upright)) {
      move_down(static_cast<float>(by));
    } else if (pages && key_pressed(page)) {
      const float pitch = rows_.look().row + rows_.look().gap;
      const float distance =
          static_cast<float>(by) * pitch * std::max(1.0F, std::floor(room_.h / pitch) - 1);
      scroll_by(distance);
      move_down(distance);
    } else {
      return;
    }
    moved_ = true;
  };
  take(-1, key::kLeft, key::kUp, key::kHome, key::kPageUp);
  take(1, key::kRight, key::kDown, key::kEnd, key::kPageDown);
}

void TextField::take_erasing() {
  if (key_pressed(key::kBackspace)) {
    if (mac_command_is_down() && !text_.selects())
      text_.move_to(row_showing(text_.caret()).begin(), true);
    text_.erase(-1, word_key_is_down());
  }
  if (key_pressed(key::kDelete)) text_.erase(1, word_key_is_down());
}

void paste_into(characters::EditableText& text, const FieldOptions& options) {
  const char* const pasted = clipboard::get();
  if (pasted == nullptr || *pasted == '\0') return;
  text.end_undo_step();
  if (options.is_editor && !text.selects() && clipboard::is_line(pasted)) {
    characters::insert_line_above(text, pasted);
  } else {
    options.paste ? options.paste(pasted) : text.type(pasted);
  }
  text.end_undo_step();
}

bool TextField::take_clipboard(const FieldOptions& options) {
  const bool shift = ImGui::GetIO().KeyShift;
  if (control_key_pressed('V', true) || (shift && key_pressed(key::kInsert))) {
    paste_into(text_, options);
    return true;
  }
  const bool cuts = control_key_pressed('X') || (shift && key_pressed(key::kDelete, false));
  if (!cuts && !control_key_pressed('C') && !control_key_pressed(key::kInsert)) return false;
  // Without a selection, an editor takes the caret's line.
  const TextRange before{text_.anchor(), text_.caret()};
  const bool takes_line = !text_.selects() && options.is_editor;
  if (takes_line) text_.select(whole_paragraph(text_, text_.caret().paragraph));
  if (!text_.selects()) return false;
  if (options.before_copy) options.before_copy();
  (takes_line ? clipboard::set_line : clipboard::set)(text_.selected_words().c_str());
  cuts ? text_.erase(1) : text_.select(before);
  return true;
}

void TextField::take_other_keys(const FieldOptions& options) {
  const ImGuiIO& io = ImGui::GetIO();
  if (control_key_pressed('A')) text_.select_all();
  if (control_key_pressed('Z', true)) io.KeyShift ? text_.redo() : text_.undo();
  if (control_key_pressed('Y', true)) text_.redo();
  if (key_pressed(key::kEnter) && !io.KeyCtrl) text_.type("\n");
  if (options.is_editor && editor_takes_tab(s_.gui()) && key_pressed(key::kTab) && !io.KeyCtrl &&
      !io.KeyAlt)
    text_.type("\t");
  if (!key_pressed(key::kEscape, false)) return;
  imgui::leave_field();
  if (options.is_editor) s_.gui().focus.clear();
}

void TextField::take_input(const FieldOptions& options) {
  constexpr double kPause = 1;  // seconds without a key that end a step of the undo history
  Gui& gui = s_.gui();
  const bool reached = gui.focus == name_ && gui.focus_moved, focus = reached || options.focus;
  const bool resumes = !memory_.thumb && std::exchange(memory_.resumes, false);
  const ImVec2 low = s_.at(options.box.x, options.box.y);
  const ImVec2 high = s_.at(options.box.right(), options.box.bottom());
  const imgui::FieldHold hold =
      imgui::hold_field(name_.c_str(), low, options.covered ? low : high, focus || resumes);
  gui.order.push_back(name_);
  gui.widgets.add(name_, low, high, true);
  active_ = hold.active;
  clicked_ = hold.clicked;
  if (!active_) return memory_.grabbed.reset();
  gui.edited = name_;
  take_mouse();
  if (ImGui::GetTime() - memory_.key_time > kPause) text_.end_undo_step();
  const auto state = [this] { return std::tuple(text_.caret(), text_.anchor(), text_.revision()); };
  const auto before = state();
  take_letters();
  // The key that has led here is not for this field.
  if (!focus && !(options.own_keys && options.own_keys()) && !take_clipboard(options)) {
    take_erasing();
    take_moves(options.is_editor);
    take_other_keys(options);
  }
  moved_ = moved_ || focus || before != state();
  if (moved_) memory_.key_time = ImGui::GetTime();
  if (moved_ && !keeps_column_) memory_.column.reset();
  if (moved_ || clicked_) memory_.passing = reached;
  if (!options.is_editor) return;
  text_fields(gui).editor = name_;
  text_fields(gui).editor_takes_tab = !memory_.passing && !text_.selects();
}

}  // namespace ui
