// Reads and prints the commands for links and messages.
#include <algorithm>
#include <utility>

#include "app/simulation/scenario/print.h"
#include "app/simulation/scenario/syntax.h"
#include "raft/node_name.h"

namespace scenario {
namespace {

// Reads a message id such as `m12`, or a type and a link such as `append n1->n3`. The option nth=K
// is left for take_nth().
sim::MessageSelector parse_selector(Cursor& c) {
  sim::MessageSelector selector;
  if (const auto id = to_numbered('m', c.next_word())) {
    selector.id = *id;
    c.take_any();
    return selector;
  }
  selector.type = c.message_type(phrase("a message such as m12, or one of"));
  const DirectedLink link = read_arrow(c);
  selector.from = link.from;
  selector.to = link.to;
  return selector;
}

void take_nth(Cursor& c, sim::MessageSelector& selector) {
  const auto option = selector.id == 0 ? c.option() : std::nullopt;
  if (option) {
    const auto nth = option->name == "nth" ? to_positive(option->value) : std::nullopt;
    if (!nth) c.fail_at(option->column, phrase("expected nth=K with K from 1"));
    selector.nth = nth.value_or(1);
  }
}

void parse_link_option(Cursor& c, sim::SetLink& command, const Option& option) {
  if (option.name == "delay") {
    command.delay = c.option_value(option, to_range(option.value),
                                   phrase("a delay in ticks, such as delay=0.2..0.8"));
  } else if (option.name == "loss" || option.name == "dup") {
    (option.name == "loss" ? command.loss : command.duplicate) =
        c.option_value(option, to_share(option.value),
                       phrase("a ratio from 0 to 1, such as {1}", option.name + "=1/10"));
  } else {
    c.fail_at(option.column, phrase("expected delay=A..B, loss=N/M or dup=N/M"));
  }
}

std::string selector_text(const sim::MessageSelector& s) {
  return s.id != 0 ? "m" + std::to_string(s.id) : s.type + " " + print_arrow({s.from, s.to});
}

std::string nth_text(const sim::MessageSelector& s) {
  return s.id != 0 || s.nth == 1 ? "" : " nth=" + std::to_string(s.nth);
}

}  // namespace

DirectedLink read_arrow(Cursor& c) {
  return c.link(phrase("a directed link, such as n1->n2 (or c1, or *)"));
}

std::string print_arrow(const DirectedLink& link) {
  return print(link.from) + "->" + print(link.to);
}

// Reads the arguments of `cut n1->n2` (one direction) or `cut n1 n2` (both directions).
sim::Cut read_cut(Cursor& c) {
  if (to_link(c.next_word())) {
    const DirectedLink link = read_arrow(c);
    return {link.from, link.to, false};
  }
  const sim::Endpoint from =
      c.endpoint(with_comma(phrase("a directed link such as n1->n2, or the first of two nodes")));
  return {from, c.endpoint(phrase("a node n1 to n9, a client c1.. or *")), true};
}

std::string print_cut(const sim::Cut& cut) {
  return cut.both ? print(cut.from) + " " + print(cut.to) : print_arrow({cut.from, cut.to});
}

// `mend` takes the same arguments as `cut`.
sim::Mend read_mend(Cursor& c) {
  const sim::Cut cut = read_cut(c);
  return {cut.from, cut.to, cut.both};
}

std::string print_mend(const sim::Mend& mend) { return print_cut({mend.from, mend.to, mend.both}); }

// Reads the arguments in a line such as `partition {n1 n2} {n3 n4 n5}`.
sim::Partition read_partition(Cursor& c) {
  sim::Partition command;
  std::vector<raft::NodeId> seen;
  do {
    c.expect(TokenKind::kOpenBrace, phrase("a group of nodes, such as {n1 n2}"));
    std::vector<raft::NodeId> group;
    do {
      const std::uint64_t column = c.column();
      const raft::NodeId node = c.node(phrase("a node of the group"));
      if (std::find(seen.begin(), seen.end(), node) != seen.end()) {
        c.fail_at(column, phrase("{1} stands in two places", raft::node_name(node)));
      }
      seen.push_back(node);
      group.push_back(node);
    } while (!c.failed() && !c.take(TokenKind::kCloseBrace));
    command.groups.push_back(std::move(group));
  } while (!c.at_end());
  return command;
}

std::string print_partition(const sim::Partition& command) {
  std::string out;
  for (const std::vector<raft::NodeId>& group : command.groups) {
    std::string nodes;
    for (const raft::NodeId node : group)
      nodes += (nodes.empty() ? "" : " ") + raft::node_name(node);
    out += (out.empty() ? "{" : " {") + nodes + "}";
  }
  return out;
}

// Reads the arguments in a line such as `links only n1-n2 n2-n3`.
sim::LinksOnly read_links(Cursor& c) {
  sim::LinksOnly command;
  c.expect("only", phrase("the word only"));
  if (c.take("none")) return command;
  do {
    const std::string_view text = c.next_word();
    const std::size_t dash = text.find('-');
    const bool split = dash != std::string_view::npos;
    const auto first = split ? to_node(text.substr(0, dash)) : std::nullopt;
    const auto second = split ? to_node(text.substr(dash + 1)) : std::nullopt;
    if (!first || !second || *first == *second) {
      c.fail_here(with_comma(phrase("a pair of nodes, such as n1-n2")));
    } else {
      command.links.emplace_back(*first, *second);
      c.take_any();
    }
  } while (!c.at_end());
  return command;
}

std::string print_links(const sim::LinksOnly& command) {
  std::string out = command.links.empty() ? "only none" : "only";
  for (const auto& [first, second] : command.links)
    out += " " + raft::node_name(first) + "-" + raft::node_name(second);
  return out;
}

// Reads the arguments in a line such as `link n1->* delay=1..3 loss=1/10 dup=1/20`.
sim::SetLink read_link(Cursor& c) {
  sim::SetLink command;
  const DirectedLink link = read_arrow(c);
  command.from = link.from;
  command.to = link.to;
  do {
    const auto option = c.option();
    if (!option) {
      c.fail_here(phrase("delay=A..B, loss=N/M or dup=N/M"));
    } else {
      parse_link_option(c, command, *option);
    }
  } while (!c.at_end());
  return command;
}

std::string print_link(const sim::SetLink& command) {
  std::string out = print_arrow({command.from, command.to});
  if (const auto& delay = command.delay) {
    out += " delay=" + sim::short_text(delay->low);
    if (delay->high != delay->low) out += ".." + sim::short_text(delay->high);
  }
  if (command.loss) out += " loss=" + ratio_text(*command.loss);
  if (command.duplicate) out += " dup=" + ratio_text(*command.duplicate);
  return out;
}

// Reads the preset's name in a line such as `network wan`.
sim::SetNetwork read_network(Cursor& c) {
  const std::uint64_t column = c.column();
  const Phrase presets = phrase("perfect, lan, wan, lossy or adversarial");
  sim::SetNetwork command{c.word(presets)};
  if (!sim::network_preset(command.preset)) {
    c.fail_at(column, phrase("expected {1} here, found {2}", presets, "'" + command.preset + "'"));
  }
  return command;
}

std::string print_network(const sim::SetNetwork& command) { return command.preset; }

// Reads the words that select a message, such as `m12` or `append n1->n3 nth=2`.
sim::MessageSelector read_selector(Cursor& c) {
  sim::MessageSelector selector = parse_selector(c);
  take_nth(c, selector);
  return selector;
}

std::string print_selector(const sim::MessageSelector& selector) {
  return selector_text(selector) + nth_text(selector);
}

// Reads the arguments in a line such as `delay m12 5` or `delay append n1->n3 5 nth=2`.
sim::DelayBy read_delay(Cursor& c) {
  sim::DelayBy command{parse_selector(c), c.duration(phrase("a time"))};
  take_nth(c, command.message);
  return command;
}

std::string print_delay(const sim::DelayBy& command) {
  return selector_text(command.message) + " " + sim::short_text(command.by) +
         nth_text(command.message);
}

}  // namespace scenario
