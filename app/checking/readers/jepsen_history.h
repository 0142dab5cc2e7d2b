// Histories as Jepsen and Knossos keep them, in EDN: a map for each call and each answer, one
// behind the other or in a vector; and as Jepsen prints them, which Porcupine's examples are. Time
// is their order.
//
// A register has :read, :write and :cas; a store :get, :put, :append, :delete and a :key, or, as
// jepsen.independent has it, [key value] as the :value. :fail never took effect, :info may have at
// any time. Whoever has a :key as in Porcupine's examples reads "" where nothing was written.
#pragma once

#include <string_view>

#include "app/checking/checks/history.h"
#include "raft/result.h"

namespace check {

bool is_jepsen_history(std::string_view file);
// Errors: kCorruption or kInvalidArgument, "line N: …".
Result<History> read_jepsen_history(std::string_view file);

}  // namespace check
