// A lesson that is being edited. Its Markdown is the only truth: an edit changes its own lines, and
// then the lesson is read and checked again.
#pragma once

#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "app/teaching/story/questions.h"
#include "app/teaching/story/source.h"
#include "app/teaching/story/tasks.h"
#include "app/teaching/story/telling.h"

namespace story {

struct Problem {
  std::optional<std::size_t> step{};  // none: it is in the front matter, or has no line
  std::string text{};
  bool warning = false;
};

// Steps count from 0. An edit that fails changes nothing, and its error tells the user what to do.
// Edits of the run need a lesson that plays to its end.
class Document {
 public:
  // `file` is where the lesson's pictures and databases are looked for, unless there are `images`.
  Document(std::string text, std::string file, session::DiskImages images = {});

  const std::string& text() const { return source_.text(); }
  const std::string& file() const { return file_; }
  const session::DiskImages& images() const { return images_; }
  const std::string& title() const { return source_.title(); }
  std::size_t steps() const { return source_.steps().size(); }
  const std::string& title_of(std::size_t step) const;
  // The paragraphs of the step, one on each line.
  std::string text_of(std::size_t step) const;
  std::string notes_of(std::size_t step) const;
  std::string focus_of(std::size_t step) const;
  const std::vector<Problem>& problems() const { return problems_; }
  bool has_errors() const;
  // Null unless the lesson plays to its end.
  Played* played() { return played_ && played_->is_whole() ? played_.get() : nullptr; }
  const Played* played() const { return played_ && played_->is_whole() ? played_.get() : nullptr; }

  Status set_title(const std::string& title);
  Status set_title_of(std::size_t step, const std::string& title);
  // Paragraphs that are not changed keep their lines, and so their styles.
  Status set_text_of(std::size_t step, const std::string& text);
  Status set_notes_of(std::size_t step, const std::string& notes);
  // `focus` is as in a `focus` block. Empty: none.
  Status set_focus_of(std::size_t step, const std::string& focus);
  // The questions to ask after the step.
  Result<std::vector<Proposal>> proposals_after(std::size_t step);
  Status ask(std::size_t step, const Proposal& proposal);
  // `question` counts within the step.
  Status remove_question(std::size_t step, std::size_t question);
  // Returns the words of a question that the lesson has. REQUIRES: the lesson plays to its end.
  Proposal question(std::size_t step, std::size_t question) const;
  // Gives it the words and the options of `reworded`. Texts that stay keep their styles.
  Status reword(std::size_t step, std::size_t question, const Proposal& reworded);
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
  // Trims the step, and drops its texts. Removing the last step ends the run earlier.
  Status remove(std::size_t step);
  // Replaces this step and all later ones with a draft of the recording, which must have the same
  // run up to the step's start.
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

  static Error refused(std::string why) { return {Code::kInvalidArgument, std::move(why)}; }
  void read(std::string text);
  void add_problem(const std::string& message, bool warning);
  // Makes the changes as one step of undo().
  Status change(std::vector<Change> changes);
  // Reads the last text of `from`, and keeps the present one in `to`.
  void restore(std::vector<std::string>& from, std::vector<std::string>& to);
  Status check_run() const;
  const Piece* find_block(std::size_t step, std::string_view info) const;
  Status set_block(std::size_t step, const std::string& info, const Lines& lines);
  // The line before which new prose goes: after the commands, and before the questions.
  std::size_t end_of_prose(std::size_t step) const;
  std::vector<Change> title_changes(std::size_t step, const std::string& title) const;
  std::vector<Change> text_changes(std::size_t step, const std::string& text) const;
  Drafted drafted(std::size_t step);
  // Returns the changes that give the step the words of `span`, as far as they were drafted.
  Result<std::vector<Change>> retell(std::size_t step, Drafted words, const Span& span);
  // The plain blocks of commands that meet at the end of the step.
  Result<std::pair<Piece, Piece>> blocks_around_end(std::size_t step) const;

  std::string file_;
  session::DiskImages images_;
  Source source_;
  std::unique_ptr<Played> played_;
  std::vector<Problem> problems_;
  std::vector<std::string> undo_, redo_;
};

}  // namespace story
