// The claims of Story's start: its heading, the strip of commands, the notes, and Put back.
#include <algorithm>
#include <set>

#include "app/teaching/story/document/document.h"
#include "tests/claims/story/card_check.h"

namespace claims {
namespace {

using story_cards::CommandUse;
using story_cards::StoryCard;

// Returns where the card lists the commands of the box.
std::vector<std::size_t> places_of_box(const CardReading& r) {
  std::vector<std::size_t> places;
  for (std::size_t place = 0; place < r.card->commands.size(); ++place) {
    if (std::ranges::count(r.box->commands, r.card->commands[place].number,
                           &story_cards::OfferedCommand::number) > 0)
      places.push_back(place);
  }
  return places;
}

bool is_box_drafted(const CardReading& r) {
  return places_of_box(r).size() == r.box->commands.size();
}

std::size_t commands_put_back(const StoryCard& card) {
  return static_cast<std::size_t>(
      std::ranges::count(card.commands, CommandUse::kPutBack, &story_cards::OfferedCommand::use));
}

// The title slide counts, too.
std::size_t slides_of_lesson(const StoryCard& card) {
  story::Document lesson(card.draft.markdown, "draft.md");
  const auto outline = std::make_shared<const story::Outline>(story::outline_of(*lesson.played()));
  return presenting::Deck::of(outline, lesson.played()->session)->size() + 1;
}

void add_heading_claims(CardBook& book) {
  book.claim("Story finds no point in this run, but it can draft all of it.",
             [](const Said&, CardReading& r) { return r.offer->points() == 0; });
  book.claim(
      "Your run makes one point. Choose it, and the draft keeps only the commands that it needs.",
      [](const Said&, CardReading& r) { return r.offer->points() == 1; });
  book.claim(
      "Your run makes {1} points. Choose one, and the draft keeps only the commands that it needs.",
      [](const Said& said, CardReading& r) { return r.offer->points() == said.number(1); });
  book.claim("1 more point",
             [](const Said&, CardReading& r) { return r.offer->shown() + 1 == r.offer->points(); });
  book.claim("{1} more points", [](const Said& said, CardReading& r) {
    return r.offer->shown() + said.number(1) == r.offer->points();
  });
  for (const char* key :
       {"Looking for points", "Replaying with fewer commands", "Drafting the slides"})
    book.claim(key, [](const Said&, CardReading& r) { return r.offer->is_busy(); });
  book.claim("{1} slides", [](const Said& said, CardReading& r) {
    return said.number(1) == slides_of_lesson(*r.card);
  });
  book.claim("Draft {1} slides",
             [](const Said& said, CardReading& r) { return said.number(1) == r.card->slides; });
  // The errors are no part of a card that has a draft.
  book.states_nothing(
      {"Click a command to leave it out.",
       "Check your captions and bookmarks from tick {1} on: they may no longer fit.",
       "What follows them may go differently.", "Your run, without choosing a point.", "{1} + {2}",
       "Draft the slides", "There is no draft: {1}",
       "The recording has your core's answers only for this run, so all commands stay.",
       "A story has at most {1} events, and this run has more. Record a shorter one"});
}

bool are_enough(const CardReading& r, std::size_t kept, std::size_t all) {
  return r.original->commands().size() == all &&
         r.drafted->commands().size() == kept + commands_put_back(*r.card) &&
         shows_cards_point(*r.drafted, *r.card);
}

bool is_skipped(const CardReading& r, Event event) {
  const auto step = std::ranges::find_if(
      r.card->draft.steps, [&](const story::DraftStep& one) { return one.end.events >= event; });
  return step != r.card->draft.steps.end() && step->shown_from.events >= event;
}

void add_strip_claims(CardBook& book) {
  const auto is_whole = [](const Said&, CardReading& r) {
    return r.drafted->recording().main == r.original->recording().main;
  };
  for (const char* key : {"The whole run, as you played it.", "The draft plays your whole run",
                          "The draft keeps all your commands"})
    book.claim(key, is_whole);
  book.claim("Everything, in order", [](const Said&, CardReading& r) { return !r.card->point; });
  book.claim("All {1} commands, as you gave them.", [=](const Said& said, CardReading& r) {
    return is_whole(said, r) && said.number(1) == r.original->commands().size();
  });
  for (const char* key : {"Your run without the commands that you have left out.",
                          "The draft replays your run without the dashed commands"}) {
    book.claim(key, [](const Said&, CardReading& r) {
      return r.drafted->commands().size() == r.card->commands.size() &&
             r.card->commands.size() < r.original->commands().size();
    });
  }
  book.claim("The run is too long for one deck. The slides show {1} of your {2} commands.",
             [](const Said& said, CardReading& r) {
               const auto is_shown = [&](const KnownRun::Given& one) {
                 return !is_skipped(r, one.event);
               };
               return std::cmp_equal(said.number(1),
                                     std::ranges::count_if(r.original->given(), is_shown)) &&
                      said.number(2) == r.original->commands().size();
             });
  book.claim("The slides show a part of your run", [](const Said&, CardReading& r) {
    return is_skipped(r, 1) || is_skipped(r, r.original->end());
  });
  book.claim("The slides leave out the ticks {1} to {2}.", [](const Said& said, CardReading& r) {
    return std::ranges::all_of(r.original->given(), [&](const KnownRun::Given& one) {
      const std::uint64_t tick = one.at.millis / 1000;
      return tick <= said.number(1) || tick >= said.number(2) || is_skipped(r, one.event);
    });
  });
  book.claim("For these {3} points, the draft keeps {1} of your {2} commands",
             [](const Said& said, CardReading& r) {
               return are_enough(r, said.number(1) - commands_put_back(*r.card), said.number(2)) &&
                      said.number(3) == r.card->points().size();
             });
  book.claim("needed together", [](const Said&, CardReading& r) {
    std::vector<std::size_t> moment;
    for (std::size_t place = 0; place < r.card->commands.size(); ++place) {
      if (r.card->commands[place].at.at == r.box->commands.front().at.at) moment.push_back(place);
    }
    return is_box_drafted(r) && moment.size() > 1 &&
           (commands_put_back(*r.card) > 0 || !shows_point_without(*r.card, moment));
  });
  book.claim("This point needs no command", [](const Said&, CardReading& r) {
    return are_enough(r, 0, r.original->commands().size());
  });
  book.claim("Your one command is enough for this point",
             [](const Said&, CardReading& r) { return are_enough(r, 1, 1); });
  book.claim("This point keeps all {1} of your commands", [](const Said& said, CardReading& r) {
    return are_enough(r, said.number(1), said.number(1));
  });
  book.claim("1 of your {1} commands is enough for this point",
             [](const Said& said, CardReading& r) { return are_enough(r, 1, said.number(1)); });
  book.claim("{1} of your {2} commands are enough for this point",
             [](const Said& said, CardReading& r) {
               return are_enough(r, said.number(1), said.number(2));
             });
  book.claim("The dashed ones are left out: a replay without them still shows it.",
             [](const Said&, CardReading& r) {
               return r.drafted->commands().size() < r.original->commands().size() &&
                      shows_cards_point(*r.drafted, *r.card);
             });
  // A command that the teacher has put back may stand in for a needed one.
  for (const char* key : {"needed", "only for timing"}) {
    book.claim(key, [](const Said&, CardReading& r) {
      return is_box_drafted(r) &&
             (commands_put_back(*r.card) > 0 || !shows_point_without(*r.card, places_of_box(r)));
    });
  }
  for (const char* key : {"in the draft", "you put it back"})
    book.claim(key, [](const Said&, CardReading& r) { return is_box_drafted(r); });
  book.claim("Put back", [](const Said&, CardReading& r) {
    return r.box->use == CommandUse::kPutBack ? is_box_drafted(r) : places_of_box(r).empty();
  });
}

// True if the mark is missing, and so is a command with these words.
bool goes_with_command(const Said& said, const CardReading& r, session::MarkKind kind) {
  const auto marks = [&](const KnownRun* run) {
    return std::ranges::count_if(run->recording().main.marks, [&](const session::Mark& mark) {
      return mark.kind == kind && shows(said.text(1), mark.text);
    });
  };
  const auto commands = [&](const KnownRun* run) {
    return std::ranges::count_if(run->given(), [&](const KnownRun::Given& given) {
      return shows(said.text(2), given.line);
    });
  };
  return marks(r.drafted) < marks(r.original) && commands(r.drafted) < commands(r.original);
}

// Plays just these of the original's commands, which count from 0.
session::Recording replay_of_only(const CardReading& r, const std::set<std::size_t>& numbers,
                                  std::uint64_t seed) {
  sim::ClusterConfig config = r.original->recording().config;
  config.seed = seed;
  session::Session run = *session::Session::start(config);
  run.keep_no_facts();
  for (const std::size_t number : numbers) {
    run.run_until(r.original->given().at(number).at);
    (void)run.act(r.original->given().at(number).command);
  }
  run.run_until(r.drafted->time_of(r.drafted->end()));
  return run.recording();
}

std::set<std::size_t> numbers_of_commands(const StoryCard& card) {
  std::set<std::size_t> numbers;
  for (const story_cards::OfferedCommand& one : card.commands) numbers.insert(one.number);
  return numbers;
}

void add_note_claims(CardBook& book) {
  book.claim("The caption “{1}” is left out with “{2}”.", [](const Said& said, CardReading& r) {
    return goes_with_command(said, r, session::MarkKind::kNote);
  });
  book.claim("The bookmark “{1}” is left out with “{2}”.", [](const Said& said, CardReading& r) {
    return goes_with_command(said, r, session::MarkKind::kBookmark);
  });
  book.claim("The search stopped early, so fewer commands may be enough.",
             [](const Said&, CardReading& r) { return r.stopped; });
  book.claim("A replay did not show this point, so no command is left out.",
             [](const Said&, CardReading& r) { return !shows_point(*r.original, *r.card->point); });
  book.claim("The draft uses seed {1}, because leaving out commands changes the timing.",
             [](const Said& said, CardReading& r) {
               return r.card->draft.markdown.find("\nseed " + said.text(1) + "\n") !=
                          std::string::npos &&
                      said.number(1) != r.original->recording().config.seed;
             });
  book.claim("This point also depends on timing: not every seed shows it.",
             [](const Said&, CardReading& r) {
               for (std::uint64_t seed = 1; seed <= 100; ++seed) {
                 if (!shows_point(KnownRun(replay_of_only(r, numbers_of_commands(*r.card), seed)),
                                  *r.card->point, true))
                   return true;
               }
               return false;
             });
  book.claim("The draft plays “{1}”, because the point does not need the lost disk.",
             [](const Said& said, CardReading& r) {
               return std::ranges::count(r.drafted->given(), said.text(1), &KnownRun::Given::line) >
                          0 &&
                      std::ranges::count(r.original->given(), said.text(1) + " lose=disk",
                                         &KnownRun::Given::line) > 0 &&
                      shows_cards_point(*r.drafted, *r.card);
             });
}

// True if a replay agrees that the click would take the point away, or make a command impossible.
bool click_spoils(const CardReading& r, bool fails) {
  std::set<std::size_t> numbers = numbers_of_commands(*r.before);
  for (const story_cards::OfferedCommand& one : r.box->commands) {
    if (numbers.erase(one.number) == 0) numbers.insert(one.number);
  }
  const KnownRun replay(replay_of_only(r, numbers, r.before->run->config.seed));
  return r.card->draft.markdown == r.before->draft.markdown &&
         (fails ? replay.commands().size() < numbers.size()
                : !shows_point(replay, *r.card->point, true));
}

void add_click_claims(CardBook& book) {
  const auto click = [&](std::string_view key, bool is_in,
                         const std::function<bool(const CardReading&)>& holds) {
    book.claim(key, [=](const Said& said, CardReading& r) {
      return said.text(1).starts_with(r.box->commands.front().line.substr(0, 20)) &&
             is_box_drafted(r) == is_in && holds(r);
    });
  };
  const auto same = [](const CardReading& r) { return r.card->sentence == r.before->sentence; };
  const auto disappears = [](const CardReading& r) { return click_spoils(r, false); };
  const auto fails = [](const CardReading& r) { return click_spoils(r, true); };
  click("With {1} back, the point stays the same. {2}", true, same);
  click("Without {1}, the point stays the same. {2}", false, same);
  click("With {1} back, the run changes. {2}", true, std::not_fn(same));
  click("Without {1}, the run changes. {2}", false, std::not_fn(same));
  click("With {1} back, the point disappears. So that stays left out.", false, disappears);
  click("Without {1}, the point disappears. So that stays in.", true, disappears);
  click("With {1} back, the replay fails at “{2}”. So that stays left out.", false, fails);
  click("Without {1}, the replay fails at “{2}”. So that stays in.", true, fails);

  book.claim("The number of slides stays the same.",
             [](const Said&, CardReading& r) { return r.card->slides == r.before->slides; });
  book.claim("That adds one slide.",
             [](const Said&, CardReading& r) { return r.card->slides == r.before->slides + 1; });
  book.claim("That saves one slide.",
             [](const Said&, CardReading& r) { return r.card->slides + 1 == r.before->slides; });
  book.claim("That adds {1} slides.", [](const Said& said, CardReading& r) {
    return r.card->slides == r.before->slides + said.number(1);
  });
  book.claim("That saves {1} slides.", [](const Said& said, CardReading& r) {
    return r.card->slides + said.number(1) == r.before->slides;
  });
  // This joins the card's new sentence, which has its own claim, to one of the above.
  book.quotation("{1} {2}", [](const Said& said, CardReading& r) {
    CardBook inner = card_book();
    inner.check(said.phrase(2), r);
    return said.phrase(1) == r.card->sentence && inner.take_false_claims().empty();
  });
}

}  // namespace

CardBook card_book() {
  CardBook book;
  add_heading_claims(book);
  add_strip_claims(book);
  add_note_claims(book);
  add_click_claims(book);
  return book;
}

}  // namespace claims
