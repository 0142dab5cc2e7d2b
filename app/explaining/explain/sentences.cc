#include "app/explaining/explain/sentences.h"

#include <algorithm>
#include <vector>

#include "app/pictures/desk_picture/leadership.h"
#include "app/pictures/desk_picture/logs.h"
#include "app/simulation/analysis/entries.h"
#include "app/simulation/teller/labels.h"
#include "app/support/words/lists.h"
#include "app/support/words/tr.h"

namespace explain {
namespace {

using sim::NodeState;
using sim::RoleName;
using words::node_label;
using words::tr;
using NodeList = std::vector<const sim::NodeView*>;

std::string term_of(const sim::NodeView& node) {
  return words::figure_text(node.term.value, node.unknown.term);
}

std::string names(const NodeList& nodes) {
  words::Phrase before;
  for (std::size_t i = 0; i + 1 < nodes.size(); ++i)
    before = words::with_item(before, words::Phrase::as_is(node_label(nodes[i]->id)));
  const std::string last = node_label(nodes.back()->id);
  return before.empty() ? last : tr("{1} and {2}", before.text(), last);
}

NodeList running_as(const sim::ClusterView& view, RoleName role) {
  NodeList out;
  for (const sim::NodeView& node : view.nodes) {
    // A node that has fallen silent counts only as the newest leader.
    const bool counts = !node.unknown.running || node.id == view.leader;
    if (node.state == NodeState::kUp && node.role == role && counts) out.push_back(&node);
  }
  return out;
}

std::string missing_sentence(const sim::ClusterView& view) {
  NodeList missing;
  for (const sim::NodeView& node : view.nodes) {
    if (node.state != NodeState::kUp) missing.push_back(&node);
  }
  if (missing.empty()) return "";
  if (missing.size() > 1) return tr("{1} do not run.", names(missing));
  return tr(missing[0]->state == NodeState::kPaused   ? "{1} is paused."
            : missing[0]->state == NodeState::kHalted ? "{1} has halted."
                                                      : "{1} is down.",
            names(missing));
}

std::string both(const std::string& first, const std::string& second) {
  return first + (first.empty() || second.empty() ? "" : " ") + second;
}

std::string leaders_sentence(const sim::ClusterView& view, const NodeList& leaders) {
  const sim::NodeView& one = *leaders.front();
  if (leaders.size() == 1) {
    if (scene::leads_in_vain(view, one)) return tr("{1} leads without a majority.", names(leaders));
    return both(tr("{1} leads term {2}.", names(leaders), term_of(one)), missing_sentence(view));
  }
  const sim::NodeView& other = *leaders.back();
  if (leaders.size() > 2 || one.unknown.term || other.unknown.term)
    return tr("{1} wear a crown.", names(leaders));
  if (one.term == other.term) return tr("{1} both lead term {2}.", names(leaders), term_of(one));
  return tr("{1} leads term {2}, {3} term {4}.", node_label(one.id), term_of(one),
            node_label(other.id), term_of(other));
}

}  // namespace

std::string cluster_sentence(const sim::ClusterView& view) {
  const NodeList leaders = running_as(view, RoleName::kLeader),
                 candidates = running_as(view, RoleName::kCandidate),
                 asking = running_as(view, RoleName::kPreCandidate);
  if (leaders.size() == 1 && candidates.size() == 1)
    return tr("{1} leads. {2} asks for votes.", names(leaders), names(candidates));
  if (!leaders.empty()) return leaders_sentence(view, leaders);
  if (!candidates.empty())
    return tr(candidates.size() == 1 ? "{1} asks for votes." : "{1} ask for votes.",
              names(candidates));
  if (!asking.empty())
    return tr(asking.size() == 1 ? "{1} asks for pre-votes." : "{1} ask for pre-votes.",
              names(asking));
  return both(missing_sentence(view), tr("Nobody leads."));
}

std::string node_standing(const sim::ClusterView& view, const sim::NodeView& node) {
  if (node.state != NodeState::kUp || node.role == RoleName::kLearner ||
      node.role == RoleName::kNone)
    return words::role_label(node);
  if (node.role == RoleName::kLeader)
    return tr(scene::leads_in_vain(view, node) ? "leads without a majority" : "leads");
  if (node.role != RoleName::kFollower) return tr("asks for votes");
  return node.leader == raft::kNoNode ? tr("knows no leader")
                                      : tr("follows {1}", node_label(node.leader));
}

const sim::NodeView* newest_log(const sim::ClusterView& view) {
  const sim::NodeView* leader = view.node(view.leader);
  return leader != nullptr ? leader : scene::longest_log(view);
}

EntrySentences entry_sentences(const sim::ClusterView& view, const sim::NodeView& node,
                               std::uint64_t index) {
  const auto hidden = [](const sim::NodeView& one) {
    return one.unknown.last || one.unknown.commit || one.unknown.durable || one.disk_lies;
  };
  if (node.log == nullptr || index < node.first.value || index > node.last.value ||
      std::any_of(view.nodes.begin(), view.nodes.end(), hidden))
    return {};
  const raft::EntryPtr entry = node.log->entry({index});
  if (entry == nullptr) return {};
  const std::string name = words::entry_label(*entry);
  const raft::Term committed = analysis::committed_term(view, {index});
  const std::uint64_t disks = analysis::holders_of(view, {{index}, entry->term}).stored.size();
  // After a violation, the newest leader's commits can end before an entry that others have
  // committed.
  const auto has_committed_it = [&](const sim::NodeView& one) {
    return one.commit.value >= index && analysis::term_in_log(one, {index}) == entry->term;
  };
  if (committed == entry->term ||
      (committed.value == 0 && std::any_of(view.nodes.begin(), view.nodes.end(), has_committed_it)))
    return {tr("{1} is committed.", name),
            tr("It is on {1} of {2} disks.", disks, view.nodes.size())};
  return {tr("{1} is on {2} of {3} disks.", name, disks, view.nodes.size()),
          tr(committed.value == 0 ? "It is not committed, so it may still be lost."
                                  : "Another entry is committed in its place.")};
}

}  // namespace explain
