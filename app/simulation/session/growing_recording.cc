#include "app/simulation/session/growing_recording.h"

#include <cerrno>

#include "app/support/files/old_text.h"
#include "app/support/os/files.h"

namespace session {
namespace {

constexpr std::uint64_t kMostWaitingBytes = 1 << 16;

}  // namespace

GrowingRecording::GrowingRecording(std::string path, files::NewFile file, HeldOutput output)
    : path_(std::move(path)), place_(std::move(file)), output_(std::move(output)) {}

Result<std::unique_ptr<GrowingRecording>> GrowingRecording::begin(const std::string& path,
                                                                  HeldOutput output) {
  RAFT_TRY_ASSIGN(files::NewFile file, files::NewFile::begin(path));
  return std::unique_ptr<GrowingRecording>(
      new GrowingRecording(path, std::move(file), std::move(output)));
}

Status GrowingRecording::follow(Session& session) {
  session.set_journal(this);
  if (problem_.empty()) return ok();
  session.set_journal(nullptr);
  return Error{Code::kIo, problem_};
}

// Gives the older file at `target` a second name, so that its content survives when the new
// recording replaces it.
Status GrowingRecording::keep_what_was_there(const std::string& target) {
  if (!os::facts_of(target)) return ok();
  // Do not keep an unfinished recording from a killed program. This run replaces it.
  if (const auto old = read_recording(target); old && !old->note.empty()) return ok();
  const std::string name = files::name_for_old(target);
  // If the file system has no hard links, rename the file instead.
  if (const int linked = os::link_file(target, name); linked != 0) {
    if (const int why = linked == EEXIST ? linked : os::rename_file(target, name))
      return files::io_error(path_, "cannot be kept as " + name + " while the run goes on", why);
  }
  before_ = name;
  return ok();
}

Status GrowingRecording::replace(const Recording& recording) {
  const std::string bytes = encode_unfinished(recording);
  RAFT_TRY_ASSIGN(const std::uint64_t records, count_records(bytes));
  if (!place_) {
    RAFT_TRY_ASSIGN(place_, files::NewFile::begin(path_));
  }
  files::NewFile file = *std::exchange(place_, std::nullopt);
  RAFT_TRY(file.write(bytes));
  const std::string target = file.target();
  if (target_.empty()) RAFT_TRY(keep_what_was_there(target));
  auto descriptor = file.place_and_keep_open();
  if (!descriptor) {
    if (target_.empty()) (void)put_back(target);
    return descriptor.error();
  }
  target_ = target;
  file_ = RecordFile(*std::move(descriptor), bytes.size(), records);
  return ok();
}

bool GrowingRecording::put_back(const std::string& target) {
  if (before_.empty()) return true;
  const bool back = os::rename_file(before_, target) == 0;
  // If both names are links to the same file, rename() leaves both, so remove the spare one.
  if (back) os::remove_file(before_);
  return back;
}

bool GrowingRecording::rewrite(const Recording& recording) {
  if (!whole_) return false;
  const Status replaced = replace(recording);
  whole_ = replaced.has_value();
  problem_ = whole_ ? "" : replaced.error().message;
  return whole_;
}

bool GrowingRecording::append(std::string_view record, bool) {
  if (!file_.add(record)) return false;
  if (file_.waiting_bytes() > kMostWaitingBytes) (void)file_.write();
  return true;
}

void GrowingRecording::tell() {
  if (whole_) {
    const int failed = file_.write();
    problem_ = failed == 0 ? "" : path_ + ": cannot be written: " + os::error_text(failed);
  }
  output_.tell(problem_);
}

Status GrowingRecording::finish(Session& session) {
  session.set_journal(nullptr);
  const Recording recording = session.recording();
  // The file may have other hard links, which must stay.
  const bool has_names =
      !before_.empty() && os::facts_of(before_).value_or(os::FileFacts{}).names > 1;
  if (has_names && put_back(target_)) {
    file_.close();
    return write_recording(path_, recording);
  }
  Status written = write_recording(path_, recording);
  // If there is no room for a second copy, complete the growing file instead.
  const bool no_room = !written && written.error().code == Code::kIo;
  if (no_room && whole_ && !target_.empty()) {
    const std::string end = encode_end(recording);
    if (file_.write() == 0 && file_.add(end) && file_.write() == 0) written = ok();
  }
  file_.close();
  if (before_.empty()) {
    if (written || target_.empty()) return written;
    return Error{written.error().code,
                 written.error().message + "; it holds the beginning of the run"};
  }
  if (written) os::remove_file(before_);
  if (written || put_back(target_)) return written;
  return Error{written.error().code,
               written.error().message + "; what was there before is " + before_};
}

}  // namespace session
