// The error for a file of the wrong kind: what it is, what the command or the window takes, and
// what to do with it instead.
#pragma once

#include <string>
#include <vector>

#include "app/checking/file_kinds/file_kind.h"

namespace file_kinds {

struct FileTaker {
  std::string name;  // such as "raftarium why"
  std::vector<FileKind> kinds;
  // If it chooses by the name's ending: the kind that it assumes for any other name.
  FileKind otherwise = FileKind::kUnknown;
};

FileTaker window_as_taker();
// Such as "a recording". REQUIRES: the kind is neither kUnknown nor kOther.
std::string name_of(FileKind kind);

struct WrongFile {
  // Takes the place of the reader's errors. It is empty unless the kind or the name is wrong.
  std::string instead{};
  // Follows the reader's error, if neither content nor name shows what the file is meant to be.
  std::string addition{};
};
// Call this only after the file could not be read.
WrongFile wrong_file(const std::string& path, const FileTaker& taker);

}  // namespace file_kinds
