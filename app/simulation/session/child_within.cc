// Where no process can be started, the work is done at once, before start() returns.
#include <utility>

#include "app/simulation/session/child.h"

namespace session {

Child::Child(Child&& other) noexcept = default;
Child& Child::operator=(Child&& other) noexcept = default;
Child::~Child() = default;
void Child::end() {}

Result<Child> Child::start(const std::function<void(const Parent&)>& work) {
  Child child;
  work({[&child](const std::string& line) { child.heard_ += line + "\n"; }, [] { return true; }});
  return child;
}

std::vector<std::string> Child::poll(bool& runs) {
  runs = false;
  std::vector<std::string> lines;
  std::size_t begin = 0;
  for (std::size_t at = heard_.find('\n'); at != std::string::npos; at = heard_.find('\n', begin)) {
    lines.push_back(heard_.substr(begin, at - begin));
    begin = at + 1;
  }
  heard_.clear();
  return lines;
}

}  // namespace session
