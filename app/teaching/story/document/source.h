// The text of a lesson as lines, and where its steps, blocks and paragraphs stand. It needs no
// valid lesson, and keeps every byte that is not replaced.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "app/teaching/lesson/front_matter.h"
#include "app/teaching/lesson/markdown.h"

namespace story {

using Lines = std::vector<std::string>;

template <class Element>
void append(std::vector<Element>& to, const std::vector<Element>& more) {
  to.insert(to.end(), more.begin(), more.end());
}

// Returns a user's text as one line of Markdown that shows exactly this text.
std::string as_markdown(std::string_view text);
// Returns a paragraph for each line of the text that is not empty, each after an empty line.
Lines paragraph_lines(std::string_view text);
// Returns a user's text as a value of the front matter, which is valid YAML.
std::string as_value(std::string_view text);

// Lines count from 1, and `end` is the first line after the piece.
struct Piece {
  std::size_t line = 1, end = 1;
  std::string info{};  // what follows the fence of a block; empty for a paragraph
  std::string text{};  // of a paragraph, without styles; or the content of a block
  bool fenced = false;
  bool plays() const { return info == "raft" || info == "raft do" || info == "raft hidden"; }
  bool asks() const { return info == "cover" || info == "predict"; }
  // True for a question that the run decides.
  bool has_conditions() const;
};

struct SourceStep {
  Piece heading{};  // has no lines for the text before the first heading
  std::size_t end = 1;
  std::vector<Piece> pieces{};          // lists, quotes, tables and pictures are left out
  std::vector<lesson::Block> blocks{};  // all that follows the heading
  // The line before which new prose goes: after the commands, and before the questions.
  std::size_t end_of_prose() const;
};

// Replaces the lines from `line` to before `end`.
struct Change {
  std::size_t line = 1, end = 1;
  Lines lines{};
};

class Source {
 public:
  explicit Source(std::string text);

  const std::string& text() const { return text_; }
  const std::string& title() const { return front_.title; }
  const lesson::FrontMatter& front() const { return front_; }
  const std::vector<SourceStep>& steps() const { return steps_; }
  // Returns the lines without their ends.
  Lines lines(std::size_t line, std::size_t end) const;
  // Returns the line of the front matter that has this key, or 0.
  std::size_t line_of_key(std::string_view key) const;
  // Returns the line after the step's last one that is not empty.
  std::size_t end_of_words(std::size_t step) const;
  // Returns the change that sets or adds a key of the front matter. None without a front matter.
  std::vector<Change> with_key(const std::string& key, const std::string& value) const;
  // Returns the change that puts the other text's block `raft core` at the end of this one.
  Change core_of(const Source& other) const;
  Change retitled(std::size_t step, const std::string& title) const;
  // Returns the change that removes the piece, and the empty line before it.
  Change removal(const Piece& piece) const;
  // Returns the changed text. New lines end as the first line does. Changes at one line are made in
  // their order. REQUIRES: the changes do not overlap.
  std::string with(std::vector<Change> changes) const;

 private:
  void find_steps();

  std::string text_;
  std::vector<std::size_t> starts_;  // where each line begins, and then the size of the text
  lesson::FrontMatter front_;
  std::vector<SourceStep> steps_;
  std::size_t core_line_ = 0;  // where the block `raft core` begins, if it ends the text
};

}  // namespace story
