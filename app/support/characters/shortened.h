// Shortens a user's text, which may have any length, for a message or a label.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace characters {

// Cuts a text of more than `bytes` bytes between two characters, and appends "…". The reasons why
// an own core halts contain the result and enter digests, so it must stay as it is, also for
// invalid UTF-8.
inline std::string shortened(std::string_view text, std::size_t bytes) {
  if (text.size() <= bytes) return std::string(text);
  while (bytes > 0 && (static_cast<unsigned char>(text[bytes]) & 0xC0U) == 0x80U) --bytes;
  return std::string(text.substr(0, bytes)) + "…";
}

}  // namespace characters
