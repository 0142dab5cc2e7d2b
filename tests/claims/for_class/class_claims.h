// Claims of what the class picture counts, and of the words that it writes beside the nodes.
#pragma once

#include "app/pictures/class_picture/content.h"
#include "tests/claims/book.h"

namespace claims {

struct ClassMoment {
  const Record* record = nullptr;
  Event now = 0;
  NodeId node{};                                // beside which the words stand
  const class_picture::Count* count = nullptr;  // or the count that they name
  std::uint64_t highlighted = 0;                // the index of the first highlighted entry
  const class_picture::Message* message = nullptr;
};

void add_class_claims(Book<ClassMoment>& book);
// True if "3 of 5" is right for the island.
bool is_true(const class_picture::Island& island, const ClassMoment& moment);

}  // namespace claims
