// Replaces process.cc in the browser build, which cannot start processes.
#include "app/simulation/own_core/process.h"

namespace own {

Process::Process(Process&& other) noexcept = default;
Process::~Process() = default;

Result<Process> Process::start(const std::vector<std::string>& /*words*/) {
  return Error{Code::kUnavailable, "a browser starts no programs"};
}

Process::Reply Process::ask(const std::string& /*line*/, const Patience& /*patience*/) {
  return {{}, {}, "a browser starts no programs"};
}

}  // namespace own
