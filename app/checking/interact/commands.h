// The commands of the interaction language.
#pragma once

#include "app/checking/interact/environment.h"
#include "app/checking/interact/file.h"

namespace interact {

// Runs one command. An error's text becomes part of the command's output.
Status execute(Environment& environment, const Directive& directive);

}  // namespace interact
