// The names of a node's values, as people read them.
#pragma once

#include <string>

#include "app/support/words/tr.h"

namespace step {

// Returns the English name. JSON has always called the last compacted index "snapshot".
inline std::string shown_name(const std::string& name) {
  return name == "snapshot" ? words::tr_later("compacted") : name;
}

}  // namespace step
