// The claims about how the cluster stands after a step, and those of the lecturer's notes.
#include <algorithm>
#include <utility>

#include "tests/claims/story/reading.h"

namespace claims {
namespace {

void add_majority_claims(StoryBook& book) {
  book.claim("A commit needs a majority of both lists.", [](const Said&, Reading& r) {
    return std::ranges::any_of(r.run->running(r.from.events), [&](NodeId id) {
      return !r.node(id).members.outgoing.empty() ||
             !r.run->node(id, r.from.events).members.outgoing.empty();
    });
  });
  book.claim("The leader reaches a majority of the old voters, and also of the new ones.",
             [](const Said&, Reading& r) {
               return std::ranges::any_of(r.run->leaders(r.from.events), [&](NodeId id) {
                 return !r.run->node(id, r.from.events).members.outgoing.empty() &&
                        r.reaches_majority(id, r.from.events);
               });
             });
}

// Most of the lecturer's notes are about Raft, and not about the run.

}  // namespace

void add_standing_claims(StoryBook& book) { add_majority_claims(book); }

}  // namespace claims
