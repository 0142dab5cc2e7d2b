// Says why a cluster has not converged. Error messages and the explanation of a failure share these
// clauses.
#pragma once

#include "app/simulation/cluster/view.h"
#include "app/support/words/phrase.h"

namespace scenario {

// "3 of 5 nodes are down". Empty if a majority of the voters runs.
words::Phrase stopped_majority_words(const sim::ClusterView& view);
// "n1 has not committed entry 4", or "the cluster has converged".
words::Phrase convergence_words(const sim::ClusterView& view);

}  // namespace scenario
