#include "app/pictures/export/faces.h"

#include <algorithm>

namespace exporter {

char32_t next_character(std::string_view& text, int& bytes) {
  const auto byte = [&](std::size_t i) {
    return i < text.size() ? static_cast<unsigned char>(text[i]) : 0u;
  };
  const unsigned head = byte(0);
  bytes = head < 0x80 ? 1 : head < 0xE0 ? 2 : head < 0xF0 ? 3 : 4;
  char32_t out = head;
  if (bytes > 1) {
    out = head & (0xFFu >> (bytes + 1));
    for (int i = 1; i < bytes; ++i) out = out << 6 | (byte(static_cast<std::size_t>(i)) & 0x3Fu);
  }
  bytes = std::min(bytes, static_cast<int>(text.size()));
  text.remove_prefix(static_cast<std::size_t>(bytes));
  return out;
}

std::size_t face_index(scene::Face face, int weight) {
  if (face == scene::Face::kMono) return weight >= 600 ? 4 : 3;
  return weight >= 600 ? 2 : weight >= 500 ? 1 : 0;
}

}  // namespace exporter
