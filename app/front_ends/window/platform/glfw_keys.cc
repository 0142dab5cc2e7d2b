#include "app/front_ends/window/platform/glfw_keys.h"

#include <GLFW/glfw3.h>

#include "app/front_ends/window/actions/actions.h"

namespace ui {
namespace {

// Returns the ASCII character that the key prints without modifiers, or 0 if there is none.
char printed_sign(int place, int scancode) {
  const char* const name = glfwGetKeyName(place, scancode);
  return name != nullptr && name[0] > ' ' && name[1] == '\0' ? name[0] : '\0';
}

KeyGives gives_alone(int place, int scancode) {
  KeyGives out;
  if (place == GLFW_KEY_KP_ENTER) out.named = key::kEnter;
  out.sign = printed_sign(place, scancode);
  out.latin = false;
  for (int letter = GLFW_KEY_A; letter <= GLFW_KEY_Z && !out.latin; ++letter) {
    const char sign = printed_sign(letter, 0);
    out.latin = sign >= 'a' && sign <= 'z';
  }
  return out;
}

// Returns the keys that type `sign`, or an empty string if they are unknown or as on a US keyboard.
std::string keys_for(char sign) {
  if (x_keyboard::listens()) return x_keyboard::keys_for(sign);
  for (int place = GLFW_KEY_SPACE; place <= GLFW_KEY_WORLD_2; ++place) {
    if (printed_sign(place, 0) == sign) return std::string(1, sign);
  }
  return "";
}

}  // namespace

x_keyboard::AtHand key_at_hand(int place, int scancode) {
  if (x_keyboard::listens()) return x_keyboard::key_at_hand();
  return {.gives = gives_alone(place, scancode)};
}

void name_signs() {
  for (const int code : {key::kSlash, key::kMinus, int{','}})
    name_key(code, keys_for(static_cast<char>(code)));
  if (keys_for('-') == "-") name_key(key::kMinus, "");
  // If `+` is Shift+=, the `=` key alone triggers the shortcut, so keep the default name.
  const std::string plus = keys_for('+');
  name_key(key::kEqual, plus == "Shift+=" ? "" : plus);
}

}  // namespace ui
