// The browser build cannot start processes, so start() does all the work before it returns.
#include "app/simulation/session/child.h"
#include "os/process.h"

namespace session {

Child::Child(Child&& other) noexcept = default;
Child& Child::operator=(Child&& other) noexcept = default;
Child::~Child() = default;

Result<Child> Child::start(const std::function<void(const Parent&)>& work) {
  Child child;
  work(
      {[&child](const std::string& line) { child.received_ += line + "\n"; }, [] { return true; }});
  return child;
}

std::vector<std::string> Child::poll(bool& runs) {
  runs = false;
  std::vector<std::string> lines;
  os::take_lines(received_, lines);
  return lines;
}

}  // namespace session
