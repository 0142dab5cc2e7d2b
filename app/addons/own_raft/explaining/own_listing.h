// Chooses the lines of a listing that are shown, and folds the others.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "app/addons/own_raft/explaining/own_functions.h"
#include "app/addons/own_raft/explaining/own_ranking.h"
#include "app/explaining/step/own_lines.h"

namespace step {

// The functions that ran in one call, in the order of their last calls.
struct CallFunctions {
  std::string call;  // "step"
  std::vector<SourceFunction> functions;
};

// The listing is about `functions`. Each of the event's `other` calls gets a fold. The caption is
// left empty. REQUIRES: `functions` is not empty.
Listing listing_of(std::vector<SourceFunction> functions, const std::vector<CallFunctions>& other,
                   std::size_t rows, const WrongCall& wrong = {});

}  // namespace step
