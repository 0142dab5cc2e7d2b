// A stop is a decision of the record that a class should see, such as a refused vote or a commit.
// "What happens next" ends at one, Play slows down there, and the headline tells it.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "app/presenting/told_run.h"
#include "app/simulation/decisions/record.h"

namespace presenting {

// REQUIRES: run.has_decisions(). The reader ends at the present moment.
decisions::Reader decisions_of(const ToldRun& run);

// `ticks_per_second` is 0 while time stands. At a high speed, or while a workload runs, only what
// is unusual counts.
bool is_stop(const decisions::Decision& decision, const sim::ClusterView& view,
             double ticks_per_second = 0);

// Returns the decisions of the newest stop that the picture still shows, oldest first: those of one
// instant, or the answers to one request, and any refusal or rival candidate whose messages still
// fly. An answer is shown until it arrives. Any other decision is shown from `since` on, or while
// its messages fly.
std::vector<decisions::Decision> shown_stop(const ToldRun& run, sim::Instant since,
                                            double ticks_per_second = 0);

// The same without the refusals of earlier stops, while time stands.
std::vector<decisions::Decision> newest_stop(const ToldRun& run);
// Returns the decisions of this event that nothing has overtaken, and the stops that belong to
// them.
std::vector<decisions::Decision> stop_around(const ToldRun& run, std::uint64_t event);
// Returns nullopt if the picture shows no stop.
std::optional<std::uint64_t> first_event_of_stop(const ToldRun& run);

// True for a vote or a refusal. It changes little in the picture, so only its message shows it.
bool is_answer(const decisions::Decision& decision);
// True while a message that the decision has made is on its way, or waits for the disk.
bool is_in_flight(const decisions::Decision& decision, const ToldRun& run);
// True if the picture shows this decision of shown_stop() by itself, and not only as one of a
// group.
bool is_shown(const decisions::Decision& decision, const ToldRun& run, sim::Instant since);
// True if the answer has not left yet, because its sender is still writing to its disk.
bool waits_for_disk(const decisions::Decision& answer, const ToldRun& run);
// True if the decision's event has made this message.
bool is_sent_by(const decisions::Decision& decision, const sim::MessageView& message,
                const ToldRun& run);
// True if the message asks another node what the decision has answered.
bool asks_the_same(const decisions::Decision& decision, const sim::MessageView& message);
bool answer_the_same(const decisions::Decision& one, const decisions::Decision& other);

// True if `later` changes a value that `earlier` has read, written or kept, so that the picture no
// longer shows `earlier`.
bool overtakes(const decisions::Decision& later, const decisions::Decision& earlier);

}  // namespace presenting
