// Decides which changes of a run are news, such as a crash, an election or a commit, and finds the
// greatest of them. The teller words it.
#pragma once

#include <cstdint>
#include <deque>
#include <vector>

#include "app/presenting/caption.h"
#include "app/simulation/decisions/weight.h"

namespace presenting {

// While time stands, a turning point is news if it is at most this old. In that time, a usual disk
// stores a vote, and the messages about it leave.
inline constexpr sim::Duration kJustNow{250};

// True if the fact can be a headline. A picture shows a lost message by itself.
bool is_news(const sim::Fact& fact);
// True if "What happens next" stops for this fact. `view` shows the end of the fact's instant.
bool is_turning_point(const sim::Fact& fact, const sim::ClusterView& view,
                      const std::vector<session::Milestone>& milestones);

struct News {
  scene::Told told{};  // its event is 0 if there is no news
  decisions::Weight change{};
  raft::NodeId node{};
  raft::Index entry{};  // the one that the node appends or commits; 0: none
};

// A run as far as it may be told.
struct ToldRun {
  const sim::ClusterView& view;
  const std::deque<sim::Fact>& facts;
  const std::vector<session::Milestone>& milestones;
  session::Session* session = nullptr;  // null for a trace
  Secrets secrets{};
  // Only events are told, because the situation could give away the answer of a lesson or puzzle.
  bool only_events = false;
};

struct NewsWanted {
  std::uint64_t after = 0;          // only later events count
  sim::Instant since{};             // and only those from this time on
  std::uint64_t commits_after = 0;  // the commits up to this event have been told in other words
  // Any change of the newest event counts, and not only a turning point.
  bool of_newest_event = false;
  // While time runs, a change is left out if it would only hold up the one that it leads to.
  double ticks_per_second = 0;
};
News find_news(const ToldRun& run, const NewsWanted& wanted);
// Tells the command itself, for one that has caused no turning point. It may have no words.
News news_of_action(const ToldRun& run, const session::RecordedCommand& action);

// True if the picture now contradicts the news, as a dead node does "n2 leads term 2".
bool is_overtaken(const ToldRun& run, const News& news);

}  // namespace presenting
