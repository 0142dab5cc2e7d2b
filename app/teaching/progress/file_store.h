// A file for its user alone. Programs that write into it at one time take turns.
#pragma once

#include "app/teaching/progress/store.h"

namespace progress {

// learning.jsonl in $XDG_STATE_HOME/raftarium, else in ~/.local/state/raftarium; empty: there is no
// home.
std::string learning_path();

class FileStore : public Store {
 public:
  explicit FileStore(std::string path) : path_(std::move(path)) {}
  Result<std::string> read() override;
  // Errors also: another program has held it for seconds (kUnavailable).
  Status change(const Make& make) override;
  // As learning.damaged.jsonl, learning.damaged-2.jsonl, …
  Status set_aside(const std::string& damaged) override;
  Status forget_set_aside() override;
  std::string stamp() override;
  std::string name() const override { return path_; }

 private:
  std::string aside(std::size_t number) const;
  std::string path_;
};

}  // namespace progress
