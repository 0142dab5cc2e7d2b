// Finding lessons and their steps by words.
#include "app/teaching/lesson/word_search.h"

#include <gtest/gtest.h>

namespace lesson {
namespace {

WordSearch two_lessons() {
  return WordSearch({{"a.md",
                      "1",
                      "",
                      {"Elections", {{"Elections"}}},
                      {{"One", {{"A node may release 12 votes."}}},
                       {"Two", {{"The leader crashes."}, {"Pre-vote asks first."}}},
                       {"Three", {{"领导者崩溃了。"}}}}},
                     {"b.md",
                      "2",
                      "",
                      {"Clocks", {{"Clocks"}}},
                      {{"One", {{"The leader waits."}}}, {"Two", {{"Leases end."}}}}}});
}

std::string found_for(std::string_view question) {
  const WordSearch search = two_lessons();
  std::string all;
  for (const WordSearch::Found& found : search.find(question))
    all += search.entries()[found.entry].path + ":" + std::to_string(found.step + 1) + " ";
  return all;
}

TEST(WordSearch, LeadsToTheStepThatHasTheWord) {
  EXPECT_EQ(found_for("LEASE"), "b.md:2 ");
  EXPECT_EQ(found_for("prevote"), "a.md:2 ");
  EXPECT_EQ(found_for("crashed"), "a.md:2 ");
  EXPECT_EQ(found_for("clock"), "b.md:1 ");
  EXPECT_EQ(found_for("servers"), "a.md:1 ");
  EXPECT_EQ(found_for("崩溃了怎么办？"), "a.md:3 ");
  EXPECT_EQ(two_lessons().find("pre-vote").front().excerpt, "Pre-vote asks first.");
}

TEST(WordSearch, PutsTheLessonWithTheRareWordFirst) {
  EXPECT_EQ(found_for("What if the leader waits?"), "b.md:1 a.md:2 ");
  EXPECT_FALSE(two_lessons().find("leader waits").back().has_all_words);
}

TEST(WordSearch, TakesNumbersAndNonsense) {
  EXPECT_EQ(found_for("2"), "b.md:1 ");
  EXPECT_EQ(found_for(" "), "a.md:1 b.md:1 ");
  for (const char* nonsense : {"zebra", "?", "-", "\xff\xfe", "12"})
    EXPECT_EQ(found_for(nonsense), "") << nonsense;
}

}  // namespace
}  // namespace lesson
