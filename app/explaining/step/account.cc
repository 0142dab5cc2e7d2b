#include "app/explaining/step/account.h"

#include <algorithm>

#include "app/explaining/explain/plain_words.h"
#include "app/explaining/explain/run_words.h"
#include "app/explaining/step/parts.h"
#include "app/pictures/scene/ring.h"
#include "app/support/words/tr.h"

namespace step {
namespace {

using words::phrase;
using words::Phrase;

// Runs on until each part of the event's Readies is done, or for so many events.
void look_ahead(const session::Session& session, sim::Cluster& copy, Recorder& recorder) {
  constexpr int kMostEvents = 2000;
  for (int i = 0; i < kMostEvents && recorder.waits() && may_play_next(session, copy); ++i) {
    if (session.command_at(copy.position().events + 1) == nullptr && copy.has_next())
      recorder.expect(copy.due());
    if (!play_next(session, copy)) return;
  }
}

// Returns the message that `deliver` has handed to its receiver, or null.
const sim::MessageView* delivered(const session::RecordedCommand* command,
                                  const std::deque<sim::Fact>& facts,
                                  const sim::ClusterView& before) {
  if (command == nullptr || !command->line.starts_with("deliver ")) return nullptr;
  const auto received = std::find_if(facts.begin(), facts.end(), [](const sim::Fact& fact) {
    return fact.kind == sim::FactKind::kReceive;
  });
  return received == facts.end() ? nullptr : message_in(before, received->message);
}

raft::NodeId receiver_of(const Input& input, const std::optional<sim::Due>& due) {
  if (input.message != 0 || !due) return input.to.node;
  return due->phase == sim::Phase::kClient ? raft::kNoNode : raft::NodeId{due->subject};
}

bool is_involved(const NodeAccount& node) {
  return !node.rules.empty() || !node.changes.empty() || !node.readies.empty() ||
         !node.transactions.empty();
}

// Names the messages that leave in the event, or returns an empty phrase.
Phrase leaving(const std::deque<sim::Fact>& facts) {
  std::vector<const sim::Fact*> sends;
  for (const sim::Fact& fact : facts) {
    if (fact.kind == sim::FactKind::kSend) sends.push_back(&fact);
  }
  if (sends.empty()) return {};
  const Phrase first = explain::plain_words(*sends.front()).what;
  if (sends.size() == 1) return phrase("now {1}", first);
  return phrase("now {1}, and {2} more", first, sends.size() - 1);
}

// Describes an event that has no fact worth a sentence.
void tell_quiet_event(Account& account, const std::optional<sim::Due>& due,
                      const std::deque<sim::Fact>& facts) {
  const Input& input = account.input;
  const NodeAccount* const node = account.nodes.empty() ? nullptr : &account.nodes.front();
  if (const CheckedRule* const rule = node == nullptr ? nullptr : deciding(node->rules))
    account.why = rule->values.sentence;
  if (input.kind == Input::Kind::kCommand) {
    account.what = phrase("the command {1}", input.fields.front().value.text);
  } else if (due && due->phase == sim::Phase::kTick) {
    const bool beats = !node->readies.empty() && !node->readies.front().ready.messages.empty();
    account.what = beats ? phrase("{1}'s clock ticks, and it sends messages", node->node)
                         : phrase("{1}'s clock ticks", node->node);
  } else if (!facts.empty()) {
    const words::Narration told = explain::plain_words(facts.front());
    account.what = told.what;
    if (!told.reason.empty()) account.why = told.reason;
    if (const Phrase sent = leaving(facts);
        facts.front().kind == sim::FactKind::kDurable && !sent.empty())
      account.why = sent;
  } else if (input.message != 0) {
    account.what = phrase("m{1} waits at {2}", input.message, input.to.node);
    account.why = phrase("{1} is paused, or its program takes no calls now", input.to.node);
  } else if (due->phase == sim::Phase::kClient) {
    account.what = phrase("c{1} keeps waiting", due->subject);
    account.why = phrase("it may ask only the node that its request names");
  } else if (due->round != 0) {
    account.what = phrase("{1}'s disk finishes a write", node->node);
    account.why = phrase("{1} is paused, and learns of it when it resumes", node->node);
  } else {
    account.what = phrase("{1}'s disk finishes a sync", node->node);
    account.why = phrase("a transaction takes several, and Raft waits only for the last");
  }
}

void tell_event(Account& account, const session::Session& session,
                const std::optional<sim::Due>& due, const std::deque<sim::Fact>& facts) {
  std::optional<scene::Told> told =
      explain::network_told(session.milestones(), account.at, account.at.events);
  if (!told) told = explain::narration(facts, explain::plain_words);
  account.what = told->what;
  account.why = told->why;
  if (account.what.empty()) tell_quiet_event(account, due, facts);
}

std::vector<words::Narration> reported_by(raft::NodeId node, const std::deque<sim::Fact>& facts) {
  std::vector<words::Narration> reported;
  for (const sim::Fact& fact : facts) {
    const bool decides = fact.kind != sim::FactKind::kReceive && fact.kind != sim::FactKind::kSend;
    if (fact.node == node && decides) reported.push_back(explain::plain_words(fact));
  }
  return reported;
}

}  // namespace

Result<Account> Accountant::latest(const session::Session& session) {
  const std::uint64_t event = session.position().events;
  if (event == 0)
    return Error{Code::kNotFound, words::tr("nothing has happened yet; go to a later moment")};
  RAFT_TRY(before_.go_to(session, event - 1));
  const sim::Cluster& earlier = before_.cluster();
  const sim::ClusterView before = earlier.view();
  const session::RecordedCommand* const command = session.command_at(event);
  const std::optional<sim::Due> due =
      command == nullptr ? std::optional(earlier.due()) : std::nullopt;

  // The recorder is declared first, because the copy reports to it until the copy is destroyed.
  std::optional<Recorder> recorder;
  sim::Cluster copy = earlier.clone();
  recorder.emplace(copy, session.tip().events);
  if (!play_next(session, copy))
    return Error{Code::kCorruption,
                 words::tr("the run cannot be played again up to event {1}", event)};
  recorder->close();

  Account account{copy.position(), input_of(earlier, before, command), {}, {}, {}, {},
                  std::nullopt};
  if (const sim::MessageView* const handed = delivered(command, recorder->facts(), before))
    account.input = message_input(*handed);
  const sim::MessageView* const message = message_in(before, account.input.message);
  const raft::NodeId receiver = receiver_of(account.input, due);
  // The view does not survive the look ahead, which completes the Readies.
  std::vector<NodeAccount> states;
  for (const sim::NodeView& node : copy.view().nodes) {
    NodeAccount& state = states.emplace_back(NodeAccount{node.id});
    state.changes = changes_between(before.node(node.id), node);
    state.log = log_of(node, state.changes);
  }
  look_ahead(session, copy, *recorder);

  const bool own_core = before.config.program != nullptr;
  for (NodeAccount& state : states) {
    const bool receives = state.node == receiver;
    NodeAccount node = recorder->account_of(
        state.node, receives && message != nullptr && !own_core ? message->message : nullptr);
    node.changes = std::move(state.changes);
    node.log = std::move(state.log);
    if (!receives && !is_involved(node)) continue;
    const bool first = receives || (receiver == raft::kNoNode && !node.readies.empty());
    account.nodes.insert(first ? account.nodes.begin() : account.nodes.end(), std::move(node));
  }
  tell_event(account, session, due, recorder->facts());
  if (own_core && !account.nodes.empty()) {
    account.reported = reported_by(account.nodes.front().node, recorder->facts());
    const bool received =
        !recorder->facts().empty() && recorder->facts().front().kind == sim::FactKind::kReceive;
    if (received && message != nullptr && message->message != nullptr)
      account.reference = reference_for(before, *message);
  }
  return account;
}

}  // namespace step
