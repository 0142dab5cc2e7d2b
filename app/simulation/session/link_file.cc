#include "app/simulation/session/link_file.h"

#include <algorithm>
#include <array>

#include "app/simulation/session/link.h"
#include "app/support/characters/meant.h"
#include "app/support/files/text_file.h"

namespace session {
namespace {

constexpr std::string_view kShortcut = "URL=";

// Removes blanks, line ends, and the brackets and quotes that mail programs put around a URL.
std::string joined(std::string_view text) {
  std::string out;
  for (const char c : characters::with_plain_blanks(text)) {
    if (std::string_view(" \t\n<>\"").find(c) == std::string_view::npos) out += c;
  }
  return out;
}

}  // namespace

std::optional<std::string> link_in(std::string_view bytes) {
  if (bytes.size() > 2 * kMostLinkBytes) return std::nullopt;
  const auto text = files::rough_text(std::string(bytes));
  if (!text) return std::nullopt;
  std::string_view part = *text;
  if (const std::size_t url = part.find(kShortcut);
      part.starts_with('[') && url != std::string::npos) {
    part.remove_prefix(url + kShortcut.size());
    part = part.substr(0, part.find('\n'));
  }
  std::string link = joined(part);
  constexpr std::array<std::string_view, 5> kBegins = {"http:", "https:", "file:", "#r=", "r="};
  const bool begins = std::any_of(kBegins.begin(), kBegins.end(),
                                  [&](std::string_view begin) { return link.starts_with(begin); });
  if (!begins || !is_link(link)) return std::nullopt;
  return link;
}

bool holds_link(const std::string& path) {
  constexpr std::size_t kEnough = 4096;  // to reach the "#r=" of any link
  return link_in(files::first_bytes(path, kEnough)).has_value();
}

}  // namespace session
