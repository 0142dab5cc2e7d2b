// Finds the teller's deeds for the way in which a node changes in one event.
#include <algorithm>
#include <string>
#include <string_view>
#include <utility>

#include "app/explaining/step/tick_parts.h"
#include "app/simulation/analysis/messages.h"
#include "app/simulation/teller/labels.h"
#include "app/simulation/teller/reason.h"
#include "app/support/words/lists.h"
#include "kv/command.h"

namespace step {
namespace {

using analysis::Aspect;
using words::phrase;
using words::Phrase;
namespace deed = words::deed;

Phrase entry_span_words(std::uint64_t first, std::uint64_t last) {
  return words::entry_span({first}, {last});
}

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
    // A halted node still learns of the writes that its disk had begun.
    const bool runs = (is_running(change_.before) && is_running(change_.after)) ||
                      (change_.after.is(Aspect::kState, sim::NodeState::kHalted) &&
                       !change_.changed(Aspect::kState));
    if (runs) {
      add_role();
      add_term_and_vote();
      add_snapshot();
      add_log();
      add_commit();
      add_stored_and_applied();
    } else if (fell(Aspect::kLast)) {
      const Phrase lost = entry_span_words(now(Aspect::kLast) + 1, was(Aspect::kLast));
      add(Aspect::kLast, decisions::Weight::kOverwrite, deed::loses(lost));
    }
    if (runs) add_setbacks();
    return std::move(deeds_);
  }

 private:
  static bool is_running(const analysis::Aspects& node) {
    return node.is(Aspect::kState, sim::NodeState::kUp) ||
           node.is(Aspect::kState, sim::NodeState::kPaused);
  }
  std::uint64_t was(Aspect aspect) const { return change_.before[aspect].value_or(0); }
  std::uint64_t now(Aspect aspect) const { return change_.after[aspect].value_or(0); }
  bool fell(Aspect aspect) const { return change_.changed(aspect) && !change_.rose(aspect); }
  bool has_role(sim::RoleName role) const { return change_.after.is(Aspect::kRole, role); }
  Phrase gained(Aspect index) const { return entry_span_words(was(index) + 1, now(index)); }
  void add(Aspect aspect, decisions::Weight weight, words::Deed said) {
    deeds_.push_back({weight, std::move(said), {}, change_.node, aspect});
  }

  void add_state() {
    // These all weigh the same, so that the latest one is the headline.
    constexpr decisions::Weight kWeight = decisions::Weight::kCrash;
    if (change_.is_new) return add(Aspect::kState, kWeight, deed::starts());
    if (!change_.changed(Aspect::kState)) return;
    switch (static_cast<sim::NodeState>(now(Aspect::kState))) {
      case sim::NodeState::kDown:
        return add(Aspect::kState, kWeight, deed::crashes());
      case sim::NodeState::kHalted:
        return add(Aspect::kState, kWeight, deed::halts());
      case sim::NodeState::kPaused:
        return add(Aspect::kState, kWeight, deed::is_paused());
      case sim::NodeState::kUp:
        if (is_running(change_.before)) return add(Aspect::kState, kWeight, deed::resumes());
        return add(Aspect::kState, kWeight, deed::restarts());
    }
  }

  void add_role() {
    using sim::RoleName;
    const bool campaigns_again = has_role(RoleName::kCandidate) && change_.rose(Aspect::kTerm) &&
                                 now(Aspect::kVote) == change_.node.value;
    if (!change_.changed(Aspect::kRole) && !campaigns_again) return;
    const bool led = change_.before.is(Aspect::kRole, RoleName::kLeader);
    if (has_role(RoleName::kLeader)) {
      add(Aspect::kRole, decisions::Weight::kLeader, deed::leads({now(Aspect::kTerm)}));
    } else if (has_role(RoleName::kCandidate)) {
      add(Aspect::kRole, decisions::Weight::kElection, deed::starts_election(false));
    } else if (has_role(RoleName::kPreCandidate)) {
      add(Aspect::kRole, decisions::Weight::kPreVote, deed::starts_election(true));
    } else if (led) {
      add(Aspect::kRole, decisions::Weight::kResigns, deed::steps_down());
    } else if (has_role(RoleName::kFollower)) {
      add(Aspect::kRole, decisions::Weight::kFollows, deed::follows({}));
    } else if (has_role(RoleName::kLearner)) {
      add(Aspect::kRole, decisions::Weight::kFollows, deed::becomes_learner());
    }
  }

  void add_term_and_vote() {
    const std::uint64_t term = now(Aspect::kTerm);
    const raft::NodeId vote{now(Aspect::kVote)};
    const bool is_new_term = change_.rose(Aspect::kTerm);
    if (is_new_term) add(Aspect::kTerm, decisions::Weight::kTerm, deed::enters_term({term}));
    if (vote != raft::kNoNode && vote != change_.node &&
        (is_new_term || change_.changed(Aspect::kVote)))
      add(Aspect::kVote, decisions::Weight::kVote,
          deed::votes(words::named_nodes({vote}), true, false));
  }

  void add_snapshot() {
    if (!change_.rose(Aspect::kSnapshot)) return;
    const std::uint64_t index = now(Aspect::kSnapshot);
    if (index <= was(Aspect::kCommit)) {
      return add(Aspect::kSnapshot, decisions::Weight::kCompaction, deed::compacts({index}));
    }
    add(Aspect::kSnapshot, decisions::Weight::kSnapshotInstalled, deed::installs_snapshot({index}));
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
    add(Aspect::kLast, decisions::Weight::kLog, deed::appends(what));
  }

  void add_removal(const analysis::EntryChange& first, std::uint64_t last) {
    const std::string put = first.index == last ? short_put_label(*first.before) : "";
    const Phrase what = put.empty() ? entry_span_words(first.index, last) : Phrase::as_is(put);
    add(Aspect::kLast, decisions::Weight::kOverwrite, deed::removes(what));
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
      return add(Aspect::kCommit, decisions::Weight::kLeaderCommits, deed::commits(what));
    // The other deeds imply it, or say more.
    if (!change_.entries.empty() || change_.rose(Aspect::kApplied) ||
        change_.rose(Aspect::kSnapshot))
      return;
    add(Aspect::kCommit, decisions::Weight::kApply, deed::learns_commit(what));
  }

  void add_stored_and_applied() {
    // A snapshot moves these indexes past entries that the node may never have had.
    const auto covered = [this](Aspect index) {
      return was(index) < now(Aspect::kSnapshot) ? words::entry_span({}, {now(index)})
                                                 : gained(index);
    };
    if (change_.rose(Aspect::kStored))
      add(Aspect::kStored, decisions::Weight::kArrival,
          deed::stores(covered(Aspect::kStored), change_.disk_lies));
    if (change_.rose(Aspect::kApplied))
      add(Aspect::kApplied, decisions::Weight::kApply, deed::applies(covered(Aspect::kApplied)));
  }

  // Only a faulty core does this.
  void add_setbacks() {
    if (fell(Aspect::kTerm)) {
      add(Aspect::kTerm, decisions::Weight::kDifference, deed::lowers_term({now(Aspect::kTerm)}));
    }
    if (fell(Aspect::kCommit)) {
      add(Aspect::kCommit, decisions::Weight::kDifference,
          deed::lowers_commit({now(Aspect::kCommit)}));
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
  return {decisions::Weight::kNothing,
          deed::sends(entry_span_words(sent.first, sent.last), words::named_nodes(sent.to)),
          {},
          sent.from};
}

Deed deed_of(const TickValue& detail) {
  const Phrase name = name_words(detail), now = side_words(detail.after);
  const bool rises = detail.before && detail.after && detail.after->number > detail.before->number;
  words::Deed said{phrase("sets {1} to {2}", name, now), phrase("set {1} to {2}", name, now)};
  if (rises && std::string_view(detail.name) == "snapshot chunks")
    said = {phrase("receives a snapshot's chunk"), phrase("receive a snapshot's chunk")};
  if (rises && std::string_view(detail.name) == "making a snapshot")
    said = {phrase("begins to make a snapshot"), phrase("begin to make a snapshot")};
  return {decisions::Weight::kNothing, std::move(said), {}, detail.node};
}

std::optional<Deed> deed_beside_aspects(const sim::Fact& fact) {
  const raft::Event& event = fact.core;
  const decisions::Weight change = decisions::weight_of(fact);
  if (fact.kind == sim::FactKind::kSend && fact.message_type.starts_with("snapshot") &&
      !analysis::is_reply_type(fact.message_type) && fact.chunk <= 1 &&
      fact.to.node != raft::kNoNode)
    return Deed{decisions::Weight::kSnapshotSent, deed::sends_snapshot(fact.to.node),
                words::snapshot_reason(), fact.from.node};
  if (fact.kind == sim::FactKind::kConfig)
    return Deed{change, deed::has_members(fact.config), {}, fact.node};
  if (!fact.has_core) return std::nullopt;
  if (event.kind == raft::EventKind::kVoteRefused)
    return Deed{change, deed::votes(words::named_nodes({event.peer}), false, event.pre_vote),
                words::describe(event), fact.node};
  if (event.kind == raft::EventKind::kAppendRefused && event.reason != raft::Reason::kTermOlder)
    return Deed{change, deed::refuses_entries(event.peer), words::describe(event), fact.node};
  return std::nullopt;
}

Deed answer_deed(raft::NodeId node, const sim::RequestView& request, bool refuses,
                 std::size_t line) {
  return {decisions::Weight::kRequest,
          deed::answers(answered_request_words(request, line), refuses),
          {},
          node};
}

}  // namespace step
