#include "app/checking/experiment/program_copy.h"

#include <utility>

namespace experiment {

Result<std::shared_ptr<own::Program>> copy_of_program(const own::Program& original) {
  if (!original.may_run()) return Error{Code::kUnavailable, "a recording starts no program"};
  RAFT_TRY_ASSIGN(std::shared_ptr<own::Program> copy, own::Program::of_command(original.command()));
  for (own::Step step : original.steps()) {
    if (step.before != nullptr) step.before = &copy->steps()[step.before->place];
    step.next.clear();
    copy->add_known(std::move(step));
  }
  return copy;
}

}  // namespace experiment
