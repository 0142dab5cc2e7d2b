#include "app/teaching/story_cards/offer_words.h"

#include <algorithm>
#include <string_view>

#include "app/simulation/session/line.h"
#include "app/support/characters/shortened.h"
#include "app/support/words/lists.h"
#include "app/teaching/story/points/point_words.h"
#include "app/teaching/story/telling/wording.h"

namespace story_cards {

using words::Phrase;
using words::phrase;

namespace {

// A teacher's text may be long, and have several lines.
Phrase offer_quote(std::string_view text) {
  std::string line = characters::shortened(text, 60);
  std::replace(line.begin(), line.end(), '\n', ' ');
  return Phrase::as_is(line);
}

Phrase enough_words(std::size_t kept, std::size_t all) {
  if (kept == 0) return phrase("This point needs no command");
  if (all == 1) return phrase("Your one command is enough for this point");
  if (kept == all) return phrase("This point keeps all {1} of your commands", all);
  if (kept == 1) return phrase("1 of your {1} commands is enough for this point", all);
  return phrase("{1} of your {2} commands are enough for this point", kept, all);
}

std::vector<story::Span> skipped_by(const story::Draft& draft) {
  std::vector<story::Span> all;
  sim::Position from;
  for (const story::DraftStep& step : draft.steps) {
    if (story::is_before(from, step.shown_from)) {
      if (all.empty() || all.back().to != from) all.push_back({from, from});
      all.back().to = step.shown_from;
    }
    from = step.end;
  }
  return all;
}

Phrase slide_change_words(std::size_t before, std::size_t after) {
  if (after == before) return phrase("The number of slides stays the same.");
  if (after == before + 1) return phrase("That adds one slide.");
  if (after + 1 == before) return phrase("That saves one slide.");
  return after > before ? phrase("That adds {1} slides.", after - before)
                        : phrase("That saves {1} slides.", before - after);
}

}  // namespace

Phrase label_of(CommandUse use) {
  if (use == CommandUse::kNeeded) return phrase("needed");
  if (use == CommandUse::kNeededTogether) return phrase("needed together");
  if (use == CommandUse::kByChance) return phrase("only for timing");
  return use == CommandUse::kKept ? phrase("in the draft") : phrase("Put back");
}

Phrase remark_on(CommandUse use) {
  if (use == CommandUse::kPutBack) return phrase("you put it back");
  return use == CommandUse::kByChance ? label_of(use) : Phrase();
}

Phrase StoryCard::slides_text() const {
  return state == State::kWhole ? phrase("{1} slides", slides) : Phrase();
}

Phrase StoryCard::button_text() const {
  return state == State::kWhole ? phrase("Draft {1} slides", slides) : phrase("Draft the slides");
}

std::vector<story::Point> StoryCard::points() const {
  std::vector<story::Point> all = added;
  if (point) all.insert(all.begin(), *point);
  return all;
}

void name_card(StoryCard& card) {
  if (!card.point) {
    card.title = phrase("Everything, in order");
    card.sentence = phrase("Your run, without choosing a point.");
    return;
  }
  card.title = story::words_of(*card.point).title;
  for (const story::Point& point : card.added)
    card.title = phrase("{1} + {2}", card.title, story::words_of(point).title);
  card.sentence = sentences_of(card.points());
}

Phrase sentences_of(const std::vector<story::Point>& points) {
  Phrase all;
  for (const story::Point& point : points) all = story::then(all, story::words_of(point).sentence);
  return all;
}

void word_everything(StoryCard& card, std::size_t all) {
  const std::vector<story::Span> skipped = skipped_by(card.draft);
  if (skipped.empty() && card.commands.size() < all) {
    card.sentence = phrase("Your run without the commands that you have left out.");
    return;
  }
  if (skipped.empty()) {
    card.sentence = all < 2 ? phrase("The whole run, as you played it.")
                            : phrase("All {1} commands, as you gave them.", all);
    return;
  }
  const session::Line run(*card.run, card.run->active);
  std::size_t shown = 0;
  for (std::size_t i = 0; i < run.commands(); ++i) {
    const auto skips_it = [at = run.command(i).at](const story::Span& span) {
      return span.from.events <= at.events && at.events < span.to.events;
    };
    shown += std::none_of(skipped.begin(), skipped.end(), skips_it) ? 1 : 0;
  }
  card.sentence = phrase(
      "The run is too long for one deck. The slides show {1} of your {2} commands.", shown, all);
  card.strip_title = phrase("The slides show a part of your run");
  for (const story::Span& span : skipped) {
    card.notes.push_back(phrase("The slides leave out the ticks {1} to {2}.",
                                span.from.at.millis / 1000, span.to.at.millis / 1000));
  }
}

Phrase own_core_words() {
  return phrase("The recording has your core's answers only for this run, so all commands stay.");
}

void word_whole_strip(StoryCard& card, bool stopped) {
  card.strip_title = card.point ? phrase("The draft keeps all your commands")
                                : phrase("The draft plays your whole run");
  if (card.run->config.program != nullptr) {
    card.notes = {own_core_words()};
    return;
  }
  if (!card.point) {
    card.strip_text = phrase("Click a command to leave it out.");
    card.notes.clear();
    return;
  }
  card.notes = {stopped ? phrase("The search stopped early, so fewer commands may be enough.")
                        : phrase("A replay did not show this point, so no command is left out.")};
}

void word_short_strip(StoryCard& card, const session::Recording& original,
                      const std::vector<story::LostMark>& lost) {
  const session::Line line(original, original.active);
  std::size_t enough = 0;
  for (const OfferedCommand& one : card.commands) enough += one.use == CommandUse::kPutBack ? 0 : 1;
  card.strip_title = card.added.empty()
                         ? enough_words(enough, line.commands())
                         : phrase("For these {3} points, the draft keeps {1} of your {2} commands",
                                  card.commands.size(), line.commands(), card.added.size() + 1);
  card.strip_text = {};
  if (card.commands.size() < line.commands())
    card.strip_text = phrase("The dashed ones are left out: a replay without them still shows it.");
  if (!card.point) {
    card.strip_title = phrase("The draft replays your run without the dashed commands");
    card.strip_text = phrase("What follows them may go differently.");
  }
  card.notes.clear();
  if (card.point && !card.complete)
    card.notes.push_back(phrase("The search stopped early, so fewer commands may be enough."));
  for (const story::LostMark& one : lost) {
    const Phrase text = offer_quote(one.mark.text);
    const Phrase command = offer_quote(line.command(one.command).line);
    card.notes.push_back(one.mark.kind == session::MarkKind::kNote
                             ? phrase("The caption “{1}” is left out with “{2}”.", text, command)
                             : phrase("The bookmark “{1}” is left out with “{2}”.", text, command));
  }
  if (card.run->config.seed != original.config.seed) {
    card.notes.push_back(
        phrase("The draft uses seed {1}, because leaving out commands changes the timing.",
               card.run->config.seed));
  }
  if (card.depends_on_timing)
    card.notes.push_back(phrase("This point also depends on timing: not every seed shows it."));
}

Phrase outdated_marks_words(const session::Recording& run, sim::Instant dropped) {
  const auto follows = [dropped](const session::Mark& mark) {
    return mark.kind != session::MarkKind::kExpectation && mark.at.at >= dropped;
  };
  if (std::none_of(run.main.marks.begin(), run.main.marks.end(), follows)) return {};
  return phrase("Check your captions and bookmarks from tick {1} on: they may no longer fit.",
                dropped.millis / 1000);
}

Phrase kept_disk_words(const OfferedCommand& crash) {
  return phrase("The draft plays “{1}”, because the point does not need the lost disk.",
                crash.line);
}

Phrase listed_commands(const std::vector<OfferedCommand>& commands) {
  Phrase list;
  for (const OfferedCommand& one : commands) list = words::with_item(list, offer_quote(one.line));
  return list;
}

Phrase change_words(const Phrase& commands, bool back, const StoryCard& before,
                    const StoryCard& after) {
  Phrase rest = slide_change_words(before.slides, after.slides);
  if (after.point && before.sentence == after.sentence) {
    return back ? phrase("With {1} back, the point stays the same. {2}", commands, rest)
                : phrase("Without {1}, the point stays the same. {2}", commands, rest);
  }
  if (after.point) rest = story::then(after.sentence, rest);
  return back ? phrase("With {1} back, the run changes. {2}", commands, rest)
              : phrase("Without {1}, the run changes. {2}", commands, rest);
}

Phrase refusal_words(const Phrase& commands, bool back, const std::string& impossible) {
  if (impossible.empty()) {
    return back ? phrase("With {1} back, the point disappears. So that stays left out.", commands)
                : phrase("Without {1}, the point disappears. So that stays in.", commands);
  }
  const Phrase failed = offer_quote(impossible);
  return back ? phrase("With {1} back, the replay fails at “{2}”. So that stays left out.",
                       commands, failed)
              : phrase("Without {1}, the replay fails at “{2}”. So that stays in.", commands,
                       failed);
}

Phrase no_draft_words(const Error& error) {
  return phrase("There is no draft: {1}", Phrase::of_key(error.message));
}

}  // namespace story_cards
