// Keeps a learner's progress between starts of the program, on this machine only. Each change is
// saved at once, and merged with what other windows have saved.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "app/teaching/progress/learnt.h"
#include "app/teaching/progress/question.h"
#include "app/teaching/progress/store.h"

namespace progress {

Seconds wall_clock();

class Memory {
 public:
  using Clock = std::function<Seconds()>;
  // Without a store, the progress lasts only until the program exits.
  explicit Memory(Clock clock = wall_clock) : clock_(std::move(clock)) {}
  void keep_in(std::unique_ptr<Store> store);

  // `lesson` is the name from lesson::name_of(). `choice` is from stored_number().
  void remember_answer(const std::string& lesson, const QuestionPlace& question,
                       std::uint64_t choice, bool right);
  // `step` is the furthest step shown, counted from 1. `file` is the lesson's path, or empty for a
  // bundled lesson.
  void remember_step(const std::string& lesson, std::uint64_t step, std::uint64_t steps,
                     bool finished, const std::string& file = {});

  // `puzzle` is the name from lesson::name_of(). Only the lowest number of moves is kept.
  void remember_solved(const std::string& puzzle, std::uint64_t moves);
  bool solved(const std::string& puzzle) const { return best(puzzle).has_value(); }
  std::optional<std::uint64_t> best(const std::string& puzzle) const;  // the fewest moves

  // Counts an answer to a problem of this kind, such as "elect".
  void remember_practice(std::string_view kind, std::uint64_t level, bool right);

  // Returns the last option that was chosen for each question, by Predict::index.
  std::map<std::size_t, std::size_t> last_choices(const std::string& name,
                                                  const lesson::Lesson& lesson) const;
  // Returns none once the lesson is finished, because a learner who returns to it starts afresh.
  std::map<std::size_t, std::size_t> choices_so_far(const std::string& name,
                                                    const lesson::Lesson& lesson) const;

  const Learnt& learnt() const { return learnt_; }
  Seconds now() const { return clock_(); }
  // Increases whenever the progress changes.
  std::uint64_t version() const { return version_; }

  // Loads the changes that other windows have saved.
  void refresh();
  // Deletes all progress, including the damaged files that were set aside.
  Status forget();
  // Returns the message of the latest error in saving or reading, and clears it. Returns an empty
  // string if there is no new error.
  std::string take_problem() { return std::exchange(problem_, {}); }

 private:
  void remember(const Learnt& entry);
  Result<Learnt> read(const std::string& text) const;
  void tell(const Status& done);

  Clock clock_;
  std::unique_ptr<Store> store_;  // may be null
  Learnt learnt_;
  Learnt waiting_;  // changes that are not in the store yet
  std::string stamp_;
  std::string sitting_;  // see PracticeKey; empty until the first answer
  std::uint64_t version_ = 0;
  std::string problem_, told_;
};

}  // namespace progress
