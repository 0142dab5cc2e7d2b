// Makes the scenario's text the run. It owns the text of each branch, the undo history, and the
// results of the lines. An edit replaces the run, and a run that grows by itself extends the text.
// Texts are UTF-8, and their lines end with '\n'. Lines count from 1, and 0 means no line.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "app/explaining/script/outcome.h"
#include "app/explaining/script/text_check.h"
#include "app/front_ends/window/common/scripted_run.h"
#include "app/front_ends/window/features/step/scenario/script_requests.h"

namespace ui {

class Files;
class Playback;
struct UiState;

class Scripting final : public ScriptedRun {
 public:
  // The references must outlive this object.
  Scripting(session::Session& session, UiState& state, Playback& playback, Files& files);
  ~Scripting() override;

  // Call it each frame. It notices what has happened to the run, and runs a slice of the text.
  void follow(double seconds);
  // Only notices what has happened to the run. Call it between the keys and the panels.
  void look();
  bool busy() const;
  // Does at once what follow() would do over the next frames. This can take long.
  void finish();
  void catch_up() override;
  struct Patience {
    double at_once = 0.25;  // the seconds that an action may wait for its run
    double slow = 2;        // after a run of so many seconds, reruns wait for Ctrl+Enter
  };
  void set_patience(Patience patience);

  // --- The text of the active branch
  const std::string& text() const;
  // Changes whenever text() does.
  std::uint64_t revision() const;
  // Changes when the text of another run or branch is shown.
  std::uint64_t text_id() const;
  // Brings the text up to date with the run, and returns it. Call it before saving.
  const std::string& whole_text();
  // True if the text was opened or edited. Otherwise it only describes a live run, a recording,
  // or a branch that was made in Watch.
  bool is_scenario() const;
  // True if that holds for any branch.
  bool has_scenario() const;
  // Counts the user's changes of the text. Passing time does not count.
  std::uint64_t edits() const;
  std::string why_read_only() const override;
  // The errors of text().
  const script::TextCheck& check() const;
  // True if this is the branch whose text was opened, or saved last.
  bool holds_file() const;
  // True for a branch that has left a scenario in Watch. Its text lacks the later lines, so that it
  // passes says nothing about the scenario.
  bool has_left_scenario() const;
  // True if the run has a bookmark or caption without a line, such as one after a failure.
  bool has_marks_outside_text() const;

  // --- Its lines
  struct Line {
    const script::Line* run = nullptr;  // null if it has no result, such as a line just typed
    bool changed = false;               // the last edit or trial has changed its result
    bool faded = false;                 // its result may not hold for the text as it is now
    bool left_out = false;              // by a trial
    bool stop = false;
    bool edited = false;  // since the text was opened or saved
  };
  std::size_t line_count() const;
  Line line(std::size_t number) const;
  // The line that the position is in, or at the end of.
  std::size_t current_line() const;
  // The line that an action would go before, or split. It is 0 at the end of the text.
  std::size_t insertion_line() const;
  // The last line that an action has just inserted, until the next change.
  std::size_t new_line() const;
  // The first such line, which may be a wait that leads to the action. REQUIRES: new_line() > 0.
  std::size_t first_new_line() const;
  // The stops of the gutter, by line. `at` is where the line begins, if the run reaches it.
  struct Stop {
    std::size_t line = 0;
    std::optional<sim::Position> at{};
  };
  std::vector<Stop> stops() const;
  // The editor shows this line whenever `count` changes, as when an action points to an error.
  struct Pointer {
    std::uint64_t count = 0;
    std::size_t line = 0;
  };
  Pointer pointer() const;

  // --- The shown run
  enum class Progress : std::uint8_t {
    kCurrent,  // it is the run of the text, or of the trial
    kTyping,   // the rerun waits for a pause
    kRunning,
    kErrors,  // the text does not parse or cannot boot, so the last run stays
    kHeld,    // the last run was slow, so the next one waits for Ctrl+Enter
  };
  Progress progress() const;
  // Why a text that parses could not run, as when its own core does not start. Usually empty.
  const std::string& problem() const;
  Status require_first_run() override;
  // The line that a rerun has reached, or 0.
  std::size_t running_line() const;
  // The shown run, which may be a trial. Null until a text has run, and for a live run until Step
  // shows it. It is valid until the next non-const call, except for type().
  const script::Outcome* outcome() const;
  // The same without any trial, and a number that changes with it.
  const script::Outcome* own_outcome() const;
  std::uint64_t own_outcomes() const;
  // Changes whenever outcome() does.
  std::uint64_t outcomes() const;
  // Returns the number that a line of outcome() has in text().
  std::size_t line_now(std::size_t line_of_outcome) const;
  const std::optional<ScriptTrial>& trial() const;
  bool in_trial() const override { return trial().has_value(); }

  // --- Changes
  struct Opening {
    std::string text{};
    std::string file{};                     // names it in messages; `disk-images` is relative to it
    std::string core{};                     // the command of an own core that the user has allowed
    session::Target at = session::AtEnd{};  // a run that fails ends at its failure
  };
  // Replaces the run through Files::begin(), and starts a new history. A text with errors opens,
  // too, and a slow one goes on in follow(). On an error nothing changes.
  Status open(Opening opening);
  // Takes the text of a changed file, as an edit that can be undone.
  void reload(std::string changed);
  // The text was saved as this file, so it is a scenario from now on.
  void saved_as(std::string file);
  // Runs the whole text again with a newly started program, and keeps the position.
  void rerun_with(std::shared_ptr<own::Program> program);
  // Replaces `length` bytes from `from` on. The editor may call this while it draws, because the
  // run changes only in follow(). With `joins`, one undo takes back this change and the last one.
  void type(std::size_t from, std::size_t length, const std::string& with, bool joins = false);
  void carry_out(const InScript& request);
  Status insert(const std::vector<std::string>& lines) override;
  Result<bool> prepare_for(const scenario::Statement& statement) override;
  // False where undo and redo are those of the session, which works with branches.
  bool owns_undo(bool redo) const;
  bool can_undo() const;
  bool can_redo() const;
  void undo();
  void redo();
  // Ends a trial, or else gives up a slow run. Returns false if there is neither.
  bool cancel();

 private:
  struct State;
  std::unique_ptr<State> state_;
};

}  // namespace ui
