#include "app/front_ends/window/state/recent.h"

#include <cctype>
#include <filesystem>

#include "app/support/characters/unicode.h"
#include "app/support/os/paths.h"
#include "app/support/os/system.h"

namespace ui {

std::string usual_path(const std::string& path) {
  std::string whole = os::resolved(path);
  if (whole.empty()) whole = os::absolute(path);
  if (whole.ends_with('/') && !os::is_top_folder(whole)) whole.pop_back();
  return whole;
}

void note_recent(std::vector<std::string>& recent, const std::string& path) {
  std::error_code ignored;
  const bool folder = std::filesystem::is_directory(path, ignored);
  if (os::kWebAssembly || !(folder || std::filesystem::is_regular_file(path, ignored))) return;
  const std::string entry = usual_path(path) + (folder ? "/" : "");
  std::erase(recent, entry);
  recent.insert(recent.begin(), entry);
  if (recent.size() > kMostRecent) recent.pop_back();
}

std::string stem_of_title(const std::string& title, const std::string& usual) {
  constexpr std::size_t kMostBytes = 60;
  std::string stem;
  for (const char c : characters::beginning(title, kMostBytes)) {
    const auto byte = static_cast<unsigned char>(c);
    if (byte >= 0x80 || std::isalnum(byte) != 0) {
      stem += static_cast<char>(byte >= 0x80 ? byte : std::tolower(byte));
    } else if (!stem.empty() && stem.back() != '-') {
      stem += '-';
    }
  }
  if (stem.ends_with('-')) stem.pop_back();
  return stem.empty() ? usual : stem;
}

}  // namespace ui
