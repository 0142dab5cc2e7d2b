// Presents the built-in core, raft::RawNode, to the server as a kv::Core.
#pragma once

#include "kv/core.h"

namespace kv {

class BuiltInCore final : public Core {
 public:
  explicit BuiltInCore(raft::RawNode node) : node_(std::move(node)) {}
  std::unique_ptr<Core> clone(const raft::Storage& storage,
                              raft::Observer* observer) const override {
    return std::make_unique<BuiltInCore>(node_.clone(storage, observer));
  }

  void tick() override { node_.tick(); }
  Status campaign() override { return node_.campaign(); }
  Status propose(std::string data) override { return node_.propose(std::move(data)); }
  Status propose_conf_change(const raft::ConfChange& change, bool first_version) override {
    return node_.propose_conf_change(change, first_version);
  }
  Result<raft::ConfState> apply_conf_change(const raft::ConfChange& change) override {
    return node_.apply_conf_change(change);
  }
  Status read_index(std::string context, std::optional<raft::ReadMode> mode) override {
    return node_.read_index(std::move(context), mode);
  }
  Status transfer_leader(raft::NodeId to) override { return node_.transfer_leader(to); }
  Status forget_leader() override { return node_.forget_leader(); }
  Status step(const raft::Message& message) override { return node_.step(message); }
  void report_snapshot(raft::NodeId peer, bool delivered) override {
    node_.report_snapshot(peer, delivered);
  }

  bool has_ready() const override { return node_.has_ready(); }
  raft::Ready ready() override { return node_.ready(); }
  void persisted(const raft::ReadyId& id) override { node_.persisted(id); }
  void applied(raft::Index index) override { node_.applied(index); }

  Status set_timer(std::uint64_t ticks) override {
    node_.set_timer(ticks);
    return ok();
  }
  void set_may_lead(bool may_lead, raft::Reason reason) override {
    node_.set_may_lead(may_lead, reason);
  }
  void reconfigure(const raft::Config& config) override { node_.reconfigure(config); }

  raft::NodeId id() const override { return node_.id(); }
  raft::Role role() const override { return node_.role(); }
  raft::Term term() const override { return node_.term(); }
  raft::NodeId vote() const override { return node_.vote(); }
  raft::NodeId leader() const override { return node_.leader(); }
  raft::Index commit() const override { return node_.commit(); }
  raft::Index last_index() const override { return node_.last_index(); }
  raft::Index first_index() const override { return node_.first_index(); }
  raft::EntryPtr entry(raft::Index index) const override { return node_.entry(index); }
  Result<raft::Term> term_at(raft::Index index) const override { return node_.term_at(index); }
  raft::NodeStatus status() const override { return node_.status(); }
  const char* halted() const override { return node_.halted(); }
  const raft::MistakeSet& mistakes() const override { return node_.mistakes(); }
  std::uint64_t hidden_state() const override { return node_.rng_state(); }

  void watch(raft::RuleWatcher* watcher) override { node_.watch(watcher); }
  const raft::RawNode* built_in() const override { return &node_; }

 private:
  raft::RawNode node_;
};

}  // namespace kv
