// Asks why predicates fail, and checks the chains against replays.
#include <algorithm>
#include <array>
#include <iostream>

#include "app/explaining/why/expected.h"
#include "app/simulation/scenario/print.h"
#include "app/simulation/session/scenario_text.h"
#include "raft/node_name.h"
#include "tests/claims/why/beliefs.h"
#include "tests/claims/why/chains.h"
#include "tests/decisions/runs.h"

namespace decisions {
namespace {

// Asks why the predicate is not the other way round.
why::Answer why_not_otherwise(session::Session& session, const std::string& predicate) {
  const bool holds = session.holds(*scenario::parse_predicate(predicate));
  const auto line = scenario::parse_statement((holds ? "expect not " : "expect ") + predicate);
  return why::answer_about_part(session, explain::parts_of(*line, session.view()).at(0));
}

// A command, the start, a request of the workload, or a rule that has acted because no message
// came.
bool is_an_end(const why::Link& link, session::Session& session) {
  bool has_waited = false;
  session.decisions().each(only(link.at.events), {}, [&has_waited](const Decision& one) {
    has_waited = has_waited || one.effect().reads.has_any(ValueKind::kSilence);
  });
  return session.command_at(link.at.events) != nullptr || link.at.events == 0 ||
         link.rule == "calls" || has_waited;
}

// Opens the oldest link again and again, as a user can. Returns the chain at which that gets stuck.
std::optional<why::Chain> dead_end_of(why::Chain chain, session::Session& session) {
  const auto ends = [&session](const why::Link& link) { return is_an_end(link, session); };
  while (std::ranges::none_of(chain.links, ends)) {
    const why::Question oldest = chain.links.front().question;
    chain = why::answer(session, oldest, raft::MistakeSet{})->chain;
    if (chain.links.empty() || chain.links.front().question == oldest) return chain;
  }
  return std::nullopt;
}

TEST(DecisionWalk, EveryKindOfPredicateGetsATrueChain) {
  claims::ChainBook book;
  for_each_seed(4, [&book](std::uint64_t seed) {
    const session::Recording recording = swarm_of(seed).session.recording();
    const claims::Record run(recording);
    raft::Rng dice(seed);
    const std::uint64_t now = 1 + dice.below(run.end());
    session::Session session = *session::Session::replay(recording, session::AtEvent{now});
    for (const std::string& belief : claims::beliefs_about(session.view(), dice, 3)) {
      SCOPED_TRACE("--at event:" + std::to_string(now) + " " + belief);
      const why::Answer answer = why_not_otherwise(session, belief);
      const why::Chain& chain = answer.chain;
      EXPECT_FALSE(why::text_of(answer).empty()) << "no answer in this run:\n"
                                                 << *session::scenario_text(recording, "");
      book.check_chain({run, chain, now});
      for (const std::string& claim : book.take_false_claims()) ADD_FAILURE() << claim;
      if (chain.links.empty()) continue;
      if (const auto stuck = dead_end_of(chain, session))
        ADD_FAILURE() << "it ends nowhere: " << claims::lines_of(*stuck);
    }
  });
}

std::string any_fault(const sim::ClusterView& view, raft::Rng& dice) {
  const raft::NodeId victim =
      dice.chance(1, 2) ? view.leader : view.nodes[dice.below(view.nodes.size())].id;
  const std::string node = raft::node_name(victim);
  const std::string other = raft::node_name({victim.value % view.nodes.size() + 1});
  const std::array faults = {"crash " + node,
                             "pause " + node,
                             "partition {" + node + "}",
                             "cut " + node + " " + other,
                             "hold " + node + "->*",
                             "link " + node + "->" + other + " delay=40",
                             "disk " + node + " full",
                             "disk " + node + " write-error",
                             "set " + node + " sync-latency 100",
                             "set " + node + " apply-latency 100"};
  return faults.at(dice.below(faults.size()));
}

// Returns predicates that hold in this view.
std::vector<std::string> truths_of(const sim::ClusterView& view) {
  std::vector<std::string> truths = {"converged", "result r1 = ok", "result r2 = ok"};
  for (const sim::NodeView& node : view.nodes) {
    const std::string name = " " + raft::node_name(node.id);
    truths.insert(truths.end(), {"role" + name + " = " + std::string(sim::role_name(node.role)),
                                 "term" + name + " = " + std::to_string(node.term.value),
                                 "commit" + name + " >= " + std::to_string(node.commit.value),
                                 "durable" + name + " >= " + std::to_string(node.durable.value),
                                 "value" + name + " x = 2"});
  }
  return truths;
}

TEST(DecisionWalk, NamesTheOnlyFault) {
  // Raise this when the walk gets better. Never lower it.
  constexpr std::uint64_t kLeastPercent = 99, kUsualSeeds = 30;
  std::uint64_t failed = 0, named = 0;
  for_each_seed(kUsualSeeds, [&](std::uint64_t seed) {
    std::optional<session::Session> healthy = calm_cluster(seed);
    if (!healthy) return;
    session::Session faulty = *session::Session::replay(healthy->recording());
    raft::Rng dice(seed);
    const std::string fault = any_fault(faulty.view(), dice);
    // A single node has no link.
    if (!play_line(faulty, fault)) return;
    const std::uint64_t event = faulty.position().events;
    for (const char* line : {"put x 1", "tick 15", "put x 2", "tick 25"})
      ASSERT_TRUE(play_line(*healthy, line) && play_line(faulty, line));
    for (const std::string& truth : truths_of(healthy->view())) {
      const scenario::Predicate predicate = *scenario::parse_predicate(truth);
      if (!healthy->holds(predicate) || faulty.holds(predicate)) continue;
      const bool is_named =
          std::ranges::any_of(why_not_otherwise(faulty, truth).chain.links,
                              [event](const why::Link& link) { return link.at.events == event; });
      ++failed;
      named += is_named ? 1 : 0;
      if (!is_named) std::cout << "seed " << seed << ": “" << truth << "” omits " << fault << "\n";
    }
  });
  std::cout << named << " of " << failed << " chains name the fault.\n";
  if (claims::seeds_to_play(kUsualSeeds).size() < kUsualSeeds) return;
  EXPECT_GT(failed, 0U);
  EXPECT_GE(100 * named, kLeastPercent * failed);
}

}  // namespace
}  // namespace decisions
