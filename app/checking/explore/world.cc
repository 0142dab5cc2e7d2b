#include "app/checking/explore/world.h"

#include <algorithm>
#include <cstddef>
#include <cstring>

namespace explore {

using check::Property;
using raft::MessageType;
using raft::Role;

namespace {

std::uint64_t nibble(std::uint64_t packed, std::uint64_t place) {
  return packed >> (4 * place) & 0xF;
}

// Adds to a hash all parts of the world that name no node.
std::uint64_t with_history(std::uint64_t sum, const World& world, std::uint64_t crashes) {
  const std::uint64_t counts =
      std::uint64_t{world.campaigns} << 12 | std::uint64_t{world.compactions} << 4 | crashes << 8 |
      world.duplicates | std::uint64_t{world.changes} << 16 | std::uint64_t{world.writes} << 20 |
      std::uint64_t{world.transfers} << 24 | std::uint64_t{world.reads} << 32 |
      std::uint64_t{world.answered} << 40 | std::uint64_t{world.answered_before} << 48;
  return mixed(sum + mixed(world.applied + 1) + mixed(world.commits + 2) * 3 +
               mixed(counts + 3) * 5) |
         1;
}

}  // namespace

Rules::Rules(const Bounds& bounds, const Base& base, Atlas& atlas)
    : bounds_(bounds),
      atlas_(atlas),
      desk_(atlas),
      most_terms_(base.highest + bounds.terms),
      most_entries_(base.last + bounds.entries),
      members_vary_(bounds.changes > 0 || !base.all_vote) {
  using raft::Mistake;
  for (const Mistake mistake : {Mistake::kStaleVoteCounts, Mistake::kStaleAppendReplyCounts,
                                Mistake::kMatchMayFall, Mistake::kTermLostOnRestart}) {
    heeds_old_news_ = heeds_old_news_ || bounds.mistakes.has(mistake);
  }
  // Old messages also matter if the goal is a refusal, or if a node can lose its stored term.
  heeds_old_news_ = heeds_old_news_ || bounds.refused || bounds.lost_disks;
  // A member answers if its own election cannot spread its term. It cannot campaign while it stores
  // a snapshot, but that takes time only before a crash.
  const bool may_be_stuck = members_vary_ || (bounds.compactions > 0 && bounds.crashes > 0);
  raft::Config core;
  sim::follow_model(bounds.rules, core);
  answers_old_candidates_ = (bounds.pre_vote || may_be_stuck) && core.answer_leader_when_stuck;
  answers_old_leaders_ = bounds.pre_vote || answers_old_candidates_;
}

World Rules::begin() {
  World world;
  for (std::uint8_t node = 0; node < bounds_.nodes; ++node) {
    world.members[node] = atlas_.booted({std::uint64_t{node} + 1});
  }
  return world;
}

World Rules::begin(session::Session& from) {
  World world;
  Next ignored;  // ignore violations that the run already has
  for (std::uint8_t node = 0; node < bounds_.nodes; ++node) {
    world.members[node] = atlas_.going_on(from.cluster(), {node + 1u});
  }
  for (std::uint64_t node = 0; node < bounds_.nodes; ++node)
    look_at(world, static_cast<std::uint8_t>(node), {}, false, ignored);
  for (const sim::MessageView& message : from.view().messages) {
    if (message.message == nullptr || message.unwritten) continue;
    world.in_flight[world.messages++] = atlas_.number_of(*message.message);
  }
  drop_spent(world);
  return world;
}

namespace {

void take_away(World& world, MessageNumber message) {
  const auto end = world.in_flight.begin() + world.messages;
  const auto found = std::find(world.in_flight.begin(), end, message);
  if (found == end) return;
  std::copy(found + 1, end, found);
  --world.messages;
}

void count(World& world, MoveKind kind, const Bounds& bounds) {
  if (kind == MoveKind::kCampaign && bounds.campaigns > 0) ++world.campaigns;
  if (kind == MoveKind::kPropose && bounds.writes < kMostEntries) ++world.writes;
  if (kind == MoveKind::kDuplicate) ++world.duplicates;
  if (kind == MoveKind::kChange) ++world.changes;
  if (kind == MoveKind::kTransfer) ++world.transfers;
  if (kind == MoveKind::kCompact) ++world.compactions;
  if (kind == MoveKind::kRead) {
    world.answered_before =
        static_cast<std::uint16_t>(world.answered_before | world.answered << (4 * world.reads));
    ++world.reads;
  }
}

// Copies a world, but skips the unused part of in_flight.
void copy(const World& from, World& to) {
  constexpr std::size_t kHead = offsetof(World, in_flight);
  std::memcpy(static_cast<void*>(&to), &from, kHead + from.messages * sizeof(MessageNumber));
}

}  // namespace

bool Rules::make(const World& world, const Move& move, Next& out) {
  const bool is_crash = move.kind == MoveKind::kCrash;
  const Ahead ahead = bounds_.ahead(world.crashes + (is_crash ? 1u : 0u),
                                    world.reads + (move.kind == MoveKind::kRead ? 1u : 0u));
  // To the receiver a duplicate is a normal delivery, so both kinds share their cached reactions.
  const MoveKind act = move.kind == MoveKind::kDuplicate ? MoveKind::kDeliver : move.kind;
  if (move.syncs == 0 && move.kind != MoveKind::kDeliver) {
    const Reaction& reaction = desk_.act(world.members[move.node], act, move.with, ahead);
    // A single voter answers a read at once, without a message or a change of its state.
    const bool same =
        reaction.next == world.members[move.node] && reaction.messages == 0 && reaction.reads == 0;
    if (reaction.refused || same) return false;
  }
  out.broken.reset();
  out.defended = false;
  out.outside = false;
  out.crowded = false;
  World& next = out.world;
  copy(world, next);
  for (std::uint8_t i = 0; i < move.syncs; ++i) {
    const MemberNumber member = next.members[move.syncs_at];
    take_over(next, move.syncs_at, desk_.act(member, MoveKind::kSync, 0, Ahead::kCrash), out);
  }
  if (move.kind == MoveKind::kDeliver) take_away(next, move.with);
  count(next, move.kind, bounds_);
  take_over(next, move.node, desk_.act(next.members[move.node], act, move.with, ahead), out);
  if (is_crash) ++next.crashes;
  if (ahead != bounds_.ahead(world.crashes, world.reads)) {
    // That was the last crash or the last read, so the other members' writes may finish, too.
    for (std::uint8_t node = 0; node < bounds_.nodes; ++node) {
      if (node == move.node) continue;
      take_over(next, node, desk_.act(next.members[node], std::nullopt, 0, ahead), out);
    }
  }
  drop_spent(next);
  const Shard& shard = bounds_.shard;
  if (shard.count > 1 && shard_of(world) == shard.count) {
    const std::uint64_t owner = shard_of(next);
    out.outside = out.outside || (owner != shard.count && owner != shard.index);
  }
  return true;
}

void Rules::take_over(World& world, std::uint8_t node, const Reaction& reaction, Next& out) {
  const MemberFacts& before = atlas_.facts(world.members[node]);
  world.members[node] = reaction.next;
  out.defended = out.defended || reaction.defended;
  if (reaction.broken != 0) found(out, static_cast<Property>(reaction.broken - 1));
  out.crowded = out.crowded || world.messages + reaction.messages > kMostMessages;
  const MessageNumber* sent = reaction.messages == 0 ? nullptr : atlas_.sent(reaction);
  for (std::uint16_t i = 0; i < reaction.messages && !out.crowded; ++i) {
    // A pre-vote does not raise the term, so it could repeat forever. Drop identical messages.
    const auto end = world.in_flight.begin() + world.messages;
    const bool again = bounds_.pre_vote && std::find(world.in_flight.begin(), end, sent[i]) != end;
    if (!again) world.in_flight[world.messages++] = sent[i];
  }
  look_at(world, node, before, reaction.has_won, out);
  if (reaction.reads != 0) look_at_reads(world, reaction, out);
}

// A read must see every write that was answered before it began (thesis section 6.4).
void Rules::look_at_reads(const World& world, const Reaction& reaction, Next& out) const {
  for (std::uint64_t read = 0; read < world.reads; ++read) {
    const std::uint64_t answer = nibble(reaction.reads, read);
    if (answer != 0 && answer - 1 < nibble(world.answered_before, read)) {
      found(out, Property::kLinearizability);
    }
  }
}

// Checks the properties that involve several members, after `node` has changed. This is a compact
// form of app/simulation/checks; tests/explore/verdicts_test.cc compares the two.
void Rules::look_at(World& world, std::uint8_t node, const MemberFacts& before, bool has_won,
                    Next& out) const {
  const MemberFacts& now = atlas_.facts(world.members[node]);
  if (now.last > most_entries_) out.outside = true;
  // A correct core never halts. A core with deliberate mistakes may halt, so report that only if
  // the search looks for liveness violations alone.
  const bool counts = bounds_.mistakes.empty() || bounds_.ends == only(Property::kLiveness);
  if (now.halted && !before.halted && counts) found(out, Property::kLiveness);
  const std::uint64_t term = now.term;
  if (has_won ||
      (now.role == Role::kLeader && (before.role != Role::kLeader || before.term != now.term))) {
    const std::uint64_t known = nibble(world.leaders, term);
    if (known != 0 && known != node + 1u) found(out, Property::kElectionSafety);
    world.leaders = static_cast<std::uint32_t>((world.leaders & ~(0xFull << (4 * term))) |
                                               (node + 1ull) << (4 * term));
    for (std::uint64_t older = 1; older < term; ++older) {
      const std::uint64_t commit = world.commits >> (8 * older) & 0xFF;
      const std::uint64_t index = commit & 0xF;
      if (index != 0 && now.term_at(index) != commit >> 4) {
        found(out, Property::kLeaderCompleteness);
      }
    }
  }
  if (bounds_.reads > 0) world.answered = std::max(world.answered, now.answered);
  if (now.role == Role::kLeader && now.commit > 0) {
    const std::uint64_t known = world.commits >> (8 * term) & 0xFF;
    if ((known & 0xF) < now.commit) {
      for (std::uint8_t other = 0; other < bounds_.nodes; ++other) {
        const MemberFacts& peer = atlas_.facts(world.members[other]);
        if (peer.role == Role::kLeader && peer.term > now.term &&
            peer.term_at(now.commit) != now.term_at(now.commit)) {
          found(out, Property::kLeaderCompleteness);
        }
      }
      // Forget the recorded commits of this and older terms that are at or below the new commit
      // index. The new record covers them.
      for (std::uint64_t older = 1; older <= term; ++older) {
        if ((world.commits >> (8 * older) & 0xF) <= now.commit) {
          world.commits &= ~(0xFFull << (8 * older));
        }
      }
      world.commits |= (now.commit | std::uint64_t{now.term_at(now.commit)} << 4) << (8 * term);
    }
  }
  for (std::uint64_t i = 1; i <= now.applied; ++i) {
    const std::uint64_t known = nibble(world.applied, i - 1);
    const std::uint64_t own = now.term_at(i);
    if (known == 0) {
      world.applied |= own << (4 * (i - 1));
    } else if (known != own) {
      found(out, Property::kStateMachineSafety);
    }
  }
}

// This relies on two facts: a member's term never falls below its stored term, and it campaigns at
// most once in a term.
bool Rules::is_spent(const MessageFacts& message, const MemberFacts& to) const {
  if (message.term > to.durable_term || message.term == 0) return false;
  // In any term and role, the receiver may learn from it that a change of members is committed.
  if (message.tells_commit && members_vary_) return false;
  if (message.term < to.durable_term) {
    // An outdated message still has an effect if the member replies, because the sender learns the
    // newer term from the reply.
    if (message.type == MessageType::kPreVote) return !bounds_.pre_vote;
    if (message.type == MessageType::kVote) return !answers_old_candidates_;
    const bool from_leader =
        message.type == MessageType::kAppend || message.type == MessageType::kHeartbeat;
    return !from_leader || !answers_old_leaders_;
  }
  if (message.type == MessageType::kVoteReply) return to.role != Role::kCandidate;
  if (message.type != MessageType::kAppendReply) return false;
  if (to.role != Role::kLeader) return to.role == Role::kFollower;
  return !message.reject && message.index < to.match[message.from - 1];
}

void Rules::drop_spent(World& world) const {
  if (heeds_old_news_) return;
  std::uint16_t kept = 0;
  for (std::uint16_t i = 0; i < world.messages; ++i) {
    const MessageNumber message = world.in_flight[i];
    const MessageFacts& facts = atlas_.message_facts(message);
    if (!is_spent(facts, atlas_.facts(world.members[facts.to - 1]))) {
      world.in_flight[kept++] = message;
    }
  }
  world.messages = kept;
}

bool Rules::leads_newest(const World& world, std::uint8_t node) const {
  const std::uint8_t term = atlas_.facts(world.members[node]).term;
  for (std::uint8_t other = 0; other < bounds_.nodes; ++other) {
    const MemberFacts& facts = atlas_.facts(world.members[other]);
    if (facts.role == Role::kLeader && !facts.halted && facts.term > term) return false;
  }
  return true;
}

// The first node to store the highest term decides the shard, by the length of its log and whether
// it knows of a commit. A stored term never falls, so this happens once in a schedule. Returns
// Shard::count while no node has stored that term.
std::uint64_t Rules::shard_of(const World& world) const {
  std::optional<std::uint64_t> kind;
  for (std::uint8_t node = 0; node < bounds_.nodes; ++node) {
    const MemberFacts& facts = atlas_.facts(world.members[node]);
    if (facts.durable_term < most_terms_) continue;
    const std::uint64_t own = facts.last + (facts.commit > 0 ? most_entries_ : 0);
    kind = std::max(kind.value_or(0), own);
  }
  return kind ? *kind % bounds_.shard.count : bounds_.shard.count;
}

template <std::size_t kNamings>
std::array<std::uint64_t, kNamings> Rules::sums_of(const World& world,
                                                   std::uint16_t messages) const {
  const std::size_t namings = atlas_.namings();
  std::array<std::uint64_t, kNamings> sums{};
  const std::size_t turns = kNamings == 8 ? kNamings : namings;
  const auto add = [&](const std::uint64_t* of) {
    for (std::size_t i = 0; i < turns; ++i) sums[i] += of[i];
  };
  for (std::uint8_t node = 0; node < bounds_.nodes; ++node) {
    add(atlas_.member_sums(world.members[node]));
  }
  for (std::uint16_t i = 0; i < messages; ++i) add(atlas_.message_sums(world.in_flight[i]));
  for (std::uint64_t term = 1; term <= most_terms_; ++term) {
    const std::uint64_t leader = nibble(world.leaders, term);
    if (leader == 0) continue;
    for (std::size_t i = 0; i < namings; ++i) {
      sums[i] += mixed(term << 8 | atlas_.names()[i][leader]);
    }
  }
  return sums;
}

std::uint64_t Rules::fingerprint(const World& world) const {
  const auto least = [&](const auto& sums) {
    return *std::min_element(sums.data(), sums.data() + atlas_.namings());
  };
  // Three nodes can be renamed in only six ways. That case is faster with a loop whose length, 8,
  // is known at compile time.
  const std::uint64_t sum = atlas_.namings() <= 8 ? least(sums_of<8>(world, world.messages))
                                                  : least(sums_of<128>(world, world.messages));
  return with_history(sum, world, world.crashes);
}

std::uint64_t Rules::fingerprint_of_members(const World& world,
                                            std::vector<std::size_t>& namings) const {
  const auto least = [&](const auto& sums) {
    const std::uint64_t sum = *std::min_element(sums.data(), sums.data() + atlas_.namings());
    namings.clear();
    for (std::size_t i = 0; i < atlas_.namings(); ++i) {
      if (sums[i] == sum) namings.push_back(i);
    }
    return sum;
  };
  const std::uint64_t sum =
      atlas_.namings() <= 8 ? least(sums_of<8>(world, 0)) : least(sums_of<128>(world, 0));
  return with_history(sum, world, 0);
}

}  // namespace explore
