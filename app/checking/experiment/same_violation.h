// The outcome "this violation happens". A replay has it if the same nodes violate the same property
// over the same write, or if the same request gets the same wrong answer. Terms, indexes and the
// moment may differ. No property may be violated first that held until then in the original run.
#pragma once

#include <cstdint>
#include <memory>

#include "app/checking/experiment/outcome.h"
#include "app/simulation/checks/property.h"

namespace experiment {

// The original run violates the property in this event.
std::unique_ptr<Outcome> same_violation(check::Property property, std::uint64_t event);

}  // namespace experiment
