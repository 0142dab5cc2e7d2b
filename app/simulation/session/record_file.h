// The file of a recording that is still growing: complete records, but no end record
// (docs/formats.md).
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "app/simulation/session/recording.h"

namespace session {

// Encodes the recording so far, without an end record.
std::string encode_unfinished(const Recording& recording);

class RecordFile {
 public:
  RecordFile() = default;
  // Takes ownership of the descriptor. `bytes` and `records` describe the file's current content.
  RecordFile(int descriptor, std::uint64_t bytes, std::uint64_t records);
  ~RecordFile();
  RecordFile(RecordFile&& other) noexcept;
  RecordFile& operator=(RecordFile&& other) noexcept;

  int descriptor() const { return descriptor_; }
  bool is_open() const { return descriptor_ >= 0; }
  void close();
  // Queues the record for the next write(). Returns false if the file would become too long to
  // read.
  bool add(std::string_view record);
  // Writes the queued records and returns 0 or errno. After a failure they stay queued, and the
  // file has no partial record.
  int write();
  bool waits() const { return !waiting_.empty(); }
  std::uint64_t waiting_bytes() const { return waiting_.size(); }

 private:
  int descriptor_ = -1;
  std::uint64_t written_ = 0;  // valid bytes in the file
  std::uint64_t records_ = 0;  // written and queued
  std::string waiting_;
};

// Writes all bytes. Returns 0, or the errno of the first failed call.
int write_at(int file, std::string_view bytes, std::uint64_t offset);

}  // namespace session
