// The command that opens a recording of an own core in Step, with the lines that ran in one event.
#pragma once

#include <cstdint>
#include <string>

#include "app/explaining/step/shell_line.h"

namespace cli {

inline std::string command_for_step(const std::string& recording, std::uint64_t event,
                                    const std::string& core) {
  return step::shell_line({"raftarium", recording.starts_with('-') ? "./" + recording : recording,
                           "--at", "event:" + std::to_string(event), "--core", core});
}

}  // namespace cli
