// Rewrites a line in people's words, such as `kill 1, 2`, in the usual spelling. The parser asks
// only about lines that would fail as they are, so no line that works can change its meaning.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "app/simulation/cluster/view.h"
#include "app/support/words/phrase.h"

namespace scenario {

struct Spelling {
  // One for each node that the line names. They may still have errors. None if nothing can be made
  // of the line.
  std::vector<std::string> lines;
  // If not empty, the line must be refused for this reason, and `lines` are only a likely meaning.
  words::Phrase doubt;
  bool needs_cluster = false;  // it has `leader` or `all`, but there is no view to look them up in
};
// `view` may be null.
Spelling usual_spelling(std::string_view line, const sim::ClusterView* view);

}  // namespace scenario
