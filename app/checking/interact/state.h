// The state machine of an interaction file's node. It appends each entry's data to a text. Copies
// share the text, so a copy for each write is cheap.
#pragma once

#include <memory>
#include <string>
#include <string_view>

#include "raft/message.h"

namespace interact {

class State {
 public:
  State() = default;
  explicit State(const raft::Snapshot& snapshot)
      : index_(snapshot.index),
        term_(snapshot.term),
        config_(snapshot.config),
        text_(std::make_shared<std::string>(snapshot.data)),
        length_(snapshot.data.size()) {}

  raft::Index index() const { return index_; }
  const raft::ConfState& config() const { return config_; }
  raft::SnapshotPtr snapshot() const {
    return std::make_shared<const raft::Snapshot>(
        raft::Snapshot{index_, term_, config_, text_->substr(0, length_)});
  }

  void apply(const raft::Entry& entry, std::string_view added) {
    index_ = entry.index;
    term_ = entry.term;
    // Another copy has already appended to the shared text, so this one needs its own.
    if (text_->size() != length_) text_ = std::make_shared<std::string>(text_->substr(0, length_));
    text_->append(added);
    length_ = text_->size();
  }
  void set_config(raft::ConfState config) { config_ = std::move(config); }

 private:
  raft::Index index_;
  raft::Term term_;
  raft::ConfState config_;
  std::shared_ptr<std::string> text_ = std::make_shared<std::string>();
  std::size_t length_ = 0;  // bytes of the text that belong to this copy
};

}  // namespace interact
