#include "app/teaching/lesson/given_away.h"

#include <algorithm>
#include <cctype>
#include <utility>

#include "app/teaching/lesson/blocks.h"
#include "app/teaching/lesson/cover.h"
#include "app/teaching/lesson/lines.h"

namespace lesson {
namespace {

// Returns the values on the screen that reveal whether a predicate without `and`, `or` or `not`
// holds. A lesson must hide them all. The list is empty if no `cover` block can hide the result.
std::vector<CoverItem> places_of(const scenario::Predicate::What& what) {
  using scenario::Number;
  if (const auto* p = std::get_if<scenario::NumberIs>(&what)) {
    const auto place = [](const scenario::Operand& side) -> CoverItem {
      if (side.number == Number::kTerm) return {Coverable::kTerm, side.node};
      if (scenario::needs_follower(side.number)) return {Coverable::kMatch, side.node};
      const bool commit = side.number == Number::kCommit || side.number == Number::kApplied;
      return {commit ? Coverable::kCommit : Coverable::kLog, side.node};
    };
    if (p->other) return {place(p->own()), place(*p->other)};
    return {place(p->own())};
  }
  if (const auto* p = std::get_if<scenario::VoteIs>(&what)) return {{Coverable::kVote, p->node}};
  if (const auto* p = std::get_if<scenario::LogIs>(&what)) return {{Coverable::kLog, p->node}};
  // A learner who sees which entries are applied can work out the stored values.
  if (const auto* p = std::get_if<scenario::ValueIs>(&what))
    return {{Coverable::kStore, p->node}, {Coverable::kCommit, p->node}};
  if (std::holds_alternative<scenario::DisksAre>(what)) return {{Coverable::kLog, {}}};
  if (std::holds_alternative<scenario::IsCommitted>(what)) return {{Coverable::kCommit, {}}};
  if (std::holds_alternative<scenario::ResultIs>(what)) return {{Coverable::kClients, {}}};
  if (const auto* p = std::get_if<scenario::ProgressIs>(&what))
    return {{Coverable::kMatch, p->leader}};
  return {};
}

// What the screen shows about a predicate.
enum class Visible : std::uint8_t { kFalse, kTrue, kCovered };

Visible inverse(Visible value) {
  return value == Visible::kCovered ? value
         : value == Visible::kTrue  ? Visible::kFalse
                                    : Visible::kTrue;
}

Visible visible(const scenario::Predicate& predicate, const sim::ClusterView& view,
                const Covers& covers) {
  // One false operand decides an `and`, and one true operand decides an `or`.
  const auto joined = [&](const std::vector<scenario::PredicatePtr>& operands, Visible decisive) {
    Visible out = inverse(decisive);
    for (const scenario::PredicatePtr& operand : operands) {
      const Visible one = visible(*operand, view, covers);
      if (one == decisive) return decisive;
      if (one == Visible::kCovered) out = one;
    }
    return out;
  };
  if (const auto* all = std::get_if<scenario::And>(&predicate.what))
    return joined(all->operands, Visible::kFalse);
  if (const auto* any = std::get_if<scenario::Or>(&predicate.what))
    return joined(any->operands, Visible::kTrue);
  if (const auto* no = std::get_if<scenario::Not>(&predicate.what))
    return inverse(visible(*no->operand, view, covers));
  const std::vector<CoverItem> places = places_of(predicate.what);
  const auto hidden = [&](const CoverItem& item) { return covers.hides(item.what, item.node); };
  if (!places.empty() && std::all_of(places.begin(), places.end(), hidden))
    return Visible::kCovered;
  return scenario::evaluate(predicate, view) ? Visible::kTrue : Visible::kFalse;
}

void collect_places(const scenario::Predicate& predicate, std::vector<CoverItem>& out) {
  const auto each = [&out](const std::vector<scenario::PredicatePtr>& operands) {
    for (const scenario::PredicatePtr& operand : operands) collect_places(*operand, out);
  };
  if (const auto* all = std::get_if<scenario::And>(&predicate.what)) return each(all->operands);
  if (const auto* any = std::get_if<scenario::Or>(&predicate.what)) return each(any->operands);
  if (const auto* no = std::get_if<scenario::Not>(&predicate.what)) return each({no->operand});
  for (const CoverItem& item : places_of(predicate.what)) out.push_back(item);
}

// Returns the words in lower case, without punctuation, and with one blank on each side.
std::string only_words(std::string_view text) {
  std::string out = " ";
  for (const char c : text) {
    const auto byte = static_cast<unsigned char>(c);
    if (byte >= 0x80 || std::isalnum(byte) != 0) {
      out += static_cast<char>(std::tolower(byte));
    } else if (out.back() != ' ') {
      out += ' ';
    }
  }
  if (out.back() != ' ') out += ' ';
  return out;
}

// Returns the right option if the prose before the question quotes it and quotes no wrong option.
std::string told_by_prose(const Step& step, std::size_t part, const Predict& predict) {
  constexpr std::size_t kSaysSomething = 14;  // bytes; short options such as "Yes" occur by chance
  std::string prose = step.title;
  for (std::size_t i = 0; i < part; ++i) {
    const auto* text = std::get_if<Prose>(&step.parts[i]);
    if (!text) continue;
    for (const Block& block : text->blocks) prose += " " + plain(block.text);
  }
  prose = only_words(prose);
  std::string right;
  for (const Choice& choice : predict.choices) {
    const std::string words = only_words(plain(choice.text));
    if (prose.find(words) == std::string::npos) continue;
    if (!choice.right) return "";
    if (words.size() >= kSaysSomething) right = plain(choice.text);
  }
  return right;
}

// True if the screen shows which options are right. Either all right options are visibly true and
// no wrong one is, or all wrong options are visibly false and no right one is.
bool told_apart(const Predict& predict, const sim::ClusterView& view, const Covers& covers) {
  bool right_true = true, right_false = false, wrong_true = false, wrong_false = true;
  for (const Choice& choice : predict.choices) {
    if (!choice.holds) return false;
    const Visible one = visible(*choice.holds, view, covers);
    if (choice.right) {
      right_true = right_true && one == Visible::kTrue;
      right_false = right_false || one == Visible::kFalse;
    } else {
      wrong_true = wrong_true || one == Visible::kTrue;
      wrong_false = wrong_false && one == Visible::kFalse;
    }
  }
  return (right_true && !wrong_true) || (wrong_false && !right_false);
}

// True if the statement is a command to the cluster. A restart does not count, because the node
// only loads what its disk holds.
bool acts(const scenario::Statement& statement) {
  const auto* command = std::get_if<sim::Command>(&statement.what);
  return command && !std::holds_alternative<sim::Restart>(*command);
}

}  // namespace

void GivenAway::ask(session::Session& session, std::size_t step, std::size_t part) {
  const auto& predict = std::get<Predict>(lesson_.steps[step].parts[part]);
  for (const Cover* cover : covers_before(lesson_, step, part)) {
    if (cover->items.empty()) return;  // the block says `nothing`, so the answer may be visible
  }
  const Covers covers = covers_at(lesson_, step, part);
  Asked asked;
  asked.predict = &predict;
  asked.decided = told_apart(predict, session.view(), covers);
  asked.checks_shown = !covers.hides(Coverable::kChecks);
  asked.told = told_by_prose(lesson_.steps[step], part, predict);
  asked.at = session.position().at;
  if (!session.facts().empty()) asked.fact = session.facts().back().id;
  for (const check::Violation& violation : session.violations())
    asked.broken.push_back(violation.property);
  std::vector<CoverItem> places;
  for (const Choice& choice : predict.choices) {
    if (!choice.holds) continue;
    if (choice.right) asked.holds = scenario::print(*choice.holds);
    collect_places(*choice.holds, places);
  }
  for (auto item = places.begin(); item != places.end(); ++item) {
    const bool repeated = std::find(places.begin(), item, *item) != item;
    if (repeated || covers.hides(item->what, item->node)) continue;
    asked.to_cover += (asked.to_cover.empty() ? "" : ", ") + print(*item);
  }
  asked_.push_back(std::move(asked));
}

void GivenAway::act(const Commands& commands) {
  for (Asked& asked : asked_) {
    for (const scenario::Statement& statement : commands.statements) {
      asked.acted = asked.acted || acts(statement);
      if (const auto* expect = std::get_if<scenario::ExpectViolation>(&statement.what))
        asked.expected.push_back(expect->property);
    }
  }
}

std::string GivenAway::verdict(const Asked& asked, const session::Session& session) const {
  const std::string place = at_line(lesson_.file, asked.predict->line, "");
  if (!asked.told.empty())
    return place + "the answer stands in the prose before the question: " + asked.told;
  if (!asked.decided) return "";
  const bool expected_broke =
      !asked.expected.empty() &&
      std::all_of(asked.expected.begin(), asked.expected.end(), [&](check::Property property) {
        return std::find(asked.broken.begin(), asked.broken.end(), property) != asked.broken.end();
      });
  if (expected_broke && asked.checks_shown) {
    return place +
           "the answer stands on the screen while this is asked: Checks names what broke. Put a "
           "block `cover` before the question, with `checks`, or with `nothing` if it is to be "
           "read off";
  }
  const bool arrived =
      std::any_of(session.facts().rbegin(), session.facts().rend(), [&](const sim::Fact& fact) {
        return fact.id > asked.fact && fact.kind == sim::FactKind::kReceive &&
               !fact.message_type.starts_with("heartbeat");
      });
  const bool at_once = session.position().at.millis < asked.at.millis + 1000;
  if (asked.acted || arrived || !at_once) return "";
  const std::string what =
      asked.to_cover.empty()
          ? "with `nothing` if it is to be read off; it cannot be covered"
          : "with `" + asked.to_cover + "`, or with `nothing` if it is to be read off";
  return place + "the answer stands on the screen while this is asked: " + asked.holds +
         " holds already, and no other option does. Put a block `cover` before the question, " +
         what;
}

std::vector<std::string> GivenAway::test(const session::Session& session) {
  std::vector<std::string> out;
  for (const Asked& asked : std::exchange(asked_, {})) {
    if (std::string wrong = verdict(asked, session); !wrong.empty())
      out.push_back(std::move(wrong));
  }
  return out;
}

}  // namespace lesson
