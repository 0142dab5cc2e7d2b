#include "app/explaining/why/question.h"

#include <algorithm>
#include <array>

#include "app/simulation/scenario/cursor.h"
#include "app/simulation/scenario/other_words.h"
#include "app/simulation/scenario/text.h"
#include "app/support/characters/meant.h"
#include "app/support/words/server_names.h"
#include "raft/node_name.h"

namespace why {

using words::phrase;

namespace {

// The words that begin a question, and the arguments that follow in this order.
struct Form {
  Asks asks;
  std::string_view first, second;
  bool node = false, entry = false;
};
constexpr std::array kForms = {
    Form{Asks::kNotCommitted, "not", "committed", false, true},
    Form{Asks::kNotApplied, "not", "applied", true, true},
    Form{Asks::kNoLeader, "no", "leader"},
    Form{Asks::kNotLeader, "not", "leader", true},
    Form{Asks::kNotAnswered, "not", "answered"},
    Form{Asks::kBehind, "behind", "", true},
    Form{Asks::kTerm, "term", "", true},
    Form{Asks::kVote, "vote", "", true},
    Form{Asks::kCommit, "commit", "", true},
    Form{Asks::kValue, "value", "", true},
    Form{Asks::kRole, "role", "", true},
    Form{Asks::kApplied, "applied", "", true},
    Form{Asks::kFirst, "first", "", true},
    Form{Asks::kMatch, "match", "", true},
    Form{Asks::kCell, "log", "", true, true},
    Form{Asks::kMembers, "members", "", true},
    Form{Asks::kAnswer, "answer", ""},
    Form{Asks::kDecision, "decision", ""},
    Form{Asks::kViolated, "violated", ""},
};

std::optional<EntryId> to_entry(std::string_view word) {
  const std::size_t colon = word.find(':');
  const auto index = scenario::to_positive(word.substr(0, colon));
  if (!index) return std::nullopt;
  if (colon == std::string_view::npos) return EntryId{{*index}, {}};
  const auto term = scenario::to_positive(word.substr(colon + 1));
  return term ? std::optional(EntryId{{*index}, {*term}}) : std::nullopt;
}

// A trace that numbers its servers from 0 shows n1 as "S0" or "server 0".
raft::NodeId read_asked_node(scenario::Cursor& c) {
  const std::optional<std::uint64_t> first = words::server_number({1});
  const bool spelled_out = first && c.take("server");
  std::string_view word = c.next_word();
  if (!spelled_out && (word.starts_with('S') || word.starts_with('s')) && first) {
    word.remove_prefix(1);
  } else if (!spelled_out) {
    return c.node(phrase("a node"));
  }
  const auto number = word == "0" ? std::optional<std::uint64_t>(0) : scenario::to_positive(word);
  const bool exists = number && *number >= *first;
  return c.accept(exists ? std::optional(raft::NodeId{*number - *first + 1}) : std::nullopt,
                  phrase("a server"));
}

// Reads "171.2", the second decision of event 171.
void read_decision(scenario::Cursor& c, Question& question) {
  const std::string_view word = c.next_word();
  const std::size_t dot = word.find('.');
  const auto event = word.starts_with("0.") ? std::optional<std::uint64_t>(0)
                                            : scenario::to_positive(word.substr(0, dot));
  const auto number =
      dot == std::string_view::npos ? std::nullopt : scenario::to_positive(word.substr(dot + 1));
  const bool fits = event && number && *number <= UINT32_MAX;
  question.event =
      c.accept(fits ? event : std::nullopt, phrase("a decision, such as 171.2 (event and number)"));
  question.number = fits ? static_cast<std::uint32_t>(*number - 1) : 0;
}

bool names_request(Asks asks) { return asks == Asks::kNotAnswered || asks == Asks::kAnswer; }

Question read_question(scenario::Cursor& c) {
  c.take("why");
  for (const Form& form : kForms) {
    if (!(form.second.empty() ? c.take(form.first) : c.take(form.first, form.second))) continue;
    Question question{form.asks};
    if (form.node) question.node = read_asked_node(c);
    if (form.entry) {
      question.entry =
          c.accept(to_entry(c.next_word()), phrase("an entry, such as 4 or 4:2 (index and term)"));
    }
    if (form.asks == Asks::kMatch) question.peer = read_asked_node(c);
    if (form.asks == Asks::kDecision) read_decision(c, question);
    if (names_request(form.asks)) {
      question.request =
          c.accept(scenario::to_numbered('r', c.next_word()), phrase("a request, such as r3"));
    }
    if (form.asks == Asks::kValue) question.key = c.value(phrase("a key"));
    return question;
  }
  if (c.take("not")) c.fail_here(phrase("committed, applied, leader or answered"));
  c.fail_here(phrase(
      "a question (not committed 4, not applied n2 4, no leader, not leader n2, not answered r3, "
      "behind n3, role n1, term n1, vote n1, commit n1, applied n1, first n1, match n1 n2, log n1 "
      "4, "
      "members n1, value n1 x, answer r3, violated, failed)"));
  return {};
}

// Reads a question as its answer's title has it, such as "Why is n3 behind?". The words of the
// question go first, and then the node and the entry.
std::string usual_question(const scenario::LineWords& typed, raft::NodeId leader) {
  std::string question = "why";
  using scenario::is_listed;
  scenario::LineWords rest;
  for (const std::string& word : typed) {
    if (is_listed(word, "why is are has does there a the node entry property")) continue;
    if (is_listed(word, "lead leader") && (question == "why no" || question == "why not")) {
      question += " leader";
    } else if (word == "answer" && question == "why no") {
      question = "why not answered";
    } else if (is_listed(word,
                         "no not committed applied answered behind term vote commit value violated "
                         "role first match members")) {
      question += " " + word;
    } else {
      rest.push_back(word);
    }
  }
  if (!rest.empty() && question != "why not committed") {
    const raft::NodeId node = rest.front() == "leader"
                                  ? leader
                                  : scenario::to_node_loosely(rest.front()).value_or(raft::kNoNode);
    if (node != raft::kNoNode) rest.front() = raft::node_name(node);
  }
  return question + " " + scenario::line_of_words(rest);
}

// A question mark at the end belongs to no word.
std::string without_question_mark(std::string_view text) {
  std::string plain = characters::as_meant(text);
  plain.erase(plain.find_last_not_of("? \t") + 1);
  return plain;
}

}  // namespace

Result<Question> parse_question(std::string_view text) {
  const scenario::LexedLine line = scenario::lex(text);
  scenario::Cursor cursor(line);
  if (line.error) cursor.fail_at(line.error->column, line.error->message);
  Question question = read_question(cursor);
  cursor.finish();
  RAFT_TRY(cursor.status());
  return question;
}

Result<Question> parse_typed_question(std::string_view text, raft::NodeId leader) {
  Result<Question> exact = parse_question(text);
  if (exact) return exact;
  const scenario::LineWords typed = scenario::words_of_line(without_question_mark(text));
  Result<Question> usual = parse_question(usual_question(typed, leader));
  // `typed` is in lower case, and so may have another key than the text.
  const bool keeps_key =
      usual && (usual->key.empty() || text.find(" " + usual->key) != std::string_view::npos);
  return keeps_key ? usual : exact;
}

bool asks_why_failed(std::string_view text) {
  const std::string plain = without_question_mark(text);
  const scenario::LexedLine line = scenario::lex(plain);
  scenario::Cursor cursor(line);
  cursor.take("why");
  if (line.error || !cursor.take("failed")) return false;
  cursor.finish();
  return !cursor.error();
}

std::vector<std::string> question_starts() {
  std::vector<std::string> starts;
  for (const Form& form : kForms) {
    if (std::count(starts.begin(), starts.end(), form.first) == 0) starts.emplace_back(form.first);
  }
  return starts;
}

std::string print(EntryId entry) {
  const std::string index = std::to_string(entry.index.value);
  return entry.term.value == 0 ? index : index + ":" + std::to_string(entry.term.value);
}

std::string print(const Question& question) {
  std::string text;
  for (const Form& form : kForms) {
    if (form.asks != question.asks) continue;
    text = form.first;
    if (!form.second.empty()) text.append(" ").append(form.second);
    if (form.node) text += " " + raft::node_name(question.node);
    if (form.entry) text += " " + print(question.entry);
  }
  if (question.asks == Asks::kMatch) text += " " + raft::node_name(question.peer);
  if (question.asks == Asks::kDecision)
    text += " " + std::to_string(question.event) + "." + std::to_string(question.number + 1);
  if (names_request(question.asks)) text += " r" + std::to_string(question.request);
  if (question.asks == Asks::kValue) text += " " + scenario::printed_value(question.key);
  return text;
}

words::Phrase title(const Question& question) {
  switch (question.asks) {
    case Asks::kNotCommitted:
      return phrase("Why is entry {1} not committed?", print(question.entry));
    case Asks::kNotApplied:
      return phrase("Why has {1} not applied entry {2}?", question.node, print(question.entry));
    case Asks::kNoLeader:
      return phrase("Why is there no leader?");
    case Asks::kNotLeader:
      return phrase("Why does {1} not lead?", question.node);
    case Asks::kNotAnswered:
      return phrase("Why has r{1} no answer?", question.request);
    case Asks::kBehind:
      return phrase("Why is {1} behind?", question.node);
    case Asks::kTerm:
      return phrase("Where does {1}'s term come from?", question.node);
    case Asks::kVote:
      return phrase("Where does {1}'s vote come from?", question.node);
    case Asks::kCommit:
      return phrase("Where does {1}'s commit index come from?", question.node);
    case Asks::kValue:
      return phrase("Where does {1}'s value of {2} come from?", question.node,
                    scenario::printed_value(question.key));
    case Asks::kRole:
      return phrase("Where does {1}'s role come from?", question.node);
    case Asks::kApplied:
      return phrase("Where does {1}'s applied index come from?", question.node);
    case Asks::kFirst:
      return phrase("Why does {1}'s log begin there?", question.node);
    case Asks::kMatch:
      return phrase("Where does {1}'s match index for {2} come from?", question.node,
                    question.peer);
    case Asks::kCell:
      return phrase("What happened to {1}'s entry {2}?", question.node, question.entry.index);
    case Asks::kMembers:
      return phrase("Where do {1}'s members come from?", question.node);
    case Asks::kAnswer:
      return phrase("Where does the answer to r{1} come from?", question.request);
    case Asks::kDecision:
      return phrase("What led to this?");
    case Asks::kViolated:
      return phrase("Why is a check violated?");
  }
  return {};
}

}  // namespace why
