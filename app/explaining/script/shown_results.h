// The results of a run beside a text that may have been edited since.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "app/explaining/script/outcome.h"
#include "app/explaining/script/spot.h"

namespace script {

// Unless a comment says otherwise, lines have their numbers in the present text.
class ShownResults {
 public:
  ShownResults(Outcome outcome, const std::string& text);

  const Outcome& outcome() const { return outcome_; }
  void drop_checkpoints() { outcome_.run.checkpoints.reset(); }
  // Call it after each change of the text. No result counts as changed afterwards.
  void lay_beside(const std::string& text);
  const LineMap& map() const { return map_; }
  // The first line that differs from the text that has run, or 0 if the texts are equal.
  std::size_t first_edited() const { return first_edited_; }
  // Null if the line is new.
  const Line* line(std::size_t number) const;

  // Notes which results differ from those of the run before. Both lie beside the same text.
  void compare_with(const ShownResults& before);
  // Takes over the changed results and the chosen line from an earlier state of the same run.
  void continue_from(const ShownResults& before);
  bool has_changed(std::size_t number) const {
    return number < changed_.size() && changed_[number];
  }

  // Returns the line that `at` is in, or at the end of.
  std::size_t line_at(const sim::Position& at) const;
  // Returns the first line that has not passed at `at`, or 0.
  std::size_t line_after(const sim::Position& at) const;
  Spot spot(const session::Session& session, const sim::Position& at) const;

  // If several lines end at the position, this one is meant. It has its number in outcome().
  std::size_t chosen = 0;

 private:
  std::size_t ran_line_at(const sim::Position& at) const;

  Outcome outcome_;
  LineMap map_;
  std::size_t first_edited_ = 0;
  std::vector<std::size_t> reached_;  // the lines of outcome() that have run
  std::vector<bool> changed_;
};

}  // namespace script
