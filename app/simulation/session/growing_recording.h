// Writes the recording to its file while the run is in progress. Even if the program is killed, the
// file covers everything that the program has printed.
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

// Output about the run. It is held back until the recording contains the events that it describes.
struct HeldOutput {
  std::function<bool()> is_due;  // called after each event
  // `problem` says why the recording is incomplete. It is empty if nothing is missing.
  std::function<void(const std::string& problem)> tell;
};

class GrowingRecording : public JournalSink {
 public:
  // Call this before the run starts. Errors: the path cannot be written.
  static Result<std::unique_ptr<GrowingRecording>> begin(const std::string& path,
                                                         HeldOutput output);

  // Call this once the run has started. It puts the growing recording at the path, and keeps any
  // older file under another name until finish(). After an error nothing has changed.
  Status follow(Session& session);
  // Replaces the growing file with the complete recording. If that fails, the older file is
  // restored. Without an older file, as much of the run as possible is kept.
  Status finish(Session& session);

  bool append(std::string_view record, bool urgent) override;
  bool rewrite(const Recording& recording) override;
  bool output_is_due() override { return output_.is_due(); }
  void tell() override;

 private:
  GrowingRecording(std::string path, files::NewFile file, HeldOutput output);
  Status replace(const Recording& recording);
  Status keep_what_was_there(const std::string& target);
  bool put_back(const std::string& target);  // false if the older file stays at `before_`

  std::string path_;
  std::optional<files::NewFile> place_;  // the file that begin() created, until the run starts
  HeldOutput output_;
  RecordFile file_;
  std::string target_;  // empty until the run begins
  std::string before_;  // where the older file is kept; empty if there was none
  std::string problem_;
  bool whole_ = true;  // false once a rewrite of the file has failed
};

}  // namespace session
