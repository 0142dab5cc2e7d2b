// Walks through everything that the cluster can report, and fails for a kind without words.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <set>
#include <string>
#include <vector>

#include "app/simulation/teller/narrate.h"
#include "app/simulation/teller/note.h"
#include "app/simulation/teller/reason.h"
#include "app/simulation/teller/requests.h"
#include "app/simulation/teller/rule_behind.h"
#include "kv/server.h"

namespace words {
namespace {

using raft::EventKind;
using sim::FactKind;
using testing::HasSubstr;

template <class Enum>
std::vector<Enum> values_from(Enum first, Enum last) {
  std::vector<Enum> all;
  for (int value = static_cast<int>(first); value <= static_cast<int>(last); ++value)
    all.push_back(static_cast<Enum>(value));
  return all;
}

sim::Fact fact_at_n1(const raft::Event& event) {
  sim::Fact fact = sim::core_fact({1}, event);
  fact.role = raft::Role::kLeader;
  return fact;
}

// A fact without words would be only the name of its node.
void expect_told(const sim::Fact& fact, int number) {
  for (const Narration& told : {narrate(fact), headline_of(fact)})
    EXPECT_GT(told.what.english().size(), 3U) << number;
}

TEST(Teller, HasWordsForEachKindOfFact) {
  for (const FactKind kind : values_from(FactKind::kStart, FactKind::kRequest)) {
    sim::Fact fact;
    fact.kind = kind;
    fact.node = {1};
    fact.text = "put x 1";
    expect_told(fact, static_cast<int>(kind));
  }
}

TEST(Teller, HasWordsForEachEventOfTheCore) {
  for (const EventKind kind : values_from(EventKind::kTermChanged, EventKind::kHalted))
    expect_told(fact_at_n1({.kind = kind, .peer = {2}}), static_cast<int>(kind));
}

TEST(Teller, HasAnotherSentenceForEachReasonOfTheCore) {
  std::set<std::string> said;
  for (const auto reason :
       values_from(raft::Reason::kElectionTimeout, raft::Reason::kTransferTimeout)) {
    const std::string text = describe({.reason = reason, .peer = {2}}).english();
    EXPECT_TRUE(!text.empty() && said.insert(text).second) << static_cast<int>(reason) << text;
  }
}

TEST(Teller, HasWordsForEachNoteLossAndRefusalOfTheServer) {
  for (const auto kind : values_from(kv::NoteKind::kCompacted, kv::NoteKind::kReadsSafely)) {
    if (kind != kv::NoteKind::kDiffers) {  // tests/addons/own_raft/differences has these
      EXPECT_FALSE(note_words({.kind = kind}).empty()) << static_cast<int>(kind);
    }
  }
  for (const sim::Loss loss : values_from(sim::Loss::kCut, sim::Loss::kByHand))
    EXPECT_FALSE(loss_words(loss).empty()) << static_cast<int>(loss);
  for (const auto error : values_from(kv::ErrorKind::kNotLeader, kv::ErrorKind::kTooLarge)) {
    const auto outcome =
        error == kv::ErrorKind::kDropped ? sim::Outcome::kDropped : sim::Outcome::kRefused;
    EXPECT_FALSE(failure_words({outcome, error}, nullptr).empty()) << static_cast<int>(error);
  }
}

TEST(Teller, CallsACountAMajorityOnlyIfItIsOne) {
  EXPECT_EQ(majority_words({.voters = 5, .among_voters = 3}).english(),
            "a majority, 3 of 5 voters");
  EXPECT_EQ(majority_words({.voters = 4, .among_voters = 2}).english(), "only 2 of 4 voters");
  raft::VoteCount joint{
      .joint = true, .voters = 3, .among_voters = 2, .old_voters = 3, .among_old_voters = 1};
  EXPECT_EQ(majority_words(joint).english(), "only 1 of 3 old voters and 2 of 3 new ones");
  joint.among_old_voters = 2;
  EXPECT_EQ(majority_words(joint).english(),
            "both majorities, 2 of 3 old voters and 2 of 3 new ones");
}

TEST(Teller, DoesNotSayThatCopiesCommitAnOlderEntry) {
  const sim::Fact commit = fact_at_n1({.kind = EventKind::kCommitAdvanced,
                                       .reason = raft::Reason::kHeldByMajority,
                                       .votes = {.voters = 5, .among_voters = 3},
                                       .term = {4},
                                       .index = {3},
                                       .other_term = {2},
                                       .other_index = {1}});
  EXPECT_EQ(rule_behind(commit).english(),
            "older entries are committed together with entry 3 of the new term");
  EXPECT_THAT(narrate(commit).reason.english(), HasSubstr("older entries are committed together"));
}

TEST(Teller, ALyingDiskOnlySaysThatItHasStoredSomething) {
  sim::Fact fact;
  fact.kind = FactKind::kDurable;
  fact.node = {1};
  fact.core.index = {3};
  EXPECT_EQ(narrate(fact).what.english(), "n1's disk holds its log up to 3");
  fact.disk_lied = true;
  EXPECT_EQ(narrate(fact).what.english(), "n1's disk says that it holds its log up to 3");
}

}  // namespace
}  // namespace words
