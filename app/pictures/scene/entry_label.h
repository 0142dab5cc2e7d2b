// Makes a very short label for a log entry, such as "x=1", "no-op" or "+n6".
#pragma once

#include <string>

#include "raft/message.h"

namespace scene {

// Long keys and values are cut. The caller shortens the label further if it does not fit.
std::string entry_label(const raft::Entry& entry);

}  // namespace scene
