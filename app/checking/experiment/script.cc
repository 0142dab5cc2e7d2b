#include "app/checking/experiment/script.h"

#include <utility>
#include <variant>

#include "app/simulation/session/line.h"

namespace experiment {

Result<Script> script_of(const session::Recording& recording, const sim::Position& end) {
  Script script{.config = recording.config,
                .disk_images = std::make_shared<const session::DiskImages>(recording.disk_images),
                .end = {end.at, end.events},
                .original = true};
  // An experiment must not write to the user's database files.
  script.config.disk_directory.clear();
  const session::Line line(recording, recording.active);
  const std::size_t commands = line.commands_before(end.events);
  for (std::size_t i = 0; i < commands; ++i) {
    const session::RecordedCommand& recorded = line.command(i);
    RAFT_TRY_ASSIGN(sim::Command command, recorded.parsed());
    script.steps.push_back({recorded.at, {recorded.at.at, recorded.at.events}, std::move(command)});
  }
  return script;
}

bool damages_data(sim::DiskFaultKind fault) {
  using enum sim::DiskFaultKind;
  return fault == kLie || fault == kMisdirect || fault == kRotLog || fault == kRotVote ||
         fault == kRotKv;
}

bool loses_disk(const sim::Command& command) {
  const auto* crash = std::get_if<sim::Crash>(&command);
  return crash != nullptr && crash->lose == sim::Lose::kDisk;
}

std::optional<raft::Mistake> mistake_of(const sim::Command& command) {
  const auto* set = std::get_if<sim::SetMistake>(&command);
  return set != nullptr && set->on ? std::optional(set->mistake) : std::nullopt;
}

bool breaks_assumptions(const sim::Command& command) {
  const auto* fault = std::get_if<sim::DiskFault>(&command);
  return mistake_of(command).has_value() || loses_disk(command) ||
         (fault != nullptr && damages_data(fault->kind));
}

}  // namespace experiment
