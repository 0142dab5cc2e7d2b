// Starts the clusters of a lesson. One without a `rules` line gets an older model if the lesson's
// claims hold only there (session/older_rules.h). To find that out, these functions play it first.
#pragma once

#include "app/simulation/session/session.h"
#include "app/teaching/lesson/lesson.h"

namespace lesson {

// Starts the cluster that the lesson's header describes. If there are `images`, they stand for the
// lesson's folder of databases. Errors name the lesson's file.
Result<session::Session> boot(const Lesson& lesson, const session::DiskImages& images = {});
// REQUIRES: the lesson has an opening.
Result<session::Session> boot_opening(const Lesson& lesson);

}  // namespace lesson
