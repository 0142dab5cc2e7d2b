#include "app/teaching/puzzle/game.h"

#include <algorithm>
#include <utility>

#include "app/checking/explore/hand.h"
#include "app/checking/explore/same.h"
#include "app/simulation/cluster/named_message.h"
#include "app/simulation/scenario/print.h"
#include "app/simulation/session/run_scenario.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/lines.h"
#include "raft/node_name.h"
#include "raft/quorum.h"

namespace puzzle {
namespace {

using explore::MoveKind;
using explore::Step;
using words::tr;
using words::tr_later;

Error not_now(std::string why) { return {Code::kUnavailable, std::move(why)}; }

// True if the message carries a snapshot. A simulated node sends a snapshot in chunks, but a
// puzzle's snapshot fits into one chunk.
bool is_state(const sim::MessageView& message) { return message.type == "snapshot-chunk"; }

// Returns a selector that identifies the message by its type, sender, receiver and position among
// such messages. Unlike the message's id, these are the same in every run.
sim::MessageSelector selector_of(const sim::ClusterView& view, const sim::MessageView& wanted) {
  sim::MessageSelector out{0, std::string(wanted.type), wanted.from, wanted.to, 0};
  for (const sim::MessageView& message : view.messages) {
    if (message.type == wanted.type && message.from == wanted.from && message.to == wanted.to)
      ++out.nth;
    if (message.id == wanted.id) break;
  }
  return out;
}

bool leads(const sim::NodeView* node) {
  return node != nullptr && node->state == sim::NodeState::kUp &&
         node->role == sim::RoleName::kLeader;
}

// Returns the membership change that a puzzle allows: a voter leaves, and any other node joins.
raft::ConfChangeType change_for(const sim::ClusterView& view, raft::NodeId node) {
  const raft::ConfState* members = view.members();
  const bool votes = members != nullptr && raft::is_voter(*members, node);
  return votes ? raft::ConfChangeType::kRemoveNode : raft::ConfChangeType::kAddNode;
}

// The player should see a snapshot as one message. But a simulated node needs time to make a
// snapshot, and resends it until it gets a reply. So this function waits until the snapshots are
// made, delivers the replies to them, and drops the resent copies.
Status settle_snapshots(session::Session& session) {
  constexpr int kLongest = 20;  // ticks
  const auto makes = [](const sim::NodeView& node) { return node.making_snapshot; };
  for (int tick = 0; tick < kLongest; ++tick) {
    const std::vector<sim::NodeView>& nodes = session.view().nodes;
    if (std::none_of(nodes.begin(), nodes.end(), makes)) break;
    session.tick(sim::ticks(1));
  }
  const auto spare = [&session]() -> std::optional<sim::Command> {
    const auto& messages = session.view().messages;
    for (auto message = messages.begin(); message != messages.end(); ++message) {
      const sim::MessageSelector one{message->id, {}, {}, {}, 1};
      if (message->type == "snapshot-chunk-reply") return sim::Command{sim::Deliver{one}};
      const bool again = std::any_of(messages.begin(), message, [&](const auto& other) {
        return is_state(other) && other.from == message->from && other.to == message->to;
      });
      if (is_state(*message) && again) return sim::Command{sim::Drop{one}};
    }
    return std::nullopt;
  };
  while (const auto command = spare()) RAFT_TRY(session.act(*command));
  return ok();
}

struct LimitedMove {
  MoveKind kind;
  std::uint64_t Left::*left;
  const char* used_up;
};
constexpr LimitedMove kLimitedMoves[] = {
    {MoveKind::kCampaign, &Left::elections, tr_later("there is no election left")},
    {MoveKind::kPropose, &Left::writes, tr_later("there is no write left")},
    {MoveKind::kCrash, &Left::crashes, tr_later("there is no crash left")},
    {MoveKind::kChange, &Left::changes, tr_later("there is no change of members left")},
    {MoveKind::kTransfer, &Left::transfers, tr_later("there is no handover left")},
    {MoveKind::kRead, &Left::reads, tr_later("there is no read left")},
    {MoveKind::kCompact, &Left::compactions, tr_later("there is no compaction left")},
    {MoveKind::kDuplicate, &Left::duplicates, tr_later("there is no duplicate left")},
};

Status allowed(const Left& left, MoveKind kind) {
  for (const LimitedMove& limited : kLimitedMoves) {
    if (limited.kind == kind && left.*limited.left == 0) return not_now(tr(limited.used_up));
  }
  return ok();
}

// Converts a command to a step of the search, or says why it is not a possible move.
class MoveReader {
 public:
  MoveReader(const Puzzle& puzzle, const sim::ClusterView& view) : puzzle_(puzzle), view_(view) {}

  Result<Step> operator()(const sim::Campaign& command) const {
    RAFT_TRY_ASSIGN(const sim::NodeView* node, running(command.node));
    if (leads(node)) return not_now(tr("{1} leads already", raft::node_name(command.node)));
    return Step{MoveKind::kCampaign, command.node, {}, {}};
  }
  Result<Step> operator()(const sim::Request& command) const {
    const bool writes = command.operation == sim::Operation::kPut;
    if (!writes && command.operation != sim::Operation::kGet)
      return not_now(tr("clients put and get here, and nothing else"));
    const raft::NodeId at = command.via.value == 0 ? view_.leader : command.via;
    RAFT_TRY(leading(at));
    return Step{writes ? MoveKind::kPropose : MoveKind::kRead, at, {}, {}};
  }
  Result<Step> operator()(const sim::Crash& command) const {
    RAFT_TRY(running(command.node));
    return Step{MoveKind::kCrash, command.node, {}, {}};
  }
  Result<Step> operator()(const sim::Sync& command) const {
    RAFT_TRY_ASSIGN(const sim::NodeView* node, running(command.node));
    if (puzzle_.bounds.sure_disks || !node->waits_for_disk)
      return not_now(tr("the disk of {1} has nothing to store", raft::node_name(command.node)));
    return Step{MoveKind::kSync, command.node, {}, {}};
  }
  Result<Step> operator()(const sim::Transfer& command) const {
    RAFT_TRY(leading(view_.leader));
    RAFT_TRY(running(command.node));
    if (command.node == view_.leader)
      return not_now(tr("{1} leads already", raft::node_name(command.node)));
    return Step{MoveKind::kTransfer, view_.leader, command.node, {}};
  }
  Result<Step> operator()(const sim::Change& command) const {
    RAFT_TRY(leading(view_.leader));
    if (command.change.changes.size() != 1) return not_now(tr("one member changes at a time here"));
    const raft::ConfChangeSingle& change = command.change.changes.front();
    if (change.node.value > puzzle_.bounds.nodes || change.type != change_for(view_, change.node))
      return not_now(tr("a voter goes, or one that went comes back"));
    return Step{MoveKind::kChange, view_.leader, change.node, {}};
  }
  Result<Step> operator()(const sim::Compact& command) const {
    const raft::NodeId node = command.node == raft::kNoNode ? view_.leader : command.node;
    RAFT_TRY(leading(node));
    return Step{MoveKind::kCompact, node, {}, {}};
  }
  Result<Step> operator()(const sim::Deliver& command) const {
    return message(MoveKind::kDeliver, command.message);
  }
  Result<Step> operator()(const sim::Duplicate& command) const {
    return message(MoveKind::kDuplicate, command.message);
  }
  template <class Other>
  Result<Step> operator()(const Other&) const {
    return not_now(
        tr("that is no move here: you start elections, let messages arrive, write, and let nodes "
           "crash; what you leave alone never arrives"));
  }

 private:
  Result<const sim::NodeView*> running(raft::NodeId id) const {
    const sim::NodeView* node = view_.node(id);
    if (node == nullptr) return not_now(tr("there is no {1}", raft::node_name(id)));
    if (node->state != sim::NodeState::kUp)
      return not_now(tr("{1} is not running", raft::node_name(id)));
    return node;
  }
  Status leading(raft::NodeId id) const {
    if (leads(view_.node(id))) return ok();
    return not_now(id.value == 0 ? tr("nobody leads")
                                 : tr("{1} does not lead", raft::node_name(id)));
  }
  Result<Step> message(MoveKind kind, const sim::MessageSelector& selector) const {
    const sim::MessageView* message = sim::selected_message(view_, selector);
    if (message != nullptr && is_state(*message)) {
      raft::Message state;
      state.type = raft::MessageType::kSnapshot;
      state.from = message->from.node;
      state.to = message->to.node;
      return Step{kind, state.to, {}, state};
    }
    if (message == nullptr || message->message == nullptr)
      return not_now(tr("no such message is under way"));
    if (message->unwritten) {
      return not_now(tr("it waits for the disk of {1}, which has to store first",
                        raft::node_name(message->from.node)));
    }
    return Step{kind, message->to.node, {}, *message->message};
  }

  const Puzzle& puzzle_;
  const sim::ClusterView& view_;
};

}  // namespace

Result<session::Session> Game::begin() {
  session::RunOutcome begun = session::run_scenario_text(
      explore::header_of(puzzle_.bounds, puzzle_.boot), puzzle_.file, {});
  if (!begun.session) return Error{Code::kInvalidArgument, puzzle_.file + ": " + begun.message};
  session::Session session = *std::move(begun.session);
  made_.clear();
  before_ = 0;
  for (const MoveLine& move : puzzle_.before) {
    if (const Status made = make(session, move.command); !made)
      return Error{made.error().code,
                   lesson::at_line(puzzle_.file, move.line, made.error().message)};
  }
  before_ = made_.size();
  begin_ = session.position();
  return session;
}

Result<Step> Game::step_of(session::Session& session, const sim::Command& command) const {
  if (solved()) return not_now(tr("it is solved"));
  RAFT_TRY_ASSIGN(Step step, std::visit(MoveReader(puzzle_, session.view()), command));
  RAFT_TRY(allowed(left(), step.kind));
  return step;
}

Status Game::can(session::Session& session, const sim::Command& command) const {
  const auto step = step_of(session, command);
  return step ? ok() : Status(step.error());
}

Status Game::make(session::Session& session, const sim::Command& command) {
  RAFT_TRY_ASSIGN(Step step, step_of(session, command));
  Made move;
  // Message ids differ between runs, so the move's line in a solution must not contain them.
  const auto without_id = [&session](const sim::MessageSelector& selector) {
    return selector_of(session.view(), *sim::selected_message(session.view(), selector));
  };
  sim::Command written = command;
  if (auto* once = std::get_if<sim::Deliver>(&written)) once->message = without_id(once->message);
  if (auto* twice = std::get_if<sim::Duplicate>(&written))
    twice->message = without_id(twice->message);
  move.line = scenario::print(written);
  const std::uint64_t newest = session.facts().empty() ? 0 : session.facts().back().id;
  const std::size_t violations = session.violations().size();
  const Left now = left();
  explore::Hand hand(session, puzzle_.bounds, puzzle_.bounds.crashes - now.crashes,
                     puzzle_.bounds.writes - now.writes);
  const sim::Position before = session.position();
  Status made = hand.make(step);
  if (made) made = hand.answer_clients();
  if (!made) {
    (void)session.seek(session::AtPosition{before});
    return made;
  }
  if (puzzle_.bounds.reads > 0) (void)session.check_linearizability();
  for (const sim::Fact& fact : session.facts()) {
    if (fact.id <= newest || !fact.has_core) continue;
    if (const auto rule = explore::defence_in(fact.core)) move.refusals.push_back({*rule, fact});
  }
  move.step = std::move(step);
  move.reached = reached(session, move, violations);
  // Let one tick pass, so that each move has its own time. Nothing happens during it.
  session.tick(sim::ticks(1));
  if (puzzle_.bounds.compactions > 0) RAFT_TRY(settle_snapshots(session));
  move.end = session.position();
  made_.push_back(std::move(move));
  return ok();
}

bool Game::reached(session::Session& session, const Made& move, std::size_t violations) const {
  const Goal& goal = puzzle_.goal;
  if (goal.predicate) return session.holds(*goal.predicate);
  if (goal.refused) {
    return std::any_of(move.refusals.begin(), move.refusals.end(),
                       [&](const Refusal& refusal) { return refusal.rule == *goal.refused; });
  }
  const std::vector<check::Violation>& all = session.violations();
  return std::any_of(
      all.begin() + static_cast<std::ptrdiff_t>(std::min(violations, all.size())), all.end(),
      [&](const check::Violation& violation) { return violation.property == *goal.violation; });
}

std::vector<Move> Game::moves(session::Session& session) const {
  std::vector<Move> out;
  if (solved()) return out;
  const sim::ClusterView& view = session.view();
  const auto add = [&](sim::Command command, std::uint64_t message = 0) {
    const auto step = std::visit(MoveReader(puzzle_, view), command);
    if (step && allowed(left(), step->kind))
      out.push_back({std::move(command), step->node, message});
  };
  for (const sim::NodeView& node : view.nodes) {
    add(sim::Campaign{node.id});
    sim::Request put;
    put.key = "x";
    put.value = std::to_string(puzzle_.bounds.writes - left().writes + 1);
    put.via = node.id;
    add(put);
    sim::Request get;
    get.operation = sim::Operation::kGet;
    get.key = "x";
    get.via = node.id;
    add(get);
    add(sim::Sync{node.id});
    add(sim::Crash{node.id});
    add(sim::Transfer{node.id});
    add(sim::Compact{node.id});
    sim::Change change;
    change.change.changes.push_back({change_for(view, node.id), node.id});
    add(change);
  }
  for (const sim::MessageView& message : view.messages) {
    if (message.message == nullptr && !is_state(message)) continue;
    add(sim::Deliver{selector_of(view, message)}, message.id);
    add(sim::Duplicate{selector_of(view, message)}, message.id);
  }
  return out;
}

Result<sim::Command> Game::command_of(session::Session& session, const Step& step) const {
  for (Move& move : moves(session)) {
    const auto found = step_of(session, move.command);
    if (!found || found->kind != step.kind || found->node != step.node) continue;
    const bool carries = step.kind == MoveKind::kDeliver || step.kind == MoveKind::kDuplicate;
    const bool state = step.message.type == raft::MessageType::kSnapshot &&
                       found->message.type == step.message.type &&
                       found->message.from == step.message.from;
    if (carries && !state && !explore::same(found->message, step.message)) continue;
    const bool names = step.kind == MoveKind::kChange || step.kind == MoveKind::kTransfer;
    if (names && found->other != step.other) continue;
    return std::move(move.command);
  }
  return not_now("whole nodes cannot do what bare cores do");
}

void Game::look(const session::Session& session) {
  const sim::Position now = session.position();
  while (made_.size() > before_ && session::is_before(now, made_.back().end)) made_.pop_back();
}

Status Game::resume(session::Session& session) {
  look(session);
  const sim::Position end = count() == 0 ? begin_ : made_.back().end;
  return session.position() == end ? ok() : session.seek(session::AtPosition{end});
}

bool Game::step_back(session::Session& session) {
  look(session);
  if (count() == 0) return false;
  const sim::Position to = made_.size() == before_ + 1 ? begin_ : made_[made_.size() - 2].end;
  if (!session.seek(session::AtPosition{to})) return false;
  made_.pop_back();
  return true;
}

Left Game::left() const {
  const explore::Bounds& bounds = puzzle_.bounds;
  Left out{bounds.campaigns, bounds.writes,    bounds.crashes,     bounds.duplicates,
           bounds.changes,   bounds.transfers, bounds.compactions, bounds.reads};
  for (const Made& move : made_) {
    for (const LimitedMove& limited : kLimitedMoves) {
      if (limited.kind == move.step.kind) --(out.*limited.left);
    }
  }
  return out;
}

std::string Game::solution() const {
  std::string out;
  for (std::size_t i = before_; i < made_.size(); ++i) out += made_[i].line + "\n";
  return out;
}

explore::Question Game::question() const {
  explore::Question out;
  out.bounds = puzzle_.bounds;
  out.bounds.refused = puzzle_.goal.refused;
  out.boot = puzzle_.boot;
  out.until = puzzle_.goal.predicate;
  for (const Made& move : made_) out.made.push_back(move.step);
  return out;
}

}  // namespace puzzle
