// A lecturer who presses the buttons of the class picture. The clock is simulated.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "app/presenting/controls.h"
#include "app/presenting/idle_skip.h"
#include "app/presenting/lecture.h"
#include "app/presenting/play_pace.h"

namespace claims {

// For so many seconds after a command, Play skips no time.
inline constexpr double kUnskipped = 5;

struct Lecturer {
  void open_playlist(const std::string& name);
  void open_run(const session::Recording& recording, const session::Target& at = session::AtEnd{});
  // Goes to the next press. Returns false after the last one.
  bool turn();

  // A button of More counts as two clicks. Returns false if it is missing or disabled.
  bool press(const std::string& button);
  void click(raft::NodeId node);
  void frame(double seconds);
  // Lets frames pass until `done` holds. Returns false if that takes longer than `seconds`.
  // The time that Play adds for reading does not count.
  bool wait(double seconds, const std::function<bool()>& done);
  bool reads_within(double seconds, const std::string& words);
  // Presses "What happens next". Returns false unless it ends within two seconds.
  bool what_happens_next();

  presenting::Controls::Context context() {
    return {venue, lecture ? &*lecture : nullptr, playing};
  }
  session::Session& run() { return *venue.session(); }
  const sim::NodeView& node(std::uint64_t id) { return *run().view().node({id}); }
  std::string words() const;  // the headline and its sentences

  presenting::OwnVenue venue;
  std::optional<presenting::Lecture> lecture;
  presenting::Controls controls;
  presenting::Sight sight;
  bool playing = false;
  int clicks = 0;
  std::string transcript;  // the buttons, and each headline with its first sentences

 private:
  presenting::IdleSkip skip_;
  presenting::PlayPace pace_;
  presenting::Stage stage_;
  presenting::LiveSight live_;
};

}  // namespace claims
