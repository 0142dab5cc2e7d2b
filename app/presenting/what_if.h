// "What if…": the switches that change the world, break a rule of Raft, or choose another kind of
// it. One table decides the sheet's rows, their state, their commands and the badges.
#pragma once

#include <functional>
#include <optional>
#include <string_view>

#include "app/pictures/class_picture/what_if_sheet.h"
#include "app/teaching/lesson/attempt.h"

namespace presenting {

// The names of the sheet's buttons begin with this.
inline constexpr std::string_view kSheetPrefix = "what-if.";
inline constexpr std::string_view kResetButton = "what-if.reset";
// It needs a new run, so WhatIf::press() refuses it.
inline constexpr std::string_view kDialectButton = "what-if.figure-2";
inline constexpr std::string_view kCloseSheetButton = "what-if.close";

picture::Sheet what_if_sheet(const sim::ClusterView& view, bool can_reset);
// The dialect that kDialectButton leads to.
raft::Dialect other_dialect(const sim::ClusterView& view);
// The words of the red badge and of the grey one, which also names the dialect figure-2. Each is
// empty if there is nothing to say.
words::Phrase rules_off_words(const sim::ClusterView& view);
words::Phrase changes_words(const sim::ClusterView& view);
// Draws both at the top right of an exported picture that is no class picture.
void draw_badges_of(const scene::Pen& pen, const sim::ClusterView& view, const scene::Box& box);

// Presses the buttons of the sheet. It remembers where the run stood before the first press.
class WhatIf {
 public:
  using Act = std::function<Status(const sim::Command&)>;
  // Gives the commands of a row's button on a branch. If time `stands` just after a decision, a
  // switch changes before that decision, and the run plays on to the same moment. `act` runs a
  // command. After an error, the run is where it was.
  Status press(session::Session& session, std::string_view button, bool stands, const Act& act);
  // True if the active branch comes from a press().
  static bool can_reset(const session::Session& session);
  // Returns to the run without the switches. The branch with them stays.
  Status reset(session::Session& session) const;

 private:
  lesson::Moment origin_;
  std::optional<session::Fork> first_fork_;  // tells the run of `origin_` from others
};

}  // namespace presenting
