// Tracks a learner's way through a lesson. It stores the current step, the learner's answers, and
// the position in the run that each step has reached.
// The walkthrough plays the blocks on the caller's session. If the session has moved between two
// calls, the walkthrough moves it back to the lesson's position. So each step, and each verdict on
// a question, comes from the author's run, whatever the learner has done.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "app/simulation/session/session.h"
#include "app/teaching/lesson/attempt.h"
#include "app/teaching/lesson/step_play.h"

namespace lesson {

enum class Waits : std::uint8_t {
  kNothing,  // the beat is over
  kAnswer,   // the learner must answer asked()
  kGoal,     // the learner must reach the goal
  kStuck,    // a block failed
};

// The learner's result over all questions of a lesson.
struct Score {
  std::size_t right = 0;
  std::size_t answered = 0;
  std::size_t asked = 0;
};

class Walkthrough {
 public:
  explicit Walkthrough(Lesson lesson);

  const Lesson& lesson() const { return lesson_; }
  // Beats count through the whole lesson, and a step without beats counts as one.
  std::size_t beat() const { return beat_; }
  const std::vector<Beat>& beats() const { return beats_; }
  const Beat& shown_beat() const { return beats_[beat_]; }
  // Returns null if the shown step has no beats.
  const Text* sentence() const { return sentence_of(lesson_, shown_beat()); }
  std::size_t step() const { return shown_beat().step; }
  const Step& shown_step() const { return lesson_.steps[step()]; }
  // Returns how many parts of the shown step are visible, including an open question or task.
  std::size_t shown_parts() const;
  Waits waits() const { return waits_; }
  bool finished() const { return beat_ + 1 == beats_.size() && waits_ == Waits::kNothing; }

  const Predict* asked() const;  // null: nothing is asked
  // A learner who returns to a step may answer the questions skipped there. Returns the first such
  // question that is still unanswered, or null.
  const Predict* open_again() const;
  bool is_open_again(const Predict& predict) const { return open_again_.contains(predict.index); }
  // Returns the chosen option, or nullopt if there is no answer.
  std::optional<std::size_t> answer_to(const Predict& predict) const;
  // True once the run has shown the right answer. REQUIRES: `predict` belongs to lesson().
  bool decided(const Predict& predict) const;
  // True if the learner has answered, and Choice::right of that option no longer waits for the run.
  bool has_verdict(const Predict& predict) const;
  // Returns the wrong options that the learner has tried, the first one first.
  std::vector<std::size_t> tries_at(const Predict& predict) const;
  Score score() const;

  std::size_t done_parts() const { return progress().cursor; }  // in the shown step
  bool goal_reached() const { return progress().reached; }      // in the shown step
  bool goal_shown() const { return progress().showed; }         // and not by the learner
  // Null until the shown step's task has begun.
  const Attempt* attempt() const { return progress().attempt ? &*progress().attempt : nullptr; }
  // Returns the last `focus` block among the visible parts, or null.
  const Focus* focus() const;
  // True if the event belongs to a `raft hidden` block.
  bool is_hidden(std::uint64_t event) const;
  bool has_hidden() const { return !hidden_.empty(); }
  // Where each trimmed command that was played begins and ends (trims.h).
  const std::vector<std::pair<sim::Position, sim::Position>>& trims() const { return trims_; }

  // The lesson's position in the run. During a task, it is after the moves that were played.
  const Moment& here() const { return progress().here; }

  // Returns where the beat before has ended. In the first beat, that is after its preparation.
  const sim::Position& beat_begins_at() const { return progress().begins_at; }

  // --- These play blocks until the lesson waits for the learner. If a block fails, the error
  // begins with its file and line, and the lesson is stuck.
  Status begin(session::Session& session);
  Status answer(session::Session& session, std::size_t choice);
  // Leaves the question open for another try. The first try counts as the learner's answer.
  void try_wrong(std::size_t choice);
  // Answers the question that open_again() returns. Plays no blocks.
  void answer_again(std::size_t choice);
  // Gives each skipped question its answer from an earlier sitting, by Predict::index.
  void recall(const std::map<std::size_t, std::size_t>& earlier);
  // Skips the question.
  Status pass(session::Session& session);
  // These four are those of Attempt, for the open task. While the learner makes the author's moves,
  // they play the author's run, and continue after the last move. `move` is one of offers_of().
  void see(session::Session& session);
  Status follow(session::Session& session);
  Status press(session::Session& session, std::size_t move);
  Status step_back(session::Session& session);
  // Plays the rest of the model answer, and continues. Also call it when the learner has reached
  // the goal in another way.
  Status show(session::Session& session);
  // These go to the next or the previous beat, if any. next() REQUIRES: the shown beat is over.
  Status next(session::Session& session);
  Status back(session::Session& session);
  // Does what Page Down does: skips the question, plays the model answer, or goes to the next beat.
  Status go_on(session::Session& session);
  // These go to a step or a beat that was shown before.
  Status go_to(session::Session& session, std::size_t step);
  Status go_to_beat(session::Session& session, std::size_t beat);
  std::size_t reached_beat() const { return furthest_; }
  std::size_t reached_step() const { return beats_[furthest_].step; }
  // Moves the session to here(). If the learner has deleted that branch, this starts over.
  Status come_back(session::Session& session);

  // Call instead of begin() after the author has edited the file. Continues at the step that the
  // old walkthrough `before` showed, and keeps the answers to unchanged questions.
  Status resume(session::Session& session, const Walkthrough& before);

  // Switches to a translation and keeps the run. Returns false and changes nothing if the
  // translation differs in more than wording (see differences()).
  bool retell(Lesson translation);

  // Called with each block before it is played, and with null afterwards.
  std::function<void(const Commands*)> on_block;

 private:
  // How far a beat has been played.
  struct Progress {
    std::size_t cursor = 0;  // the step's parts that are done
    bool reached = false;
    bool showed = false;
    Moment here{};
    sim::Digest digest{};  // at `here`
    sim::Position begins_at{};
    std::optional<Attempt> attempt{};
  };
  Progress& progress() { return progress_[beat_]; }
  const Progress& progress() const { return progress_[beat_]; }
  std::vector<Progress> no_progress() const;
  // Returns the step's first beat, or the number of beats if there is no such step.
  std::size_t first_beat_of(std::size_t step) const;
  // Returns the place of the model answer among the step's parts, or the beat's end if it has none.
  std::size_t place_of_answer() const;
  // Without `asks`, it passes the questions that have no answer.
  Status advance(session::Session& session, bool asks = true);
  void mark_here(const session::Session& session);
  Status play_move(session::Session& session, std::size_t skipped);
  Status play_model_answer(session::Session& session, const Commands& answer);
  Status finish_task(session::Session& session);
  // Replays the lesson up to the current part, on a new branch.
  Status start_over(session::Session& session);
  void let_run_judge(const Predict& predict, session::Session& session);
  Status play_block(session::Session& session, const Commands& commands,
                    std::span<const scenario::Statement> statements);

  Lesson lesson_;
  std::vector<Beat> beats_;
  std::size_t beat_ = 0;
  std::size_t furthest_ = 0;
  Waits waits_ = Waits::kNothing;
  std::vector<Progress> progress_;  // one for each beat
  // The chosen options, by Predict::index. A skipped question has nullopt.
  std::map<std::size_t, std::optional<std::size_t>> answers_;
  std::map<std::size_t, std::vector<std::size_t>> tries_;  // likewise
  std::set<std::size_t> open_again_;                       // skipped questions of the shown beat
  std::set<std::size_t> judged_;                           // by Predict::index
  // The first and the last event of each hidden block that was played.
  std::vector<std::pair<std::uint64_t, std::uint64_t>> hidden_;
  std::vector<std::pair<sim::Position, sim::Position>> trims_;
};

}  // namespace lesson
