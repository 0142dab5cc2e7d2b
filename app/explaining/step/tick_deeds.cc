// Puts into words what a node does in one event.
#include <algorithm>
#include <string>
#include <utility>

#include "app/explaining/step/tick_parts.h"
#include "app/simulation/fact_words/labels.h"
#include "app/support/words/lists.h"
#include "kv/command.h"

namespace step {
namespace {

using analysis::Aspect;
using words::phrase;
using words::Phrase;

// Returns "x=2" for a put that is short enough for a sentence, or else an empty string.
std::string short_put_label(const raft::Entry& entry) {
  constexpr std::size_t kLongest = 16;
  if (entry.type != raft::EntryType::kNormal) return "";
  const auto command = kv::decode(entry.data);
  const bool fits = command && command->op == kv::Op::kPut &&
                    command->key.size() + command->value.size() <= kLongest;
  return fits ? words::entry_label(entry) : "";
}

class DeedFinder {
 public:
  explicit DeedFinder(const analysis::NodeChange& change) : change_(change) {}

  std::vector<Deed> find() {
    add_state();
    // All values of a node that stops or restarts come from its disk.
    const bool runs = is_running(change_.before) && is_running(change_.after);
    if (runs) {
      add_role();
      add_term_and_vote();
      add_snapshot();
      add_log();
      add_commit();
      add_stored_and_applied();
    } else if (fell(Aspect::kLast)) {
      const Phrase lost = entry_span_words(now(Aspect::kLast) + 1, was(Aspect::kLast));
      add(Weight::kRemoves, phrase("loses {1}", lost), phrase("lose {1}", lost));
    }
    if (runs) add_setbacks();
    return std::move(deeds_);
  }

 private:
  using Weight = Deed::Weight;

  static bool is_running(const analysis::Aspects& node) {
    return node.is(Aspect::kState, sim::NodeState::kUp) ||
           node.is(Aspect::kState, sim::NodeState::kPaused);
  }
  std::uint64_t was(Aspect aspect) const { return change_.before[aspect].value_or(0); }
  std::uint64_t now(Aspect aspect) const { return change_.after[aspect].value_or(0); }
  bool fell(Aspect aspect) const { return change_.changed(aspect) && !change_.rose(aspect); }
  bool has_role(sim::RoleName role) const { return change_.after.is(Aspect::kRole, role); }
  Phrase gained(Aspect index) const { return entry_span_words(was(index) + 1, now(index)); }
  void add(Weight weight, Phrase of_one, Phrase of_many) {
    deeds_.push_back({weight, std::move(of_one), std::move(of_many), {}, change_.node});
  }

  void add_state() {
    constexpr Weight kWeight = Weight::kStopsOrStarts;
    if (change_.is_new) return add(kWeight, phrase("starts up"), phrase("start up"));
    if (!change_.changed(Aspect::kState)) return;
    switch (static_cast<sim::NodeState>(now(Aspect::kState))) {
      case sim::NodeState::kDown:
        return add(kWeight, phrase("crashes"), phrase("crash"));
      case sim::NodeState::kHalted:
        return add(kWeight, phrase("halts"), phrase("halt"));
      case sim::NodeState::kPaused:
        return add(kWeight, phrase("is paused"), phrase("are paused"));
      case sim::NodeState::kUp:
        if (is_running(change_.before)) return add(kWeight, phrase("resumes"), phrase("resume"));
        return add(kWeight, phrase("restarts"), phrase("restart"));
    }
  }

  void add_role() {
    using sim::RoleName;
    const bool campaigns_again = has_role(RoleName::kCandidate) && change_.rose(Aspect::kTerm) &&
                                 now(Aspect::kVote) == change_.node.value;
    if (!change_.changed(Aspect::kRole) && !campaigns_again) return;
    const bool led = change_.before.is(Aspect::kRole, RoleName::kLeader);
    if (has_role(RoleName::kLeader)) {
      add(Weight::kLeads, phrase("becomes leader"), phrase("become leaders"));
    } else if (has_role(RoleName::kCandidate)) {
      add(Weight::kCampaigns, phrase("starts an election"), phrase("start elections"));
    } else if (has_role(RoleName::kPreCandidate)) {
      add(Weight::kCampaigns, phrase("starts a pre-vote"), phrase("start pre-votes"));
    } else if (led && change_.rose(Aspect::kTerm)) {
      add(Weight::kDeposed, phrase("is deposed"), phrase("are deposed"));
    } else if (led) {
      add(Weight::kDeposed, phrase("steps down"), phrase("step down"));
    } else if (has_role(RoleName::kFollower)) {
      add(Weight::kFollows, phrase("becomes a follower"), phrase("become followers"));
    } else if (has_role(RoleName::kLearner)) {
      add(Weight::kFollows, phrase("becomes a learner"), phrase("become learners"));
    }
  }

  void add_term_and_vote() {
    const std::uint64_t term = now(Aspect::kTerm);
    const raft::NodeId vote{now(Aspect::kVote)};
    const bool is_new_term = change_.rose(Aspect::kTerm);
    if (is_new_term)
      add(Weight::kTerm, phrase("enters term {1}", term), phrase("enter term {1}", term));
    if (vote != raft::kNoNode && vote != change_.node &&
        (is_new_term || change_.changed(Aspect::kVote)))
      add(Weight::kVotes, phrase("gives {1} its vote", vote), phrase("give {1} their votes", vote));
  }

  void add_snapshot() {
    if (!change_.rose(Aspect::kSnapshot)) return;
    const std::uint64_t index = now(Aspect::kSnapshot);
    if (index <= was(Aspect::kCommit)) {
      return add(Weight::kSnapshot, phrase("compacts its log through entry {1}", index),
                 phrase("compact their logs through entry {1}", index));
    }
    add(Weight::kSnapshot, phrase("now has a snapshot through entry {1}", index),
        phrase("now have a snapshot through entry {1}", index));
  }

  void add_log() {
    const std::vector<analysis::EntryChange>& all = change_.entries;
    const auto added = std::find_if(all.begin(), all.end(), [](const analysis::EntryChange& one) {
      return one.before == nullptr;
    });
    if (added != all.begin()) add_removal(all.front(), (added - 1)->index);
    if (added == all.end()) return;
    const std::string put = all.size() == 1 ? short_put_label(*added->after) : "";
    const Phrase what = put.empty() ? entry_span_words(all.front().index, all.back().index)
                                    : phrase("{1} as entry {2}", put, added->index);
    add(Weight::kAppends, phrase("appends {1}", what), phrase("append {1}", what));
  }

  void add_removal(const analysis::EntryChange& first, std::uint64_t last) {
    const std::string put = first.index == last ? short_put_label(*first.before) : "";
    const Phrase what = put.empty() ? entry_span_words(first.index, last) : Phrase::as_is(put);
    add(Weight::kRemoves, phrase("removes {1}", what), phrase("remove {1}", what));
    // A trace may leave out the terms of entries.
    if (first.after == nullptr || first.before->term.value == 0 || first.after->term.value == 0)
      return;
    deeds_.back().why = phrase("entry {1} was of term {2}, and the new one is of term {3}",
                               first.index, first.before->term, first.after->term);
  }

  void add_commit() {
    if (!change_.rose(Aspect::kCommit)) return;
    const Phrase what = gained(Aspect::kCommit);
    if (has_role(sim::RoleName::kLeader))
      return add(Weight::kCommits, phrase("commits {1}", what),
                 phrase("commit {1} as leaders", what));
    // The other deeds imply it, or say more.
    if (!change_.entries.empty() || change_.rose(Aspect::kApplied) ||
        change_.rose(Aspect::kSnapshot))
      return;
    add(Weight::kLearnsCommit, phrase("marks {1} as committed", what),
        phrase("mark {1} as committed", what));
  }

  void add_stored_and_applied() {
    // A snapshot moves these indexes past entries that the node may never have had.
    const auto skips = [this](Aspect index) { return was(index) < now(Aspect::kSnapshot); };
    const bool stores = change_.rose(Aspect::kStored), applies = change_.rose(Aspect::kApplied);
    const Phrase stored = gained(Aspect::kStored), applied = gained(Aspect::kApplied);
    if (stores && change_.disk_lies) {
      add(Weight::kStores, phrase("has {1} confirmed by a disk that lies", stored),
          phrase("have {1} confirmed by disks that lie", stored));
    } else if (stores && skips(Aspect::kStored)) {
      add(Weight::kStores, phrase("has everything through entry {1} on disk", now(Aspect::kStored)),
          phrase("have everything through entry {1} on disk", now(Aspect::kStored)));
    } else if (stores && applies && stored == applied) {
      return add(Weight::kApplies, phrase("stores and applies {1}", stored),
                 phrase("store and apply {1}", stored));
    } else if (stores) {
      add(Weight::kStores, phrase("stores {1}", stored), phrase("store {1}", stored));
    }
    if (applies && skips(Aspect::kApplied)) {
      add(Weight::kApplies, phrase("brings its store up to entry {1}", now(Aspect::kApplied)),
          phrase("bring their stores up to entry {1}", now(Aspect::kApplied)));
    } else if (applies) {
      add(Weight::kApplies, phrase("applies {1}", applied), phrase("apply {1}", applied));
    }
  }

  // Only a faulty core does this.
  void add_setbacks() {
    if (fell(Aspect::kTerm)) {
      add(Weight::kRemoves, phrase("goes back to term {1}", now(Aspect::kTerm)),
          phrase("go back to term {1}", now(Aspect::kTerm)));
    }
    if (fell(Aspect::kCommit)) {
      add(Weight::kRemoves, phrase("lowers its commit index to {1}", now(Aspect::kCommit)),
          phrase("lower their commit indexes to {1}", now(Aspect::kCommit)));
    }
  }

  const analysis::NodeChange& change_;
  std::vector<Deed> deeds_;
};

Phrase answered_request_words(const sim::RequestView& request, std::size_t line) {
  if (sim::is_read(request.request.operation))
    return line != 0 ? phrase("the read of line {1}", line) : phrase("the read r{1}", request.id);
  return line != 0 ? phrase("the write of line {1}", line) : phrase("the write r{1}", request.id);
}

}  // namespace

std::vector<Deed> deeds_of(const analysis::NodeChange& change) { return DeedFinder(change).find(); }

Deed deed_of(const SentEntries& sent) {
  const Phrase what = entry_span_words(sent.first, sent.last), to = words::named_nodes(sent.to);
  return {Deed::Weight::kSends,
          phrase("sends its {1} to {2}", what, to),
          phrase("send their {1} to {2}", what, to),
          {},
          sent.from};
}

Deed answer_deed(raft::NodeId node, const sim::RequestView& request, bool refuses,
                 std::size_t line) {
  const Phrase what = answered_request_words(request, line);
  if (refuses)
    return {
        Deed::Weight::kAnswers, phrase("refuses {1}", what), phrase("refuse {1}", what), {}, node};
  return {Deed::Weight::kAnswers,
          phrase("replies to {1}", what),
          phrase("reply to {1}", what),
          {},
          node};
}

}  // namespace step
