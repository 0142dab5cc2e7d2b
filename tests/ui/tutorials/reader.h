// Follows a tutorial with mouse and keys, from Raftarium's first start in an empty folder.
#pragma once

#include <string>

#include "raft/result.h"
#include "tests/ui/tutorials/page.h"

namespace tutorial {

struct Desk {
  float width = 1440, height = 900;  // of the window
  std::string pictures{};            // the folder that gets the pictures; empty: none are drawn
};

// Fails at the first instruction that cannot be followed or is not true. The message has
// "FILE:LINE: …", and then the texts of the window.
Status follow(const Page& page, const Desk& desk = {});

}  // namespace tutorial
