#include "app/simulation/scenario/predicate.h"

namespace scenario {

Predicate::What::What() = default;
Predicate::What::What(const What&) = default;
Predicate::What::What(What&&) noexcept = default;
Predicate::What& Predicate::What::operator=(const What&) = default;
Predicate::What& Predicate::What::operator=(What&&) noexcept = default;
Predicate::What::~What() = default;

}  // namespace scenario
