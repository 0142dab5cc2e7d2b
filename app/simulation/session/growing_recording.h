// The recording of a run at the place that somebody has named for it, while the run goes on:
// however the program ends, what it has told by then opens from there.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "app/simulation/session/record_file.h"
#include "app/simulation/session/record_log.h"
#include "app/simulation/session/session.h"
#include "app/support/files/new_file.h"

namespace session {

// What is told of the run meanwhile. It is held back until the recording has what it speaks of.
struct Telling {
  std::function<bool()> is_due;  // asked behind each event
  // `problem`: why the recording lacks something; empty: it has all.
  std::function<void(const std::string& problem)> tell;
};

class GrowingRecording : public JournalSink {
 public:
  // Before there is a run. Errors: nothing can be written there.
  static Result<std::unique_ptr<GrowingRecording>> begin(const std::string& path, Telling telling);

  // The run has begun: from now on its recording lies at the path. What was there is kept beside it
  // until finish(), so that it outlives a program that is killed. Errors: nothing has changed.
  Status follow(Session& session);
  // The whole recording takes the place of the growing one. Errors: it could not be written; what
  // was there before is there again, else as much of the run as could be kept.
  Status finish(Session& session);

  bool append(std::string_view record, bool urgent) override;
  bool rewrite(const Recording& recording) override;
  bool is_to_tell() override { return telling_.is_due(); }
  void tell() override;

 private:
  GrowingRecording(std::string path, files::NewFile file, Telling telling);
  Status replace(const Recording& recording);
  Status keep_what_was_there(const std::string& target);
  bool put_back(const std::string& target);  // false: it lies where it was kept

  std::string path_;
  std::optional<files::NewFile> place_;  // until the run begins
  Telling telling_;
  RecordFile file_;
  std::string target_;  // empty: the run has not begun
  std::string before_;  // where that lies which was there; empty: nothing was
  std::string problem_;
  bool whole_ = true;  // false: something will always be missing in the file
};

}  // namespace session
