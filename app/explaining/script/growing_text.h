// The text of a run that goes on by itself: a live run, or a scenario after its last line.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "app/explaining/script/live_text.h"
#include "app/explaining/script/outcome.h"

namespace script {

// The folder in the `disk-images` line of a live run that has booted from databases.
inline constexpr const char* kLiveImagesFolder = "databases";

class GrowingText {
 public:
  // Writes the whole run.
  GrowingText() = default;
  // Continues this scenario. REQUIRES: it has a verdict, and all its lines have run.
  // Of the marks at its end, those in `known` get no line.
  GrowingText(Outcome scenario, std::vector<session::Mark> known);

  // Catches up with the session's active branch for as long as `more` returns true. Returns the
  // text with its lines and marks, if they have changed.
  std::optional<Outcome> follow(const session::Session& session, const std::function<bool()>& more);
  bool has_caught_up() const { return caught_up_; }
  const std::string& problem() const { return rest_.problem(); }
  bool writes_all() const { return !scenario_; }

 private:
  Outcome continued() const;

  std::optional<Outcome> scenario_;
  LiveText rest_{kLiveImagesFolder};
  std::optional<std::uint64_t> version_;  // of `rest_`, when it was last returned
  bool caught_up_ = false;
};

}  // namespace script
