// The problems in which n1 gets a message from n2. The real core answers it, and its rules explain
// the answer. No message is of an older term, and nothing is committed, because only there the core
// differs from the paper's figure 2.
#include <algorithm>

#include "app/checking/drawn/fates.h"
#include "app/explaining/step/rules.h"
#include "app/teaching/exercises/makers.h"
#include "raft/assert.h"
#include "raft/memory_storage.h"
#include "raft/raw_node.h"

namespace exercises {
namespace {

using drawn::Log;
using words::phrase;
using words::Phrase;

constexpr raft::NodeId kReceiver{1}, kSender{2}, kThird{3};

enum Situation : std::uint8_t {
  kRefusesAppend,
  kOverwrites,
  kKeepsItsTail,
  kAppends,
  kGrants,
  kRefusesOldLog,
  kHasVoted,
  kSituations
};

struct Judged {
  Reply reply;
  std::vector<step::CheckedRule> rules;
};

// `first` is the index of the first of them.
std::vector<raft::EntryPtr> entries_with(const Log& terms, std::uint64_t first) {
  std::vector<raft::EntryPtr> entries;
  for (const raft::Term term : terms)
    entries.push_back(std::make_shared<const raft::Entry>(
        raft::Entry{term, {first + entries.size()}, raft::EntryType::kNormal, {}}));
  return entries;
}

Judged judge(const drawn::Node& node, const raft::Message& message) {
  struct Watcher final : raft::RuleWatcher {
    void checked(const raft::RuleCheck& check) override { list.add(check); }
    step::RuleList list;
  } watcher;
  auto storage = raft::MemoryStorage::with_voters({kReceiver, kSender, kThird});
  storage.set_hard_state({node.term, node.vote.value_or(raft::kNoNode), {}});
  const Status stored = storage.append(entries_with(node.log, 1));
  raft::Config config;
  config.id = kReceiver;
  auto core = raft::RawNode::create(config, storage, nullptr);
  RAFT_ASSERT(stored && core);
  core->watch(&watcher);
  const Status stepped = core->step(message);
  RAFT_ASSERT(stepped.has_value());
  Judged judged{{}, watcher.list.finished(&message)};
  core->watch(nullptr);
  const raft::Ready ready = core->ready();
  for (const auto* replies : {&ready.messages, &ready.messages_after_sync}) {
    for (const raft::Message& reply : *replies) judged.reply.accepts = !reply.reject;
  }
  for (raft::Index index{1}; index <= core->last_index(); index = raft::next_index(index))
    judged.reply.log.push_back(*core->term_at(index));
  return judged;
}

// The deciding rule, after the values of the last question up to it.
Phrase explanation(const std::vector<step::CheckedRule>& rules) {
  Phrase values;
  for (const step::CheckedRule& rule : rules) {
    if (rule.info->listing != step::RuleListing::kDeed && !rule.values.sentence.empty())
      values = rule.values.sentence;
    if (rule.decides) return phrase("{1} Figure 2: {2}", values, rule.text());
  }
  return values;
}

std::string terms_text(const Log& log) {
  std::string text;
  for (const raft::Term term : log) text += (text.empty() ? "" : " ") + std::to_string(term.value);
  return "[" + text + "]";
}

Log first_of(Log log, std::size_t length) {
  log.resize(std::min(log.size(), length));
  return log;
}

Log joined(Log log, const Log& more) {
  log.insert(log.end(), more.begin(), more.end());
  return log;
}

Phrase reply_words(const Reply& reply) {
  return reply.accepts ? phrase("success, and {1}", terms_text(reply.log))
                       : phrase("refusal, and {1}", terms_text(reply.log));
}

// Adds three replies that follow from usual misconceptions. Returns false if too few differ.
bool offer_wrong_replies(raft::Rng& rng, Problem& problem, std::size_t previous, const Log& sent) {
  const Log& own = problem.drawing.front().log;
  const Reply right = problem.reply.value_or(Reply{});
  const Log cut = joined(first_of(own, previous), sent);
  Log in_place = cut;
  for (std::size_t i = cut.size(); i < own.size(); ++i) in_place.push_back(own[i]);
  std::vector<std::pair<Reply, Phrase>> wrong = {
      {{true, joined(own, sent)},
       phrase("Each entry has its own index. It does not go to the end of the log.")},
      {{true, in_place}, phrase("A conflict removes that entry and all that follow it.")},
      {{true, own}, phrase("A node that accepts a message stores the entries that it lacks.")},
      {{false, first_of(own, std::max<std::size_t>(previous, 1) - 1)},
       phrase("A refusal changes nothing in the log.")}};
  mix(rng, wrong);
  wrong.insert(
      wrong.begin(),
      {{{false, own}, {}},
       {{true, cut}, phrase("A node removes entries only if one conflicts with a new one.")}});
  std::vector<Reply> offered{right};
  for (auto& [reply, feedback] : wrong) {
    if (offered.size() == 4 || std::find(offered.begin(), offered.end(), reply) != offered.end())
      continue;
    if (reply.accepts != right.accepts)
      feedback =
          phrase("A node accepts exactly if it has an entry of prevLogTerm at prevLogIndex.");
    offered.push_back(reply);
    problem.options.push_back({reply_words(reply), feedback});
  }
  return offered.size() == 4;
}

std::optional<Attempt> attempt_append(raft::Rng& rng, const drawn::Node& node, Log leader,
                                      raft::Term term, Situation wanted) {
  leader.insert(leader.end(), 1 + pick(rng, 2), term);
  const std::size_t previous = pick(rng, leader.size());
  const Log upto = first_of(leader, previous + 1 + pick(rng, 2));
  const Log sent(upto.begin() + static_cast<std::ptrdiff_t>(previous), upto.end());
  const raft::Term previous_term = drawn::rank_of(leader, previous).term;
  const Judged judged = judge(node, {.type = raft::MessageType::kAppend,
                                     .to = kReceiver,
                                     .from = kSender,
                                     .term = term,
                                     .log_term = previous_term,
                                     .index = {previous},
                                     .entries = entries_with(sent, previous + 1)});
  const Log& after = judged.reply.log;
  const Situation found = !judged.reply.accepts                                     ? kRefusesAppend
                          : drawn::common_length(node.log, after) < node.log.size() ? kOverwrites
                          : after.size() > upto.size()                              ? kKeepsItsTail
                                                                                    : kAppends;
  if (found != wanted || previous == 0 || (found == kAppends && after == node.log))
    return std::nullopt;
  Problem problem{Kind::kNode, {node}};
  problem.question = phrase(
      "You are n1, a follower in term {1}. n2 sends AppendEntries with term={2}, prevLogIndex={3}, "
      "prevLogTerm={4} and entries of the terms {5}. What do you answer, and what is your log "
      "then?",
      node.term, term, previous, previous_term, terms_text(sent));
  problem.options = {{reply_words(judged.reply)}};
  problem.reply = judged.reply;
  problem.why = found == kKeepsItsTail ? phrase(
                                             "n1 has all these entries already. None conflicts, so "
                                             "it removes nothing (figure 2).")
                                       : explanation(judged.rules);
  if (!offer_wrong_replies(rng, problem, previous, sent)) return std::nullopt;
  return Attempt{std::move(problem), true, joined({previous_term}, sent), {previous}};
}

std::optional<Attempt> attempt_vote(raft::Rng& rng, drawn::Node node, const Log& candidate,
                                    raft::Term term, Situation wanted) {
  const bool voted = rng.chance(2, 3);
  node.vote = voted ? kThird : raft::kNoNode;
  const drawn::Rank theirs = drawn::rank_of(candidate), ours = drawn::rank_of(node.log);
  const bool taken = voted && node.term == term, behind = theirs < ours;
  const Judged judged = judge(node, {.type = raft::MessageType::kVote,
                                     .to = kReceiver,
                                     .from = kSender,
                                     .term = term,
                                     .log_term = theirs.term,
                                     .index = {theirs.length}});
  const Situation found = judged.reply.accepts ? kGrants : taken ? kHasVoted : kRefusesOldLog;
  // Exactly one option may be right. Mostly, the lengths alone mislead.
  const bool misleads = (theirs.length < ours.length) != behind;
  if (found != wanted || (taken && behind) || (!misleads && rng.chance(3, 4))) return std::nullopt;
  Problem problem{Kind::kNode, {node}};
  problem.question = phrase(
      "You are n1, a follower in term {1}, and {2}. n2 sends RequestVote with term={3}, "
      "lastLogIndex={4} and lastLogTerm={5}. What do you answer?",
      node.term,
      voted ? phrase("have voted for n3 in that term") : phrase("have not voted in that term"),
      term, theirs.length, theirs.term);
  problem.options = {
      {phrase("I grant the vote"), phrase("A node votes once in a term, and only for a log that is "
                                          "at least as up to date as its own.")},
      {phrase("I refuse, because n2's log is behind mine"),
       phrase("Voters compare the last term first. Length only decides between equal terms.")},
      {phrase("I refuse, because I have voted already"),
       phrase("Only a vote in the request's own term counts.")}};
  std::swap(problem.options.front(), problem.options[static_cast<std::size_t>(found - kGrants)]);
  problem.options.front().feedback = {};
  problem.reply = judged.reply;
  problem.why = explanation(judged.rules);
  return Attempt{
      std::move(problem), true, {theirs.term, node.term}, {theirs.length, voted ? 1U : 0U}};
}

std::optional<Attempt> attempt_node(raft::Rng& rng, std::uint64_t level, std::size_t wanted) {
  // The first two logs of a drawing that can occur are those of n1 and n2.
  const auto drawing = occurring_logs(rng, level);
  if (!drawing || drawing->front().log.empty()) return std::nullopt;
  const raft::Term term{drawn::highest_term(*drawing).value + 1};
  drawn::Node node = drawing->front();
  if (rng.chance(1, 2)) node.term = term;
  const auto situation = static_cast<Situation>(wanted);
  if (situation >= kGrants) return attempt_vote(rng, node, (*drawing)[1].log, term, situation);
  if (!drawn::ballot_of(*drawing, 1).wins) return std::nullopt;
  return attempt_append(rng, node, (*drawing)[1].log, term, situation);
}

}  // namespace

Maker node_maker() { return {kSituations, attempt_node}; }

}  // namespace exercises
