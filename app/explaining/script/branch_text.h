// The one text of a branch, with its results and its undo history. Either the user has changed the
// text, and it needs a new run, or the text follows what happens in the branch.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "app/explaining/script/edited_text.h"
#include "app/explaining/script/growing_text.h"
#include "app/explaining/script/shown_results.h"
#include "app/support/characters/undo_history.h"

namespace script {

// In all functions, the active branch of `session` is the one that the text belongs to.
class BranchText {
 public:
  enum class Kind : std::uint8_t {
    kLive,      // written from the run alone
    kDerived,   // given with its run, such as a proof
    kCut,       // the start of a scenario, for a branch that has left it
    kScenario,  // opened, edited or saved
  };
  // For a live run or a recording.
  BranchText() = default;
  // With `has_run`, the branch begins with the run of this text.
  BranchText(std::string text, Kind kind, bool has_run);

  Kind kind() const { return kind_; }
  EditedText& text() { return text_; }
  // Null until the text has run, or has followed the branch.
  ShownResults* results() { return results_ ? &*results_ : nullptr; }
  std::uint32_t results_revision() const { return results_revision_; }
  std::uint64_t edits() const { return edits_; }
  void mark_saved();
  // Gives even a live run a verdict from now on.
  void ask_for_verdict() {
    if (kind_ == Kind::kLive) kind_ = Kind::kDerived;
  }

  // --- The user changes the text.
  // Call it before change(), unless the change is to be undone together with the last one.
  void begin_edit(const session::Session& session, bool joins = false);
  void change(std::string text);
  bool can_undo(bool redo) const;
  void undo(const session::Session& session, bool redo);
  // True if the branch is not the run of the text.
  bool needs_run() const;
  // Where the next run is to stand.
  Spot spot(const session::Session& session) const;
  // The run of the text has replaced the branch.
  void take_run(Outcome outcome, const session::Session& session);

  // --- The text follows the branch.
  // Notices new commands and changed marks. They count as an edit of a scenario. With `as_edit`,
  // they do so for any text.
  void notice_actions(const session::Session& session, bool as_edit);
  // Without `writes_time`, the time after a scenario's last line gets no line until an action
  // follows it. Undo takes that time back in either case.
  void follow(const session::Session& session, const std::function<bool()>& more, bool writes_time);
  // Call it instead of follow() while nobody reads the text.
  void fall_behind() { behind_ = true; }
  bool is_behind() const { return !needs_run() && (behind_ || rewritten_); }
  // Why the text ends before the branch does. Usually empty.
  std::string why_incomplete() const { return growth_ ? growth_->problem() : ""; }
  // True if the branch has a bookmark or caption that no line makes.
  bool has_other_marks() const;
  // False if a command at the end of the branch could not become the last line, as after a failure.
  bool can_grow() const { return !needs_run() && (growth_ || rewritten_); }
  bool is_written_from_run() const { return can_grow() && growth_ && growth_->writes_all(); }
  // True if the text has followed the branch, and a run of it must find the results and verdict.
  bool needs_results() const {
    return !needs_run() && kind_ != Kind::kLive && (rewritten_ || grown_);
  }
  void take_results(Outcome outcome);

  std::optional<Spot> aim;   // overrides the session's position in spot()
  std::size_t new_line = 0;  // the last line that an action has just inserted
  std::size_t first_new_line = 0;

 private:
  struct Undone {
    std::string text;
    Kind kind = Kind::kLive;
    Spot spot;
    std::set<std::size_t> stops{};
  };
  // What the user has done in the branch.
  struct Actions {
    std::uint64_t work = 0;
    std::size_t commands = 0;
    std::vector<session::Mark> marks;
  };
  static Actions actions_in(const session::Session& session);
  // Returns false if the text is not to follow the branch now.
  bool notice_time(const session::Session& session, bool writes_time);
  void set_text(std::string text);
  void update_results(Outcome outcome);
  void begin_growing(const std::vector<session::Mark>& known);
  void write_marks(const session::Session& session);

  Kind kind_ = Kind::kLive;
  EditedText text_;
  std::optional<ShownResults> results_;
  std::uint32_t results_revision_ = 0;
  std::uint64_t edits_ = 0;
  characters::UndoHistory<Undone> history_;
  std::optional<GrowingText> growth_{std::in_place};
  bool behind_ = true;
  bool grown_ = false;      // `results_` come from `growth_`
  bool rewritten_ = false;  // the text fits the branch, but `results_` belong to another text
  bool has_new_command_ = false;
  // What has become of the time that passed after the scenario's last line.
  enum class LaterTime : std::uint8_t {
    kNone,
    kUnwritten,  // the run has it, and the text does not
    kUndone,     // the same, but the text must run again to end it
    kInHistory,  // the last step of the undo history takes it back, and any more of it
  };
  LaterTime later_time_ = LaterTime::kNone;
  sim::Position written_to_;  // the branch's end when the text last followed it
  // A text without statements has no line for the position. It then keeps to the end, until the
  // user goes back.
  bool keeps_to_end_ = false;
  std::optional<Actions> actions_;
  sim::Position last_seen_;
  std::size_t marks_to_write_ = 0;  // an upper limit
};

}  // namespace script
