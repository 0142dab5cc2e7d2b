// The running check of what clients heard against the search through all of it.
#include <gtest/gtest.h>

#include <algorithm>

#include "app/checking/readers/history_write.h"
#include "app/simulation/checks/history_watch.h"
#include "app/simulation/checks/linearizability.h"
#include "raft/rng.h"

namespace {

using check::Unexplained;
using check::Verdict;
using sim::Outcome;
using sim::RequestView;
using Value = std::optional<std::string>;

struct Kind {
  std::uint64_t keys = 1, clients = 4, events = 40;
  std::uint64_t wrong = 0;    // of a hundred answers so many are made up
  std::uint64_t refused = 4;  // so many are refused, some although they took effect
  bool unique = false;        // every write has a value of its own
};

// A run of clients on one store that makes mistakes now and then. An open request has its end in
// `given_up` if nobody will know of it.
struct WatchedStory {
  std::vector<RequestView> requests;
  std::vector<std::uint64_t> given_up;

  sim::Requests at(std::uint64_t event) const {
    sim::Requests out;
    for (std::size_t i = 0; i < requests.size(); ++i) {
      RequestView request = requests[i];
      if (request.call_event > event) break;
      const bool over = request.outcome == Outcome::kUnknown ? given_up[i] <= event
                                                             : request.return_event <= event;
      if (!over) {
        request.outcome = Outcome::kPending;
        request.return_event = 0;
        request.reason.clear();
        request.has_output = false;
        request.output.reset();
        request.rows.clear();
      }
      out.push_back(request);
    }
    return out;
  }
};

// Lets the request take effect.
void apply(RequestView& request, std::map<std::string, Value>& store) {
  const sim::Request& asked = request.request;
  Value& value = store[asked.key];
  request.has_output = asked.operation != sim::Operation::kPut;
  switch (asked.operation) {
    case sim::Operation::kPut:
      value = asked.value;
      break;
    case sim::Operation::kDelete:
      request.output = value ? "true" : "false";
      value.reset();
      break;
    case sim::Operation::kCas:
      request.output = value == asked.expect ? "true" : "false";
      if (value == asked.expect) value = asked.value;
      break;
    case sim::Operation::kAppend:
      value = value.value_or("") + asked.value;
      request.output = value;
      break;
    case sim::Operation::kScan:
      for (const auto& [key, row] : store) {
        if (row && key >= asked.key && key <= asked.value) request.rows.emplace_back(key, *row);
      }
      break;
    default:
      request.output = value;
  }
}

void lie(RequestView& request, raft::Rng& rng) {
  static const Value kValues[] = {std::nullopt, "a", "b", "aa", "ab"};
  const sim::Operation operation = request.request.operation;
  if (operation == sim::Operation::kScan) {
    if (!request.rows.empty()) request.rows.pop_back();
  } else if (operation == sim::Operation::kCas || operation == sim::Operation::kDelete) {
    request.output = request.output == "true" ? "false" : "true";
  } else if (operation != sim::Operation::kPut) {
    request.output = kValues[rng.below(5)];
  }
}

WatchedStory random_story(const Kind& kind, raft::Rng& rng) {
  constexpr sim::Operation kOperations[] = {sim::Operation::kGet,    sim::Operation::kGet,
                                            sim::Operation::kPut,    sim::Operation::kPut,
                                            sim::Operation::kCas,    sim::Operation::kAppend,
                                            sim::Operation::kDelete, sim::Operation::kScan};
  WatchedStory story;
  std::map<std::string, Value> store;
  std::vector<std::size_t> open(kind.clients, SIZE_MAX);
  std::vector<bool> applied;
  for (std::uint64_t event = 1; event <= kind.events; ++event) {
    std::size_t& mine = open[rng.below(kind.clients)];
    if (mine == SIZE_MAX) {
      mine = story.requests.size();
      RequestView& request = story.requests.emplace_back();
      request.id = mine + 1;
      request.client = static_cast<std::uint64_t>(&mine - open.data()) + 1;
      request.call_event = event;
      request.outcome = Outcome::kUnknown;
      request.request.operation = kOperations[rng.below(8)];
      request.request.key = "k" + std::to_string(rng.below(kind.keys));
      request.request.value = kind.unique         ? "v" + std::to_string(event)
                              : rng.below(2) == 0 ? "a"
                                                  : "b";
      if (request.request.operation == sim::Operation::kScan) request.request.value = "k9";
      if (rng.below(3) > 0) request.request.expect = store[request.request.key];
      story.given_up.push_back(UINT64_MAX);
      applied.push_back(false);
      continue;
    }
    RequestView& request = story.requests[mine];
    if (!applied[mine] && rng.below(2) == 0) {
      apply(request, store);
      applied[mine] = true;
      continue;
    }
    const std::uint64_t fate = rng.below(100);
    if (fate < 6) {
      story.given_up[mine] = event;
      request.output.reset();
      request.rows.clear();
      request.has_output = false;
    } else if (fate < 6 + kind.refused) {
      request.outcome = rng.below(4) == 0 ? Outcome::kDropped : Outcome::kRefused;
      request.reason = rng.below(4) == 0 ? "stale-command" : "not-leader";
    } else {
      if (!applied[mine]) apply(request, store);
      request.outcome = Outcome::kOk;
      if (rng.below(100) < kind.wrong) lie(request, rng);
    }
    if (request.outcome != Outcome::kUnknown) request.return_event = event;
    mine = SIZE_MAX;
  }
  for (RequestView& request : story.requests) {
    if (request.outcome == Outcome::kOk) continue;
    request.has_output = false;
    request.output.reset();
    request.rows.clear();
  }
  return story;
}

// What no order explains, one after the other: each is left out for the next.
std::vector<std::pair<std::uint64_t, std::string>> searched(const sim::Requests& requests) {
  check::History history = check::history_of(requests);
  std::vector<std::pair<std::uint64_t, std::string>> found;
  while (true) {
    const auto report = check::check_linearizability(history);
    EXPECT_NE(report.verdict, Verdict::kUnknown);
    if (report.verdict != Verdict::kNotLinearizable) return found;
    check::Operation& culprit = history.operations[report.operation];
    for (const RequestView& request : requests) {
      if (request.call_event == culprit.call) found.emplace_back(request.id, culprit.key);
    }
    culprit.effect = check::Effect::kUnknown;
    culprit.has_output = false;
  }
}

std::vector<std::pair<std::uint64_t, std::string>> findings_of(const check::HistoryWatch& watch,
                                                               std::uint64_t event) {
  std::vector<Unexplained> now;
  for (const Unexplained& one : watch.unexplained()) {
    if (one.holds_at(event)) now.push_back(one);
  }
  std::sort(now.begin(), now.end(), [](const Unexplained& a, const Unexplained& b) {
    return std::tie(a.returned, a.key) < std::tie(b.returned, b.key);
  });
  std::vector<std::pair<std::uint64_t, std::string>> out;
  for (const Unexplained& one : now) out.emplace_back(one.request, one.key);
  return out;
}

// At every event both say the same, and in the end the watch still knows what held when.
void compare(const Kind& kind, std::uint64_t seed, int rounds, int* broken) {
  raft::Rng rng(seed, 7);
  for (int round = 0; round < rounds; ++round) {
    const WatchedStory story = random_story(kind, rng);
    check::HistoryWatch watch;
    std::vector<std::vector<std::pair<std::uint64_t, std::string>>> then;
    for (std::uint64_t event = 0; event <= kind.events; ++event) {
      const sim::Requests requests = story.at(event);
      while (!watch.follow(requests, event, 1 + rng.below(50))) {
      }
      ASSERT_EQ(watch.upto(), event);
      ASSERT_TRUE(watch.undecided().empty());
      then.push_back(searched(requests));
      ASSERT_EQ(findings_of(watch, event), then.back())
          << "round " << round << ", event " << event << "\n"
          << check::write_history(check::history_of(requests));
    }
    for (std::uint64_t event = 0; event <= kind.events; ++event)
      ASSERT_EQ(findings_of(watch, event), then[event]) << "round " << round << ", event " << event;
    *broken += then.back().empty() ? 0 : 1;
    // All at once comes to the same.
    check::HistoryWatch late;
    ASSERT_TRUE(late.follow(story.at(kind.events), kind.events, UINT64_MAX));
    ASSERT_EQ(findings_of(late, kind.events), then.back()) << "round " << round;
  }
}

TEST(HistoryWatch, SaysWhatTheSearchSaysAtEveryEvent) {
  int broken = 0;
  compare({}, 1, 500, &broken);
  compare({.clients = 6, .wrong = 10}, 2, 500, &broken);
  compare({.keys = 3, .clients = 5, .events = 60, .wrong = 4, .refused = 20}, 3, 250, &broken);
  compare({.clients = 7, .events = 60, .wrong = 3, .unique = true}, 4, 250, &broken);
  EXPECT_GT(broken, 300);
  EXPECT_LT(broken, 1200);
}

// More orders than it can follow: it says so, and blames nobody.
TEST(HistoryWatch, AboveItsBoundItDoesNotGuess) {
  raft::Rng rng(5, 5);
  std::size_t undecided = 0;
  for (int round = 0; round < 5; ++round) {
    const Kind kind{.clients = 60, .events = 1500, .refused = 0, .unique = true};
    const WatchedStory story = random_story(kind, rng);
    check::HistoryWatch watch;
    ASSERT_TRUE(watch.follow(story.at(kind.events), kind.events, UINT64_MAX));
    EXPECT_TRUE(watch.unexplained().empty());
    undecided += watch.undecided().size();
  }
  EXPECT_GT(undecided, 0u);
}

}  // namespace
