#include "app/teaching/story/choosing/favourites.h"

#include <algorithm>
#include <cstdint>
#include <utility>

namespace story {
namespace {

// Returns the nodes that become candidates first, after the last fault or repair in this time.
std::vector<sim::NodeId> first_candidates(const ElectionCourse& course,
                                          const experiment::Steps& steps, sim::Instant from,
                                          sim::Instant to) {
  for (const experiment::Step& step : steps) {
    if (step.when.at < to && !sim::is_one_of<sim::Request>(step.command))
      from = std::max(from, step.when.at);
  }
  std::vector<sim::NodeId> nodes;
  for (const session::Milestone& one : course) {
    if (one.kind != session::MilestoneKind::kElection || one.at.at < from || one.at.at > to)
      continue;
    nodes.push_back(one.node);
    to = std::min(to, one.at.at + sim::ticks(1));
  }
  return nodes;
}

}  // namespace

ElectionCourse election_course_of(const session::Session& session) {
  ElectionCourse course = session.milestones();
  std::erase_if(course, [](const session::Milestone& one) {
    return one.kind != session::MilestoneKind::kElection &&
           one.kind != session::MilestoneKind::kLeader;
  });
  return course;
}

std::vector<sim::NodeId> winners_in(const std::vector<session::Milestone>& milestones) {
  std::vector<sim::NodeId> winners;
  for (const session::Milestone& one : milestones) {
    if (one.kind == session::MilestoneKind::kLeader) winners.push_back(one.node);
  }
  return winners;
}

bool includes_step(const experiment::Steps& steps, const experiment::Step& step) {
  return std::binary_search(steps.begin(), steps.end(), step,
                            [](const experiment::Step& a, const experiment::Step& b) {
                              return a.given.events < b.given.events;
                            });
}

std::vector<experiment::Favourites> favourites_for(const ElectionCourse& course,
                                                   const experiment::Steps& steps,
                                                   const experiment::Steps& fewer) {
  experiment::Favourites winners, with_losers, fewer_elections;
  sim::Instant since{};
  for (const session::Milestone& won : course) {
    if (won.kind != session::MilestoneKind::kLeader) continue;
    const experiment::Favourite winner{{won.node}};
    const std::vector<sim::NodeId> first = first_candidates(course, fewer, since, won.at.at);
    if (!first.empty() && first != winner.nodes) with_losers.push_back({first, false});
    // If a missing command has caused this election, its winner must win the one before.
    const bool lacks_cause = std::any_of(steps.begin(), steps.end(), [&](const auto& step) {
      return step.when.at >= since && step.when.at <= won.at.at &&
             !sim::is_one_of<sim::Request>(step.command) && !includes_step(fewer, step);
    });
    if (lacks_cause && !fewer_elections.empty()) fewer_elections.pop_back();
    for (auto* way : {&winners, &with_losers, &fewer_elections}) way->push_back(winner);
    since = won.at.at;
  }
  if (auto last = first_candidates(course, fewer, since, {UINT64_MAX}); !last.empty())
    with_losers.push_back({std::move(last), false});
  std::vector<experiment::Favourites> ways{winners};
  if (with_losers != winners) ways.push_back(std::move(with_losers));
  if (fewer_elections != winners) ways.push_back(std::move(fewer_elections));
  return ways;
}

}  // namespace story
