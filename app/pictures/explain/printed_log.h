// What the user's own program printed, as a list to read: one node's, or what has a word in it, and
// of many lines the first two and the last.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "app/simulation/session/printed.h"
#include "app/support/words/phrase.h"

namespace explain {

// What its node was at: "n1 asks n3 for its vote, term 2".
words::Phrase occasion_words(const session::Printed& printed);

// Lines of at most so many letters, those that go on indented. 0: as they were printed.
std::vector<std::string> lines_within(const std::string& printed, std::size_t letters);

struct PrintedFilter {
  raft::NodeId node;              // 0: all
  std::string text;               // in any case of letters; empty: whatever it says
  std::set<std::uint64_t> whole;  // events whose lines are all shown
  std::size_t letters = 0;        // as above
  bool operator==(const PrintedFilter&) const = default;
};

class PrintedLog {
 public:
  struct Row {
    std::size_t place = 0;   // in Session::printed()
    std::size_t lines = 1;   // shown; kFolded where some are left out
    std::size_t before = 0;  // lines of the rows before it
  };
  // Two, how many are left out, and the last.
  static constexpr std::size_t kFolded = 4;

  // Takes over what is new. Cost: in proportion to that; to all of it with another filter.
  void update(const std::vector<session::Printed>& printed, const PrintedFilter& filter);
  // Those that match, oldest first.
  const std::vector<Row>& rows() const { return rows_; }

 private:
  std::vector<Row> rows_;
  PrintedFilter filter_;
  std::size_t seen_ = 0;
  std::size_t last_size_ = 0;  // of the newest text: an event may add to it
};

}  // namespace explain
