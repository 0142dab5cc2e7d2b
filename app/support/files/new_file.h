// Writes a new file beside its target, and replaces the target only when the file is complete.
#pragma once

#include <string>
#include <string_view>
#include <utility>

#include "app/support/files/descriptor.h"
#include "raft/result.h"

namespace files {

// Builds an error such as "PATH: cannot be opened: No such file or directory" from the errno
// `number`. Its code is kNotFound or kIo.
Error io_error(const std::string& path, std::string_view what, int number);

// Appends `tail` to the name: "a.raftrec" and ".tmp" give "a.raftrec.tmp". A name that would be too
// long for the file system is shortened.
std::string with_tail(const std::string& path, std::string_view tail);
// Like with_tail(), but keeps the extension: "a.raftrec" and ".before" give "a.before.raftrec".
std::string with_mark(const std::string& path, std::string_view mark);

class NewFile {
 public:
  // Creates the temporary file. The folder must be writable, and so must `path` if it exists.
  // Errors: kNotFound or kIo, naming `path`.
  static Result<NewFile> begin(const std::string& path);
  // Deletes the temporary file unless it was finished.
  ~NewFile();
  NewFile(NewFile&& other) noexcept;
  NewFile& operator=(NewFile&& other) noexcept;

  int descriptor() const { return descriptor_; }
  // The path of the temporary file, for another program to write to.
  const std::string& place() const { return place_; }
  // The final path: `path`, or the file that it links to.
  const std::string& target() const { return target_; }

  Status write(std::string_view bytes);
  // Syncs the file and moves it to the target, with the old file's permissions. An old file with
  // hard links is overwritten in place. Only in that case can an error damage the target.
  Status finish();
  // Moves the file to the target without a sync, and returns its open descriptor. Use it for a file
  // that keeps growing.
  Result<Descriptor> place_and_keep_open();

 private:
  NewFile(std::string path, std::string target)
      : path_(std::move(path)), target_(std::move(target)) {}
  Error failed(int number) const;
  Status write_over();

  std::string path_;  // as the user gave it, for messages
  std::string target_;
  std::string place_;  // empty once the file is finished or abandoned
  int descriptor_ = -1;
  bool has_names_ = false;  // the target has other hard links
};

// Checks that the file can be written, and leaves nothing behind. Call it before slow work.
Status check_can_write(const std::string& path);

// Creates the folder and its missing parents, accessible only to the user. Errors: kIo.
Status make_private_folder(const std::string& path);

}  // namespace files
