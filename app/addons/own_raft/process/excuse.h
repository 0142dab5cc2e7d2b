// An adapter may say that its core need not handle a call (docs/protocol.md).
#pragma once

#include <string>

#include "app/simulation/own_core/program.h"

namespace own {

// Returns the text of the first `excuse` in the program's answers, or an empty text.
std::string first_excuse(const Program& program);

}  // namespace own
