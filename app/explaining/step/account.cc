#include "app/explaining/step/account.h"

#include <algorithm>
#include <set>
#include <utility>

#include "app/explaining/explain/moments.h"
#include "app/explaining/explain/run_words.h"
#include "app/explaining/step/parts.h"
#include "app/simulation/analysis/facts.h"
#include "app/simulation/decisions/record.h"
#include "app/support/words/tr.h"
#include "kv/difference.h"

namespace step {
namespace {

using words::phrase;
using words::Phrase;

constexpr std::uint64_t kMostEventsAhead = 2000;

// Runs on while `waits` returns true, but not far beyond `event`.
template <class Waits>
void look_ahead(const session::Session& session, std::uint64_t event, sim::Cluster& copy,
                Recorder& recorder, const Waits& waits) {
  const std::uint64_t last = event + kMostEventsAhead;
  while (copy.position().events < last && waits() && may_play_next(session, copy)) {
    if (session.command_at(copy.position().events + 1) == nullptr && copy.has_next())
      recorder.expect(copy.due());
    if (!play_next(session, copy)) return;
  }
}

// Gives each outgoing message its end, if that has been seen. Returns true if one is missing.
bool awaits_ends(const Recorder& recorder, std::vector<NodeAccount>& nodes) {
  bool waits = false;
  for (NodeAccount& node : nodes) {
    for (Outgoing& out : node.outgoing) {
      if (out.message != 0 && !out.end) out.end = recorder.end_of(out.message);
      waits = waits || (out.message != 0 && !out.end);
    }
  }
  return waits;
}

const kv::Note* printed_note(const sim::Fact& fact) {
  const auto* const note = std::get_if<kv::Note>(&fact.detail);
  return note != nullptr && note->kind == kv::NoteKind::kPrinted ? note : nullptr;
}

std::vector<std::string> printed_by(raft::NodeId node, const std::deque<sim::Fact>& facts) {
  std::vector<std::string> lines;
  for (const sim::Fact& fact : facts) {
    const kv::Note* const note = fact.node == node ? printed_note(fact) : nullptr;
    if (note == nullptr) continue;
    lines.emplace_back();
    for (const char c : note->why) {
      if (c == '\n') {
        lines.emplace_back();
      } else {
        lines.back() += c;
      }
    }
  }
  return lines;
}

// Returns the message that `deliver` has handed to its receiver, or null.
const sim::MessageView* delivered(const session::RecordedCommand* command,
                                  const std::deque<sim::Fact>& facts,
                                  const sim::ClusterView& before) {
  if (command == nullptr || command->as<sim::Deliver>() == nullptr) return nullptr;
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
         !node.transactions.empty() || !node.outgoing.empty() || !node.printed.empty();
}

// Names the messages that leave in the event, or returns an empty phrase.
Phrase leaving(const std::deque<sim::Fact>& facts) {
  std::vector<const sim::Fact*> sends;
  for (const sim::Fact& fact : facts) {
    if (fact.kind == sim::FactKind::kSend) sends.push_back(&fact);
  }
  if (sends.empty()) return {};
  const Phrase first = words::narrate(*sends.front()).what;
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
    const words::Narration told = words::narrate(facts.front());
    const sim::Fact& first = facts.front();
    if (first.kind == sim::FactKind::kReceive && first.content)
      account.what = arrival_words(input, first.content->reject);
    if (account.what.empty()) account.what = told.what;
    if (!told.reason.empty()) account.why = told.reason;
    if (const Phrase sent = leaving(facts);
        facts.front().kind == sim::FactKind::kDurable && !sent.empty())
      account.why = first.disk_lied ? phrase("{1}; {2}", told.reason, sent) : sent;
  } else if (input.message != 0) {
    account.what = phrase("m{1} waits at {2}", input.message, input.to.node);
    account.why = phrase("{1} is paused, or its program takes no calls now", input.to.node);
  } else if (due->phase == sim::Phase::kApply) {
    account.what = phrase("{1} cannot apply its committed entries", node->node);
    account.why = phrase("its disk is full");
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
  auto told = explain::network_told(session.milestones(), account.at, account.at.events);
  if (!told) told = explain::narration(facts);
  account.what = told->what;
  account.why = told->why;
  if (account.what.empty()) tell_quiet_event(account, due, facts);
}

// The view has only the vote that the program reports now. With that, the reference would err, too.
bool breaks_earlier_vote(const std::deque<sim::Fact>& facts) {
  return std::any_of(facts.begin(), facts.end(), [](const sim::Fact& fact) {
    const auto* const note = std::get_if<kv::Note>(&fact.detail);
    if (note == nullptr || note->kind != kv::NoteKind::kDiffers) return false;
    return note->difference->reference.reason == raft::Reason::kAlreadyVoted;
  });
}

std::vector<words::Narration> reported_by(raft::NodeId node, const std::deque<sim::Fact>& facts) {
  std::vector<words::Narration> reported;
  for (const sim::Fact& fact : facts) {
    const bool decides = fact.kind != sim::FactKind::kReceive &&
                         fact.kind != sim::FactKind::kSend && printed_note(fact) == nullptr;
    if (fact.node == node && decides) reported.push_back(words::narrate(fact));
  }
  return reported;
}

}  // namespace

void Accountant::keep(const session::Session& session, raft::NodeId node, EarlierReadies readies) {
  constexpr std::size_t kMost = 256;
  if (kept_.size() == kMost) kept_.pop_front();
  kept_.push_back(
      {active_branch(session), session.work(), session.tip().events, node, std::move(readies)});
}

EarlierReadies Accountant::readies_of(const session::Session& session, raft::NodeId node,
                                      std::uint64_t event) {
  for (const Kept& kept : kept_) {
    if (kept.readies.made.events == event && kept.node == node && kept.work == session.work() &&
        kept.end == session.tip().events && kept.branch == active_branch(session))
      return kept.readies;
  }
  if (!at_ready_.go_to(session, event - 1)) return {};
  std::optional<Recorder> recorder;  // it must outlive the copy
  sim::Cluster copy = at_ready_.cluster().clone();
  recorder.emplace(copy, session.tip().events);
  if (!play_next(session, copy)) return {};
  recorder->close();
  const sim::Position made = copy.position();
  look_ahead(session, event, copy, *recorder, [&] { return recorder->waits(); });
  std::vector<NodeAccount> one{NodeAccount{node}};
  recorder->complete(one[0], nullptr);
  one[0].outgoing = outgoing_of(one[0], *recorder, {});
  look_ahead(session, event, copy, *recorder, [&] { return awaits_ends(*recorder, one); });
  awaits_ends(*recorder, one);
  keep(session, node, {made, std::move(one[0].readies), std::move(one[0].outgoing)});
  return kept_.back().readies;
}

// A fact of a finished write, a message that has waited or an apply has its cause in the event of
// its Ready.
void Accountant::link_readies(const session::Session& session, const std::deque<sim::Fact>& facts,
                              NodeAccount& node) {
  constexpr std::size_t kMostEvents = 4;
  const std::uint64_t now = session.position().events;
  std::set<std::uint64_t> events;
  for (const sim::Fact& fact : facts) {
    const bool from_before = fact.node == node.node && fact.cause != 0 &&
                             fact.cause < facts.front().id && fact.kind != sim::FactKind::kReceive;
    const sim::Fact* const cause =
        from_before ? analysis::find_fact(session.facts(), fact.cause) : nullptr;
    if (cause != nullptr && cause->event + kMostEventsAhead >= now && events.size() < kMostEvents)
      events.insert(cause->event);
  }
  for (const std::uint64_t event : events) {
    EarlierReadies earlier = readies_of(session, node.node, event);
    std::erase_if(earlier.readies, [now](const TakenReady& taken) {
      const auto times = taken.times();
      return std::none_of(times.begin(), times.end(),
                          [now](const When& when) { return when.at.events == now; });
    });
    if (!earlier.readies.empty()) node.earlier.push_back(std::move(earlier));
  }
}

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
    account.input = message_input(*handed, before.config.dialect());
  const sim::MessageView* const message = message_in(before, account.input.message);
  const raft::NodeId receiver = receiver_of(account.input, due);
  if (message != nullptr) link_input(session, at_send_, message->cause, account.input);
  // The view does not survive the look ahead, which completes the Readies.
  std::vector<NodeAccount> nodes;
  std::vector<Input> flying;
  {
    const sim::ClusterView after = copy.view();
    account.snapshot_rows = snapshot_rows(session.decisions(), after, event);
    for (const sim::NodeView& node : after.nodes)
      nodes.push_back(state_of(node, changes_between(before.node(node.id), node)));
    for (const sim::MessageView& one : after.messages) {
      if (one.message == nullptr && one.sent == after.position.at)
        flying.push_back(message_input(one, after.config.dialect()));
    }
  }
  look_ahead(session, event, copy, *recorder, [&] { return recorder->waits(); });

  const bool own_core = account.own_core = before.config.program != nullptr;
  for (NodeAccount& node : nodes) {
    const bool receives = node.node == receiver;
    recorder->complete(node,
                       receives && message != nullptr && !own_core ? message->message : nullptr);
    node.outgoing = outgoing_of(node, *recorder, flying);
    node.printed = printed_by(node.node, recorder->facts());
    if (!receives && !is_involved(node)) continue;
    const bool first = receives || (receiver == raft::kNoNode && !node.readies.empty());
    account.nodes.insert(first ? account.nodes.begin() : account.nodes.end(), std::move(node));
  }
  look_ahead(session, event, copy, *recorder,
             [&] { return awaits_ends(*recorder, account.nodes); });
  awaits_ends(*recorder, account.nodes);
  // Only the last sync of a write, an apply, or a command such as `resume` carries a Ready on.
  const bool carries_on =
      due ? due->round != 0 || due->phase == sim::Phase::kApply : message == nullptr;
  for (NodeAccount& node : account.nodes) {
    if (carries_on) link_readies(session, recorder->facts(), node);
    if (!node.readies.empty()) keep(session, node.node, {account.at, node.readies, node.outgoing});
  }
  tell_event(account, session, due, recorder->facts());
  if (own_core && !account.nodes.empty()) {
    account.reported = reported_by(account.nodes.front().node, recorder->facts());
    const bool received =
        !recorder->facts().empty() && recorder->facts().front().kind == sim::FactKind::kReceive;
    if (received && message != nullptr && message->message != nullptr &&
        !breaks_earlier_vote(recorder->facts()))
      account.reference = reference_for(before, *message);
  }
  return account;
}

}  // namespace step
