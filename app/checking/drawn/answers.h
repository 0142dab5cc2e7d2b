// The three answers about a drawing, worked out once for all that shows them.
#pragma once

#include <map>

#include "app/checking/drawn/fates.h"
#include "app/checking/drawn/occurrence.h"

namespace drawn {

// Entries that follow each other in one log, and that the same winners would keep.
struct Stretch {
  Entry first, last;
  Fate fate = Fate::kSafe;
  Places keepers{}, removers{};  // the nodes that can win with them, and without them
  words::Phrase reason{};
};
// "3:2", or "3:2 to 5:4"
words::Phrase stretch_words(const Stretch& stretch);

struct Answers {
  Occurrence occurrence;
  // These are empty if the logs cannot occur.
  std::vector<Ballot> ballots{};  // by place
  std::vector<Stretch> stretches{};
  std::map<Entry, std::size_t> stretch_of{};  // a place in `stretches`
  words::Phrase assumption{};

  // Returns null if there is no answer about this entry.
  const Stretch* about(Entry entry) const;
};
Answers answers_for(const Drawing& drawing);

// Says which answers differ, in a few sentences.
words::Phrase change_words(const Answers& before, const Answers& after);

}  // namespace drawn
