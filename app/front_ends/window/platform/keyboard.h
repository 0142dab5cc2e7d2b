// Queues keys and characters, and passes only as many to each frame as ImGui can handle. ImGui 1.86
// reads keys once per frame, so it would lose a key that is pressed and released between two
// frames. Also, text typed right after a shortcut would miss the field that the shortcut opens.
#pragma once

#include <deque>
#include <functional>
#include <map>

#include "app/front_ends/window/state/ui_state.h"
#include "app/front_ends/window/widgets/keys.h"

namespace ui {

// Returns the bit that a key sets in `mods`, or 0 if the key is not a modifier.
int modifier_of(int code);

// What a key produces in the user's keyboard layout, with Shift and AltGr but without Ctrl.
struct KeyGives {
  int named = 0;      // code of a non-printing key such as Esc; 0 for a printing key
  char sign = 0;      // the ASCII character; 0 for other characters and dead keys
  bool latin = true;  // the layout has Latin letters
};
// Maps a physical key to a key code of the action table, or to 0 if there is none. `place` is
// GLFW's code for the key's position on a US keyboard, or -1 if GLFW has none. A shortcut depends
// on the character that the key prints, not on the key's position. For example, a French `a` is at
// the position of the US `q`, and a German `/` is Shift+7. Layouts without Latin letters, such as
// Russian and Hebrew, use the US positions instead. So do the digit keys of layouts in which digits
// need Shift.
int meant_key(int place, const KeyGives& gives);

class Keyboard {
 public:
  struct Event {
    bool character = false;
    bool down = false;           // the key is pressed or held
    int code = 0, scancode = 0;  // set if the event is a key
    int action = 0, mods = 0;    // as the window system reports them
    unsigned int value = 0;      // the code point, if the event is a character
    bool click = false;          // the event is a mouse button
    bool call = false;           // the event stands for a function of after_input()

    bool is_release() const { return !character && !click && !call && !down; }
    bool repeated() const { return action == 2; }  // GLFW_REPEAT
  };
  void add(Event event);
  void release_all();
  // Corrects the code of the last pressed key from the character that it produced (a German `/` is
  // Shift+7). This is for window systems that report the character only after the key.
  void name_last(unsigned int sign);
  // Records a mouse press or release, which waits for the keys before it. Later keys wait for two
  // frames, because they may act on the thing that the click selects.
  void add_click(bool pressed) { events_.push_back({.action = pressed ? 1 : 0, .click = true}); }
  // Calls `next` once all input so far has had its frames: at once, or from feed(). This is for a
  // dropped file and for the window's close button.
  void after_input(std::function<void()> next);
  bool waiting() const { return !events_.empty(); }
  // Returns true if a text field is about to get the focus, or a queued key will open one. The keys
  // that follow are then text.
  bool leads_to_text() const;

  // Passes to `take` the events that the next frame can handle, with characters converted by
  // for_field(). `typing` is ImGui's WantTextInput from the previous frame.
  void feed(const UiState& state, bool typing, const std::function<void(const Event&)>& take);

 private:
  void let_go(const std::function<void(const Event&)>& take);
  void drop_character();
  void pass_click(const std::function<void(const Event&)>& take);

  std::deque<Event> events_;
  std::deque<std::function<void()>> calls_;
  std::map<int, int> held_;  // each held key's code, by scancode; its release gets the same code
  bool skip_ = false;        // skip the next character, which a shortcut produced
  int shortcut_ = 0;         // scancode of the last shortcut; holding it must not type text
  int hold_ = 0;             // frames to wait for a field that is about to get the focus
  int rest_ = 0;             // frames to wait after a click, Enter or Esc
  bool asked_ = false;
};

// On a Mac, turns ⌘J into F11. Keyboard::add() calls it.
void replace_mac_shortcut(Keyboard::Event& event);

}  // namespace ui
