// The votes, the room's code and the games, as words of the class picture.
#include <algorithm>

#include "app/addons/room/wall/wall.h"
#include "app/presenting/board.h"
#include "app/support/words/tr.h"

namespace wall {
namespace {

using picture::Option;
using presenting::set_shares;
using words::tr;

void add_votes(picture::Words& shown, const Voters& voters, bool decided) {
  const bool by_hands = set_shares(shown.options, voters.hands, &Option::share);
  shown.tallied = by_hands || voters.host != nullptr;
  const host::Poll* poll = voters.host == nullptr ? nullptr : voters.host->polls().shown();
  if (poll == nullptr || shown.options.empty()) return;
  if (decided && !by_hands) {
    const bool twice = set_shares(shown.options, poll->second, &Option::share);
    set_shares(shown.options, poll->first, twice ? &Option::earlier_share : &Option::share);
  }
  const room::Report* report = voters.host->report();
  if (decided || report == nullptr) return;
  const std::uint64_t votes = poll->votes_now();
  shown.corner = tr("{1} of {2} have voted", votes, std::max(votes, report->phones));
  if (poll->question.second) shown.text = {{{tr("Talk it over, then vote again."), true}}};
}

picture::Words gremlin_words(const host::Game& game) {
  const std::string seconds = std::to_string(game.seconds_left());
  return {
      .headline = tr(game.time_is_up() ? "Time is up" : "Break one thing") +
                  (seconds.size() < 2 ? " · 0:0" : " · 0:") + seconds,
      .alarmed = game.writes().lost() > 0,
      .text = {
          {{tr(
              game.time_is_up()
                  ? "Everything is repaired. Were the committed writes kept?"
                  : "Each phone may crash one node or cut one link. A fault lasts five seconds.")}},
          {{tr("Nodes crashed: {1}", game.crashes()) + " · " + tr("Links cut: {1}", game.cuts()) +
            " · " + tr("Writes committed: {1}", game.writes().committed()) + " · "},
           {game.loss_words(), true}}}};
}

void add_game(presenting::Sight& sight, const host::Host& host) {
  // Counts would take the place of the words, and the highlight belongs to the old headline.
  sight.content.counts.clear();
  sight.content.highlights.clear();
  if (host.plays(room::GameKind::kGremlins)) {
    sight.words = gremlin_words(*host.game());
  } else if (host.steered()) {
    sight.words.text = {{{tr("One of you steers the cluster"), true}},
                        {{tr("Everybody else: say what you think will happen next.")}}};
  } else {
    sight.words = {.headline = tr("Who wants to steer?"),
                   .text = {{{tr("The first phone that takes over gets the cluster.")}}}};
  }
}

}  // namespace

void add_room(presenting::Sight& sight, const Voters& voters, bool decided) {
  if (voters.host != nullptr && voters.host->game() != nullptr) add_game(sight, *voters.host);
  add_votes(sight.words, voters, decided);
  if (const room::Report* report = voters.host == nullptr ? nullptr : voters.host->report())
    sight.words.corner +=
        (sight.words.corner.empty() ? "" : " · ") + to_type(report->address) + " · " + report->code;
}

presenting::Sight preview(presenting::Sight sight, const Voters& voters, bool answers) {
  if (answers) add_votes(sight.words, voters, true);
  sight.words.tallied = sight.words.tallied || voters.host != nullptr;
  return sight;
}

}  // namespace wall
