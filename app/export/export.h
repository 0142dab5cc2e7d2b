// Exports a run, or one moment of it, as a file for people who do not have the program.
#pragma once

#include <string>

#include "app/export/options.h"

namespace exporter {

// Writes `path` completely or not at all. Moves the session. REQUIRES: check() has passed. Errors:
// kInvalidArgument and kNotFound for positions (find_range()), kCorruption if the replay differs,
// kUnavailable if `progress` returns false, kIo for a missing font or program or a failed write.
Status write_export(session::Session& session, const Options& options, const std::string& path,
                    const session::Progress& progress = {});

}  // namespace exporter
