// Finds the news of a run, such as a crash, a refused vote or a commit, and puts it into words.
// stops.h chooses it from the record. Where a lesson hides values, the greatest fact is the news.
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include "app/presenting/told_run.h"
#include "app/simulation/decisions/weight.h"

namespace decisions {
struct Decision;
}

namespace presenting {

// True if the fact can be a headline. A picture shows a lost message by itself.
bool is_news(const sim::Fact& fact);

struct News {
  scene::Told told{};  // its event is 0 if there is no news
  decisions::Weight change{};
  raft::NodeId node{};
  raft::Index entry{};     // the one that the node appends or commits; 0: none
  std::uint64_t fact = 0;  // that it tells; 0: none
  sim::Instant at{};
  // The decisions of its stop, oldest first. Null if the news is a single fact or a command.
  std::shared_ptr<const std::vector<decisions::Decision>> stop{};
  const decisions::Decision* decision = nullptr;  // the one of `stop` that it tells
  std::vector<raft::NodeId> nodes{};              // those whose equal decisions it tells together
};

struct NewsWanted {
  std::uint64_t after = 0;  // only later events count
  sim::Instant since{};     // and only those from this time on, unless their messages still fly
  // Any change of the newest event counts, and not only a stop.
  bool of_newest_event = false;
  double ticks_per_second = 0;  // see is_stop()
};
News find_news(const ToldRun& run, const NewsWanted& wanted);
// Tells the weightiest decision of one event, for a slide. It has no words if the run has overtaken
// that event.
News news_of_event(const ToldRun& run, std::uint64_t event);
// Tells the command itself, for one that has caused no stop. It may have no words.
News news_of_action(const ToldRun& run, const session::RecordedCommand& action);

// True if the picture now contradicts the news, as a dead node does "n2 leads term 2".
bool is_overtaken(const ToldRun& run, const News& news);

}  // namespace presenting
