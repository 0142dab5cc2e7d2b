#include "app/front_ends/web/input.h"

#include <algorithm>
#include <array>
#include <string>
#include <utility>

#include "app/front_ends/window/common/actions.h"
#include "app/front_ends/window/shell/actions.h"

namespace web {
namespace {

namespace key = ui::key;

constexpr std::array<std::pair<std::string_view, int>, 12> kPlaces = {{
    {"Space", key::kSpace},
    {"Slash", key::kSlash},
    {"Minus", key::kMinus},
    {"Equal", key::kEqual},
    {"Comma", ','},
    {"Period", '.'},
    {"Semicolon", ';'},
    {"Quote", '\''},
    {"BracketLeft", '['},
    {"BracketRight", ']'},
    {"Backslash", '\\'},
    {"Backquote", '`'},
}};

// The keys that print no character. They are looked up by meaning (KeyboardEvent.key) and not by
// position, so that a Caps Lock remapped to Esc acts as Esc.
constexpr std::array<std::pair<std::string_view, int>, 19> kNamed = {{
    {"Escape", key::kEscape},
    {"Enter", key::kEnter},
    {"Tab", key::kTab},
    {"Backspace", key::kBackspace},
    {"Insert", key::kInsert},
    {"Delete", key::kDelete},
    {"ArrowRight", key::kRight},
    {"ArrowLeft", key::kLeft},
    {"ArrowDown", key::kDown},
    {"ArrowUp", key::kUp},
    {"PageUp", key::kPageUp},
    {"PageDown", key::kPageDown},
    {"Home", key::kHome},
    {"End", key::kEnd},
    {"Shift", key::kFirstModifier},
    {"Control", key::kFirstModifier + 1},
    {"Alt", key::kFirstModifier + 2},
    {"Meta", key::kFirstModifier + 3},
    {"AltGraph", key::kFirstModifier + 6},
}};

template <std::size_t kSize>
int find(const std::array<std::pair<std::string_view, int>, kSize>& table, std::string_view name,
         int otherwise) {
  const auto* found = std::find_if(table.begin(), table.end(),
                                   [name](const auto& one) { return one.first == name; });
  return found == table.end() ? otherwise : found->second;
}

// Returns GLFW's code for a position on a US keyboard, or -1 for a key that we do not use.
int code_of(std::string_view place) {
  if (place.size() == 4 && place.starts_with("Key")) return place[3];
  if (place.size() == 6 && place.starts_with("Digit")) return place[5];
  return find(kPlaces, place, -1);
}

// Returns the code of a named key such as "F1". Returns 0 if the key prints a character or we do
// not use it.
int named_key(std::string_view name) {
  if (name.size() >= 2 && name[0] == 'F' && name[1] >= '1' && name[1] <= '9') {
    const int number = name.size() == 2 ? name[1] - '0' : 10 + (name[2] - '0');
    return key::kF1 + number - 1;
  }
  return find(kNamed, name, 0);
}

// Returns true if the keyboard layout has Latin letters. Browsers do not report the layout, so we
// guess it from the last letter typed.
bool prints_latin(std::string_view prints) {
  static bool latin = true;
  const auto head = static_cast<unsigned char>(prints.empty() ? '\0' : prints[0]);
  const bool letter = (head >= 'a' && head <= 'z') || (head >= 'A' && head <= 'Z');
  // The lowest UTF-8 lead bytes of accented letters, of non-Latin alphabets and of symbols.
  constexpr unsigned char kAccents = 0xC3, kOthers = 0xCD, kSigns = 0xE2;
  if ((letter && prints.size() == 1) || (head >= kAccents && head < kOthers)) latin = true;
  if (head >= kOthers && head < kSigns) latin = false;
  return latin;
}

// Hashes a key's position to a number above 0, which lets the window pair press and release.
int scancode_of(std::string_view place) {
  unsigned sum = 17;
  for (const char c : place) sum = sum * 31 + static_cast<unsigned char>(c);
  return static_cast<int>(sum % 1'000'003) + 1;
}

// True for the keys that a text field uses.
bool is_for_field(int code, bool control) {
  if (!control) return true;
  if (code < key::kEscape)
    return std::string_view(" /ABCDIKXYZ").find(static_cast<char>(code)) != std::string::npos;
  // Leave Ctrl with Tab, Page Up, Page Down or a function key to the browser. It uses them to
  // switch tabs or reload the page.
  return code <= key::kEnd && code != key::kTab && code != key::kPageUp && code != key::kPageDown;
}

// True for zooming and quitting, which the browser's own shortcuts already do.
bool is_browsers(ui::Action action) {
  return action == ui::action::kLarger || action == ui::action::kSmaller ||
         action == ui::action::kNaturalSize || action == ui::action::kQuit;
}

}  // namespace

ui::Keyboard::Event key_event(std::string_view prints, std::string_view place, bool down,
                              int mods) {
  if (prints == "F8")  // stands in for Ctrl+N, which browsers keep for themselves
    return {.down = down,
            .code = 'N',
            .scancode = scancode_of(place),
            .action = down,
            .mods = kControl};
  const bool turkish_i = prints == "ı" || prints == "İ";  // Turkish keyboards have two i keys
  const ui::KeyGives gives{.named = named_key(prints),
                           .sign = turkish_i            ? 'i'
                                   : prints.size() == 1 ? prints[0]
                                                        : '\0',
                           .latin = prints_latin(prints)};
  const int code = ui::meant_key(code_of(place), gives);
  ui::Keyboard::Event event{
      .down = down, .code = code, .scancode = scancode_of(place), .action = down, .mods = mods};
  ui::replace_mac_shortcut(event);
  return event;
}

bool is_ours(const ui::Keyboard::Event& event, bool typing, bool lecture, bool stepping) {
  // On a Mac, Option moves and erases by words.
  const bool by_words = event.code == key::kLeft || event.code == key::kRight ||
                        event.code == key::kBackspace || event.code == key::kDelete;
  // In the scenario's editor, Alt moves and copies lines.
  const bool by_lines = stepping && (event.code == key::kUp || event.code == key::kDown);
  if (typing && (by_words || by_lines) && (event.mods & kSuper) == 0) return true;
  // Leave Alt to the browser, which uses it for its history and its menus.
  if (event.code <= 0 || (event.mods & (kAlt | kSuper)) != 0) return false;
  if (event.code >= key::kFirstModifier && event.code <= key::kLastModifier) return true;
  const bool control = (event.mods & kControl) != 0;
  // The browser must handle a paste: it then calls web_paste() with the text.
  if (control && event.code == 'V') return false;
  if (event.code == key::kInsert && !control) return false;
  if (typing && is_for_field(event.code, control)) return true;
  const ui::KeyScopes anywhere{
      .stepping = stepping, .message = true, .inbox = true, .compare = true, .remote = lecture};
  if (const auto action = ui::action_of_key(event.code, control, anywhere))
    return !is_browsers(*action);
  if (control) return false;
  if (lecture && event.code == key::kPeriod) return true;
  // Digits choose a node, Tab moves the focus, and Enter presses the focused widget.
  return (event.code >= key::k1 && event.code <= key::k9) || event.code == key::kTab ||
         event.code == key::kEnter || event.code == key::kUp || event.code == key::kBackspace;
}

}  // namespace web
