// The private state of a Session. Only the files that implement Session include this.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "app/simulation/session/fact_window.h"
#include "app/simulation/session/history_follower.h"
#include "app/simulation/session/milestones.h"
#include "app/simulation/session/session.h"
#include "app/simulation/session/timeline.h"
#include "app/simulation/session/trail.h"
#include "app/simulation/session/walk.h"

namespace session {

// Returns the decisions of event 0.
decisions::Segment decisions_at_boot(const sim::Cluster& booted);

// The destination of a seek. The seek stops as soon as Seek::arrived() is true.
struct Goal {
  enum class Kind : std::uint8_t { kPosition, kEvent, kTick };
  Kind kind = Kind::kPosition;
  sim::Position at;  // kEvent uses only `at.events`, and kTick only `at.at`
};

// A Seek replays from a checkpoint to a goal. It works on its own copy of the cluster, so the
// session stays at its position meanwhile.
struct Seek : sim::FactSink {
  Seek(Walk on_the_way, Goal to, MilestoneFinder& found);
  void on_fact(const sim::Fact& fact) override;
  bool arrived() const;
  // Runs one event, or only moves the clock. Returns false if the run differs from the recording.
  bool go_on();

  Walk walk;
  Goal goal;
  MilestoneFinder* finder;   // collects the milestones of the branch being replayed
  FactWindow facts;          // the facts since the checkpoint
  bool facts_join = false;   // these facts continue the session's facts without a gap
  std::uint64_t begun = 0;   // the checkpoint's event count
  std::size_t reported = 0;  // how many violations `finder` has seen
  bool records = false;      // `finder` gets the decisions of the events that it has not seen
  bool back = false;         // the seek goes backwards, so it saves extra checkpoints
};

struct BranchMark {
  std::string branch;
  Mark mark;
};
// A bookmark or note was added, changed or removed.
struct MarkChange {
  std::optional<BranchMark> before, after;
  std::size_t later_commands = 0;  // undo() takes these back first
};

inline const World& current_world(const Session& session);
inline auto& state_of(const Session& session);

struct Session::State : sim::FactSink {
  State(DiskImages images, sim::Cluster booted);
  // Stands at a copy of `world` on the active branch. It has no milestones and no facts yet.
  State(Recording recording, const World& world);

  // Lets this folder's free functions reach the state, and the world at the session's position.
  static State& of(const Session& session) { return *session.state_; }
  friend auto& state_of(const Session& session) { return of(session); }
  friend const World& current_world(const Session& session) { return of(session).walk->world(); }

  void on_fact(const sim::Fact& fact) override;
  // Handles the results of the last event, and takes a checkpoint if one is due.
  void after_event();
  bool step();
  void run_until(sim::Instant at);
  Status act(const sim::Command& command);

  // False if the nodes run a user's program that the user has not allowed to start.
  bool may_go_on() const;
  // Returns how far time can pass without that program.
  sim::Position end_of_answers() const;
  // Returns the first command of the course from this position on, or null.
  const RecordedCommand* next_of_course(const sim::Position& at) const;
  std::shared_ptr<const Recording> course;

  // Checkpoints do not work if the databases are plain files.
  bool can_go_back() const { return log.get().config.disk_directory.empty(); }
  // --- Seeking (session_seek.cc)
  Result<Goal> goal_of(const Line& line, const Target& target) const;
  Status begin_seek(const Line& line, const Target& target);
  // Starts a replay of `line` on a copy of the checkpoint `from`.
  Walk walk_from(const Line& line, const World& from);
  void finish_seek();
  // Replays the past for the facts that a seek has skipped. So the facts of a moment are the same,
  // however the session got there.
  void recall_facts();
  // Replays a short piece of what further steps back will need, and keeps its end in the trail.
  void extend_trail();
  // Stores the position and digest as the branch's end, before the session moves away from it.
  void leave_tip();

  // --- Decisions (session_decisions.cc)
  // Plays these events of the active branch again on a copy, and returns their decisions.
  decisions::Segment replay_decisions(decisions::Span events);
  // Lets the session's own world report its facts and decisions.
  void listen_to_world();

  // --- Branches (session_branches.cc)
  // Checks that a recording can hold one more branch.
  Status check_room_for_branch() const;
  void fork_here(std::string name);
  void unfork(std::size_t before);  // `before` is the branch that was active
  std::string free_name() const;
  // --- Copies (savepoint.cc)
  // Returns a session on `recording` that stands at `world`, and shares these checkpoints.
  Session copy_at(Recording recording, const World& world) const;
  // Continues on the active branch with a copy of `world`.
  void stand_at(const World& world);
  // --- Bookmarks and notes (session_marks.cc)
  // Makes the change, and keeps it for undo().
  void change_mark(MarkChange change);
  void replace_mark(const std::optional<BranchMark>& old, const std::optional<BranchMark>& now);
  BranchMark on_its_branch(Mark mark) const;
  // True if the newest thing to undo is a change of a mark that the active branch shows.
  bool undoes_mark() const;
  void undo_mark();
  Line line(std::size_t branch) const { return {log.get(), branch}; }
  MilestoneFinder& finder_of(const Line& line);
  MilestoneFinder& finder() { return finders.at(log.get().active); }

  // Records a linearizability violation for this answer, unless there already is one.
  void report_unexplained(const check::Operation& operation);

  std::vector<check::Operation> held_at_boot;
  std::optional<HistoryFollower> history;  // set by the first follow_history()
  RecordLog log;
  Timeline timeline;
  Trail trail;
  std::map<std::size_t, MilestoneFinder> finders;  // for each branch that has been active
  std::optional<Walk> walk;                        // always set
  std::unique_ptr<Seek> seek;
  std::uint64_t asked_for_checkpoint = 0;  // the event count when a checkpoint was last considered
  std::uint64_t weighed_at = 0, lasting_bytes = 0;  // the event and result of the last estimate
  std::size_t violations_reported = 0;
  std::optional<sim::ClusterView> view;  // the cached view of the current state
  FactWindow facts;
  bool keeps_facts = true;
  Listener* listener = nullptr;
  std::vector<scenario::Predicate> breakpoints;
  struct Place {
    std::string branch;
    sim::Position at;
    std::optional<MarkChange> change{};  // set if undo() took this back, and did not move
  };
  std::vector<MarkChange> mark_changes;  // newest last
  std::vector<Place> undone;             // the places that redo() returns to, newest last
  std::string undo_branch;               // the branch that the last undo() made, if any
};

}  // namespace session
