// Encodes the result of one seed as bytes, which a child process sends to its parent.
#pragma once

#include <string>
#include <string_view>

#include "app/checking/fuzz/campaign.h"

namespace fuzz {

struct SeedReport {
  Outcome outcome;
  std::string recording;  // only set if the run failed and a recording was asked for
};

std::string encode_report(const Played& run, bool with_recording);
// If `signal` is not 0, it killed the child. The outcome then has the exit code that a shell would
// give.
SeedReport decode_report(std::string_view bytes, int signal);

}  // namespace fuzz
