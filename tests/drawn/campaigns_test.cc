// The rules against real runs with faults. RAFTARIUM_SEEDS says how many runs, of 50 moments each.
#include <iostream>
#include <set>

#include "app/checking/fuzz/campaign.h"
#include "app/simulation/cluster/view.h"
#include "tests/drawn/drawings.h"

namespace drawn {
namespace {

// The rules know neither membership changes nor disks that lose what they have stored.
std::uint64_t events_within_the_rules(const session::Session& session) {
  for (const auto& command : session.commands()) {
    for (const char* word : {"change ", "lose=disk", " lie", " rot ", " misdirect"}) {
      if (command.line.find(word) != std::string::npos) return command.at.events;
    }
  }
  return session.position().events;
}

struct Tally {
  std::uint64_t moments = 0, forked = 0, not_known = 0, safe = 0, doomed = 0;
};

class Claims {
 public:
  void make(const sim::ClusterView& view, const Drawing& drawing, Tally& tally) {
    const Fates fates(drawing);
    // The rule is about disks, and the view shows the logs in memory.
    const bool writes =
        std::any_of(view.nodes.begin(), view.nodes.end(),
                    [](const sim::NodeView& node) { return node.pending_epochs > 0; });
    if (writes || !fates.assumption().empty()) return;
    for (const Entry entry : entries_of(drawing)) {
      if (view.nodes.front().committed->at(entry.index).value != 0) continue;
      if (fates.of(entry) == Fate::kSafe && safe_.insert(entry).second) ++tally.safe;
      if (fates.of(entry) == Fate::kDoomed && doomed_.insert(entry).second) ++tally.doomed;
    }
  }

  void check(const sim::ClusterView& view) const {
    const sim::CommittedTerms& committed = *view.nodes.front().committed;
    for (const Entry entry : safe_) {
      const raft::Term term = committed.at(entry.index);
      EXPECT_TRUE(term.value == 0 || term == entry.term) << print(entry) << " was safe";
    }
    for (const Entry entry : doomed_)
      EXPECT_NE(committed.at(entry.index), entry.term) << print(entry) << " was doomed";
  }

 private:
  std::set<Entry> safe_, doomed_;
};

void look_at_run(const fuzz::RunSpec& spec, Tally& tally) {
  constexpr std::uint64_t kMoments = 50;
  const session::Session whole = fuzz::play(spec).session;
  const std::uint64_t events = events_within_the_rules(whole);
  auto session = session::Session::replay(whole.recording(), session::AtEvent{0});
  ASSERT_TRUE(session);
  Claims claims;
  for (std::uint64_t moment = 1; moment <= kMoments; ++moment) {
    while (session->position().events < events * moment / kMoments)
      ASSERT_TRUE(session->step_event());
    const auto drawing = drawing_of(session->view());
    // A node that halts before it has read its disk shows nothing.
    const auto unread = [](const sim::NodeView& node) {
      return !node.reason.empty() && node.config.voters.empty();
    };
    if (std::any_of(session->view().nodes.begin(), session->view().nodes.end(), unread)) continue;
    ASSERT_TRUE(drawing) << "event " << session->position().events;
    const Occurrence found = can_occur(*drawing);
    ASSERT_NE(found.can, false) << found.reason.english() << "\n" << boot_lines(*drawing);
    ++tally.moments;
    tally.not_known += found.can ? 0U : 1U;
    const auto forks = [&](const Node& node) {
      const Log& first = drawing->front().log;
      return common_length(node.log, first) < std::min(node.log.size(), first.size());
    };
    tally.forked += std::any_of(drawing->begin(), drawing->end(), forks) ? 1U : 0U;
    claims.make(session->view(), *drawing, tally);
  }
  claims.check(session->view());
}

TEST(DrawnInCampaigns, NoRealStateIsImpossibleAndNoSafeEntryIsLost) {
  Tally tally;
  for (std::uint64_t seed = 1; seed <= seeds_wanted(8); ++seed) {
    const fuzz::RunSpec spec{
        .seed = seed,
        .ticks = 500,
        .profile = seed % 2 == 0 ? fuzz::Profile::kDisk : fuzz::Profile::kNetwork,
        .mistake = {}};
    SCOPED_TRACE(fuzz::command_of(spec));
    look_at_run(spec, tally);
  }
  std::cout << tally.moments << " moments, " << tally.forked << " with forked logs, "
            << tally.not_known << " not known. Before any commit at their index, " << tally.safe
            << " entries were safe and " << tally.doomed << " doomed.\n";
  EXPECT_GT(tally.safe, 0U);
}

}  // namespace
}  // namespace drawn
