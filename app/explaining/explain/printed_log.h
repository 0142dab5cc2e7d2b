// The output of the user's own program as a list, filtered by node or text. Long output is folded
// to its first two lines and its last line.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "app/simulation/session/printed.h"
#include "app/support/words/phrase.h"

namespace explain {

// Describes what the node was handling when it printed, such as "n1 asks n3 for its vote, term 2".
words::Phrase occasion_words(const session::Printed& printed);

// Wraps the lines at `letters` characters, and indents the continuations. 0 means no wrapping.
std::vector<std::string> lines_within(const std::string& printed, std::size_t letters);

struct PrintedFilter {
  raft::NodeId node;              // show only this node's output; 0: all nodes
  std::string text;               // search text; case is ignored, and "" matches everything
  std::set<std::uint64_t> whole;  // the events whose output is not folded
  std::size_t letters = 0;        // wrap width, see lines_within()
  bool operator==(const PrintedFilter&) const = default;
};

class PrintedLog {
 public:
  struct Row {
    std::size_t place = 0;   // index into Session::printed()
    std::size_t lines = 1;   // lines shown; kFolded if the row is folded
    std::size_t before = 0;  // the number of lines in all earlier rows
  };
  // A folded row has the first two lines, a line that counts the hidden ones, and the last line.
  static constexpr std::size_t kFolded = 4;

  // Adds rows for new output. Rebuilds all rows if the filter has changed.
  void update(const std::vector<session::Printed>& printed, const PrintedFilter& filter);
  const std::vector<Row>& rows() const { return rows_; }

 private:
  std::vector<Row> rows_;
  PrintedFilter filter_;
  std::size_t seen_ = 0;
  std::size_t last_size_ = 0;  // size of the newest text, which may still grow
};

}  // namespace explain
