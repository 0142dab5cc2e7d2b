// The claims of the headline, and of the notes beside the logs.
#pragma once

#include "tests/claims/book.h"
#include "tests/claims/story/known_run.h"

namespace claims {

struct Glimpse {
  const KnownRun* run = nullptr;
  Event now = 0;
  NodeId row;  // the node beside whose log a note stands
};

void add_picture_claims(Book<Glimpse>& book);

// True if the node leads the highest term, and the nodes that it can talk to are a majority.
bool simply_leads(const Glimpse& glimpse, NodeId node);
std::uint64_t highest_term(const Glimpse& glimpse);

}  // namespace claims
