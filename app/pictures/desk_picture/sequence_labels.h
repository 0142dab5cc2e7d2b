// Turns facts and important messages into the stops of the sequence diagram, and words them.
#pragma once

#include <cstdint>
#include <map>
#include <utility>

#include "app/pictures/desk_picture/sequence_lines.h"
#include "app/pictures/desk_picture/sequence_stops.h"
#include "app/simulation/analysis/traffic.h"
#include "app/simulation/cluster/view.h"

namespace scene {

// What the labels of later facts need to know of earlier ones.
struct LabelMemory {
  // An election or a leader's new entry. Its messages follow, and share its label.
  struct Broadcast {
    StopKey key = 0;
    sim::Instant at;
    words::Phrase unsent, sent;
    raft::Index last;  // 0 for an election
  };
  struct Row {
    Broadcast broadcast;
    std::map<raft::Index, raft::EntryPtr> uncommitted;  // a leader's own entries
    StopKey applied_in = 0;
    words::Phrase applied;
    bool needs_leader = true, may_retry = true;  // of a client's open request
  };
  bool is_trace = false;
  std::map<sim::Endpoint, Row> rows;
  // By client: its newest request that a leader has applied, and the first entry with it.
  std::map<std::uint64_t, std::pair<std::uint64_t, raft::Index>> applied_requests;
  std::map<std::uint64_t, StopKey> origins;  // by transit: the stop at which its arrow starts
};

// Writes what one fact adds to the diagram. The traffic has seen the fact already.
class LabelWriter {
 public:
  LabelWriter(SequenceStops& stops, LabelMemory& memory, const analysis::Traffic& traffic,
              const sim::Fact& fact, const LineState& before);

  // Adds the arrow of a message that has turned out to matter.
  void add_arrow(const analysis::Transit& transit);
  void add_fact(const sim::Requests& requests);

 private:
  SequenceStop& here();
  SequenceStop& say(StopLook look, words::Phrase words);
  StopKey origin_of(const analysis::Transit& transit) const;
  SequenceStop& attach(const analysis::Transit& transit, StopKey origin);
  void add_role();
  void add_vote();
  void add_append();
  void add_commit();
  void add_apply();
  void add_request(const sim::Requests& requests);
  void add_refusal_of_client();
  bool joins_broadcast(const analysis::Transit& transit);
  void add_send(const analysis::Transit& transit);
  void add_loss(const analysis::Transit& transit);

  SequenceStops& stops_;
  LabelMemory& memory_;
  const analysis::Traffic& traffic_;
  const sim::Fact& fact_;
  LineState before_;
  sim::Endpoint actor_;
  LabelMemory::Row& row_;
  analysis::Handling handling_;
  StopKey key_;
};

}  // namespace scene
