// One problem after another, each with its verdict and the run that decides it. The window, the
// web page and a room all use it.
#pragma once

#include "app/teaching/exercises/generator.h"

namespace exercises {

class Practice {
 public:
  // REQUIRES: `level` is 1 to kLevels.
  Practice(std::uint64_t seed, std::uint64_t level);
  // Asks only this problem.
  explicit Practice(Problem problem) : problem_(std::move(problem)) {}

  // Returns 0 for a single given problem.
  std::uint64_t level() const { return level_; }
  const Problem& problem() const { return problem_; }
  // Does nothing for a single given problem.
  void next();

  // Without an option, only shows the answer. Returns false if it is shown already, or if there is
  // no such option.
  bool answer(std::optional<std::size_t> option);
  bool decided() const { return decided_; }
  std::optional<std::size_t> chosen() const { return chosen_; }
  bool is_right() const { return chosen_ == problem_.right; }

  // These three need decided().
  words::Phrase verdict() const;
  // What is wrong with the chosen option, and the reason for the right one.
  words::Phrase explanation() const;
  // A scenario that refutes the chosen option, or else shows the right one. It is empty if a rule
  // decides: for logs that cannot occur, and for a single message.
  std::string deciding_run() const;

 private:
  std::optional<Generator> generator_;
  std::uint64_t seed_ = 0, level_ = 0;
  std::size_t made_ = 0;
  Problem problem_;
  bool decided_ = false;
  std::optional<std::size_t> chosen_;
};

// The three questions about given logs. REQUIRES: the first has a known answer. For the others,
// the logs can occur, and have this node or entry.
Problem occur_problem(const drawn::Drawing& drawing);
Problem win_problem(const drawn::Drawing& drawing, std::size_t candidate);
Problem entry_problem(const drawn::Drawing& drawing, drawn::Entry entry);

}  // namespace exercises
