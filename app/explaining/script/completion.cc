#include "app/explaining/script/completion.h"

#include <algorithm>

#include "app/explaining/script/completion_words.h"
#include "app/explaining/script/option_words.h"
#include "app/explaining/why/question.h"
#include "app/simulation/cluster/config.h"
#include "app/simulation/cluster/message_pattern.h"
#include "app/simulation/scenario/cursor.h"
#include "app/simulation/scenario/other_words.h"
#include "app/simulation/scenario/parser.h"
#include "app/support/characters/unicode.h"
#include "raft/mistakes.h"

namespace script {
namespace {

// Collects the words that one token of a usage line stands for. "nX" gives n1, n2, …, and
// "lose=unsynced|nothing" gives lose=unsynced and lose=nothing.
void add_usage_token(std::string_view token, const Surroundings& around, Candidates& out) {
  const std::size_t equal = token.find('=');
  const std::string head(token.substr(0, equal == std::string_view::npos ? 0 : equal + 1));
  for (std::size_t start = head.size(); start <= token.size();) {
    const std::size_t end = std::min(token.find('|', start), token.size());
    const std::string word(token.substr(start, end - start));
    start = end + 1;
    if (word == "nX->nY") {
      add_link_names(around, out);
    } else if (word.ends_with("nX") || word == "nY") {
      add_node_names(around, out, head + word.substr(0, word.size() - 2));
    } else if (word == "TYPE") {
      for (const std::string_view type : sim::kMessageTypes) out.emplace_back(type);
    } else if (!word.empty() &&
               word.find_first_not_of("abcdefghijklmnopqrstuvwxyz-") == std::string::npos) {
      out.push_back(head + word);
    } else if (!head.empty() && word.find(':') == std::string::npos) {
      out.push_back(head);
    }
  }
}

// Collects the words of a usage line, such as "nX [lose=unsynced|nothing]". Some may repeat.
void add_usage_words(std::string_view usage, const Surroundings& around, Candidates& out) {
  for (std::size_t start = 0; start < usage.size();) {
    const std::size_t end = std::min(usage.find_first_of(" [](),", start), usage.size());
    add_usage_token(usage.substr(start, end - start), around, out);
    start = end + 1;
  }
}

// True if the parser finds nothing wrong before the end of the line.
bool may_go_on_from(const std::string& line) {
  const scenario::ParsedLine parsed = scenario::parse_as_written(line);
  return !parsed.error || parsed.error->column >= scenario::lex(line).end_column;
}

void add_option_words(const TypedSoFar& typed, const Surroundings& around, Candidates& out) {
  const auto node = typed.words.size() > 1 ? scenario::to_node(typed.words[1]) : std::nullopt;
  const std::size_t key_at = node ? 2 : 1;
  const auto config = around.view == nullptr ? sim::ClusterConfig() : around.view->config;
  for (const auto& [key, value, expects] :
       sim::option_values(config, node.value_or(raft::kNoNode))) {
    if (typed.words.size() == key_at) out.push_back(key);
    if (typed.words.size() != key_at + 1 || typed.words.back() != key) continue;
    for (const char* choices : {"on off", "safe lease", "random aligned"}) {
      if (scenario::is_listed(value, choices)) add_usage_words(choices, around, out);
    }
    out.push_back(value);
  }
  if (typed.words.size() == 1) add_node_names(around, out);
}

// Returns false unless the place takes any word: a key, a value, an option or a folder.
bool add_free_words(std::string_view verb, const TypedSoFar& typed, const Surroundings& around,
                    Candidates& out) {
  const std::size_t place = typed.words.size();
  if (verb == "set") {
    add_option_words(typed, around, out);
  } else if ((place == 1 && scenario::is_listed(verb, "put get delete scan cas append")) ||
             (place == 2 && verb == "scan") || (verb == "disk" && typed.words.back() == "kv")) {
    add_known_keys(around, typed.last, out);
  } else if (place == 2 && verb == "cas") {
    add_known_values(around, typed.words[1], out);
  } else {
    return (place == 2 && scenario::is_listed(verb, "put append")) ||
           (place == 3 && verb == "cas") || verb == "disk-images";
  }
  return true;
}

// `before` is the line up to the word that is being typed.
Candidates argument_words(const scenario::CommandHelp& help, const std::string& before,
                          const TypedSoFar& typed, const Surroundings& around) {
  const std::string_view verb = help.word;
  Candidates out;
  if (add_free_words(verb, typed, around, out)) return out;
  add_node_names(around, out);
  add_usage_words(help.usage.substr(verb.size()), around, out);
  // The usage lines leave out the rarer words.
  if (scenario::is_listed(verb, "get delete scan cas append"))
    add_usage_words("via as", around, out);
  if (verb == "disk") add_usage_words("read-error misdirect lie after=N once always", around, out);
  if (verb == "disk") out.insert(out.end(), {"rot log", "rot vote", "rot kv"});
  for (std::uint64_t i = 0; verb == "mistake" && i < raft::kMistakes; ++i)
    out.emplace_back(raft::mistake_name(static_cast<raft::Mistake>(i)));
  keep_continuations(typed.last, out);
  // In another spelling, the parser cannot tell which words fit.
  if (may_go_on_from(before))
    std::erase_if(out, [&](const std::string& word) { return !may_go_on_from(before + word); });
  // The nodes to which the command applies come first: `restart` begins with those that are down.
  auto next = out.begin();
  for (auto word = out.begin(); around.view != nullptr && word != out.end(); ++word) {
    const auto* const node = around.view->node(scenario::to_node(*word).value_or(raft::kNoNode));
    if (node != nullptr && scenario::applies_to(verb, *node)) std::rotate(next++, word, word + 1);
  }
  return out;
}

// `text` follows the word `verb`.
Completion complete_condition(std::string_view verb, std::string_view text,
                              const Surroundings& around) {
  Completion out = complete_predicate(text, around);
  const TypedSoFar typed(text);
  const auto follows = [&](std::string_view word) {
    return typed.words.size() == 1 && typed.words.back() == word;
  };
  Candidates& all = out.candidates;
  if (verb != "expect") {
    if (scenario::parse_predicate(text.substr(0, out.start)))
      all.emplace_back(verb == "until" ? "within" : "for");
  } else if (typed.words.empty()) {
    all.insert(all.end(), {"violation", "linearizable"});
  } else if (follows("no") || follows("first")) {
    all.emplace_back(follows("no") ? "violations" : "violation");
    out.usage.clear();
  } else if (typed.words.size() <= 2 && typed.words.back() == "violation") {
    out.usage.clear();
    for (std::uint8_t i = 0; i < check::kProperties; ++i)
      all.emplace_back(check::property_name(static_cast<check::Property>(i)));
  }
  keep_continuations(text.substr(out.start), all);
  return out;
}

const scenario::CommandHelp* help_for_verb(std::string_view verb) {
  for (const scenario::CommandHelp& row : scenario::command_help()) {
    if (row.word == verb) return &row;
  }
  return nullptr;
}

}  // namespace

std::string Completion::rest_of(std::string_view text) const {
  const std::string word = common_prefix(candidates);
  const bool whole = candidates.size() == 1 && (word.size() <= 2 || word.back() != '=');
  return word.substr(std::min(word.size(), text.size() - start)) + (whole ? " " : "");
}

Completion complete(std::string_view text, const Surroundings& around) {
  constexpr std::size_t kLongestLine = 2000;
  Completion out;
  out.start = text.size();
  if (text.size() > kLongestLine) return out;
  const TypedSoFar typed(text);
  if (typed.in_comment) return out;
  out.start -= typed.last.size();
  const scenario::CommandHelp* help = nullptr;
  if (typed.words.empty()) {
    for (const scenario::CommandHelp& row : scenario::command_help()) {
      if (row.in_files || !around.in_file) out.candidates.emplace_back(row.word);
    }
    keep_continuations(typed.last, out.candidates);
    // Show a command's usage as soon as only one command matches.
    help = help_for_verb(typed.last);
    if (help == nullptr && out.candidates.size() == 1) help = help_for_verb(out.candidates.front());
  } else {
    const std::string_view first = typed.words.front();
    const std::string verb = scenario::usual_verb(characters::in_small_letters(first)).text;
    const std::size_t rest = static_cast<std::size_t>(first.data() - text.data()) + first.size();
    help = help_for_verb(verb);
    if (scenario::is_listed(verb, "expect until never")) {
      out = complete_condition(verb, text.substr(rest), around);
      out.start += rest;
    } else if (help != nullptr) {
      out.candidates = argument_words(
          *help, verb + std::string(text.substr(rest, out.start - rest)), typed, around);
    } else {
      if (verb == "why" && !around.in_file) out.candidates = why::question_starts();
      add_node_names(around, out.candidates);
    }
    keep_continuations(text.substr(out.start), out.candidates);
    if (verb == "set" && around.in_file) {
      const words::Phrase of_key = option_note(typed.words.back(), around.view);
      for (const std::string& word : out.candidates)
        out.notes.push_back(of_key.empty() ? option_note(word, around.view) : of_key);
    }
  }
  if (help != nullptr) {
    if (out.usage.empty()) out.usage = help->usage;
    out.what = help->what;
  }
  return out;
}

std::string common_prefix(const std::vector<std::string>& candidates) {
  if (candidates.empty()) return "";
  std::string_view prefix = candidates.front();
  for (const std::string& word : candidates) {
    while (!word.starts_with(prefix)) prefix = characters::beginning(prefix, prefix.size() - 1);
  }
  return std::string(prefix);
}

}  // namespace script
