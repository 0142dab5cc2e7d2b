// Divides a lesson into the sections of its web page, and plays it once with its model answers. A
// section is a step, or the part of a step up to the commands that decide a question or a task.
//
// The scenes of app/teaching/lesson/outline are for a class: they follow the wall's texts, omit
// trimmed steps, and do the tasks. A reader gets all the prose, and a button for each command.
#pragma once

#include <memory>
#include <span>
#include <string>
#include <vector>

#include "app/presenting/for_class/class_scene.h"
#include "app/teaching/lesson/lesson.h"

namespace pages {

// A stretch of the run that waits for the reader's answer, or for a press of the section's button.
struct Stretch {
  std::string label, icon;
  sim::Position end;
};

struct Section {
  session::Session* run = nullptr;  // belongs to the outline
  bool opening = false;
  std::size_t step = 0;
  bool begins_step = false;
  std::span<const lesson::Part> parts;
  std::vector<const lesson::Predict*> questions;
  const lesson::Focus* focus = nullptr;
  // The section plays from `from` to `rest` by itself. The stretches follow.
  sim::Position from, rest;
  std::vector<Stretch> stretches;
  bool by_hand = false;
  // What is hidden before the section's questions are answered, and before those of a later section
  // are.
  lesson::Covers covers, covers_after;
  // What the step points at before the reader has answered or acted, and afterwards. May be null.
  const lesson::Focus *pointed = nullptr, *pointed_after = nullptr;
  // Its cues in the class picture are those from `rest_cue` to `end_cue`: one for the rest, and one
  // for the end of each stretch. Without a stretch, an answer may still change what is pointed at.
  const presenting::ClassScene* scene = nullptr;  // belongs to the outline
  std::size_t rest_cue = 0, end_cue = 0;

  const sim::Position& end() const { return stretches.empty() ? rest : stretches.back().end; }
  bool names_panel(std::string_view name) const;
};

struct Outline {
  lesson::Lesson lesson;  // the run has judged its questions
  std::unique_ptr<session::Session> run, opening_run;
  presenting::ClassScene scene, opening_scene;
  std::vector<Section> sections;

  // Returns the last section of the step that the lesson's card shows.
  const Section& pictured() const;
};

// Errors: a block of the lesson fails, or the lesson needs disk images.
Result<std::unique_ptr<Outline>> outline_of(lesson::Lesson lesson);

}  // namespace pages
