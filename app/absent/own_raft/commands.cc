// The commands of the add-on own_raft, which only say that it is missing.
#include "app/absent/absence.h"
#include "app/front_ends/cli/options.h"

namespace cli {

std::span<const CommandSpec> own_raft_commands() {
  static constexpr CommandSpec kMissing[] = {
      {"core", "", absent::kOwnRaft, "", {}},
      {"lab", "", absent::kOwnRaft, "", {}},
      {"view", "", absent::kOwnRaft, "", {}},
      {"check", "", absent::kOwnRaft, "", {}},
  };
  return kMissing;
}

}  // namespace cli
