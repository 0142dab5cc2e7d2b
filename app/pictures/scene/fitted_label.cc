#include "app/pictures/scene/fitted_label.h"

#include <algorithm>

#include "app/support/characters/printable.h"

namespace scene {

float label_width(const std::string& label, float size) {
  float width = 0;
  // A Chinese character has three bytes, and is as wide as it is high.
  for (const char byte : label) width += static_cast<unsigned char>(byte) < 0x80 ? 0.6F : 0.35F;
  return width * size;
}

std::string fitted_label(const TextMeasure& measure, const std::string& words, float room,
                         const Style& style) {
  if (characters::is_plain(words) && measure.width_in(words, style) <= room) return words;
  std::size_t value_at = words.find('=');
  if (value_at == std::string::npos || !characters::is_plain(words)) {
    std::string all = shortened(measure, words, room, style);
    if (value_at == std::string::npos || !all.ends_with("…")) return all;
  }
  if (value_at > 0 && words[value_at - 1] == '+') --value_at;
  // A long value leaves room for the start of the key.
  const std::string key = words.substr(0, value_at);
  const float kept = std::min(label_width(key, style.size), 1.2F * style.size) + 1;
  const std::string value = shortened(measure, words.substr(value_at), room - kept, style);
  return shortened(measure, key, room - measure.width_in(value, style), style) + value;
}

}  // namespace scene
