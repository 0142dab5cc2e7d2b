// Derives the hits of stops from the lines of a trace, and finds the lines worth a step.
#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "app/addons/own_raft/explaining/trace_answers.h"
#include "app/addons/own_raft/trace_checks/trace_doubts.h"
#include "app/addons/own_raft/trace_run/trace_node.h"
#include "app/explaining/step/hit_parts.h"
#include "app/simulation/analysis/messages.h"

namespace step {
namespace {

using check::TraceRecord;
using sim::FactKind;

// Returns the term of the line's message or node, if it is certain.
std::optional<raft::Term> term_of(const TraceRecord& record) {
  if (record.message_term) return record.message_term;
  return check::is_term_certain(record) ? std::optional(record.term) : std::nullopt;
}

class TraceSearch {
 public:
  explicit TraceSearch(const explain::TraceRun& trace) : trace_(trace) {}

  TraceHits search() && {
    check::TraceDoubts doubts;
    for (line_ = 1; line_ <= trace_.lines(); ++line_) {
      const TraceRecord& record = trace_.line(line_);
      doubts.add(record);
      if (record.known == FactKind::kDrop) see_loss(record);
      if (record.node == raft::kNoNode) continue;
      Node& node = nodes_[record.node];
      if (record.known) see_log(record, node.told);
      see_snapshot(record, node);
      see_term(record, node);
      node.told.take(record);
      if (!record.known) continue;
      see_leader(record, node);
      see_election(record, node);
      see_commit(record, node);
      see_refusal(record, node);
    }
    const check::TraceReport& report = trace_.report();
    reported_[kCommitStop] = tells_commits_ && reported_[kLeaderStop];
    if (doubts.any()) reported_[kDifferenceStop] = false;
    reported_[kViolationStop] = !report.checked.empty();
    // Raftarium's own traces lack only two kinds, so any other line that they lack has not
    // happened.
    const TraceRecord& first = trace_.line(1);
    if (first.known == FactKind::kStart && first.event == 0U && first.config && first.applied) {
      for (std::size_t stop = 0; stop < kViolationStop; ++stop)
        reported_[stop] = stop != kCommitHeldStop && stop != kCompactionStop;
    }
    return {in_order(std::move(hits_)), reported_};
  }

 private:
  struct Node {
    explain::TraceNode told;
    std::optional<raft::Term> term;             // the last one that was certain
    std::optional<raft::Term> campaigned, led;  // the terms of its last such hits
    bool announced = false;          // it has become a candidate, and has not asked for votes yet
    raft::Index commit;              // of its last `commit` line
    std::set<raft::NodeId> refused;  // candidates whose refusal is not sent yet
    bool gets_chunks = false;        // a snapshot is on its way to it
  };

  void hit(std::size_t stop, raft::NodeId node, std::size_t line) {
    hits_.push_back({{trace_.line(line).at, line}, stop, node});
  }
  void hit(std::size_t stop, raft::NodeId node) { hit(stop, node, line_); }

  void see_loss(const TraceRecord& record) {
    reported_[kMessageLostStop] = true;
    if (analysis::is_heartbeat_type(record.type)) return;
    const std::size_t send = trace_.links(line_).send;
    const TraceRecord& sent = send == 0 ? record : trace_.line(send);
    const raft::NodeId to = record.to.value_or(sent.to.value_or(sim::Endpoint{})).node;
    hit(kMessageLostStop, to != raft::kNoNode ? to : sent.node);
  }

  void see_log(const TraceRecord& record, const explain::TraceNode& before) {
    if (record.known == FactKind::kApply) hit(kApplyStop, record.node);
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

  // Only the first of a snapshot's chunks is a hit.
  void see_snapshot(const TraceRecord& record, Node& node) {
    if (record.kind == "compact") hit(kCompactionStop, record.node);
    if (record.known == FactKind::kSnapshot) node.gets_chunks = false;
    if (record.known != FactKind::kSend || !record.to) return;
    if (record.type == "snapshot" || (record.type == "snapshot-chunk" &&
                                      !std::exchange(nodes_[record.to->node].gets_chunks, true)))
      hit(kSnapshotSentStop, record.node);
  }

  void see_term(const TraceRecord& record, Node& node) {
    if (!check::is_term_certain(record) || record.known == FactKind::kCrash) return;
    reported_[kTermStop] = true;
    const bool starts = record.known == FactKind::kStart || record.known == FactKind::kRestart;
    const bool rises = node.term ? record.term > *node.term : record.known == FactKind::kTerm;
    if (rises && !starts) hit(kTermStop, record.node);
    if (starts || !node.term || rises) node.term = record.term;
  }

  // Without `role` lines, an append shows a leader.
  void see_leader(const TraceRecord& record, Node& node) {
    const bool changes = record.known == FactKind::kRole && record.role;
    const bool appends = record.known == FactKind::kSend && !node.told.role &&
                         (record.type == "append" || record.type == "heartbeat");
    if (changes || appends) reported_[kLeaderStop] = true;
    if (changes ? record.role != "leader" : !appends) return;
    const std::optional<raft::Term> term = term_of(record);
    if (term ? std::exchange(node.led, term) != term : changes) hit(kLeaderStop, record.node);
  }

  // A request for votes in a new term shows an election that no `role` line has announced.
  void see_election(const TraceRecord& record, Node& node) {
    const bool announces = record.known == FactKind::kRole && record.role == "candidate";
    if (!announces && (record.known != FactKind::kSend || record.type != "vote")) return;
    const std::optional<raft::Term> term = term_of(record);
    const bool announced = std::exchange(node.announced, announces);
    const bool is_new = announces ? !term || term != node.campaigned : term > node.campaigned;
    if (is_new && (announces || !announced)) hit(kElectionStop, record.node);
    if (is_new && term) node.campaigned = term;
  }

  void see_commit(const TraceRecord& record, Node& node) {
    if (record.known == FactKind::kStart || record.known == FactKind::kRestart)
      node.commit = record.commit.value_or(raft::Index{});
    if (record.known != FactKind::kCommit) return;
    tells_commits_ = true;
    const bool rises =
        !record.commit || *record.commit > std::exchange(node.commit, *record.commit);
    const bool leads =
        node.told.role ? node.told.role == sim::RoleName::kLeader : node.led == record.term;
    if (rises && leads) hit(kCommitStop, record.node);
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

}  // namespace

TraceHits hits_in(const explain::TraceRun& trace) { return TraceSearch(trace).search(); }

}  // namespace step
