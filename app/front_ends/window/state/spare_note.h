// The note that goes with a spare copy. It says what the work is called and which file it came
// from. The program that writes it also locks it, so that no other window offers the copy.
#pragma once

#include <cstdint>
#include <string>

#include "app/support/files/descriptor.h"

namespace ui {

// The defaults are for a copy without a note.
struct SpareNote {
  std::string name{};
  std::string source{};           // the file that was read or written last, if any
  std::uint64_t fingerprint = 0;  // of that file, at that time
  bool unsaved = true;
  bool writable = false;  // Ctrl+S writes to `source`
};

SpareNote note_of(const std::string& spare);
// True if a running program writes this copy.
bool is_in_use(const std::string& spare);
// Removes the copy and its note.
void remove_spare(const std::string& spare);
// Removes the notes of this folder's copies that are gone.
void remove_stray_notes(const std::string& folder);

// Errors are ignored, because a copy can be recovered without its note.
class NoteWriter {
 public:
  void write(const std::string& spare, const SpareNote& note);
  void remove();

 private:
  std::string path_, written_;
  files::Descriptor file_;
};

}  // namespace ui
