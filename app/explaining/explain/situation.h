// The headline of a running cluster: what its situation is, and what comes next or would help.
// presenting/headliner.h chooses among the topics.
#pragma once

#include <cstdint>
#include <vector>

#include "app/support/words/phrase.h"

namespace sim {
struct ClusterView;
}

namespace explain {

// The most urgent comes first.
enum class HeadlineTopic : std::uint8_t {
  kFailure,
  kEvent,  // the words of one event, or the user's own
  kNoMajority,
  kElection,
  kNoLeader,
  kOldLeader,
  kRequest,
  kBehind,
  kCompaction,
  kFault,
  kCalm,
};

struct Headline {
  words::Phrase first{};              // empty: there is no headline
  std::vector<words::Phrase> next{};  // the sentences of the second line, without full stops
  HeadlineTopic topic = HeadlineTopic::kEvent;
  std::uint64_t request = 0;  // the request that it speaks of; 0: none
};

// Returns no headline if the topic does not apply. Each one is true, whatever more urgent topics
// say. `request` is preferred to the oldest open one. REQUIRES: no lesson covers a part of the
// view.
Headline headline_about(const sim::ClusterView& view, HeadlineTopic topic,
                        std::uint64_t request = 0);
// Returns the first headline that applies. There is none if a trace reports no roles.
Headline situation_of(const sim::ClusterView& view);

}  // namespace explain
