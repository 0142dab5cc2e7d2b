#include "app/explaining/script/parser_words.h"

#include <array>
#include <cstddef>
#include <optional>
#include <span>
#include <string>

namespace script {
namespace {

using words::Phrase;
using words::phrase;

using Blanks = std::array<Phrase, 3>;
using MessageForm = Phrase (*)(const Blanks&);

// The first form that fits is used, so the outer joints come first.
constexpr MessageForm kExpectationForms[] = {
    [](const Blanks& b) { return phrase("{1} here, found {2}", b[0], b[1]); },
    [](const Blanks& b) { return phrase("{1}; did you mean {2}?", b[0], b[1]); },
    [](const Blanks& b) { return phrase("{1}, as in {2} without blanks", b[0], b[1]); },
    [](const Blanks& b) { return phrase("{1} (or c1, or *)", b[0]); },
    [](const Blanks& b) { return phrase("{1}, such as {2}", b[0], b[1]); },
    [](const Blanks& b) { return phrase("{1}, or {2}", b[0], b[1]); },
    [](const Blanks& b) { return phrase("{1} such as {2}", b[0], b[1]); },
    [](const Blanks& b) { return phrase("{1} or the end", b[0]); },
    [](const Blanks& b) { return phrase("an option ({1})", b[0]); },
    [](const Blanks& b) { return phrase("one of {1}", b[0]); },
    [](const Blanks& b) { return phrase("{1} from {2} to {3}", b[0], b[1], b[2]); },
    [](const Blanks& b) { return phrase("{1} or {2}", b[0], b[1]); },
    [](const Blanks& b) { return phrase("{1}: {2}", b[0], b[1]); },
};

constexpr MessageForm kMessageForms[] = {
    [](const Blanks& b) { return phrase("expected {1}", b[0]); },
    [](const Blanks& b) {
      return phrase("the value {1} does not fit {2}: expected {3}", b[0], b[1], b[2]);
    },
    [](const Blanks& b) {
      return phrase("{1} is a header line: put it before the first command", b[0]);
    },
    [](const Blanks& b) { return phrase("{1} was given before", b[0]); },
    [](const Blanks& b) { return phrase("{1} is for the window's console only", b[0]); },
    [](const Blanks& b) { return phrase("{1} stands in two places", b[0]); },
    [](const Blanks& b) { return phrase("there is no request r{1}", b[0]); },
    [](const Blanks& b) { return phrase("there is no node {1}", b[0]); },
    [](const Blanks& b) {
      return phrase(
          "a curly quote {1} in a bare word; write {2} or, if it belongs there, quote the whole "
          "word: \"…\"",
          b[0], b[1]);
    },
    [](const Blanks& b) {
      return phrase(
          "a full-width character {1} in a bare word; write {2} or, if it belongs there, quote the "
          "whole word: \"…\"",
          b[0], b[1]);
    },
    [](const Blanks&) { return phrase("this quote is not closed on its line"); },
    [](const Blanks&) {
      return phrase("this can never be true: a node sends no message to itself");
    },
    [](const Blanks&) { return phrase("name only the node that shall lead"); },
    [](const Blanks&) { return phrase("a link has two ends; * stands for all other nodes"); },
    [](const Blanks&) {
      return phrase("a node can stop in two ways: crash loses its memory, and pause keeps it");
    },
};

// Returns what stands in `english` at the placeholders of `form`, if the rest is equal.
std::optional<Blanks> blanks_of(std::string_view form, std::string_view english) {
  constexpr std::size_t kNone = std::string_view::npos, kPlaceholderBytes = 3;
  const std::string_view start = form.substr(0, form.find('{'));
  if (!english.starts_with(start)) return std::nullopt;
  form.remove_prefix(start.size());
  english.remove_prefix(start.size());
  std::array<std::string_view, 3> found{};
  for (std::size_t i = 0; !form.empty(); ++i) {
    form.remove_prefix(kPlaceholderBytes);
    const std::string_view after = form.substr(0, form.find('{'));
    form.remove_prefix(after.size());
    const std::size_t end = form.empty() ? english.rfind(after) : english.find(after);
    if (end == kNone) return std::nullopt;
    found[i] = english.substr(0, end);
    english.remove_prefix(end + after.size());
  }
  if (!english.empty()) return std::nullopt;
  return Blanks{expectation_words(found[0]), expectation_words(found[1]),
                expectation_words(found[2])};
}

Phrase in_first_form(std::span<const MessageForm> forms, std::string_view english) {
  for (const MessageForm form : forms) {
    if (const std::optional<Blanks> blanks = blanks_of(form({}).key(), english))
      return form(*blanks);
  }
  return Phrase::as_is(std::string(english));
}

}  // namespace

Phrase expectation_words(std::string_view english) {
  // Text in quotes is the user's own.
  if (english.find(' ') == std::string_view::npos || english.starts_with('\''))
    return Phrase::as_is(std::string(english));
  for (const Phrase& known :
       {phrase("a predicate"),
        phrase("a key"),
        phrase("a value"),
        phrase("a number"),
        phrase("a node, n1 to n9"),
        phrase("the end of the line"),
        phrase("absent, or a value"),
        phrase("a request, such as r1"),
        phrase("a text in quotes"),
        phrase("the node to crash, n1 to n9"),
        phrase("the node to restart, n1 to n9"),
        phrase("a time in ticks with at most three decimals, such as 0.35"),
        phrase("a delay in ticks"),
        phrase("a time in ticks"),
        phrase("a node"),
        phrase("a number of keys from 1"),
        phrase("a property"),
        phrase("a ratio"),
        phrase("a term"),
        phrase("an index"),
        phrase("a client"),
        phrase("a directed link"),
        phrase("a group of nodes"),
        phrase("a set of nodes"),
        phrase("a pair of nodes"),
        phrase("a message"),
        phrase("a number of nodes"),
        phrase("a number of bytes"),
        phrase("a number of events from 1"),
        phrase("a number of its own ticks"),
        phrase("a number of ticks with at most three decimals"),
        phrase("a number of ticks from 2 to 1000000000, above heartbeat-tick"),
        phrase("a number of clients, 0 to end the workload"),
        phrase("a rate above 0, N or N/M"),
        phrase("a seed, a number"),
        phrase("a node or a closing brace, n1 to n9"),
        phrase("a node n1 to n9, a client c1.. or *"),
        phrase("a } for each {"),
        phrase("a change such as +n6 (voter), -n1 (out) or ~n5 (learner), or add, remove, learner, "
               "leave"),
        phrase("after=N: so many calls still succeed"),
        phrase("nth=K with K from 1"),
        phrase("operations with commas between"),
        phrase("the first of two nodes"),
        phrase("the first key"),
        phrase("the last key"),
        phrase("the last index that is compacted"),
        phrase("the name of a mistake"),
        phrase("the name of a property"),
        phrase("the name of an option"),
        phrase("the option's value"),
        phrase("the new value"),
        phrase("the old value"),
        phrase("the terms of its entries"),
        phrase("the version of a model"),
        phrase("the word only")}) {
    if (known.key() == english) return known;
  }
  // The underlined line already shows what the node is for.
  if ((english.starts_with("the node") || english.starts_with("a node")) &&
      english.ends_with(", n1 to n9"))
    return phrase("a node, n1 to n9");
  return in_first_form(kExpectationForms, english);
}

Phrase parser_message_words(std::string_view english) {
  return in_first_form(kMessageForms, english);
}

}  // namespace script
