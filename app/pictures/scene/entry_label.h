// What an entry writes, as short as it can be said in any language: "x=1", "no-op", "+n6".
#pragma once

#include <string>

#include "raft/message.h"

namespace scene {

// Of long keys and values the beginning. Whoever draws it shortens it to the room there is.
std::string entry_label(const raft::Entry& entry);

}  // namespace scene
