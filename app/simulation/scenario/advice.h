// Finds a line that works, to offer instead of one that was refused.
#pragma once

#include <string>
#include <string_view>

#include "app/simulation/cluster/view.h"
#include "app/support/words/phrase.h"

namespace scenario {

// Returns the line that was probably meant, or else an example of its command, or else what has to
// happen first. With a view, the line fits the state of the cluster.
std::string offer_for(std::string_view line, const sim::ClusterView* view);
// Adds that line to the message of an error: "…; try: crash n1".
words::Phrase with_offer(const words::Phrase& message, std::string_view line,
                         const sim::ClusterView* view);
// Returns only the line that was probably meant, or "" if there is no good guess.
std::string likely_meaning(std::string_view line, const sim::ClusterView* view);
// Returns an example of the command, or "" if there is no such command. `view` may be null.
std::string example_of(std::string_view verb, const sim::ClusterView* view);

}  // namespace scenario
