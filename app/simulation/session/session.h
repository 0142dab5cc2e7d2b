// A Session is a run in progress. It owns the cluster and records everything that is done to it.
// The window, the console, the scenario runner and replays all act through it.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "app/simulation/checks/linearizability.h"
#include "app/simulation/checks/violation.h"
#include "app/simulation/cluster/cluster.h"
#include "app/simulation/scenario/statement.h"
#include "app/simulation/session/recording.h"
#include "raft/result.h"

namespace analysis {
enum class Repair : std::uint8_t;
}

namespace decisions {
class Reader;
struct Decision;
struct Segment;
}  // namespace decisions

namespace session {

// A session keeps this many of the latest facts before its current position.
inline constexpr std::size_t kFactWindow = 20000;

// The window and the browser keep a run within this much memory.
inline constexpr std::uint64_t kMemoryBudget = std::uint64_t{1} << 30U;

enum class MilestoneKind : std::uint8_t {
  kTerm,      // `term` is higher than all earlier terms
  kElection,  // `node` became a candidate in `term`
  kLeader,    // `node` became leader of `term`
  kStepDown,  // `node` stepped down to follower in `term`
  kCrash,
  kRestart,
  kPause,
  kResume,
  kHalt,
  kCut,    // the commands `partition`, `links only` and `cut`
  kHeal,   // the commands `heal` and `mend`
  kWrite,  // put, delete, cas or append; `text` is the command
  kBookmark,
  kViolation,          // `text` names the violated property
  kDifference,         // the user's program on `node` broke a Raft rule for the first time
  kOverwrite,          // `node` overwrote its entries from `index` on
  kFirstCommit,        // a leader's first commit in `term`
  kCompaction,         // `node` was the first to compact its log through `index`
  kSnapshotSent,       // `node` began to send `peer` a snapshot through `index`
  kSnapshotInstalled,  // `node` replaced its log with a snapshot through `index`
  kRetry,    // a client repeated a request that `node` had not answered; `text` names the client
  kMembers,  // `node` was the first to apply the change at `index`, and has these `members`
  kRefusal,  // `node` was the first to make this `decision`
};

// True for the turning points of a run. previous() and next() look for these when they are given
// Landmark::kMoment.
bool is_moment(MilestoneKind kind);

// A notable event, which the window marks on its tape (the time axis).
struct Milestone {
  MilestoneKind kind = MilestoneKind::kTerm;
  sim::Position at;
  sim::NodeId node;  // 0: none
  raft::Term term;
  std::string text;
  std::shared_ptr<const kv::Difference> difference{};
  sim::NodeId peer{};
  raft::Index index{};
  analysis::Repair repair{};  // what a kHeal has done
  std::shared_ptr<const raft::ConfState> members{};
  std::shared_ptr<const decisions::Decision> decision{};
};

// Observes a run, for narration and progress. It must not call back into the session.
class Listener {
 public:
  virtual ~Listener() = default;
  virtual void on_fact(const sim::Fact& fact) = 0;
  // Takes the place of on_fact() if the fact begins or ends this request.
  virtual void on_request(const sim::Fact& fact, const sim::RequestView& /*request*/) {
    on_fact(fact);
  }
  // Called before and after a statement. In between, on_fact() receives the statement's facts.
  // `done` is true if it succeeded.
  virtual void on_begin(const scenario::Statement& statement, const sim::Position& at) = 0;
  virtual void on_done(const scenario::Statement& statement, const sim::Position& at,
                       bool done) = 0;
  // Called after each event that has decisions, and after on_fact() for its facts.
  virtual void on_decisions(const decisions::Segment& /*of_event*/) {}
  // Called when a violation is found. A linearizability violation may be reported late.
  virtual void on_violation(const check::Violation&) {}
};

// Returns a text such as "election-safety at tick 12.5, event 200: n1 and n3 lead term 4".
words::Phrase violation_words(const check::Violation& violation);
std::string violation_text(const check::Violation& violation);  // in English

// The targets at which a replay can stop.
struct AtTick {
  sim::Instant at;  // after all earlier events, and before any command at this instant
};
struct AtEvent {
  std::uint64_t event = 0;  // just after that world event
};
struct AtBookmark {
  std::string text;
};
struct AtPosition {
  sim::Position at;
};
struct AtEnd {};
using Target = std::variant<AtEnd, AtTick, AtEvent, AtBookmark, AtPosition>;
// Parses "tick:12.5", "event:311", "bookmark:TEXT" or "end".
Result<Target> parse_target(std::string_view text);

// A callback that receives the progress in thousandths, and returns false to cancel.
using Progress = std::function<bool(std::uint64_t permille)>;

// The kinds of places that previous() and next() find on the active branch.
enum class Landmark : std::uint8_t {
  kElection,
  kBookmark,
  kMoment,  // turning points: leaders, cuts, crashes, overwritten entries, bookmarks
};

class JournalSink;
struct HistoryKnown;
struct Opened;
struct Printed;

class Session {
 public:
  // Boots a cluster at tick 0, on new databases or on `images`. Errors: kInvalidArgument for an
  // invalid configuration, kCorruption for an unusable image.
  static Result<Session> start(sim::ClusterConfig config, DiskImages images = {});
  // Reads a file and replays it up to the target, comparing digests. Errors: those of
  // read_recording() and replay().
  static Result<Session> open(const std::string& path, const Target& target = AtEnd{});
  // Replays the active branch of a recording. Errors:
  // - kCorruption: the replay differs, as it may for an older model. The message says where.
  // - kVersion: a newer model made the recording.
  // - kNotFound: the recording does not contain the target.
  // - kUnavailable: it was cancelled.
  static Result<Session> replay(const Recording& recording, const Target& target = AtEnd{},
                                const Progress& progress = {});
  // Like replay(), but it is not an error if the replay differs. The session then stops at the last
  // position that matched and drops the rest of the recording. Opened::note explains this.
  static Result<Opened> replay_what_agrees(const Recording& recording,
                                           const Target& target = AtEnd{});
  Session(Session&&) noexcept;
  Session& operator=(Session&&) noexcept;
  ~Session();

  // Lets a run go on although its program may not run, for as long as it does what the main branch
  // of `course` has done. The program knows those answers.
  void keep_to(std::shared_ptr<const Recording> course);

  // Runs a command and records it. If the session has been rewound, this starts a new branch, and
  // the old branch keeps its later events. After an error nothing has changed.
  Status act(const sim::Command& command);

  // Runs the next event: the recorded one if there is one, or else the next one in the queue.
  // Returns false if nothing can happen, because all nodes are down and no client waits.
  bool step_event();
  // The instant of the next event, or nullopt if there is none.
  std::optional<sim::Instant> next_instant() const;
  // Runs all events before `at`, then moves time to `at`. Does nothing unless `at` is in the
  // future.
  void run_until(sim::Instant at);
  void tick(sim::Duration by) { run_until(position().at + by); }

  // Runs any statement of the scenario language. Errors: an expectation or a command failed. The
  // message begins with the statement's file and line.
  Status execute(const scenario::Statement& statement);
  bool holds(const scenario::Predicate& predicate);

  // --- Moving through time. None of this is recorded.
  sim::Position tip() const;  // the end of the active branch
  bool in_past() const;       // the next event is already recorded
  // Returns the instant up to which the active branch has been searched for milestones. Returns
  // nullopt if the whole branch has been searched.
  std::optional<sim::Instant> known() const;
  // Moves to a position of the active branch. Errors: kNotFound if there is no such position,
  // kUnavailable if cancelled, kCorruption if the replay differs. After an error nothing has
  // changed.
  Status seek(const Target& target, const Progress& progress = {});
  // Starts a seek that continue_seek() carries out. The session stays at its position until the
  // seek finishes. Any other action or move in time cancels the seek.
  Status begin_seek(const Target& target);
  bool seeking() const;
  std::uint64_t seek_permille() const;
  // Continues the seek for as long as `more` returns true. Returns true once the target is reached.
  // Errors: the same as for seek().
  Result<bool> continue_seek(const std::function<bool()>& more);
  void cancel_seek();
  // Finds the nearest landmark before or after the current position, among the known milestones.
  std::optional<sim::Position> previous(Landmark kind) const;
  std::optional<sim::Position> next(Landmark kind) const;
  // Goes back by this many events, at most to the boot.
  Status back(std::uint64_t events = 1);
  // Moves to the first position of the active branch where the predicate holds. If there is none,
  // it returns kNotFound and leaves the session at the end of the branch.
  Status find(const scenario::Predicate& predicate, const Progress& progress = {});
  // Runs until `at`. If a breakpoint becomes true first, it stops there and returns the
  // breakpoint's index. It also stops if `more`, which it calls every few events, returns false.
  std::optional<std::size_t> run(sim::Instant at, const std::function<bool()>& more = {});
  std::vector<scenario::Predicate>& breakpoints();
  // Says how the replay differed from the recording. Empty if it did not.
  const std::string& difference() const;

  // --- Branches; 0 is main.
  std::size_t branches() const;
  const Branch& branch(std::size_t number) const;
  std::size_t active_branch() const;
  // Returns the last position that this branch shares with the active one.
  sim::Position shared_with(std::size_t number) const;
  // Makes the branch active. Its history includes the commands and marks before its fork.
  Status open_branch(std::size_t number, const Target& target = AtEnd{},
                     const Progress& progress = {});
  Status begin_open_branch(std::size_t number, const Target& target = AtEnd{});
  // Starts a new branch here and makes it active. If `name` is empty, the branch gets an unused
  // name such as "branch-2".
  Result<std::size_t> fork(std::string name = {});
  // If the change is not allowed, these two return kInvalidArgument with the reason.
  Status rename_branch(std::size_t number, std::string name);
  Status delete_branch(std::size_t number);
  // Undoes the last command before the current position, by starting a new branch just before it.
  Status undo();
  // Returns to the position before the last undo().
  Status redo();
  bool can_undo() const;
  bool can_redo() const;

  void set_about(std::string title, std::string author);
  // Returns a counter of the user's changes to the recording. Compare it with its value at the last
  // save to detect unsaved work. Passing time does not change it.
  std::uint64_t work() const;

  // Sets the journal, or null for none. The session does not own it.
  void set_journal(JournalSink* journal);
  // Writes the current position to the journal.
  void pulse();

  // The number of checkpoints, and an estimate of their memory.
  std::size_t checkpoints() const;
  std::uint64_t checkpoint_bytes() const;
  // Limits the memory of the checkpoints. A lower limit makes seeking slower.
  void set_checkpoint_budget(std::uint64_t bytes);
  // Thins out the checkpoints and the decisions, which a replay can bring back, so that the whole
  // run stays within about so many bytes. Returns false if the rest alone needs more.
  bool fit_into(std::uint64_t bytes);

  // The violations found so far, earliest first. Linearizability is included only after
  // check_linearizability() or follow_history().
  const std::vector<check::Violation>& violations() const;
  // Checks whether some order of the requests explains all answers so far, and records a violation
  // if none does. This can take seconds.
  check::LinearizabilityReport check_linearizability();
  // Checks linearizability a little at a time: each call does about `steps` steps of work. Returns
  // true once the check has reached the current position. The first non-linearizable answer is
  // recorded as a violation.
  bool follow_history(std::uint64_t steps);
  // The results of follow_history().
  const HistoryKnown& history_known() const;
  // Marks all past and future violations of the property as expected. If `expectation.first` is
  // set, this applies to every property. The expectation is recorded as a mark.
  void expect_violation(const scenario::ExpectViolation& expectation);

  // The databases' content at boot, expressed as the first writes of the clients' history.
  const std::vector<check::Operation>& held_at_boot() const;

  void bookmark(std::string text);
  void note(std::string text);
  // Renames, moves or removes a bookmark or a note of the active branch. undo() takes it back.
  // Errors: kNotFound for `mark`; kInvalidArgument if the new text is too long, or if the new place
  // is neither the old one nor the current position.
  Status change_mark(const Mark& mark, std::optional<Mark> changed);

  const sim::Cluster& cluster() const;
  sim::Position position() const;
  // The view is built once per event, and is valid until the next non-const call.
  const sim::ClusterView& view();
  const std::deque<sim::Fact>& facts() const;  // the latest facts, oldest first
  // From now on facts() stays empty, and decisions() has to replay the run. The checks, the
  // milestones and a listener still get each fact, but no refusal becomes a milestone.
  void keep_no_facts();
  // Reads the decisions of the active branch, also those after the current position. The reader is
  // valid until the next non-const call.
  decisions::Reader decisions() const;
  // Returns the decisions of the event that step_event() or act() has just run. Null after
  // keep_no_facts().
  const decisions::Segment* decided() const;
  // The milestones of the active branch, including those after the current position.
  const std::vector<Milestone>& milestones() const;
  // What the user's program printed on the active branch, including lines after the current
  // position.
  const std::vector<Printed>& printed() const;
  // Returns the recording with all branches, each up to its end.
  Recording recording() const;
  // Returns all commands up to the current position, oldest first.
  std::vector<RecordedCommand> commands() const;
  std::vector<Mark> marks() const;
  // The same for the whole active branch.
  std::vector<Mark> all_marks() const;
  // Returns the command that is this event of the active branch. Null if it is no command.
  const RecordedCommand* command_at(std::uint64_t event) const;
  // Returns the latest copy of the cluster that has run at most so many events of the active
  // branch. It is valid until the next non-const call. Null if the databases are plain files.
  const sim::Cluster* checkpoint(std::uint64_t events) const;

  // Sets the listener, or null for none. The session does not own it.
  void set_listener(Listener* listener);

  // Lets the watchers look inside the nodes until the session moves back in time. They must outlive
  // the session. REQUIRES: keep_no_facts() was called.
  void watch(sim::Watchers& watchers);

  // Writes the recording atomically.
  Status save(const std::string& path) const;

 private:
  struct State;
  explicit Session(std::unique_ptr<State> state);
  std::unique_ptr<State> state_;
};

// Returns the model version whose rules the session follows. A recording that is older than all
// supported models uses the oldest one.
std::uint64_t rules_of(const Session& session);

// The part of a recording that could be replayed.
struct Opened {
  Session session;
  std::string note;  // what could not be replayed and why; may be empty
};

}  // namespace session
