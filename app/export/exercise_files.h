// Writes exercises for paper, for learning platforms and for programs, in the current language.
#pragma once

#include <cstdint>
#include <span>
#include <string>

#include "app/support/os/system.h"
#include "app/teaching/exercises/problem.h"
#include "raft/result.h"

namespace exporter {

// Which pages a file for paper has.
enum class Pages : std::uint8_t { kAll, kSheets, kKey };

struct ExerciseSet {
  std::span<const exercises::Problem> problems;
  std::string origin;  // the command that makes the same problems
  Pages pages = Pages::kAll;
  // Without Cairo there are no pictures, so a quiz shows the logs as a table.
  bool pictures = !os::kWebAssembly;
};

// Errors: those of documents.h.
Result<std::string> exercises_pdf(const ExerciseSet& set);
// Returns the same pages as a web page to print. Errors: those of load_text_measure().
Result<std::string> exercises_html(const ExerciseSet& set);
Result<std::string> exercises_moodle(const ExerciseSet& set);
// Returns a zip file in QTI 1.2, as Canvas imports it.
Result<std::string> exercises_qti(const ExerciseSet& set);
Result<std::string> exercises_json(const ExerciseSet& set);

}  // namespace exporter
