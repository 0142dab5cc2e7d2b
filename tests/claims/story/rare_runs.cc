#include "tests/claims/story/rare_runs.h"

#include <array>
#include <map>
#include <optional>
#include <sstream>

#include "app/simulation/scenario/parser.h"
#include "app/simulation/session/bookmark_name.h"
#include "app/simulation/session/session.h"
#include "raft/rng.h"

namespace claims {
namespace {

// A and B stand for any nodes, L for the leader and M for a message. A `;` parts the lines.
constexpr std::array kRareDeeds = {
    "clock A 1/2",
    "clock A 1/1",
    "crash A at=before-sync;put x 71",
    "crash A at=after-sync;put x 72",
    "crash A at=mid-apply;put x 73",
    "crash A at=snapshot-chunk:1",
    "crash A at=io:2;put y 74",
    "put x 75;tick 0.6;sync L",
    "disk A full-at 90000",
    "disk A sync-error",
    "disk A read-error",
    "disk A misdirect",
    "disk A lie",
    "disk A rot kv x",
    "disk A ok",
    "hold A->B;tick 2;release A->B",
    "deliver M",
    "delay M 1",
    "dup M",
    "drop M",
    "link *->A loss=1/3",
    "clients 1",
    "clients 0",
    "mistake vote-twice on",
    "mistake vote-twice on A",
    "mistake vote-twice off",
    "set pre-vote on",
    "set A heartbeat-tick 2",
    "links only A-B",
    "cut A B;tick 3;mend A B",
    "partition {A}",
    "partition {n1} {n2} {n3}",
    "partition {n1 n2 n3}",
    "forget-leader A",
    "compact A",
    "transfer A",
    "crash A lose=disk;restart A",
    "put x 1;put x 1",
    "scan a z read=local via A",
    "put x 76;tick 4;cut L *;tick 30;put x 77;tick 30;get x "
    "read=local via A;get x read=local via B",
    "cut L *;put x 78;tick 55;heal",
    "cut L *;put x 79 via L;tick 220",
    "cut L *;put x 80;tick 25;cut L *;tick 45;heal",
    "put x 81;tick 1.2;crash L;tick 25",
    "cut L *;put x 82;tick 2;campaign A;tick 4;heal",
    "mistake vote-twice on;cut A B;campaign A;campaign B;tick 3",
    "put x 84;tick 5;partition {L A};put x 85;tick 50;heal",
    "mistake no-dedupe on;cut L->c1;append x 86;tick 25;heal;tick 25;get x",
    "set A sync-latency 3",
    "disk A rot log 1",
    "disk A rot vote",
    "cut A *;put x 83;tick 25;get x;tick 6;get x read=local via A"};

class Player {
 public:
  Player(const Run& run, std::uint64_t seed)
      : rng_(seed, kStream), text_(run.scenario), run_(*session::Session::replay(run.recording)) {}

  // Returns nothing if a trap has not sprung in time, which ends a run with an error.
  std::optional<Run> go_on() {
    for (std::uint64_t deeds = rng_.between(1, 3); deeds > 0; --deeds) {
      // Between two bookmarks, even a mere setting is the title of a step.
      const bool marked = rng_.chance(1, 2);
      if (marked) mark();
      const std::string one = any_node(), other = any_node();
      std::istringstream lines(kRareDeeds[rng_.below(kRareDeeds.size())]);
      for (std::string line; std::getline(lines, line, ';');) type(filled(line, one, other));
      if (marked) mark();
      type("tick " + std::to_string(rng_.between(1, 12)));
    }
    if (failed_) return std::nullopt;
    return Run{text_, run_.recording()};
  }

 private:
  static constexpr std::uint64_t kStream = 0x57A1;

  static std::string name(raft::NodeId id) { return "n" + std::to_string(id.value); }
  std::string any_node() {
    return name(run_.view().nodes[rng_.below(run_.view().nodes.size())].id);
  }

  std::string filled(const std::string& line, const std::string& one, const std::string& other) {
    const sim::ClusterView& view = run_.view();
    const std::map<char, std::string> values = {
        {'A', one},
        {'B', other},
        {'L', view.leader == raft::kNoNode ? one : name(view.leader)},
        {'M', "m" + std::to_string(view.messages.empty() ? 1 : view.messages.back().id)}};
    std::string text;
    for (const char c : line) text += values.contains(c) ? values.at(c) : std::string(1, c);
    return text;
  }

  // A line that the cluster refuses is left out.
  void type(const std::string& line) {
    const Result<scenario::Statement> statement = scenario::parse_statement(line);
    const bool done = statement && run_.execute(*statement);
    if (done) text_ += line + "\n";
    failed_ = failed_ || (!done && line.starts_with("tick "));
  }
  void mark() { type("bookmark \"" + session::bookmark_name(run_.position().at) + "\""); }

  raft::Rng rng_;
  std::string text_;
  session::Session run_;
  bool failed_ = false;
};

Run with_bookmarks(const Run& run, std::uint64_t seed) {
  raft::Rng rng(seed, 0x57A2);
  std::istringstream lines(run.scenario);
  std::string text;
  for (std::string line; std::getline(lines, line);) {
    text += line + "\n";
    if (line.starts_with("tick ") && rng.chance(1, 4)) text += "bookmark \"\"\n";
  }
  return run_of_text(text);
}

}  // namespace

Run story_run_of_seed(std::uint64_t seed) {
  Run run = run_of_seed(seed);
  if (seed % 3 == 1) return Player(run, seed).go_on().value_or(run);
  return seed % 3 == 2 ? with_bookmarks(run, seed) : run;
}

}  // namespace claims
