// Chooses the few decisions of a walk that a user gets to see.
#pragma once

#include <vector>

#include "app/explaining/why/walk.h"

namespace why {

// The decisions of one link.
struct Chosen {
  const Decision* main = nullptr;
  const Decision* before = nullptr;     // of the same node and event, if that adds something
  const Decision* command = nullptr;    // of the same event; may be `main` itself
  std::vector<sim::Endpoint> others{};  // have decided the same as `main`
  bool has_effect = false;              // it has led to another link that is no loss
};

struct Ranking {
  std::vector<Chosen> links;  // oldest first
  // These are the `main` of a link each, or null.
  const Decision* head = nullptr;          // has written the value in question
  const Decision* deciding = nullptr;      // the rule that matters most
  const Decision* second = nullptr;        // another rule that is in the way just as much
  const Decision* root = nullptr;          // the command behind the deciding rule
  bool is_notable = false;                 // the deciding rule is more than a usual step
  std::vector<const Decision*> by_weight;  // those of all links, the weightiest first
  const Decision* repair = nullptr;        // has ended the root's fault; it is in a link's event
  bool is_requested = false;               // the root has asked for the value in question
};

// Reserves places for the deciding rule and its root command. It fills the rest by each rule's
// rank, less its distance. `found` is the result of Walk::finish().
Ranking rank(const std::vector<Found>& found, const Past& past);

}  // namespace why
