#include "app/simulation/scenario/advice.h"

#include <algorithm>
#include <cstdint>
#include <utility>
#include <vector>

#include "app/simulation/cluster/dialect.h"
#include "app/simulation/scenario/cursor.h"
#include "app/simulation/scenario/other_words.h"
#include "app/simulation/scenario/parser.h"
#include "app/simulation/scenario/print.h"
#include "app/simulation/scenario/spelling.h"
#include "app/simulation/scenario/text.h"
#include "app/support/characters/meant.h"
#include "raft/node_name.h"

namespace scenario {
namespace {

// `@` stands for a node to which the command applies, `%` for a new node, and `$` for a message.
constexpr const char* kExampleLines[] = {"seed 42",
                                         "nodes 3",
                                         "rules 7",
                                         "dialect figure-2",
                                         "disk-images databases",
                                         "boot n1 log=1,1",
                                         "set pre-vote on",
                                         "network wan",
                                         "tick 5",
                                         "step 1",
                                         "never term @ < 0 for 10",
                                         "until leader any",
                                         "put x 1",
                                         "get x",
                                         "delete x",
                                         "scan a z",
                                         "cas x 1 2",
                                         "append x 1",
                                         "clients 3",
                                         "campaign @",
                                         "transfer @",
                                         "forget-leader @",
                                         "compact",
                                         "crash @",
                                         "sync @",
                                         "restart @",
                                         "pause @",
                                         "resume @",
                                         "clock @ 3/2",
                                         "timer @ 1",
                                         "partition {@}",
                                         "links only n1-n2",
                                         "cut n1 n2",
                                         "mend n1 n2",
                                         "heal",
                                         "link n1->n2 delay=2",
                                         "hold n1->n2",
                                         "release n1->n2",
                                         "deliver $",
                                         "drop $",
                                         "dup $",
                                         "delay $ 5",
                                         "disk @ full",
                                         "mistake vote-twice on",
                                         "change +%",
                                         "read-index @",
                                         "bookmark \"here\"",
                                         "say \"Watch n1\"",
                                         "expect term @ >= 0",
                                         "back 1"};

bool can_set(const sim::SetOption& set, const sim::ClusterView* view) {
  sim::ClusterConfig config = view == nullptr ? sim::ClusterConfig() : view->config;
  return sim::set_option(config, set.node, set.key, set.value, sim::kMaxNodes).has_value();
}

// Returns the id of a message that is still on its link, or 0.
std::uint64_t message_under_way(const sim::ClusterView* view) {
  if (view == nullptr) return 0;
  for (const sim::MessageView& message : view->messages) {
    if (!message.at_receiver) return message.id;
  }
  return 0;
}

// True if the line's nodes and messages exist, and the command applies to them.
bool names_what_is_there(const std::string& line, const sim::ClusterView& view) {
  const std::string verb = line.substr(0, line.find(' '));
  raft::NodeId named;
  for (std::size_t at = 1; at < line.size(); ++at) {
    const auto id = to_node(line.substr(at, 2));
    if (!id || line[at - 1] == '+' || line[at - 1] == '~') continue;
    // No link leads from a node to itself.
    if (is_listed(verb, "cut mend hold release link") && std::exchange(named, *id) == *id)
      return false;
    if (view.node(*id) == nullptr || !applies_to(verb, *view.node(*id))) return false;
    if (verb == "sync" && view.node(*id)->durable >= view.node(*id)->last) return false;
  }
  if (is_listed(verb, "deliver drop dup delay"))
    return line == example_of(verb, &view) && message_under_way(&view) != 0;
  if (is_listed(verb, "cut mend hold release link")) return view.nodes.size() > 1;
  if (verb == "step")
    return std::any_of(view.nodes.begin(), view.nodes.end(),
                       [](const sim::NodeView& node) { return node.state == sim::NodeState::kUp; });
  if (!is_listed(verb, "transfer compact change"))
    return !is_listed(verb, "seed nodes rules dialect disk-images boot");
  const sim::NodeView* const leader = view.node(view.leader);
  return leader != nullptr && leader->state == sim::NodeState::kUp;
}

bool is_worth_offering(const std::string& line, const sim::ClusterView* view) {
  const std::optional<Statement> statement = parse_as_written(line).statement;
  if (!statement) return false;
  const auto* const set = std::get_if<sim::SetOption>(std::get_if<sim::Command>(&statement->what));
  if (set != nullptr && !can_set(*set, view)) return false;
  if (view == nullptr) return true;
  const auto* const command = std::get_if<sim::Command>(&statement->what);
  if (command != nullptr && !sim::check_dialect(view->config, *command)) return false;
  if (const auto* compact =
          std::get_if<sim::Compact>(std::get_if<sim::Command>(&statement->what))) {
    const sim::NodeView* const leader = view->node(view->leader);
    if (leader == nullptr || compact->to > leader->applied.value) return false;
    if (compact->node != raft::kNoNode && compact->node != leader->id) return false;
  }
  // Nobody knows what a wait will bring, unless its condition holds already.
  if (const auto* until = std::get_if<Until>(&statement->what))
    return evaluate(until->predicate, *view);
  if (const auto* expect = std::get_if<Expect>(&statement->what))
    return evaluate(expect->predicate, *view);
  const auto* const never = std::get_if<Never>(&statement->what);
  if (never != nullptr && evaluate(never->predicate, *view)) return false;
  return names_what_is_there(line, *view);
}

// `set` with a key that is nearly an option means that option. With any other key it means `put`.
void add_option_guesses(LineWords words, const sim::ClusterView* view, LineWords& guesses) {
  if (words.size() < 2) return;
  if (words.size() == (to_node(words[1]) ? 3U : 2U)) words.emplace_back("1");
  const std::size_t at = words.size() - 2;
  const std::string key = characters::as_meant(words[at]), value = words.back();
  const std::string write = "put " + line_of_words(words, 1);
  if (value == "lease") guesses.emplace_back("set check-quorum on");
  if (is_listed(key, "seed nodes dialect network clients")) guesses.push_back(key + " " + value);
  const std::string stem = key.substr(0, key.find_first_of("-_"));
  const auto options =
      sim::option_values(view == nullptr ? sim::ClusterConfig() : view->config, {});
  for (const bool by_stem : {false, true}) {
    for (const sim::OptionValue& option : options) {
      const bool near = by_stem ? stem.size() > 3 && option.key.find(stem) != std::string::npos
                                : key.size() > 3 && !nearest_word(key, {option.key}).empty();
      if (!near) continue;
      words[at] = option.key;
      guesses.push_back(line_of_words(words));
      const std::string number = value.substr(0, value.find_first_not_of("0123456789."));
      const std::string other = option.value == "off" ? "on" : option.value;
      for (const std::string& tried : {value, number, other}) {
        if (to_node(words[1]))
          guesses.push_back("set " + words[1] + " " + option.key + " " + tried);
        guesses.push_back("set " + option.key + " " + tried);
      }
    }
  }
  guesses.push_back(write);
}

// A condition is never shortened, because the rest would check less.
void add_condition_guesses(const LineWords& words, LineWords& guesses) {
  const std::string limit = words.front() == "never" ? "for" : "within";
  for (std::size_t at = 2; at < words.size(); ++at) {
    LineWords other = words;
    other[at] = is_listed(words[at], "for within in during") ? limit : "= " + words[at];
    guesses.push_back(line_of_words(other));
  }
  guesses.push_back(line_of_words(words) + " for 10");
  // expect x = 1
  if (words.size() > 3 && words[2] == "=" && !to_node(words[1]) &&
      !is_listed(words[1],
                 "leader role term vote commit applied first last stabled length log value result"))
    guesses.push_back(words[0] + (to_numbered('r', words[1]) ? " result " : " value n1 ") +
                      line_of_words(words, 1));
}

// Returns what a line that is still wrong in the usual spelling may mean. The likeliest is first.
LineWords guesses_for(const LineWords& words, const sim::ClusterView* view) {
  const std::string line = line_of_words(words), &verb = words.front();
  LineWords guesses;
  if (verb == "set") add_option_guesses(words, view, guesses);
  if (words.size() == 1 || verb == "set") return guesses;
  const bool parses = parse_as_written(line).statement.has_value();
  if (parses && line.ends_with("read=lease")) guesses.emplace_back("set check-quorum on");
  if (verb == "restart") guesses.push_back("resume " + words[1]);
  if (verb == "resume") guesses.push_back("restart " + words[1]);
  if (parses) return guesses;
  if (is_listed(verb, "expect until never")) {
    add_condition_guesses(words, guesses);
    return guesses;
  }
  // get x n2, and compact n1 4
  const std::string but_last = line.substr(0, line.size() - words.back().size());
  for (const char* left_out : {"via ", "to "}) {
    if (words.size() > 2) guesses.push_back(but_last + left_out + words.back());
  }
  if (words.back() == "locally") guesses.push_back(but_last + "read=local");
  if (verb == "get") guesses.push_back("get " + words[1].substr(0, words[1].find(',')));
  if (verb == "delay" && words.size() > 2) {
    const std::string end = words.size() > 3 ? words[2] : "*";
    guesses.push_back("link " + words[1] + (to_link(words[1]) ? "" : "->" + end) +
                      " delay=" + words.back());
  }
  if (is_listed(verb, "put append") && words.size() > 3 &&
      line.find_first_of("=\"") == std::string::npos && !is_listed(words[3], "via as"))
    guesses.push_back(verb + " " + words[1] + " " +
                      printed_value(line_of_words(words, words[2] == "to" ? 3 : 2)));
  if (is_listed(verb, "tick step"))
    guesses.push_back(verb + " " + words[1].substr(0, words[1].find_first_not_of("0123456789.")));
  if (is_listed(verb, "hold release link") && words.size() == 3)
    guesses.push_back(verb + " " + words[1] + "->" + words[2]);
  for (const char* end : {" 1", " on", " full", " delay=2", "->*", "->* delay=2"})
    guesses.push_back(line + end);
  for (LineWords fewer = words; fewer.size() > 2;) {
    fewer.pop_back();
    guesses.push_back(line_of_words(fewer));
  }
  return guesses;
}

// Returns the line as the printer writes it, or "" if it does not parse.
std::string as_printed(const std::string& line) {
  const std::optional<Statement> statement = parse_as_written(line).statement;
  return statement ? print(*statement) : "";
}

// Returns the line with a node's name at each other place, as for `set apply-latency n2 5`.
LineWords with_node_moved(const LineWords& words) {
  constexpr std::size_t kMostReordered = 16;
  LineWords guesses;
  if (words.size() < 2 || words.size() > kMostReordered ||
      parse_line(line_of_words(words)).statement)
    return guesses;
  for (std::size_t from = 0; from < words.size(); ++from) {
    if (!to_node(words[from])) continue;
    // In a request, a node without its `via` would become a key or a value.
    const bool via = from > 1 && words[from - 1] == "via";
    if (!via && is_listed(words[from == 0 ? 1 : 0], "put get delete scan cas append")) continue;
    for (std::size_t to = via ? words.size() - 1 : 0; to < words.size(); ++to) {
      LineWords moved = words;
      moved[from].clear();
      if (via) moved[from - 1].clear();
      moved[to] += (via ? " via " : " ") + words[from];
      guesses.push_back(line_of_words(moved));
    }
  }
  return guesses;
}

struct GuessedMeaning {
  std::string meant;   // empty if there is no good guess
  std::string failed;  // the line that must not be offered, as the printer writes it
  LineWords words;     // in the usual spelling; none if the command is unknown
};

GuessedMeaning guess_meaning(std::string_view line, const sim::ClusterView* view) {
  Spelling spelling = usual_spelling(line, view);
  // Without a doubt, the line in this spelling is the one that has failed.
  const std::string failed = spelling.doubt.empty() && spelling.lines.size() == 1
                                 ? as_printed(spelling.lines.front())
                                 : "";
  if (spelling.lines.empty()) spelling = usual_spelling(line.substr(0, line.find(' ')), view);
  LineWords words = words_of_line(spelling.lines.empty() ? "" : spelling.lines.front());
  if (!words.empty() && example_of(words.front(), view).empty()) {
    words.front() = mistyped_verb(words.front());
    spelling = usual_spelling(words.front().empty() ? "" : line_of_words(words), view);
    words = words_of_line(spelling.lines.empty() ? "" : spelling.lines.front());
  }
  // A file is read before it runs, so nobody knows yet which node will have stopped.
  if (view == nullptr && words.size() == 1 && is_listed(words.front(), "restart resume"))
    return {words.front() + " all", failed, words};
  for (const LineWords& guesses : {spelling.lines, with_node_moved(words_of_line(line)),
                                   words.empty() ? words : guesses_for(words, view)}) {
    for (const std::string& guess : guesses) {
      if (is_worth_offering(guess, view) && as_printed(guess) != failed)
        return {as_printed(guess), failed, words};
    }
  }
  return {"", failed, words};
}

}  // namespace

std::string example_of(std::string_view verb, const sim::ClusterView* view) {
  std::string line;
  for (const std::string_view example : kExampleLines) {
    if (example.substr(0, example.find(' ')) == verb) line = example;
  }
  const std::size_t gap = line.find_first_of("@%$");
  if (gap == std::string::npos) return line;
  if (line[gap] == '$')
    return line.replace(gap, 1,
                        "m" + std::to_string(std::max<std::uint64_t>(message_under_way(view), 1)));
  raft::NodeId chosen{line[gap] == '%' ? 6U : 1U};
  for (raft::NodeId id{sim::kMaxNodes}; view != nullptr && id != raft::kNoNode; --id.value) {
    const sim::NodeView* const node = view->node(id);
    if (id == view->leader && is_listed(verb, "campaign transfer forget-leader")) continue;
    if (line[gap] == '%' ? node == nullptr : node != nullptr && applies_to(verb, *node))
      chosen = id;
  }
  return line.replace(gap, 1, raft::node_name(chosen));
}

std::string likely_meaning(std::string_view line, const sim::ClusterView* view) {
  return guess_meaning(line, view).meant;
}

std::string offer_for(std::string_view line, const sim::ClusterView* view) {
  const auto [meant, failed, words] = guess_meaning(line, view);
  if (!meant.empty()) return meant;
  if (words.empty()) return "put x 1";
  const std::string& verb = words.front();
  // Only a node that has crashed can restart, and only a paused one can resume.
  std::string first = "restart";
  if (is_listed(verb, "restart resume")) first = verb == "restart" ? "crash" : "pause";
  for (const std::string& other :
       {example_of(verb, view), first + " " + words.back(), example_of(first, view)}) {
    if (is_worth_offering(other, view) && as_printed(other) != failed) return other;
  }
  return "tick 10";
}

Phrase with_offer(const Phrase& message, std::string_view line, const sim::ClusterView* view) {
  return phrase("{1}; try: {2}", message, offer_for(line, view));
}

}  // namespace scenario
