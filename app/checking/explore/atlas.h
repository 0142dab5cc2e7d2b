// Every state that a member was ever seen in, every message that was ever sent, and what came of
// handing the one to the other, each kept once: a cluster's state is then a few numbers. Members
// act alone, so that what one does needs to be found out once, however many states of the others
// there are. Used by several threads at a time, each with a Desk of its own.
#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <mutex>
#include <unordered_map>
#include <vector>

#include "app/checking/explore/base.h"
#include "app/checking/explore/member.h"
#include "app/checking/explore/number_map.h"

namespace explore {

using MemberNumber = std::uint32_t;
using LetterNumber = std::uint32_t;

// What one can do to a member.
enum class Act : std::uint32_t {
  kCampaign,
  kPropose,
  kSync,
  kCrash,
  kSettle,
  kChange,    // of whom
  kTransfer,  // to whom
  kRead,      // which, from 1
  kCompact,
  kStep,  // with which letter
};

// What counts of a member for others. Entries and terms count from the search's base.
struct MemberFacts {
  std::uint64_t log = 0;  // the term of each entry, four bits, from the first on
  std::uint8_t node = 0;
  raft::Role role = raft::Role::kFollower;
  std::uint8_t term = 0;
  std::uint8_t durable_term = 0;
  std::uint8_t last = 0;
  std::uint8_t applied = 0;
  std::uint8_t commit = 0;
  std::uint8_t writes = 0;
  std::uint8_t answered = 0;    // the last write of a client that this leader has answered
  bool receives_state = false;  // a snapshot is on its way to the disk
  bool halted = false;
  std::array<std::uint8_t, kMostNodes> match{};  // a leader's

  std::uint8_t term_at(std::uint64_t index) const {
    return index == 0 || index > last ? 0 : (log >> (4 * (index - 1))) & 0xF;
  }
};

struct LetterFacts {
  raft::MessageType type = raft::MessageType::kHup;
  std::uint8_t from = 0;
  std::uint8_t to = 0;
  std::uint8_t term = 0;
  std::uint8_t index = 0;
  bool reject = false;
};

// What came of an act.
struct Deed {
  MemberNumber next = 0;
  std::uint32_t first_letter = 0;  // among Atlas::sent
  std::uint16_t letters = 0;
  std::uint16_t reads = 0;  // four bits for each read: 1 + the index with which it was answered
  std::uint8_t broken = 0;  // 1 + the property; 0: none
  bool defended = false;    // the core has refused something for the rule that is looked for
  bool refused = false;     // nothing came of it
};

// Grows without moving what it holds: who knows a place may read there while others add.
template <class Value>
class Shelf {
 public:
  const Value& operator[](std::size_t place) const {
    return chunks_[place >> kBits][place & kMask];
  }
  const Value* at(std::size_t place) const { return &(*this)[place]; }
  std::size_t size() const { return size_; }
  // `values` of them, one behind the other. REQUIRES: kChunk is a multiple of their number, always
  // the same.
  std::size_t add(Value* values, std::size_t count) {
    if (size_ % kChunk + count > kChunk) size_ = (size_ / kChunk + 1) * kChunk;
    if ((size_ & kMask) == 0) chunks_[size_ >> kBits] = std::make_unique<Value[]>(kChunk);
    const std::size_t place = size_;
    for (std::size_t i = 0; i < count; ++i) {
      chunks_[(place + i) >> kBits][(place + i) & kMask] = std::move(values[i]);
    }
    size_ += count;
    return place;
  }
  std::size_t add(Value value) { return add(&value, 1); }

 private:
  static constexpr std::size_t kBits = 14;
  static constexpr std::size_t kChunk = std::size_t{1} << kBits;
  static constexpr std::size_t kMask = kChunk - 1;
  std::array<std::unique_ptr<Value[]>, 1 << 16> chunks_;
  std::size_t size_ = 0;
};

class Atlas {
 public:
  // `named`: the nodes have names that matter; else those that could change places are equal.
  Atlas(const Bounds& bounds, const Base& base, bool named);

  // In how many ways the nodes can be named.
  std::size_t namings() const { return names_.size(); }
  const std::vector<raft::NodeNames>& names() const { return names_; }
  const MemberFacts& facts(MemberNumber member) const { return facts_[member]; }
  const LetterFacts& letter(LetterNumber letter) const { return letter_facts_[letter]; }
  const raft::Message& message(LetterNumber letter) const { return letters_[letter]; }
  const Member& member(MemberNumber member) const { return *members_[member]; }
  // A number for each naming.
  const std::uint64_t* member_sums(MemberNumber member) const {
    return member_sums_.at(member * stride_);
  }
  const std::uint64_t* letter_sums(LetterNumber letter) const {
    return letter_sums_.at(letter * stride_);
  }
  const LetterNumber* sent(const Deed& deed) const { return sent_.at(deed.first_letter); }

  // A member that has just booted, one that goes on with a core, and what somebody had sent.
  MemberNumber booted(raft::NodeId node);
  MemberNumber going_on(const sim::Cluster& cluster, raft::NodeId node);
  LetterNumber number_of(const raft::Message& message);
  std::uint64_t members() const { return members_.size(); }
  std::uint64_t letters() const { return letters_.size(); }
  std::uint64_t bytes() const;

 private:
  friend class Desk;
  struct Key {
    std::uint64_t high = 0;
    std::uint64_t low = 0;
    bool operator==(const Key&) const = default;
  };
  struct KeyHash {
    std::size_t operator()(const Key& key) const { return key.low; }
  };

  // Finds out what comes of it. `settled`: no crash is left that could take a write back, so that
  // each is durable at once.
  std::uint32_t find_out(MemberNumber member, Act act, std::uint32_t with, bool settled);
  MemberNumber number_of(Member member, bool settled);
  static Key key_of(const std::string& bytes);

  const Bounds bounds_;
  const Base base_;
  const raft::MemoryStorage nowhere_;
  std::vector<raft::NodeNames> names_;
  std::size_t stride_ = 1;  // of the sums: the namings, rounded up
  std::mutex mutex_;        // for all that grows
  Shelf<std::unique_ptr<const Member>> members_;
  Shelf<MemberFacts> facts_;
  Shelf<std::uint64_t> member_sums_;
  Shelf<raft::Message> letters_;
  Shelf<LetterFacts> letter_facts_;
  Shelf<std::uint64_t> letter_sums_;
  Shelf<Deed> deeds_;
  Shelf<LetterNumber> sent_;
  std::unordered_map<Key, MemberNumber, KeyHash> member_numbers_;
  std::unordered_map<Key, LetterNumber, KeyHash> letter_numbers_;
  NumberMap deed_numbers_;
};

// One thread's way to the atlas: it remembers where it has looked.
class Desk {
 public:
  explicit Desk(Atlas& atlas) : atlas_(atlas) {}
  // `with`: a letter, or the number of a node, as the act has it.
  const Deed& act(MemberNumber member, Act act, std::uint32_t with, bool settled);

 private:
  Atlas& atlas_;
  NumberMap known_;
};

}  // namespace explore
