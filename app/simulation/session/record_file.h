// The file of a recording that is still growing: complete records, but no end record
// (docs/formats.md).
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

#include "app/support/files/descriptor.h"

namespace session {

class RecordFile {
 public:
  RecordFile() = default;
  // `bytes` and `records` count what the file already contains.
  RecordFile(files::Descriptor file, std::uint64_t bytes, std::uint64_t records)
      : file_(std::move(file)), written_(bytes), records_(records) {}

  int descriptor() const { return file_.get(); }
  bool is_open() const { return static_cast<bool>(file_); }
  void close() { file_ = {}; }
  // Queues the record for the next write(). Returns false if the file would exceed its limits.
  bool add(std::string_view record);
  // Writes the queued records and returns 0 or errno. After a failure they stay queued, and the
  // file has no partial record.
  int write();
  std::uint64_t waiting_bytes() const { return waiting_.size(); }

 private:
  files::Descriptor file_;
  std::uint64_t written_ = 0;  // valid bytes in the file
  std::uint64_t records_ = 0;  // records written or queued
  std::string waiting_;
};

}  // namespace session
