// Asks a core which course it is written for (docs/protocol.md).
#pragma once

#include <string>

#include "app/addons/own_raft/core_check/behaviour.h"
#include "app/simulation/own_core/process.h"

namespace core_check {

// Starts `command` once, outside any run. A core that names no course gets TinyKV's.
Course course_of(const std::string& command, const own::Patience& patience);

}  // namespace core_check
