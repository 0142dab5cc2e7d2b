#include "app/export/markup.h"

#include "app/support/characters/printable.h"

namespace exporter {

std::string escaped(std::string_view text) {
  std::string out;
  const std::string clean = characters::printable(text);
  for (std::size_t i = 0; i < clean.size(); ++i) {
    // XML does not allow U+FFFE and U+FFFF, so they become U+FFFD.
    const std::string_view next = std::string_view(clean).substr(i, 3);
    if (next == "\xEF\xBF\xBE" || next == "\xEF\xBF\xBF") {
      out += "\xEF\xBF\xBD";
      i += 2;
      continue;
    }
    switch (clean[i]) {
      case '&':
        out += "&amp;";
        break;
      case '<':
        out += "&lt;";
        break;
      case '>':
        out += "&gt;";
        break;
      case '"':
        out += "&quot;";
        break;
      case '\'':
        out += "&#39;";
        break;
      default:
        out += clean[i];
    }
  }
  return out;
}

std::string encoded_address(std::string_view address) {
  constexpr std::string_view kDigits = "0123456789ABCDEFabcdef", kEncoded = "\"'\\<>^`{|}";
  const std::size_t end_of_host = address.find_first_of("/?#", address.find("//") + 2);
  std::string out;
  for (std::size_t at = 0; at < address.size(); ++at) {
    const char c = address[at];
    const auto byte = static_cast<unsigned char>(c);
    bool stays = byte > ' ' && byte <= '~' && kEncoded.find(c) == std::string_view::npos;
    if (c == '[' || c == ']') stays = at < end_of_host;
    if (c == '#') stays = address.find('#') == at;
    if (c == '%')
      stays = at + 2 < address.size() && address.find_first_not_of(kDigits, at + 1) > at + 2;
    if (stays) {
      out += c;
    } else {
      out += {'%', kDigits[byte / 16], kDigits[byte % 16]};
    }
  }
  return out;
}

std::string attribute(std::string_view name, std::string_view value) {
  return " " + std::string(name) + "=\"" + escaped(value) + "\"";
}

std::string element(std::string_view name, std::string_view attributes_html,
                    std::string_view html) {
  std::string out = "<";
  for (const std::string_view piece :
       std::initializer_list<std::string_view>{name, attributes_html, ">", html, "</", name, ">"})
    out += piece;
  return out;
}

}  // namespace exporter
