#include "app/addons/own_raft/core_check/behaviour.h"

#include <algorithm>
#include <sstream>
#include <utility>

namespace core_check {
namespace {

// Returns the names in the scenario's second line, and all that those behaviours build on.
std::vector<std::string> bases_of(const Behaviour& behaviour,
                                  const std::vector<Behaviour>& earlier) {
  constexpr std::string_view kMark = "Builds on: ";
  const std::string_view line = comment(behaviour, 2);
  std::vector<std::string> bases;
  if (!line.starts_with(kMark)) return bases;
  std::istringstream names{std::string(line.substr(kMark.size()))};
  for (std::string name; names >> name;) {
    bases.push_back(name);
    for (const Behaviour& basis : earlier) {
      if (basis.name != name) continue;
      bases.insert(bases.end(), basis.builds_on.begin(), basis.builds_on.end());
    }
  }
  return bases;
}

}  // namespace

std::string_view comment(const Behaviour& behaviour, std::uint64_t line) {
  std::string_view rest = behaviour.scenario;
  for (std::uint64_t before = 1; before < line; ++before) rest.remove_prefix(rest.find('\n') + 1);
  rest = rest.substr(0, rest.find('\n'));
  const std::size_t begin = rest.find("# ");
  return begin == std::string_view::npos ? std::string_view() : rest.substr(begin + 2);
}

std::vector<Behaviour> all(Course course) {
  std::vector<Behaviour> out;
  for (const File& file : files()) {
    if (file.name.starts_with("lab-") != (course == Course::kMit)) continue;
    Behaviour behaviour;
    behaviour.name =
        file.name.substr(file.name.find('-', file.name.find_first_of("0123456789")) + 1);
    behaviour.scenario = file.text;
    const std::string_view head = comment(behaviour, 1);
    const std::size_t colon = head.find(": ");
    behaviour.part = head.substr(0, colon);
    behaviour.title = head.substr(colon + 2);
    behaviour.builds_on = bases_of(behaviour, out);
    out.push_back(std::move(behaviour));
  }
  std::stable_sort(out.begin(), out.end(),
                   [](const Behaviour& a, const Behaviour& b) { return a.part < b.part; });
  return out;
}

}  // namespace core_check
