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
  Occurrence occurrence;  // its reason also tells of open terms and of a larger cluster
  // The open terms, if the logs need them higher than the term of any entry.
  std::optional<raft::Term> raised_term{};
  // For a no: the size of a cluster that can have these logs among its own.
  std::optional<std::size_t> larger_cluster{};
  // These are empty if the logs cannot occur.
  std::vector<Ballot> ballots{};  // by place
  std::vector<Stretch> stretches{};
  std::map<Entry, std::size_t> stretch_of{};  // a place in `stretches`
  words::Phrase assumption{};

  // Returns null if there is no answer about this entry.
  const Stretch* about(Entry entry) const;
};
// REQUIRES: open terms are those of with_lowest_terms().
Answers answers_for(const Drawing& drawing);

// Says which answers differ, in a few sentences.
words::Phrase change_words(const Answers& before, const Answers& after);

}  // namespace drawn
