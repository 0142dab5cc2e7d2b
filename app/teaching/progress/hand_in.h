// The file that a learner hands in (docs/formats.md). It lists answers in their order, solved
// puzzles and the score in Practice, without times. The only personal data in it is the name that
// the learner entered.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "app/teaching/progress/learnt.h"
#include "raft/result.h"

namespace progress {

inline constexpr std::uint64_t kHandedInVersion = 1;
inline constexpr std::uint64_t kMostHandedInBytes = 4u << 20;
inline constexpr std::size_t kMostWriterBytes = 200;

struct HandedIn {
  std::string name;  // empty if the learner gave none
  std::string copy;  // a random id; files with the same id are copies
  std::map<std::string, LessonLearnt> lessons;
  // Files of earlier programs do not say, which is not the same as none.
  std::optional<std::map<std::string, std::uint64_t>> puzzles{};  // the fewest moves, by name
  std::optional<Practice> practice{};                             // without sittings
};

// Builds the data to hand in. Errors: nothing was learnt, or the name is too long.
Result<HandedIn> hand_in(const Learnt& learnt, const std::string& name);

std::string print_handed_in(const HandedIn& handed_in);
// Errors: kInvalidArgument for another kind of file, kVersion for a newer format, kCorruption for
// invalid content.
Result<HandedIn> read_handed_in(std::string_view text);

}  // namespace progress
