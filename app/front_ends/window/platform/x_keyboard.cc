#include "app/front_ends/window/platform/x_keyboard.h"

#include <GLFW/glfw3.h>
#include <X11/XKBlib.h>
#include <X11/Xlib.h>
#include <X11/Xutil.h>
#include <X11/keysym.h>
#include <dlfcn.h>

#include <algorithm>
#include <array>
#include <deque>
#include <map>
#include <optional>
#include <utility>

#include "app/front_ends/window/common/actions.h"
#include "app/support/characters/unicode.h"

namespace ui::x_keyboard {
namespace {

struct Watch {
  Display* display = nullptr;  // GLFW's display; set by the first event
  XKeyEvent event{};           // the latest key event
  bool taken = false;
  // The times of the key events that the input method took, by event type and scancode.
  std::map<std::pair<int, unsigned>, std::deque<Time>> sent;
  std::function<void(int, std::uint64_t)> given_back;
  XIC context = nullptr;  // GLFW's input context for the focused window
  bool typing = false;
};

Watch& watch() {
  static Watch one;  // global, because the Xlib functions have no user pointer
  return one;
}

// Returns Xlib's own function of this name.
template <class Function>
Function* next_one(const char* name) {
  return reinterpret_cast<Function*>(dlsym(RTLD_NEXT, name));
}

constexpr std::array<std::pair<KeySym, int>, 33> kNamed = {{
    {XK_Escape, key::kEscape},
    {XK_Return, key::kEnter},
    {XK_KP_Enter, key::kEnter},
    {XK_Tab, key::kTab},
    {XK_ISO_Left_Tab, key::kTab},
    {XK_BackSpace, key::kBackspace},
    {XK_Delete, key::kDelete},
    {XK_KP_Delete, key::kDelete},
    {XK_Insert, key::kInsert},
    {XK_KP_Insert, key::kInsert},
    {XK_Left, key::kLeft},
    {XK_KP_Left, key::kLeft},
    {XK_Right, key::kRight},
    {XK_KP_Right, key::kRight},
    {XK_Up, key::kUp},
    {XK_KP_Up, key::kUp},
    {XK_Down, key::kDown},
    {XK_KP_Down, key::kDown},
    {XK_Prior, key::kPageUp},
    {XK_KP_Prior, key::kPageUp},
    {XK_Next, key::kPageDown},
    {XK_KP_Next, key::kPageDown},
    {XK_Home, key::kHome},
    {XK_KP_Home, key::kHome},
    {XK_End, key::kEnd},
    {XK_KP_End, key::kEnd},
    {XK_Shift_L, key::kFirstModifier},
    {XK_Control_L, key::kFirstModifier + 1},
    {XK_Alt_L, key::kFirstModifier + 2},
    {XK_Super_L, key::kFirstModifier + 3},
    {XK_Shift_R, key::kFirstModifier + 4},
    {XK_Control_R, key::kFirstModifier + 5},
    {XK_Alt_R, key::kFirstModifier + 6},
}};

// Returns the symbol's ASCII character, or 0 if it has none.
char sign_of(KeySym symbol) {
  if (symbol >= XK_KP_Multiply && symbol <= XK_KP_9)
    return static_cast<char>(symbol - XK_KP_Multiply + '*');
  if (symbol == XK_KP_Equal) return '=';
  if (symbol == XK_idotless || symbol == XK_Iabovedot) return 'i';  // Turkish ı and İ
  return symbol >= XK_space && symbol <= XK_asciitilde ? static_cast<char>(symbol) : '\0';
}

// Calls `take(scancode, level, symbol)` for each key, until it returns true. The levels are the key
// alone, with Shift, with AltGr, and with both.
template <class Take>
void through_keys(Display* display, int group, int levels, Take take) {
  int first = 0, last = 0;
  XDisplayKeycodes(display, &first, &last);
  for (int level = 0; level < levels; ++level) {
    for (int scancode = first; scancode <= last; ++scancode) {
      const KeySym symbol =
          XkbKeycodeToKeysym(display, static_cast<KeyCode>(scancode), group, level);
      if (symbol != NoSymbol && take(scancode, level, symbol)) return;
    }
  }
}

bool prints_latin(Display* display, int group) {
  bool found = false;
  through_keys(display, group, 1,
               [&](int, int, KeySym symbol) { return found = symbol >= XK_a && symbol <= XK_z; });
  return found;
}

// Returns the layout (XKB group) for shortcuts: the active layout if it has Latin letters, or else
// the first layout that has them. For example, a user with French and Arabic layouts always gets
// the French shortcuts. Returns nullopt if no layout has Latin letters.
std::optional<int> meant_group(Display* display, int on) {
  if (prints_latin(display, on)) return on;
  for (int group = 0; group < XkbNumKbdGroups; ++group) {
    if (prints_latin(display, group)) return group;
  }
  return std::nullopt;
}

// Returns the key's label, or an empty string if it is unknown. `on` is the active layout, the only
// one that GLFW knows.
std::string name_on_key(Display* display, int scancode, int group, int on) {
  const KeySym symbol = XkbKeycodeToKeysym(display, static_cast<KeyCode>(scancode), group, 0);
  std::string out;
  if (symbol > XK_space && symbol <= XK_ydiaeresis) {  // Latin-1: the symbol is the code point
    characters::append_utf8(out, static_cast<char32_t>(symbol));
  } else if (group == on) {
    const char* const name = glfwGetKeyName(GLFW_KEY_UNKNOWN, scancode);
    if (name != nullptr) out = name;
  }
  return out;
}

}  // namespace

bool listens() { return watch().display != nullptr; }

AtHand key_at_hand() {
  AtHand out;
  XKeyEvent event = watch().event;
  out.taken = watch().taken;
  out.time = event.time;
  KeySym symbol = NoSymbol;
  XLookupString(&event, nullptr, 0, &symbol, nullptr);
  const auto* const named = std::find_if(kNamed.begin(), kNamed.end(),
                                         [symbol](const auto& one) { return one.first == symbol; });
  if (named != kNamed.end()) {
    out.gives.named = named->second;
  } else if (symbol >= XK_F1 && symbol <= XK_F12) {
    out.gives.named = key::kF1 + static_cast<int>(symbol - XK_F1);
  } else {
    const int on = XkbGroupForCoreState(static_cast<int>(event.state));
    const std::optional<int> meant = meant_group(event.display, on);
    if (meant && *meant != on) {
      const auto state =
          static_cast<unsigned>(XkbBuildCoreState(event.state, static_cast<unsigned>(*meant)));
      unsigned rest = 0;
      XkbLookupKeySym(event.display, static_cast<KeyCode>(event.keycode), state, &rest, &symbol);
    }
    out.gives.sign = sign_of(symbol);
    out.gives.latin = meant.has_value();
  }
  return out;
}

void on_given_back(std::function<void(int, std::uint64_t)> heard) {
  watch().given_back = std::move(heard);
}

void set_typing(bool typing) {
  Watch& w = watch();
  if (w.typing == typing) return;
  w.typing = typing;
  if (typing || w.context == nullptr) return;
  // Discard a half-composed word when the field loses the focus. Keep the input method focused,
  // because refocusing is slow, and the first letters in the next field would be lost.
  char* const rest = XmbResetIC(w.context);
  if (rest != nullptr) XFree(rest);
}

void set_caret(int x, int y) {
  if (watch().context == nullptr) return;
  XPoint spot{static_cast<short>(x), static_cast<short>(y)};
  void* const list = XVaCreateNestedList(0, XNSpotLocation, &spot, nullptr);
  XSetICValues(watch().context, XNPreeditAttributes, list, nullptr);
  XFree(list);
}

std::string keys_for(char sign) {
  Display* const display = watch().display;
  XkbStateRec state{};
  if (XkbGetState(display, XkbUseCoreKbd, &state) != Success) return "";
  const std::optional<int> group = meant_group(display, state.group);
  if (!group) return "";
  std::string out;
  through_keys(display, *group, 4, [&](int scancode, int level, KeySym symbol) {
    if (symbol < XK_space || symbol > XK_asciitilde || sign_of(symbol) != sign) return false;
    const std::string printed =
        level == 0 ? std::string(1, sign) : name_on_key(display, scancode, *group, state.group);
    constexpr std::array<const char*, 4> kWith = {"", "Shift+", "AltGr+", "AltGr+Shift+"};
    if (!printed.empty()) out = kWith[static_cast<std::size_t>(level)] + printed;
    return !printed.empty();
  });
  return out;
}

}  // namespace ui::x_keyboard

// These functions replace Xlib's, and each calls the original.
// NOLINTBEGIN(readability-identifier-naming)
extern "C" {

int XNextEvent(Display* display, XEvent* event) {
  static auto* const next = ui::x_keyboard::next_one<int(Display*, XEvent*)>("XNextEvent");
  const int done = next(display, event);
  ui::x_keyboard::watch().display = display;
  if (event->type == KeyPress || event->type == KeyRelease) {
    ui::x_keyboard::watch().event = event->xkey;
    ui::x_keyboard::watch().taken = false;
  }
  return done;
}

Bool XFilterEvent(XEvent* event, Window window) {
  static auto* const next = ui::x_keyboard::next_one<Bool(XEvent*, Window)>("XFilterEvent");
  if (event->type != KeyPress && event->type != KeyRelease) return next(event, window);
  ui::x_keyboard::Watch& watch = ui::x_keyboard::watch();
  // Copy these fields, because the input method may clear them.
  const bool pressed = event->type == KeyPress;
  const unsigned scancode = event->xkey.keycode;
  const Time time = event->xkey.time;
  std::deque<Time>& sent = watch.sent[{event->type, scancode}];
  const bool again = std::find(sent.begin(), sent.end(), time) != sent.end();
  // Outside a text field, keep new keys from the input method. An event without a scancode carries
  // composed text, so it still goes through.
  if (!watch.typing && !again && scancode != 0) return False;
  const Bool taken = next(event, window);
  if (taken != False) {
    constexpr std::size_t kMost = 100;
    watch.taken = true;
    if (sent.size() == kMost) sent.pop_front();
    sent.push_back(time);
  } else if (again && pressed && watch.given_back) {
    watch.given_back(static_cast<int>(scancode), time);
  }
  return taken;
}

void XSetICFocus(XIC context) {
  static auto* const next = ui::x_keyboard::next_one<void(XIC)>("XSetICFocus");
  ui::x_keyboard::watch().context = context;
  next(context);
}

void XDestroyIC(XIC context) {
  static auto* const next = ui::x_keyboard::next_one<void(XIC)>("XDestroyIC");
  if (ui::x_keyboard::watch().context == context) ui::x_keyboard::watch().context = nullptr;
  next(context);
}

}  // extern "C"
// NOLINTEND(readability-identifier-naming)

// Other files use these Xlib macros as ordinary names, and the linter reads several files as one.
#undef Always
#undef Below
#undef Bool
#undef False
#undef None
#undef RootWindow
#undef Status
#undef Success
#undef True
