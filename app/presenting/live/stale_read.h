// A read that has missed a finished write. The class sees both clients, and one sentence.
#pragma once

#include <optional>

#include "app/presenting/stage.h"

namespace presenting {

// The pointers lead into the stage's view.
struct StaleRead {
  const sim::RequestView *write = nullptr, *read = nullptr;
  // Returns an empty phrase if a key or a value is too long.
  words::Phrase sentence() const;
};
// Returns nullopt unless the newest request is such a read.
std::optional<StaleRead> newest_stale_read(const Stage& stage);

}  // namespace presenting
