// Divides the author's run of a lesson (lesson::PlayedParts) into sections for a student. The
// lesson screen and the lesson's web page both take their pictures from it. A section is a beat, or
// the part of a step up to the commands that decide a question or a task.
//
// The scenes of app/teaching/lesson/outline are for a class: they have less text, omit
// trimmed steps, and do the tasks. A reader gets all the prose, and makes the moves.
#pragma once

#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "app/presenting/for_class/class_scene.h"
#include "app/teaching/lesson/task.h"

namespace presenting {

struct Section {
  session::Session* run = nullptr;  // belongs to the SectionedLesson
  bool opening = false;
  std::size_t step = 0;
  bool begins_step = false;
  std::span<const lesson::Part> parts;
  const lesson::Text* sentence = nullptr;  // of its beat; null if it begins none
  std::vector<const lesson::Predict*> questions;
  const lesson::Focus* focus = nullptr;
  // The section plays from `from` to `rest` by itself. Stretches follow, which wait for the
  // reader's answer or for a move of the task. These are their ends.
  sim::Position from, rest;
  std::vector<sim::Position> stretches;
  std::optional<lesson::Task> task;
  // What is hidden before the section's questions are answered, and before those of a later section
  // are.
  lesson::Covers covers, covers_after;
  // What the step points at before the reader has answered or acted, and afterwards. May be null.
  const lesson::Focus *pointed = nullptr, *pointed_after = nullptr;
  // Its cues in the class picture are those from `rest_cue` to `end_cue`: one for the rest, and one
  // for the end of each stretch. Without a stretch, an answer may still change what is pointed at.
  const ClassScene* scene = nullptr;  // belongs to the SectionedLesson
  std::size_t rest_cue = 0, end_cue = 0;

  const sim::Position& end() const { return stretches.empty() ? rest : stretches.back(); }
  bool names_panel(std::string_view name) const;
};

struct SectionedLesson {
  lesson::Lesson lesson;  // the run has judged its questions
  std::unique_ptr<session::Session> run, opening_run;
  ClassScene scene, opening_scene;
  std::vector<Section> sections;

  // Returns the last section of the step that the lesson's card shows.
  const Section& pictured() const;
};

// Returns how long a beat's movement waits, so that its sentence is read first. It may be null.
double seconds_before_movement(const lesson::Text* sentence);

// Errors: those of lesson::boot(), or a block of the lesson fails.
Result<std::unique_ptr<SectionedLesson>> in_sections(lesson::Lesson lesson);

}  // namespace presenting
