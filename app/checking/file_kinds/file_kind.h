// Recognises a file by its content, so that an error can say what the user has given. Only the
// name decides how a file is read, except for a link in a .txt file.
#pragma once

#include <cstdint>
#include <string>

namespace file_kinds {

enum class FileKind : std::uint8_t {
  kUnknown,  // also a file that is missing, and a pipe from which no text was read
  kRecording,
  kLink,
  kScenario,
  kTrace,
  kLesson,
  kPuzzle,
  kPlaylist,
  kInteraction,
  kPrintedLog,
  kRules,
  kHistory,
  kDrawnLogs,
  kDatabase,
  kHandIn,
  kRunData,
  kPicture,
  kFolder,
  kOther,  // a file of another program, such as a PDF document
};

struct RecognisedFile {
  FileKind kind = FileKind::kUnknown;
  // For kOther, the error of files::plain_text(). For kPrintedLog, the built-in rules that match.
  std::string detail{};
  bool boots = false;  // a scenario with `boot` lines, which are also drawn logs
};

// Looks only at the beginning of a long file.
RecognisedFile recognise_file(const std::string& path);
// Returns the kind that the name's ending stands for, or kUnknown.
FileKind kind_by_name(const std::string& path);
// True for a .txt file, unless it holds a link. Such a file is read as an interaction test of etcd.
bool names_interaction(const std::string& path);

}  // namespace file_kinds
