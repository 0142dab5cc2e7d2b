// Writes exercises for paper, for learning platforms and for programs, in the current language.
#pragma once

#include <span>
#include <string>

#include "app/teaching/exercises/problem.h"
#include "raft/result.h"

namespace exporter {

struct ExerciseSet {
  std::span<const exercises::Problem> problems;
  std::string origin;  // the command that makes the same problems
};

// Errors: those of documents.h.
Result<std::string> exercises_pdf(const ExerciseSet& set);
Result<std::string> exercises_moodle(const ExerciseSet& set);
// Returns a zip file in QTI 1.2, as Canvas imports it.
Result<std::string> exercises_qti(const ExerciseSet& set);
Result<std::string> exercises_json(const ExerciseSet& set);

}  // namespace exporter
