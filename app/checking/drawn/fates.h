// Who can be elected next, and what becomes of each entry? README.md has the reasons.
#pragma once

#include <string_view>

#include "app/checking/drawn/drawing.h"

namespace drawn {

// The answers that a node would get if it asked for votes in a new term. Nodes that are down
// neither ask nor answer.
struct Ballot {
  Places voters;  // with the candidate
  Places refusers;
  bool wins = false;
};
Ballot ballot_of(const Drawing& drawing, std::size_t candidate);
words::Phrase ballot_words(const Drawing& drawing, std::size_t candidate);
Places electable(const Drawing& drawing);

// Every future leader holds a safe entry, and none holds a doomed one.
enum class Fate : std::uint8_t { kSafe, kPossible, kDoomed };
std::string_view fate_name(Fate fate);

class Fates {
 public:
  // Leaders on two branches can overwrite other logs in turn, and leave them short. Each such step
  // lets lower logs win.
  struct Lowering {      // NOLINT(*-member-init): always built with all its fields
    Rank bar;            // before this step, logs of at least this rank can win
    std::size_t common;  // they agree on this many entries
    std::size_t lowest;  // the node whose next entry has the lowest term
  };

  // Nodes that are down count, because they may return. REQUIRES: the logs have a good shape.
  explicit Fates(const Drawing& drawing);

  // The nodes that can win with their drawn log, now or later. The weakest comes first.
  const Places& contenders() const { return contenders_; }
  // Those of them that hold the entry, or that lack it. Here the strongest comes first.
  Places contenders(Entry entry, bool holding) const;
  const std::vector<Lowering>& lowerings() const { return lowerings_; }

  Fate of(Entry entry) const;
  words::Phrase reason(Entry entry) const;
  // Says what the answers assume. It is empty if they hold in every run.
  words::Phrase assumption() const;

 private:
  Drawing drawing_;
  Rank bar_;
  Places contenders_;
  std::vector<Lowering> lowerings_;
};

}  // namespace drawn
