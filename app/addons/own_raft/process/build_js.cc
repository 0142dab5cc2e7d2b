// Replaces build.cc in a browser, whose dialog offers no build command.
#include "app/addons/own_raft/process/build.h"

namespace own {

Result<std::unique_ptr<Build>> Build::start(const std::string& /*command*/) {
  return Error{Code::kUnavailable, "a browser builds no programs"};
}

}  // namespace own
