#include "tests/claims/story/card_check.h"

#include <algorithm>
#include <set>

#include "app/teaching/story/document/document.h"
#include "app/teaching/story/points/point_words.h"
#include "tests/claims/story/draft_check.h"
#include "tests/claims/story/outcomes.h"

namespace claims {

using story_cards::StoryCard;
using story_cards::StoryOffer;

bool shows_point(const KnownRun& run, const story::Point& point, bool clearly) {
  return std::ranges::any_of(outcomes_of(run, point.kind), [&](const RunOutcome& one) {
    return (!clearly || (one.clear && has_election_of(run, one, point))) &&
           has_parts_of(one, point) && has_sequels_of(run, one, point);
  });
}

bool shows_cards_point(const KnownRun& run, const StoryCard& card) {
  // A finished search calls a command only "in the draft" after the teacher has dropped another.
  const auto is_overruled = [&card](const story_cards::OfferedCommand& one) {
    return one.use == story_cards::CommandUse::kPutBack ||
           (card.complete && one.use == story_cards::CommandUse::kKept);
  };
  if (std::ranges::none_of(card.commands, is_overruled))
    return std::ranges::all_of(card.points(),
                               [&](const auto& one) { return shows_point(run, one); });
  // A command that the teacher puts back or drops may change all but the kind and the node.
  return std::ranges::equal(card.points(), card.drafted, [&](const auto& one, const auto& now) {
    return one.kind == now.kind && one.node == now.node && shows_point(run, now);
  });
}

bool shows_point_without(const StoryCard& card, const std::vector<std::size_t>& places) {
  const std::vector<session::RecordedCommand>& commands = card.run->main.commands;
  std::set<Event> left_out;
  for (const std::size_t place : places) left_out.insert(commands.at(place).at.events + 1);
  const KnownRun replay(trial::replay_without(*card.run, left_out).recording());
  return replay.commands().size() + left_out.size() == commands.size() &&
         shows_point(replay, *card.point, true);
}

CardJudge::CardJudge() : drafts(story_book()), cards(card_book()) {}

std::string CardJudge::verdict() {
  std::string found;
  for (Tally* book : std::initializer_list<Tally*>{&drafts, &cards}) {
    for (const std::string& claim : book->take_false_claims()) found += "the card: " + claim + "\n";
  }
  return found;
}

void CardJudge::check_point(const StoryCard& card, const KnownRun& run) {
  if (!shows_cards_point(run, card))
    drafts.refute("false: the run has the point and its sequels\n  in: " + card.sentence.english());
  for (const words::Phrase& words :
       {card.title, card.sentence, story::words_of(*card.point).name}) {
    Memory memory{.now = run.end()};
    check_words(drafts, words,
                {&run, {}, session::end_position(run.recording().main), &memory, false, {}}, {});
  }
}

std::string CardJudge::of_titles(const StoryOffer& offer, const KnownRun& original) {
  for (const words::Phrase& words : {offer.introduction(), offer.more_text(), offer.doing()})
    cards.check(words, {.offer = &offer, .original = &original});
  for (std::size_t number = 0; number < offer.points(); ++number) {
    if (offer.card(number).state == StoryCard::State::kWaiting)
      check_point(offer.card(number), original);
  }
  return verdict();
}

// The lesson gives just the card's commands. So no other command can have a slide.
void CardJudge::check_lesson(const CardReading& reading) {
  const StoryCard& card = *reading.card;
  story::Document lesson(card.draft.markdown, "draft.md");
  if (!lesson.problems().empty() || !lesson.played()->session.seek(session::AtEnd{}))
    return cards.refute("the draft does not play");
  std::vector<session::RecordedCommand> given = lesson.played()->session.commands();
  // The lesson may end before commands that change nothing.
  const std::vector<session::RecordedCommand>& all = reading.drafted->commands();
  while (given.size() < all.size() &&
         changes_nothing(*reading.drafted, all[given.size()].at.events + 1))
    given.push_back(all[given.size()]);
  // A message may have another name in the lesson, and a crash may keep its disk.
  const auto is_given = [&](const story_cards::OfferedCommand& listed,
                            const session::RecordedCommand& one) {
    const KnownRun::Given& old = reading.original->given().at(listed.number);
    return listed.line == one.line &&
           (old.line == one.line || old.line == one.line + " lose=disk" ||
            sim::is_one_of<sim::Drop, sim::Deliver, sim::Duplicate, sim::DelayBy>(old.command));
  };
  if (given != all || !std::ranges::equal(card.commands, given, is_given))
    cards.refute("false: the lesson gives the commands that the card lists");
  std::string said = card.draft.markdown;
  for (const words::Phrase& note : card.notes) said += note.english();
  for (const session::Mark& mark : reading.original->recording().main.marks) {
    if (mark.kind != session::MarkKind::kExpectation &&
        said.find(mark.text.substr(1)) == std::string::npos)
      cards.refute("false: a mark stays, or a note names it\n  in: " + mark.text);
  }
}

std::string CardJudge::of_chosen(const StoryOffer& offer, const KnownRun& original, bool stopped) {
  const StoryCard& card = offer.card(offer.chosen());
  if (card.state != StoryCard::State::kWhole) return "no draft: " + card.failure.english() + "\n";
  const KnownRun drafted(*card.run);
  CardReading reading{.offer = &offer,
                      .card = &card,
                      .original = &original,
                      .drafted = &drafted,
                      .stopped = stopped};
  std::vector<words::Phrase> all = card.notes;
  all.insert(all.end(),
             {card.strip_title, card.strip_text, card.slides_text(), card.button_text()});
  if (card.point) {
    check_point(card, drafted);
  } else {
    all.insert(all.end(), {card.title, card.sentence});
  }
  for (const words::Phrase& words : all) cards.check(words, reading);
  std::size_t in_strip = 0;
  for (const story_cards::CommandBox& box : card.strip) {
    reading.box = &box;
    cards.check(story_cards::label_of(box.use), reading);
    cards.check(story_cards::remark_on(box.use), reading);
    in_strip += box.commands.size();
  }
  if (in_strip != original.commands().size()) cards.refute("false: the strip has each command");
  check_lesson(reading);
  const std::string found = verdict();
  return found + false_claims_of(drafts, card.draft, drafted, false);
}

std::string CardJudge::of_click(StoryOffer& offer, const KnownRun& original, std::size_t box) {
  const StoryCard before = offer.card(offer.chosen());
  const story_cards::CommandBox& clicked = before.strip.at(box);
  if (!offer.put_back({clicked.commands.front().number},
                      clicked.use == story_cards::CommandUse::kLeftOut))
    return "the click does nothing\n";
  offer.go_on();
  const StoryCard& card = offer.card(offer.chosen());
  const KnownRun drafted(*card.run);
  if (offer.last_change().empty()) return "nothing says what the click has done\n";
  cards.check(offer.last_change(), {&offer, &card, &original, &drafted, &clicked, &before});
  return offer.was_refused() ? verdict() : of_chosen(offer, original);
}

}  // namespace claims
