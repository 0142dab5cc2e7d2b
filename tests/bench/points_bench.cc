// Times Story's start for a run of 300 ticks and 15 commands, and for ten times that run. Then it
// compares what `raftarium story` costs for one round of faults, and for ten such rounds.
#include <algorithm>
#include <cstdint>
#include <iostream>
#include <string>

#include "app/simulation/session/run_scenario.h"
#include "app/teaching/story_cards/story_offer.h"
#include "tests/bench/cpu_time.h"

namespace {

// These 300 ticks have two leaders, a lost write and a stale read, all near their end.
constexpr const char* kUntidyRound =
    "tick 40\nput x 1\ntick 30\nget x\ntick 20\npartition {n5}\ntick 3\nheal\ntick 37\npause n2\n"
    "tick 3\nresume n2\ntick 27\nput y 7\ntick 30\nget y\ntick 30\npartition {n1 n2} {n3 n4 n5}\n"
    "tick 3\nput x 2 via n1\ntick 27\nput x 3 via n3\ntick 4\nput x 3 via n4\ntick 6\n"
    "get x via n1 read=local\ntick 10\nheal\ntick 15\nget x\ntick 15\n";

bool time_offer(int rounds) {
  // The earlier rounds have only slips, so that each replay must play the whole run.
  std::string scenario = "seed 14\n";
  for (int slips = 0; slips < 5 * (rounds - 1); ++slips)
    scenario += "tick 30\npause n2\ntick 3\nresume n2\ntick 17\nget y\ntick 10\n";
  std::int64_t start = cpu_microseconds();
  const auto run = session::run_scenario_text(scenario + kUntidyRound, "bench", {});
  if (!run.session) return false;
  const std::int64_t play = cpu_microseconds() - start;
  const auto report = [play](const char* what, std::int64_t took) {
    std::cout << "  " << what << ": " << took / 1000 << " ms, " << took * 100 / play
              << " % of playing\n";
  };
  std::cout << sim::short_text({run.session->position().at.millis}) << " ticks and "
            << run.session->commands().size() << " commands\n";

  start = cpu_microseconds();
  const auto started = story_cards::StoryOffer::start(run.session->recording());
  if (!started) return false;
  story_cards::StoryOffer& offer = **started;
  std::int64_t longest = 0;
  const auto work_until = [&](const char* what, const auto& is_done) {
    while (offer.is_busy() && !is_done()) {
      const std::int64_t before = cpu_microseconds();
      offer.go_on([] { return false; });
      longest = std::max(longest, cpu_microseconds() - before);
    }
    report(what, cpu_microseconds() - start);
  };
  const auto has_three_cards = [&] {
    return offer.shown() == 3 && offer.card(0).deck && offer.card(1).deck && offer.card(2).deck;
  };
  work_until("the titles", [&] { return offer.has_titles(); });
  work_until("the chosen card", [&] { return offer.is_chosen_ready(); });
  work_until("three cards", has_three_cards);
  report("the longest slice so far", longest);
  offer.choose(story_cards::StoryOffer::kEverything);
  work_until("everything, too", [] { return false; });
  report("the longest slice", longest);
  return has_three_cards();
}

struct ListingCost {
  std::uint64_t events = 0;
  std::int64_t microseconds = 0;
};

// Each round changes the leader, so no command can be left out without moving all that follows.
ListingCost time_listing(int rounds) {
  std::string scenario = "seed 611\ntick 40\n";
  for (int round = 1; round <= rounds; ++round) {
    scenario += "put x " + std::to_string(round) +
                "\ntick 32\ncrash leader\ntick 64\nget x\ntick 55\nrestart all\ntick 40\n"
                "partition {n4 n5}\nput y " +
                std::to_string(round) + "\ntick 50\nheal\ntick 60\n";
  }
  const auto run = session::run_scenario_text(scenario, "bench", {});
  if (!run.session) return {};
  const std::int64_t start = cpu_microseconds();
  const auto offer = story_cards::StoryOffer::start(run.session->recording());
  if (!offer) return {};
  (*offer)->go_on();
  (*offer)->choose(story_cards::StoryOffer::kEverything);
  (*offer)->go_on();
  const ListingCost cost{run.session->position().events, cpu_microseconds() - start};
  std::cout << "listing the points of " << cost.events << " events: " << cost.microseconds / 1000
            << " ms\n";
  return cost;
}

bool compare_listings() {
  const ListingCost one = time_listing(1), ten = time_listing(10);
  if (one.events == 0 || ten.events == 0) return false;
  std::cout << "  " << 100 * ten.events / one.events << " % of the events cost "
            << 100 * ten.microseconds / one.microseconds << " % of the time\n";
  return true;
}

}  // namespace

int main() { return time_offer(1) && time_offer(10) && compare_listings() ? 0 : 1; }
