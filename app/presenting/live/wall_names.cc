#include "app/presenting/live/wall_names.h"

#include <algorithm>
#include <cctype>
#include <cstddef>
#include <utility>

#include "app/simulation/scenario/parser.h"
#include "app/simulation/scenario/print.h"

namespace presenting {
namespace {

bool has_wall_name_at(std::string_view line, std::size_t at, std::string_view name) {
  const auto is_in_word = [line](std::size_t place) {
    return place < line.size() && std::isalnum(static_cast<unsigned char>(line[place])) != 0;
  };
  const std::string_view word = line.substr(at, name.size());
  return !name.empty() && (at == 0 || !is_in_word(at - 1)) && !is_in_word(at + name.size()) &&
         std::equal(
             word.begin(), word.end(), name.begin(), name.end(),
             [](unsigned char a, unsigned char b) { return std::tolower(a) == std::tolower(b); });
}

// Returns the line's statements in their usual form, or "" if it has an error.
std::string usual_form_of(const std::string& line) {
  std::string usual;
  for (const scenario::Statement& one : scenario::parse_words(line, nullptr).statements)
    usual += scenario::print(one);
  return usual;
}

}  // namespace

std::string without_wall_names(std::string_view line, const std::vector<std::string>& names) {
  std::string renamed;
  std::vector<std::pair<std::size_t, std::string_view>> places;  // in `renamed`, and what was typed
  bool is_quoted = false;
  for (std::size_t at = 0; at < line.size();) {
    const auto name = std::find_if(names.begin(), names.end(), [&](const std::string& one) {
      return !is_quoted && has_wall_name_at(line, at, one);
    });
    if (name == names.end()) {
      is_quoted = is_quoted != (line[at] == '"');
      renamed += line[at++];
      continue;
    }
    places.emplace_back(renamed.size(), line.substr(at, name->size()));
    renamed += "n" + std::to_string(name - names.begin() + 1);
    at += name->size();
  }
  // Only the parser knows where a node belongs. It takes any word for a key or a value.
  for (auto place = places.rbegin(); place != places.rend(); ++place) {
    std::string as_typed = renamed;
    as_typed.replace(place->first, 2, place->second);
    if (usual_form_of(as_typed).find(place->second) != std::string::npos)
      renamed = std::move(as_typed);
  }
  return renamed;
}

}  // namespace presenting
