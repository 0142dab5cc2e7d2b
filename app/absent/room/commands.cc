// The commands of the add-on room, which only say that it is missing.
#include "app/absent/absence.h"
#include "app/front_ends/cli/options.h"

namespace cli {

std::span<const CommandSpec> room_commands() {
  static constexpr CommandSpec kMissing[] = {
      {"room", "", absent::kRoom, "", {}},
  };
  return kMissing;
}

}  // namespace cli
