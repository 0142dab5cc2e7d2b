// Reads and prints the statements that test a condition: never, until and expect.
#include "app/simulation/scenario/impossible.h"
#include "app/simulation/scenario/syntax.h"

namespace scenario {
namespace {

// Reads the name of a property after `expect [first] violation`.
What parse_violation(Cursor& c, bool first) {
  const std::uint64_t column = c.column();
  const std::string name =
      c.word(with_comma(phrase("the name of a check, such as election-safety")));
  const auto property = check::property_of(name);
  if (!property) {
    std::vector<std::string_view> names;
    for (std::uint8_t i = 0; i < check::kProperties; ++i) {
      names.push_back(check::property_name(static_cast<check::Property>(i)));
    }
    const std::string_view near = nearest_word(name, names);
    c.fail_at(column, near.empty() ? phrase("expected the name of a check, such as election-safety")
                                   : phrase("expected a check; did you mean {1}?", near));
  }
  return ExpectViolation{property.value_or(check::Property::kElectionSafety), first};
}

}  // namespace

// Reads the arguments in a line such as `never leader any for 30`.
Never read_never(Cursor& c) {
  Predicate predicate = parse_predicate_at(c);
  if (!c.take("for"))
    c.fail_here(phrase("and, or, or for N"), phrase("“and”, “or” or a time, as in “for 10”"));
  return {std::move(predicate), c.duration(phrase("a time"))};
}

std::string print_never(const Never& never) {
  return print(never.predicate) + " for " + sim::short_text(never.lasting);
}

// Reads the arguments in a line such as `until leader any within 50`.
Until read_until(Cursor& c) {
  const std::uint64_t column = c.column();
  Until until{parse_predicate_at(c)};
  if (const auto why = why_never(until.predicate, true)) {
    c.fail_at(column, phrase("this can never be true: {1}", *why));
  }
  if (c.take("within")) {
    until.within = c.duration(phrase("a time"));
  } else if (!c.at_end()) {
    c.fail_here(phrase("and, or, within N or the end"),
                phrase("“and”, “or”, “within” or the end of the line"));
  }
  return until;
}

std::string print_until(const Until& until) {
  return print(until.predicate) + " within " + sim::short_text(until.within);
}

// Reads the arguments in a line such as `expect commit n1 = 3`, `expect linearizable` or `expect
// first violation election-safety`.
What read_expect(Cursor& c) {
  if (c.take("violation")) return parse_violation(c, false);
  if (c.take("first", "violation")) return parse_violation(c, true);
  if (c.take("linearizable")) return ExpectLinearizable{};
  if (c.take("no", "violations")) return ExpectNoViolations{};
  Expect expect{parse_predicate_at(c)};
  finish_predicate(c);
  return expect;
}

std::optional<std::string> print_expect(const What& what) {
  if (const auto* expect = std::get_if<Expect>(&what)) return print(expect->predicate);
  if (std::holds_alternative<ExpectNoViolations>(what)) return "no violations";
  if (std::holds_alternative<ExpectLinearizable>(what)) return "linearizable";
  const auto* violation = std::get_if<ExpectViolation>(&what);
  if (violation == nullptr) return std::nullopt;
  return std::string(violation->first ? "first violation " : "violation ") +
         std::string(check::property_name(violation->property));
}

}  // namespace scenario
