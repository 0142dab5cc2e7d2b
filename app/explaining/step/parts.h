// What the files of this folder share to make an Account.
#pragma once

#include <deque>
#include <map>

#include "app/checking/readers/written_fields.h"
#include "app/explaining/step/account.h"
#include "app/explaining/step/message_fields.h"
#include "app/simulation/cluster/watchers.h"

namespace step {

// --- input.cc
Input message_input(const sim::MessageView& message, raft::Dialect dialect);
std::vector<Field> as_fields(const std::vector<check::WrittenField>& written);
// Returns the fields that an own core wrote, or else those of the paper.
std::vector<Field> sent_fields(const raft::Message& message, raft::Dialect dialect);
// `command` is the event's scenario line. If it is null, the event is the queue's next item.
Input input_of(const sim::Cluster& before, const sim::ClusterView& view,
               const session::RecordedCommand* command);

// --- changes.cc
// A node's values that do not point into its cluster.
struct NodeValues {
  std::vector<Field> main, minor;
};
NodeValues values_of(const sim::NodeView& node);
std::vector<Change> changes_between(const NodeValues& before, const NodeValues& after);
// Also compares the logs' entries and the keys. `before` is null for a new node.
std::vector<Change> changes_between(const sim::NodeView* before, const sim::NodeView& after);
// Returns the node's changes, its log, its state and its progress.
NodeAccount state_of(const sim::NodeView& node, std::vector<Change> changes);

// --- reference.cc
// Returns nothing for an input that a follower's rules do not cover.
std::optional<Reference> reference_for(const sim::ClusterView& before,
                                       const sim::MessageView& message);

// --- links.cc: the words of links, for all sources
// `left` is the event in which the message left, after `made`.
Link sent_link(const sim::Endpoint& sender, const sim::Position& made, std::uint64_t left);
// `previous` is the entry before those of an append, if that is known.
words::Phrase request_words(std::string_view type, std::uint64_t message,
                            std::optional<raft::Index> previous);
Link end_link(const sim::Position& at, bool lost, bool expected = false);
words::Phrase outgoing_title(std::string_view type, std::uint64_t message, const sim::Endpoint& to);
// Returns a headline for a reply or a request for a vote that arrives, or else an empty phrase.
words::Phrase arrival_words(const Input& input, std::optional<bool> refusal);
// Sets Input::sent and Input::answers from the latest facts. `cause` is that of the message.
void link_input(const session::Session& session, Rerun& rerun, std::uint64_t cause, Input& input);

// --- outgoing.cc
class Recorder;
// True if the kSend fact could be that of the message.
bool carries(const sim::Fact& send, const raft::Message& message);
// Returns the messages that the node makes or sends in the event, without their ends. `flying` has
// those that are in flight after the event.
std::vector<Outgoing> outgoing_of(const NodeAccount& node, const Recorder& recorder,
                                  const std::vector<Input>& flying);

// --- store_words.cc
// What a node's database holds.
struct Stored {
  raft::HardState hard;
  raft::Index first, last, applied;
  bool damaged = false;
};
Stored stored_by(const kv::Server& server);
// Puts the write's changes into words. `saved` is the Ready that it saves, or null if it applies.
void describe(StoreWrite& write, const Stored& before, const Stored& after,
              const raft::Ready* saved);

// --- recorder.cc
// Watches one event of a cluster. Afterwards it only follows what becomes of that event's Readies.
class Recorder final : public sim::Watchers, public sim::FactSink {
 public:
  // `end` is the last event of the recorded run.
  Recorder(sim::Cluster& cluster, std::uint64_t end);

  sim::NodeWatcher& of(raft::NodeId node) override;
  bool watches_sql() const override { return true; }
  void on_fact(const sim::Fact& fact) override;

  // Call this after the event.
  void close();
  // Call this before each later event that comes from the queue.
  void expect(const sim::Due& due);
  // True while a Ready has a part that is neither done nor given up.
  bool waits() const;

  const std::deque<sim::Fact>& facts() const { return facts_; }
  // The messages and finished writes of the later events.
  const std::deque<sim::Fact>& later_facts() const { return later_; }
  // Returns the arrival or loss of a message, if it has been seen.
  std::optional<Link> end_of(std::uint64_t message) const;
  // Adds the node's rules, Readies and transactions. `input` may be null.
  void complete(NodeAccount& node, const raft::Message* input) const;

 private:
  struct Node final : sim::NodeWatcher {
    Node(const Recorder& of, raft::NodeId node) : recorder(of), id(node) {}
    void checked(const raft::RuleCheck& check) override;
    void checked(const kv::RuleCheck& check) override;
    void took(const raft::Ready& ready, std::uint64_t round) override;
    void finished(std::uint64_t round) override;
    void ran(storage::Transaction transaction) override;

    // Gives the write that has just ended to the Readies that it belongs to.
    void end_write(const kv::Server& server);

    const Recorder& recorder;
    raft::NodeId id;
    std::uint64_t finished_round = 0;
    RuleList rules;
    std::vector<TakenReady> readies;
    std::vector<storage::Transaction> transactions;
    // The write that the server is busy with.
    struct Writing {
      Stored before;
      bool applies = false;
      std::vector<std::string> sql = {};
    };
    std::optional<Writing> writing;
    // What would keep an entry from each follower, at the leader's latest append.
    std::map<raft::NodeId, TakenReady::Pause> pauses;
    raft::Index stabled;  // before the core's latest report of a write
  };

  // Records the time, unless the part is done already.
  void settle(When& when, const sim::Position& at) const;
  void settle_write(raft::NodeId node, TakenReady& taken, const sim::Position& at) const;

  const sim::Cluster& cluster_;
  std::uint64_t end_;
  bool closed_ = false;
  std::map<raft::NodeId, Node> nodes_;
  std::deque<sim::Fact> facts_, later_;
  std::map<std::uint64_t, std::pair<sim::Position, bool>> ends_;  // by message; true: it is lost
};

}  // namespace step
