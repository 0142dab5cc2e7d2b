// An own core and a trace report no rules. Their accounts show what the built-in core would do with
// the same input.
#include "app/explaining/explain/forecast.h"
#include "app/explaining/step/parts.h"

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

std::optional<Reference> reference_for(const sim::ClusterView& before,
                                       const sim::MessageView& message) {
  ReferenceRules watcher;
  if (!explain::forecast(before, message, &watcher).sure) {
    const sim::NodeView* const node = before.node(message.to.node);
    const bool may_follow =
        node != nullptr && (node->unknown.role || node->role == sim::RoleName::kFollower);
    const bool asks = message.type == "append" || message.type == "heartbeat" ||
                      message.type == "vote" || message.type == "pre-vote";
    if (!may_follow || !asks) return std::nullopt;
    return Reference{
        {},
        phrase("Not known. The reference can only stand in for a follower whose term and log "
               "are reported.")};
  }
  std::vector<CheckedRule> rules = watcher.list.finished(message.message);
  const sim::Unknown& unknown = before.node(message.to.node)->unknown;
  std::erase_if(rules, [&](const CheckedRule& rule) { return rests_on_guess(rule, unknown); });
  return Reference{std::move(rules), {}};
}

}  // namespace step
