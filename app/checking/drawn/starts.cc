#include "app/checking/drawn/starts.h"

#include <algorithm>
#include <array>

#include "app/checking/drawn/fates.h"
#include "app/checking/drawn/reign.h"
#include "app/simulation/cluster/view.h"
#include "app/support/words/tr.h"
#include "raft/rng.h"

namespace drawn {
namespace {

struct Figure {
  std::string_view name;
  std::string_view logs;  // a digit for each entry, and a blank between two logs
};
constexpr std::array<Figure, 7> kFigures = {{
    {"6", "11123333 11123 11123333 11 1112333"},
    {"7", "1114455666 111445566 1114 11144556666 111445566677 1114444 11122233333"},
    {"8a", "12 12 1 1 1"},
    {"8b", "12 12 1 1 13"},
    {"8c", "124 12 12 1 13"},
    {"8d", "13 13 13 13 13"},
    {"8e", "124 124 124 1 13"},
}};

Reign random_reign(raft::Rng& rng, const Drawing& state) {
  const auto below = [&rng](std::size_t count) {
    return static_cast<std::size_t>(rng.below(count));
  };
  const Places winners = electable(state);
  Reign reign{{highest_term(state).value + 1}, winners[below(winners.size())]};
  reign.voters = ballot_of(state, reign.leader).voters;
  std::erase(reign.voters, reign.leader);
  reign.appends = 1 + below(2);
  const Log& log = state[reign.leader].log;
  for (std::size_t place = 0; place < state.size(); ++place) {
    if (place == reign.leader || !rng.chance(2, 5)) continue;
    // A follower takes at least one entry that it lacks.
    const std::size_t common = common_length(state[place].log, log);
    const std::size_t lacks = log.size() + reign.appends - common;
    reign.copies.push_back({place, common + lacks - below(std::min<std::size_t>(lacks, 3))});
  }
  return reign;
}

}  // namespace

std::vector<std::string_view> figure_names() {
  std::vector<std::string_view> names;
  for (const Figure& one : kFigures) names.push_back(one.name);
  return names;
}

Drawing figure(std::string_view name) {
  const auto* const found = std::find_if(kFigures.begin(), kFigures.end(),
                                         [name](const Figure& one) { return one.name == name; });
  std::vector<Log> logs(1);
  for (const char digit : found->logs) {
    if (digit == ' ') {
      logs.emplace_back();
    } else {
      logs.back().push_back({static_cast<std::uint64_t>(digit - '0')});
    }
  }
  if (name != "8d") return all_terms_open(with_logs(logs));
  // Only here does the leader leave no entry, so the logs do not show its term.
  Drawing drawing = with_logs(logs);
  for (Node& node : drawing) node.term = {5};
  for (std::size_t place = 1; place < drawing.size(); ++place) drawing[place].vote = id_of(4);
  return drawing;
}

Drawing random_drawing(std::uint64_t seed, std::size_t nodes) {
  raft::Rng rng(seed, nodes);
  Drawing state(nodes);
  for (std::uint64_t left = 4 + rng.below(3); left > 0; --left)
    play(random_reign(rng, state), state);
  std::vector<Log> logs;
  for (Node& node : state) logs.push_back(std::move(node.log));
  return all_terms_open(with_logs(logs));
}

Result<Drawing> drawing_of_moment(const sim::ClusterView& view) {
  using words::tr;
  std::optional<Drawing> drawing = drawing_of(view);
  if (!drawing || drawing->empty() || drawing->size() > sim::kMaxNodes) {
    return Error{Code::kUnavailable,
                 tr("This moment cannot be drawn: a log is unknown or damaged, or the members have "
                    "changed")};
  }
  for (std::size_t place = 0; place < drawing->size(); ++place) {
    Node& node = (*drawing)[place];
    if (node.log.size() > sim::kMostBootEntries || node.term.value > sim::kHighestBootTerm) {
      return Error{Code::kUnavailable,
                   tr("This moment cannot be drawn: a drawing has up to {1} entries, and terms up "
                      "to {2}",
                      sim::kMostBootEntries, sim::kHighestBootTerm)};
    }
    const sim::NodeState state = view.nodes[place].state;
    node.down = state == sim::NodeState::kDown || state == sim::NodeState::kHalted;
  }
  return *std::move(drawing);
}

}  // namespace drawn
