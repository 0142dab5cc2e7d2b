// Adds slips to a tidy run of each kind of point, and judges what Story offers and drafts.
#include "tests/claims/story/slips.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cstdlib>
#include <iostream>
#include <map>
#include <set>
#include <sstream>

#include "tests/claims/story/card_check.h"
#include "tests/claims/story/outcomes.h"
#include "tests/claims/untidy.h"

namespace claims {
namespace {

using story_cards::CommandUse;
using story_cards::StoryCard;
using story_cards::StoryOffer;

struct TidyCase {
  std::string_view name;
  story::PointKind kind;
};

// Each kind has a run of its own name, so a new kind fails here until it has one.
std::vector<TidyCase> tidy_cases() {
  using enum story::PointKind;
  std::vector<TidyCase> all = {{"deposed-leaders", kDisruption},
                               {"returning-node", kDisruption},
                               {"no-leader", kNoMajority},
                               {"no-replies", kNoMajority}};
  for (int number = 0; number <= static_cast<int>(kViolation); ++number) {
    const auto kind = static_cast<story::PointKind>(number);
    if (kind != kDisruption) all.push_back({story::point_kind_name(kind), kind});
  }
  return all;
}

// No card is shortened yet.
std::unique_ptr<StoryOffer> offer_with_titles(const session::Recording& run) {
  std::unique_ptr<StoryOffer> offer = *StoryOffer::start(run, {.only_chosen = true});
  while (!offer->has_titles()) offer->go_on([] { return false; });
  return offer;
}

RunOutcomes clear_outcomes(const KnownRun& run, story::PointKind kind) {
  RunOutcomes all = outcomes_of(run, kind);
  std::erase_if(all, [](const RunOutcome& one) { return !one.clear; });
  return all;
}

std::optional<std::size_t> card_for(const StoryOffer& offer, story::PointKind kind,
                                    const RunOutcomes& outcomes) {
  for (std::size_t number = 0; number < offer.points(); ++number) {
    const story::Point& point = *offer.card(number).point;
    if (point.kind == kind && std::ranges::any_of(outcomes, [&](const RunOutcome& one) {
          return has_parts_of(one, point);
        }))
      return number;
  }
  return std::nullopt;
}

std::string offered_sentences(const StoryOffer& offer) {
  std::string all;
  for (std::size_t number = 0; number < offer.points(); ++number)
    all += "  offered: " + offer.card(number).sentence.english() + "\n";
  return all;
}

std::string commands_on(const StoryCard& card) {
  std::string all = "  card: " + card.sentence.english();
  for (const story_cards::OfferedCommand& one : card.commands) all += " | " + one.line;
  return all + "\n";
}

// Puts back the first command that is left out, and leaves it out again. Then it tries to leave out
// a needed one.
std::string false_claims_of_clicks(CardJudge& judge, StoryOffer& offer, const KnownRun& original) {
  std::string found;
  for (const CommandUse use : {CommandUse::kLeftOut, CommandUse::kPutBack, CommandUse::kNeeded}) {
    const std::vector<story_cards::CommandBox>& strip = offer.card(offer.chosen()).strip;
    const auto box = std::ranges::find(strip, use, &story_cards::CommandBox::use);
    if (box != strip.end())
      found += judge.of_click(offer, original, static_cast<std::size_t>(box - strip.begin()));
  }
  return found;
}

// False if the draft skips the time in which this command of the card is given.
bool has_slide(const StoryCard& card, std::size_t place) {
  const Event event = card.run->main.commands.at(place).at.events + 1;
  const auto step = std::ranges::find_if(
      card.draft.steps, [&](const story::DraftStep& one) { return one.end.events >= event; });
  return step != card.draft.steps.end() && step->shown_from.events < event;
}

class SlipJudge {
 public:
  // Makes one draft. If the slips spoil the outcome, it draws other ones.
  void play(const TidyCase& tidy, std::uint64_t seed) {
    constexpr std::uint64_t kMostDraws = 20, kSeedsApart = 100'000;
    if (!meant_.contains(tidy.name))
      meant_[tidy.name] = clear_outcomes(KnownRun(tidy_run(tidy.name).recording), tidy.kind);
    ASSERT_FALSE(meant_.at(tidy.name).empty()) << tidy.name;
    const RunOutcome& meant = meant_.at(tidy.name).back();
    for (std::uint64_t draw = 0; draw < kMostDraws; ++draw, ++spoiled) {
      const SlippedRun run = slipped_run(tidy.name, seed + draw * kSeedsApart);
      const KnownRun known(run.recording);
      RunOutcomes still = clear_outcomes(known, tidy.kind);
      std::erase_if(still, [&](const RunOutcome& one) {
        return one.node != run.node_for(meant.node) ||
               !std::ranges::includes(one.writes, meant.writes);
      });
      if (still.empty()) continue;
      keep_scenario(run, seed);
      const std::string found = faults_of_offer(run, known, tidy.kind, still, seed % 7 == 0);
      EXPECT_TRUE(found.empty()) << tidy.name << ", seed " << seed << "\n"
                                 << found << "\n"
                                 << run.scenario;
      return;
    }
    ADD_FAILURE() << "slips always spoil " << tidy.name << ", seed " << seed;
  }

  CardJudge judge;
  std::map<std::string_view, std::size_t> made, needed;  // drafts, by slip
  std::size_t drafts = 0, spoiled = 0, in_front = 0, as_meant = 0, without_slips = 0;

 private:
  std::string faults_of_offer(const SlippedRun& run, const KnownRun& known, story::PointKind kind,
                              const RunOutcomes& outcomes, bool clicks) {
    const std::unique_ptr<StoryOffer> offer = offer_with_titles(run.recording);
    std::string found = judge.of_titles(*offer, known);
    std::optional<std::size_t> number = card_for(*offer, kind, outcomes);
    as_meant += number ? 1U : 0U;
    // A point is listed once, and a slip may have made it a second time.
    if (!number) number = card_for(*offer, kind, outcomes_of(known, kind));
    if (!number) return found + "false: the point is offered\n" + offered_sentences(*offer);
    offer->choose(*number);
    offer->go_on();
    ++drafts;
    in_front += *number < offer->shown() ? 1U : 0U;
    for (const std::string_view slip : run.slips) ++made[slip];
    found += judge.of_chosen(*offer, known);
    found += needless_slips(run, offer->card(*number));
    if (clicks) found += false_claims_of_clicks(judge, *offer, known);
    if (offer->original() != run.recording) found += "the original run has changed\n";
    return found.empty() ? found : found + commands_on(offer->card(*number));
  }

  // Replays the draft without all of its slips, without each one, and without each pair.
  std::string needless_slips(const SlippedRun& run, StoryCard card) {
    // A smoother election is no reason to show a slip.
    card.point->won_at_once = card.point->won_by_command = false;
    std::vector<std::size_t> places;
    std::set<std::string_view> names;
    for (std::size_t place = 0; place < card.commands.size(); ++place) {
      const auto slip = run.slip_at.find(card.commands[place].at.events);
      if (slip == run.slip_at.end() || !has_slide(card, place)) continue;
      places.push_back(place);
      names.insert(slip->second);
    }
    for (const std::string_view name : names) ++needed[name];
    without_slips += places.empty() ? 1U : 0U;
    if (!places.empty() && std::getenv("RAFTARIUM_PRINT") != nullptr)
      std::cout << "keeps " << *names.begin() << ", seed " << run.recording.config.seed
                << commands_on(card);
    std::set<std::vector<std::size_t>> trials;
    for (const std::size_t one : places) {
      trials.insert(places);
      for (const std::size_t other : places)
        trials.insert(one < other ? std::vector{one, other} : std::vector{one});
    }
    for (const std::vector<std::size_t>& left_out : trials) {
      if (shows_point_without(card, left_out))
        return "false: the point needs each slip in its draft\n  in: " +
               card.commands[left_out.front()].line + "\n";
    }
    return "";
  }

  std::map<std::string_view, RunOutcomes> meant_;
};

TEST(PointClaims, EachTemplateOfTheStartHasAClaim) {
  const CardBook book = card_book();
  std::set<std::string> told = templates_in({"app/teaching/story_cards"});
  told.insert("{1} {2}");
  EXPECT_EQ(book.unclaimed(told), "");
  EXPECT_EQ(book.outdated(told), "");
}

TEST(PointClaims, ARunWithoutCommandsHasNoClearOutcome) {
  const KnownRun idle(run_of_text("seed 14\ntick 60\n").recording);
  for (const TidyCase& tidy : tidy_cases())
    EXPECT_EQ(clear_outcomes(idle, tidy.kind).size(), 0U) << tidy.name;
}

TEST(PointClaims, EachTidyRunHasACardForItsPoint) {
  CardJudge judge;
  for (const TidyCase& tidy : tidy_cases()) {
    const KnownRun run(tidy_run(tidy.name).recording);
    const std::unique_ptr<StoryOffer> offer = offer_with_titles(run.recording());
    std::string found = judge.of_titles(*offer, run);
    const auto number = card_for(*offer, tidy.kind, clear_outcomes(run, tidy.kind));
    if (number && *number < offer->shown()) {
      offer->choose(*number);
      offer->go_on();
      found += judge.of_chosen(*offer, run);
    } else {
      found += "false: the point has one of the first cards\n" + offered_sentences(*offer);
    }
    EXPECT_TRUE(found.empty()) << tidy.name << "\n"
                               << found << commands_on(offer->card(offer->chosen()));
  }
}

// Each seed makes one draft, and consecutive seeds take the tidy runs in turn.
TEST(PointClaims, SlipsHideNoPointAndGetNoSlide) {
  const std::vector<TidyCase> cases = tidy_cases();
  const std::vector<std::uint64_t> seeds = seeds_to_play(2 * cases.size());
  SlipJudge slips;
  for (const std::uint64_t seed : seeds) slips.play(cases[seed % cases.size()], seed);
  EXPECT_EQ(slips.drafts, seeds.size());
  std::cout << slips.drafts << " drafts: " << slips.in_front << " among the first cards, "
            << slips.as_meant << " about the time that was meant, " << slips.without_slips
            << " without any slip. Slips spoiled " << slips.spoiled << " other runs.\n";
  if (seeds.size() < 2 * cases.size()) return;
  for (const std::string_view slip : slip_names()) {
    std::cout << slip << ": in " << slips.made[slip] << " runs, needed in " << slips.needed[slip]
              << "\n";
    EXPECT_GT(slips.made[slip], slips.needed[slip]) << slip;
  }
  // A point could be defined so narrowly that it needs every slip, or be hidden among many.
  EXPECT_GE(10 * slips.without_slips, 8 * slips.drafts);
  EXPECT_GE(10 * slips.in_front, 9 * slips.drafts);
  EXPECT_GE(10 * slips.as_meant, 9 * slips.drafts);
  slips.judge.cards.print_reach();
}

TEST(PointClaims, ACommandThatChangesNothingHasNoSlideInTheWholeRun) {
  const auto titles = [](const session::Recording& run) {
    const story::Draft draft = *story::draft_with_steps(run, {});
    std::string all;
    for (const story::DraftStep& step : draft.steps) all += step.title.english() + "\n";
    return all;
  };
  const std::vector<TidyCase> cases = tidy_cases();
  std::size_t tried = 0;
  for (const std::uint64_t seed : seeds_to_play(cases.size())) {
    const SlippedRun run = slipped_run(cases[seed % cases.size()].name, seed);
    std::istringstream lines(run.scenario);
    std::string without;
    for (std::string line; std::getline(lines, line);) {
      if (line.starts_with("tick") || !line.ends_with("changes nothing")) without += line + "\n";
    }
    if (without == run.scenario) continue;
    ++tried;
    EXPECT_EQ(titles(run.recording), titles(run_of_text(without).recording)) << run.scenario;
  }
  EXPECT_GT(tried, 0U);
}

// These runs also have holds, lossy links, bad disks and mistakes.
TEST(PointClaims, HoldWithEveryKindOfFault) {
  CardJudge judge;
  for (const std::uint64_t seed : seeds_to_play(untidy_plots().size())) {
    const UntidyRun run = untidy_run(seed);
    keep_scenario(run, seed);
    const KnownRun known(run.recording);
    const std::unique_ptr<StoryOffer> offer = offer_with_titles(run.recording);
    std::string found = judge.of_titles(*offer, known);
    const bool stops = seed % 10 == 0;
    if (stops) offer->stop();
    if (seed % 10 == 5) offer->choose(StoryOffer::kEverything);
    offer->go_on();
    found += judge.of_chosen(*offer, known, stops);
    EXPECT_TRUE(found.empty()) << "untidy seed " << seed << "\n"
                               << found << commands_on(offer->card(offer->chosen())) << "\n"
                               << run.scenario;
  }
}

}  // namespace
}  // namespace claims
