// The facts as lines of text, kept beside them so that a list of thousands filters at once.
#pragma once

#include <deque>
#include <string>
#include <vector>

#include "app/pictures/explain/event_filter.h"
#include "app/pictures/explain/plain_words.h"
#include "app/pictures/explain/run_words.h"
#include "app/simulation/session/session.h"
#include "app/support/words/tr.h"

namespace explain {

struct EventLine {
  std::uint64_t id = 0;
  std::uint64_t event = 0;
  sim::Instant at;
  raft::NodeId node;
  raft::Term term;
  std::string what, why, rule;  // in the language that was chosen when it was made
};

bool in_group(const sim::Fact& fact, EventGroup group);
// The text with `n3` taken out, or put in.
std::string with_node_toggled(const std::string& text, raft::NodeId node);
bool names_node(const std::string& text, raft::NodeId node);

class EventLog {
 public:
  // Takes over what is new. Cost: in proportion to the new facts; to all of them with another
  // filter or language, or another `telling`: then `words` says other things than before.
  void update(const std::deque<sim::Fact>& facts, const EventFilter& filter, const Words& words,
              std::uint64_t telling = 0);
  // Lines that match, oldest first.
  const std::deque<EventLine>& lines() const { return lines_; }

 private:
  bool wanted(const EventLine& line) const;
  void read_filter();

  std::deque<EventLine> lines_;
  EventFilter filter_;
  words::Language language_ = words::Language::kEnglish;
  std::vector<std::string> words_;  // of the text, in small letters
  std::vector<std::uint64_t> nodes_, terms_;
  std::uint64_t last_ = 0;  // id of the newest fact seen
  std::uint64_t telling_ = 0;
};

}  // namespace explain
