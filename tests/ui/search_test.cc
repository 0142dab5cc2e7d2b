// Session > Search: what is found opens as a run, what cannot be searched says why.
#include <gtest/gtest.h>

#include <chrono>
#include <thread>

#include "app/front_ends/window/features/watch/actions.h"
#include "app/front_ends/window/features/watch/watch_state.h"
#include "app/front_ends/window/widgets/widgets.h"
#include "tests/ui/harness.h"

namespace ui {
namespace {

// Another process works: frames, and time for it.
bool wait(Harness& h) {
  for (int i = 0; i < 6000 && h.state().own<WatchState>().search.running; ++i) {
    h.frame();
    std::this_thread::sleep_for(std::chrono::milliseconds(10));
  }
  h.frame(3);
  return !h.state().own<WatchState>().search.running;
}

void open_search(Harness& h) {
  h.app().perform(action::kSearch);
  h.frame(3);
  ASSERT_EQ(h.state().dialog.open, Dialog::kSearch);
}

TEST(SearchDialog, WhatBreaksOpensAsARun) {
  Harness h(with_leader());
  ASSERT_TRUE(h.app().session().act(sim::SetMistake{raft::Mistake::kVoteTwice, true, {}}));
  h.state().own<WatchState>().search.entries = "1";
  open_search(h);
  ASSERT_TRUE(h.click("dialog.yes"));
  ASSERT_EQ(h.state().dialog.error, "");
  ASSERT_TRUE(wait(h));
  // The run that was open is in no file.
  EXPECT_EQ(h.state().dialog.open, Dialog::kUnsaved);
  ASSERT_TRUE(h.click("dialog.discard"));
  h.frame(3);
  EXPECT_EQ(h.state().dialog.open, Dialog::kNone);
  ASSERT_FALSE(h.app().session().violations().empty());
  EXPECT_EQ(h.app().session().violations().front().property, check::Property::kVoteOnce);
}

TEST(SearchDialog, SaysThatNothingBreaks) {
  Harness h(with_leader());
  h.state().own<WatchState>().search.entries = h.state().own<WatchState>().search.terms = "1";
  h.state().own<WatchState>().search.crashes = "0";
  open_search(h);
  ASSERT_TRUE(h.click("dialog.yes"));
  ASSERT_TRUE(wait(h));
  EXPECT_NE(h.state().own<WatchState>().search.told.find("all that can happen"), std::string::npos);
  EXPECT_EQ(h.state().dialog.open, Dialog::kSearch);
}

TEST(SearchDialog, ClosingItGivesUp) {
  Harness h(with_leader());
  h.state().own<WatchState>().search.terms = "3";
  open_search(h);
  ASSERT_TRUE(h.click("dialog.yes"));
  h.frame(3);
  ASSERT_TRUE(h.state().own<WatchState>().search.running);
  ASSERT_TRUE(h.click("dialog.no"));
  h.frame(3);
  EXPECT_FALSE(h.state().own<WatchState>().search.running);
  EXPECT_EQ(h.state().dialog.open, Dialog::kNone);
}

TEST(SearchDialog, WrongWordsAreToldInTheirPlace) {
  Harness h(with_leader());
  h.state().own<WatchState>().search.terms = "many";
  open_search(h);
  ASSERT_TRUE(h.click("dialog.yes"));
  h.frame(2);
  EXPECT_NE(h.state().dialog.error.find("Terms"), std::string::npos);
  ASSERT_TRUE(h.click("dialog.no"));
  h.frame(2);
  h.state().own<WatchState>().search.terms = "1";
  h.state().own<WatchState>().search.goal = "value n1 x = 1";
  open_search(h);
  ASSERT_TRUE(h.click("dialog.yes"));
  h.frame(2);
  EXPECT_NE(h.state().dialog.error.find("value n1 x"), std::string::npos);
}

}  // namespace
}  // namespace ui
