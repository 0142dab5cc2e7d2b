// Divides a lesson into the sections of its web page, and plays it once with its model answers. A
// section is a step, or the part of a step up to the commands that decide a question or a task.
#pragma once

#include <memory>
#include <span>
#include <string>
#include <vector>

#include "app/front_ends/pages/canvas.h"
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
  bool has_writes = false;  // in the end, the logs hold more than a leader's first entry
  // What is hidden before the section's questions are answered, and before those of a later section
  // are.
  lesson::Covers covers, covers_after;
  // What the step points at before the reader has answered or acted, and afterwards.
  presenting::Pointed pointed, pointed_after;

  const sim::Position& end() const { return stretches.empty() ? rest : stretches.back().end; }
  bool names_panel(std::string_view name) const;
  bool is_about_logs() const;
  bool has_logs() const { return has_writes || is_about_logs(); }
};

struct Outline {
  lesson::Lesson lesson;  // the run has judged its questions
  std::unique_ptr<session::Session> run, opening_run;
  std::vector<Section> sections;
};

// Errors: a block of the lesson fails, or the lesson needs disk images.
Result<std::unique_ptr<Outline>> outline_of(lesson::Lesson lesson);

}  // namespace pages
