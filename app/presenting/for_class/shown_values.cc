#include "app/presenting/for_class/shown_values.h"

#include <algorithm>
#include <string>
#include <vector>

#include "app/presenting/for_class/content_parts.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/node_names.h"
#include "raft/quorum.h"

namespace presenting {
namespace {

using words::phrase;

// "n1–n3 n5"
std::string voter_ranges(std::vector<raft::NodeId> voters, const std::vector<std::string>& names) {
  std::sort(voters.begin(), voters.end());
  std::string text;
  for (std::size_t first = 0, last = 0; first < voters.size(); first = ++last) {
    while (last + 1 < voters.size() && voters[last + 1].value == voters[last].value + 1) ++last;
    text += (first == 0 ? "" : " ") + lesson::name_of_node(voters[first], names);
    if (last > first)
      text += (last == first + 1 ? " " : "–") + lesson::name_of_node(voters[last], names);
  }
  return text;
}

words::Phrase voters_note(const raft::ConfState& members, const std::vector<std::string>& names) {
  if (members.voters.empty()) return {};
  const std::string voters = voter_ranges(members.voters, names);
  if (members.outgoing.empty()) return phrase("voters {1}", voters);
  return phrase("old {1}, new {2}", voter_ranges(members.outgoing, names), voters);
}

std::string values_of_keys(const sim::NodeView& node, const std::vector<std::string>& keys) {
  if (node.unknown.store) return "?";
  std::string text;
  for (const std::string& key : keys) {
    const auto row = node.rows->find(key);
    const std::string value = if_short(row == node.rows->end() ? words::tr("no {1}", key)
                                                               : key + "=" + row->second.value);
    if (!value.empty()) text += (text.empty() ? "" : ", ") + value;
  }
  return text;
}

}  // namespace

void add_shown_values(const sim::ClusterView& view, const Subject& subject,
                      picture::Content& content) {
  for (picture::Node& out : content.nodes) {
    const sim::NodeView& node = *view.node(out.id);
    // A note about a violation or a lost entry matters more.
    if (out.note.danger) continue;
    if (!subject.keys.empty()) {
      const std::string values = values_of_keys(node, subject.keys);
      const bool in_circle = subject.form == picture::Form::kRing && subject.keys.size() == 1;
      out.value = in_circle ? values : "";
      if (!in_circle) out.note = {values.empty() ? words::Phrase() : phrase("store: {1}", values)};
    }
    if (subject.node_terms && out.term) out.note = {phrase("term {1}", *out.term)};
    if (out.health != picture::Health::kUp) continue;
    if (subject.timeouts && node.timer && out.role != picture::Role::kLeader &&
        raft::is_voter(node.config, node.id))
      out.note = {phrase("timeout {1}", node.timer->limit)};
    if (!subject.members) continue;
    out.note = {voters_note(node.config, subject.names)};
    // "no member" goes by the leader's list, and could contradict the node's own.
    if (!out.learner && !node.disk_full && !out.note.text.empty()) out.word = {};
  }
}

}  // namespace presenting
