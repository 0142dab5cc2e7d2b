// The whole program as a page, with a run inside.
#pragma once

#include <string>

#include "app/simulation/session/session.h"

namespace exporter {

// The page that `scripts/web` builds, which opens the session's recording at that moment. Errors:
// kIo if this program came without the page.
Result<std::string> app_page(const session::Session& session, const sim::Position& at);

}  // namespace exporter
