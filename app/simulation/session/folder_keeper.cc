#include "app/simulation/session/folder_keeper.h"

#include <chrono>
#include <condition_variable>
#include <mutex>
#include <optional>
#include <thread>
#include <utility>
#include <vector>

#include "app/simulation/session/run_end.h"
#include "app/simulation/session/stored_set.h"
#include "app/support/files/file_stamp.h"
#include "app/support/os/system.h"

namespace session {
namespace {

std::vector<files::FileStamp> stamps_of_folder(const std::string& folder) {
  std::vector<files::FileStamp> stamps;
  for (std::size_t place = 0; place < FolderContents().size(); ++place)
    stamps.push_back(files::stamp_of_file(path_in_folder(folder, place)));
  return stamps;
}

}  // namespace

struct FolderKeeper::Parts {
  // These two run in the thread. keep() returns the last stage.
  Stage keep(const FolderContents& replaceable, const FolderWriter::BeforeStep& before_step);
  void write_until_end(FolderWriter& writer, std::unique_lock<std::mutex>& lock);

  std::string folder;
  // Only the simulation's thread uses these.
  RunEnd run_end;
  StoredSetCopier copier;
  std::optional<EndMark> followed;
  std::thread thread;
  // The mutex guards the rest. Nobody holds it while waiting for the disk.
  std::mutex mutex;
  std::condition_variable changed;
  Report report;
  StoredSet newest;
  bool ends = false;
};

FolderKeeper::Stage FolderKeeper::Parts::keep(const FolderContents& replaceable,
                                              const FolderWriter::BeforeStep& before_step) {
  Result<FolderWriter> writer = FolderWriter::open(folder, before_step);
  std::unique_lock lock(mutex);
  if (!writer) {
    report.problem = writer.error().code == Code::kUnavailable
                         ? words::phrase(
                               "Another window or run uses this folder. Close it, or "
                               "choose another folder.")
                         : words::Phrase::as_is(writer.error().message);
    return Stage::kRefused;
  }
  report.contents = writer->contents();
  if (report.contents != FolderContents{} && report.contents != replaceable)
    return Stage::kOccupied;
  report.stage = Stage::kKeeping;
  write_until_end(*writer, lock);
  return Stage::kEnded;
}

void FolderKeeper::Parts::write_until_end(FolderWriter& writer,
                                          std::unique_lock<std::mutex>& lock) {
  constexpr std::chrono::milliseconds kRetryAfter{500}, kLookAfter{1000};
  std::vector<files::FileStamp> seen;
  for (bool last = false; !last;) {
    changed.wait_for(lock, kLookAfter, [this] { return ends || report.writing; });
    last = ends;
    if (!report.has_set) continue;
    const bool due = last || report.writing;
    const StoredSet set = newest;
    lock.unlock();
    const std::vector<files::FileStamp> stamps = stamps_of_folder(folder);
    const bool touched = std::exchange(seen, stamps) != stamps;
    const FolderWriter::Problem problem =
        due || touched ? writer.write(images_of(set), last) : std::nullopt;
    lock.lock();
    report.problem = problem.value_or(words::Phrase());
    report.contents = writer.contents();
    report.restored = writer.restored();
    report.writing = problem || set != newest;
    if (problem) changed.wait_for(lock, kRetryAfter, [this] { return ends; });
  }
}

FolderKeeper::FolderKeeper(const std::string& folder, const FolderContents& replaceable,
                           FolderWriter::BeforeStep before_step)
    : parts_(std::make_unique<Parts>()) {
  parts_->folder = folder;
  if constexpr (os::kWebAssembly) {
    parts_->report.stage = Stage::kRefused;
    parts_->report.problem = words::phrase("A browser cannot keep a folder");
  } else {
    parts_->thread = std::thread([&parts = *parts_, replaceable, step = std::move(before_step)] {
      const Stage last = parts.keep(replaceable, step);
      const std::lock_guard lock(parts.mutex);
      parts.report.stage = last;
    });
  }
}

FolderKeeper::~FolderKeeper() { wait(); }

FolderKeeper::Report FolderKeeper::report() const {
  const std::lock_guard lock(parts_->mutex);
  return parts_->report;
}

const std::string& FolderKeeper::folder() const { return parts_->folder; }

bool FolderKeeper::has_followed(const Session& session) const {
  return parts_->followed == end_mark_of(session);
}

void FolderKeeper::follow(const Session& session, std::uint64_t events) {
  if (has_followed(session)) return;
  Parts& parts = *parts_;
  const Result<const sim::Cluster*> cluster = parts.run_end.find(session, events);
  if (cluster && *cluster == nullptr) return;
  parts.followed = end_mark_of(session);
  words::Phrase unsound = cluster ? parts.copier.copy(**cluster)
                                  : words::phrase("The run cannot be replayed to its end.");
  const std::lock_guard lock(parts.mutex);
  parts.report.unsound = std::move(unsound);
  if (parts.newest == parts.copier.set()) return;
  parts.newest = parts.copier.set();
  parts.report.writing = parts.report.has_set = true;
  parts.changed.notify_one();
}

void FolderKeeper::end() {
  const std::lock_guard lock(parts_->mutex);
  parts_->ends = true;
  parts_->changed.notify_one();
}

void FolderKeeper::wait() {
  end();
  if (parts_->thread.joinable()) parts_->thread.join();
}

}  // namespace session
