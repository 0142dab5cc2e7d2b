// A cluster at one moment of a search: which state each member is in, what is under way, and what
// must never be contradicted.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>

#include "app/checking/checks/violation.h"
#include "app/checking/explore/atlas.h"
#include "app/checking/explore/question.h"

namespace explore {

inline constexpr std::size_t kMostLetters = 120;

struct World {
  std::array<MemberNumber, kMostNodes> members{};
  // The term of each entry that was applied by anybody, four bits, from the first on.
  std::uint64_t applied = 0;
  // For each term, eight bits: how far its leader has committed, and the term of that entry.
  std::uint64_t commits = 0;
  std::uint32_t leaders = 0;   // of each term, four bits
  std::uint8_t campaigns = 0;  // where they are limited
  std::uint8_t writes = 0;     // likewise
  std::uint8_t crashes = 0;
  std::uint8_t duplicates = 0;
  std::uint8_t changes = 0;
  std::uint8_t transfers = 0;
  std::uint8_t compactions = 0;
  // Reads that were begun, and for each, four bits, the last write that had been answered by then.
  std::uint8_t reads = 0;
  std::uint16_t answered_before = 0;
  std::uint8_t answered = 0;  // the last write of a client that has its answer
  std::uint16_t letters = 0;
  std::array<LetterNumber, kMostLetters> under_way{};
};

struct Move {
  MoveKind kind = MoveKind::kCampaign;
  std::uint8_t node = 0;    // place of the member, from 0
  std::uint32_t with = 0;   // a letter; of whom or to whom, from 1
  std::uint16_t place = 0;  // of the letter under way
  // So many writes of the member at `syncs_at` become durable first: of who sent the letter, which
  // waits for them, or of who crashes.
  std::uint8_t syncs = 0;
  std::uint8_t syncs_at = 0;
};

// What one move leads to.
struct Next {
  World world;
  std::optional<check::Property> broken;
  bool defended = false;  // somebody has refused something for the rule that is looked for
  bool outside = false;   // its logs are longer than the search goes
  bool crowded = false;   // more is under way than a world has room for
};

class Rules {
 public:
  Rules(const Bounds& bounds, const Base& base, Atlas& atlas);

  World begin();
  // At the moment at which the run stands.
  World begin(session::Session& from);
  // The moves, always in the same order for the same world. What a follower writes becomes durable
  // when that shows: when a letter that waits for it arrives, or it crashes and something is left.
  // At others, and where entries wait to be applied, it is a move of its own.
  template <class Take>
  void moves(const World& world, const Take& take) {
    for (std::uint8_t node = 0; node < bounds_.nodes; ++node) own_moves(world, node, take);
    for (std::uint16_t i = 0; i < world.letters; ++i) {
      const LetterNumber letter = world.under_way[i];
      const auto begin = world.under_way.begin();
      if (std::find(begin, begin + i, letter) != begin + i) continue;
      const auto to = static_cast<std::uint8_t>(atlas_.letter(letter).to - 1);
      take(Move{MoveKind::kDeliver, to, letter, i});
      if (world.duplicates < bounds_.duplicates) take(Move{MoveKind::kDuplicate, to, letter, i});
    }
  }
  // False: nothing came of it.
  bool make(const World& world, const Move& move, Next& out);
  // Equal for worlds that differ in the names of their nodes alone.
  std::uint64_t fingerprint(const World& world) const;
  // The letter can do nothing any more at that member, whatever comes.
  bool is_spent(const LetterFacts& letter, const MemberFacts& to) const;

 private:
  template <class Take>
  void own_moves(const World& world, std::uint8_t node, const Take& take) {
    const MemberFacts& facts = atlas_.facts(world.members[node]);
    const bool leads = facts.role == raft::Role::kLeader && !facts.halted;
    const bool may_campaign = bounds_.campaigns == 0 || world.campaigns < bounds_.campaigns;
    if (!leads && !facts.halted && facts.term < most_terms_ && may_campaign) {
      take(Move{MoveKind::kCampaign, node, 0, 0});
    }
    if (leads && facts.last < most_entries_) {
      if (world.writes < bounds_.writes) {
        take(Move{MoveKind::kPropose, node, 0, 0});
      }
      if (world.compactions < bounds_.compactions) take(Move{MoveKind::kCompact, node, 0, 0});
      if (world.changes < bounds_.changes && leads_newest(world, node)) {
        for (std::uint32_t of = 1; of <= bounds_.nodes; ++of) {
          take(Move{MoveKind::kChange, node, of, 0});
        }
      }
    }
    if (leads && world.transfers < bounds_.transfers && leads_newest(world, node)) {
      for (std::uint32_t to = 1; to <= bounds_.nodes; ++to) {
        if (to != node + 1u) take(Move{MoveKind::kTransfer, node, to, 0});
      }
    }
    if (leads && world.reads < bounds_.reads) {
      take(Move{MoveKind::kRead, node, world.reads + 1u, 0});
    }
    if (facts.writes > 0) write_moves(world, node, take);
    if (world.crashes < bounds_.crashes) take(Move{MoveKind::kCrash, node, 0, 0});
  }
  template <class Take>
  void write_moves(const World& world, std::uint8_t node, const Take& take) {
    const MemberFacts& facts = atlas_.facts(world.members[node]);
    if (bounds_.each_sync || facts.role != raft::Role::kFollower || facts.commit > facts.applied ||
        facts.receives_state) {
      return take(Move{MoveKind::kSync, node, 0, 0});
    }
    MemberNumber member = world.members[node];
    for (std::uint8_t syncs = 1; syncs <= facts.writes; ++syncs) {
      const Deed& deed = desk_.act(member, Act::kSync, 0, false);
      for (std::uint16_t i = 0; i < deed.letters; ++i) {
        const LetterNumber letter = atlas_.sent(deed)[i];
        const auto to = static_cast<std::uint8_t>(atlas_.letter(letter).to - 1);
        take(Move{MoveKind::kDeliver, to, letter, 0, syncs, node});
      }
      if (world.crashes < bounds_.crashes) take(Move{MoveKind::kCrash, node, 0, 0, syncs, node});
      member = deed.next;
    }
  }
  // No other leads a higher term: whoever changes members or hands over asks the newest leader.
  bool leads_newest(const World& world, std::uint8_t node) const;
  template <std::size_t kNamings>
  std::uint64_t fingerprint_of(const World& world) const;
  void found(Next& out, check::Property property) const {
    if (!out.broken && (bounds_.ends & only(property)) != 0) out.broken = property;
  }
  void take_over(World& world, std::uint8_t node, const Deed& deed, Next& out);
  void look_at(World& world, std::uint8_t node, const MemberFacts& before, Next& out) const;
  void look_at_reads(const World& world, const Deed& deed, Next& out) const;
  void drop_spent(World& world) const;

  const Bounds& bounds_;
  Atlas& atlas_;
  Desk desk_;
  std::uint64_t most_terms_ = 0;  // counted from the base
  std::uint64_t most_entries_ = 0;
  bool heeds_old_news_ = false;  // a mistake lets late letters count
};

}  // namespace explore
