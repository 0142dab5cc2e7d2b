// What a learner hands in (docs/formats.md): lessons, questions and answers, in their order and
// without times. Of person and machine it has nothing but the name that somebody wrote.
#pragma once

#include <string>
#include <string_view>

#include "app/teaching/progress/learnt.h"
#include "raft/result.h"

namespace progress {

inline constexpr std::uint64_t kHandedInVersion = 1;
inline constexpr std::uint64_t kMostHandedInBytes = 4u << 20;
inline constexpr std::size_t kMostWriterBytes = 200;

struct HandedIn {
  std::string name;  // empty: the learner wrote none
  std::string copy;  // a number by chance, by which copies of one file are known
  std::map<std::string, LessonLearnt> lessons;
};

// What there is to hand in of what was learnt. Errors: no lesson was begun, or the name is too
// long.
Result<HandedIn> hand_in(const Learnt& learnt, const std::string& name);

std::string print_handed_in(const HandedIn& handed_in);
// Errors: kInvalidArgument, it is something else; kVersion, it is newer; kCorruption, what cannot
// be.
Result<HandedIn> read_handed_in(std::string_view text);

}  // namespace progress
