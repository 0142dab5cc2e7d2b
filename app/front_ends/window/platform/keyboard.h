// Keys and characters in the order in which they came. ImGui 1.86 looks at keys once a frame, so a
// key that went down and up between two frames would be lost, and what is typed behind a shortcut
// would miss the field that the shortcut opens. Each frame takes only as much as it can see.
#pragma once

#include <deque>
#include <functional>
#include <map>

#include "app/front_ends/window/state/ui_state.h"

namespace ui {

// Bits of Keyboard::Event::mods, as GLFW has them.
namespace mod {
inline constexpr int kShift = 1, kControl = 2, kAlt = 4, kSuper = 8;
}
// The bit that a key sets in `mods`, or 0 if it is no modifier.
int modifier_of(int code);

// What a key gives on the keyboard that is there, with Shift and the like but as if Ctrl were up.
struct KeyGives {
  int named = 0;      // the code of a key that prints nothing, such as Esc; 0: it prints
  char sign = 0;      // 0: one beyond ASCII, or a dead key
  bool latin = true;  // keys of this keyboard print Latin letters
};
// Which key of the table of actions somebody means. GLFW's key codes are places on a US keyboard;
// a shortcut is what the key prints: `a` on a French one stands where a US one has `q`, and a
// German `/` is Shift+7. `place` is GLFW's code (-1: a place that it has no name for). Where no key
// prints Latin letters, as on a Russian keyboard, each key is what a US one has in its place, also
// the Hebrew `/` that stands on the Q; so are figures where they need Shift. 0: no key of the
// table.
int meant_key(int place, const KeyGives& gives);

class Keyboard {
 public:
  struct Event {
    bool character = false;
    bool down = false;           // a key: pressed or held, else released
    int code = 0, scancode = 0;  // of a key
    int action = 0, mods = 0;    // as the window system has them
    unsigned int value = 0;      // of a character
    bool click = false;          // none of these: a button of the mouse

    bool is_release() const { return !character && !click && !down; }
    bool repeated() const { return action == 2; }  // GLFW's name of it
  };
  void add(Event event);
  // What the key that went down last gives, from a window system that tells it behind the key: a
  // German `/` is Shift+7.
  void name_last(unsigned int sign);
  // A button of the mouse went down or up. The next two frames see it; keys behind it wait, since
  // they may be about what it chooses.
  void add_click() { events_.push_back({.click = true}); }
  bool waiting() const { return !events_.empty(); }
  // Whether a field is about to take the keyboard, or will when a key that waits has opened it:
  // what is typed behind that is text.
  bool leads_to_text() const;

  // Hands on what the next frame can take, characters as a text field has them. `typing`: as ImGui
  // said in the frame before.
  void feed(const UiState& state, bool typing, const std::function<void(const Event&)>& take);

 private:
  void let_go(const std::function<void(const Event&)>& take);
  void drop_character();

  std::deque<Event> events_;
  std::map<int, int> held_;  // by scancode: as what the key went down, so that it comes up as that
  bool skip_ = false;        // the next character: it is that of a shortcut
  int shortcut_ = 0;  // scancode of the last one: held down it writes nothing into what it opened
  int hold_ = 0;      // frames to wait for a field that is about to take the keyboard
  int rest_ = 0;      // and behind a click, or a key that may end the typing
  bool asked_ = false;
};

}  // namespace ui
