#include "app/front_ends/cli/story_output.h"

#include <algorithm>
#include <string_view>

#include "app/front_ends/cli/output.h"
#include "app/support/characters/line_breaks.h"
#include "app/support/words/tr.h"
#include "app/teaching/story/telling/wording.h"

namespace cli {
namespace {

using story_cards::CommandUse;
using story_cards::OfferedCommand;
using story_cards::StoryCard;
using story_cards::StoryOffer;

std::vector<OfferedCommand> strip_in_order(const StoryCard& card) {
  std::vector<OfferedCommand> all;
  for (const story_cards::CommandBox& box : card.strip)
    all.insert(all.end(), box.commands.begin(), box.commands.end());
  std::sort(all.begin(), all.end(), [](auto& a, auto& b) { return a.number < b.number; });
  return all;
}

std::string_view command_use_name(CommandUse use) {
  switch (use) {
    case CommandUse::kLeftOut:
      return "left-out";
    case CommandUse::kNeeded:
    case CommandUse::kNeededTogether:
      return "needed";
    case CommandUse::kPutBack:
      return "put-back";
    case CommandUse::kByChance:
      return "timing";
    case CommandUse::kKept:
      break;
  }
  return "kept";
}

void print_story_strip(const StoryCard& card) {
  const auto column = [](const std::string& text, std::size_t width) {
    return text + std::string(width - std::min(width - 1, characters::columns_of(text)), ' ');
  };
  for (const OfferedCommand& command : strip_in_order(card)) {
    std::string use = story_cards::label_of(command.use).text();
    if (command.use == CommandUse::kLeftOut) use = words::tr("left out");
    if (command.use == CommandUse::kPutBack) use = story_cards::remark_on(command.use).text();
    print_one_line("     " + column(std::to_string(command.number + 1), 4) +
                   column(words::tr("tick {1}", sim::short_text({command.at.at.millis})), 14) +
                   column(use, 17) + command.line);
  }
}

json::Object story_card_json(const StoryCard& card, std::size_t number) {
  json::Object object;
  if (card.point) {
    object.add("number", number + 1)
        .add("kind", story::point_kind_name(card.point->kind))
        .add("tick", json::thousandths(card.point->seen.at.millis))
        .add("complete", card.complete)
        .add("depends_on_timing", card.complete ? json::Value(card.depends_on_timing) : nullptr);
  }
  const auto of_strip = [](const OfferedCommand& one) {
    return json::Object{{"number", one.number + 1},
                        {"tick", json::thousandths(one.at.at.millis)},
                        {"command", one.line},
                        {"use", command_use_name(one.use)}};
  };
  object.add("title", card.title.text())
      .add("sentence", card.sentence.text())
      .add("commands", json::list_of(card.commands, [](const auto& one) { return one.line; }))
      .add("all_commands", json::list_of(strip_in_order(card), of_strip))
      .add("slides", card.failure.empty() ? json::Value(card.slides) : nullptr)
      .add("notes", json::list_of(card.notes, [](const auto& note) { return note.text(); }))
      .add("error", json::text_or_null(card.failure.text()));
  if (card.run) object.add_with_text("seed", card.run->config.seed);
  return object;
}

}  // namespace

void print_chosen_card(const StoryOffer& offer, bool with_strip) {
  const StoryCard& card = offer.chosen_card();
  std::string numbers = std::to_string(offer.chosen() + 1);
  for (const std::size_t added : offer.added()) numbers += "," + std::to_string(added + 1);
  const auto say = [](const words::Phrase& sentence) {
    if (!sentence.empty()) print_one_line("   " + sentence.text());
  };
  print_one_line((card.point ? numbers + ". " : "") + card.title.text() +
                 (card.failure.empty() ? " (" + card.slides_text().text() + ")" : ""));
  say(card.sentence);
  if (card.point) say(story::as_sentence(card.strip_title));
  if (with_strip) {
    print_story_strip(card);
  } else if (card.point) {
    for (const OfferedCommand& command : card.commands) {
      const std::string remark = story_cards::remark_on(command.use).text();
      print_one_line("     " + command.line + (remark.empty() ? "" : "  # " + remark));
    }
  }
  for (const words::Phrase& note : card.notes) say(note);
  say(card.failure);
  say(offer.last_change());
}

void print_further_points(const StoryOffer& offer) {
  if (offer.shown() < offer.points()) print_line("\n" + offer.more_text().text() + " (--all)");
  for (std::size_t i = offer.shown(); i < offer.points(); ++i) {
    print_one_line(std::to_string(i + 1) + ". " + offer.card(i).title.text() + ": " +
                   offer.card(i).sentence.text());
  }
}

json::Object story_json(const StoryOffer& offer, const std::vector<std::size_t>& cards,
                        std::size_t preselected) {
  json::List points;
  json::Value everything = nullptr;
  for (const std::size_t number : cards) {
    const bool is_combined = number == offer.chosen() && !offer.added().empty();
    json::Object card =
        story_card_json(is_combined ? offer.chosen_card() : offer.card(number), number);
    if (is_combined)
      card.add("added", json::list_of(offer.added(), [](std::size_t one) { return one + 1; }));
    if (number == StoryOffer::kEverything) {
      everything = card;
    } else {
      points.add(card);
    }
  }
  json::List others;
  for (std::size_t i = 0; i < offer.points(); ++i) {
    if (std::count(cards.begin(), cards.end(), i) != 0 ||
        std::count(offer.added().begin(), offer.added().end(), i) != 0)
      continue;
    const StoryCard& card = offer.card(i);
    others.add(json::Object{{"number", i + 1},
                            {"kind", story::point_kind_name(card.point->kind)},
                            {"title", card.title.text()},
                            {"sentence", card.sentence.text()}});
  }
  return {{"points", points},
          {"other_points", others},
          {"everything", everything},
          {"preselected", offer.points() == 0 ? nullptr : json::Value(preselected + 1)},
          {"change", json::text_or_null(offer.last_change().text())}};
}

void tell_missing_questions(const story::Draft& draft, std::uint64_t wanted,
                            const std::string& path) {
  std::uint64_t asked = 0;
  for (const story::DraftStep& step : draft.steps) asked += step.questions.size();
  if (asked >= wanted) return;
  message(path + ": the draft has only " + std::to_string(asked) + " of the " +
          std::to_string(wanted) + " questions; Story may offer easier ones");
}

}  // namespace cli
