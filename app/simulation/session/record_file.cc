#include "app/simulation/session/record_file.h"

#include "app/simulation/session/recording.h"
#include "app/simulation/session/records.h"
#include "app/support/os/files.h"

namespace session {

bool RecordFile::add(std::string_view record) {
  const bool too_long = written_ + waiting_.size() + record.size() > kMaxFileBytes;
  if (too_long || records_ >= kMaxRecords) return false;
  ++records_;
  waiting_ += record;
  return true;
}

int RecordFile::write() {
  if (waiting_.empty()) return 0;
  if (const int failure = os::seek_to(file_.get(), written_)) return failure;
  const int failed = files::write_all(file_.get(), waiting_);
  if (failed != 0) {
    // Remove a partial record, because nothing after it could be read.
    os::cut_to(file_.get(), written_);
    return failed;
  }
  written_ += waiting_.size();
  waiting_.clear();
  return 0;
}

}  // namespace session
