// The atlas stores and numbers each distinct state of a member (a node) and each distinct message.
// So a cluster's state is only a few numbers. The atlas also caches how a member state reacts to
// each move. Threads share one atlas, each through its own Desk.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <memory>
#include <mutex>
#include <optional>
#include <unordered_map>
#include <vector>

#include "app/checking/explore/base.h"
#include "app/checking/explore/member.h"
#include "app/checking/explore/number_map.h"

namespace explore {

using MemberNumber = std::uint32_t;
using MessageNumber = std::uint32_t;

// A compact summary of a member's state. Indexes and terms count from the search's Base.
struct MemberFacts {
  std::uint64_t log = 0;  // the term of each entry, four bits each, lowest first
  std::uint8_t node = 0;
  raft::Role role = raft::Role::kFollower;
  std::uint8_t term = 0;
  std::uint8_t durable_term = 0;
  std::uint8_t last = 0;
  std::uint8_t applied = 0;
  std::uint8_t commit = 0;
  std::uint8_t writes = 0;
  std::uint8_t answered = 0;    // index of the last client write that this leader has answered
  bool receives_state = false;  // it is storing a snapshot
  bool halted = false;
  std::array<std::uint8_t, kMostNodes> match{};  // only on a leader

  std::uint8_t term_at(std::uint64_t index) const {
    return index == 0 || index > last ? 0 : (log >> (4 * (index - 1))) & 0xF;
  }
};

struct MessageFacts {
  raft::MessageType type = raft::MessageType::kHup;
  std::uint8_t from = 0;
  std::uint8_t to = 0;
  std::uint8_t term = 0;
  std::uint8_t index = 0;
  bool reject = false;
  bool tells_commit = false;  // it names a committed entry
};

// What a move does to one member.
struct Reaction {
  MemberNumber next = 0;
  std::uint32_t first_message = 0;  // where its messages start in Atlas::sent_
  std::uint16_t messages = 0;
  std::uint16_t reads = 0;  // four bits per read request: its read index + 1; 0: unanswered
  std::uint8_t broken = 0;  // 1 + the check::Property that was violated; 0: none
  bool defended = false;    // the core applied the safety rule that Bounds::refused names
  bool refused = false;     // the core refused the move
  bool has_won = false;     // see Effects
};

// A list whose elements never move, so one thread may read an element while another adds more.
template <class Value>
class Shelf {
 public:
  const Value& operator[](std::size_t place) const {
    return chunks_[place >> kBits][place & kMask];
  }
  std::size_t size() const { return size_; }
  // Adds `count` values next to each other, and returns the position of the first.
  std::size_t add(Value* values, std::size_t count) {
    if (size_ % kChunk + count > kChunk) size_ = (size_ / kChunk + 1) * kChunk;
    // With make_unique, g++ would spend five seconds on trying to make a chunk at compile time.
    if ((size_ & kMask) == 0) chunks_[size_ >> kBits].reset(new Value[kChunk]());
    const std::size_t place = size_;
    std::move(values, values + count, &chunks_[place >> kBits][place & kMask]);
    size_ += count;
    return place;
  }
  std::size_t add(Value value) { return add(&value, 1); }

 private:
  static constexpr std::size_t kBits = 14;
  static constexpr std::size_t kChunk = std::size_t{1} << kBits;
  static constexpr std::size_t kMask = kChunk - 1;
  static constexpr std::size_t kMostChunks = 1 << 16;
  // It never grows. As an array it would make an Atlas too large for the stack.
  std::vector<std::unique_ptr<Value[]>> chunks_{kMostChunks};
  std::size_t size_ = 0;
};

class Atlas {
 public:
  // Cluster states that differ only in node ids count as equal. If `named` is true, they do not.
  Atlas(const Bounds& bounds, const Base& base, bool named);

  // The number of ways to rename the nodes.
  std::size_t namings() const { return names_.size(); }
  const std::vector<raft::NodeNames>& names() const { return names_; }
  const MemberFacts& facts(MemberNumber member) const { return facts_[member]; }
  const MessageFacts& message_facts(MessageNumber message) const { return message_facts_[message]; }
  const raft::Message& message(MessageNumber message) const { return messages_[message]; }
  const Member& member(MemberNumber member) const { return *members_[member]; }
  // These two return an array of hashes of the member or message. The array has one hash for each
  // way to rename the nodes.
  const std::uint64_t* member_sums(MemberNumber member) const {
    return &member_sums_[member * stride_];
  }
  const std::uint64_t* message_sums(MessageNumber message) const {
    return &message_sums_[message * stride_];
  }
  const MessageNumber* sent(const Reaction& reaction) const {
    return &sent_[reaction.first_message];
  }

  // booted() stores a newly started node, going_on() a copy of a running node, and number_of() a
  // message. Each returns the number of what it stored.
  MemberNumber booted(raft::NodeId node);
  MemberNumber going_on(const sim::Cluster& cluster, raft::NodeId node);
  MessageNumber number_of(const raft::Message& message);
  std::uint64_t messages() const { return messages_.size(); }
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

  // Makes the move, if there is one, on a copy of the member. Returns the number of the Reaction.
  std::uint32_t find_out(MemberNumber member, std::optional<MoveKind> kind, std::uint32_t with,
                         Ahead ahead);
  MemberNumber number_of(Member member, Ahead ahead);
  static Key key_of(const std::string& bytes);

  const Bounds bounds_;
  const Base base_;
  const raft::MemoryStorage nowhere_;
  std::vector<raft::NodeNames> names_;
  std::size_t stride_ = 8;  // hashes per member or message: namings(), rounded up
  std::mutex mutex_;        // guards additions to everything below
  Shelf<std::unique_ptr<const Member>> members_;
  Shelf<MemberFacts> facts_;
  Shelf<std::uint64_t> member_sums_;
  Shelf<raft::Message> messages_;
  Shelf<MessageFacts> message_facts_;
  Shelf<std::uint64_t> message_sums_;
  Shelf<Reaction> reactions_;
  Shelf<MessageNumber> sent_;
  std::unordered_map<Key, MemberNumber, KeyHash> member_numbers_;
  std::unordered_map<Key, MessageNumber, KeyHash> message_numbers_;
  NumberMap reaction_numbers_;
};

// One thread's access to the atlas. It caches reactions, so that most lookups need no lock.
class Desk {
 public:
  explicit Desk(Atlas& atlas) : atlas_(atlas) {}
  // Makes the move, if there is one; `with` is its argument. Then finishes the writes that are
  // durable at once (Bounds::durable_at_once). `ahead` is what may still happen after the move.
  const Reaction& act(MemberNumber member, std::optional<MoveKind> kind, std::uint32_t with,
                      Ahead ahead);

 private:
  Atlas& atlas_;
  NumberMap known_;
};

}  // namespace explore
