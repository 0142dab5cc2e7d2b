// Storage for a learner's progress: a file, or the browser's storage for the page.
#pragma once

#include <functional>
#include <string>

#include "raft/result.h"

namespace progress {

class Store {
 public:
  virtual ~Store() = default;
  // Returns the stored text, or an empty string if there is none.
  virtual Result<std::string> read() = 0;
  // change() atomically replaces the stored text with the result of `make`, and keeps other writers
  // out meanwhile. An empty result deletes the text. If `make` or the write fails, nothing changes.
  using Make = std::function<Result<std::string>(const std::string& before)>;
  virtual Status change(const Make& make) = 0;
  // Saves a damaged text under another name. It is called from within change().
  virtual Status set_aside(const std::string& damaged) = 0;
  // Deletes everything that set_aside() has saved.
  virtual Status forget_set_aside() = 0;
  // Returns a value that changes whenever the stored text may have changed.
  virtual std::string stamp() = 0;
  // Returns the store's name for error messages.
  virtual std::string name() const = 0;
};

}  // namespace progress
