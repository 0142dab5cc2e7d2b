// Marks a violation in the class picture: the entry that was committed, and what took its place.
#include <algorithm>

#include "app/presenting/for_class/content_parts.h"

namespace presenting {
namespace {

using words::phrase;

// Returns the first of the node's latest committed entries that `other` lacks, or null. It skips
// those before `from`.
raft::EntryPtr first_lacking(const sim::NodeView& node, const sim::NodeView& other, bool leads,
                             raft::Index from) {
  constexpr std::uint64_t kLookedAt = 64;
  const std::uint64_t last = leads ? node.commit.value : std::min(node.commit, other.commit).value;
  if (other.unknown.last) return nullptr;
  const std::uint64_t first =
      std::max({from.value, other.first.value, last - std::min(last, kLookedAt)});
  for (std::uint64_t i = first; i <= last; ++i) {
    const raft::EntryPtr own = entry_of(node, i), theirs = entry_of(other, i);
    const bool differs =
        theirs == nullptr ? i > other.last.value : own != nullptr && own->term != theirs->term;
    if (own != nullptr && differs) return own;
  }
  return nullptr;
}

raft::EntryPtr betrayed_entry(const sim::ClusterView& view, raft::Index from) {
  for (const sim::NodeView& node : view.nodes) {
    for (const sim::NodeView& other : view.nodes) {
      // A leader of an older term need not have it.
      const bool leads = other.id == view.leader && other.term >= node.term;
      if (raft::EntryPtr entry = first_lacking(node, other, leads, from)) return entry;
    }
  }
  return nullptr;
}

// Free play shows the check's own sentence, which names the last entry of a commit. A lesson has
// its own words, and marks the first entry that is lacking.
raft::EntryPtr entry_to_mark(const Stage& stage, const Subject& subject) {
  const check::Violation& violation = *stage.alarm();
  if (subject.is_free_play() && violation.property == check::Property::kLeaderCompleteness) {
    const sim::Fact* commit = last_fact(stage, [&](const sim::Fact& fact) {
      return fact.kind == sim::FactKind::kCommit &&
             (fact.id == violation.earlier.id || fact.id == violation.later.id);
    });
    if (commit != nullptr) {
      if (raft::EntryPtr named = betrayed_entry(stage.view(), commit->commit)) return named;
    }
  }
  return betrayed_entry(stage.view(), {});
}

picture::Note note_for(const Stage& stage, const sim::NodeView& node, const raft::Entry& entry) {
  const raft::EntryPtr own = entry_of(node, entry.index.value);
  if (own != nullptr && node.commit >= entry.index)
    return {own->term == entry.term ? phrase("committed") : phrase("committed another one"),
            own->term != entry.term};
  if ((own != nullptr && own->term == entry.term) || node.first > entry.index || node.unknown.last)
    return {};
  const sim::Fact* had = last_fact(stage, [&](const sim::Fact& fact) {
    return fact.kind == sim::FactKind::kAppend && fact.node == node.id &&
           std::any_of(fact.entries.begin(), fact.entries.end(), [&](const raft::EntryPtr& one) {
             return one != nullptr && one->index == entry.index && one->term == entry.term;
           });
  });
  const std::string command = command_of(entry).value_or("");
  if (had != nullptr) return {phrase("had"), true, entry.term, command};
  if (node.id != stage.view().leader) return {};
  return {command.empty() ? phrase("leads without it") : phrase("leads without {1}", command),
          true};
}

}  // namespace

void add_violation(const Stage& stage, const Subject& subject, picture::Content& content) {
  using enum check::Property;
  const check::Violation& violation = *stage.alarm();
  const bool of_entries =
      violation.property == kLeaderCompleteness || violation.property == kStateMachineSafety;
  const raft::EntryPtr entry = of_entries ? entry_to_mark(stage, subject) : nullptr;
  if (entry == nullptr) {
    content.highlighted_nodes = violation.nodes;
    return;
  }
  content.highlights = {{entry->index.value, entry->index.value}};
  content.highlighted_nodes.clear();
  content.numbers = false;
  for (picture::Node& node : content.nodes)
    node.note = note_for(stage, *stage.view().node(node.id), *entry);
}

}  // namespace presenting
