#include "app/simulation/teller/deeds.h"

#include "app/simulation/analysis/majority.h"
#include "app/simulation/analysis/moment.h"
#include "app/support/words/lists.h"

namespace words {

Phrase done_by(raft::NodeId node, const Deed& deed) { return phrase("{1} {2}", node, deed.one); }

Phrase done_by(const std::vector<raft::NodeId>& nodes, const Deed& deed) {
  return phrase("{1} {2}", named_nodes(nodes), nodes.size() == 1 ? deed.one : deed.many);
}

Phrase entry_span(raft::Index first, raft::Index last) {
  if (last.value == 0) return phrase("some entries");
  if (first.value == 0) return phrase("up to entry {1}", last);
  return first == last ? phrase("entry {1}", first) : phrase("entries {1}–{2}", first, last);
}

namespace deed {

Deed starts() { return {phrase("starts up"), phrase("start up")}; }
Deed crashes() { return {phrase("crashes"), phrase("crash")}; }
Deed crashes_as_leader() { return {crashes().one, crashes().many, phrase("the leader crashes")}; }
Deed loses_disk() {
  return {phrase("crashes and loses its disk"), phrase("crash and lose their disks"),
          phrase("loses its disk")};
}
Deed restarts() { return {phrase("restarts"), phrase("restart")}; }
Deed is_paused() { return {phrase("is paused"), phrase("are paused")}; }
Deed resumes() { return {phrase("resumes"), phrase("resume")}; }
Deed halts() { return {phrase("halts"), phrase("halt")}; }

Deed enters_term(raft::Term term) {
  if (term.value == 0) return {phrase("enters a new term"), phrase("enter a new term")};
  return {phrase("enters term {1}", term), phrase("enter term {1}", term),
          phrase("term {1}", term)};
}

Deed starts_election(bool pre_vote) {
  if (pre_vote) return {phrase("starts a pre-vote"), phrase("start pre-votes")};
  return {phrase("starts an election"), phrase("start elections")};
}

Deed asks_for_votes(bool pre_vote, raft::Term term) {
  if (pre_vote) return {phrase("asks for pre-votes"), phrase("ask for pre-votes")};
  if (term.value == 0) return {phrase("asks for votes"), phrase("ask for votes")};
  return {phrase("asks for votes in term {1}", term), phrase("ask for votes in term {1}", term)};
}

Deed votes(const Phrase& candidate, bool granted, bool pre_vote) {
  if (granted && pre_vote)
    return {phrase("grants {1} its pre-vote", candidate),
            phrase("grant {1} their pre-votes", candidate), phrase("would vote yes")};
  if (pre_vote)
    return {phrase("refuses {1} its pre-vote", candidate),
            phrase("refuse {1} their pre-votes", candidate), phrase("would vote no")};
  if (granted)
    return {phrase("grants {1} its vote", candidate), phrase("grant {1} their votes", candidate),
            phrase("votes yes")};
  return {phrase("refuses {1} its vote", candidate), phrase("refuse {1} their votes", candidate),
          phrase("votes no")};
}

Deed has_members(const raft::ConfState& config) {
  if (config.voters.empty())
    return {phrase("has a new configuration"), phrase("have a new configuration")};
  const Phrase voters = node_list(config.voters), outgoing = node_list(config.outgoing);
  Deed out = config.outgoing.empty()
                 ? Deed{phrase("switches to the voters {1}", voters),
                        phrase("switch to the voters {1}", voters)}
                 : Deed{phrase("needs majorities of both {1} and {2}", outgoing, voters),
                        phrase("need majorities of both {1} and {2}", outgoing, voters)};
  for (Phrase* said : {&out.one, &out.many}) {
    if (!config.learners.empty())
      *said = phrase("{1}, learning: {2}", *said, node_list(config.learners));
    if (!config.learners_next.empty())
      *said = phrase("{1}, to be learners: {2}", *said, node_list(config.learners_next));
  }
  out.brief = phrase("changes the members");
  return out;
}

Deed counts_members(const raft::ConfState& config) {
  const std::size_t voters = config.voters.size(), majority = analysis::majority_of(voters);
  if (!config.outgoing.empty() || voters < 2) return has_members(config);
  return {phrase("counts {1} voters, so a majority is {2}", voters, majority),
          phrase("count {1} voters, so a majority is {2}", voters, majority),
          phrase("changes the members")};
}

Deed leads(raft::Term term) {
  if (term.value == 0) return {phrase("wins the election"), phrase("win elections")};
  return {phrase("leads term {1}", term), phrase("lead term {1}", term),
          phrase("wins term {1}", term)};
}

Deed steps_down() { return {phrase("steps down"), phrase("step down")}; }

Deed follows(raft::NodeId leader) {
  if (leader == raft::kNoNode) return {phrase("becomes a follower"), phrase("become followers")};
  return {phrase("follows {1}", leader), phrase("follow {1}", leader)};
}

Deed becomes_learner() { return {phrase("becomes a learner"), phrase("become learners")}; }

Deed hands_over(raft::NodeId heir) {
  return {phrase("hands over to {1}", heir), phrase("hand over to {1}", heir)};
}

Deed appends(const Phrase& entries) {
  return {phrase("appends {1}", entries), phrase("append {1}", entries)};
}

Deed sends(const Phrase& entries, const Phrase& receivers) {
  return {phrase("sends its {1} to {2}", entries, receivers),
          phrase("send their {1} to {2}", entries, receivers), phrase("sends {1}", entries)};
}

Deed refuses_entries(raft::NodeId leader) {
  return {phrase("refuses {1}'s entries", leader), phrase("refuse {1}'s entries", leader),
          phrase("refuses")};
}

Deed removes(const Phrase& entries) {
  return {phrase("removes {1}", entries), phrase("remove {1}", entries)};
}

Deed removes_from(raft::Index first) {
  if (first.value == 0 || first == analysis::kUnreportedIndex) return removes(entry_span({}, {}));
  Deed out = removes(phrase("its entries from {1} on", first));
  out.brief = phrase("removes from {1}", first);
  return out;
}

Deed loses(const Phrase& entries) {
  return {phrase("loses {1}", entries), phrase("lose {1}", entries)};
}

Deed stores(const Phrase& entries, bool disk_lies) {
  if (disk_lies)
    return {phrase("has {1} confirmed by a disk that lies", entries),
            phrase("have {1} confirmed by disks that lie", entries)};
  return {phrase("stores {1}", entries), phrase("store {1}", entries)};
}

Deed commits(const Phrase& entries) {
  return {phrase("commits {1}", entries), phrase("commit {1} as leaders", entries)};
}

Deed commits_first_in(raft::Term term) { return {phrase("first commits in term {1}", term)}; }

Deed learns_commit(const Phrase& entries) {
  return {phrase("marks {1} as committed", entries), phrase("mark {1} as committed", entries)};
}

Deed applies(const Phrase& entries) {
  return {phrase("applies {1}", entries), phrase("apply {1}", entries)};
}

Deed compacts(raft::Index through) {
  return {phrase("compacts its log through entry {1}", through),
          phrase("compact their logs through entry {1}", through), phrase("compacts")};
}

Deed sends_snapshot(raft::NodeId receiver) {
  return {phrase("sends {1} a snapshot", receiver), phrase("send {1} a snapshot", receiver),
          phrase("sends snapshot")};
}

Deed installs_snapshot(raft::Index through) {
  if (through.value == 0)
    return {phrase("installs a snapshot"), phrase("install snapshots"),
            phrase("installs snapshot")};
  return {phrase("installs a snapshot up to entry {1}", through),
          phrase("install a snapshot up to entry {1}", through), phrase("installs snapshot")};
}

Deed answers(const Phrase& request, bool refuses) {
  if (refuses)
    return {phrase("refuses {1}", request), phrase("refuse {1}", request), phrase("refuses")};
  return {phrase("replies to {1}", request), phrase("reply to {1}", request)};
}

Deed tries_again(raft::NodeId node) {
  if (node == raft::kNoNode) return {phrase("tries again")};
  return {phrase("sends its request again, to {1}", node), {}, phrase("tries {1}", node)};
}

Deed lowers_term(raft::Term term) {
  return {phrase("goes back to term {1}", term), phrase("go back to term {1}", term)};
}

Deed lowers_commit(raft::Index index) {
  return {phrase("lowers its commit index to {1}", index),
          phrase("lower their commit indexes to {1}", index)};
}

}  // namespace deed
}  // namespace words
