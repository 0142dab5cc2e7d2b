#include "app/addons/room/host/games.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "app/support/words/tr.h"

namespace host {
namespace {

// A command that is no longer possible, such as the restart of a node that the lecturer has
// restarted, changes nothing.
void try_to(session::Session& session, const sim::Command& command) { (void)session.act(command); }

void bring_all_back(session::Session& session) {
  std::vector<sim::Command> commands = {sim::Heal{}};
  for (const sim::NodeView& node : session.view().nodes) {
    if (node.state == sim::NodeState::kDown) commands.emplace_back(sim::Restart{node.id});
    if (node.state == sim::NodeState::kPaused) commands.emplace_back(sim::Resume{node.id});
  }
  for (const sim::Command& command : commands) try_to(session, command);
}

}  // namespace

Game::Game(room::GameKind kind, std::uint64_t id, session::Session& session)
    : kind_(kind),
      id_(id),
      timeout_(session.view().nodes.front().options.election_tick),
      writes_(session.view()) {
  if (kind != room::GameKind::kGremlins) return;
  bring_all_back(session);
  sim::Workload clients{2, {}};
  clients.options.reads = {0, 1};
  clients.options.keys = 3;
  clients.options.think = {{200 * timeout_}, {600 * timeout_}};
  clients.options.operations = {sim::Operation::kPut};
  writing_ = session.act(clients).has_value();
}

void Game::repair(session::Session& session, double until) {
  for (const Repair& one : repairs_) {
    if (one.due <= until) try_to(session, one.command);
  }
  std::erase_if(repairs_, [until](const Repair& one) { return one.due <= until; });
}

void Game::end(session::Session& session) {
  repair(session, passed_ + kFaultSeconds);
  if (std::exchange(writing_, false)) try_to(session, sim::Workload{});
}

// An election must fit well into the life of a fault. One student needs more time to think.
double Game::ticks_per_second() const {
  const double timeouts_a_second = kind_ == room::GameKind::kGremlins ? 0.8 : 0.3;
  return timeouts_a_second * static_cast<double>(timeout_);
}

void Game::pass(session::Session& session, double seconds) {
  if (over()) return;
  passed_ += seconds;
  repair(session, passed_);
  if (time_is_up()) end(session);
  std::uint64_t due = flow_.due(seconds, ticks_per_second()).millis;
  while (due > 0) {
    const std::uint64_t millis = std::min(due, 100 * timeout_);
    due -= millis;
    session.tick({millis});
    writes_.look(session.view());
  }
}

std::vector<Move> Game::moves(const sim::ClusterView& view) const {
  if (time_is_up()) return {};
  return kind_ == room::GameKind::kGremlins ? gremlin_moves(view) : steering_moves(view);
}

void Game::act(session::Session& session, const std::string& line) {
  const std::vector<Move> possible = moves(session.view());
  const auto move = std::find_if(possible.begin(), possible.end(),
                                 [&](const Move& one) { return one.offer.line == line; });
  if (move == possible.end() || !session.act(move->command)) return;
  if (kind_ != room::GameKind::kGremlins) return;
  if (const auto* crash = std::get_if<sim::Crash>(&move->command)) {
    ++crashes_;
    repairs_.push_back({passed_ + kFaultSeconds, sim::Restart{crash->node}});
  } else if (const auto* cut = std::get_if<sim::Cut>(&move->command)) {
    ++cuts_;
    repairs_.push_back({passed_ + kFaultSeconds, sim::Mend{cut->from, cut->to, true}});
  }
}

std::uint64_t Game::seconds_left() const {
  return static_cast<std::uint64_t>(std::ceil(std::max(0.0, kGremlinSeconds - passed_)));
}

std::string Game::loss_words() const {
  return words::tr(writes_.lost() == 1 ? "{1} committed write lost" : "{1} committed writes lost",
                   writes_.lost());
}

room::Game Game::for_phones(const sim::ClusterView& view) const {
  room::Game game{.id = id_, .kind = kind_};
  for (Move& move : moves(view)) game.offers.push_back(std::move(move.offer));
  if (kind_ == room::GameKind::kGremlins) {
    game.seconds = static_cast<std::uint64_t>(kGremlinSeconds);
    game.seconds_left = seconds_left();
    if (time_is_up()) game.outcome = loss_words();
  }
  return game;
}

}  // namespace host
