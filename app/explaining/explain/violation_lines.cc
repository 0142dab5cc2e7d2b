#include "app/explaining/explain/violation_lines.h"

#include <iterator>

namespace explain {

std::string other_numbers(const check::TraceRecord& line, std::uint64_t event) {
  if (line.event && *line.event != event)
    return check::place_of(line) + ", where \"event\" is " + std::to_string(*line.event);
  return line.file != nullptr || line.line != event ? check::place_of(line) : "";
}

ViolationLines::ViolationLines(const std::vector<check::Violation>& violations)
    : violations_(violations), lines_(violations.size()) {
  for (std::size_t i = 0; i < violations.size(); ++i) sought_.emplace(violations[i].event, i);
}

void ViolationLines::see(const check::TraceRecord& line) {
  ++events_;
  auto [one, end] = sought_.equal_range(line.event.value_or(line.line));
  while (one != end) {
    // Several lines may have this number. The first one counts, unless the violation names another.
    const bool named = violations_[one->second].later.id == line.id.value_or(line.line);
    Line& found = lines_[one->second];
    if (named || found.event == 0) found = {events_, other_numbers(line, events_)};
    one = named ? sought_.erase(one) : std::next(one);
  }
}

}  // namespace explain
