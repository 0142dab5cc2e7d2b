// Where it is kept: a file, or what a browser keeps for a page.
#pragma once

#include <functional>
#include <string>

#include "raft/result.h"

namespace progress {

class Store {
 public:
  virtual ~Store() = default;
  // Empty: nothing is kept.
  virtual Result<std::string> read() = 0;
  // Puts in its place what `make` makes of it, whole or not at all; an empty text: nothing is kept.
  // Nobody else writes meanwhile. Errors: those of `make`, and why not; then nothing has changed.
  using Make = std::function<Result<std::string>(const std::string& before)>;
  virtual Status change(const Make& make) = 0;
  // Keeps a text that is damaged under another name. Called within change().
  virtual Status set_aside(const std::string& damaged) = 0;
  // All that set_aside() has kept goes.
  virtual Status forget_set_aside() = 0;
  // Another text whenever somebody may have written.
  virtual std::string stamp() = 0;
  // For messages.
  virtual std::string name() const = 0;
};

}  // namespace progress
