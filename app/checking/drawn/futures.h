// Plans the elections after which a contender wins with its drawn log.
#pragma once

#include "app/checking/drawn/reign.h"

namespace drawn {

// The last reign is that of `winner`. REQUIRES: it is one of Fates::contenders().
Reigns way_to_win(const Drawing& drawing, std::size_t winner);

}  // namespace drawn
