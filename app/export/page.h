// Exports a run as one HTML file that needs no network.
#pragma once

#include "app/export/options.h"

namespace exporter {

// Returns a page that plays the run. Errors: kNotFound for a missing font; those of walk().
Result<std::string> page(session::Session& session, const Options& options, const Range& range,
                         const session::Progress& progress);

// Returns a web page that contains the whole program (`scripts/web` builds it) and opens the
// session's recording at `at`. Errors: kIo if the page is not installed.
Result<std::string> app_page(const session::Session& session, const sim::Position& at);
bool has_program_page();
// Returns raftarium.html. Errors: kIo if it has not been built.
Result<std::string> read_program_page();

}  // namespace exporter
