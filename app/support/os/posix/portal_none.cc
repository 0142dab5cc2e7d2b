// A build without libdbus has no way to the portal.
#include "app/support/os/posix/choosers.h"

namespace os {

bool may_have_portal() { return false; }

std::unique_ptr<Chooser> ask_portal(const FileQuestion& /*question*/) { return nullptr; }

}  // namespace os
