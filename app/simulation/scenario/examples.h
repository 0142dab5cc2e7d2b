// The short scenarios that File > Open an example and `raftarium example` offer.
#pragma once

#include "app/support/words/tr.h"

namespace scenario {

struct ShippedExample {
  const char* name;  // in assets/examples, without its ending
  const char* title;
};

inline constexpr ShippedExample kShippedExamples[] = {
    {"first-election", words::tr_later("The first election, and one write")},
    {"split-vote", words::tr_later("Two candidates split the vote")},
    {"lost-append", words::tr_later("An append is lost")},
    {"stalled-disk", words::tr_later("A slow disk holds up a commit")},
    {"old-leader", words::tr_later("An old leader returns")},
    {"old-term", words::tr_later("An entry of an older term")},
    {"snapshot", words::tr_later("A follower needs a snapshot")},
    {"client-retries", words::tr_later("A client tries again")},
    {"pre-vote", words::tr_later("Pre-vote protects the leader")},
    {"transfer", words::tr_later("The leader hands over")},
    {"new-member", words::tr_later("A new node joins")},
    {"two-votes", words::tr_later("A mistake: voting twice")},
};

}  // namespace scenario
