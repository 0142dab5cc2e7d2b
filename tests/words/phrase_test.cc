// Sentences from values, in each language.
#include "app/support/words/phrase.h"
#include "app/support/words/lists.h"

#include <gtest/gtest.h>

#include <set>

#include "app/simulation/teller/narrate.h"
#include "app/simulation/teller/note.h"
#include "app/support/words/tr.h"

namespace words {
namespace {

TEST(Phrase, AListHasTheChineseCommaOnlyInChinese) {
  const Phrase nodes = node_list({{1}, {2}, {5}});
  const Phrase entries = with_item(with_item({}, Phrase::as_is("x=1")), Phrase::as_is("y=2, 3"));
  const LanguageScope chinese(Language::kChinese);
  EXPECT_EQ(nodes.text(), "n1、n2、n5");
  EXPECT_EQ(nodes.english(), "n1 n2 n5");
  EXPECT_EQ(entries.text(), "x=1、y=2, 3");
  EXPECT_EQ(entries.english(), "x=1, y=2, 3");
}

TEST(Phrase, SpeaksTheLanguageInWhichItIsRead) {
  const Phrase said = phrase("{1} leads term {2}", raft::NodeId{1}, raft::Term{3});
  EXPECT_EQ(said.text(), "n1 leads term 3");
  const LanguageScope chinese(Language::kChinese);
  EXPECT_EQ(said.text(), "n1 领导任期 3");
  EXPECT_EQ(said.english(), "n1 leads term 3");  // whoever writes files
}

TEST(Phrase, APartIsTranslatedWithTheWhole) {
  const Phrase said = phrase("its last entry ({1}) is older than mine ({2})",
                             phrase("term {1}, index {2}", 2, 5), phrase("none, my log is empty"));
  EXPECT_EQ(said.english(),
            "its last entry (term 2, index 5) is older than mine (none, my log is empty)");
  const LanguageScope chinese(Language::kChinese);
  EXPECT_EQ(said.text(), "它的末条（任期 2，索引 5）比我的（无，我的日志为空）旧");
}

TEST(Phrase, WhatSomebodyTypedStaysAsItIs) {
  // A place and a word of the table, as keys of somebody's.
  const Phrase said = phrase("{1} was asked ({2})", std::string("{2}"), std::string("Logs"));
  EXPECT_EQ(said.english(), "{2} was asked (Logs)");
  const LanguageScope chinese(Language::kChinese);
  EXPECT_EQ(said.text(), "{2} 发出（Logs）");
}

TEST(Phrase, AKeyIsQuotedWhereTheTableHasNone) {
  const LanguageScope chinese(Language::kChinese);
  EXPECT_EQ(Phrase::of_key("it cannot go on").text(), "它无法继续");
  EXPECT_EQ(Phrase::of_key("table kv: row 3 is gone").text(), "table kv: row 3 is gone");
}

TEST(Phrase, IsEmptyOrEqualByWhatItSays) {
  EXPECT_TRUE(Phrase().empty());
  EXPECT_EQ(Phrase().text(), "");
  EXPECT_FALSE(phrase("halts").empty());
  EXPECT_EQ(phrase("follows {1}", raft::NodeId{2}), phrase("follows {1}", raft::NodeId{2}));
  EXPECT_FALSE(phrase("follows {1}", raft::NodeId{2}) == phrase("follows {1}", raft::NodeId{3}));
}

TEST(Narrate, LeavesOutTheNameForAListBelowIt) {
  sim::Fact vote;
  vote.kind = sim::FactKind::kVote;
  vote.node = {4};
  vote.has_core = true;
  vote.core.kind = raft::EventKind::kVoteGranted;
  vote.core.peer = {3};
  const Narration told = narrate(vote);
  EXPECT_EQ(told.what.english(), "n4 grants n3 its vote");
  EXPECT_EQ(told.did.capitalised().english(), "Grants n3 its vote");
  const LanguageScope chinese(Language::kChinese);
  EXPECT_EQ(told.what.text(), "n4 把票投给 n3");
  EXPECT_EQ(told.did.capitalised().text(), "把票投给 n3");
}

// Each has a sentence of its own, and a Chinese one.
TEST(Narrate, EveryNoteAndEveryLossHasWords) {
  const LanguageScope chinese(Language::kChinese);
  std::set<std::string> told;
  const auto expect_words = [&told](const Phrase& said) {
    EXPECT_TRUE(told.insert(said.english()).second) << said.english();
    EXPECT_NE(said.text(), said.english());
  };
  for (int i = 0; i <= static_cast<int>(kv::NoteKind::kDoesNotChange); ++i) {
    expect_words(note_words({.kind = static_cast<kv::NoteKind>(i),
                             .peer = {2},
                             .entry = {7},
                             .chunk = 1,
                             .chunks = 3,
                             .bytes = 99,
                             .why = "x"}));
  }
  for (int i = 0; i <= static_cast<int>(sim::Loss::kByHand); ++i)
    expect_words(loss_words(static_cast<sim::Loss>(i)));
}

}  // namespace
}  // namespace words
