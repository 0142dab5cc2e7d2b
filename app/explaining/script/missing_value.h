// Explains why a store lacks an expected value, by following the writes that should have made it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <vector>

#include "app/explaining/script/write_trail.h"

namespace script {

// What a replay has seen so far.
struct Witnessed {
  session::Session& session;
  const std::vector<Line>& lines;
  const analysis::EntryLives& lives;
  const FaultLines& faults;
};

class MissingValue {
 public:
  // `expected.node` is no node if the store is not known yet, as for a read.
  explicit MissingValue(scenario::ValueIs expected);

  // Call it after each event.
  void look(const Witnessed& seen);
  // Returns no title. REQUIRES: the node exists, and its store does not have the value now.
  Reason explain(const Witnessed& seen, raft::NodeId node) const;

 private:
  bool could_make_it(const sim::Request& request) const;

  scenario::ValueIs expected_;
  std::size_t requests_seen_ = 0, writes_ = 0;
  std::deque<WriteTrail> trails_;  // of the latest such writes
};

// "line 8", or "r7" for a request of `clients`.
words::Phrase writer_name(const Witnessed& seen, const sim::RequestView& request);
// Says which line has written the node's value of the key. Empty if no request of this run has.
words::Phrase origin_words(const Witnessed& seen, raft::NodeId node, const std::string& key);

}  // namespace script
