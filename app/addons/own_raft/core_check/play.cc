#include "app/addons/own_raft/core_check/play.h"

#include <algorithm>
#include <map>
#include <string_view>
#include <utility>
#include <vector>

#include "app/addons/own_raft/core_check/resignation.h"
#include "app/addons/own_raft/process/excuse.h"
#include "app/simulation/checks/majorities.h"
#include "app/simulation/checks/old_replies.h"
#include "app/simulation/checks/reference_differences.h"
#include "app/simulation/own_core/program.h"
#include "app/simulation/scenario/parser.h"
#include "app/simulation/session/execution.h"
#include "app/simulation/session/own_program.h"
#include "app/simulation/session/run_scenario.h"
#include "app/simulation/teller/narrate.h"
#include "raft/quorum.h"

namespace core_check {
namespace {

using words::Phrase;
using words::phrase;

constexpr std::string_view kNotChecked = "not checked: ";
constexpr std::string_view kMissingCommit = "majority-not-committed";

struct Trouble {
  Phrase why;
  std::uint64_t event = 0;
  std::string_view difference{};  // its name, if `why` begins with one
  raft::NodeId node{};
  bool by_old_reply = false;
};

Phrase with_cite(const Phrase& text, std::string_view cite) {
  return phrase("{1} ({2})", text, Phrase::of_key(std::string(cite)));
}

// Remembers the first error of the user's core, and the last command that the core refused.
class Watcher : public session::Listener {
 public:
  explicit Watcher(std::size_t nodes) : resignation(nodes), majority_(raft::majority_of(nodes)) {}

  void on_fact(const sim::Fact& fact) override {
    resignation.on_fact(fact);
    if (fact.kind == sim::FactKind::kSend) count_message(fact);
    const auto* note = std::get_if<kv::Note>(&fact.detail);
    const bool differs = note != nullptr && note->kind == kv::NoteKind::kDiffers;
    if (!first && (differs || fact.kind == sim::FactKind::kHalt)) {
      first = Trouble{words::sentence_of(fact), fact.event, {}, fact.node};
      if (differs)
        first->difference = check::difference_from(fact.node, *note->difference, {}).name;
    }
    if (note != nullptr && note->kind == kv::NoteKind::kRefuses) refusal = words::sentence_of(fact);
    if (fact.has_core && fact.core.kind == raft::EventKind::kVoteCounted && fact.core.granted &&
        fact.core.votes.granted == majority_) {
      unused_majority = Trouble{{}, fact.event, {}, fact.node};
    }
    if (unused_majority && unused_majority->node == fact.node && fact.kind == sim::FactKind::kRole)
      unused_majority.reset();
    follow_refusals(fact);
  }
  // A refused command explains later failures only until the next command begins.
  void on_begin(const scenario::Statement& statement, const sim::Position& /*at*/) override {
    const auto* command = std::get_if<sim::Command>(&statement.what);
    if (command == nullptr) return;
    refusal = {};
    unused_majority.reset();
    refusals_.clear();
    if (std::holds_alternative<sim::Campaign>(*command)) resignation.forget();
  }
  void on_done(const scenario::Statement& /*statement*/, const sim::Position& /*at*/,
               bool /*done*/) override {}

  // A follower that keeps refusing votes, and starts no election, resets its timer at each refusal.
  // Returns the second in its term, since the first may have brought that term.
  std::optional<Trouble> delaying_refusal() const {
    constexpr std::size_t kLeastRefusals = 4;
    for (const auto& [node, events] : refusals_) {
      if (events.size() >= kLeastRefusals) return Trouble{{}, events[1], {}, node};
    }
    return std::nullopt;
  }

  std::optional<Trouble> first;
  Phrase refusal;
  std::optional<Trouble> unused_majority;  // the vote with which a candidate should have won
  ResignationWatch resignation;
  bool flooded = false;  // the messages multiply, so that the run would never end

 private:
  void follow_refusals(const sim::Fact& fact) {
    if (fact.kind == sim::FactKind::kTerm || fact.role != raft::Role::kFollower) {
      refusals_.erase(fact.node);
    } else if (fact.has_core && fact.core.kind == raft::EventKind::kVoteRefused) {
      refusals_[fact.node].push_back(fact.event);
    }
  }

  void count_message(const sim::Fact& fact) {
    constexpr std::uint64_t kMostInATick = 2000;
    if (fact.at - counted_since_ >= sim::ticks(1)) {
      counted_since_ = fact.at;
      sent_.clear();
    }
    if (++sent_[fact.node] <= kMostInATick) return;
    flooded = true;
    if (first) return;
    first = Trouble{phrase("{1} sends more than {2} messages in one tick; after a reply, send "
                           "again only if something has changed",
                           fact.node, kMostInATick),
                    fact.event,
                    {},
                    fact.node};
  }

  std::size_t majority_;
  sim::Instant counted_since_;
  std::map<raft::NodeId, std::uint64_t> sent_;
  std::map<raft::NodeId, std::vector<std::uint64_t>> refusals_;  // their events, by the voter
};

// Skips the differences whose evidence was complete before the event `since`.
std::optional<Trouble> first_difference(const session::Session& session, bool suspicion,
                                        std::uint64_t since = 0) {
  for (const check::Difference& found : session::differences_of(session)) {
    if (found.suspicion != suspicion || found.evidence.events < since) continue;
    return Trouble{with_cite(found.text, found.cite), found.at.events, found.name, found.node,
                   check::is_about_old_reply(found)};
  }
  return std::nullopt;
}

// A scenario may give up before a leader's missing commit has become a suspicion. This lets the run
// go on for that long, and returns the acknowledgement with which the leader should have committed.
std::optional<Trouble> await_missing_commit(session::Session& session) {
  const sim::NodeView* leader = session.view().node(session.view().leader);
  if (leader == nullptr || leader->commit >= leader->last) return std::nullopt;
  const std::uint64_t failed_at = session.position().events;
  const std::uint64_t ticks = (check::kHeartbeatsToCommit + 1) * leader->options.heartbeat_tick;
  constexpr std::uint64_t kMostEvents = 5000;  // the messages may multiply
  session.run(session.position().at + sim::ticks(ticks),
              [&] { return session.position().events < failed_at + kMostEvents; });
  std::optional<Trouble> found = first_difference(session, true, failed_at);
  if (found && (found->difference != kMissingCommit || found->event > failed_at)) found.reset();
  return found;
}

struct LineMessage {
  Phrase text;
  bool checked = false;
};

// Returns the message for a line that has failed.
LineMessage message_for(const Behaviour& behaviour, const scenario::Statement& statement,
                        const Error& error, const Watcher& watcher) {
  std::string_view message = comment(behaviour, statement.place.line);
  // A command has no comment, and only sets up the situation.
  const bool checked = !message.empty() && !message.starts_with(kNotChecked);
  if (!checked) message = message.empty() ? error.message : message.substr(kNotChecked.size());
  const auto resigned = watcher.resignation.resigned();
  if (resigned && (!checked || std::holds_alternative<scenario::Until>(statement.what))) {
    return {phrase(
        "not checked: {1}",
        phrase("{1} stepped down when it heard no majority, as a correct leader may", *resigned))};
  }
  const Phrase text = Phrase::of_key(std::string(message));
  return {checked ? text : phrase("not checked: {1}", text), checked};
}

// A message says what happened, and then guesses at the cause.
std::string without_advice(const std::string& message) {
  return message.substr(0, std::min(message.find_first_of(";:"), message.find(" (")));
}

// Returns the first violation if it came before `trouble`. If both are in the same event, `trouble`
// wins, because it names the broken rule and so explains more.
std::optional<Trouble> earlier_violation(const session::Session& session,
                                         const std::optional<Trouble>& trouble) {
  if (session.violations().empty()) return std::nullopt;
  const check::Violation& first = session.violations().front();
  if (trouble && trouble->event <= first.event) return std::nullopt;
  return Trouble{phrase("{1} ({2})", first.text, check::property_name(first.property)),
                 first.event};
}

// A second vote only shows the harm if the node has forgotten its first in an earlier event. This
// then moves `trouble` there. It leaves the session at any position.
void go_back_to_forgotten_vote(session::Session& session, Trouble& trouble) {
  if (trouble.difference != "second-vote" || !session.seek(session::AtEvent{trouble.event})) return;
  const raft::Term term = session.view().node(trouble.node)->term;
  for (std::uint64_t event = trouble.event; event > 0 && session.back(); --event) {
    const sim::NodeView& before = *session.view().node(trouble.node);
    if (before.state != sim::NodeState::kUp || before.term != term) return;
    if (before.vote == raft::kNoNode) continue;
    if (event == trouble.event) return;
    trouble.why = phrase("{1} forgets its vote for {2}, and later {3}", trouble.node, before.vote,
                         trouble.why);
    trouble.event = event;
    return;
  }
}

// Chooses what explains the run best, and notes its kind in `out`. `failed` is the scenario's line
// that has failed, if any.
std::optional<Trouble> first_trouble(session::Session& session, const Watcher& watcher,
                                     std::optional<Trouble> failed, std::uint64_t line_began,
                                     Outcome& out) {
  std::optional<Trouble> trouble = watcher.first;
  // The watcher's sentence about the same event also gives the reference core's reason.
  std::optional<Trouble> proven = first_difference(session, false);
  // By figure 2, a leader may wait for its next entry before it goes back. A scenario that ends
  // while it sets up its situation has not given it one.
  if (proven && !out.checked && proven->difference == "refused-again") proven.reset();
  const bool differs = proven && (!trouble || proven->event < trouble->event);
  if (differs) {
    trouble = proven;
  } else if (proven && proven->event == trouble->event && proven->by_old_reply) {
    trouble = proven;
  } else if (proven && proven->event == trouble->event &&
             proven->difference.starts_with("match-")) {
    // A wrong `match` is the cause of a wrong commit in the same event.
    trouble = Trouble{phrase("{1}; {2}", proven->why, trouble->why), proven->event,
                      proven->difference, proven->node};
  }
  const std::optional<Trouble> violated = earlier_violation(session, trouble);
  if (violated) trouble = violated;
  if (const auto suspected = first_difference(session, true)) out.suspected = suspected->why;
  if (trouble) {
    out.cause = trouble->difference.starts_with("match-") ? std::string(trouble->difference)
                                                          : trouble->why.english();
    // The property says what broke, and the scenario's comment says where to look.
    // After a wrong commit index, that comment would point to the follower.
    if ((violated || differs) && failed && out.checked &&
        trouble->difference != "sends-high-commit")
      trouble->why = phrase("{1}; {2}", trouble->why, failed->why);
    out.breaks_rule = true;
    out.timed_out = false;
    out.checked = true;
  } else if (failed && out.checked) {
    trouble = first_difference(session, true, line_began);
    if (!trouble && out.timed_out && watcher.refusal.empty())
      trouble = await_missing_commit(session);
    if (trouble) {
      out.suspected = trouble->why;
      out.cause = trouble->why.english();
      if (trouble->difference != kMissingCommit)
        failed->why = Phrase::of_key(without_advice(failed->why.english()));
      trouble->why = phrase("{1}; {2}", trouble->why, failed->why);
    }
  }
  return trouble ? trouble : failed;
}

}  // namespace

Result<Outcome> play(const Behaviour& behaviour, const std::string& command,
                     const own::Patience& patience) {
  RAFT_TRY_ASSIGN(scenario::Script script,
                  scenario::parse_script(behaviour.scenario, behaviour.name));
  RAFT_TRY_ASSIGN(const auto program, own::Program::of_command(command));
  program->set_patience(patience);
  script.config.program = program;
  RAFT_TRY_ASSIGN(session::Session session, session::Session::start(std::move(script.config)));
  session.set_about(behaviour.title, "");

  Watcher watcher(session.view().nodes.size());
  session.set_listener(&watcher);
  std::optional<Trouble> failed;
  std::uint64_t line_began = 0;
  std::uint64_t excused_from = 0;  // no event before this one has an excuse
  Outcome out;
  for (const scenario::Statement& statement : script.statements) {
    line_began = session.position().events;
    if (own::first_excuse(*program).empty()) excused_from = line_began;
    const std::optional<Status> done =
        session::Execution(statement).go_on(session, [&watcher] { return !watcher.flooded; });
    if (!done) break;
    if (*done) continue;
    const LineMessage message = message_for(behaviour, statement, done->error(), watcher);
    failed = Trouble{message.text, session.position().events};
    out.checked = message.checked;
    out.timed_out = std::holds_alternative<scenario::Until>(statement.what);
    out.cause = (watcher.refusal.empty() ? failed->why : watcher.refusal).english();
    if (out.checked && !watcher.refusal.empty())
      failed->why = phrase("{1}; {2}", watcher.refusal, failed->why);
    if (const auto cause =
            watcher.unused_majority ? watcher.unused_majority : watcher.delaying_refusal();
        cause && out.timed_out) {
      failed->event = cause->event;
      failed->node = cause->node;
    }
    break;
  }
  (void)session::conclude(session, behaviour.name);
  session.set_listener(nullptr);

  std::optional<Trouble> trouble = first_trouble(session, watcher, failed, line_began, out);
  if (const std::string excuse = own::first_excuse(*program);
      trouble && out.checked && !excuse.empty() && trouble->event >= excused_from) {
    trouble->why = phrase("not checked: {1}", phrase("{1}; {2}", excuse, trouble->why));
    out.checked = false;
  }
  out.holds = !trouble;
  out.answers = std::any_of(program->steps().begin(), program->steps().end(),
                            [](const own::Step& step) { return step.number > 1; });
  if (trouble) {
    go_back_to_forgotten_vote(session, *trouble);
    // A node that halts while it boots produces no fact.
    out.said = out.answers ? trouble->why : words::trouble(session.view().nodes.front());
    out.why = out.said.english();
    out.node = trouble->node;
    out.difference = trouble->difference;
    out.event = trouble->event;
    RAFT_TRY(session.seek(session::AtEvent{out.event}));
    session.note("core check found: " + out.why);
    RAFT_TRY(session.seek(session::AtEnd{}));
  }
  out.session = std::move(session);
  return out;
}

}  // namespace core_check
