// Keeps the databases of the user's run in a folder, and reports on it in UiState::kept. Only
// finish() and before_boot() wait for the disk.
#pragma once

#include <chrono>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "app/simulation/session/folder_keeper.h"

namespace ui {

struct UiState;

class Keeping {
 public:
  explicit Keeping(UiState& state) : state_(state) {}

  // Opens the dialog.
  void ask();
  // Begins with the next pulse(). `replace` answers the question about other databases there.
  void keep(const std::string& folder, bool replace = false);
  // Call once per frame. While time passes, it writes at most twice a second.
  void pulse(const session::Session& run, bool time_passes);
  // True while further calls of pulse() have something to do or report.
  bool busy() const { return busy_; }
  // True if the folder has changed while the window was idle, so that pulse() is due.
  bool has_news() const;
  // Writes the end of the run for the last time.
  void stop(const session::Session& run);
  // The same before another run takes its place. That one must ask before it replaces them.
  void leave(const session::Session& run);
  // Like stop(), but waits. Returns why a folder is not up to date, or an empty text.
  std::string finish(const session::Session& run);

  // Databases that the run may replace without a question.
  struct Own {
    std::string folder;
    session::FolderContents contents{};
  };
  // Stops keeping this folder, so that a run can boot from it. Give the result to adopt() then.
  Own before_boot(const session::Session& run, const std::string& folder);
  void adopt(Own own);

  // See FolderWriter::BeforeStep. It applies to folders that are kept from now on.
  void watch_steps(session::FolderWriter::BeforeStep step) { before_step_ = std::move(step); }

 private:
  void hear_keeper();
  void begin_showing();
  std::string hear_ended();

  UiState& state_;
  std::unique_ptr<session::FolderKeeper> keeper_;
  std::vector<std::unique_ptr<session::FolderKeeper>> ending_;
  std::string wanted_;  // it waits for `ending_`, which may hold its lock
  bool replaces_ = false, busy_ = false;
  std::size_t restored_ = 0;  // as last reported
  Own own_, asked_about_;
  std::chrono::steady_clock::time_point followed_;
  session::FolderWriter::BeforeStep before_step_;
};

}  // namespace ui
