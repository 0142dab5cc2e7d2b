#include "app/explaining/why/unreported.h"

#include <algorithm>
#include <cctype>
#include <vector>

#include "app/explaining/why/logs.h"
#include "app/simulation/scenario/text.h"
#include "app/support/words/lists.h"

namespace why {
namespace {

bool has_word(const std::string& text, const std::string& word) {
  const auto is_letter = [&text](std::size_t at) {
    return at < text.size() && std::isalnum(static_cast<unsigned char>(text[at])) != 0;
  };
  for (std::size_t at = text.find(word); at != std::string::npos; at = text.find(word, at + 1)) {
    if (!is_letter(at - 1) && !is_letter(at + word.size())) return true;
  }
  return false;
}

}  // namespace

std::optional<Phrase> unreported(const Moment& moment, const NodeView& node, NodeValue value) {
  const auto gap = [&](bool unknown, const Phrase& text) {
    return moment.is_trace() && unknown ? std::optional(text) : std::nullopt;
  };
  switch (value) {
    case NodeValue::kTerm:
      return gap(node.unknown.term, phrase("the trace does not report {1}'s term", node.id));
    case NodeValue::kVote:
      return gap(node.unknown.vote, phrase("the trace does not report {1}'s vote", node.id));
    case NodeValue::kRole:
      return gap(node.unknown.role, phrase("the trace does not report {1}'s role", node.id));
    case NodeValue::kCommit:
      return gap(node.unknown.commit,
                 phrase("the trace does not report {1}'s commit index", node.id));
    case NodeValue::kApplied:
      break;
  }
  return gap(node.unknown.applied,
             phrase("the trace does not report what {1} has applied", node.id));
}

std::optional<Phrase> unreported_entry(const Moment& moment, const NodeView& node,
                                       raft::Index index) {
  if (!moment.is_trace()) return std::nullopt;
  if (node.unknown.last) return phrase("the trace does not report {1}'s log", node.id);
  if (index.value == 0 || index > node.last || term_at(moment, node, index).value != 0)
    return std::nullopt;
  return phrase("the trace does not report which entry {1} has at index {2}", node.id, index);
}

std::optional<Phrase> unreported_leader(const Moment& moment) {
  if (!moment.is_trace()) return std::nullopt;
  if (const NodeView* leader = moment.view.node(moment.view.leader)) {
    if (const auto line = silent(moment, *leader)) return line->text;
    return unreported(moment, *leader, NodeValue::kTerm);
  }
  std::vector<NodeId> unknown;
  bool votes_are_sought = false;
  for (const NodeView& node : moment.view.nodes) {
    if (is_up(node) && node.unknown.role) unknown.push_back(node.id);
    if (!is_candidate(node)) continue;
    if (node.unknown.term) return unreported(moment, node, NodeValue::kTerm);
    votes_are_sought = true;
  }
  if (unknown.empty() || votes_are_sought) return std::nullopt;
  return phrase("the trace reports no leader, and no role of {1}", words::node_list(unknown));
}

bool may_have_forgotten(const Moment& moment, const NodeView& node) {
  return moment.is_trace() && node.state == sim::NodeState::kDown;
}

Answer not_reported(const Phrase& gap) { return {.reason = gap, .reported = false}; }

Answer request_in_trace() {
  return not_reported(phrase("a trace does not report what became of a client's request"));
}

Answer value_in_trace(const Moment& moment, const NodeView& node, const std::string& key) {
  Answer answer = not_reported(phrase("a trace does not report the values in a store"));
  raft::EntryPtr naming;
  const Fact* applying = moment.latest([&](const Fact& fact) {
    if (fact.node != node.id || fact.kind != FactKind::kApply || key.empty()) return false;
    for (const raft::EntryPtr& entry : fact.entries) {
      if (has_word(entry->data, key)) naming = entry;
    }
    return naming != nullptr;
  });
  if (applying == nullptr) return answer;
  add_event(answer, applying);
  answer.more.push_back(phrase("of the entries that name {1}, {2} last applied entry {3} ({4})",
                               scenario::printed_value(key), node.id, naming->index,
                               content_words(moment, *naming)));
  return answer;
}

void add_assumptions(const Moment& moment, Answer& answer) {
  if (!moment.is_trace() || moment.reports.members || !answer.counts_majority) return;
  answer.more.push_back(
      phrase("the trace does not report the members, so every node in it counts as a voter"));
}

}  // namespace why
