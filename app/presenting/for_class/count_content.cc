// Counts votes and copies for the class picture. If a part of a count is hidden or not known, there
// is no count.
#include <algorithm>

#include "app/pictures/desk_picture/leadership.h"
#include "app/presenting/for_class/content_parts.h"
#include "app/simulation/analysis/entries.h"
#include "app/simulation/analysis/majority.h"

namespace presenting {
namespace {

using picture::Count;
using words::phrase;

// A joint configuration needs two majorities, and so it gets two counts.
void add_for_voters(const sim::ClusterView& view, const raft::ConfState& members, Count count,
                    const std::function<bool(raft::NodeId)>& counts, std::vector<Count>& all) {
  count.shows_majority = !scene::covers_majority(view);
  const analysis::Tally tally = analysis::tally(members, counts);
  for (const bool outgoing : {true, false}) {
    const analysis::Count& half = outgoing ? tally.outgoing : tally.voters;
    if (half.of == 0) continue;
    if (!members.outgoing.empty() && count.index == 0)
      count.what = outgoing ? phrase("votes, old list") : phrase("votes, new list");
    if (!members.outgoing.empty() && count.index != 0)
      count.what = outgoing ? phrase("copies, old list") : phrase("copies, new list");
    count.outgoing = outgoing;
    count.of = half.of;
    count.have = half.have;
    all.push_back(count);
  }
}

void count_candidates(const sim::ClusterView& view, picture::Content& content) {
  constexpr std::size_t kMostCounts = 2;
  std::vector<const sim::NodeView*> candidates;
  for (const sim::NodeView& node : view.nodes) {
    // A trace does not tell what a candidate has counted.
    if (node.unknown.vote.is_covered() || node.unknown.disk) return;
    const picture::Node& shown = *content.node(node.id);
    if (shown.steps_forward() && shown.role != picture::Role::kLeader) candidates.push_back(&node);
  }
  while (candidates.size() > kMostCounts) {
    candidates.erase(
        std::min_element(candidates.begin(), candidates.end(),
                         [](const auto* a, const auto* b) { return a->term < b->term; }));
  }
  for (const sim::NodeView* node : candidates) {
    const bool joint = !node->config.outgoing.empty();
    // It counts nothing until its own vote is on its disk.
    if ((joint && candidates.size() > 1) || node->votes.granted.empty()) continue;
    const std::string& name = content.node(node->id)->name;
    const bool trial = node->role == sim::RoleName::kPreCandidate;
    const std::vector<raft::NodeId>& granted = node->votes.granted;
    add_for_voters(
        view, node->config,
        {.what = trial ? phrase("pre-votes for {1}", name) : phrase("votes for {1}", name),
         .candidate = node->id,
         .term = node->term},
        [&](raft::NodeId id) { return std::count(granted.begin(), granted.end(), id) > 0; },
        content.counts);
  }
}

// A leader stops counting when it has won.
void count_winner(const Stage& stage, picture::Content& content) {
  const sim::NodeView* leader = stage.view().node(stage.view().leader);
  if (leader == nullptr) return;
  const sim::Fact* won = last_fact(stage, [leader](const sim::Fact& fact) {
    return fact.kind == sim::FactKind::kConfig ||
           (fact.kind == sim::FactKind::kRole && fact.node == leader->id);
  });
  if (won == nullptr || won->kind != sim::FactKind::kRole || won->term != leader->term ||
      won->role != raft::Role::kLeader || won->core.votes.granted == 0 ||
      !leader->config.outgoing.empty() || won->core.votes.granted > leader->config.voters.size())
    return;
  content.counts.push_back({.what = phrase("votes elected {1}", content.node(leader->id)->name),
                            .have = won->core.votes.granted,
                            .of = leader->config.voters.size(),
                            .candidate = leader->id,
                            .term = leader->term});
}

// Returns the words for the copies of this entry. They are empty if two entries could be meant.
// They speak of disks, because a headline beside them may count the copies that the leader knows
// of.
words::Phrase copies_words(const sim::ClusterView& view, EntryId counted) {
  bool has_rival = false;
  raft::EntryPtr found;
  std::string command;
  for (const sim::NodeView& node : view.nodes) {
    const raft::EntryPtr entry = entry_of(node, counted.index);
    if (entry == nullptr) continue;
    has_rival = has_rival || entry->term != counted.term;
    if (entry->term != counted.term) continue;
    // Two leaders of one term can each write their own entry.
    if (found != nullptr && found != entry && *found != *entry) return {};
    found = entry;
    command = command_of(*entry).value_or("");
  }
  if (!has_rival) return phrase("disks with entry {1}", counted.index);
  const bool unique = std::none_of(view.nodes.begin(), view.nodes.end(), [&](const auto& node) {
    const raft::EntryPtr entry = entry_of(node, counted.index);
    return entry != nullptr && entry->term != counted.term && command_of(*entry) == command;
  });
  return unique && !command.empty() ? phrase("disks with {1}", command) : words::Phrase();
}

void add_copies(const sim::ClusterView& view, EntryId counted, std::vector<Count>& counts) {
  if (counted.index == 0 || counted.term.value == 0 || view.members() == nullptr) return;
  // Nobody can see which entry a snapshot has taken in.
  const auto is_unclear = [&](const sim::NodeView& node) {
    return node.unknown.last || node.unknown.durable || node.disk_lies ||
           node.first.value > counted.index;
  };
  const analysis::Holders holders = analysis::holders_of(view, {{counted.index}, counted.term});
  if (holders.all.empty() || std::any_of(view.nodes.begin(), view.nodes.end(), is_unclear)) return;
  const Count count{
      .what = copies_words(view, counted), .index = counted.index, .term = counted.term};
  if (count.what.empty()) return;
  const auto stores_it = [&](raft::NodeId id) { return analysis::lists(holders.stored, id); };
  add_for_voters(view, *view.members(), count, stores_it, counts);
}

// The leader knows of its own stored copy, and of those that an answer has confirmed.
void add_known_copies(const sim::ClusterView& view, EntryId counted, picture::Content& content) {
  const sim::NodeView* leader = view.node(view.leader);
  // The counts of two lists of members have labels that speak of disks.
  if (leader == nullptr || leader->progress.empty() || counted.index == 0 ||
      !leader->config.outgoing.empty() ||
      analysis::term_in_log(*leader, {counted.index}) != counted.term)
    return;
  const auto is_known = [&](raft::NodeId id) {
    const auto has_confirmed = [&](const sim::ProgressView& one) {
      return one.node == id && one.progress.match.value >= counted.index;
    };
    return id == leader->id
               ? leader->durable.value >= counted.index
               : std::any_of(leader->progress.begin(), leader->progress.end(), has_confirmed);
  };
  add_for_voters(view, leader->config,
                 {.what = phrase("copies {1} knows of", content.node(leader->id)->name),
                  .index = counted.index,
                  .term = counted.term},
                 is_known, content.counts);
}

// Copies commit only an entry of the leader's own term (§5.4.2). So if an older entry was committed
// along with such an entry, that one is counted.
EntryId entry_that_commits(const Stage& stage, EntryId counted) {
  const sim::NodeView* leader = stage.view().node(stage.view().leader);
  if (leader == nullptr || counted.index == 0 || counted.term >= leader->term ||
      analysis::term_in_log(*leader, {counted.index}) != counted.term)
    return counted;
  const auto commits_it_earlier = [&](const sim::Fact& fact) {
    return fact.term < leader->term && fact.commit.value >= counted.index;
  };
  if (last_fact(stage, commits_it_earlier) != nullptr) return counted;
  // That proves nothing unless the facts reach back to before this leader's term.
  const auto precedes_its_term = [&](const sim::Fact& fact) {
    return fact.node == leader->id && fact.term.value != 0 && fact.term < leader->term;
  };
  if (last_fact(stage, precedes_its_term) == nullptr) return counted;
  constexpr std::uint64_t kFarthest = 64;
  for (std::uint64_t index = counted.index + 1;
       index <= std::min(leader->commit.value, counted.index + kFarthest); ++index) {
    if (analysis::term_in_log(*leader, {index}) == leader->term) return {index, leader->term};
  }
  return counted;
}

// True from an election until another node holds an entry of the new term.
bool is_newly_elected(const sim::ClusterView& view) {
  const sim::NodeView* leader = view.node(view.leader);
  return leader != nullptr && leader->commit < leader->last &&
         std::none_of(view.nodes.begin(), view.nodes.end(), [&](const sim::NodeView& node) {
           return &node != leader && (node.term > leader->term ||
                                      analysis::term_at(view, node, node.last) == leader->term);
         });
}

// Copies commit only an entry of the leader's own term (§5.4.2), so free play counts no others.
EntryId oldest_open_entry(const sim::ClusterView& view, bool of_own_term) {
  const sim::NodeView* leader = view.node(view.leader);
  if (leader == nullptr || leader->unknown.commit || leader->commit >= leader->last) return {};
  // A new leader's commit index may lag behind what is known to be committed.
  const raft::Index committed = analysis::committed_index(view);
  constexpr std::uint64_t kMostSkipped = 64;
  for (std::uint64_t index = committed.value + 1;
       index <= std::min(leader->last.value, committed.value + kMostSkipped); ++index) {
    const EntryId entry = entry_at(view, index);
    if (!of_own_term || entry.term == leader->term) return entry;
  }
  return {};
}

// For as long as a change of the members is the newest entry, a count shows the new majority.
void count_members(const sim::ClusterView& view, picture::Content& content) {
  const sim::NodeView* leader = view.node(view.leader);
  if (leader == nullptr || content.islands.size() > 1 || scene::covers_majority(view)) return;
  const raft::EntryPtr newest = entry_of(*leader, leader->last.value);
  const auto is_unclear = [](const sim::NodeView& node) {
    return static_cast<bool>(node.unknown.running);
  };
  if (newest == nullptr || newest->type == raft::EntryType::kNormal ||
      leader->applied < leader->last || !leader->config.outgoing.empty() ||
      std::any_of(view.nodes.begin(), view.nodes.end(), is_unclear))
    return;
  const auto runs = [&view](raft::NodeId id) {
    return view.node(id) != nullptr && view.node(id)->state == sim::NodeState::kUp;
  };
  const std::size_t needed = analysis::majority_of(leader->config.voters.size());
  add_for_voters(view, leader->config, {.what = phrase("voters up, {1} needed", needed)}, runs,
                 content.counts);
}

}  // namespace

EntryId entry_at(const sim::ClusterView& view, std::uint64_t index) {
  const sim::NodeView* leader = view.node(view.leader);
  raft::EntryPtr entry = leader == nullptr ? nullptr : entry_of(*leader, index);
  for (const sim::NodeView& node : view.nodes) {
    if (entry == nullptr) entry = entry_of(node, index);
  }
  return entry == nullptr ? EntryId{} : EntryId{index, entry->term};
}

void add_counts(const Stage& stage, const Subject& subject, picture::Content& content) {
  const sim::ClusterView& view = stage.view();
  const bool ring = subject.form == picture::Form::kRing;
  if (ring && subject.stores) return;
  // In a script, each island shows its own size.
  const bool has_copies =
      !ring && !subject.counts_known &&
      (subject.is_free_play() || subject.asks_count || content.islands.size() == 1);
  const EntryId counted = entry_that_commits(stage, subject.counted);
  if (subject.counts_known) add_known_copies(view, counted, content);
  if (has_copies && !subject.pointed.entries.empty()) add_copies(view, counted, content.counts);
  if (subject.is_free_play() && !subject.of_drawn_logs && is_newly_elected(view))
    count_winner(stage, content);
  if (content.counts.empty()) count_candidates(view, content);
  // The winner's count replaces that of a rival who has not heard of the result yet.
  const auto has_lost = [&view](const Count& count) {
    const sim::NodeView* leader = view.node(view.leader);
    return leader != nullptr && count.candidate != raft::kNoNode && count.term <= leader->term &&
           view.node(count.candidate)->role == sim::RoleName::kCandidate;
  };
  if (subject.counts_winner && content.islands.size() <= 1 &&
      std::all_of(content.counts.begin(), content.counts.end(), has_lost)) {
    content.counts.clear();
    count_winner(stage, content);
  }
  if (content.counts.empty() && has_copies)
    add_copies(view,
               subject.counts_oldest ? oldest_open_entry(view, subject.is_free_play()) : counted,
               content.counts);
  if (content.counts.empty() && subject.is_free_play() && !subject.of_drawn_logs)
    count_members(view, content);
  for (Count& count : content.counts) count.spoken_of = subject.asks_count;
}

}  // namespace presenting
