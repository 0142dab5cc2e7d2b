// Claims of what the class picture counts, and of the words that it writes beside the nodes.
#pragma once

#include "app/pictures/signs/content.h"
#include "tests/claims/book.h"

namespace claims {

struct ClassMoment {
  const Record* record = nullptr;
  Event now = 0;
  NodeId node{};                          // beside which the words stand
  const picture::Count* count = nullptr;  // or the count that they name
  std::uint64_t highlighted = 0;          // the index of the first highlighted entry
  const picture::Message* message = nullptr;
};

void add_class_claims(Book<ClassMoment>& book);
// Returns a line for each false claim of the content.
std::string false_claims(Book<ClassMoment>& book, const picture::Content& content,
                         ClassMoment moment);

}  // namespace claims
