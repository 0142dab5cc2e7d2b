#include "app/front_ends/window/actions/completion.h"

#include <algorithm>

#include "app/explaining/why/question.h"
#include "app/simulation/cluster/config.h"
#include "app/simulation/scenario/parser.h"
#include "raft/mistakes.h"
#include "raft/node_name.h"

namespace ui {
namespace {

// Collects the words that one token of a usage line stands for. "nX" gives n1, n2, …, and
// "lose=unsynced|nothing" gives lose=unsynced and lose=nothing.
void add_token(std::string_view token, std::size_t nodes, std::vector<std::string>& out) {
  const std::size_t equal = token.find('=');
  const std::string head(token.substr(0, equal == std::string_view::npos ? 0 : equal + 1));
  for (std::size_t start = head.size(); start <= token.size();) {
    const std::size_t end = std::min(token.find('|', start), token.size());
    const std::string word(token.substr(start, end - start));
    start = end + 1;
    if (word == "nX" || word == "nY") {
      for (std::size_t n = 1; n <= nodes; ++n) out.push_back(head + raft::node_name({n}));
    } else if (!word.empty() &&
               word.find_first_not_of("abcdefghijklmnopqrstuvwxyz-") == std::string::npos) {
      out.push_back(head + word);
    } else if (!head.empty()) {
      out.push_back(head);
    }
  }
}

// Collects the words of a usage line, such as "nX [lose=unsynced|nothing]". Some may repeat.
void add_words(std::string_view usage, std::size_t nodes, std::vector<std::string>& out) {
  for (std::size_t start = 0; start < usage.size();) {
    const std::size_t end = std::min(usage.find_first_of(" [](),", start), usage.size());
    add_token(usage.substr(start, end - start), nodes, out);
    start = end + 1;
  }
}

// The words of predicates (docs/scenario.md).
constexpr std::string_view kPredicateStarts =
    "leader no role up halted term commit applied first last durable length vote log value result "
    "in-flight snapshots progress match disks committed peers voters converged not";
constexpr std::string_view kPredicateWords =
    "nX any leader follower pre-candidate candidate learner none probe replicate snapshot and or";

// Returns the words that can follow the text `before`: the names of mistakes for `mistake`, or the
// keys of options for `set`. Returns an empty list in all other cases.
std::vector<std::string> names_for(std::string_view command, std::string_view before) {
  std::vector<std::string> out;
  const std::size_t words = static_cast<std::size_t>(std::count(before.begin(), before.end(), ' '));
  if (command == "mistake" && words == 1) {
    for (std::uint64_t i = 0; i < raft::kMistakes; ++i)
      out.emplace_back(raft::mistake_name(static_cast<raft::Mistake>(i)));
  }
  const std::size_t node = before.find(" n");
  const bool of_node = node != std::string_view::npos && node + 2 < before.size() &&
                       before[node + 2] >= '1' && before[node + 2] <= '9';
  if (command == "set" && words == (of_node ? 2u : 1u)) {
    for (const sim::OptionValue& option :
         sim::option_values({}, of_node ? raft::NodeId{1} : raft::kNoNode))
      out.emplace_back(option.key);
  }
  return out;
}

}  // namespace

std::string Completion::rest_of(std::string_view text) const {
  const std::string word = common_prefix(candidates);
  const bool whole = candidates.size() == 1 && word.back() != '=';
  return word.substr(std::min(word.size(), text.size() - start)) + (whole ? " " : "");
}

Completion complete_predicate(std::string_view text, std::size_t nodes) {
  Completion out;
  out.start = text.find_last_of(" \t{(") + 1;
  const std::string_view before = text.substr(0, out.start), typed = text.substr(out.start);
  const bool starts = before.empty() || before.ends_with("(") || before.ends_with("not ") ||
                      before.ends_with("and ") || before.ends_with(" or ");
  const bool after_no = before == "no " || before.ends_with(" no ") || before.ends_with("(no ");
  add_words(after_no ? "leader"
            : starts ? kPredicateStarts
                     : kPredicateWords,
            nodes, out.candidates);
  std::erase_if(out.candidates,
                [typed](const std::string& word) { return !word.starts_with(typed); });
  return out;
}

Completion complete(std::string_view text, std::size_t nodes) {
  Completion out;
  const std::size_t first = std::min(text.find_first_not_of(" \t"), text.size());
  const std::size_t blank = text.find_last_of(" \t{");
  out.start = blank == std::string_view::npos ? 0 : blank + 1;
  const std::string_view typed = text.substr(out.start);
  std::vector<std::string> words;
  if (out.start <= first) {
    for (const scenario::CommandHelp& row : scenario::command_help()) words.emplace_back(row.word);
  } else {
    const std::string_view word =
        text.substr(first, std::min(text.find_first_of(" \t", first), text.size()) - first);
    for (const scenario::CommandHelp& row : scenario::command_help()) {
      if (row.word != word) continue;
      out.usage = std::string(row.usage);
      out.what = std::string(row.what);
      add_words(row.usage.substr(std::min(row.word.size(), row.usage.size())), nodes, words);
    }
    if (word == "why") words = why::question_starts();
    if (std::vector<std::string> names = names_for(word, text.substr(first, out.start - first));
        !names.empty()) {
      words = std::move(names);
    } else {
      // Node names can appear almost anywhere, in predicates and groups.
      for (std::size_t n = 1; n <= nodes; ++n) words.push_back(raft::node_name({n}));
    }
  }
  for (std::string& word : words) {
    const bool there =
        std::find(out.candidates.begin(), out.candidates.end(), word) != out.candidates.end();
    if (!there && word.starts_with(typed) && word != typed)
      out.candidates.push_back(std::move(word));
  }
  // Show a command's usage as soon as only one command matches.
  if (out.usage.empty() && !typed.empty()) {
    for (const scenario::CommandHelp& row : scenario::command_help()) {
      const bool only = out.candidates.size() == 1 && row.word == out.candidates[0];
      if (row.word != typed && !only) continue;
      out.usage = std::string(row.usage);
      out.what = std::string(row.what);
    }
  }
  return out;
}

std::string common_prefix(const std::vector<std::string>& candidates) {
  if (candidates.empty()) return "";
  std::string prefix = candidates.front();
  for (const std::string& word : candidates) {
    while (!word.starts_with(prefix)) prefix.pop_back();
  }
  return prefix;
}

}  // namespace ui
