// Web addresses that users type.
#pragma once

#include <algorithm>
#include <string_view>

namespace characters {

// True for an http or https address that can stand in HTML as it is, once its '&' are escaped.
inline bool is_page_address(std::string_view text) {
  const auto plain = [](char c) {
    return static_cast<unsigned char>(c) > ' ' &&
           std::string_view("\"'<>\\").find(c) == std::string_view::npos;
  };
  return (text.starts_with("https://") || text.starts_with("http://")) &&
         std::all_of(text.begin(), text.end(), plain);
}

}  // namespace characters
