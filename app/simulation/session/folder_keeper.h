// Keeps a folder's databases equal to what the simulated disks have stored at the end of a run. A
// thread of its own does all that touches the real disk. It also looks at the files while the run
// rests, and at its end.
#pragma once

#include <cstdint>
#include <memory>
#include <string>

#include "app/simulation/session/folder_writer.h"
#include "app/simulation/session/session.h"
#include "app/support/words/phrase.h"

namespace session {

class FolderKeeper {
 public:
  // If the folder has databases, it is kept only if they are the `replaceable` ones.
  FolderKeeper(const std::string& folder, const FolderContents& replaceable,
               FolderWriter::BeforeStep before_step = {});
  ~FolderKeeper();  // see wait()
  FolderKeeper(const FolderKeeper&) = delete;
  FolderKeeper& operator=(const FolderKeeper&) = delete;

  enum class Stage : std::uint8_t {
    kOpening,
    kKeeping,
    // In the following stages, the folder's lock is free again.
    kRefused,   // the folder cannot be used
    kOccupied,  // it has other databases
    kEnded
  };
  struct Report {
    Stage stage = Stage::kOpening;
    bool writing = false;     // a set is not yet in the folder
    bool has_set = false;     // this keeper has had a sound set to write
    words::Phrase problem{};  // of the real disk; the thread tries again
    words::Phrase unsound{};  // why the run's newest set is withheld
    FolderContents contents{};
    std::size_t restored = 0;  // see FolderWriter::restored()
  };
  Report report() const;
  const std::string& folder() const;

  // Hands the end of the run to the thread. If the session has not been there, this replays up to
  // `events` events, and may need more calls. REQUIRES: always the same run, on simulated disks.
  void follow(const Session& session, std::uint64_t events = UINT64_MAX);
  bool has_followed(const Session& session) const;

  // Lets the thread end after it has tried to write the newest set.
  void end();
  // The same, and waits for it.
  void wait();

 private:
  struct Parts;
  std::unique_ptr<Parts> parts_;
};

}  // namespace session
