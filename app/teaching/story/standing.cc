#include "app/teaching/story/standing.h"

#include <algorithm>

#include "app/teaching/story/wording.h"
#include "app/teaching/story/write_words.h"
#include "raft/quorum.h"

namespace story {
namespace {

using words::phrase;
using words::Phrase;

raft::Votes votes_of_running(const Moment& moment) {
  raft::Votes votes;
  for (const sim::NodeView& node : moment.view.nodes) {
    if (node.state == sim::NodeState::kUp) votes.emplace_back(node.id, true);
  }
  return votes;
}

// Each node counts by its own members, which may be out of date.
bool majority_runs(const Moment& moment) {
  const raft::Votes votes = votes_of_running(moment);
  return std::any_of(moment.view.nodes.begin(), moment.view.nodes.end(), [&](const auto& node) {
    return node.state == sim::NodeState::kUp && raft::is_voter(node.config, node.id) &&
           raft::vote_result(node.config, votes) == raft::VoteResult::kWon;
  });
}

Phrase leaderless_words(const Passage& passage) {
  const Moment &before = passage.before, &now = passage.after;
  const std::size_t running = votes_of_running(now).size();
  if (running < now.majority && !majority_runs(now)) {
    Phrase text = phrase("An election needs {1} votes, and only {2} of {3} nodes can vote.",
                         now.majority, running, now.view.nodes.size());
    // A halt is easy to miss, since no command has caused it.
    for (const sim::NodeView& node : now.view.nodes) {
      if (node.state == sim::NodeState::kHalted)
        text = then(text, phrase("{1} has halted.", node.id));
    }
    return text;
  }
  const std::span<const Headline> all = passage.headlines();
  const bool had_one = !before.leaders().empty() ||
                       std::any_of(all.begin(), all.end(),
                                   [](const Headline& one) { return one.news == News::kLeader; });
  if (had_one) return phrase("Nothing can commit until a node wins an election.");
  return majority_runs(now) && !majority_runs(before)
             ? phrase("A majority runs again, but it has no leader yet.")
             : phrase("No node leads yet.");
}

Phrase leaders_words(const Passage& passage, AlreadyTold told) {
  const std::vector<const sim::NodeView*> leaders = passage.after.leaders();
  if (leaders.empty()) return leaderless_words(passage);
  const sim::NodeView &oldest = *leaders.front(), &newest = *leaders.back();
  if (oldest.term != newest.term) {
    return passage.played.chronicle.has_heard(oldest.id, newest.term, passage.span.to)
               ? phrase("{1} still acts as leader of term {2}.", oldest.id, oldest.term)
               : phrase("{1} has not heard of term {2}, and still acts as leader of term {3}.",
                        oldest.id, newest.term, oldest.term);
  }
  if (leaders.size() > 1)
    return phrase("Both {1} and {2} lead term {3}.", oldest.id, newest.id, newest.term);
  const bool known = passage.before.view.leader == newest.id && told.anything;
  return told.leader || known ? Phrase() : phrase("{1} leads term {2}.", newest.id, newest.term);
}

// Tells what the entry waits for, where that is certain.
Phrase need_words(const Moment& now, const OpenEntry& open) {
  const raft::Entry& entry = *open.entry;
  // No number of disks helps an entry that is older than the newest committed one, and not before
  // it.
  const bool doomed =
      now.committed.at(entry.index).value != 0 || entry.term < now.committed.newest();
  if (now.majority == 0 || doomed) return {};
  if (open.disks < now.majority) return phrase("It needs {1}.", now.majority);
  const std::vector<const sim::NodeView*> leaders = now.leaders();
  if (leaders.empty()) return phrase("Only a leader can commit it.");
  const sim::NodeView& leader = *leaders.back();
  if (std::count(open.holders.begin(), open.holders.end(), leader.id) == 0 ||
      !leader.mistakes.empty())
    return {};
  if (entry.term < leader.term)
    return phrase("It is from an older term, so it commits only with an entry of term {1}.",
                  leader.term);
  // A new leader may also wait for the lease of the old one.
  std::size_t confirmed = leader.durable >= entry.index ? 1 : 0;
  for (const sim::ProgressView& peer : leader.progress)
    confirmed += peer.progress.match >= entry.index ? 1U : 0U;
  return confirmed < now.majority
             ? phrase("The leader commits it when a majority has confirmed it.")
             : Phrase();
}

Phrase outsiders_words(const Moment& now, const OpenEntry& open) {
  Phrase text;
  const raft::ConfState* members = now.view.members();
  for (const raft::NodeId id : open.holders) {
    const bool stored = now.view.node(id)->durable >= open.entry->index;
    if (stored && members != nullptr && !members->voters.empty() && !raft::is_voter(*members, id))
      text = then(text, phrase("{1} is not a voter, so its copy does not count.", id));
  }
  return text;
}

// Without these sentences, a lost write would seem to come back by itself.
Phrase tries_words(const Passage& passage, const raft::Entry& entry) {
  const Life& first = *passage.lives().tries(entry, passage.span.to.events).front();
  if (&first == &passage.lives().of(entry) || committed_try(passage, entry) != nullptr)
    return other_try_words(passage, entry);
  return phrase("This write has reached a leader again: it was already entry {1} of term {2}.",
                first.entry->index, first.entry->term);
}

Phrase open_words(const Passage& passage, AlreadyTold told) {
  const Moment &before = passage.before, &now = passage.after;
  const OpenEntry &first = now.open.front(), *old = before.find(*first.entry);
  // The step before has said the same.
  if (old != nullptr && old->disks == first.disks && told.anything &&
      before.view.leader == now.view.leader)
    return {};
  const Phrase state = phrase("{1} is on {2} of {3} disks, and is not committed.",
                              entry_name(passage, *first.entry, passage.span.to.events),
                              first.disks, now.view.nodes.size());
  return then(then(then(state.capitalised(), need_words(now, first)), outsiders_words(now, first)),
              tries_words(passage, *first.entry));
}

bool commits_agree(const Moment& moment) {
  return std::all_of(moment.view.nodes.begin(), moment.view.nodes.end(), [&](const auto& node) {
    return node.state != sim::NodeState::kUp || node.commit == moment.view.commit;
  });
}

Phrase logs_words(const Passage& passage, AlreadyTold told) {
  const Moment &before = passage.before, &now = passage.after;
  if (!now.open.empty()) return open_words(passage, told);
  const bool news = now.view.commit != before.view.commit || !commits_agree(before);
  // After a violation, the nodes may have committed different entries.
  const Headline* violation = passage.played.chronicle.first_violation();
  if (violation != nullptr && violation->at.events <= passage.span.to.events) return {};
  if (!commits_agree(now) || !news || now.view.commit.value == 0) return {};
  return phrase("All running nodes have committed up to index {1}.", now.view.commit);
}

}  // namespace

Phrase standing_words(const Passage& passage, AlreadyTold told) {
  return then(leaders_words(passage, told), logs_words(passage, told));
}

}  // namespace story
