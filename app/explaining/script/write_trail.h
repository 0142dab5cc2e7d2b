// Follows one client's write through a replay: its entries, their copies, and the answer.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "app/explaining/script/fault_lines.h"
#include "app/simulation/analysis/entry_lives.h"

namespace script {

class WriteTrail {
 public:
  // The trail also says when `node` applies the write. That may be no node.
  WriteTrail(std::uint64_t request, raft::NodeId node) : request_(request), node_(node) {}

  // Call it after each event from the request on, after `lives` and `faults` have seen the event.
  void look(session::Session& session, const analysis::EntryLives& lives, const FaultLines& faults);

  std::uint64_t request() const { return request_; }
  std::vector<why::Cause> events() const;
  // Why the request ended without a result. It was asked at that moment.
  const std::optional<why::Answer>& refusal() const { return refusal_; }

 private:
  // A client that tries again makes several entries.
  struct Followed {
    analysis::EntryId id{};
    raft::NodeId leader{};
    analysis::Nodes holders{}, losers{};
    std::size_t most_disks = 0;
    bool decided = false, blocked = false, applied = false;
    std::optional<why::Cause> stored{}, removed{};
  };

  void follow_client(session::Session& session, const sim::RequestView& request);
  void follow_open_entry(const sim::ClusterView& view, const FaultLines& faults, Followed& entry);
  void tell(const sim::ClusterView& view, const words::Phrase& clause);

  std::uint64_t request_;
  raft::NodeId node_;
  std::vector<Followed> entries_;
  std::vector<why::Cause> events_;
  std::optional<why::Answer> refusal_;
  bool told_loss_ = false, ended_ = false;
};

}  // namespace script
