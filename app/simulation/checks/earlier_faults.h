// The report of a violation where no experiment has looked for its cause.
#pragma once

#include "app/simulation/checks/violation.h"

namespace check {

// Returns the violation's text, and after it the faults that came before. It blames none of them.
words::Phrase text_with_earlier_faults(const Violation& violation);

}  // namespace check
