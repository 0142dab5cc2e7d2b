// Parses predicates. `not` binds tightest, then `and`, then `or`.
#include <algorithm>

#include "app/simulation/scenario/names.h"
#include "app/simulation/scenario/parser.h"
#include "app/simulation/scenario/syntax.h"
#include "raft/node_name.h"

namespace scenario {
namespace {

// Limits the nesting, so that a file cannot overflow the stack.
constexpr std::uint64_t kMaxDepth = 100;

class PredicateParser {
 public:
  explicit PredicateParser(Cursor& cursor) : c_(cursor) {}

  Predicate parse_or() {
    return parse_chain<Or>("or", [this] { return parse_and(); });
  }

 private:
  Predicate parse_and() {
    return parse_chain<And>("and", [this] { return parse_not(); });
  }

  template <class Chain, class ParseOperand>
  Predicate parse_chain(std::string_view word, ParseOperand parse_operand) {
    Predicate first = parse_operand();
    if (!c_.next_is(word)) return first;
    Chain chain;
    chain.operands.push_back(std::make_shared<const Predicate>(std::move(first)));
    while (c_.take(word)) {
      chain.operands.push_back(std::make_shared<const Predicate>(parse_operand()));
    }
    return Predicate{std::move(chain)};
  }

  Predicate parse_not() {
    if (depth_ >= kMaxDepth) {
      c_.fail_at(c_.column(), phrase("more than 100 levels of not and parentheses"));
      return Predicate{Converged{}};
    }
    ++depth_;
    Predicate out;
    if (c_.take("not")) {
      out = Predicate{Not{std::make_shared<const Predicate>(parse_not())}};
    } else if (c_.take(TokenKind::kOpenParen)) {
      out = parse_or();
      if (!c_.take(TokenKind::kCloseParen))
        c_.fail_here(phrase("and, or, or a closing parenthesis"),
                     phrase("“and”, “or” or a closing parenthesis"));
    } else {
      out = parse_leaf();
    }
    --depth_;
    return out;
  }

  Predicate parse_leaf() {
    if (c_.take("leader")) return parse_leader();
    if (c_.take("no", "leader")) return Predicate{NoLeader{}};
    if (c_.take("role")) return parse_role();
    if (c_.take("up")) return Predicate{IsUp{any_node()}};
    if (c_.take("halted")) return Predicate{IsHalted{any_node()}};
    if (c_.take("vote")) return parse_vote();
    if (c_.take("log")) return parse_log();
    if (c_.take("value")) return parse_value();
    if (c_.take("result")) return parse_result();
    if (c_.take("in-flight")) return parse_in_flight();
    if (c_.take("progress")) return parse_progress();
    if (c_.take("disks")) return compared(with_entry(DisksAre{}));
    if (c_.take("committed")) return Predicate{with_entry(IsCommitted{})};
    if (c_.take("peers")) return compared(PeersAre{any_node()});
    if (c_.take("voters")) return parse_voters();
    if (c_.take("converged")) return Predicate{Converged{}};
    if (c_.take("snapshots")) return parse_snapshots();
    if (const std::optional<Operand> own = take_operand()) return parse_number(*own);
    constexpr std::string_view kAll =
        "leader, no leader, role, up, halted, term, commit, applied, first, last, stabled, length, "
        "vote, log, value, result, in-flight, progress, match, next, snapshots, disks, committed, "
        "peers, voters, converged";
    const Phrase a_predicate = phrase("a predicate");
    c_.fail_here(phrase("{1} ({2})", a_predicate, kAll), a_predicate);
    return {};
  }

  NodeId any_node() { return c_.node(phrase("a node")); }

  void expect_equals() {
    if (!c_.take("=")) c_.fail_here(Phrase::as_is("="), phrase("the sign ="));
  }

  // Reads a node and the equals sign after it, such as "n1 =", and returns the node.
  NodeId node_and_equals(const Phrase& what = phrase("a node")) {
    const NodeId node = c_.node(what);
    expect_equals();
    return node;
  }

  Comparison parse_comparison() {
    return c_.accept(value_named(kComparisonWords, c_.next_word()),
                     phrase("=, !=, <, <=, > or >="));
  }

  std::optional<Operand> take_operand() {
    const std::optional<Number> number = value_named(kNumberWords, c_.next_word());
    if (!number) return std::nullopt;
    c_.take_any();
    if (!needs_follower(*number)) return Operand{*number, any_node()};
    return Operand{*number, c_.node(phrase("a leader")), c_.node(phrase("a follower"))};
  }

  // Reads the rest of `commit n1 >= 3` or `applied n1 <= commit n1`.
  Predicate parse_number(const Operand& own) {
    NumberIs out{own.number, own.node, parse_comparison(), 0, own.follower};
    const std::uint64_t column = c_.column();
    const bool is_term = own.number == Number::kTerm;
    const std::string example = is_term ? "term n2" : "commit n2";
    out.other = take_operand();
    if (!out.other) {
      out.value =
          c_.number(with_comma(phrase("a number, or a value such as {1}", example)), 0, UINT64_MAX);
    } else if (is_term != (out.other->number == Number::kTerm)) {
      c_.fail_at(
          column,
          phrase("a term and an index cannot be compared; write a number, or a value such as {1}",
                 example));
    }
    return Predicate{out};
  }

  // Reads the comparison and the number that end a predicate, such as ">= 3".
  template <class Compared>
  Predicate compared(Compared out) {
    out.comparison = parse_comparison();
    out.value = c_.number(phrase("a number"), 0, UINT64_MAX);
    return Predicate{std::move(out)};
  }

  // Reads an entry, which is written as INDEX or INDEX:TERM.
  template <class About>
  About with_entry(About out) {
    const std::string_view word = c_.next_word();
    const std::size_t colon = word.find(':');
    out.index = {to_number(word.substr(0, colon)).value_or(0)};
    if (colon != std::string_view::npos) out.term = {to_number(word.substr(colon + 1)).value_or(0)};
    if (out.index.value == 0 || (colon != std::string_view::npos && out.term.value == 0)) {
      c_.fail_here(phrase("an entry, such as 4 or 4:2 (index and term)"));
    } else {
      c_.take_any();
    }
    return out;
  }

  Predicate parse_leader() {
    if (c_.take("any")) return Predicate{LeaderIs{}};
    return Predicate{LeaderIs{c_.node(phrase("any, or a node"))}};
  }

  Predicate parse_role() {
    const NodeId node = node_and_equals();
    for (const sim::RoleName name : kRoles) {
      if (c_.take(sim::role_name(name))) return Predicate{RoleIs{node, name}};
    }
    c_.fail_here(phrase("follower, pre-candidate, candidate, leader, learner or none"));
    return {};
  }

  Predicate parse_vote() {
    const NodeId node = node_and_equals();
    return Predicate{
        VoteIs{node, c_.take("none") ? raft::kNoNode : c_.node(phrase("none, or a node"))}};
  }

  Predicate parse_log() {
    LogIs log{node_and_equals(), {}};
    if (c_.take("empty")) return Predicate{log};
    while (!c_.at_end()) {
      const std::string_view word = c_.next_word();
      const std::size_t colon = word.find(':');
      if (colon == std::string_view::npos) break;
      const auto index = to_number(word.substr(0, colon));
      const auto term = to_number(word.substr(colon + 1));
      if (!index || !term) break;
      log.entries.push_back({{*index}, {*term}});
      c_.take_any();
    }
    if (log.entries.empty()) c_.fail_here(phrase("empty, or INDEX:TERM such as 1:1 2:1"));
    return Predicate{std::move(log)};
  }

  Predicate parse_value() {
    ValueIs value;
    value.node = any_node();
    value.key = c_.value(phrase("a key"));
    expect_equals();
    if (!c_.take("absent")) value.value = c_.value(phrase("absent, or a value"));
    return Predicate{std::move(value)};
  }

  Predicate parse_result() {
    ResultIs result;
    result.request =
        c_.accept(to_numbered('r', c_.next_word()), with_comma(phrase("a request, such as r1")));
    expect_equals();
    for (const sim::Outcome outcome : kOutcomes) {
      if (!c_.take(sim::outcome_name(outcome))) continue;
      result.outcome = outcome;
      if (outcome == sim::Outcome::kOk) result.output = parse_output();
      if (outcome == sim::Outcome::kRefused) result.reason = parse_refusal();
      return Predicate{std::move(result)};
    }
    c_.fail_here(phrase("pending, ok, refused, dropped or unknown"));
    return {};
  }

  ExpectedOutput parse_output() {
    const bool ends = c_.at_end() || c_.next_is("and") || c_.next_is("or") ||
                      c_.next_is("within") || c_.next_is("for") ||
                      c_.next_is(TokenKind::kCloseParen);
    if (ends) return AnyOutput{};
    if (c_.take("absent")) return AbsentOutput{};
    if (c_.take("true")) return true;
    if (c_.take("false")) return false;
    return c_.value(phrase("a value, absent, true or false"));
  }

  std::string parse_refusal() {
    for (const std::string_view reason : kRefusalWords) {
      if (c_.take(reason)) return std::string(reason);
    }
    c_.fail_here(
        phrase("not-leader, stale-command, epoch-not-match, store-not-match, too-large or "
               "session-expired"));
    return {};
  }

  Predicate parse_in_flight() {
    std::string type = c_.message_type(phrase("one of"));
    const DirectedLink link = read_arrow(c_);
    return compared(InFlightIs{std::move(type), link.from, link.to});
  }

  Predicate parse_progress() {
    ProgressIs out{c_.node(phrase("a leader")), node_and_equals(phrase("a follower"))};
    out.state = c_.accept(value_named(kProgressWords, c_.next_word()),
                          phrase("probe, replicate or snapshot"));
    return Predicate{out};
  }

  Predicate parse_snapshots() {
    const std::uint64_t column = c_.column();
    const DirectedLink link = c_.link(phrase("a directed link, such as n1->n3 (or *)"));
    if (link.from.client != 0 || link.to.client != 0) {
      c_.fail_at(column, phrase("a snapshot goes from a node to a node, as in n1->n3"));
    }
    return compared(SnapshotsAre{link.from.node, link.to.node});
  }

  Predicate parse_voters() {
    VotersAre out;
    expect_equals();
    c_.expect(TokenKind::kOpenBrace, phrase("a set of nodes, such as {n1 n2 n3}"));
    while (!c_.failed() && !c_.take(TokenKind::kCloseBrace)) {
      const std::uint64_t column = c_.column();
      const NodeId node = c_.node(phrase("a node or a closing brace"));
      if (std::find(out.voters.begin(), out.voters.end(), node) != out.voters.end()) {
        c_.fail_at(column, phrase("{1} is in the set twice", raft::node_name(node)));
      }
      out.voters.push_back(node);
    }
    std::sort(out.voters.begin(), out.voters.end());
    return Predicate{std::move(out)};
  }

  Cursor& c_;
  std::uint64_t depth_ = 0;
};

}  // namespace

Predicate parse_predicate_at(Cursor& cursor) { return PredicateParser(cursor).parse_or(); }

void finish_predicate(Cursor& cursor) {
  if (!cursor.at_end())
    cursor.fail_here(phrase("and, or, or the end"), phrase("“and”, “or” or the end of the line"));
}

Result<Predicate> parse_predicate(std::string_view text) {
  const LexedLine line = lex(text);
  Cursor cursor(line);
  if (line.error) cursor.fail_at(line.error->column, line.error->message);
  Predicate predicate = parse_predicate_at(cursor);
  finish_predicate(cursor);
  RAFT_TRY(cursor.status());
  return predicate;
}

}  // namespace scenario
