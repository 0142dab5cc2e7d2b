#include "app/simulation/decisions/recorder.h"

#include <algorithm>
#include <utility>

#include "app/simulation/analysis/messages.h"
#include "kv/server.h"
#include "raft/raft.h"

namespace decisions {
namespace {

using sim::FactKind;

Letter letter_of(const sim::Fact& fact) {
  return {fact.message, fact.message_type, fact.from, fact.to,
          fact.content ? head_of(*fact.content) : MessageHead{}};
}

// The entries that a message carries or acknowledges.
Span indexes_of(const MessageHead& head) {
  if (head.entries > 0) return {head.index.value + 1, head.index.value + head.entries};
  return {};
}

const std::vector<std::pair<raft::Mistake, const RuleInfo*>>& broken_rules() {
  static const auto kAll = [] {
    std::vector<std::pair<raft::Mistake, const RuleInfo*>> all;
    for (std::uint64_t i = 0; i < raft::kMistakes; ++i) {
      const auto mistake = static_cast<raft::Mistake>(i);
      if (const auto rule = rule_broken_by(mistake)) all.emplace_back(mistake, &info_of(*rule));
    }
    return all;
  }();
  return kAll;
}

bool stops_input(const Decision& decision) {
  const Outcome outcome = decision.effect().outcome;
  return outcome == Outcome::kRefuses || outcome == Outcome::kIgnores || outcome == Outcome::kWaits;
}

// A rule may find that there is nothing to change, such as a leader that counts its own copy.
bool is_idle(const Decision& decision) {
  const Effect& effect = decision.effect();
  return !std::holds_alternative<WorldRule>(decision.rule) && !effect.writes.empty() &&
         decision.writes.empty() && effect.blocks.empty() && effect.blocks_at_peer.empty() &&
         effect.rank < Rank::kRefusal;
}

void take_fact(const sim::Fact& fact, Decision& decision) {
  decision.facts.add(only(fact.id));
  // An election changes the term and the role, and the role says more.
  if (decision.fact == 0 || fact.kind == FactKind::kRole) decision.fact = fact.id;
  if (fact.detail.index() != 0) decision.detail = fact.detail;
}

}  // namespace

void Recorder::begin() {
  event_.decisions.clear();
  event_.sent.clear();
  letter_.id = request_ = first_fact_ = 0;
  handling_from_ = 0;
  mistake_.reset();
}

void Recorder::begin(const sim::Command& command) {
  begin();
  Decision& decision = add(rule_of(command), true, {});
  decision.command = std::make_shared<const sim::Command>(command);
  decision.writes = writes_of(command);
}

void Recorder::compare(const sim::ClusterView& before, const sim::ClusterView& after) {
  for (const Write& write : network_writes(before, after))
    event_.decisions.front().writes.push_back(write);
}

template <class Fits>
Decision* Recorder::latest_of(sim::Endpoint who, const Fits& fits) {
  for (std::size_t i = event_.decisions.size(); i-- > handling_from_;) {
    Decision& one = event_.decisions[i];
    if (one.who == who && fits(one)) return &one;
  }
  return nullptr;
}

Decision& Recorder::add(AnyRule rule, bool answer, sim::Endpoint who) {
  std::vector<Decision>& all = event_.decisions;
  std::optional<std::uint32_t> after;
  // Equal decisions in a row stand side by side, such as the answers to two requests.
  if (const Decision* before =
          latest_of(who, [&](const Decision& one) { return one.rule != rule; }))
    after = before->id.number;
  if (!after && !all.empty() && all.front().command) after = 0;
  Decision& decision = all.emplace_back();
  decision.id.number = static_cast<std::uint32_t>(all.size() - 1);
  decision.rule = rule;
  decision.answer = answer;
  decision.who = who;
  decision.after = after;
  decision.mistake = mistake_;
  if (letter_.id != 0 && letter_.to == who) {
    decision.letter = letter_;
    decision.peer = letter_.from.node;
    decision.request = request_;
  }
  return decision;
}

template <class Check>
void Recorder::note_check(const Check& check, const RuleInfo& info,
                          const raft::MistakeSet& mistakes) {
  if (mistakes.has_named()) {
    for (const auto& [mistake, rule] : broken_rules()) {
      if (rule == &info && mistakes.has(mistake)) mistake_ = mistake;
    }
  }
  const Effect& effect = check.answer ? info.yes : info.no;
  if (effect.rank == Rank::kNone) return;
  const Seen seen = seen_by(check);
  Decision& decision = add(info.rule, check.answer, {seen.node});
  decision.seen = seen;
  if (seen.message.from != raft::kNoNode) decision.peer = seen.message.from;
  if (effect.subject == Subject::kPeer) decision.peer = {seen.number};
  decision.indexes =
      effect.subject == Subject::kEntry ? only(seen.number) : indexes_of(seen.message);
}

void Recorder::checked(const raft::RuleCheck& check) {
  static const std::span<const RuleInfo> kRows = core_rules();
  note_check(check, kRows[static_cast<std::size_t>(check.rule)], check.core.config().mistakes);
}

void Recorder::checked(const kv::RuleCheck& check) {
  static const std::span<const RuleInfo> kRows = server_rules();
  note_check(check, kRows[static_cast<std::size_t>(check.rule)], check.server.raft().mistakes());
}

void Recorder::answered(const sim::GivenAnswer& answer) {
  const bool refuses = answer.refusal != kv::ErrorKind::kNone;
  Decision& decision =
      add(refuses ? WorldRule::kRefusesRequest : WorldRule::kAnswers, true, {answer.node});
  decision.request = answer.request;
  decision.detail =
      sim::Ending{refuses ? sim::Outcome::kRefused : sim::Outcome::kOk, answer.refusal};
  if (answer.index.value != 0) decision.indexes = only(answer.index.value);
  decision.writes = {{{ValueKind::kReply, answer.node.value, answer.request}, !refuses}};
}

Decision& Recorder::add_for(WorldRule rule, const sim::Fact& fact) {
  const bool by_network = fact.kind == FactKind::kDrop || fact.kind == FactKind::kDuplicate;
  Decision& decision =
      add(rule, true, by_network ? sim::Endpoint{} : sim::Endpoint{fact.node, fact.client});
  Seen& seen = decision.seen;
  seen.node = fact.node;
  seen.role = fact.role;
  seen.term = fact.term;
  seen.vote = fact.vote;
  seen.commit = fact.commit;
  seen.applied = fact.applied;
  seen.last = fact.last;
  seen.first = raft::next_index(fact.base);
  if (fact.has_core || fact.kind == FactKind::kVote) decision.peer = fact.core.peer;
  // A trace need not report the request that a vote answers.
  if (fact.kind == FactKind::kVote && fact.core.pre_vote && decision.letter.id == 0)
    decision.letter.head.type = raft::MessageType::kPreVote;
  if (const auto* note = std::get_if<kv::Note>(&fact.detail)) decision.peer = note->peer;
  if (fact.kind == FactKind::kRequest) decision.request = fact.message;
  if (fact.request != 0) decision.request = fact.request;
  if (by_network) {
    decision.letter = letter_of(fact);
    decision.indexes = indexes_of(decision.letter.head);
    // Only a command of this event can have led to it. The sender is found by the message.
    if (decision.after && !event_.decisions.front().command) decision.after.reset();
  } else if (fact.cause < first_fact_) {
    decision.cause = fact.cause;
  }
  return decision;
}

void Recorder::note_send(const sim::Fact& fact) {
  if (analysis::is_heartbeat_type(fact.message_type)) return;
  const Decision* by = latest_of(fact.from, [&fact](const Decision& one) {
    return fact.request == 0 || (one.request == fact.request && !one.writes.empty());
  });
  const bool is_new_attempt =
      fact.from.client != 0 && (by == nullptr || by->rule != AnyRule(WorldRule::kCalls));
  if (is_new_attempt) {
    const auto* again = std::get_if<sim::TriesAgain>(&fact.detail);
    Decision& attempt = add_for(again ? WorldRule::kTriesAgain : WorldRule::kAsksNext, fact);
    attempt.peer = again ? again->silent : raft::kNoNode;
    attempt.writes = {{{ValueKind::kRequest, 0, fact.request}, fact.to.node.value}};
    take_fact(fact, attempt);
    by = &attempt;
  }
  Sent sent{.message = fact.message, .cause = fact.cause < first_fact_ ? fact.cause : 0};
  if (by != nullptr) sent.by = by->id.number;
  if (fact.content && fact.content->reject &&
      fact.content->type != raft::MessageType::kPreVoteReply)
    sent.refuser = fact.node;
  // An answer waits for nothing once it is decided.
  if (fact.request != 0) sent.cause = 0;
  event_.sent.push_back(sent);
}

void Recorder::note_arrival(const sim::Fact& fact) {
  letter_ = letter_of(fact);
  request_ = fact.request;
  handling_from_ = event_.decisions.size();
  mistake_.reset();
}

void Recorder::note_effects(const sim::Fact& fact) {
  Shown shown = shown_by(fact);
  const sim::Endpoint who{fact.node, fact.client};
  Decision* decision = latest_of(who, [&shown](const Decision& one) {
    return (shown.kind && one.effect().writes.has_any(*shown.kind) && is_reported(one.rule)) ||
           (shown.refuses && stops_input(one));
  });
  // An own core shows its new term first, and then the election that has raised it.
  if (decision == nullptr && shown.rule == WorldRule::kShowsElection &&
      fact.role == raft::Role::kCandidate) {
    decision = latest_of(who, [&fact](const Decision& one) {
      return one.rule == AnyRule(WorldRule::kShowsTerm) && one.seen.term == fact.term;
    });
    if (decision != nullptr) decision->rule = WorldRule::kShowsElection;
  }
  if (decision == nullptr && shown.rule) decision = &add_for(*shown.rule, fact);
  if (decision == nullptr) {
    // The fact can still be the cause of a later decision.
    if (Decision* latest = latest_of(who, [](const Decision&) { return true; }))
      latest->facts.add(only(fact.id));
    return;
  }
  take_fact(fact, *decision);
  // A restart reads back entries that earlier decisions hold already.
  if (fact.kind != FactKind::kRestart)
    decision->entries.insert(decision->entries.end(), fact.entries.begin(), fact.entries.end());
  if (!shown.writes.empty()) decision->indexes.add(shown.writes.front().indexes);
  decision->writes.insert(decision->writes.end(), shown.writes.begin(), shown.writes.end());
}

void Recorder::on_fact(const sim::Fact& fact) {
  if (first_fact_ == 0) first_fact_ = fact.id;
  if (fact.kind == FactKind::kSend) return note_send(fact);
  if (fact.kind == FactKind::kReceive) {
    note_arrival(fact);
    if (fact.client == 0) return;
  }
  if (fact.kind == FactKind::kDuplicate) {
    const auto number = static_cast<std::uint32_t>(event_.decisions.size());
    event_.sent.push_back({.message = fact.message, .by = number});
  }
  if (fact.kind == FactKind::kCommand && !event_.decisions.empty())
    return take_fact(fact, event_.decisions.front());
  note_effects(fact);
}

void Recorder::drop_idle_decisions() {
  std::vector<Decision>& all = event_.decisions;
  for (auto gone = static_cast<std::uint32_t>(all.size()); gone-- > 0;) {
    // The arrival of an answer is no decision of its own if the client acts on it at once.
    const bool is_covered = all[gone].rule == AnyRule(WorldRule::kHears) && gone + 1 < all.size() &&
                            all[gone + 1].after == gone;
    if (!is_idle(all[gone]) && !is_covered) continue;
    const std::optional<std::uint32_t> instead = all[gone].after;
    const auto renumber = [&](std::optional<std::uint32_t>& number) {
      if (number >= gone) number = *number == gone ? instead : *number - 1;
    };
    all.erase(all.begin() + static_cast<std::ptrdiff_t>(gone));
    for (std::size_t i = gone; i < all.size(); ++i) {
      --all[i].id.number;
      renumber(all[i].after);
    }
    for (Sent& sent : event_.sent) renumber(sent.by);
  }
}

void Recorder::end(const sim::Position& at, const sim::ClusterView* nodes) {
  if (event_.empty()) return;
  for (Sent& sent : event_.sent) sent.event = at.events;
  for (Decision& decision : event_.decisions) {
    decision.id.event = at.events;
    decision.at = at.at;
    // A command can damage the disk of a node that is down.
    const Write* disk = decision.write_of(ValueKind::kDisk);
    const raft::NodeId subject =
        disk != nullptr ? raft::NodeId{disk->value.owner} : decision.who.node;
    if (const sim::NodeView* node = nodes != nullptr ? nodes->node(subject) : nullptr)
      add_writes_from(*node, event_.decisions, decision);
  }
  drop_idle_decisions();
}

Segment boot_decisions(const sim::ClusterView& booted, const std::vector<sim::Fact>& starts) {
  Segment all;
  const auto take = [&](Recorder& recorder) {
    recorder.end({}, &booted);
    for (Decision decision : recorder.event().decisions) {
      decision.id.number = static_cast<std::uint32_t>(all.decisions.size());
      all.decisions.push_back(std::move(decision));
    }
  };
  Recorder recorder;
  const auto set = [&](raft::NodeId node, const std::vector<sim::OptionValue>& usual) {
    const std::vector<sim::OptionValue> own = sim::option_values(booted.config, node);
    for (const sim::OptionValue& option : own) {
      const auto is_it = [&](const sim::OptionValue& one) { return one.key == option.key; };
      const auto known = std::find_if(usual.begin(), usual.end(), is_it);
      if (known == usual.end() || known->value == option.value) continue;
      recorder.begin(sim::SetOption{node, option.key, option.value});
      take(recorder);
    }
  };
  set(raft::kNoNode,
      sim::option_values(sim::with_dialect({}, booted.config.dialect()), raft::kNoNode));
  for (const sim::NodeView& node : booted.nodes)
    set(node.id, sim::option_values(booted.config, raft::kNoNode));
  for (const sim::Fact& start : starts) {
    recorder.begin();
    recorder.on_fact(start);
    take(recorder);
  }
  return all;
}

}  // namespace decisions
