// Finds what the class picture shows of a run's current moment. It reads the run only through a
// Stage, so it hides what a lesson hides.
#pragma once

#include "app/presenting/for_class/subject.h"
#include "app/presenting/stage.h"

namespace presenting {

// REQUIRES: the run has not moved since Stage::show().
class_picture::Content content_of(const Stage& stage, const Subject& subject);

// "Election safety is broken"
words::Phrase violation_title(const check::Violation& violation);

// Returns the entry at this index in the leader's log, or else in the first log that has one.
EntryId entry_at(const sim::ClusterView& view, std::uint64_t index);

}  // namespace presenting
