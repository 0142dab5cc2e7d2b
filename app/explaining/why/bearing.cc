#include "app/explaining/why/bearing.h"

#include <algorithm>
#include <array>
#include <map>
#include <string_view>
#include <utility>

namespace why {
namespace {

enum class Matter : std::uint8_t {
  kVote,
  kElection,
  kStall,  // a follower gets no entries; that is over once it appends some
  kLog,
  kNoCommit,  // a leader commits nothing; that is over once it does
  kCommit,
  kAny,
};

Matter matter_of(std::string_view name) {
  using enum Matter;
  constexpr std::array<std::pair<std::string_view, Matter>, 25> kMatters = {{
      {"vote-for-older-log", kVote},
      {"second-vote", kVote},
      {"vote-refused", kVote},
      {"vote-not-kept", kVote},
      {"wrong-previous-term", kLog},
      {"starts-without-vote", kVote},
      {"own-vote-not-stored", kVote},
      {"needless-election", kElection},
      {"leads-without-majority", kElection},
      {"majority-not-leading", kElection},
      {"starts-in-role", kElection},
      {"refused-again", kStall},
      {"append-refused", kStall},
      {"snapshot-again", kStall},
      {"append-accepted", kLog},
      {"wrong-log-end", kLog},
      {"conflict-kept", kLog},
      {"acknowledges-too-much", kLog},
      {"match-outlived", kLog},
      {"match-unacknowledged", kLog},
      {"majority-not-committed", kNoCommit},
      {"commits-too-much", kCommit},
      {"sends-high-commit", kCommit},
      {"commits-old-term", kCommit},
      {"commits-without-majority", kCommit},
  }};
  for (const auto& [known, matter] : kMatters) {
    if (known == name) return matter;
  }
  return kAny;
}

class Bearing {
 public:
  Bearing(const Moment& moment, const Answer& answer)
      : moment_(moment),
        answer_(answer),
        asked_(answer.question.node),
        leader_(moment.view.leader) {
    const NodeView* node = moment.view.node(asked_);
    const bool about_term =
        answer.question.asks == Asks::kTerm || answer.question.asks == Asks::kVote;
    raft::Term term = leader_ != raft::kNoNode ? moment.view.led_term() : kUnreportedTerm;
    if (about_term) term = node->term;
    for (const Fact& fact : moment.facts) {
      if (fact.kind == FactKind::kAppend) appended_[fact.node] = event_of(fact);
      if (fact.kind == FactKind::kCommit) committed_[fact.node] = event_of(fact);
      if (fact.node == asked_ && fact.term < term && fact.term.value > 0)
        older_term_ = event_of(fact);
      if (fact.kind != FactKind::kRole || fact.core.role != raft::Role::kLeader) continue;
      if (fact.term < term) earlier_leader_ = event_of(fact);
      if (fact.term <= term) latest_leader_ = event_of(fact);
    }
  }

  bool bears(const check::Difference& one) const {
    const Matter matter = matter_of(one.name);
    switch (answer_.question.asks) {
      case Asks::kVote:
        if ((matter == Matter::kVote || matter == Matter::kAny) && one.node == asked_ &&
            one.at.events >= older_term_)
          return true;
        return moment_.view.node(asked_)->vote == asked_ && one.node == asked_ &&
               on_elections(one, matter);
      case Asks::kTerm:
      case Asks::kRole:
        return on_elections(one, matter);
      case Asks::kNoLeader:
      case Asks::kNotLeader:
        return on_elections(one, matter) &&
               (leader_ == raft::kNoNode || is_about(one, leader_) || is_about(one, asked_));
      case Asks::kCommit:
      case Asks::kValue:
      case Asks::kApplied:
      case Asks::kFirst:
      case Asks::kMatch:
      case Asks::kCell:
      case Asks::kMembers:
      case Asks::kAnswer:
      case Asks::kDecision:
      case Asks::kViolated:
        return on_commits(one, matter) || on_log_of(asked_, one, matter);
      case Asks::kBehind:
      case Asks::kNotApplied:
      case Asks::kNotCommitted:
      case Asks::kNotAnswered:
        break;
    }
    return answer_.holds ? on_missing_entry(one, matter) : on_wrong_commit(one, matter);
  }

 private:
  std::uint64_t event_of(const Fact& fact) const {
    return moment_.is_trace() ? fact.id : fact.event;
  }
  static bool is_about(const check::Difference& one, NodeId node) {
    return node != raft::kNoNode && (one.node == node || one.peer == node);
  }
  static bool has_since(const std::map<NodeId, std::uint64_t>& latest, NodeId node,
                        sim::Position from) {
    const auto found = latest.find(node);
    return found != latest.end() && found->second > from.events;
  }

  // All that has happened since the previous leader was elected has led to this term.
  bool on_elections(const check::Difference& one, Matter matter) const {
    const bool fits =
        matter == Matter::kVote || matter == Matter::kElection || matter == Matter::kAny;
    return fits && one.at.events > earlier_leader_;
  }

  bool on_log_of(NodeId follower, const check::Difference& one, Matter matter) const {
    if (!is_about(one, follower) || follower == leader_ || one.at.events < latest_leader_)
      return false;
    if (matter == Matter::kStall) return !has_since(appended_, follower, one.at);
    return matter == Matter::kLog || matter == Matter::kAny;
  }

  bool on_commits(const check::Difference& one, Matter matter) const {
    if (one.at.events < latest_leader_ || (one.node != leader_ && one.node != asked_)) return false;
    if (matter == Matter::kNoCommit) return !has_since(committed_, one.node, one.evidence);
    return matter == Matter::kCommit;
  }

  bool on_missing_entry(const check::Difference& one, Matter matter) const {
    if (leader_ == raft::kNoNode && on_elections(one, matter)) return true;
    const Question& question = answer_.question;
    if (on_log_of(asked_, one, matter)) return true;
    const bool is_committed =
        question.entry.index.value != 0 && question.entry.index <= moment_.view.commit;
    if (question.asks == Asks::kBehind || is_committed) return false;
    return (matter == Matter::kNoCommit && on_commits(one, matter)) ||
           std::any_of(answer_.nodes.begin(), answer_.nodes.end(), [&](const NodeLine& line) {
             return line.standing != Standing::kHasIt && on_log_of(line.node, one, matter);
           });
  }

  // The thing has happened, but perhaps should not have.
  bool on_wrong_commit(const check::Difference& one, Matter matter) const {
    return matter == Matter::kCommit &&
           std::any_of(answer_.events.begin(), answer_.events.end(),
                       [&](const Cause& cause) { return cause.at.events == one.at.events; });
  }

  const Moment& moment_;
  const Answer& answer_;
  NodeId asked_, leader_;
  // The elections of the last leader before the term of the question, and of the last one up to it.
  // They are 0 if the facts do not reach back that far.
  std::uint64_t earlier_leader_ = 0, latest_leader_ = 0;
  std::uint64_t older_term_ = 0;  // the last event at the asked node in an older term
  std::map<NodeId, std::uint64_t> appended_, committed_;  // each node's latest such event
};

}  // namespace

void add_difference(const Moment& moment, const std::vector<check::Difference>& all,
                    Answer& answer) {
  if (all.empty()) return;
  const auto is_proven = [&](const check::Difference& one) {
    return one.evidence.events <= moment.view.position.events;
  };
  const Bearing bearing(moment, answer);
  const check::Difference* chosen = nullptr;
  for (const check::Difference& one : all) {
    const bool is_better = chosen == nullptr || (chosen->suspicion && !one.suspicion);
    if (is_better && is_proven(one) && bearing.bears(one)) chosen = &one;
  }
  if (chosen == nullptr) return;
  Phrase text = chosen->text;
  // The words of a trace's difference may count evidence that is still to come.
  const auto adds_evidence = [&](const check::Difference& one) {
    return !is_proven(one) && one.text == chosen->text;
  };
  if (chosen->name == "refused-again" && std::any_of(all.begin(), all.end(), adds_evidence))
    text = phrase("by a later line of the trace, {1}", text);
  if (chosen->suspicion) text = phrase("this may be a mistake: {1}", text);
  const Cause cause{chosen->at, 0, phrase("{1} differs from Raft's rules here", chosen->node)};
  answer.difference = {chosen->name, chosen->node, chosen->suspicion, text, cause};
  if (chosen->suspicion)
    answer.difference->cause.text = phrase("{1} may differ from Raft's rules here", chosen->node);
  answer.events.insert(answer.events.begin(), answer.difference->cause);
}

}  // namespace why
