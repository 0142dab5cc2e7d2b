#include "app/explaining/explain/situation.h"

#include <algorithm>
#include <utility>

#include "app/explaining/explain/network_words.h"
#include "app/explaining/explain/obstacle_words.h"
#include "app/explaining/explain/request_situation.h"
#include "app/simulation/analysis/elections.h"
#include "app/simulation/analysis/situation.h"
#include "app/simulation/analysis/timers.h"
#include "app/support/words/lists.h"

namespace explain {
namespace {

using analysis::Flow;
using sim::ClusterView;
using sim::NodeView;
using words::phrase;
using words::Phrase;

// A trace may leave out members, links, votes and timers, so its headlines foretell nothing.
bool is_view_of_trace(const ClusterView& view) { return view.nodes.front().unknown.disk; }

const NodeView* running_leader_in(const ClusterView& view) {
  const NodeView* leader = view.node(view.leader);
  return leader != nullptr && analysis::is_known_to_run(*leader) ? leader : nullptr;
}

Phrase timeout_words(const ClusterView& view, const NodeView* node) {
  const auto at = node != nullptr ? analysis::timeout_of(view, *node) : std::nullopt;
  return at ? phrase("{1} times out in {2}", node->id, ticks_until(view, *at)) : Phrase();
}

Phrase next_election_words(const ClusterView& view) {
  const Phrase timeout = timeout_words(view, analysis::next_candidate(view));
  return timeout.empty() ? phrase("a node asks for votes when its election timer runs out")
                         : timeout;
}

Headline without_majority(const ClusterView& view) {
  if (is_view_of_trace(view)) return {};
  const analysis::Outlook outlook = analysis::outlook_of_cluster(view);
  if (outlook.flow == Flow::kStalled && !outlook.is_brief) {
    const bool is_held = outlook.obstacle.kind == analysis::Obstacle::Kind::kHeld;
    return {phrase("New writes have to wait: {1}", obstacle_words(outlook.obstacle)),
            {is_held ? phrase("deliver the held messages, or release them")
                     : phrase("a node answers only after its disk has stored the change")}};
  }
  if (outlook.flow != Flow::kBlocked) return {};
  const auto in_state = [&](sim::NodeState state) {
    return analysis::tally(view, NodeView{}, [&](raft::NodeId id) {
      return view.node(id) != nullptr && view.node(id)->state == state;
    });
  };
  const analysis::Tally running = in_state(sim::NodeState::kUp);
  const analysis::Count up = running.voters;
  const std::size_t stopped = up.of - up.have;
  Phrase reason = phrase("no node reaches a majority");
  Phrase help = phrase("restore the links, or bring stopped nodes back");
  if (!up.is_majority() && !running.is_joint()) {
    reason = stopped > 1 && in_state(sim::NodeState::kDown).voters.have == stopped
                 ? phrase("{1} of {2} are down", stopped, up.of)
                 : phrase("too few voters run, {1} of {2}", up.have, up.of);
    help = phrase("a majority is {1}, so bring {2} back", up.need(), up.need() - up.have);
  } else if (stopped == 0 && !running.is_joint()) {
    help = phrase("restore the links, so that a majority can talk");
  }
  const bool is_sure = !analysis::may_break_rules(view) && !analysis::may_commit_late(view);
  return {is_sure ? phrase("Nothing can commit: {1}", reason) : reason, {help}};
}

Headline amid_election(const ClusterView& view) {
  const NodeView* runner = is_view_of_trace(view) ? nullptr : analysis::front_runner(view);
  if (runner == nullptr) {
    for (const NodeView& node : view.nodes) {
      if (!analysis::is_candidate(node) || node.role != sim::RoleName::kCandidate ||
          (view.leader != raft::kNoNode && node.term <= view.led_term()))
        continue;
      if (is_view_of_trace(view)) {
        if (view.leader == raft::kNoNode && node.term == view.term && !node.unknown.running)
          return {phrase("{1} asks for votes", node.id)};
      } else if (const auto tie = analysis::tie_in(view, node.term); tie && tie->split) {
        return {phrase("The vote is split"),
                {phrase("no candidate has a majority in term {1}", node.term),
                 next_election_words(view)}};
      }
    }
    return {};
  }
  if (runner->role == sim::RoleName::kPreCandidate)
    return {phrase("{1} asks whether it could win an election", runner->id),
            {phrase("a pre-vote changes no term")}};
  const auto missing = analysis::shortfall(
      runner->config, [&](raft::NodeId id) { return analysis::lists(runner->votes.granted, id); });
  Headline out{
      phrase("{1} asks for votes", runner->id),
      {phrase("with a majority, {1} becomes the leader of term {2}", runner->id, runner->term)}};
  const auto rival = std::find_if(view.nodes.begin(), view.nodes.end(), [&](const NodeView& node) {
    return &node != runner && analysis::is_up(node) && node.role == runner->role &&
           node.term == runner->term;
  });
  if (rival != view.nodes.end()) out.next.push_back(phrase("{1} is a candidate, too", rival->id));
  if (!missing || missing->joint || missing->have == 0 || view.config.program != nullptr)
    return out;
  out.first = phrase("{1} knows of {2} and needs {3}", runner->id,
                     missing->have == 1 ? phrase("1 vote") : phrase("{1} votes", missing->have),
                     missing->need);
  return out;
}

Headline without_leader(const ClusterView& view) {
  const auto tells_role = [](const NodeView& node) { return !node.unknown.role; };
  const auto acts = [](const NodeView& node) {
    return analysis::leads(node) && analysis::is_known_to_run(node);
  };
  if (running_leader_in(view) != nullptr) return {};
  const NodeView* stopped = view.node(view.leader);
  Headline out{phrase("Nobody leads")};
  if (stopped != nullptr) {
    out.first = phrase("The leader is silent: {1}", obstacle_words(analysis::at_node(*stopped)));
  } else if (is_view_of_trace(view) || view.config.program != nullptr) {
    if (is_view_of_trace(view) && std::none_of(view.nodes.begin(), view.nodes.end(), tells_role))
      return {};
    if (!std::all_of(view.nodes.begin(), view.nodes.end(), tells_role))
      out.first = phrase("No node is known to lead");
  }
  if (!is_view_of_trace(view) && std::none_of(view.nodes.begin(), view.nodes.end(), acts))
    out.next = {next_election_words(view)};
  return out;
}

// Says what can end the term of a leader without a majority.
Phrase succession_words(const ClusterView& view, const NodeView& leader) {
  if (analysis::next_candidate(view) != nullptr) return next_election_words(view);
  if (leader.options.check_quorum)
    return phrase("with check-quorum, a leader without a majority steps down");
  const bool all_hear_it = std::all_of(view.nodes.begin(), view.nodes.end(), [&](const auto& node) {
    return !analysis::is_up(node) ||
           (node.term <= leader.term && analysis::is_open(view, leader.id, node.id));
  });
  if (!all_hear_it || analysis::unheard_by(view, leader).empty()) return next_election_words(view);
  return view.config.is_figure_2()
             ? phrase("heartbeats prevent an election, and only healing helps")
             : phrase("heartbeats prevent an election: heal, or turn on check-quorum");
}

Headline with_old_leader(const ClusterView& view) {
  for (const NodeView& node : view.nodes) {
    if (!analysis::is_known_to_run(node) || !analysis::leads(node)) continue;
    const bool is_newest = node.id == view.leader;
    const Flow flow =
        is_view_of_trace(view) ? Flow::kUncertain : analysis::outlook_of_commit(view, node).flow;
    if (flow != Flow::kBlocked) {
      if (is_newest) continue;
      return {phrase("{1} and {2} both believe that they lead", node.id, view.leader),
              {phrase("a leader steps down when it hears of a newer term")}};
    }
    // Beside a busy new leader, the surer words would come and go with each message.
    Headline out{!is_newest || analysis::may_break_rules(view) || analysis::may_commit_late(view)
                     ? phrase("{1} still leads term {2}, without a majority", node.id, node.term)
                     : phrase("{1} still leads term {2}, but cannot commit", node.id, node.term)};
    const analysis::Tally reach = analysis::reach_of(view, node);
    if (!is_newest) {
      out.next.push_back(phrase("{1} has not heard that {2} leads term {3}", node.id, view.leader,
                                view.led_term()));
    } else if (!reach.voters.is_majority()) {
      out.next.push_back(phrase("{1} gets answers from {2} of {3} voters, counting itself", node.id,
                                reach.voters.have, reach.voters.of));
    }
    out.next.push_back(is_newest && !reach.is_majority()
                           ? succession_words(view, node)
                           : phrase("a leader steps down when it hears of a newer term"));
    if (!is_newest && !view.open_requests.empty()) {
      out.request = view.open_requests.front();
      const sim::RequestView& oldest = view.requests[out.request - 1];
      out.next.back() = oldest.asked == node.id ? retry_words(view, oldest)
                                                : waiting_headline(view, oldest).first;
    }
    return out;
  }
  return {};
}

Headline with_open_request(const ClusterView& view, std::uint64_t preferred) {
  const std::vector<std::uint64_t>& open = view.open_requests;
  if (open.empty()) return {};
  const std::uint64_t id =
      std::binary_search(open.begin(), open.end(), preferred) ? preferred : open.front();
  Headline out = waiting_headline(view, view.requests[id - 1]);
  out.request = id;
  return out;
}

Phrase lag_words(const ClusterView& view, const NodeView& leader, const NodeView& node) {
  const analysis::Obstacle disk = analysis::at_disk(view, node);
  if (disk.flow() == Flow::kStalled || (node.applying && disk.flow() == Flow::kUncertain))
    return obstacle_words(disk);
  if (node.applying)
    return phrase("{1} applies entry {2} in {3}", node.id, node.applying->next,
                  ticks_until(view, node.applying->due));
  if (node.last < leader.snapshot_index)
    return phrase("{1} has compacted entries that {2} lacks, so it needs a snapshot", leader.id,
                  node.id);
  const analysis::Obstacle link = analysis::between(view, leader.id, node.id);
  if (link.flow() != Flow::kFree) return obstacle_in_network(view, link);
  if (view.config.program == nullptr && leader.options.heartbeat_tick > 1 &&
      analysis::awaited_timer(view).kind == analysis::AwaitedTimer::Kind::kHeartbeat)
    return phrase("{1} sends its next heartbeat in {2}", leader.id,
                  ticks_until(view, analysis::next_heartbeat(leader)));
  return phrase("a leader finds where the logs match, and sends the rest");
}

Headline with_node_behind(const ClusterView& view, const NodeView& leader) {
  for (const NodeView& node : view.nodes) {
    if (!analysis::is_up(node) || !raft::is_member(leader.config, node.id)) continue;
    const bool ignores = node.term > leader.term;
    if ((!ignores && !analysis::stays_behind(view, leader, node)) ||
        !analysis::is_open(view, leader.id, node.id))
      continue;
    if (!ignores) {
      return {phrase("{1} is behind: it has applied up to entry {2} of {3}", node.id, node.applied,
                     leader.commit),
              {lag_words(view, leader, node)}};
    }
    return {node.applied < leader.commit
                ? phrase("{1} stays behind: it has a newer term than the leader {2}", node.id,
                         leader.id)
                : phrase("{1} has a newer term than the leader {2}", node.id, leader.id),
            {phrase("{1} is in term {2}, and accepts nothing from a leader of term {3}", node.id,
                    node.term, leader.term),
             timeout_words(view, &node)}};
  }
  return {};
}

Headline amid_compaction(const NodeView& leader) {
  const auto through = analysis::proposed_compaction(leader);
  if (!through) return {};
  return {phrase("{1} proposes to compact the logs up to entry {2}", leader.id, *through),
          {phrase("each node compacts its log when it applies the proposal")}};
}

Phrase tolerated_fault_words(const ClusterView& view, const NodeView& leader) {
  analysis::Nodes away;
  std::size_t down = 0;
  for (const NodeView& node : view.nodes) {
    if (analysis::is_up(node) && !analysis::are_apart(view, leader.id, node.id)) continue;
    away.push_back(node.id);
    down += node.state == sim::NodeState::kDown ? 1 : 0;
  }
  if (away.empty()) return obstacle_in_network(view, analysis::worst_obstacle(view));
  const NodeView& last = *view.node(away.back());
  if (away.size() == 1 && !analysis::is_up(last)) return obstacle_words(analysis::at_node(last));
  if (away.size() == 1) return phrase("{1} is cut off from it", last.id);
  Phrase others;
  for (std::size_t i = 0; i + 1 < away.size(); ++i)
    others = words::with_item(others, words::node_list({away[i]}));
  return down == away.size() ? phrase("{1} and {2} are down", others, last.id)
                             : phrase("{1} and {2} are out of its reach", others, last.id);
}

Headline with_tolerated_fault(const ClusterView& view, const NodeView& leader) {
  const Phrase fault = tolerated_fault_words(view, leader);
  if (fault.empty()) return {};
  Headline out{phrase("{1} leads, and {2}", leader.id, fault), {recent_answer_words(view)}};
  if (is_view_of_trace(view)) return out;
  const auto spare = analysis::spare_voters(view, leader);
  if (!spare) {
    out.next.push_back(phrase("a leader needs answers from a majority, not from all"));
  } else if (*spare > 0) {
    out.next.push_back(phrase("the cluster keeps working if one more node fails"));
  } else {
    out.next.push_back(phrase("{1} needs every voter that it still reaches", leader.id));
  }
  return out;
}

Phrase all_stores_words(std::size_t count) {
  if (count == 2) return phrase("both stores agree");
  if (count == 3) return phrase("all three stores agree");
  return count == 5 ? phrase("all five stores agree") : phrase("all {1} stores agree", count);
}

Headline in_calm(const ClusterView& view, const NodeView& leader) {
  using enum analysis::Agreement;
  Headline out{leader.unknown.term ? phrase("{1} leads", leader.id)
                                   : phrase("{1} leads term {2}", leader.id, leader.term)};
  if (is_view_of_trace(view)) return out;
  const analysis::Agreement agreement = analysis::agreement_of_stores(view, leader);
  const bool all_are_members =
      std::all_of(view.nodes.begin(), view.nodes.end(),
                  [&](const NodeView& node) { return raft::is_member(leader.config, node.id); });
  out.next = {recent_answer_words(view)};
  if (leader.commit < leader.last) {
    out.next.push_back(phrase("{1} has not committed entry {2} yet", leader.id, leader.last));
    return out;
  }
  if (agreement == kOtherIndexes || leader.applied < leader.commit) {
    // With two leaders in a term, the others may also be ahead.
    const auto lags = [&](const NodeView& node) { return node.applied < leader.commit; };
    if (std::any_of(view.nodes.begin(), view.nodes.end(), lags))
      out.next.push_back(phrase("not every node has applied entry {1} yet", leader.commit));
    return out;
  }
  if (agreement == kOtherRows) {
    out.first = phrase("{1} leads, but the stores differ", leader.id);
  } else if (view.nodes.size() > 1) {
    out.first = phrase("{1} leads, and {2}", leader.id,
                       agreement == kSameRows && all_are_members
                           ? all_stores_words(view.nodes.size())
                           : phrase("all members have applied entry {1}", leader.applied));
  }
  if (out.next.front().empty()) out.next = {phrase("write, read or break something")};
  return out;
}

Headline headline_by_topic(const ClusterView& view, HeadlineTopic topic, std::uint64_t request) {
  using enum HeadlineTopic;
  if (topic == kNoMajority) return without_majority(view);
  if (topic == kElection) return amid_election(view);
  if (topic == kNoLeader) return without_leader(view);
  if (topic == kOldLeader) return with_old_leader(view);
  if (topic == kRequest) return with_open_request(view, request);
  const NodeView* leader = running_leader_in(view);
  if (leader == nullptr) return {};
  if (topic == kFault) return with_tolerated_fault(view, *leader);
  if (topic == kCalm) return in_calm(view, *leader);
  if (is_view_of_trace(view)) return {};
  if (topic == kBehind) return with_node_behind(view, *leader);
  return topic == kCompaction ? amid_compaction(*leader) : Headline{};
}

}  // namespace

Headline headline_about(const ClusterView& view, HeadlineTopic topic, std::uint64_t request) {
  if (view.nodes.empty()) return {};
  Headline out = headline_by_topic(view, topic, request);
  std::erase(out.next, Phrase());
  out.topic = topic;
  return out;
}

Headline situation_of(const ClusterView& view) {
  using enum HeadlineTopic;
  for (const HeadlineTopic topic : {kNoMajority, kElection, kNoLeader, kOldLeader, kRequest,
                                    kBehind, kCompaction, kFault, kCalm}) {
    if (Headline found = headline_about(view, topic); !found.first.empty()) return found;
  }
  return {};
}

}  // namespace explain
