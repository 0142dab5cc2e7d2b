#include "app/teaching/lesson/given_away.h"

#include <algorithm>
#include <cctype>
#include <set>
#include <utility>

#include "app/teaching/lesson/markdown.h"

namespace lesson {
namespace {

using scenario::Number;

// Where the answer to a simple predicate stands. All of it must be covered; none: it always shows.
struct Places {
  std::vector<CoverItem> operator()(const scenario::NumberIs& p) const {
    switch (p.number) {
      case Number::kTerm:
        return {{Coverable::kTerm, p.node}};
      case Number::kCommit:
      case Number::kApplied:
        return {{Coverable::kCommit, p.node}};
      case Number::kFirst:
      case Number::kLast:
      case Number::kDurable:
      case Number::kLength:
        return {{Coverable::kLog, p.node}};
    }
    return {};
  }
  std::vector<CoverItem> operator()(const scenario::VoteIs& p) const {
    return {{Coverable::kVote, p.node}};
  }
  std::vector<CoverItem> operator()(const scenario::LogIs& p) const {
    return {{Coverable::kLog, p.node}};
  }
  // Who sees which entries are applied knows the store.
  std::vector<CoverItem> operator()(const scenario::ValueIs& p) const {
    return {{Coverable::kStore, p.node}, {Coverable::kCommit, p.node}};
  }
  std::vector<CoverItem> operator()(const scenario::ResultIs&) const {
    return {{Coverable::kClients, {}}};
  }
  std::vector<CoverItem> operator()(const scenario::ProgressIs& p) const {
    return {{Coverable::kMatch, p.leader}};
  }
  std::vector<CoverItem> operator()(const scenario::MatchIs& p) const {
    return {{Coverable::kMatch, p.leader}};
  }
  template <class Other>
  std::vector<CoverItem> operator()(const Other&) const {
    return {};
  }
};

Visible inverse(Visible value) {
  return value == Visible::kCovered ? value
         : value == Visible::kTrue  ? Visible::kFalse
                                    : Visible::kTrue;
}

// Of a list in which one operand that is `decisive` decides.
Visible joined(const std::vector<scenario::PredicatePtr>& operands, Visible decisive,
               const sim::ClusterView& view, const Covers& covers) {
  Visible out = inverse(decisive);
  for (const scenario::PredicatePtr& operand : operands) {
    const Visible one = visible(*operand, view, covers);
    if (one == decisive) return decisive;
    if (one == Visible::kCovered) out = one;
  }
  return out;
}

void collect_places(const scenario::Predicate& predicate, std::vector<CoverItem>& out) {
  const auto each = [&out](const std::vector<scenario::PredicatePtr>& operands) {
    for (const scenario::PredicatePtr& operand : operands) collect_places(*operand, out);
  };
  if (const auto* all = std::get_if<scenario::And>(&predicate.what)) return each(all->operands);
  if (const auto* any = std::get_if<scenario::Or>(&predicate.what)) return each(any->operands);
  if (const auto* no = std::get_if<scenario::Not>(&predicate.what)) return each({no->operand});
  for (const CoverItem& item : std::visit(Places{}, predicate.what)) out.push_back(item);
}

// Small letters, figures and characters of other scripts, each word behind one blank.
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

std::string words_of(const std::vector<Block>& blocks) {
  std::string out;
  for (const Block& block : blocks) out += " " + plain(block.text);
  return out;
}

// The right option, if the step says it before it asks, and no wrong one.
std::string told_by_prose(const Step& step, std::size_t part, const Predict& predict) {
  constexpr std::size_t kSaysSomething = 14;  // bytes; "Yes" and "n3" stand everywhere
  std::string prose = step.title;
  for (std::size_t i = 0; i < part; ++i) {
    if (const auto* text = std::get_if<Prose>(&step.parts[i])) prose += words_of(text->blocks);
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

// The screen is what is asked about: a `cover` before the question says `nothing`.
bool is_read_off(const Lesson& lesson, std::size_t step, std::size_t part) {
  for (std::size_t i = step + 1; i-- > 0;) {
    const std::vector<Part>& parts = lesson.steps[i].parts;
    for (std::size_t k = i == step ? part : parts.size(); k-- > 0;) {
      if (std::holds_alternative<Predict>(parts[k])) return false;
      const auto* cover = std::get_if<Cover>(&parts[k]);
      if (cover && cover->items.empty()) return true;
    }
  }
  return false;
}

// By what is to be seen: the right ones are true and no wrong one is, or all wrong ones are out.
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

// Nobody acts by it: time passes, somebody looks, or a node starts with what its disk holds.
bool only_waits(const scenario::Statement& statement) {
  const auto* command = std::get_if<sim::Command>(&statement.what);
  return !command || std::holds_alternative<sim::Restart>(*command);
}

std::string joined_words(const std::vector<std::string>& words) {
  std::string out;
  for (const std::string& word : words) out += (out.empty() ? "" : ", ") + word;
  return out;
}

}  // namespace

Visible visible(const scenario::Predicate& predicate, const sim::ClusterView& view,
                const Covers& covers) {
  if (const auto* all = std::get_if<scenario::And>(&predicate.what))
    return joined(all->operands, Visible::kFalse, view, covers);
  if (const auto* any = std::get_if<scenario::Or>(&predicate.what))
    return joined(any->operands, Visible::kTrue, view, covers);
  if (const auto* no = std::get_if<scenario::Not>(&predicate.what))
    return inverse(visible(*no->operand, view, covers));
  const std::vector<CoverItem> places = std::visit(Places{}, predicate.what);
  const bool covered =
      !places.empty() && std::all_of(places.begin(), places.end(), [&](const CoverItem& item) {
        return covers.hides(item.what, item.node);
      });
  if (covered) return Visible::kCovered;
  return scenario::evaluate(predicate, view) ? Visible::kTrue : Visible::kFalse;
}

void GivenAway::ask(session::Session& session, std::size_t step, std::size_t part) {
  const auto& predict = std::get<Predict>(lesson_.steps[step].parts[part]);
  if (is_read_off(lesson_, step, part)) return;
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
  std::set<std::string> seen;
  for (const CoverItem& item : places) {
    if (!covers.hides(item.what, item.node) && seen.insert(print(item)).second)
      asked.to_cover.push_back(print(item));
  }
  asked_.push_back(std::move(asked));
}

void GivenAway::act(const Commands& commands) {
  for (Asked& asked : asked_) {
    for (const scenario::Statement& statement : commands.statements) {
      asked.acted = asked.acted || !only_waits(statement);
      if (const auto* expect = std::get_if<scenario::ExpectViolation>(&statement.what))
        asked.expected.push_back(expect->property);
    }
  }
}

std::string GivenAway::verdict(const Asked& asked, const session::Session& session) const {
  const std::string place = lesson_.file + ":" + std::to_string(asked.predict->line) + ": ";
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
  const std::string what = asked.to_cover.empty()
                               ? "with `nothing` if it is to be read off; it cannot be covered"
                               : "with `" + joined_words(asked.to_cover) +
                                     "`, or with `nothing` if it is to be read off";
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
