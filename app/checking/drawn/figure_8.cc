#include "app/checking/drawn/figure_8.h"

#include <algorithm>
#include <array>

namespace drawn {
namespace {

constexpr std::size_t kServers = 5;

struct Part {
  std::uint8_t term, leader, appends;
  std::array<bool, kServers> votes;           // without the leader's own
  std::array<std::uint8_t, kServers> copied;  // the length of each log that the leader sends
};
constexpr std::array<Part, 6> kParts = {{
    {1, 0, 1, {false, true, true, false, false}, {0, 1, 1, 1, 1}},
    {2, 0, 1, {false, true, true, false, false}, {0, 2, 0, 0, 0}},  // (a)
    {3, 4, 1, {false, false, true, true, false}, {0, 0, 0, 0, 0}},  // (b)
    {4, 0, 1, {false, true, true, false, false}, {0, 0, 2, 0, 0}},  // (c)
    {5, 4, 0, {false, true, true, true, false}, {2, 2, 2, 2, 0}},   // (d)
    {4, 0, 1, {false, true, true, false, false}, {0, 3, 3, 0, 0}},  // (e), in place of (c)
}};

Reign reign_of(const Part& part) {
  Reign reign{{part.term}, part.leader, {}, part.appends};
  for (std::size_t place = 0; place < kServers; ++place) {
    if (part.votes[place]) reign.voters.push_back(place);
    if (part.copied[place] != 0) reign.copies.push_back({place, part.copied[place]});
  }
  return reign;
}

}  // namespace

std::optional<Reigns> story_of_figure_8(const Drawing& drawing) {
  if (drawing.size() != kServers) return std::nullopt;
  Reigns story;
  for (const Part& part : kParts) {
    story.resize(part.term - 1U);
    story.push_back(reign_of(part));
    Drawing state(kServers);
    for (const Reign& reign : story) play(reign, state);
    const auto agrees = [&part](const Node& told, const Node& node) {
      return told.log == node.log && node.term.value == part.term;
    };
    if (part.term > 1 && std::equal(state.begin(), state.end(), drawing.begin(), agrees))
      return story;
  }
  return std::nullopt;
}

}  // namespace drawn
