// A question that was answered wrong comes back after 1, 3, 7 and 21 days.
#include "app/teaching/progress/schedule.h"

#include <gtest/gtest.h>

namespace progress {
namespace {

constexpr Seconds kDay = 86400, kFirst = 1'700'000'000;

Answer right(Seconds day) { return {kFirst + day * kDay, 2, true}; }
Answer wrong(Seconds day) { return {kFirst + day * kDay, 1, false}; }

// The first day on which it is asked again; nullopt: none of the next hundred.
std::optional<Seconds> day_of(const std::vector<Answer>& answers) {
  for (Seconds day = (answers.back().at - kFirst) / kDay; day < 100; ++day) {
    if (is_due(answers, kFirst + day * kDay)) return day;
  }
  return std::nullopt;
}

TEST(Schedule, WhatWasAnsweredRightIsNotAskedAgain) {
  EXPECT_EQ(day_of({right(0)}), std::nullopt);
  EXPECT_EQ(day_of({right(0), right(1)}), std::nullopt);
  EXPECT_FALSE(is_due({}, kFirst));
}

TEST(Schedule, RightAnswersLeadToLongerPausesAndToTheEnd) {
  EXPECT_EQ(day_of({wrong(0)}), 1u);
  EXPECT_EQ(day_of({wrong(0), right(1)}), 4u);
  EXPECT_EQ(day_of({wrong(0), right(1), right(4)}), 11u);
  EXPECT_EQ(day_of({wrong(0), right(1), right(4), right(11)}), 32u);
  EXPECT_EQ(day_of({wrong(0), right(1), right(4), right(11), right(32)}), std::nullopt);
}

TEST(Schedule, AWrongAnswerLeadsBackToTheFirstPause) {
  EXPECT_EQ(day_of({wrong(0), right(1), right(4), wrong(11)}), 12u);
  EXPECT_EQ(day_of({wrong(0), right(1), right(4), wrong(11), right(12)}), 15u);
  EXPECT_EQ(day_of({wrong(0), right(1), right(4), right(11), right(32), wrong(40)}), 41u);
}

TEST(Schedule, WhoOpensTheLessonAgainAtOnceIsAskedAllTheSame) {
  Answer soon = right(0);
  soon.at += 60;
  EXPECT_EQ(day_of({wrong(0), soon}), 1u);
  EXPECT_EQ(day_of({wrong(0), right(1), right(2), right(3)}), 4u) << "not before its time";
}

TEST(Schedule, SomebodyMayComeALittleEarlierInTheDay) {
  EXPECT_FALSE(is_due({wrong(0)}, kFirst + 12 * 3600));
  EXPECT_TRUE(is_due({wrong(0)}, kFirst + 21 * 3600));
}

TEST(Schedule, AnAnswerOfAClockThatWasWrongPutsNothingOffForYears) {
  EXPECT_TRUE(is_due({wrong(3650)}, kFirst));
  EXPECT_FALSE(is_due({right(3650)}, kFirst));
}

TEST(Schedule, DaysAreCountedAsPeopleDo) {
  EXPECT_EQ(days_until(*asked_again_at({wrong(0)}), kFirst), 1u);
  EXPECT_EQ(days_until(*asked_again_at({wrong(0), right(1)}), kFirst + kDay), 3u);
  EXPECT_EQ(days_until(kFirst, kFirst + 5), 1u);
}

}  // namespace
}  // namespace progress
