#include "app/teaching/lesson/rehearsal.h"

#include <algorithm>

#include "app/simulation/analysis/messages.h"
#include "app/simulation/scenario/parser.h"
#include "app/teaching/lesson/deed.h"

namespace lesson {
namespace {

bool is_quiet(const sim::ClusterView& view) {
  const auto travels = [&view](const sim::MessageView& message) {
    return !analysis::is_heartbeat_type(message.type) &&
           analysis::course_of(view, message) <= analysis::Course::kUnsent;
  };
  const auto writes = [](const sim::NodeView& node) { return node.pending_epochs > 0; };
  return std::none_of(view.messages.begin(), view.messages.end(), travels) &&
         std::none_of(view.nodes.begin(), view.nodes.end(), writes);
}

}  // namespace

Rehearsal::Rehearsal(const sim::Cluster& now, const Goal* goal)
    : copy_(now.clone()), goal_(goal), deed_(goal == nullptr ? std::nullopt : deed_of(*goal)) {}

template <class Done>
void Rehearsal::wait(sim::Duration longest, const Done& is_done) {
  const sim::Instant end = copy_.position().at + longest;
  while (!reached_) {
    const sim::ClusterView view = copy_.view();
    reached_ = goal_ != nullptr && scenario::evaluate(goal_->predicate, view);
    if (reached_ || is_done(view)) return;
    if (!copy_.has_next() || copy_.next_instant() >= end) return copy_.run_until(end);
    copy_.step();
  }
}

bool Rehearsal::play(const scenario::Statement& statement) {
  const auto until = [this](sim::Duration longest, const scenario::Predicate& predicate) {
    wait(longest, [&](const auto& view) { return scenario::evaluate(predicate, view); });
  };
  const scenario::Statement::What& what = statement.what;
  if (const auto* tick = std::get_if<scenario::Tick>(&what))
    wait(tick->by, [](const auto& /*view*/) { return false; });
  if (const auto* step = std::get_if<scenario::Step>(&what)) {
    const std::uint64_t last = copy_.position().events + step->items;
    wait(kGoalPatience, [last](const auto& view) { return view.position.events >= last; });
  }
  if (const auto* one = std::get_if<scenario::Until>(&what)) until(one->within, one->predicate);
  if (const auto* one = std::get_if<scenario::Never>(&what)) until(one->lasting, one->predicate);
  if (!std::holds_alternative<sim::Command>(what)) return true;
  const auto meant = scenario::resolve(statement, copy_.view());
  if (!meant) return false;
  for (const scenario::Statement& one : *meant) {
    const sim::Command& command = std::get<sim::Command>(one.what);
    if (!copy_.execute(command)) return false;
    reached_ = reached_ || (deed_ && counts_as(command, *deed_));
  }
  wait({}, [](const auto& /*view*/) { return true; });
  return true;
}

void Rehearsal::wait_for_goal() {
  if (!deed_) wait(kGoalPatience, [](const auto& /*view*/) { return false; });
}

void Rehearsal::settle() { wait(sim::ticks(5), is_quiet); }

}  // namespace lesson
