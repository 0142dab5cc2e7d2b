// A lesson that is being edited. Its Markdown is the only truth: an edit changes its own lines, and
// then the lesson is read and checked again.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "app/teaching/story/document/source.h"
#include "app/teaching/story/questions/questions.h"
#include "app/teaching/story/questions/tasks.h"
#include "app/teaching/story/telling/close_up_words.h"

namespace story {

struct Problem {
  std::optional<std::size_t> step{};  // none: it is in the front matter, or has no line
  std::string text{};
  bool warning = false;
};

// An event that the lesson's way into Step could open.
struct WayInOffer {
  std::size_t stop = 0;   // a place in step::stop_kinds()
  std::uint64_t hit = 1;  // of that stop, in the whole run
  sim::Position at{};
  std::string words{};  // "n3 wins"
};

// A question whose answer a class sees.
struct AnsweredQuestion {
  std::string question{};
  sim::Position at{};  // of the answer
};

// Steps count from 0. An edit that fails changes nothing, and its error tells the user what to do.
// An edit also fails if the lesson would no longer play to its end.
// Edits of the run need a lesson that plays to its end.
class Document {
 public:
  // `file` is where the lesson's pictures and databases are looked for, unless there are `images`.
  Document(std::string text, std::string file, session::DiskImages images = {});

  const std::string& text() const { return source_.text(); }
  const std::string& file() const { return file_; }
  const Source& source() const { return source_; }
  const session::DiskImages& images() const { return images_; }
  const std::string& title() const { return source_.title(); }
  std::size_t steps() const { return source_.steps().size(); }
  const std::string& title_of(std::size_t step) const;
  // The paragraphs of the step, one on each line.
  std::string text_of(std::size_t step) const;
  // Reads the `focus` block that begins at `line`. 0: the step's first.
  std::string focus_of(std::size_t step, std::size_t line = 0) const;
  const std::vector<Problem>& problems() const { return problems_; }
  bool has_errors() const;
  // Null unless the lesson plays to its end.
  Played* played() { return played_ && played_->is_whole() ? played_.get() : nullptr; }
  const Played* played() const { return played_ && played_->is_whole() ? played_.get() : nullptr; }

  // Takes the lesson that a StepForm has written. If the edit `goes_on`, undo() takes it back
  // together with the one before.
  Status set_text(std::string text, bool goes_on = false);
  Status set_title(const std::string& title);
  Status set_title_of(std::size_t step, const std::string& title);
  // Paragraphs that are not changed keep their lines, and so their styles.
  Status set_text_of(std::size_t step, const std::string& text);
  // `focus` is as in a `focus` block. Empty: none. If no such block begins at `line`, one is added
  // after the block that has this line.
  Status set_focus_of(std::size_t step, const std::string& focus, std::size_t line = 0);
  Status set_ring(std::size_t step, bool ring, std::size_t line = 0);
  // Adds a press for the class, at the first pause of the step's commands from `at` on.
  Status add_press(std::size_t step, const sim::Position& at);
  Status set_picture(std::size_t step, bool logs);
  // The event that the way into Step opens. None if there is no such way, or no such event.
  std::optional<std::uint64_t> way_in_event() const;
  // Returns the step's first event of each kind.
  std::vector<WayInOffer> ways_in(std::size_t step) const;
  Status set_way_in(const WayInOffer& offer);
  Status remove_way_in();

  // The questions to ask after the step.
  Result<std::vector<Proposal>> proposals_after(std::size_t step);
  Status ask(std::size_t step, const Proposal& proposal);
  // `question` counts within the step.
  Status remove_question(std::size_t step, std::size_t question);
  // Returns the words of a question that the lesson has. REQUIRES: the lesson plays to its end.
  Proposal question(std::size_t step, std::size_t question) const;
  // Gives it the words and the options of `reworded`. Texts that stay keep their styles.
  Status reword(std::size_t step, std::size_t question, const Proposal& reworded);
  // Leaves out the questions that the run contradicts, or answers in trimmed time.
  std::vector<AnsweredQuestion> answered() const;
  // Makes the edit, unless that takes away the answer to a question. Returns that question, or "".
  Result<std::string> edit_keeping_answers(const std::function<Status(Document&)>& edit);
  Status make_task(std::size_t step, const Task& task);
  // The lesson plays the task's commands itself again.
  Status remove_task(std::size_t step);

  // These keep the run. A title or text that is still as drafted follows the change.
  Status split(const sim::Position& at);
  Status join_with_next(std::size_t step);
  Status move_end(std::size_t step, const sim::Position& to);
  Status trim(const Span& span);
  Status trim_lulls();
  Status untrim(const Span& span);
  Status move_trim(const Span& old, const Span& moved);
  // Adds a step after this one, in which no time passes. It takes over the questions at the step's
  // end. For a node at a moment inside the step, it first ends the step there.
  Status add_close_up(std::size_t step, const sim::Position& at, const CloseLook& look);
  // The close-up that follows the step. Switched on, it looks into the step's decision.
  bool has_close_up(std::size_t step) const;
  Status set_close_up(std::size_t step, bool on);
  // Adds a step with this number, whose words fill its slide. No time passes in it.
  Status add_text_slide(std::size_t place);
  // Gives this fresh draft the teacher's words, questions and slides of text from an earlier story,
  // wherever a step tells the same decision. Returns the number of those that have found no place.
  // REQUIRES: the earlier story began as a draft, too.
  Result<std::size_t> keep_words_of(Document& earlier);
  // True if undo() would only take back keep_words_of().
  bool is_as_drafted() const { return undo_.size() <= carried_; }
  // Trims the step, and drops its texts. Removing the last step ends the run earlier.
  Status remove(std::size_t step);
  // Replaces this step and all later ones with a draft of the recording, which must have the same
  // run up to the step's start. With `step` == steps(), it adds what follows the story's end.
  Status record_again(std::size_t step, const session::Recording& recording);

  bool can_undo() const { return !undo_.empty(); }
  bool can_redo() const { return !redo_.empty(); }
  Status undo();
  Status redo();

 private:
  // Says which words of a step are as drafted.
  struct Drafted {
    bool title = false, text = false;
  };

  struct WayInHit {
    std::uint64_t event = 0, hit = 0;
  };
  static constexpr std::uint64_t kSameRun = UINT64_MAX;

  static Error refused(std::string why) { return {Code::kInvalidArgument, std::move(why)}; }
  void read(std::string text);
  void add_problem(const std::string& message, bool warning);
  // Makes the changes as one step of undo().
  Status change(std::vector<Change> changes);
  // The same for changes that add or drop steps. The picture then shows the step `pictured`, or
  // else the last one. The run keeps its first `events`, and what is about a later one goes.
  Status change_steps(std::vector<Change> changes, std::size_t pictured,
                      std::uint64_t events = kSameRun);
  Status add_step_after(std::size_t step, Lines lines);
  // For each step, a text that an equal step of another draft has, too.
  std::vector<std::string> step_signs();
  // The step that the picture shows.
  std::size_t pictured() const { return source_.front().card.step - 1; }
  // Reads the last text of `from`, and keeps the present one in `to`.
  void restore(std::vector<std::string>& from, std::vector<std::string>& to);
  // Makes edits that undo() takes back together. If they fail, or if `stays` is given and false
  // afterwards, nothing changes.
  Status as_one_edit(const std::function<Status()>& edits, const std::function<bool()>& stays = {});
  Status check_run() const;
  const Piece* find_block(std::size_t step, std::string_view info) const;
  const Piece* find_focus(std::size_t step, std::size_t line) const;
  std::size_t end_of_prose(std::size_t step) const { return source_.steps()[step].end_of_prose(); }
  std::size_t line_of_moment(std::size_t step, const sim::Position& at) const;
  // Keeps the next step's wall text without a headline from joining a press of this step.
  std::vector<Change> headline_for_join(std::size_t step) const;
  std::vector<Change> title_changes(std::size_t step, const std::string& title) const;
  std::vector<Change> text_changes(std::size_t step, const std::string& text) const;
  // Lets the picture of a drafted step show the decision that these words tell.
  std::vector<Change> decision_changes(std::size_t step, const Told& told) const;
  Drafted drafted(std::size_t step);
  // Returns the changes that give the words of `both` to a step and the next, which become one.
  Result<std::vector<Change>> joined_words(std::size_t step, const Span& both);
  // Returns the changes that give the step the words of `span`, as far as they were drafted.
  Result<std::vector<Change>> retell(std::size_t step, Drafted words, const Span& span);
  // The plain blocks of commands that meet at the end of the step.
  Result<std::pair<Piece, Piece>> blocks_around_end(std::size_t step) const;

  std::string file_;
  session::DiskImages images_;
  Source source_;
  std::unique_ptr<Played> played_;
  std::vector<Problem> problems_;
  std::optional<WayInHit> way_in_;
  std::vector<std::string> undo_, redo_;
  std::size_t carried_ = 0;  // so many of the first edits belong to the drafting
};

}  // namespace story
