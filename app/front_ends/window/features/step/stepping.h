// The mode Step: the account of the latest event and tick, the steps, and the stops.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "app/explaining/step/account.h"
#include "app/explaining/step/own_lines.h"
#include "app/explaining/step/stops.h"
#include "app/front_ends/window/features/step/following.h"
#include "app/front_ends/window/features/step/step_state.h"
#include "app/pictures/desk_picture/tape.h"
#include "app/pictures/scene/target.h"

namespace step {
struct TickAccount;
}

namespace presenting {
struct EarlierRows;
}

namespace ui {

class Playback;
class Scripting;
class ShownTick;
struct UiState;

class Stepping {
 public:
  // The references must outlive this object.
  Stepping(session::Session& session, UiState& state, Playback& playback);
  // Call it once, before the first frame.
  void read_lines_from(Scripting& scripting) { scripting_ = &scripting; }

  // Call it before follow(), with true if the position is at the cause of a failed check.
  void note_failed_check(bool here) { check_fails_here_ = here; }
  // Call it each frame, before the panels are drawn.
  void follow();
  bool busy() const;

  // Goes to the nearest event that holds a decision, or to the nearest step of what is followed.
  void go_by_decision(bool ahead);
  void go_by_event(bool ahead);
  void go_to_event(std::uint64_t event);
  // Goes one whole tick, even past stops.
  void go_by_tick(bool ahead);
  void go_by_line(bool ahead);
  void go_to_stop(bool ahead);
  // Gives up a jump that waits for the search. Returns false if there is none.
  bool cancel();
  // Returns the selected node, or else the node of the latest event. May be kNoNode.
  raft::NodeId node() const;
  void go_to_next_event_at_node();
  // The node that has got the input of the latest event, or kNoNode.
  raft::NodeId acting_node() const;
  // The rows before the latest event, tick or line. Null while there is no account.
  const presenting::EarlierRows* rows_before() const { return rows_before_.get(); }
  Following& following() { return following_; }
  // What the stage is about: the kind of the latest step, or else the tab that was chosen since.
  StepTab subject() const;

  // Null while there is none; why_no_account() then says why.
  const step::Account* account() const { return account_ ? &*account_ : nullptr; }
  const std::string& why_no_account() const { return why_no_account_; }
  // The tick that the tab Tick shows. Null while there is none; why_no_tick() then says why.
  const step::TickAccount* tick() const;
  const std::string& why_no_tick() const;
  // The same, but null unless that tick ends at the position, so that the stage shows its result.
  const step::TickAccount* tick_on_stage() const;
  // The chosen kinds of stops, and the stops in the gutter.
  const step::Stops& stops() const;
  // Such as "before line 5", or "line 7 fails".
  words::Phrase words_of(const step::LineStop& stop) const;
  // Returns the scenario's line whose command is this event, or 0.
  std::size_t line_of_event(std::uint64_t event) const;
  // Returns the selected node's part of the account, or else its first part. Null if there is none.
  const step::NodeAccount* shown_part() const;
  // True for an own core and for a trace.
  bool is_foreign() const;
  // True if the run may name lines of the student's source.
  bool shows_source() const;
  // Null while time runs, and without an account.
  const step::OwnLines* own_lines() const { return own_lines_ ? &*own_lines_ : nullptr; }
  // The sentence for the latest event, if the account has a better one than the run's facts.
  std::optional<scene::Told> told() const;
  const step::HitFinder& hits() const { return hits_; }
  // Gives the tape the hits of the stops, the failure, the numbers of lines and the shown tick.
  void mark_tape(scene::TapeInput& tape) const;

 private:
  bool is_shown() const;
  bool is_traced() const;
  void follow_account();
  void follow_tick();
  void follow_rows_before();
  void follow_source();
  void halt_trace_at_stop();
  void choose_first_stops();
  std::size_t traced_line() const;
  void finish_going_to_stop();
  void go_to_line_stop(const step::LineStop& stop, bool starts_again);
  bool needs_tick() const;
  void note_step(StepTab by);
  // Goes to the event that `goal_after` names for the current one. If it names none, the run goes
  // on after its end for a while.
  void go_ahead(const std::function<std::optional<std::uint64_t>(std::uint64_t)>& goal_after);
  // Goes to the next decision of this node. kNoNode stands for anyone.
  void go_to_decision(raft::NodeId node);
  void go_along_way(bool ahead);

  // What the account and the lines were made from.
  struct Basis {
    std::uint64_t run = 0, work = 0, event = 0;
    step::BranchId branch;
    bool operator==(const Basis&) const = default;
  };
  Basis basis() const;

  session::Session& session_;
  UiState& state_;
  Playback& playback_;
  Scripting* scripting_ = nullptr;
  Following following_;
  std::optional<StepTab> stepped_by_;
  StepTab tab_ = StepTab::kEvent;  // of the last frame
  std::shared_ptr<ShownTick> tick_;
  std::uint64_t run_ = 0;  // Playback::runs() of the run that the copies below belong to
  step::Accountant accountant_;
  std::optional<step::Account> account_;
  std::string why_no_account_;
  std::optional<Basis> account_basis_;
  // The latest step by a line: the event before it, and its end.
  std::pair<std::uint64_t, sim::Position> line_step_;
  std::shared_ptr<const presenting::EarlierRows> rows_before_;
  std::optional<std::pair<Basis, std::uint64_t>> rows_basis_;
  step::HitFinder hits_;
  step::LineFinder finder_;
  std::optional<step::OwnLines> own_lines_;
  struct SourceBasis {
    Basis event;
    raft::NodeId node;
    std::string folder;
    bool may_run = false;
    step::Blame blame = step::Blame::kNone;
    bool operator==(const SourceBasis&) const = default;
  };
  std::optional<SourceBasis> source_basis_;
  bool trace_names_lines_ = false, looks_ahead_ = false, check_fails_here_ = false;
  std::optional<std::size_t> played_to_;  // the line of a trace that played in the last frame
  // A jump to a stop that waits for the search, and the moment at which the user asked for it.
  struct Jump {
    bool ahead;
    std::uint64_t from;
  };
  std::optional<Jump> jump_;
  // The way to a line's stop may take several frames, and its end clears the notice.
  struct Arrival {
    sim::Position at;
    std::string notice;
  };
  std::optional<Arrival> arrival_;
};

}  // namespace ui
