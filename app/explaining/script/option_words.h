// Describes the options of `set`.
#pragma once

#include <string_view>

#include "app/simulation/cluster/view.h"
#include "app/support/words/phrase.h"

namespace script {

// Returns one sentence. It is empty for the rarer options.
words::Phrase option_meaning(std::string_view key);
// Adds the value that all nodes of the view have, or else the default. Empty for an unknown key.
words::Phrase option_note(std::string_view key, const sim::ClusterView* view);

}  // namespace script
