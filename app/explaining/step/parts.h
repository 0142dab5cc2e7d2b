// What the files of this folder share to make an Account.
#pragma once

#include <deque>
#include <map>

#include "app/explaining/step/account.h"
#include "app/simulation/cluster/watchers.h"

namespace step {

// --- input.cc
Input message_input(const sim::MessageView& message);
// `command` is the event's scenario line. If it is null, the event is the queue's next item.
Input input_of(const sim::Cluster& before, const sim::ClusterView& view,
               const session::RecordedCommand* command);
// Returns null unless the message is in flight.
const sim::MessageView* message_in(const sim::ClusterView& view, std::uint64_t id);

// --- changes.cc
// A node's values that do not point into its cluster.
struct NodeValues {
  std::vector<Field> main, minor;
};
NodeValues values_of(const sim::NodeView& node);
std::vector<Change> changes_between(const NodeValues& before, const NodeValues& after);
// Also compares the logs' entries and the keys. `before` is null for a new node.
std::vector<Change> changes_between(const sim::NodeView* before, const sim::NodeView& after);
LogState log_of(const sim::NodeView& node, const std::vector<Change>& changes);

// --- reference.cc
Reference reference_for(const sim::ClusterView& before, const sim::MessageView& message);

// --- recorder.cc
// Watches one event of a cluster. Afterwards it only follows what becomes of that event's Readies.
class Recorder final : public sim::Watchers, public sim::FactSink {
 public:
  // `end` is the last event of the recorded run.
  Recorder(sim::Cluster& cluster, std::uint64_t end);

  sim::NodeWatcher& of(raft::NodeId node) override;
  void on_fact(const sim::Fact& fact) override;

  // Call this after the event.
  void close();
  // Call this before each later event that comes from the queue.
  void expect(const sim::Due& due);
  // True while a Ready has a part that is neither done nor given up.
  bool waits() const;

  const std::deque<sim::Fact>& facts() const { return facts_; }
  // Returns the rules, Readies and transactions of a node. `input` may be null.
  NodeAccount account_of(raft::NodeId node, const raft::Message* input) const;

 private:
  struct Node final : sim::NodeWatcher {
    explicit Node(const Recorder& of) : recorder(of) {}
    void checked(const raft::RuleCheck& check) override;
    void checked(const kv::RuleCheck& check) override;
    void took(const raft::Ready& ready, std::uint64_t round) override;
    void finished(std::uint64_t round) override;
    void ran(storage::Transaction transaction) override;

    const Recorder& recorder;
    std::uint64_t finished_round = 0;
    RuleList rules;
    std::vector<TakenReady> readies;
    std::vector<storage::Transaction> transactions;
  };

  // Records the time, unless the part is done already.
  void settle(When& when, const sim::Position& at) const;

  const sim::Cluster& cluster_;
  std::uint64_t end_;
  bool closed_ = false;
  std::map<raft::NodeId, Node> nodes_;
  std::deque<sim::Fact> facts_;
};

}  // namespace step
