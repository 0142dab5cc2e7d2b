#include "app/teaching/lesson/deed.h"

#include <utility>
#include <variant>

#include "app/simulation/scenario/parser.h"
#include "app/support/characters/meant.h"
#include "app/teaching/lesson/lesson.h"
#include "app/teaching/lesson/lines.h"

namespace lesson {
namespace {

// Gives `given` the defaults that `wanted` has.
sim::Request without_details(sim::Request given, const sim::Request& wanted) {
  given.client = wanted.client;
  if (wanted.via == raft::kNoNode) given.via = wanted.via;
  if (wanted.read == sim::ReadMode::kDefault) given.read = wanted.read;
  return given;
}

template <class LinkCommand>
bool names_same_link(const sim::Command& given, const sim::Command& wanted) {
  const auto *one = std::get_if<LinkCommand>(&given), *other = std::get_if<LinkCommand>(&wanted);
  return one != nullptr && other != nullptr && one->both && other->both && one->from == other->to &&
         one->to == other->from;
}

}  // namespace

std::optional<std::string_view> after_did(std::string_view line) {
  return take_word(line) == "did" ? std::optional(line) : std::nullopt;
}

std::string_view condition_of(std::string_view goal) {
  for (const std::string_view line : lines_of(goal)) {
    std::string_view rest = trimmed(line);
    const bool is_other =
        rest.empty() || rest.front() == '#' || characters::take_label(rest, "say") ||
        characters::take_label(rest, "buttons") || characters::take_label(rest, "try");
    if (!is_other) return trimmed(line);
  }
  return {};
}

std::optional<sim::Command> deed_of(const Goal& goal) {
  const std::optional<std::string_view> text = after_did(condition_of(goal.source));
  if (!text) return std::nullopt;
  Result<sim::Command> command = scenario::parse_command(*text);
  return command ? std::optional(*std::move(command)) : std::nullopt;
}

bool counts_as(const sim::Command& given, const sim::Command& wanted) {
  const auto *request = std::get_if<sim::Request>(&given),
             *asked = std::get_if<sim::Request>(&wanted);
  if (request != nullptr && asked != nullptr) return without_details(*request, *asked) == *asked;
  const auto *compact = std::get_if<sim::Compact>(&given),
             *any = std::get_if<sim::Compact>(&wanted);
  if (compact != nullptr && any != nullptr && any->node == raft::kNoNode)
    return compact->to == any->to;
  const auto *change = std::get_if<sim::Change>(&given), *same = std::get_if<sim::Change>(&wanted);
  if (change != nullptr && same != nullptr) return change->change == same->change;
  return given == wanted || names_same_link<sim::Cut>(given, wanted) ||
         names_same_link<sim::Mend>(given, wanted);
}

}  // namespace lesson
