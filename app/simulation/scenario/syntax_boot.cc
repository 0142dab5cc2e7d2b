// Reads and prints the header line `boot n1 log=1,1,4,4 term=7 vote=n5 commit=3`.
#include <algorithm>
#include <set>

#include "app/simulation/scenario/syntax.h"
#include "raft/node_name.h"

namespace scenario {
namespace {

std::optional<std::uint64_t> to_number_up_to(std::string_view text, std::uint64_t most) {
  const auto number = to_number(text);
  return number && *number <= most ? number : std::nullopt;
}

std::vector<raft::Term> read_drawn_log(Cursor& c, const Option& option) {
  std::vector<raft::Term> log;
  const std::string_view text = option.value;
  for (std::size_t at = 0; !text.empty() && at <= text.size() && !c.failed();) {
    const std::size_t end = std::min(text.find(',', at), text.size());
    const auto term = to_number_up_to(text.substr(at, end - at), sim::kHighestBootTerm);
    if (term.value_or(0) == 0) {
      c.fail_at(option.value_column + at,
                phrase("expected a term from 1 to {1}, as in log=1,1,4 without blanks",
                       sim::kHighestBootTerm));
    } else if (log.size() == sim::kMostBootEntries) {
      c.fail_at(option.value_column + at,
                phrase("a drawn log has at most {1} entries", sim::kMostBootEntries));
    }
    log.push_back({term.value_or(0)});
    at = end + 1;
  }
  return log;
}

}  // namespace

sim::Boot read_boot(Cursor& c) {
  sim::Boot boot{c.node(phrase("the node that boots"))};
  std::set<std::string> given;
  while (const auto option = c.option()) {
    if (!given.insert(option->name).second) {
      c.fail_at(option->column, phrase("{1} was given before", option->name + "="));
    } else if (option->name == "log") {
      boot.log = read_drawn_log(c, *option);
    } else if (option->name == "term") {
      boot.term = {c.option_value(*option, to_number_up_to(option->value, sim::kHighestBootTerm),
                                  phrase("a term from 0 to {1}", sim::kHighestBootTerm))};
    } else if (option->name == "vote") {
      boot.vote = option->value == "none" ? raft::kNoNode
                                          : c.option_value(*option, to_node(option->value),
                                                           phrase("a node such as n5, or none"));
    } else if (option->name == "commit") {
      boot.commit = {c.option_value(*option, to_number(option->value), phrase("an index"))};
    } else {
      c.fail_at(option->column, phrase("expected log=, term=, vote= or commit="));
    }
  }
  if (!given.contains("log"))
    c.fail_here(with_comma(phrase("the terms of its entries, such as log=1,1,4 or log=")));
  return boot;
}

std::string print_boot(const sim::Boot& boot) {
  std::string text = raft::node_name(boot.node) + " log=";
  for (const raft::Term term : boot.log)
    text += (text.back() == '=' ? "" : ",") + std::to_string(term.value);
  if (boot.term) text += " term=" + std::to_string(boot.term->value);
  if (boot.vote)
    text += " vote=" + (boot.vote == raft::kNoNode ? "none" : raft::node_name(*boot.vote));
  if (boot.commit.value != 0) text += " commit=" + std::to_string(boot.commit.value);
  return text;
}

}  // namespace scenario
