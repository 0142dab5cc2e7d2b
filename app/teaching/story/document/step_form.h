// The words of one step, and those of the whole story, as fields to type in. A form keeps the
// lesson from which it was made. So it can write the lesson at any time, and no field changes by
// that.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "app/teaching/lesson/outline/outline.h"
#include "app/teaching/story/document/styled_markdown.h"
#include "app/teaching/story/document/text_editor.h"

namespace story {

enum class FieldKind : std::uint8_t {
  kWall,        // one press of the step's `raft wall` blocks
  kProse,       // the prose between two questions, tasks or blocks of commands
  kSlideNotes,  // the notes of one slide
  kNotes,       // those of the whole step
  kWayIn,       // the sentence of the lesson's `raft step` block
};

struct TextField {
  FieldKind kind = FieldKind::kProse;
  TextEditor editor{};
  std::string headline{};  // of a press that has a `heading`. Empty: the old one stays
  bool removed = false;    // the press goes, with its headline

  // These say where the field stands in the lesson.
  std::optional<FiledParagraph> heading{};
  std::vector<FiledParagraph> paragraphs{};
  std::vector<Piece> figures{};  // the code, pictures and tables of a press, which no field edits
  std::size_t questions_before = 0;  // in its step
  bool after_task = false;
  lesson::SlideId slide{};  // for kSlideNotes

  // REQUIRES: it is a field of the wall.
  std::size_t first_line() const;
};

class StepForm {
 public:
  StepForm() = default;
  // A step that the source lacks gets no fields.
  StepForm(Source source, std::size_t step);

  // If one of them is empty, the old text stays.
  std::string title, goal, step_title;
  // In the order of their kinds. A step has at least one of prose, and exactly one of notes.
  std::vector<TextField> fields;

  const Source& source() const { return source_; }
  // True if the class gets the wall's fields. Otherwise it gets the prose.
  bool has_wall() const { return !fields.empty() && fields.front().kind == FieldKind::kWall; }
  bool asks() const;
  // Returns a small value that changes whenever something is typed.
  std::vector<std::string> stamp() const;
  // True if something was typed since the last write().
  bool is_changed() const { return written_ != stamp(); }
  // Returns the lesson with all that was typed.
  std::string text() const;
  // The same, and is_changed() becomes false.
  std::string write();

  // Returns the wall's field whose headline begins this slide. None for any other slide.
  std::optional<std::size_t> wall_of(lesson::SlideId slide) const;
  // Returns the scene that shows the field, or that its notes are for. None if there is no such
  // one.
  std::optional<std::size_t> press_of(std::size_t field, const Outline& outline) const;
  // Returns the scene with the words that the fields have now.
  Scene as_typed(std::size_t press, const Outline& outline) const;

 private:
  void add_walls();
  void add_figures();
  void add_prose();
  void add_slide_notes();
  void add_way_in();
  // Returns the paragraphs inside the block, or inside the step's blocks of this kind.
  std::vector<FiledParagraph> paragraphs_in(const Piece& block) const;
  std::vector<FiledParagraph> paragraphs_in(const std::string& info) const;
  std::vector<Change> changes_of(const TextField& field) const;
  Change new_slide_notes(lesson::SlideId slide, const Lines& notes) const;

  Source source_{""};
  std::size_t step_ = 0;
  std::vector<std::string> written_ = stamp();
};

}  // namespace story
