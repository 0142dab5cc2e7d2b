// The code of raft/ and kv/ that checks rules. It is built into the program.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "app/support/files/embedded.h"

namespace step {

std::span<const files::Embedded> source_files();

// A line of that code. Lines count from 1.
struct Source {
  std::string_view file;
  std::size_t line = 0;
  std::string_view function;   // such as "Raft::handle_append"
  std::size_t first_line = 0;  // where the comment above the function begins
  std::string_view code;       // the function, from that line on

  std::string text() const;  // FILE:LINE
  std::vector<std::string_view> lines() const;
};

// Finds the line that names `Rule::NAME` in a file of this folder, "raft" or "kv". If there is
// none, the result's line is 0.
Source source_of(std::string_view folder, std::string_view name);

}  // namespace step
