#include "app/checking/core_check/behaviour.h"

namespace core_check {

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
    out.push_back(std::move(behaviour));
  }
  return out;
}

}  // namespace core_check
