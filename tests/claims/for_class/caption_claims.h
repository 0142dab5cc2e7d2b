// The claims of the headlines about requests and messages.
#pragma once

#include <variant>

#include "tests/claims/book.h"

namespace claims {

struct Headlined {
  const Record* record = nullptr;
  const Fact* fact = nullptr;

  const sim::RequestView& request() const { return record->requests().at(fact->message - 1); }
  const sim::Request& asked() const { return request().request; }
  bool is(sim::Operation operation) const { return asked().operation == operation; }
  bool ends(sim::Outcome outcome) const {
    return fact->kind == FactKind::kRequest && request().outcome == outcome &&
           std::holds_alternative<sim::Ending>(fact->detail);
  }
  bool did(sim::Operation operation) const { return is(operation) && ends(sim::Outcome::kOk); }
};

Book<Headlined> headline_book();

}  // namespace claims
