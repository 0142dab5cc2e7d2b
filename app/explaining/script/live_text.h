// Writes the active branch of a session as a scenario, as `replay --scenario` does, with each
// line's place and result. It replays each event of the branch once, so it can follow a running
// window.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "app/explaining/script/run.h"

namespace script {

class LiveText {
 public:
  // `images_folder` goes into the `disk-images` line, if the run booted from databases.
  explicit LiveText(std::string images_folder = "databases");
  // Writes only what follows `start`, without a header, to continue a scenario that ends there. Of
  // the marks at `start`, it leaves out those in `written`.
  static LiveText after(const sim::Position& start, std::vector<session::Mark> written = {});
  LiveText(LiveText&&) noexcept;
  LiveText& operator=(LiveText&&) noexcept;
  ~LiveText();

  // Catches up with the end of the active branch, wherever the session stands, for as long as
  // `more` returns true. An empty `more` never stops it. Returns true if the text is complete. It
  // notices another branch or a changed mark by itself. For another run, use a new LiveText.
  bool follow(const session::Session& session, const std::function<bool()>& more = {});

  const std::string& text() const;
  // The lines and marks of text(). There is no verdict, because a live run does not end.
  const Run& run() const;
  // Gives the lines of the scenario before `start` the answers that have come since.
  void add_answers(std::vector<Line>& earlier) const;
  // Grows whenever text() or run() changes.
  std::uint64_t version() const;
  // Why the text ends before the branch does. Empty if nothing is wrong.
  const std::string& problem() const;

 private:
  struct Parts;
  std::unique_ptr<Parts> parts_;
};

}  // namespace script
