// Splits the condition of an `expect`, `until` or `never` into its simple parts, and says for each
// what the line expects and what is so.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>
#include <vector>

#include "app/simulation/scenario/statement.h"
#include "app/support/words/phrase.h"

namespace explain {

struct LinePart {
  scenario::Predicate predicate{};  // has no `and`, `or` or `not`
  bool wanted = true;               // false under `not`, or in a `never`
  bool holds = false;               // it is as the line wants it
  // The line fails because of it. A false part of an `or` that holds is not to blame.
  bool to_blame = false;
  words::Phrase subject{}, expected{}, actual{};  // "x on n3", "2", "1"
  words::Phrase found{};                          // a clause: "x on n3 is 1"
  // Its bytes in the text of the line, with a `not` that stands right before it. Both are 0 if the
  // text is not known.
  std::size_t begin = 0, end = 0;
};

// Returns the parts in the order of the text, or none for another kind of statement. `line` is the
// statement as the user wrote it.
std::vector<LinePart> parts_of(const scenario::Statement& statement, const sim::ClusterView& view,
                               std::string_view line = {});
// Returns the first part that is to blame, or null.
const LinePart* first_to_blame(const std::vector<LinePart>& parts);

}  // namespace explain
