#include "app/explaining/explain/event_log.h"

#include <algorithm>
#include <cctype>

#include "app/explaining/explain/causes.h"
#include "app/simulation/analysis/facts.h"
#include "app/simulation/analysis/messages.h"
#include "app/simulation/scenario/cursor.h"
#include "app/simulation/teller/labels.h"
#include "app/support/characters/shortened.h"
#include "app/support/words/server_names.h"

namespace explain {
namespace {

// Heartbeats are most of a healthy cluster's traffic, so they are hidden unless the user searches.
bool is_noise(const sim::Fact& fact) {
  return (fact.kind == sim::FactKind::kSend || fact.kind == sim::FactKind::kReceive) &&
         analysis::is_heartbeat_type(fact.message_type);
}

bool in_group(const sim::Fact& fact, EventGroup group) {
  using sim::FactKind;
  switch (group) {
    case EventGroup::kAll:
      return true;
    case EventGroup::kMessages:
      return is_about_message(fact.kind);
    case EventGroup::kDisk:
      return fact.kind == FactKind::kDurable || fact.kind == FactKind::kCrash ||
             fact.kind == FactKind::kRestart || fact.kind == FactKind::kHalt ||
             fact.kind == FactKind::kSnapshot;
    case EventGroup::kClients:
      return fact.kind == FactKind::kRequest || fact.kind == FactKind::kCommand || fact.client != 0;
    case EventGroup::kDecisions:
      return !is_about_message(fact.kind) && fact.kind != FactKind::kDurable &&
             fact.kind != FactKind::kRequest && !is_routine_note(fact);
  }
  return true;
}

std::vector<std::string> split(const std::string& text) {
  std::vector<std::string> out;
  for (std::size_t start = 0; start < text.size();) {
    const std::size_t end = std::min(text.find(' ', start), text.size());
    if (end > start) out.push_back(text.substr(start, end - start));
    start = end + 1;
  }
  return out;
}

// Returns the number in a word such as "n3" (for `letter` 'n'), or 0 if the word has another form.
std::uint64_t numbered(const std::string& word, char letter) {
  if (word.size() < 2 || word.size() > 12 ||
      std::tolower(static_cast<unsigned char>(word[0])) != letter)
    return 0;
  return scenario::to_number(word.substr(1)).value_or(0);
}

// Returns the node that a word such as "n3" or "S2" names, or 0.
std::uint64_t node_in(const std::string& word) {
  const auto first = words::server_number({1});
  if (!first) return numbered(word, 'n');
  const std::uint64_t number = numbered(word, 's');
  const bool named = number > 0 || word == "s0" || word == "S0";
  return named && number >= *first ? number - *first + 1 : 0;
}

}  // namespace

bool contains_in_any_case(const std::string& text, const std::string& part) {
  return std::search(text.begin(), text.end(), part.begin(), part.end(), [](char a, char b) {
           return std::tolower(static_cast<unsigned char>(a)) ==
                  std::tolower(static_cast<unsigned char>(b));
         }) != text.end();
}

bool names_node(const std::string& text, raft::NodeId node) {
  for (const std::string& word : split(text)) {
    if (node_in(word) == node.value) return true;
  }
  return false;
}

std::string with_node_toggled(const std::string& text, raft::NodeId node) {
  std::string out;
  bool found = false;
  for (const std::string& word : split(text)) {
    if (node_in(word) == node.value) {
      found = true;
      continue;
    }
    out.append(out.empty() ? "" : " ").append(word);
  }
  if (!found) out.append(out.empty() ? "" : " ").append(words::node_label(node));
  return out;
}

LineFilter::LineFilter(const std::string& text) {
  for (const std::string& word : split(text)) {
    if (const std::uint64_t node = node_in(word)) {
      nodes_.push_back(node);
    } else if (const std::uint64_t term = numbered(word, 't')) {
      terms_.push_back(term);
    } else {
      words_.push_back(word);
    }
  }
}

bool LineFilter::passes(raft::NodeId node, raft::Term term) const {
  const auto among = [](const std::vector<std::uint64_t>& list, std::uint64_t value) {
    return list.empty() || std::find(list.begin(), list.end(), value) != list.end();
  };
  return among(nodes_, node.value) && among(terms_, term.value);
}

bool LineFilter::passes(const std::string& what, const std::string& why) const {
  return std::all_of(words_.begin(), words_.end(), [&](const std::string& word) {
    return contains_in_any_case(what, word) || contains_in_any_case(why, word);
  });
}

void EventLog::update(const std::deque<sim::Fact>& facts, const EventFilter& filter,
                      const Words& words_of, std::uint64_t telling) {
  const bool other = filter != filter_ || words::language() != language_ || telling != telling_;
  telling_ = telling;
  if (other || facts.empty() || facts.back().id < last_) {
    filter_ = filter;
    language_ = words::language();
    text_ = LineFilter(filter.text);
    lines_.clear();
    last_ = 0;
  }
  if (facts.empty()) return;
  while (!lines_.empty() && lines_.front().id < facts.front().id) lines_.pop_front();
  for (auto first = analysis::fact_after(facts, last_); first != facts.end(); ++first) {
    if (!text_.has_words() && is_noise(*first)) continue;
    if (!in_group(*first, filter_.group) || !text_.passes(first->node, first->term)) continue;
    const words::Narration words = words_of(*first);
    EventLine line{first->id,
                   first->event,
                   first->at,
                   first->node,
                   first->term,
                   characters::shortened(words.what.text(), 300),
                   characters::shortened(words.reason.text(), 300),
                   words.rule};
    if (text_.passes(line.what, line.why)) lines_.push_back(std::move(line));
  }
  last_ = facts.back().id;
}

}  // namespace explain
