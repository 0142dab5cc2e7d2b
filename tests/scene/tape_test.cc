#include <gtest/gtest.h>

#include <algorithm>

#include "app/pictures/desk_picture/tape.h"

namespace scene {
namespace {

TEST(Tape, TimeAndPlaceAreInverse) {
  TapeInput input;
  input.box = {24, 0, 1872, 72};
  for (const std::uint64_t now : {0ull, 500ull, 39000ull, 12345678ull}) {
    input.now = {now};
    const TapeScale scale = tape_scale(input);
    for (std::uint64_t at = 0; at <= now; at += now / 7 + 1) {
      const auto back = scale.instant_at(scale.x_of({at})).millis;
      const auto off = back > at ? back - at : at - back;
      EXPECT_LE(off, scale.span / 1000) << at;
    }
    EXPECT_LE(scale.x_of(input.now), scale.x1);
  }
}

TEST(Tape, ManyBandsAndMarksStayCheap) {
  TapeInput input;
  input.box = {24, 0, 1872, 72};
  for (std::uint64_t i = 0; i < 100000; ++i) {
    input.bands.push_back({{i * 1000}, {i * 1000 + 900}, {i + 1}, {1 + i % 5}});
    input.events.push_back({{i * 1000}, TapeMark::kWrite});
    input.events.push_back({{i * 1000}, TapeMark::kCrash});
  }
  input.now = {100000000};
  const RoughMeasure measure;
  DisplayList list(measure);
  build_tape(input, dark_theme(), list);
  EXPECT_LT(list.shapes().size(), 12000u);
}

TEST(Tape, NamesTheLeaderOfATerm) {
  TapeInput input;
  input.box = {24, 0, 1872, 72};
  input.bands.push_back({{10000}, {35000}, {3}, {2}});
  input.now = {35000};
  const RoughMeasure measure;
  DisplayList list(measure);
  build_tape(input, dark_theme(), list);
  bool named = false;
  for (const Shape& shape : list.shapes())
    named |= shape.kind == ShapeKind::kText && list.text_of(shape) == "term 3 · n2";
  EXPECT_TRUE(named);
}

// Returns the box of this text on the tape, or an empty box.
Box text_on_tape(const TapeInput& input, std::string_view text) {
  const RoughMeasure measure;
  DisplayList list(measure);
  build_tape(input, dark_theme(), list);
  for (const Shape& shape : list.shapes()) {
    if (shape.kind == ShapeKind::kText && list.text_of(shape) == text) return shape.box;
  }
  return {};
}

TEST(Tape, AWriteTakesOnlyTheRoomThatFaultsLeave) {
  TapeInput input;
  input.box = {24, 0, 1200, 72};
  input.now = {35000};
  input.events = {{.at = {10000}, .text = "write x=1"},
                  {{11000}, TapeMark::kCrash, {2}, "", words::deed::crashes()},
                  {.at = {12000}, .text = "write x=2"},
                  {.at = {30000}, .text = "delete x"}};
  const TapeScale scale = tape_scale(input);
  EXPECT_NEAR(text_on_tape(input, "write x=1").right(), scale.x_of({10000}) - 11, 1);
  EXPECT_GT(text_on_tape(input, "n2 crashes").w, 0);
  EXPECT_GT(text_on_tape(input, "write x=2").x, text_on_tape(input, "n2 crashes").right());
  EXPECT_NEAR(text_on_tape(input, "delete x").x, scale.x_of({30000}) + 11, 1);
  input.events.push_back({.at = {30100}, .text = "delete y"});
  EXPECT_GT(text_on_tape(input, "2 writes").w, 0);
  EXPECT_EQ(text_on_tape(input, "delete y").w, 0);
}

TEST(Tape, ManyFaultsAtOnceHideNeitherTheirNumberNorAViolation) {
  TapeInput input;
  input.box = {24, 0, 1200, 72};
  input.now = {35000};
  for (std::uint64_t id = 1; id <= 6; ++id)
    input.events.push_back({{10000}, TapeMark::kCrash, {id}, "", words::deed::crashes()});
  for (std::uint64_t id = 1; id <= 6; ++id)
    input.events.push_back({{20000 + id}, TapeMark::kRestart, {id}, "", words::deed::restarts()});
  input.events.push_back({{20010}, TapeMark::kViolation, {}, "monotonic"});
  EXPECT_GT(text_on_tape(input, "6 nodes crash").w, 0);
  EXPECT_GT(text_on_tape(input, "monotonic").w, 0);
}

TEST(Tape, LooksAheadToTheAwaitedTimer) {
  TapeInput input;
  input.box = {24, 0, 1200, 72};
  input.now = {35000};
  input.awaited = TapeAwaited{{45000}, "c1 tries n3"};
  EXPECT_NEAR(text_on_tape(input, "c1 tries n3").x, tape_scale(input).x_of({45000}) + 11, 1);
  input.tip = {36000};
  EXPECT_EQ(text_on_tape(input, "c1 tries n3").w, 0);
  input.now = input.tip;
  input.awaited->at = {10'000'000};
  EXPECT_EQ(tape_scale(input).span, 40000u);
  EXPECT_GT(text_on_tape(input, "c1 tries n3 →").w, 0);
}

TEST(Tape, OnlyWhatNobodyLedIsHatched) {
  TapeInput input;
  input.box = {24, 0, 1872, 72};
  input.bands.push_back({{10000}, {35000}, {3}, {2}});
  input.bands.push_back({{50000}, {80000}, {4}, {1}});
  input.now = {90000};
  const RoughMeasure measure;
  DisplayList list(measure);
  build_tape(input, dark_theme(), list);
  const TapeScale scale = tape_scale(input);
  std::vector<Box> hatched;
  for (const Shape& shape : list.shapes()) {
    if (shape.kind == ShapeKind::kClip) hatched.push_back(shape.box);
  }
  const auto covers = [&](std::uint64_t at) {
    const float x = scale.x_of({at});
    return std::any_of(hatched.begin(), hatched.end(),
                       [&](const Box& box) { return box.x <= x && x < box.right(); });
  };
  for (const std::uint64_t at : {100u, 9000u, 40000u, 49000u, 82000u, 89000u})
    EXPECT_TRUE(covers(at)) << at;
  for (const std::uint64_t at : {12000u, 30000u, 52000u, 78000u, 95000u}) EXPECT_FALSE(covers(at));
}

}  // namespace
}  // namespace scene
