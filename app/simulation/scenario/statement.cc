#include "app/simulation/scenario/statement.h"

namespace scenario {

Statement::What::What() = default;
Statement::What::What(const What&) = default;
Statement::What::What(What&&) noexcept = default;
Statement::What& Statement::What::operator=(const What&) = default;
Statement::What& Statement::What::operator=(What&&) noexcept = default;
Statement::What::~What() = default;

}  // namespace scenario
