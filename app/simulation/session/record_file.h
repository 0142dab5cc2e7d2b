// A recording as a file that its run is still adding to: whole records behind one another, without
// an end (docs/formats.md).
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "app/simulation/session/recording.h"

namespace session {

// All that there is up to now.
std::string encode_unfinished(const Recording& recording);

class RecordFile {
 public:
  RecordFile() = default;
  // Owns the descriptor. `bytes` and `records`: what the file holds.
  RecordFile(int descriptor, std::uint64_t bytes, std::uint64_t records);
  ~RecordFile();
  RecordFile(RecordFile&& other) noexcept;
  RecordFile& operator=(RecordFile&& other) noexcept;

  int descriptor() const { return descriptor_; }
  bool is_open() const { return descriptor_ >= 0; }
  void close();
  // The record waits for the next write(). False: the file would be longer than any that is read.
  bool add(std::string_view record);
  // Writes what waits. 0: all is in the file; else errno says why not, it waits on, and no half
  // record stays.
  int write();
  bool waits() const { return !waiting_.empty(); }
  std::uint64_t waiting_bytes() const { return waiting_.size(); }

 private:
  int descriptor_ = -1;
  std::uint64_t written_ = 0;  // bytes of the file that hold
  std::uint64_t records_ = 0;  // in the file, and waiting
  std::string waiting_;
};

// errno of the first call that failed; 0: all is written.
int write_at(int file, std::string_view bytes, std::uint64_t offset);

}  // namespace session
