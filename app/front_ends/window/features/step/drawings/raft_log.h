// The end of a node's log, with its markers.
#pragma once

#include "app/explaining/step/account.h"
#include "app/front_ends/window/common/signs.h"

namespace ui {

namespace drawing {

Piece raft_log(const step::LogState& log);

}  // namespace drawing

}  // namespace ui
