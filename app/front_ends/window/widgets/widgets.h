// Buttons and the like, in the project's own look. Each registers its name, so that tests find it.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "app/front_ends/window/widgets/gui.h"

namespace ui {

enum class ButtonKind : std::uint8_t { kPlain, kPrimary, kQuiet, kDanger, kChosen };

// Replaces the mono face with sans if the text is not ASCII, because only sans has all scripts.
scene::Style with_face(scene::Style style, std::string_view text);

struct ButtonOptions {
  std::string label{};
  std::string key{};  // shown as a key cap
  ButtonKind kind = ButtonKind::kPlain;
  const scene::Icon* icon = nullptr;
  bool enabled = true;
  Tip tip{};
};
// True if Enter was pressed and no field or button has the keyboard.
bool enter_is_free(const Gui& gui);
bool button(Surface& s, const std::string& name, const scene::Box& box,
            const ButtonOptions& options);
float button_width(Surface& s, const std::string& label, const std::string& key);

// Returns the new choice, or `chosen`.
int segmented(Surface& s, const std::string& name, float x, float y,
              const std::vector<std::string>& items, int chosen, float h = 28);
float segment_width(Surface& s, const std::string& item);
float segmented_width(Surface& s, const std::vector<std::string>& items);

bool toggle(Surface& s, const std::string& name, float x, float y, bool on);
// `value` is from 0 to 1. Returns the new value.
float slider(Surface& s, const std::string& name, float x, float y, float w, float value);
// Draws a keyboard key with its name. Returns its right edge.
float keycap(Surface& s, float x, float y, const std::string& key, scene::Color color);
float keycap_width(Surface& s, const std::string& key);

// Options for input(), a text field. input() returns true on Enter.
struct InputOptions {
  std::string hint{};
  bool focus = false;  // take the keyboard now
  bool mono = true;
  std::size_t lines = 1;  // with more, it is a TextField, and only `focus` and `mono` count
  bool* active = nullptr;
  // Passed on to ImGui::InputText().
  ImGuiInputTextCallback callback = nullptr;
  void* user = nullptr;
  ImGuiInputTextFlags flags = 0;
};
bool input(Surface& s, const std::string& name, const scene::Box& box, std::string& text,
           const InputOptions& options);

// Use these in a field's callback: the field may hold stand-ins for some characters (stand_ins.h).
// A text that the field cannot hold changes nothing.
std::string text_before_caret(const ImGuiInputTextCallbackData& field);
void insert_text(ImGuiInputTextCallbackData& field, std::string_view text);  // at the caret
void replace_text(ImGuiInputTextCallbackData& field, std::string_view text);

// The background of menus, tooltips and dialogs, with a shadow.
void draw_floating(const scene::Pen& pen, scene::Box box, float radius);
// Breaks the text into lines that are at most `room` wide.
std::vector<std::string> wrapped(const scene::TextMeasure& measure, std::string_view text,
                                 float room, const scene::Style& style);

struct MenuItem {
  std::string name{};  // the widget's name; empty for a separator
  std::string label{};
  std::string key{};
  bool enabled = true;
  bool checked = false;
  std::string why_off{};  // tooltip when disabled
  std::string line{};     // its scenario command, shown as a tooltip
  bool is_hint = false;   // it is disabled, but its words are not dimmed
  // Draws a picture before the label, around this centre. It may be kMenuSignWidth wide.
  std::function<void(const scene::Pen&, scene::Point)> sign{};
};
inline constexpr float kMenuSignWidth = 40;
// A menu that is too high either moves up, or stays below or above its point and takes more
// columns.
enum class MenuPlace : std::uint8_t { kNear, kBelow, kAbove };
// Draws the popup `id` if it is open. Returns the index of the chosen item, or -1. If most items
// are disabled, it leaves those out. REQUIRES: the items have different names.
int menu(Gui& gui, const char* id, ImVec2 at, const std::string& title,
         const std::vector<MenuItem>& all, MenuPlace place = MenuPlace::kNear);

}  // namespace ui
