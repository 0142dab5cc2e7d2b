// What a lecturer reads while the class sees a slide. A block `raft notes` is for all slides of its
// step. A block `raft notes slide` is for the headline or question above it, and `raft notes
// answer` is for that question's answer.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "app/teaching/lesson/lesson.h"

namespace lesson {

// Names a slide within its step.
struct SlideId {
  std::size_t line = 0;  // of its headline or question; 0: it has neither
  bool is_answer = false;
  bool operator==(const SlideId&) const = default;
};

// `info` follows the fence of a block. Returns nullopt if that is no block of notes.
std::optional<NotesFor> notes_for(std::string_view info);
// Returns the slide that a block of notes at this line is for. `slides` are those of its step, in
// the order of their lines. REQUIRES: there is one.
SlideId slide_of_notes(const std::vector<SlideId>& slides, std::size_t line, NotesFor kind);

// Returns the slide's notes and those of its whole step, or else the step's prose.
std::vector<Block> notes_of(const Step& step, SlideId slide = {});
// The same as plain paragraphs. `names` are those of Lesson::names.
std::vector<std::string> plain_notes_of(const Step& step, const std::vector<std::string>& names,
                                        SlideId slide = {});

}  // namespace lesson
