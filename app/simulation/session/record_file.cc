#include "app/simulation/session/record_file.h"

#include <unistd.h>

#include <cerrno>
#include <utility>

#include "app/simulation/session/records.h"

namespace session {

std::string encode_unfinished(const Recording& recording) {
  std::string bytes = encode_beginning(recording);
  for (std::size_t i = 0; i < recording.branches(); ++i) {
    bytes += encode_branch(recording, i);
    const Branch& branch = recording.branch(i);
    const sim::Position end = end_position(branch);
    if (end.events > 0) bytes += encode_reached(end);
  }
  // The last branch named in the file is the active one.
  return bytes + encode_branch_begin(recording, recording.active);
}

int write_at(int file, std::string_view bytes, std::uint64_t offset) {
  while (!bytes.empty()) {
    const ssize_t done = ::pwrite(file, bytes.data(), bytes.size(), static_cast<off_t>(offset));
    if (done < 0 && errno == EINTR) continue;
    if (done < 0) return errno;
    bytes.remove_prefix(static_cast<std::size_t>(done));
    offset += static_cast<std::uint64_t>(done);
  }
  return 0;
}

RecordFile::RecordFile(int descriptor, std::uint64_t bytes, std::uint64_t records)
    : descriptor_(descriptor), written_(bytes), records_(records) {}

RecordFile::~RecordFile() { close(); }

RecordFile::RecordFile(RecordFile&& other) noexcept { *this = std::move(other); }

RecordFile& RecordFile::operator=(RecordFile&& other) noexcept {
  std::swap(descriptor_, other.descriptor_);
  std::swap(written_, other.written_);
  std::swap(records_, other.records_);
  std::swap(waiting_, other.waiting_);
  return *this;
}

void RecordFile::close() {
  if (descriptor_ >= 0) ::close(std::exchange(descriptor_, -1));
}

bool RecordFile::add(std::string_view record) {
  const bool too_long = written_ + waiting_.size() + record.size() > kMaxFileBytes;
  if (too_long || records_ >= kMaxRecords) return false;
  ++records_;
  waiting_ += record;
  return true;
}

int RecordFile::write() {
  if (waiting_.empty()) return 0;
  const int failed = write_at(descriptor_, waiting_, written_);
  if (failed != 0) {
    // Remove a partial record, because nothing after it could be read.
    (void)::ftruncate(descriptor_, static_cast<off_t>(written_));
    return failed;
  }
  written_ += waiting_.size();
  waiting_.clear();
  return 0;
}

}  // namespace session
