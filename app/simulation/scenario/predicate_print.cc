#include "app/simulation/scenario/names.h"
#include "app/simulation/scenario/predicate.h"
#include "app/simulation/scenario/print.h"
#include "app/simulation/scenario/text.h"
#include "raft/node_name.h"

namespace scenario {
namespace {

std::string compared(Comparison comparison, std::uint64_t value) {
  return " " + std::string(comparison_text(comparison)) + " " + std::to_string(value);
}

// Returns the precedence: 0 for `or`, 1 for `and`, 2 for the rest. An operand needs parentheses
// even at equal precedence, because `a and (b and c)` is a different tree than `a and b and c`.
int binding(const Predicate& predicate) {
  if (std::holds_alternative<Or>(predicate.what)) return 0;
  return std::holds_alternative<And>(predicate.what) ? 1 : 2;
}

std::string operand_text(const Predicate& operand, int outer) {
  const bool parentheses = binding(operand) <= outer && binding(operand) < 2;
  return parentheses ? "(" + print(operand) + ")" : print(operand);
}

std::string chain_text(const std::vector<PredicatePtr>& operands, std::string_view word,
                       int outer) {
  std::string out;
  for (const PredicatePtr& operand : operands) {
    if (!out.empty()) out += " " + std::string(word) + " ";
    out += operand_text(*operand, outer);
  }
  return out;
}

std::string output_text(const ExpectedOutput& output) {
  if (std::holds_alternative<AnyOutput>(output)) return "";
  if (std::holds_alternative<AbsentOutput>(output)) return " absent";
  if (const bool* flag = std::get_if<bool>(&output)) return *flag ? " true" : " false";
  return " " + printed_value(std::get<std::string>(output));
}

struct Printer {
  std::string operator()(const LeaderIs& p) const {
    return p.node == raft::kNoNode ? "leader any" : "leader " + raft::node_name(p.node);
  }
  std::string operator()(const NoLeader&) const { return "no leader"; }
  std::string operator()(const RoleIs& p) const {
    return "role " + raft::node_name(p.node) + " = " + std::string(sim::role_name(p.role));
  }
  std::string operator()(const IsUp& p) const { return "up " + raft::node_name(p.node); }
  std::string operator()(const IsHalted& p) const { return "halted " + raft::node_name(p.node); }
  std::string operator()(const NumberIs& p) const {
    if (!p.other) return side(p.own()) + compared(p.comparison, p.value);
    return side(p.own()) + " " + std::string(comparison_text(p.comparison)) + " " + side(*p.other);
  }
  static std::string side(const Operand& operand) {
    return std::string(number_text(operand.number)) + " " + raft::node_name(operand.node) +
           (needs_follower(operand.number) ? " " + raft::node_name(operand.follower) : "");
  }
  std::string operator()(const VoteIs& p) const {
    return "vote " + raft::node_name(p.node) + " = " +
           (p.vote == raft::kNoNode ? "none" : raft::node_name(p.vote));
  }
  std::string operator()(const LogIs& p) const {
    std::string out = "log " + raft::node_name(p.node) + " =";
    if (p.entries.empty()) return out + " empty";
    for (const auto& [index, term] : p.entries) {
      out += " " + std::to_string(index.value) + ":" + std::to_string(term.value);
    }
    return out;
  }
  std::string operator()(const ValueIs& p) const {
    return "value " + raft::node_name(p.node) + " " + printed_value(p.key) + " = " +
           (p.value ? printed_value(*p.value) : "absent");
  }
  std::string operator()(const ResultIs& p) const {
    std::string out =
        "result r" + std::to_string(p.request) + " = " + std::string(sim::outcome_name(p.outcome));
    if (p.outcome == sim::Outcome::kRefused) out += " " + p.reason;
    if (p.outcome == sim::Outcome::kOk) out += output_text(p.output);
    return out;
  }
  std::string operator()(const InFlightIs& p) const {
    return "in-flight " + p.type + " " + print(p.from) + "->" + print(p.to) +
           compared(p.comparison, p.value);
  }
  std::string operator()(const ProgressIs& p) const {
    return "progress " + raft::node_name(p.leader) + " " + raft::node_name(p.follower) + " = " +
           std::string(word_for(kProgressWords, p.state));
  }
  static std::string entry(raft::Index index, raft::Term term) {
    return std::to_string(index.value) + (term.value == 0 ? "" : ":" + std::to_string(term.value));
  }
  std::string operator()(const DisksAre& p) const {
    return "disks " + entry(p.index, p.term) + compared(p.comparison, p.value);
  }
  std::string operator()(const IsCommitted& p) const {
    return "committed " + entry(p.index, p.term);
  }
  std::string operator()(const SnapshotsAre& p) const {
    return "snapshots " + print(sim::Endpoint{p.from, 0}) + "->" + print(sim::Endpoint{p.to, 0}) +
           compared(p.comparison, p.value);
  }
  std::string operator()(const PeersAre& p) const {
    return "peers " + raft::node_name(p.node) + compared(p.comparison, p.value);
  }
  std::string operator()(const VotersAre& p) const {
    std::string out;
    for (const NodeId node : p.voters) out += (out.empty() ? "" : " ") + raft::node_name(node);
    return "voters = {" + out + "}";
  }
  std::string operator()(const Converged&) const { return "converged"; }
  std::string operator()(const Not& p) const { return "not " + operand_text(*p.operand, 1); }
  std::string operator()(const And& p) const { return chain_text(p.operands, "and", 1); }
  std::string operator()(const Or& p) const { return chain_text(p.operands, "or", 0); }
};

}  // namespace

std::string_view comparison_text(Comparison comparison) {
  return word_for(kComparisonWords, comparison);
}

std::string_view number_text(Number number) { return word_for(kNumberWords, number); }

std::string print(const Predicate& predicate) { return std::visit(Printer{}, predicate.what); }

}  // namespace scenario
