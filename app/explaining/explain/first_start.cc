#include "app/explaining/explain/first_start.h"

#include <algorithm>
#include <utility>

#include "app/pictures/scene/ring.h"
#include "app/simulation/analysis/outlook.h"
#include "app/support/words/tr.h"

namespace explain {
namespace {

using scene::node_label;
using words::tr;

// Returns the node that fell silent while it led, if no leader but today's has come since. Returns
// null if there is none.
const sim::NodeView* silent_leader(session::Session& session) {
  using Kind = session::MilestoneKind;
  const sim::ClusterView& view = session.view();
  raft::NodeId leads, silent, replaced;
  for (const session::Milestone& milestone : session.milestones()) {
    if (milestone.at.events > view.position.events) break;
    const Kind kind = milestone.kind;
    if (kind == Kind::kLeader) {
      leads = milestone.node;
      replaced = std::exchange(silent, raft::kNoNode);
    } else if (milestone.node == leads &&
               (kind == Kind::kCrash || kind == Kind::kPause || kind == Kind::kHalt)) {
      silent = leads;
    }
  }
  const sim::NodeView* node = view.node(view.leader == raft::kNoNode ? silent
                                        : view.leader == leads       ? replaced
                                                                     : raft::kNoNode);
  return node != nullptr && node->state != sim::NodeState::kUp ? node : nullptr;
}

// REQUIRES: there is a leader.
std::string after_crash_of_leader(const sim::ClusterView& view) {
  const analysis::Flow flow = analysis::outlook_of_election(view, view.leader).flow;
  if (flow == analysis::Flow::kUncertain || flow == analysis::Flow::kStalled)
    return tr("The others will try to choose a new leader.");
  return flow == analysis::Flow::kFree
             ? tr("The others will choose a new leader.")
             : tr("The others have no majority, so they cannot choose a new leader.");
}

}  // namespace

void play_first_election(session::Session& session) {
  auto stops = std::exchange(session.breakpoints(), {{scenario::Converged{}}});
  const sim::Instant end = session.position().at + sim::ticks(100);
  while (session.view().leader == raft::kNoNode && session.position().at < end)
    session.tick(sim::ticks(1));
  session.run(end);
  session.breakpoints() = std::move(stops);
}

FirstWords first_words(session::Session& session) {
  const sim::ClusterView& view = session.view();
  const sim::NodeView* former = silent_leader(session);
  const bool failed = former != nullptr;
  if (view.leader != raft::kNoNode) {
    const std::string leader = node_label(view.leader);
    if (!failed) return {tr("{1} leads. Switch it off.", leader), after_crash_of_leader(view)};
    return {tr("{1} leads term {2}.", leader, view.led_term().value),
            tr("{1} fell silent, and a majority elected {2}.", node_label(former->id), leader),
            true};
  }
  return {failed ? tr("{1} is silent. Who is next?", node_label(former->id)) : tr("Nobody leads."),
          tr(analysis::outlook_of_election(view).flow != analysis::Flow::kBlocked
                 ? "The first node whose timer runs out asks for votes."
                 : "Without a majority, nobody can be elected."),
          true};
}

}  // namespace explain
