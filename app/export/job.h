// Runs an export in a child process, so that the window can keep drawing.
#pragma once

#include <cstdint>
#include <string>

#include "app/export/options.h"
#include "app/simulation/session/child.h"

namespace exporter {

class Job {
 public:
  // Starts writing `path`. A cancelled job leaves no file. Errors: kIo if no process can start.
  static Result<Job> start(const session::Recording& recording, Options options, std::string path);

  // Reads the child's reports. Returns true while it runs.
  bool poll();
  std::uint64_t permille() const { return permille_; }
  // REQUIRES: !poll(). Errors: those of write_export().
  const Status& result() const { return result_; }
  const std::string& path() const { return path_; }

 private:
  Job(session::Child child, std::string path) : child_(std::move(child)), path_(std::move(path)) {}

  session::Child child_;
  std::uint64_t permille_ = 0;
  Status result_ =
      Error{Code::kIo, "the export ended without a word; there may be too little memory"};
  std::string path_;
};

}  // namespace exporter
