#include "app/simulation/cluster/command.h"

namespace sim {

RAFTARIUM_COMPILE_HERE(Command);

bool Command::operator==(const Command& other) const {
  return static_cast<const AnyCommand&>(*this) == static_cast<const AnyCommand&>(other);
}

}  // namespace sim
