// Claims of a chain of decisions: of each link, of the sentence that sums them up, and of what it
// says is missing. They know the run from its facts and states, and not from the record of
// decisions.
#pragma once

#include <functional>

#include "app/explaining/why/chain.h"
#include "tests/claims/book.h"

namespace claims {

struct ChainScene {
  const Record& record;
  const why::Chain& chain;
  Event now = 0;
};

class ChainBook : public Book<std::reference_wrapper<const ChainScene>> {
 public:
  ChainBook();
  void check_chain(const ChainScene& scene);

 private:
  void add_absences();
};

// Returns each link as lines: "rule NAME", its command, its text and its values.
std::string lines_of(const why::Chain& chain);

}  // namespace claims
