#include "app/explaining/step/shell_line.h"

#include <algorithm>
#include <string_view>

#include "app/simulation/own_core/process.h"

namespace step {
namespace {

std::string as_shell_word(const std::string& word) {
  const bool on_windows = !own::backslash_escapes();
  const auto is_plain = [&](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
           std::string_view("_-./:+").find(c) != std::string_view::npos ||
           (c == '\\' && on_windows) || (c == '=' && word.starts_with("--"));
  };
  if (!word.empty() && std::all_of(word.begin(), word.end(), is_plain)) return word;
  const char quote = on_windows ? '"' : '\'';
  std::string out(1, quote);
  for (const char c : word) {
    if (c != quote) {
      out += c;
    } else {
      out += on_windows ? R"("")" : R"('\'')";
    }
  }
  return out + quote;
}

}  // namespace

std::string shell_line(const std::vector<std::string>& words) {
  std::string out;
  for (const std::string& word : words) out += (out.empty() ? "" : " ") + as_shell_word(word);
  return out;
}

}  // namespace step
