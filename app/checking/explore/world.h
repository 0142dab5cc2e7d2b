// A world is the cluster at one moment of a search. It holds each member's state, the messages in
// flight, and the history that the safety checks need. The class Rules makes the moves.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>
#include <vector>

#include "app/checking/explore/atlas.h"
#include "app/checking/explore/question.h"
#include "app/simulation/checks/violation.h"

namespace explore {

inline constexpr std::size_t kMostMessages = 120;

struct World {
  std::array<MemberNumber, kMostNodes> members{};
  // The term of each entry that any member has applied, four bits each, lowest first.
  std::uint64_t applied = 0;
  // Eight bits for each term: its leader's commit index, and the term of the entry at that index.
  std::uint64_t commits = 0;
  std::uint32_t leaders = 0;   // the leader of each term, four bits each
  std::uint8_t campaigns = 0;  // counted only if the bounds limit them
  std::uint8_t writes = 0;     // counted only if the bounds limit them
  std::uint8_t crashes = 0;
  std::uint8_t duplicates = 0;
  std::uint8_t changes = 0;
  std::uint8_t transfers = 0;
  std::uint8_t compactions = 0;
  // `reads` counts the read requests so far. For each request, four bits of `answered_before` hold
  // the value that `answered` had when the request began.
  std::uint8_t reads = 0;
  std::uint16_t answered_before = 0;
  std::uint8_t answered = 0;  // index of the last client write that was answered
  std::uint16_t messages = 0;
  std::array<MessageNumber, kMostMessages> in_flight{};
};

struct Move {
  MoveKind kind = MoveKind::kCampaign;
  std::uint8_t node = 0;   // the member's position, from 0
  std::uint32_t with = 0;  // the argument; see MoveKind
  // Before the move, `syncs` pending writes of the member `syncs_at` become durable. In a delivery,
  // that member is the sender, and its message was waiting for those writes. In a crash, it is the
  // member that crashes.
  std::uint8_t syncs = 0;
  std::uint8_t syncs_at = 0;
};

// What one move leads to.
struct Next {
  World world;
  std::optional<check::Property> broken;
  bool defended = false;  // a core applied the safety rule that Bounds::refused names
  bool outside = false;   // a log is longer than the bounds allow, or another shard goes on
  bool crowded = false;   // more than kMostMessages are in flight
};

class Rules {
 public:
  Rules(const Bounds& bounds, const Base& base, Atlas& atlas);

  World begin();
  // Returns the world at the current moment of the run.
  World begin(session::Session& from);
  // Calls `take` for each possible move, always in the same order. Finishing a write is usually a
  // move of its own. The exception is a follower with no entries to apply. Its writes finish as
  // part of a crash, or of the delivery of a message that waits for them. This exception reduces
  // the number of states.
  template <class Take>
  void moves(const World& world, const Take& take) {
    for (std::uint8_t node = 0; node < bounds_.nodes; ++node) own_moves(world, node, take);
    for (std::uint16_t i = 0; i < world.messages; ++i) {
      const MessageNumber message = world.in_flight[i];
      const auto begin = world.in_flight.begin();
      if (std::find(begin, begin + i, message) != begin + i) continue;
      const auto to = static_cast<std::uint8_t>(atlas_.message_facts(message).to - 1);
      take(Move{MoveKind::kDeliver, to, message});
      if (world.duplicates < bounds_.duplicates) take(Move{MoveKind::kDuplicate, to, message});
    }
  }
  // Returns false if the move is refused or changes nothing.
  bool make(const World& world, const Move& move, Next& out);
  // Worlds that differ only in node ids have the same fingerprint.
  std::uint64_t fingerprint(const World& world) const;
  // The same, but without the messages and the number of crashes. `namings` gets the renamings of
  // the nodes (see Atlas::names) that lead to this fingerprint.
  std::uint64_t fingerprint_of_members(const World& world, std::vector<std::size_t>& namings) const;
  // True if the message can never again have an effect on its receiver `to`.
  bool is_spent(const MessageFacts& message, const MemberFacts& to) const;
  // True if the message is spent, and the bounds allow to rely on that.
  bool drops(const MessageFacts& message, const MemberFacts& to) const {
    return !heeds_old_news_ && is_spent(message, to);
  }

 private:
  template <class Take>
  void own_moves(const World& world, std::uint8_t node, const Take& take) {
    const MemberFacts& facts = atlas_.facts(world.members[node]);
    const bool leads = facts.role == raft::Role::kLeader && !facts.halted;
    const bool may_campaign = bounds_.campaigns == 0 || world.campaigns < bounds_.campaigns;
    if (!leads && !facts.halted && facts.term < most_terms_ && may_campaign) {
      take(Move{MoveKind::kCampaign, node});
    }
    if (leads && facts.last < most_entries_) {
      if (world.writes < bounds_.writes) {
        take(Move{MoveKind::kPropose, node});
      }
      if (world.compactions < bounds_.compactions) take(Move{MoveKind::kCompact, node});
      if (world.changes < bounds_.changes && leads_newest(world, node)) {
        for (std::uint32_t of = 1; of <= bounds_.nodes; ++of) {
          take(Move{MoveKind::kChange, node, of});
        }
      }
    }
    if (leads && world.transfers < bounds_.transfers && leads_newest(world, node)) {
      for (std::uint32_t to = 1; to <= bounds_.nodes; ++to) {
        if (to != node + 1u) take(Move{MoveKind::kTransfer, node, to});
      }
    }
    if (leads && world.reads < bounds_.reads) {
      take(Move{MoveKind::kRead, node, world.reads + 1u});
    }
    if (facts.writes > 0) write_moves(world, node, take);
    if (world.crashes < bounds_.crashes) take(Move{MoveKind::kCrash, node});
  }
  template <class Take>
  void write_moves(const World& world, std::uint8_t node, const Take& take) {
    const MemberFacts& facts = atlas_.facts(world.members[node]);
    if (bounds_.each_sync || facts.role != raft::Role::kFollower || facts.commit > facts.applied ||
        facts.receives_state) {
      return take(Move{MoveKind::kSync, node});
    }
    MemberNumber member = world.members[node];
    for (std::uint8_t syncs = 1; syncs <= facts.writes; ++syncs) {
      const Reaction& reaction = desk_.act(member, MoveKind::kSync, 0, Ahead::kCrash);
      for (std::uint16_t i = 0; i < reaction.messages; ++i) {
        const MessageNumber message = atlas_.sent(reaction)[i];
        const auto to = static_cast<std::uint8_t>(atlas_.message_facts(message).to - 1);
        take(Move{MoveKind::kDeliver, to, message, syncs, node});
      }
      if (world.crashes < bounds_.crashes) take(Move{MoveKind::kCrash, node, 0, syncs, node});
      member = reaction.next;
    }
  }
  // True if no node is leader in a higher term. The search asks only the newest leader for
  // membership changes and leadership transfers.
  bool leads_newest(const World& world, std::uint8_t node) const;
  // Returns a hash of the members, the leaders and the first `messages` messages, for each naming.
  template <std::size_t kNamings>
  std::array<std::uint64_t, kNamings> sums_of(const World& world, std::uint16_t messages) const;
  std::uint64_t shard_of(const World& world) const;
  void found(Next& out, check::Property property) const {
    if (!out.broken && (bounds_.ends & only(property)) != 0) out.broken = property;
  }
  void take_over(World& world, std::uint8_t node, const Reaction& reaction, Next& out);
  void look_at(World& world, std::uint8_t node, const MemberFacts& before, bool has_won,
               Next& out) const;
  void look_at_reads(const World& world, const Reaction& reaction, Next& out) const;
  void drop_spent(World& world) const;

  const Bounds& bounds_;
  Atlas& atlas_;
  Desk desk_;
  std::uint64_t most_terms_ = 0;  // counted from Base::term
  std::uint64_t most_entries_ = 0;
  bool heeds_old_news_ = false;       // messages from old terms can matter, so none is dropped
  bool members_vary_ = false;         // a node may be no voter, or may learn of a change of members
  bool answers_old_leaders_ = false;  // a member may answer the leader of an older term
  bool answers_old_candidates_ = false;
};

}  // namespace explore
