// A lecture, which behaves like slides. Its place is a scene and a press. The lecturer can leave
// that script at any time, and play freely on a branch. The window and `raftarium room` both use
// it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "app/presenting/movement.h"
#include "app/presenting/scene_script.h"
#include "app/teaching/lesson/walkthrough.h"

namespace presenting {

class Lecture {
 public:
  struct Place {
    std::size_t scene = 0, press = 0;
    auto operator<=>(const Place&) const = default;
  };

  // The venue must outlive the lecture. Errors: those of open_scene().
  static Result<Lecture> begin(lesson::Playlist playlist, Venue& venue);
  // A lecture of one scene, at the step that `walk` shows. The venue keeps the lesson's session,
  // and the script gets a branch of it.
  static Result<Lecture> begin(const lesson::Walkthrough& walk, Venue& venue);

  const lesson::Playlist& playlist() const { return playlist_; }
  const Place& place() const { return place_; }
  const SceneScript& script() const { return script_; }
  const Press& press() const { return script_.presses[place_.press]; }
  // The branch of the venue's session that has the script's run.
  const std::string& branch() const { return branch_; }
  const std::vector<std::string>& names() const;  // see lesson::Lesson::names
  // True if anything has taken the run away from the script.
  bool improvises() const;

  // True while the run has a mistake that the script has not revealed yet.
  bool hides_mistakes() const;

  // The questions that the lecture has gone past. Their votes stay closed.
  const std::set<Place>& passed() const { return passed_; }
  void note_passed(Place question) { passed_.insert(question); }

  // --- The lecturer's keys and clicks. A scene that cannot be opened leaves the place as it was.
  // With `moves`, the run then plays to the next press. In free play, it returns to the script.
  // During a motion, it only ends that, so that the class does not miss where it leads.
  Status next(bool moves);
  // Takes back one press, or one action of free play.
  Status back();
  // A press beyond the scene's end means its last one. Its questions are asked anew from there on.
  Status go_to(Place place);
  // Goes to the first press of a step of this scene, or of the next step that it shows.
  Status go_to_step(std::size_t step);
  // Goes to the first press of the present step, or of a scene that has no steps.
  Status step_from_start();
  // Continues with a playlist that has the same scenes, such as a translation.
  Status retell(lesson::Playlist playlist);
  // Call before a command, or before time begins to pass freely.
  Status before_action();
  // Calls before_action() and `action`. Then back() takes all its commands back together.
  Status as_one_action(const std::function<Status()>& action);
  // Leaves the script for a cluster without faults. In a playlist, that is a new run of five nodes.
  Status start_healthy();
  // Leaves the script for such a run in this dialect. REQUIRES: !borrows_run().
  Status start_anew(raft::Dialect dialect);
  bool borrows_run() const { return borrows_run_; }
  // Ends the motion at once.
  void arrive();

  // --- Each frame
  void pass(double seconds);
  bool moving() const { return motion_.has_value(); }
  struct Pacing {
    double seconds = 0, ticks_per_second = 0;  // see FreePlay::Setting
    bool game = false;                         // the phones call the nodes n1, n2 and so on
  };
  Sight show(const Pacing& pacing);
  // REQUIRES: the run has not moved since show().
  const Stage& stage() const { return stage_; }
  // True after the first show() of a violation in free play. A front end then stops time.
  bool meets_violation() const { return live_ && live_->play().meets_violation(); }
  // Changes when the next picture must stand at once, without a glide.
  std::uint64_t jumps() const { return jumps_; }
  Board board() const;

  // --- For the lecturer's screen
  struct Upcoming {
    const Sight* sight = nullptr;  // null at the end, or if the next scene cannot be opened
    bool answers = false;
    std::string button{}, remark{};
  };
  // What the next press does. The result is valid until the place changes. If the lecture is
  // `covered`, as by a room's code, the press only puts that away.
  Upcoming upcoming(bool covered = false);
  // True if the class has seen the scene's end, and not only that.
  bool has_shown(std::size_t scene) const { return shown_.contains(scene); }
  // The latest headlines of free play, oldest first.
  std::vector<std::string> since_leaving() const;
  // Returns the minutes that are left for this scene, `seconds` after the lecture has begun.
  std::uint64_t minutes_left(std::uint64_t seconds) const;
  // "on time", how far ahead the lecture is, or how late and what could be left out.
  std::string timing(std::uint64_t seconds) const;

 private:
  Lecture(lesson::Playlist playlist, Venue& venue)
      : playlist_(std::move(playlist)), venue_(&venue) {}
  lesson::Moment here() const;
  Result<OpenedScene> read(std::size_t scene) const;
  Status open(Place place);
  Status play_on_branch();
  Status move_run(const std::string& branch, const session::Target& target);
  Status stand_at(std::size_t press);
  Status play_to(std::size_t press);
  void note_arrival();
  bool owns_run() const;
  void begin_free_play();
  void show_stage(const lesson::Covers& covers);
  Sight show_live(const Pacing& pacing);
  std::uint64_t planned_seconds() const;

  lesson::Playlist playlist_;
  Venue* venue_;
  bool borrows_run_ = false;  // it has begun with an open lesson
  Place place_;
  SceneScript script_;
  std::optional<Result<OpenedScene>> ahead_;  // the next scene, once upcoming() has needed it
  std::uint64_t run_ = 0, jumps_ = 0;
  std::string branch_;
  lesson::Moment left_at_;  // where the script has left the run
  std::optional<Movement> motion_;
  std::set<Place> passed_;
  std::set<std::size_t> begun_, shown_;  // scenes
  Stage stage_;
  // --- Free play
  std::optional<LiveSight> live_;
  std::optional<std::uint64_t> healthy_run_;  // Venue::runs() after start_healthy()
  std::vector<lesson::Moment> before_actions_;
  std::vector<std::pair<std::uint64_t, std::string>> headlines_;  // with their events
};

// Returns what a list of scenes calls this one. A spoken scene's title may be a whole sentence.
std::string short_title(const lesson::Playlist& playlist, std::size_t scene);

}  // namespace presenting
