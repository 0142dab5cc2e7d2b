// The story that the Raft paper tells with its figure 8. Other runs end in the same logs, but a
// class expects this one.
#pragma once

#include "app/checking/drawn/reign.h"

namespace drawn {

// Returns nullopt unless the drawing has the logs and terms of one of the parts (a) to (e).
std::optional<Reigns> story_of_figure_8(const Drawing& drawing);

}  // namespace drawn
