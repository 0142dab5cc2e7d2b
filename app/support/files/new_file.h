// A file that takes the place of an older one only once it is whole. Until then it lies beside it.
#pragma once

#include <string>
#include <string_view>
#include <utility>

#include "raft/result.h"

namespace files {

// "PATH: cannot be opened: No such file or directory"; `number` is errno's. Code: kNotFound, kIo.
Error io_error(const std::string& path, std::string_view what, int number);

// Where a symbolic link leads, also to a file that is not there yet; any other path as it is.
std::string behind_links(const std::string& path);

// Names for files that lie beside `path`; a long one loses as much as a file system would refuse.
// "a.raftrec" and ".tmp" make "a.raftrec.tmp", which nothing takes for a recording ...
std::string with_tail(const std::string& path, std::string_view tail);
// ... and with ".before" "a.before.raftrec", which opens as one.
std::string with_mark(const std::string& path, std::string_view mark);

class NewFile {
 public:
  // What can be known before there is anything to write: the folder is there and takes a file, and
  // the place is a file that one may write, or free. Errors: kNotFound, kIo, naming `path`.
  static Result<NewFile> begin(const std::string& path);
  // Without finish() nothing stays of it.
  ~NewFile();
  NewFile(NewFile&& other) noexcept;
  NewFile& operator=(NewFile&& other) noexcept;

  int descriptor() const { return descriptor_; }
  // Where it lies until it is finished, for a program that is told to write there.
  const std::string& place() const { return place_; }
  // The file that it will be: `path`, or what that links to.
  const std::string& target() const { return target_; }

  Status write(std::string_view bytes);
  // Syncs it and puts it in its place, with the permissions of the file that was there. One that
  // has other names (hard links) keeps them: it is written over, once there is room for all.
  // Errors: nothing was changed.
  Status finish();
  // The same without a sync, for a file that goes on to grow; the caller closes what is returned.
  Result<int> place_and_keep_open();

 private:
  NewFile(std::string path, std::string target)
      : path_(std::move(path)), target_(std::move(target)) {}
  Error failed(int number) const;
  Status write_over();

  std::string path_;  // as it was named, for messages
  std::string target_;
  std::string place_;  // empty: it is in its place, or was given up
  int descriptor_ = -1;
  bool has_names_ = false;  // the target, other ones
};

// Whether a file can be written there, tried without leaving anything. For what takes long to make.
Status check_can_write(const std::string& path);

// The folder with those around it that are not there yet, for nobody but the user. Errors: kIo.
Status make_private_folder(const std::string& path);

}  // namespace files
