// Works out whose election timers must fire first, so that a replay with fewer commands has the
// same leaders as an earlier one.
#pragma once

#include <vector>

#include "app/checking/experiment/replay.h"

namespace story {

// The milestones at which a node becomes a candidate or a leader, oldest first.
using ElectionCourse = std::vector<session::Milestone>;
ElectionCourse election_course_of(const session::Session& session);
std::vector<sim::NodeId> winners_in(const std::vector<session::Milestone>& milestones);

// `course` is that of a replay of `steps`. Returns one to three ways to steer a replay of `fewer`.
std::vector<experiment::Favourites> favourites_for(const ElectionCourse& course,
                                                   const experiment::Steps& steps,
                                                   const experiment::Steps& fewer);

// True if the list has the same command of the original run.
bool includes_step(const experiment::Steps& steps, const experiment::Step& step);

}  // namespace story
