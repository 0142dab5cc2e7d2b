// The one guard of all outputs, on the command line and in the window. An output never replaces a
// file that its job reads, or a user's work of another kind.
#pragma once

#include <string>
#include <vector>

#include "app/checking/file_kinds/file_kind.h"
#include "raft/result.h"

namespace file_kinds {

struct Output {
  std::string path;
  // Those of its formats, such as ".pdf|.pptx". The path chooses one, and the first is the default.
  std::string endings;
  FileKind kind = FileKind::kUnknown;  // needed only where two kinds share the ending
};

// True if both lead to one file, which need not exist yet.
bool same_file(const std::string& one, const std::string& other);

// Errors: kInvalidArgument if the output is one of `reads`, and kIo for a file of another kind.
Status guard_output(const Output& output, const std::vector<std::string>& reads = {});

}  // namespace file_kinds
