// Presents the user's program to the server as a consensus core. Every answer is checked before it
// takes effect. The caller provides the clock, the disk and the network.
//
// The program has at most one unfinished ("open") Ready. The server first gets that Ready's writes
// and messages. Once the writes are durable, the server gets the entries to apply. After those are
// applied, the program gets the call `advance`. Until then, this class queues other calls, and the
// node holds back incoming messages (see takes_calls()).
#pragma once

#include <deque>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "app/simulation/own_core/answer.h"
#include "app/simulation/own_core/program.h"
#include "app/simulation/own_core/reference.h"
#include "kv/core.h"
#include "kv/store.h"
#include "raft/entry_list.h"

namespace own {

// The fields of OwnCore that the default copy constructor can copy.
class OwnState {
 protected:
  // The server's next step for the open Ready.
  enum class Stage : std::uint8_t { kNone, kWrite, kWriting, kApply, kApplying };

  std::shared_ptr<Program> program_;
  const Step* at_ = nullptr;  // the last call to the node's current process
  Numbers numbers_ = Numbers::kTinyKv;
  raft::NodeId id_;
  raft::HardState hard_state_;
  raft::SoftState soft_state_;
  raft::Index commit_;
  raft::Index applied_;
  raft::EntryList log_;
  raft::Term base_term_;  // the term of the entry just before the log
  raft::ConfState config_;
  std::map<raft::NodeId, Peer> progress_;
  std::optional<raft::Timer> timer_;
  bool tells_role_ = false;
  bool tells_leader_ = false;
  raft::VoteTally votes_;
  std::map<raft::NodeId, raft::Index> acknowledged_;  // each follower's match index in this term
  kv::Core::Votes told_votes_;
  std::shared_ptr<const OwnReady> open_;
  std::shared_ptr<const std::string> unwritten_disk_;  // set from ready() to take_disk()
  Stage stage_ = Stage::kNone;
  std::uint64_t next_ready_ = 1;
  std::uint64_t writing_ = 0;  // the number of the Ready that the server is writing
  struct Call {
    std::string text;
    std::shared_ptr<const raft::Message> message;  // set for a `step` call
  };
  std::deque<Call> waiting_;
  // Snapshot messages that wait until the server has made a snapshot, and the peers to which a
  // snapshot is in flight.
  std::vector<raft::Message> snapshots_wanted_;
  std::set<raft::NodeId> snapshots_sent_;
  raft::SnapshotPtr offered_;  // the snapshot that came with the last message
  std::vector<kv::Note> notes_;
  std::set<std::string> refusals_;  // errors that the program has returned so far
  std::string halted_;
  std::string restart_due_;
  raft::MistakeSet mistakes_;
  bool has_disk_ = true;  // the protocol has the field `disk`; in old recordings it has not
};

class OwnCore final : public kv::Core, private OwnState {
 public:
  // Starts the program with the durable content of the store.
  static std::unique_ptr<kv::Core> start(std::shared_ptr<Program> program, Votes told_votes,
                                         bool has_disk, const raft::Config& config,
                                         const kv::Store& store, raft::Observer* observer);
  OwnCore(OwnState state, const raft::Storage& storage, raft::Observer* observer)
      : OwnState(std::move(state)), storage_(&storage), observer_(observer) {}
  ~OwnCore() override = default;
  std::unique_ptr<kv::Core> clone(const raft::Storage& storage,
                                  raft::Observer* observer) const override;

  void tick() override { call({call_plain("tick"), nullptr}); }
  Status campaign() override;
  Status propose(std::string data) override;
  Status propose_conf_change(const raft::ConfChange& change, bool first_version) override;
  Result<raft::ConfState> apply_conf_change(const raft::ConfChange& change) override;
  Status read_index(std::string context, std::optional<raft::ReadMode> mode) override;
  Status transfer_leader(raft::NodeId to) override;
  Status forget_leader() override;
  Status step(const raft::Message& message) override;
  void report_snapshot(raft::NodeId peer, bool delivered) override;

  bool has_ready() const override;
  raft::Ready ready() override;
  void persisted(const raft::ReadyId& id) override;
  void applied(raft::Index index) override;

  Status set_timer(std::uint64_t ticks) override;
  void set_may_lead(bool may_lead, raft::Reason reason) override;
  void reconfigure(const raft::Config& config) override;

  raft::NodeId id() const override { return id_; }
  raft::Role role() const override { return soft_state_.role; }
  raft::Term term() const override { return hard_state_.term; }
  raft::NodeId vote() const override { return hard_state_.vote; }
  raft::NodeId leader() const override { return soft_state_.leader; }
  raft::Index commit() const override { return commit_; }
  raft::Index last_index() const override { return log_.last_index(); }
  raft::Index first_index() const override { return log_.first_index(); }
  raft::EntryPtr entry(raft::Index index) const override { return log_.at(index); }
  Result<raft::Term> term_at(raft::Index index) const override;
  raft::NodeStatus status() const override;
  const char* halted() const override { return halted_.empty() ? nullptr : halted_.c_str(); }
  const raft::MistakeSet& mistakes() const override { return mistakes_; }
  std::uint64_t hidden_state() const override;

  bool reads_by_log() const override { return true; }
  bool takes_calls() const override { return stage_ == Stage::kNone && waiting_.empty(); }
  void compacted(raft::Index through, raft::Term term) override;
  std::shared_ptr<const std::string> take_disk() override { return std::move(unwritten_disk_); }
  std::vector<kv::Note> take_notes() override { return std::exchange(notes_, {}); }
  std::string restart_due() const override { return restart_due_; }
  std::string last_call() const override;
  void ended() override { program_->end(at_); }

  Votes told_votes() const override { return told_votes_; }
  Untold untold() const override {
    return {!tells_role_, !tells_leader_, !timer_, progress_.empty()};
  }

 private:
  // Makes the call now, or queues it if a Ready is open or other calls wait.
  void call(Call what);
  // Calls the program and updates this node's state from the answer. Returns null if that failed
  // and the node must stop.
  std::shared_ptr<const OwnReady> ask(const Call& what);
  void halt(std::string why);
  void note_refusal(const std::string& error);
  void advance();
  std::vector<raft::EntryPtr> to_apply() const;  // returns the open Ready's entries to apply

  // --- take_over.cc Returns what is wrong with the Ready, or an empty string if it is valid. The
  // text completes a sentence that begins "its answer to …".
  std::string fault_in(const OwnReady& ready) const;
  void take_over(const Answer& answer, const raft::Message* message);
  // Infers the role from the messages sent, if the program does not report it.
  void infer_role(const OwnReady& ready);
  void count(const raft::Message& message, bool campaigns);
  // Updates the log from the Ready. Returns false if the Ready removes or replaces entries that are
  // already applied.
  bool take_over_log(const OwnReady& ready, const raft::Message* message);
  void tell_role(raft::Role before, const raft::Message* message) const;
  void tell_commit(raft::Index before, const Answer& answer, const raft::Message* message) const;
  void tell_votes(const OwnReady& ready) const;
  void tell_refusals(const OwnReady& ready, const raft::Message* message) const;
  // Returns the highest index that a majority has acknowledged in this term.
  raft::Index acknowledged_by_majority() const;
  void tell_held_commit(raft::Index majority_before) const;
  void tell(const raft::Event& event) const;

  // --- Comparison with Raft's rules (reference.h)
  Standing standing() const;
  std::optional<Expected> expected_of(const raft::Message* message) const;
  void compare_with(const std::optional<Expected>& expected, const Standing& before,
                    const raft::Message* message, const OwnReady& ready);
  void compare_start(const raft::HardState& stored);
  void remember_votes(const OwnReady& ready);

  const raft::Storage* storage_;
  raft::Observer* observer_;
};

}  // namespace own
