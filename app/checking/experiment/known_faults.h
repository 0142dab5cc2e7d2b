// The rules of older models have faults that a later model mends (models/models.h). This header
// says when a report must warn that a violation may come from those, and not from what the user
// did.
#pragma once

#include <cstdint>

#include "app/simulation/session/session.h"
#include "app/support/words/phrase.h"

namespace experiment {

// True if Raft's guarantees end with this command: a mistake, a lost disk, or a disk that lies.
bool voids_guarantees(const session::RecordedCommand& recorded);

// What has chosen the model of a run. That decides how the user can choose another.
enum class RulesFrom : std::uint8_t { kScenario, kRecording, kOption };

// Returns the remark for the run's first unexpected violation. It is empty if there is none, if the
// model has no known faults, or if the user's commands or own core can explain the violation.
// `stalled` says that the run has failed by making no progress, which counts like a violation.
words::Phrase known_faults_remark(const session::Session& session, RulesFrom from,
                                  bool stalled = false);
// The same for a violation that nothing else explains.
words::Phrase known_faults_remark(std::uint64_t rules, RulesFrom from);

}  // namespace experiment
