// Caches the facts as lines of text, so that a list with thousands of them stays fast.
#pragma once

#include <deque>
#include <string>
#include <vector>

#include "app/explaining/explain/event_filter.h"
#include "app/explaining/explain/moments.h"
#include "app/explaining/explain/run_words.h"
#include "app/simulation/session/session.h"
#include "app/support/words/tr.h"

namespace explain {

struct EventLine {
  std::uint64_t id = 0;
  std::uint64_t event = 0;
  sim::Instant at;
  raft::NodeId node;
  raft::Term term;
  std::string what, why, rule;  // in the language that was active when the line was built
};

bool contains_in_any_case(const std::string& text, const std::string& part);
// Adds the node's name, such as `n3`, to the filter text, or removes it if it is there.
std::string with_node_toggled(const std::string& text, raft::NodeId node);
bool names_node(const std::string& text, raft::NodeId node);

// The text of a filter, read once.
class LineFilter {
 public:
  explicit LineFilter(const std::string& text = "");
  bool has_words() const { return !words_.empty(); }
  bool passes(raft::NodeId node, raft::Term term) const;
  bool passes(const std::string& what, const std::string& why) const;

 private:
  std::vector<std::string> words_;
  std::vector<std::uint64_t> nodes_, terms_;
};

class EventLog {
 public:
  // Adds lines for the new facts. Rebuilds all lines if the filter, the language or `telling` has
  // changed. `telling` is a version number, which the caller changes whenever `words` starts to
  // return different texts.
  void update(const std::deque<sim::Fact>& facts, const EventFilter& filter, const Words& words,
              std::uint64_t telling = 0);
  // The lines that match the filter, oldest first.
  const std::deque<EventLine>& lines() const { return lines_; }

 private:
  std::deque<EventLine> lines_;
  EventFilter filter_;
  words::Language language_ = words::Language::kEnglish;
  LineFilter text_;
  std::uint64_t last_ = 0;  // id of the newest fact seen
  std::uint64_t telling_ = 0;
};

}  // namespace explain
