// An own core and a trace report no rules. Their accounts show what they do report, and what the
// built-in core would do with the same input.
#include "app/explaining/explain/forecast.h"
#include "app/explaining/explain/trace_run.h"
#include "app/explaining/step/parts.h"
#include "app/support/words/tr.h"

namespace step {
namespace {

using words::phrase;

struct ReferenceRules final : raft::RuleWatcher {
  void checked(const raft::RuleCheck& check) override { list.add(check); }
  RuleList list;
};

// True if the rule has read a value that the node has not reported.
bool rests_on_guess(const CheckedRule& checked, const sim::Unknown& unknown) {
  const AnyRule rule = checked.info->rule;
  if (rule == AnyRule{raft::Rule::kVoteTaken}) return unknown.vote || unknown.leader;
  const bool reads_commit =
      rule == AnyRule{raft::Rule::kLeaderCommit} || rule == AnyRule{raft::Rule::kBelowCommit};
  return reads_commit && unknown.commit;
}

}  // namespace

Reference reference_for(const sim::ClusterView& before, const sim::MessageView& message) {
  ReferenceRules watcher;
  if (!explain::forecast(before, message, &watcher).sure) {
    return {{},
            phrase("Not known. The reference can only stand in for a follower whose term and log "
                   "are reported.")};
  }
  std::vector<CheckedRule> rules = watcher.list.finished(message.message);
  const sim::Unknown& unknown = before.node(message.to.node)->unknown;
  std::erase_if(rules, [&](const CheckedRule& rule) { return rests_on_guess(rule, unknown); });
  return {std::move(rules), {}};
}

Result<Account> latest_line(explain::TraceRun& trace) {
  const std::size_t line = trace.position();
  if (line == 0 || trace.facts().empty())
    return Error{Code::kNotFound, words::tr("nothing has happened yet; go to a later moment")};
  const sim::Fact fact = trace.facts().back();
  const sim::Instant now = trace.now();
  const words::Narration told = trace.words(fact);
  Account account{{fact.at, line},
                  {Input::Kind::kLine, phrase("line {1} of the trace", line)},
                  told.what,
                  told.reason,
                  {},
                  {told},
                  std::nullopt};

  trace.seek(line - 1);
  const sim::NodeView* const was = trace.view().node(fact.node);
  const NodeValues before = was == nullptr ? NodeValues{} : values_of(*was);
  const sim::MessageView* const message = message_in(trace.view(), fact.message);
  if (fact.kind == sim::FactKind::kReceive && message != nullptr) {
    account.input = message_input(*message);
    account.reference = reference_for(trace.view(), *message);
  }
  trace.seek(line);
  if (now > trace.now()) trace.run_until(now);  // the time may be between two lines

  if (const sim::NodeView* const node = trace.view().node(fact.node)) {
    NodeAccount& part = account.nodes.emplace_back(NodeAccount{node->id});
    part.changes = changes_between(before, values_of(*node));
    part.log = log_of(*node, part.changes);
    part.log.tells_snapshot = node->snapshot_index.value > 0;
  }
  return account;
}

}  // namespace step
