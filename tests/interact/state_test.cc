// Copies of a state machine share their text until they part.
#include "app/checking/interact/state.h"

#include <gtest/gtest.h>

namespace interact {
namespace {

std::string text_of(const State& state) { return state.snapshot()->data; }

void apply(State& state, std::uint64_t index, const std::string& text) {
  state.apply(raft::Entry{{1}, {index}, raft::EntryType::kNormal, text}, text);
}

TEST(InteractState, ACopyStaysAsItWas) {
  State state;
  apply(state, 1, "a");
  const State before = state;
  apply(state, 2, "b");
  EXPECT_EQ(text_of(state), "ab");
  EXPECT_EQ(text_of(before), "a");
  EXPECT_EQ(before.index(), raft::Index{1});
  State again = before;  // what a crash leaves goes on with other entries
  apply(again, 2, "c");
  apply(state, 3, "d");
  EXPECT_EQ(text_of(again), "ac");
  EXPECT_EQ(text_of(state), "abd");
  EXPECT_EQ(text_of(before), "a");
}

}  // namespace
}  // namespace interact
