// Every question at random moments of campaign runs. RAFTARIUM_SEEDS says how many runs, and
// RAFTARIUM_FIRST_SEED where they begin.
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdlib>
#include <iostream>

#include "app/checking/fuzz/campaign.h"
#include "app/checking/fuzz/healing.h"
#include "app/explaining/why/run_file.h"
#include "app/simulation/scenario/print.h"
#include "raft/rng.h"

namespace why {
namespace {

constexpr std::uint64_t kMomentsOfRun = 20;
constexpr std::uint64_t kTicksOfRun = 200;

// One question of each kind, about things that exist. Most entries are the newest of a log.
std::vector<Question> questions_at(const sim::ClusterView& view, raft::Rng& rng) {
  const auto any_node = [&] { return &view.nodes[rng.below(view.nodes.size())]; };
  std::vector<Question> questions = {{Asks::kNoLeader}};
  for (const Asks asks : {Asks::kNotLeader, Asks::kBehind, Asks::kTerm, Asks::kVote, Asks::kCommit})
    questions.push_back({asks, any_node()->id});
  questions.push_back({Asks::kValue, any_node()->id, {}, 0, "k" + std::to_string(rng.below(3))});
  for (const Asks asks : {Asks::kNotCommitted, Asks::kNotApplied}) {
    const sim::NodeView& holder = *any_node();
    if (holder.last < holder.first) continue;
    const raft::Index index{std::max(holder.first.value + 1, holder.last.value + 1 - rng.below(2)) -
                            1};
    const raft::Term term = rng.chance(1, 2) ? holder.log->entry(index)->term : raft::Term{};
    questions.push_back(
        {asks, asks == Asks::kNotApplied ? any_node()->id : raft::kNoNode, {index, term}});
  }
  std::vector<std::uint64_t> open;
  for (const sim::RequestView& request : view.requests) {
    if (!request.returned || request.id == view.requests.size()) open.push_back(request.id);
  }
  if (!open.empty())
    questions.push_back({Asks::kNotAnswered, {}, {}, open[rng.below(open.size())]});
  return questions;
}

// These sentences are for a user's own core. For the built-in one, an answer must know better.
void expect_a_cause(const Answer& answer) {
  const std::string text = text_of(answer).english();
  for (const char* vague : {"but has not committed it", "has not become leader", "has not arrived",
                            "and has not answered", "too long ago", "moved to that term",
                            "in a message", "from a message", "granted a message", "not report"})
    EXPECT_EQ(text.find(vague), std::string::npos) << text;
  EXPECT_FALSE(answer.reason.empty());
}

void expect_true_lines(const Answer& answer, const sim::ClusterView& view) {
  for (const NodeLine& line : answer.nodes) {
    const sim::NodeState state = view.node(line.node)->state;
    if (line.standing == Standing::kDown) {
      EXPECT_NE(state, sim::NodeState::kUp);
    } else if (line.standing == Standing::kWritesIt) {
      EXPECT_GT(view.node(line.node)->pending_epochs, 0u) << line.text.english();
    }
  }
  for (const Cause& cause : answer.events) EXPECT_LE(cause.at.events, view.position.events);
  for (std::size_t i = 0; i + 1 < answer.conditions.size(); ++i)
    EXPECT_TRUE(answer.conditions[i].holds);
}

struct Counts {
  std::uint64_t answers = 0, missing = 0, runs = 0, never = 0, gave_up = 0;
};

// Leaves the session on a new branch if it has checked a run.
void check_way_on(session::Session& session, const Answer& answer, Counts& counts) {
  ASSERT_EQ(session.holds(*answer.goal), !answer.holds) << scenario::print(*answer.goal);
  if (!answer.holds) return;
  ++counts.missing;
  const WayOn way = find_way_on(session, answer);
  if (!way.can_happen) {
    ++counts.gave_up;
  } else if (*way.can_happen) {
    ++counts.runs;
    const Result<std::string> text = scenario_of(session, answer, way, "");
    ASSERT_TRUE(text) << text.error().message;
    const session::RunOutcome run = session::run_scenario_text(*text, "way", {});
    ASSERT_EQ(run.exit, session::Exit::kOk) << run.message;
    EXPECT_TRUE(text->ends_with("\nexpect " + scenario::print(*answer.goal) + "\n"));
  } else {
    ++counts.never;
    ASSERT_TRUE(session.fork());
    (void)fuzz::heal_and_demand(session);
    EXPECT_FALSE(session.holds(*answer.goal));
  }
}

void ask_everything(session::Session& session, std::uint64_t event, raft::Rng& rng,
                    Counts& counts) {
  ASSERT_TRUE(session.seek(session::AtEvent{event}));
  for (const Question& question : questions_at(session.view(), rng)) {
    SCOPED_TRACE("--at event:" + std::to_string(event) + " " + print(question));
    ASSERT_EQ(*parse_question(print(question)), question);
    const Result<Answer> found = answer(session, question);
    ASSERT_TRUE(found) << found.error().message;
    ++counts.answers;
    if (session.view().nodes.front().mistakes.empty()) expect_a_cause(*found);
    expect_true_lines(*found, session.view());
    if (found->goal) check_way_on(session, *found, counts);
    if (session.active_branch() == 0) continue;
    ASSERT_TRUE(session.open_branch(0, session::AtEvent{event}));
    ASSERT_TRUE(session.delete_branch(1));
  }
}

std::uint64_t number_in(const char* variable, std::uint64_t usual) {
  const char* const text = std::getenv(variable);
  return text != nullptr ? std::stoull(text) : usual;
}

TEST(WhyInCampaigns, EveryQuestionHasAnAnswerThatTheRunConfirms) {
  const std::uint64_t first = number_in("RAFTARIUM_FIRST_SEED", 1);
  const std::uint64_t seeds = number_in("RAFTARIUM_SEEDS", 2);
  Counts counts;
  for (std::uint64_t seed = first; seed < first + seeds; ++seed) {
    fuzz::RunSpec spec{.seed = seed, .ticks = kTicksOfRun, .mistake = {}};
    if (seed % 4 == 0) spec.mistake = static_cast<raft::Mistake>(seed / 4 % raft::kMistakes);
    SCOPED_TRACE(fuzz::command_of(spec));
    const session::Recording recording = fuzz::play(spec).session.recording();
    auto session = session::Session::replay(recording);
    ASSERT_TRUE(session);
    // Ask only while there are faults. A run with a mistake may end before that.
    (void)session->seek(session::AtTick{{kTicksOfRun * 1000}});
    const std::uint64_t events = session->position().events;
    raft::Rng rng(seed);
    for (std::uint64_t i = 0; i < kMomentsOfRun; ++i)
      ask_everything(*session, 1 + rng.below(events), rng, counts);
  }
  std::cout << seeds * kMomentsOfRun << " moments, " << counts.answers << " answers. Of "
            << counts.missing << " missing things, " << counts.runs << " have a run, "
            << counts.never << " can never happen, and the search gave up on " << counts.gave_up
            << ".\n";
  EXPECT_GT(counts.runs, counts.gave_up);
}

// Random moments seldom have such an entry, so this test goes to them.
TEST(WhyInCampaigns, AnEntryThatCanNeverCommitDoesNot) {
  Counts counts;
  for (std::uint64_t seed = 1; seed <= number_in("RAFTARIUM_SEEDS", 2) + 3; ++seed) {
    const fuzz::RunSpec spec{
        .seed = seed, .ticks = 1000, .profile = fuzz::Profile::kNetwork, .mistake = {}};
    SCOPED_TRACE(fuzz::command_of(spec));
    auto session = session::Session::replay(fuzz::play(spec).session.recording());
    ASSERT_TRUE(session);
    for (const session::Milestone& overwrite : std::vector(session->milestones())) {
      if (overwrite.kind != session::MilestoneKind::kOverwrite) continue;
      ASSERT_TRUE(session->open_branch(0, session::AtEvent{overwrite.at.events - 1}));
      const raft::Index index = overwrite.index;
      const sim::NodeView& node = *session->view().node(overwrite.node);
      if (index > node.last) continue;  // a node that resumes appends and overwrites in one event
      const EntryId entry{index, node.log->entry(index)->term};
      const Result<Answer> found = answer(*session, {Asks::kNotCommitted, {}, entry});
      ASSERT_TRUE(found) << found.error().message;
      if (found->never) check_way_on(*session, *found, counts);
    }
  }
  std::cout << counts.never << " entries can never commit.\n";
  EXPECT_GT(counts.never, 0u);
}

}  // namespace
}  // namespace why
