#include "app/teaching/story/choosing/favourites.h"

#include <algorithm>
#include <cstdint>
#include <utility>

#include "app/checking/experiment/thinning.h"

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

// True if `fewer` lacks a command of this time that is neither a request nor a repair.
bool lacks_a_fault(const experiment::Steps& steps, const experiment::Steps& fewer,
                   sim::Instant from, sim::Instant to) {
  for (std::size_t i = 0; i < steps.size() && steps[i].when.at <= to; ++i) {
    if (steps[i].when.at >= from && !sim::is_one_of<sim::Request>(steps[i].command) &&
        !includes_step(fewer, steps[i]) && experiment::faults_repaired_by(steps, i).empty())
      return true;
  }
  return false;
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
    if (!fewer_elections.empty() && lacks_a_fault(steps, fewer, since, won.at.at))
      fewer_elections.pop_back();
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
