// Without the add-on own_raft, no command starts a program.
#include "app/simulation/own_core/process.h"

#include "app/absent/absence.h"
#include "app/support/os/system.h"

namespace own {

Result<std::vector<std::string>> split_command(std::string_view /*command*/) {
  return Error{Code::kUnavailable, words::tr(absent::kOwnRaft)};
}

bool starts_programs() { return false; }
bool backslash_escapes() { return !os::kWindows; }

Result<Process> Process::start(const std::vector<std::string>& /*words*/) {
  return Error{Code::kUnavailable, words::tr(absent::kOwnRaft)};
}
Process::Process(Process&& other) noexcept = default;
Process::~Process() = default;
Process::Reply Process::ask(const std::string& /*line*/, const Patience& /*patience*/) {
  return {"", {}, words::tr(absent::kOwnRaft)};
}

}  // namespace own
