// Turns a recording into a scenario that runs the same commands at the same moments.
#pragma once

#include <string>

#include "app/simulation/session/recording.h"
#include "app/simulation/session/session.h"

namespace session {

// Returns the lines that start such a cluster. If `images_folder` is not empty, it has the
// databases.
std::string scenario_header(const sim::ClusterConfig& config,
                            const std::string& images_folder = {});

// Returns the whole active branch as a scenario that ends with the same digest. It holds the
// header, the commands with `tick` and `step` between them, bookmarks, notes (as `say`) and
// expected violations. If the run booted from existing databases, the scenario reads them from
// `images_folder`, so the caller must write them there. Errors: those of Session::replay().
Result<std::string> scenario_text(const Recording& recording, const std::string& images_folder);

}  // namespace session
