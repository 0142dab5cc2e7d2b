#include "app/front_ends/window/state/program.h"

#include <algorithm>

#include "app/simulation/own_core/program.h"
#include "app/simulation/session/own_program.h"
#include "app/simulation/teller/narrate.h"

namespace ui {

Status check_program(session::Session& started) {
  const auto& nodes = started.view().nodes;
  const bool none = std::all_of(nodes.begin(), nodes.end(), [](const sim::NodeView& node) {
    return node.state == sim::NodeState::kHalted;
  });
  if (!none || nodes.empty()) return ok();
  return Error{Code::kUnavailable, words::trouble(nodes.front()).text()};
}

bool lacks_program(const session::Session* session) {
  if (session == nullptr) return false;
  const auto& program = session::program_of(*session);
  return program != nullptr && !program->may_run();
}

std::string running_core(const session::Session& session) {
  const auto& program = session::program_of(session);
  return program != nullptr && program->may_run() ? program->command() : "";
}

bool ends_here(const session::Session* session) {
  return lacks_program(session) && session->position().events >= session->tip().events;
}

const check::Difference* first_difference_of(const session::Session* session) {
  if (session == nullptr) return nullptr;
  const std::vector<check::Difference>& all = session::differences_of(*session);
  return all.empty() ? nullptr : &all.front();
}

}  // namespace ui
