// Finds the functions of a core's report in its source files. It knows no language, and goes by
// indentation.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "app/addons/own_raft/explaining/source_folder.h"
#include "app/addons/own_raft/process/line_report.h"
#include "app/support/words/phrase.h"

namespace step {

struct FunctionLine {
  std::size_t number = 0;
  std::string text{};  // without the function's indentation
  bool ran = false;
  bool code = true;  // false for a comment, and for a line that only continues or closes another
  words::Phrase remark{};
  bool shown = false;
};

struct SourceFunction {
  own::ReportedFunction reported;   // with the name below the folder, and the name in the source
  std::vector<FunctionLine> lines;  // its head comes first. Blank lines are left out
  bool open = false;                // it has a block of its own in the listing

  FunctionLine* line(std::size_t number);
  // True for a getter or the like, which has only one line.
  bool is_tiny() const;
};

// Returns nullopt if the file does not fit the report, for example after an edit.
std::optional<SourceFunction> function_in(const SourceFile& file,
                                          const own::ReportedFunction& reported);

}  // namespace step
