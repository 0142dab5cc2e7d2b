// The outcomes in which a client gets an answer, or has to wait for one.
#include <algorithm>

#include "app/simulation/teller/labels.h"
#include "tests/claims/story/outcomes.h"

namespace claims {
namespace {

// Returns the labels of the writes to the read's key that were answered before it was sent.
std::set<std::string> writes_before(const KnownRun& run, const sim::RequestView& read) {
  return labels_where(run, [&](EntryName entry) {
    const sim::RequestView* write = run.request_in(entry);
    return is_clients_write(run, entry) && write->request.key == read.request.key &&
           run.outcome(*write, read.call_event) == sim::Outcome::kOk;
  });
}

// A read is stale if the node that answers it has not applied such a write.
RunOutcomes answered_reads(const KnownRun& run, bool stale) {
  RunOutcomes all;
  for (const sim::RequestView& read : run.requests()) {
    if (read.request.operation != sim::Operation::kGet || read.outcome != sim::Outcome::kOk)
      continue;
    const Event at = run.ending(read);
    const Fact* reply = run.last(read.call_event, at, [&](const Fact& fact) {
      return fact.kind == FactKind::kSend && fact.node == read.answered &&
             fact.to.client == read.client;
    });
    const std::set<std::string> earlier = writes_before(run, read);
    const std::set<std::string> missed = labels_where(run, [&](EntryName entry) {
      return earlier.contains(run.labels().at(entry)) && run.commit(entry, read.call_event) &&
             run.labels().at(entry) != answer_of(read) &&
             (run.node(read.answered, reply->event).applied < entry.index ||
              !run.holds(read.answered, entry, reply->event));
    });
    const bool violates = std::ranges::any_of(run.violations(), [&](const check::Violation& one) {
      return one.property == check::Property::kLinearizability && one.event == at;
    });
    if ((violates || !missed.empty()) != stale) continue;
    RunOutcome one{.at = at, .writes = missed, .key = read.request.key, .read = answer_of(read)};
    (stale ? one.node : one.winner) = read.answered;
    one.clear = stale ? violates : !earlier.empty();
    if (!stale)
      one.writes =
          labels_where(run, [&](EntryName entry) { return run.commit(entry, at).has_value(); });
    all.push_back(one);
  }
  return all;
}

RunOutcomes waiting_reads(const KnownRun& run) {
  RunOutcomes all;
  for (const sim::RequestView& read : run.requests()) {
    if (!sim::is_read(read.request.operation)) continue;
    for (const Fact* asked : facts_of(run, FactKind::kReceive)) {
      if (asked->from.client != read.client || asked->event < read.call_event) continue;
      const Event soon = ticks_after(run, asked->event, 2), late = ticks_after(run, soon, 10);
      if (run.ending(read) <= soon || !run.node(asked->node, asked->event).leads()) continue;
      const bool is_stuck =
          !run.can_commit(asked->node, asked->event) || !run.can_commit(asked->node, soon);
      // The read may wait for another reason at first.
      const auto takes_majority = [&](const KnownRun::Given& given) {
        return asked->event < given.event && given.event < run.ending(read) &&
               run.node(asked->node, given.event).leads() &&
               !run.can_commit(asked->node, given.event);
      };
      if (!is_stuck && std::ranges::none_of(run.given(), takes_majority)) continue;
      const auto stored = value_in_store(run, asked->node, read.request.key, soon);
      all.push_back({.at = asked->event,
                     .node = asked->node,
                     .writes = writes_before(run, read),
                     .key = read.request.key,
                     .read = stored ? words::value_label(read.request.key, *stored) : "",
                     .clear = is_stuck && read.request.operation == sim::Operation::kGet &&
                              late < run.end() && run.ending(read) > late &&
                              run.node(asked->node, late).leads()});
    }
  }
  return all;
}

// The lease has ended when the leader sends a heartbeat without it.
RunOutcomes ended_leases(const KnownRun& run) {
  RunOutcomes all;
  for (const sim::RequestView& read : run.requests()) {
    const NodeId id = read.answered;
    const auto uses_lease = [id](const Fact& fact) {
      return fact.node == id && fact.core.on_lease;
    };
    if (read.outcome != sim::Outcome::kOk ||
        run.last(read.call_event, run.ending(read), uses_lease) == nullptr)
      continue;
    const Fact* end = run.first(run.ending(read), run.end(), [&](const Fact& fact) {
      return fact.kind == FactKind::kSend && fact.node == id && run.node(id, fact.event).leads() &&
             !is_with_majority(run, id, fact.event) && !holds_lease(run, id, fact.event);
    });
    if (end != nullptr)
      all.push_back(
          {.at = end->event, .node = id, .key = read.request.key, .read = answer_of(read)});
  }
  return all;
}

// A refused write has no entry to take the label from.
std::string label_of_request(const sim::Request& write) {
  switch (write.operation) {
    case sim::Operation::kDelete:
      return "del " + write.key;
    case sim::Operation::kAppend:
      return write.key + "+=" + write.value;
    case sim::Operation::kCas:
      return write.key + ":" + write.expect.value_or("–") + "→" + write.value;
    default:
      return write.key + "=" + write.value;
  }
}

RunOutcomes refused_writes(const KnownRun& run) {
  RunOutcomes all;
  for (const sim::RequestView& write : run.requests()) {
    if (sim::is_write(write.request.operation) && write.reason == "not-leader")
      all.push_back({.at = run.ending(write),
                     .node = write.answered,
                     .writes = {label_of_request(write.request)}});
  }
  return all;
}

// `count` says how many such entries there are so far.
RunOutcomes commits_of_clients(const KnownRun& run, bool repeats) {
  RunOutcomes all;
  std::set<std::uint64_t> requests;
  for (const Commit& commit : all_commits(run)) {
    if (!is_clients_write(run, commit.name)) continue;
    const sim::RequestView& write = *run.request_in(commit.name);
    if (requests.insert(write.id).second == repeats) continue;
    if (!repeats && write.client < sim::kFirstWorkloadClient) continue;
    all.push_back({.at = commit.event,
                   .winner = commit.node,

                   .index = commit.name.index,
                   .count = all.size() + 1,
                   .clear = repeats ? write.outcome == sim::Outcome::kOk : all.size() >= 8});
    if (repeats) all.back().writes = {run.labels().at(commit.name)};
  }
  return all;
}

}  // namespace

RunOutcomes client_outcomes(const KnownRun& run, story::PointKind kind) {
  using enum story::PointKind;
  switch (kind) {
    case kStaleRead:
    case kRead:
      return answered_reads(run, kind == kStaleRead);
    case kSafeRead:
      return waiting_reads(run);
    case kLease:
      return ended_leases(run);
    case kRedirect:
      return refused_writes(run);
    case kRetry:
    case kBusyClients:
      return commits_of_clients(run, kind == kRetry);
    default:
      return {};
  }
}

}  // namespace claims
