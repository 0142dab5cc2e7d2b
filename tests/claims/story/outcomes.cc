#include "tests/claims/story/outcomes.h"

#include <algorithm>

#include "app/simulation/teller/labels.h"
#include "tests/claims/book.h"

namespace claims {
namespace {

// Each node that applies a change of members has the outcome.
RunOutcomes member_outcomes(const KnownRun& run, story::PointKind kind) {
  using enum story::PointKind;
  RunOutcomes all;
  for (const Fact* fact : facts_of(run, FactKind::kConfig)) {
    if (!lists(run.nodes(fact->event - 1), fact->node)) continue;
    const raft::ConfState &old = run.node(fact->node, fact->event - 1).members, &now = fact->config;
    const std::vector<Commit> commits = run.commits(fact->commit.value, fact->event);
    RunOutcome change{.at = fact->event, .winner = commits.empty() ? NodeId{} : commits[0].node};
    for (const NodeId id : run.nodes(fact->event)) {
      const bool votes = lists(now.voters, id);
      const bool learns = lists(now.learners, id) || lists(now.learners_next, id);
      if (votes == lists(old.voters, id) && learns == lists(old.learners, id)) continue;
      change.nodes.push_back(id);
      if ((kind == kNewMember && votes) || (kind == kLearner && learns) ||
          (kind == kRemovedMember && !votes && !learns))
        all.push_back({.at = change.at,
                       .node = id,
                       .winner = change.winner,
                       .writes = labels_where(run, [&](EntryName entry) {
                         return is_clients_write(run, entry) && run.commit(entry, change.at);
                       })});
    }
    if (kind == kJointChange && old.outgoing.empty() && !now.outgoing.empty())
      all.push_back(change);
  }
  return all;
}

RunOutcomes failure_outcomes(const KnownRun& run, story::PointKind kind) {
  RunOutcomes all;
  if (kind == story::PointKind::kHalt) {
    for (const Fact* fact : facts_of(run, FactKind::kHalt))
      all.push_back({.at = fact->event, .node = fact->node});
  }
  if (kind != story::PointKind::kViolation) return all;
  for (const check::Violation& one : run.violations()) {
    RunOutcome violation{.at = one.event, .clear = all.empty()};
    if (one.property == check::Property::kLeaderCompleteness) {
      violation.winner = run.leader(one.event);
      violation.writes = labels_where(run, [&](EntryName entry) {
        return run.commit(entry, one.event) && violation.winner != raft::kNoNode &&
               !run.holds(violation.winner, entry, one.event);
      });
    }
    all.push_back(violation);
  }
  return all;
}

bool has_sequel(const KnownRun& run, const RunOutcome& outcome, const story::Point& point,
                const story::Sequel& sequel) {
  using enum story::Sequel::Kind;
  const auto later = [&](const std::function<bool(const Fact&)>& fits) {
    return run.first(outcome.at, run.end(), fits) != nullptr;
  };
  switch (sequel.kind) {
    case kReadBack:
      return std::ranges::any_of(run.requests(), [&](const sim::RequestView& one) {
        return one.request.operation == sim::Operation::kGet && one.request.key == point.key &&
               one.outcome == sim::Outcome::kOk && run.ending(one) > outcome.at &&
               (answer_of(one) == sequel.value || point.kind == story::PointKind::kRetry);
      });
    case kCommitted:
      return std::ranges::any_of(all_commits(run), [&](const Commit& one) {
        const std::string& label = run.labels().at(one.name);
        return one.event > outcome.at &&
               (point.kind == story::PointKind::kJointChange ? label == "C-new"
                                                             : is_clients_write(run, one.name)) &&
               (sequel.value.empty() || shows(sequel.value, label));
      });
    case kElected:
      return later([](const Fact& fact) {
        return fact.kind == FactKind::kRole && fact.role == raft::Role::kLeader;
      });
    case kReturned:
      if (point.kind == story::PointKind::kBlackout)
        return later(
            [&](const Fact& fact) { return run.running(fact.event) == run.nodes(fact.event); });
      if (point.kind == story::PointKind::kLostWrite ||
          point.kind == story::PointKind::kLostMajorityEntry)
        return outcome.count > 0;
      return later([&](const Fact& fact) {
        return fact.kind == FactKind::kReceive && fact.node != raft::kNoNode &&
               fact.node == point.node && fact.from.node != raft::kNoNode &&
               fact.term.value >= outcome.term &&
               run.node(fact.node, fact.event).leader == fact.from.node;
      });
    case kAnswered:
      return std::ranges::any_of(run.requests(), [&](const sim::RequestView& one) {
        return one.request.key == point.key && one.call_event <= outcome.at && one.returned &&
               run.ending(one) >= outcome.at;
      });
    case kUnanswered:
      return std::ranges::any_of(run.requests(), [&](const sim::RequestView& one) {
        return one.request.operation == sim::Operation::kGet && run.ending(one) > outcome.at &&
               run.outcome(one, ticks_after(run, one.call_event, 1)) != sim::Outcome::kOk;
      });
    case kPromoted:
      return later([&](const Fact& fact) {
        return fact.kind == FactKind::kConfig && lists(fact.config.voters, point.node);
      });
    case kAgain:
      return std::ranges::any_of(outcomes_of(run, point.kind), [&](const RunOutcome& one) {
        return one.at > outcome.at && one.node == outcome.node;
      });
  }
  return false;
}

}  // namespace

bool RunOutcome::is_about(const std::string& write) const {
  return std::ranges::any_of(writes, [&](const std::string& one) { return shows(write, one); });
}

RunOutcomes outcomes_of(const KnownRun& run, story::PointKind kind) {
  RunOutcomes all;
  for (const auto find :
       {election_outcomes, log_outcomes, client_outcomes, member_outcomes, failure_outcomes}) {
    const RunOutcomes found = find(run, kind);
    all.insert(all.end(), found.begin(), found.end());
  }
  return all;
}

bool has_parts_of(const RunOutcome& outcome, const story::Point& point) {
  const auto agree = [](NodeId one, NodeId other) {
    return one == other || one == raft::kNoNode || other == raft::kNoNode;
  };
  const auto takes_part = [&](NodeId id) { return lists(outcome.nodes, id); };
  if (point.kind == story::PointKind::kSplitVote && point.node != raft::kNoNode &&
      outcome.node != point.node)
    return false;
  if (point.kind == story::PointKind::kWalkBack && outcome.count < point.turns.size()) return false;
  return agree(outcome.node, point.node) && agree(outcome.winner, point.winner) &&
         agree(outcome.other, point.other) &&
         (outcome.nodes.empty() || std::ranges::all_of(point.nodes, takes_part)) &&
         (point.write.empty() || outcome.is_about(point.write)) &&
         (outcome.key.empty() || (outcome.key == point.key && outcome.read == point.read));
}

bool has_sequels_of(const KnownRun& run, const RunOutcome& outcome, const story::Point& point) {
  return std::ranges::all_of(point.sequels, [&](const story::Sequel& sequel) {
    return has_sequel(run, outcome, point, sequel);
  });
}

std::vector<const Fact*> facts_of(const KnownRun& run, FactKind kind) {
  std::vector<const Fact*> all;
  for (const Fact& fact : run.facts()) {
    if (fact.kind == kind) all.push_back(&fact);
  }
  return all;
}

std::vector<const Fact*> facts_of(const KnownRun& run, raft::Role role) {
  std::vector<const Fact*> all = facts_of(run, FactKind::kRole);
  std::erase_if(all, [role](const Fact* fact) { return fact->role != role; });
  return all;
}

NodeId winner_of(const KnownRun& run, std::uint64_t term) {
  for (const Fact* win : facts_of(run, raft::Role::kLeader)) {
    if (win->term.value == term) return win->node;
  }
  return {};
}

std::vector<Commit> all_commits(const KnownRun& run) {
  std::vector<Commit> all;
  for (const auto& [entry, label] : run.labels()) {
    if (const auto commit = run.commit(entry, run.end())) all.push_back(*commit);
  }
  return all;
}

std::set<std::string> labels_where(const KnownRun& run,
                                   const std::function<bool(EntryName)>& fits) {
  std::set<std::string> all;
  for (const auto& [entry, label] : run.labels()) {
    if (label != "no-op" && fits(entry)) all.insert(label);
  }
  return all;
}

bool is_clients_write(const KnownRun& run, EntryName entry) {
  const sim::RequestView* request = run.request_in(entry);
  return request != nullptr && sim::is_write(request->request.operation);
}

Event ticks_after(const KnownRun& run, Event from, std::uint64_t ticks) {
  const sim::Instant end = run.time_of(from) + sim::ticks(ticks);
  while (from < run.end() && run.time_of(from + 1) <= end) ++from;
  return from;
}

std::string answer_of(const sim::RequestView& read) {
  return read.output ? words::value_label(read.request.key, *read.output) : "";
}

std::optional<std::string> value_in_store(const KnownRun& run, NodeId id, const std::string& key,
                                          Event at) {
  const auto rows = run.cluster(at).view().nodes.at(id.value - 1).rows;
  const auto row = rows->find(key);
  return row == rows->end() ? std::nullopt : std::optional(row->second.value);
}

bool holds_lease(const KnownRun& run, NodeId id, Event at) {
  return run.cluster(at).nodes_view().node(id)->holds_lease;
}

bool is_with_majority(const KnownRun& run, NodeId id, Event at) {
  const std::vector<NodeId> running = run.running(at);
  return lists(running, id) && is_majority(run.node(id, at).members, [&](NodeId voter) {
           return lists(running, voter) && !run.is_cut(id, voter, at) && !run.is_cut(voter, id, at);
         });
}

bool was_cut_off(const KnownRun& run, NodeId leader, Event by) {
  const auto is_cut_off = [&](Event at) {
    return at <= by && lists(run.leaders(at), leader) &&
           !is_majority(run.node(leader, at).members,
                        [&](NodeId id) { return run.can_talk(leader, id, at); }) &&
           std::ranges::any_of(run.nodes(at), [&](NodeId id) {
             return !run.gets_through(leader, id, at) || !run.gets_through(id, leader, at);
           });
  };
  return is_cut_off(by) || std::ranges::any_of(run.given(), is_cut_off, &KnownRun::Given::event);
}

}  // namespace claims
