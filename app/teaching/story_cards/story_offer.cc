#include "app/teaching/story_cards/story_offer.h"

#include <algorithm>
#include <utility>

#include "app/simulation/session/line.h"
#include "app/simulation/teller/labels.h"
#include "app/support/words/tr.h"
#include "app/teaching/story/points/finding.h"
#include "app/teaching/story_cards/card_work.h"

namespace story_cards {

using words::Phrase;
using words::phrase;

Phrase why_no_story(std::uint64_t events) {
  // Each edit plays the whole run.
  constexpr std::uint64_t kMostEvents = 150'000;
  if (events <= kMostEvents) return {};
  return phrase("A story has at most {1} events, and this run has more. Record a shorter one",
                words::grouped(kMostEvents));
}

struct StoryOffer::State {
  State(session::Recording run, StoryOfferOptions wishes)
      : recording(std::move(run)), options(std::move(wishes)) {}

  CardWork& work(std::size_t number) { return number == kEverything ? everything : *cards[number]; }
  CardWork& chosen_work() { return combined ? *combined : work(chosen); }

  // Returns the cards that shall become whole, the most urgent first.
  std::vector<CardWork*> wanted() {
    std::vector<CardWork*> all{&chosen_work()};
    if (options.only_chosen || stopped) return all;
    for (std::size_t i = 0; i < shown; ++i) {
      if (i != chosen || combined) all.push_back(cards[i].get());
    }
    // A play is one slice, which would hold up the window for a card that nobody has asked for.
    constexpr std::uint64_t kMostEventsUnasked = 15'000;
    const std::uint64_t events = session::end_position(recording.branch(recording.active)).events;
    if (chosen != kEverything && events <= kMostEventsUnasked) all.push_back(&everything);
    return all;
  }

  CardWork* next_work() {
    for (CardWork* one : wanted()) {
      if (!one->is_done()) return one;
    }
    return nullptr;
  }

  void find_titles(const std::function<bool()>& more) {
    const Result<bool> ended = scan->go_on(more);
    if (ended && !*ended) return;
    // After an error, the card for everything meets the same one, and reports it.
    scan_failed = !ended;
    story::FoundPoints found = ended ? scan->points() : story::FoundPoints{};
    if (options.own) {
      constexpr std::size_t kMostInFront = 3;
      found.all.insert(found.all.begin(), *options.own);
      found.in_front = std::min(found.in_front + 1, kMostInFront);
      found.preselected = 0;
    }
    scan.reset();
    for (const story::Point& point : found.all)
      cards.push_back(std::make_unique<CardWork>(whole, options, std::vector{point}));
    shown = shows_all ? cards.size() : found.in_front;
    if (!cards.empty() && !has_chosen) chosen = found.preselected;
    if (stopped) work(chosen).stop_search();
  }

  session::Recording recording;
  StoryOfferOptions options;
  words::Language language = words::language();
  std::unique_ptr<story::PointScan> scan;  // null once the titles are known
  story::WholeRun whole{recording};
  CardWork everything{whole, options, {}};
  std::vector<std::unique_ptr<CardWork>> cards;
  std::vector<std::size_t> added;
  std::unique_ptr<CardWork> combined;  // null unless points are added
  std::size_t shown = 0, chosen = kEverything;
  bool has_chosen = false, shows_all = false, stopped = false, scan_failed = false;
};

Result<std::unique_ptr<StoryOffer>> StoryOffer::start(session::Recording recording,
                                                      StoryOfferOptions options) {
  const sim::Position end = session::Line(recording, recording.active).end();
  if (const Phrase why = why_no_story(end.events); !why.empty())
    return Error{Code::kInvalidArgument, why.text()};
  // No replay may write to the user's database files.
  recording.config.disk_directory.clear();
  auto state = std::make_unique<State>(std::move(recording), std::move(options));
  state->scan = std::make_unique<story::PointScan>(state->recording, end);
  return std::unique_ptr<StoryOffer>(new StoryOffer(std::move(state)));
}

StoryOffer::StoryOffer(std::unique_ptr<State> state) : state_(std::move(state)) {}
StoryOffer::~StoryOffer() = default;

bool StoryOffer::go_on(const std::function<bool()>& more) {
  const words::LanguageScope language(state_->language);
  bool goes_on = true;
  const std::function<bool()> asks = [&] { return goes_on = goes_on && (!more || more()); };
  do {
    if (!has_titles()) {
      state_->find_titles(asks);
    } else if (CardWork* work = state_->next_work()) {
      work->go_on(asks);
    }
  } while (is_busy() && asks());
  return !is_busy();
}

bool StoryOffer::is_busy() const { return !has_titles() || state_->next_work() != nullptr; }

Phrase StoryOffer::doing() const {
  if (!has_titles()) return phrase("Looking for points");
  const CardWork* work = state_->next_work();
  if (work == nullptr) return {};
  return work->is_searching() && work->card().point ? phrase("Replaying with fewer commands")
                                                    : phrase("Drafting the slides");
}

std::uint64_t StoryOffer::permille() const {
  constexpr std::uint64_t kForTitles = 50;
  if (!has_titles()) return state_->scan->permille() * kForTitles / 1000;
  const std::vector<CardWork*> all = state_->wanted();
  std::uint64_t sum = 0;
  for (const CardWork* one : all) sum += one->permille();
  return kForTitles + sum * (1000 - kForTitles) / (1000 * all.size());
}

void StoryOffer::stop() {
  state_->chosen_work().stop_search();
  state_->stopped = true;
}

bool StoryOffer::has_titles() const { return state_->scan == nullptr; }
std::size_t StoryOffer::points() const { return state_->cards.size(); }
std::size_t StoryOffer::shown() const { return state_->shown; }

void StoryOffer::show_all() {
  state_->shows_all = true;
  state_->shown = points();
}

const StoryCard& StoryOffer::card(std::size_t number) const { return state_->work(number).card(); }
std::size_t StoryOffer::chosen() const { return state_->chosen; }

void StoryOffer::choose(std::size_t number) {
  if (number != kEverything && number >= points()) return;
  if (std::exchange(state_->chosen, number) != number) {
    state_->added.clear();
    state_->combined.reset();
  }
  state_->has_chosen = true;
}

void StoryOffer::add(std::size_t number, bool added) {
  State& state = *state_;
  const bool has_it = std::count(state.added.begin(), state.added.end(), number) > 0;
  if (state.chosen == kEverything || number >= points() || number == state.chosen ||
      has_it == added)
    return;
  if (std::erase(state.added, number) == 0) state.added.push_back(number);
  std::vector<story::Point> all{*card(state.chosen).point};
  for (const std::size_t one : state.added) all.push_back(*card(one).point);
  std::vector<std::size_t> back = state.chosen_work().commands_put_back();
  state.combined.reset();
  if (state.added.empty()) return;
  state.combined =
      std::make_unique<CardWork>(state.whole, state.options, std::move(all), std::move(back));
}

const std::vector<std::size_t>& StoryOffer::added() const { return state_->added; }
const StoryCard& StoryOffer::chosen_card() const { return state_->chosen_work().card(); }

bool StoryOffer::is_chosen_ready() const { return state_->chosen_work().is_done(); }

bool StoryOffer::put_back(const std::vector<std::size_t>& commands, bool back) {
  return state_->chosen_work().put_back(commands, back);
}

const Phrase& StoryOffer::last_change() const { return state_->chosen_work().last_change(); }
bool StoryOffer::was_refused() const { return state_->chosen_work().was_refused(); }

Phrase StoryOffer::introduction() const {
  if (!has_titles() || state_->scan_failed) return {};
  if (points() == 0) return phrase("Story finds no point in this run, but it can draft all of it.");
  if (points() == 1) {
    return phrase(
        "Your run makes one point. Choose it, and the draft keeps only the commands that it "
        "needs.");
  }
  return phrase(
      "Your run makes {1} points. Choose one, and the draft keeps only the commands that it needs.",
      points());
}

Phrase StoryOffer::more_text() const {
  const std::size_t more = points() - shown();
  if (more == 0) return {};
  return more == 1 ? phrase("1 more point") : phrase("{1} more points", more);
}

const session::Recording& StoryOffer::original() const { return state_->recording; }

}  // namespace story_cards
