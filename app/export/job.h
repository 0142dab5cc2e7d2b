// Runs an export in a child process, so that the window can keep drawing. A browser has no
// processes, and writes slides between its frames.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>

#include "app/export/options.h"
#include "app/simulation/session/child.h"

namespace exporter {

class SlidesExport;

class Job {
 public:
  // Starts writing `path`. A cancelled job leaves no file. Errors: kIo if no process can start.
  static Result<Job> start(const session::Recording& recording, Options options, std::string path);
  // The same for the slides of a playlist or a lesson.
  static Result<Job> start_course(std::string course, Options options, std::string path);
  // Each poll() does a little of the work.
  static Job in_slices(SlidesExport slides, std::string path);

  // Reads the child's reports. Returns true while it runs.
  bool poll();
  std::uint64_t permille() const { return permille_; }
  // REQUIRES: !poll(). Errors: those of write_export().
  const Status& result() const { return result_; }
  const std::string& path() const { return path_; }

 private:
  Job(std::optional<session::Child> child, std::string path)
      : child_(std::move(child)), path_(std::move(path)) {}

  bool do_slice();

  std::optional<session::Child> child_;
  std::shared_ptr<SlidesExport> slides_;  // if there is no child
  std::uint64_t permille_ = 0;
  Status result_ =
      Error{Code::kIo, "the export ended without a word; there may be too little memory"};
  std::string path_;
};

}  // namespace exporter
