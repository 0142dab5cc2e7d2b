// Reads the histories of Jepsen and Knossos. In EDN they have one map for each call and each
// answer, either in a row or inside a vector. Jepsen's printed log, which Porcupine's examples use,
// works too. The position in the file serves as the time.
//
// A register has :read, :write and :cas. A store has :get, :put, :append and :delete, with a :key
// or, as in jepsen.independent, with [key value] as the :value. An operation that ends in :fail
// never took effect; one that ends in :info may have taken effect at any time. In a history with
// :key, as in Porcupine's examples, reading an absent key gives "".
#pragma once

#include <string_view>

#include "app/simulation/checks/history.h"
#include "raft/result.h"

namespace check {

bool is_jepsen_history(std::string_view file);
// Errors: kCorruption or kInvalidArgument, "line N: …".
Result<History> read_jepsen_history(std::string_view file);

}  // namespace check
