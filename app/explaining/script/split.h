// Divides a scenario's lines at a position of its run, so that an action can go between them.
#pragma once

#include <cstddef>

#include "app/explaining/script/played.h"
#include "app/explaining/script/written_line.h"

namespace script {

struct Seam {
  std::size_t lines = 0;   // so many lines run up to the position
  bool in_header = false;  // there is no statement among them
};

// Rewrites the lines so that one of them ends at `at`. insert_lines() describes the rules, and
// `after`. REQUIRES: the session has reached `at`.
Seam split_at(WrittenLines& lines, const Played& played, const sim::Position& at,
              std::size_t after = 0);

}  // namespace script
