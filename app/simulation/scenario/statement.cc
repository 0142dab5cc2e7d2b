#include "app/simulation/scenario/statement.h"

namespace scenario {

Statement::What::What() = default;
Statement::What::What(const What&) = default;
Statement::What::What(What&&) noexcept = default;
Statement::What& Statement::What::operator=(const What&) = default;
Statement::What& Statement::What::operator=(What&&) noexcept = default;
Statement::What::~What() = default;

bool moves_time(const Statement& statement) {
  return is_statement_of<Tick, Step, Until, Never>(statement);
}

bool is_expectation(const Statement& statement) {
  return is_statement_of<Expect, ExpectNoViolations, ExpectLinearizable, ExpectViolation>(
      statement);
}

const sim::Command* known_command(const Statement& statement) {
  return statement.unresolved.empty() ? std::get_if<sim::Command>(&statement.what) : nullptr;
}

}  // namespace scenario
