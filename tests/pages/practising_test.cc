#include "app/front_ends/pages/practising.h"

#include "app/teaching/progress/memory.h"
#include "tests/pages/reader.h"

namespace pages {
namespace {

TEST(PracticePage, JudgesAnAnswerPlaysItsRunAndKeepsTheScore) {
  Reader reader;
  std::unique_ptr<Practising> begun = must(Practising::begin(7, reader.measure, reader.memory));
  const Practising& page = *begun;
  reader.live = std::move(begun);
  EXPECT_FALSE(reader.live->act("move 0"));
  reader.act("level 2");
  const exercises::Problem first = page.practice()->problem();
  EXPECT_TRUE(reader.shows("task", "Which nodes can win") && reader.shows("task", "n1 has"));
  EXPECT_FALSE(reader.shows("moves", "right") || reader.shows("score", "Show the run"));
  reader.act("run");
  EXPECT_EQ(reader.frame.parts["caption"], "") << "the run would give the answer away";
  reader.act("move " + std::to_string((first.right + 1) % 4));
  reader.act("move " + std::to_string(first.right));
  EXPECT_TRUE(reader.shows("result", "Wrong.") && reader.shows("score", "0 of 1 right"));
  reader.act("run");
  EXPECT_TRUE(reader.frame.moving && reader.shows("caption", "votes"));
  reader.wait(10);
  EXPECT_FALSE(reader.frame.moving);
  EXPECT_EQ(reader.view().term.value, drawn::highest_term(first.drawing).value + 1);
  reader.act("next");
  EXPECT_EQ(reader.frame.parts["result"] + reader.frame.parts["caption"], "");
  reader.act("move " + std::to_string(page.practice()->problem().right));
  EXPECT_TRUE(reader.shows("result", "Right.") && reader.shows("score", "1 of 2 right"));
  EXPECT_EQ(reader.live->kept(), "level 2");
}

}  // namespace
}  // namespace pages
