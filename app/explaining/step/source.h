// The code of raft/ and kv/ that checks rules. It is built into the program.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "app/support/files/embedded.h"
#include "raft/config.h"
#include "raft/mistakes.h"

namespace step {

std::span<const files::Embedded> source_files();

struct SourceLine {
  std::size_t number = 0;
  std::string_view text;
  // It belongs to a mistake that is off (raft/mistakes.h), or to the other dialect.
  bool folded = false;
};

// A line of that code. Lines count from 1.
struct Source {
  std::string_view file;
  std::size_t line = 0;
  std::string_view function;    // such as "Raft::handle_append"
  std::size_t first_line = 0;   // where the comment above the function begins
  std::string_view code;        // the function, from that line on
  raft::MistakeSet mistakes{};  // those that are on, with the bugs of an old model
  raft::Dialect dialect = raft::Dialect::kEtcd;

  std::string text() const;  // FILE:LINE
  std::vector<SourceLine> lines() const;
  // Returns the functions of this code that a line of this function calls, each with the line of
  // its head. Leaves out a function whose name is overloaded.
  std::vector<Source> called_in(std::string_view statement) const;
};

// Finds the line that names `Rule::NAME` in a file of this folder, "raft" or "kv". If there is
// none, the result's line is 0.
Source source_of(std::string_view folder, std::string_view name);

}  // namespace step
