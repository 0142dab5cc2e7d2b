// Derives the hits of stops from the lines of a trace, and finds the lines worth a step.
#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "app/explaining/explain/trace_node.h"
#include "app/explaining/explain/trace_run.h"
#include "app/explaining/step/hit_parts.h"
#include "app/pictures/scene/ring.h"

namespace step {
namespace {

using check::TraceRecord;
using sim::FactKind;

class TraceSearch {
 public:
  explicit TraceSearch(const explain::TraceRun& trace) : trace_(trace) {}

  TraceHits search() && {
    for (line_ = 1; line_ <= trace_.lines(); ++line_) {
      const TraceRecord& record = trace_.line(line_);
      if (record.known == FactKind::kDrop) see_loss(record);
      if (record.node == raft::kNoNode) continue;
      Node& node = nodes_[record.node];
      const std::uint64_t commit = node.told.commit.value_or(0);
      if (record.known) see_log(record, node.told);
      see_term(record, node);
      node.told.take(record);
      if (!record.known) continue;
      see_role(record, node);
      see_commit(record, node, commit);
      see_refusal(record, node);
    }
    const check::TraceReport& report = trace_.report();
    reported_[kViolationStop] = !report.checked.empty();
    // Raftarium's own traces leave nothing out, so a line that they lack has not happened.
    const TraceRecord& first = trace_.line(1);
    if (first.known == FactKind::kStart && first.event == 0U && first.config && first.applied) {
      for (std::size_t stop = 0; stop < kViolationStop; ++stop)
        reported_[stop] = stop != kCommitHeldStop;
    }
    return {in_order(std::move(hits_)), reported_};
  }

 private:
  struct Node {
    explain::TraceNode told;
    std::optional<raft::Term> term;             // the last one that was certain
    std::optional<raft::Term> campaigned, led;  // the terms of its last such hits
    std::set<raft::NodeId> refused;             // candidates whose refusal is not sent yet
  };

  void hit(std::size_t stop, raft::NodeId node, std::size_t line) {
    hits_.push_back({{trace_.line(line).at, line}, stop, node});
  }
  void hit(std::size_t stop, raft::NodeId node) { hit(stop, node, line_); }

  void see_loss(const TraceRecord& record) {
    reported_[kMessageLostStop] = true;
    if (scene::is_heartbeat_type(record.type)) return;
    const std::size_t send = trace_.links(line_).send;
    const TraceRecord& sent = send == 0 ? record : trace_.line(send);
    const raft::NodeId to = record.to.value_or(sent.to.value_or(sim::Endpoint{})).node;
    hit(kMessageLostStop, to != raft::kNoNode ? to : sent.node);
  }

  void see_log(const TraceRecord& record, const explain::TraceNode& before) {
    if (record.known == FactKind::kSnapshot) hit(kSnapshotStop, record.node);
    if (record.known == FactKind::kCrash || record.known == FactKind::kHalt)
      hit(kNodeStopsStop, record.node);
    if (record.known == FactKind::kTruncate) hit(kEntriesRemovedStop, record.node);
    if (record.known != FactKind::kAppend || record.entries.empty()) return;
    reported_[kEntriesRemovedStop] = true;
    const auto replaces = [&](const check::TraceEntry& entry) {
      const raft::EntryPtr old = before.log.entry(entry.index);
      return old != nullptr && old->term.value > 0 && entry.term.value > 0 &&
             old->term != entry.term;
    };
    // An `append` line removes all later entries.
    if (std::any_of(record.entries.begin(), record.entries.end(), replaces) ||
        before.log.entry(raft::next_index(record.entries.back().index)) != nullptr)
      hit(kEntriesRemovedStop, record.node);
  }

  void see_term(const TraceRecord& record, Node& node) {
    if (!check::is_term_certain(record) || record.known == FactKind::kCrash) return;
    reported_[kTermStop] = true;
    const bool starts = record.known == FactKind::kStart || record.known == FactKind::kRestart;
    const bool rises = node.term ? record.term > *node.term : record.known == FactKind::kTerm;
    if (rises && !starts) hit(kTermStop, record.node);
    if (starts || !node.term || rises) node.term = record.term;
  }

  // Without `role` lines, a request for votes shows a candidate, and an append a leader.
  void see_role(const TraceRecord& record, Node& node) {
    const bool changes = record.known == FactKind::kRole && record.role;
    const bool sends = record.known == FactKind::kSend && !node.told.role;
    const bool campaigns = changes ? record.role == "candidate" : sends && record.type == "vote";
    const bool leads = changes ? record.role == "leader"
                               : sends && (record.type == "append" || record.type == "heartbeat");
    if (changes || campaigns) reported_[kElectionStop] = true;
    if (changes || leads) reported_[kLeaderStop] = true;
    if (!campaigns && !leads) return;
    const raft::Term term = changes ? record.term : record.message_term.value_or(record.term);
    const bool certain = check::is_term_certain(record) || (sends && record.message_term);
    std::optional<raft::Term>& last = campaigns ? node.campaigned : node.led;
    if (certain ? std::exchange(last, term) != term : changes)
      hit(campaigns ? kElectionStop : kLeaderStop, record.node);
  }

  void see_commit(const TraceRecord& record, const Node& node, std::uint64_t before) {
    const bool rises = record.commit && record.commit->value > before;
    const bool commits = record.known == FactKind::kCommit && (rises || !record.commit);
    if (commits) tells_commits_ = true;
    const bool leads =
        node.told.role ? node.told.role == sim::RoleName::kLeader : node.led == record.term;
    if (commits && leads) hit(kCommitStop, record.node);
    reported_[kCommitStop] = tells_commits_ && reported_[kLeaderStop];
  }

  // A refusal is a hit where its request arrives, if the trace shows that.
  void see_refusal(const TraceRecord& record, Node& node) {
    if (record.known == FactKind::kVote && record.granted == false) {
      hit(kVoteRefusedStop, record.node);
      node.refused.insert(record.candidate.value_or(raft::kNoNode));
    }
    const bool arrives = record.known == FactKind::kReceive;
    if (!arrives && record.known != FactKind::kSend) return;
    reported_[kDifferenceStop] = true;
    const bool of_append = record.type == "append-reply";
    const bool of_pre_vote = record.type == "pre-vote-reply";
    if (!record.reject || !(of_append || of_pre_vote || record.type == "vote-reply")) return;
    const std::size_t stop = of_append ? kAppendRefusedStop : kVoteRefusedStop;
    reported_[stop] = reported_[kRefusalSentStop] = true;
    const std::size_t send = arrives ? trace_.links(line_).send : line_;
    if (!*record.reject || (arrives && send != 0 && trace_.line(send).reject)) return;
    const std::size_t sent = send == 0 ? line_ : send;
    const raft::NodeId refuser =
        send == 0 ? record.from.value_or(sim::Endpoint{}).node : trace_.line(send).node;
    const raft::NodeId asker = arrives ? record.node : record.to.value_or(sim::Endpoint{}).node;
    if (!of_pre_vote) hit(kRefusalSentStop, refuser, sent);
    if (!of_append && (arrives ? nodes_[refuser] : node).refused.erase(asker) > 0) return;
    const std::size_t request = trace_.links(sent).request;
    hit(stop, refuser, request == 0 ? sent : request);
  }

  const explain::TraceRun& trace_;
  std::size_t line_ = 0;
  std::map<raft::NodeId, Node> nodes_;
  std::vector<Hit> hits_;
  std::bitset<kStopKinds> reported_;
  bool tells_commits_ = false;
};

// As in a simulated run, a step skips a heartbeat's reply that has no effect.
bool is_change(const explain::TraceRun& trace, std::size_t line) {
  const TraceRecord& record = trace.line(line);
  if (record.type != "heartbeat-reply") return true;
  if (record.known == FactKind::kSend) return false;
  return record.known != FactKind::kReceive ||
         (line < trace.lines() && trace.links(line + 1).input == line);
}

}  // namespace

TraceHits hits_in(const explain::TraceRun& trace) { return TraceSearch(trace).search(); }

std::optional<std::size_t> next_change(const explain::TraceRun& trace, std::size_t event) {
  while (++event <= trace.lines()) {
    if (is_change(trace, event)) return event;
  }
  return std::nullopt;
}

std::optional<std::size_t> previous_change(const explain::TraceRun& trace, std::size_t event) {
  for (event = std::min(event, trace.lines() + 1); event > 1;) {
    if (is_change(trace, --event)) return event;
  }
  return std::nullopt;
}

std::optional<std::size_t> next_change_at(const explain::TraceRun& trace, std::size_t event,
                                          raft::NodeId node) {
  std::optional<std::size_t> next = next_change(trace, event);
  while (next && trace.line(*next).node != node) next = next_change(trace, *next);
  return next;
}

}  // namespace step
