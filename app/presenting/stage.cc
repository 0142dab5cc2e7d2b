#include "app/presenting/stage.h"

#include <utility>

#include <algorithm>
#include "app/explaining/explain/run_words.h"
#include "app/explaining/explain/trace.h"
#include "app/simulation/analysis/nodes.h"
#include "app/simulation/analysis/stores.h"
#include "app/simulation/scenario/parser.h"

namespace presenting {
namespace {

// Only the latest milestones are read, so that a long run draws as fast as a short one.
std::vector<raft::NodeId> fallen_leaders(const RunNow& run) {
  std::vector<raft::NodeId> nodes;
  for (const sim::NodeView& node : run.view.nodes) {
    if (node.state != sim::NodeState::kDown) continue;
    const auto end = std::partition_point(
        run.milestones.begin(), run.milestones.end(),
        [&](const session::Milestone& one) { return one.at.events <= run.event; });
    const auto crowns_it = [&](const session::Milestone& one) {
      return one.kind == session::MilestoneKind::kLeader && one.node == node.id &&
             one.term == node.term;
    };
    if (std::any_of(end - std::min<std::ptrdiff_t>(end - run.milestones.begin(), 256), end,
                    crowns_it))
      nodes.push_back(node.id);
  }
  return nodes;
}

// Returns the sides that the latest `partition` or `cut n3 *` has made, in the order of islands.
std::vector<std::vector<raft::NodeId>> sides_of_last_partition(const RunNow& run) {
  auto one = std::partition_point(
      run.milestones.begin(), run.milestones.end(),
      [&](const session::Milestone& other) { return other.at.events < run.event; });
  const auto oldest = one - std::min<std::ptrdiff_t>(one - run.milestones.begin(), 256);
  std::vector<std::vector<raft::NodeId>> named, sides;
  while (one != oldest && named.empty()) {
    if ((--one)->kind != session::MilestoneKind::kCut) continue;
    const Result<sim::Command> command = scenario::parse_command(one->text);
    if (!command) continue;
    if (const auto* partition = std::get_if<sim::Partition>(&*command)) named = partition->groups;
    if (const auto* cut = std::get_if<sim::Cut>(&*command);
        cut != nullptr && cut->both && cut->to == sim::Endpoint{})
      named = {{cut->from.node}};
  }
  sides.resize(named.size() + 1);
  for (const sim::NodeView& node : run.view.nodes) {
    const auto holds = [&node](const auto& group) { return analysis::lists(group, node.id); };
    sides[static_cast<std::size_t>(std::find_if(named.begin(), named.end(), holds) - named.begin())]
        .push_back(node.id);
  }
  std::erase(sides, std::vector<raft::NodeId>{});
  std::sort(sides.begin(), sides.end());
  if (sides.size() == 1) sides.clear();
  return sides;
}

}  // namespace

Pointed pointed_by(const lesson::Focus* focus) {
  Pointed out;
  if (focus == nullptr) return out;
  for (const lesson::FocusItem& item : focus->items) {
    if (item.kind == lesson::FocusKind::kNode) out.nodes.push_back(item.node);
    if (item.kind == lesson::FocusKind::kLink) out.links.emplace_back(item.node, item.to);
    if (item.kind == lesson::FocusKind::kLog) out.entries.push_back(item.index);
  }
  return out;
}

void Stage::show(const RunNow& run, const lesson::Covers& covers, Pointed pointed) {
  view_ = &run.view;
  covered_.reset();
  mark(run, covers, std::move(pointed));
}

void Stage::show(session::Session& session, const lesson::Covers& covers, Pointed pointed) {
  view_ = &session.view();
  covered_ = covers.any() ? std::optional(covers.seen(*view_)) : std::nullopt;
  mark({view(), session.facts(), session.milestones(), session.violations(),
        session.position().events, &session.history_known(), &session},
       covers, std::move(pointed));
}

void Stage::show(const explain::Trace& trace) {
  const std::uint64_t event = trace.position();
  show({trace.view(), trace.facts(), trace.milestones(), trace.report().violations, event}, {}, {});
  record_.trace = &trace;
}

void Stage::mark(const RunNow& run, const lesson::Covers& covers, Pointed pointed) {
  record_ = {run.session};
  facts_ = &run.facts;
  milestones_ = &run.milestones;
  covers_ = covers;
  ticks_.follow(run.view);
  if (run.has_logs) gone_.update(run.facts, run.view, run.milestones);
  marks_.pointed = std::move(pointed);
  marks_.gone = gone_.list();
  if (run.session != nullptr) repeats_.update(run.facts, *run.session, run.view);
  marks_.repeats = repeats_.list();
  marks_.overdue = analysis::overdue_index(run.view, run.facts);
  marks_.tick_share = ticks_.shares();
  marks_.foretells = !covers.hides(lesson::Coverable::kForecast);
  marks_.last_partition = sides_of_last_partition(run);
  marks_.led = fallen_leaders(run);
  marks_.history = covers.hides(lesson::Coverable::kChecks) ? nullptr : run.history;
  marks_.broken.clear();
  alarm_.reset();
  if (covers.hides(lesson::Coverable::kChecks)) return;
  for (const check::Violation& violation : run.violations) {
    if (violation.event > run.event) continue;
    if (!alarm_) alarm_ = violation;
    // An expected one counts, too. Otherwise a later `expect violation` would change this moment.
    if (violation.ordered) continue;
    for (const raft::NodeId node : violation.nodes) {
      if (std::count(marks_.broken.begin(), marks_.broken.end(), node) == 0)
        marks_.broken.push_back(node);
    }
  }
}

void Stage::arrive() {
  ticks_.forget();
  gone_ = {};
  repeats_ = {};
}

void check_answers(session::Session& session) {
  constexpr std::uint64_t kSteps = 50'000;
  session.follow_history(kSteps);
}

RAFTARIUM_COMPILE_HERE(Stage);

}  // namespace presenting
