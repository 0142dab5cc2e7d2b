// What is remembered is there at the next start, for each of several windows, and goes when it is
// to go.
#include "app/teaching/progress/memory.h"

#include <gtest/gtest.h>

#include "app/teaching/progress/text.h"

namespace progress {
namespace {

// What a browser keeps is such a place, too.
struct Kept {
  std::string text, aside;
  int writes = 0;
  bool fails = false;
};

class TextStore : public Store {
 public:
  explicit TextStore(Kept& kept) : kept_(kept) {}
  Result<std::string> read() override { return kept_.text; }
  Status change(const Make& make) override {
    if (kept_.fails) return Error{Code::kIo, "no room"};
    RAFT_TRY_ASSIGN(std::string text, make(kept_.text));
    kept_.writes += text != kept_.text ? 1 : 0;
    kept_.text = std::move(text);
    return ok();
  }
  Status set_aside(const std::string& damaged) override {
    kept_.aside = damaged;
    return ok();
  }
  Status forget_set_aside() override {
    kept_.aside.clear();
    return ok();
  }
  std::string stamp() override { return std::to_string(kept_.writes); }
  std::string name() const override { return "kept"; }

 private:
  Kept& kept_;
};

class MemoryTest : public testing::Test {
 protected:
  Memory window() {
    Memory memory([this] { return now; });
    memory.keep_in(std::make_unique<TextStore>(kept));
    return memory;
  }
  static QuestionPlace question(const std::string& marks) { return {marks, 2, 1, nullptr}; }

  Kept kept;
  Seconds now = 1000;
};

TEST_F(MemoryTest, IsThereAtTheNextStart) {
  Memory memory = window();
  memory.remember_step("01-a", 2, 5, false);
  memory.remember_answer("01-a", question("abc"), 3, false);
  memory.remember_solved("split-vote", 9);
  now = 2000;
  memory.remember_solved("split-vote", 4);
  memory.remember_solved("split-vote", 6);
  Memory next = window();
  EXPECT_EQ(next.learnt(), memory.learnt());
  EXPECT_EQ(next.best("split-vote"), 4u);
  EXPECT_TRUE(next.solved("split-vote"));
  EXPECT_FALSE(next.solved("another"));
  EXPECT_EQ(next.learnt().lessons.at("01-a").questions.at("abc").answers,
            (std::vector<Answer>{{1000, 3, false}}));
}

TEST_F(MemoryTest, TwoWindowsKeepEachOthersEntries) {
  Memory one = window(), two = window();
  one.remember_answer("01-a", question("abc"), 1, true);
  two.remember_answer("01-a", question("def"), 2, false);
  two.remember_solved("p", 3);
  one.remember_answer("02-b", question("abc"), 1, true);
  Memory next = window();
  EXPECT_EQ(next.learnt().lessons.at("01-a").questions.size(), 2u);
  EXPECT_EQ(next.learnt().lessons.size(), 2u);
  EXPECT_TRUE(next.solved("p"));
  EXPECT_EQ(two.learnt().lessons.size(), 1u);
  two.refresh();
  EXPECT_EQ(two.learnt(), next.learnt());
}

TEST_F(MemoryTest, WhatOneWindowForgetsTheOtherDoesNotBringBack) {
  Memory one = window(), two = window();
  one.remember_solved("p", 3);
  two.refresh();
  kept.aside = "damaged";
  ASSERT_TRUE(one.forget());
  EXPECT_EQ(kept.text, "");
  EXPECT_EQ(kept.aside, "");
  EXPECT_TRUE(one.learnt().empty());
  two.remember_solved("q", 3);
  EXPECT_FALSE(window().solved("p"));
  EXPECT_TRUE(window().solved("q"));
}

TEST_F(MemoryTest, ADamagedOneIsKeptAsideAndReadAsFarAsItGoes) {
  window().remember_solved("p", 3);
  const std::string damaged = kept.text + "{\"puzzle\":\"half";
  kept.text = damaged;
  Memory memory = window();
  EXPECT_TRUE(memory.solved("p"));
  EXPECT_EQ(kept.text, damaged) << "looking changes nothing";
  memory.remember_solved("q", 1);
  EXPECT_EQ(kept.aside, damaged);
  EXPECT_EQ(read_learnt(kept.text).damaged, 0u);
  EXPECT_TRUE(window().solved("p"));
  EXPECT_NE(memory.take_problem().find("kept: was damaged"), std::string::npos);
  EXPECT_EQ(memory.take_problem(), "");
}

TEST_F(MemoryTest, OneOfANewerVersionStaysAsItIs) {
  const std::string newer = "{\"raftarium\":\"learning\",\"version\":3}\n{\"puzzle\":\"p\"}\n";
  kept.text = newer;
  Memory memory = window();
  EXPECT_NE(memory.take_problem().find("newer version"), std::string::npos);
  memory.remember_solved("q", 1);
  memory.remember_solved("r", 1);
  EXPECT_EQ(memory.take_problem(), "") << "it was said";
  EXPECT_TRUE(memory.solved("q")) << "for as long as the window is there";
  EXPECT_FALSE(memory.forget());
  EXPECT_EQ(kept.text, newer);
  EXPECT_EQ(kept.aside, "");
}

TEST_F(MemoryTest, WhatCouldNotBeKeptGoesAlongWithTheNext) {
  Memory memory = window();
  kept.fails = true;
  memory.remember_solved("p", 3);
  EXPECT_EQ(memory.take_problem(), "no room");
  EXPECT_TRUE(memory.solved("p"));
  kept.fails = false;
  memory.remember_solved("q", 3);
  EXPECT_TRUE(window().solved("p"));
}

TEST_F(MemoryTest, WithoutAPlaceItLastsAsLongAsTheWindow) {
  Memory memory;
  memory.remember_solved("p", 3);
  memory.refresh();
  EXPECT_TRUE(memory.solved("p"));
  ASSERT_TRUE(memory.forget());
  EXPECT_FALSE(memory.solved("p"));
  EXPECT_GT(wall_clock(), 1'700'000'000u);
}

}  // namespace
}  // namespace progress
