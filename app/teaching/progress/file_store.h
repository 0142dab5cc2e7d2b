// A Store in a file that only its owner can read. Several programs take turns writing to it.
#pragma once

#include "app/teaching/progress/store.h"

namespace progress {

// Returns the path of learning.jsonl in $XDG_STATE_HOME/raftarium, or else in
// ~/.local/state/raftarium. Returns an empty string if there is no home folder.
std::string learning_path();

class FileStore : public Store {
 public:
  explicit FileStore(std::string path) : path_(std::move(path)) {}
  Result<std::string> read() override;
  // Also fails with kUnavailable if another program holds the lock for several seconds.
  Status change(const Make& make) override;
  // Saves the damaged text under the first free name of learning.damaged.jsonl,
  // learning.damaged-2.jsonl, and so on.
  Status set_aside(const std::string& damaged) override;
  Status forget_set_aside() override;
  std::string stamp() override;
  std::string name() const override { return path_; }

 private:
  std::string aside(std::size_t number) const;
  std::string path_;
};

}  // namespace progress
