// Encodes the result of one seed as bytes, which a child process sends to its parent.
#pragma once

#include <string>
#include <string_view>

#include "app/checking/fuzz/campaign.h"
#include "app/checking/fuzz/reached.h"

namespace fuzz {

// The first step in which an own core has differed from Raft's rules. Suspicions do not count.
struct FirstDifference {
  std::string name{};  // empty if there is none
  std::string text{};
  raft::NodeId node{};
  sim::Position at{};
};

struct SeedReport {
  Outcome outcome;
  FirstDifference difference{};
  Reached reached{};
  std::string recording{};  // only set if the run failed or differed, and one was asked for
};

std::string encode_report(const Played& run, bool with_recording, const Reached& reached = {});
// Decodes the bytes from encode_report(). `signal` is the signal that killed the child, or 0. For a
// killed child, the exit code is 128 plus the signal, as in a shell.
SeedReport decode_report(std::string_view bytes, int signal);

}  // namespace fuzz
