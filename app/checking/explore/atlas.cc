#include "app/checking/explore/atlas.h"

#define XXH_INLINE_ALL
#include <xxhash.h>

#include <algorithm>
#include <numeric>
#include <utility>

#include "raft/conduct.h"

namespace explore {
namespace {

std::vector<raft::NodeNames> all_namings(std::uint64_t nodes) {
  std::vector<std::uint8_t> order(nodes);
  std::iota(order.begin(), order.end(), std::uint8_t{1});
  std::vector<raft::NodeNames> out;
  do {
    raft::NodeNames names{};
    std::copy(order.begin(), order.end(), names.begin() + 1);
    out.push_back(names);
  } while (std::next_permutation(order.begin(), order.end()));
  return out;
}

std::uint64_t sum_of(const std::string& bytes) { return XXH3_64bits(bytes.data(), bytes.size()); }

// Records whether a core applies the wanted safety rule (see Defence).
class Watch : public raft::Observer {
 public:
  explicit Watch(std::optional<Defence> wanted) : wanted_(wanted) {}
  void observe(const raft::Event& event) override { seen_ = seen_ || defence_in(event) == wanted_; }
  bool seen() const { return seen_; }

 private:
  std::optional<Defence> wanted_;
  bool seen_ = false;
};

std::uint8_t small(std::uint64_t value) { return static_cast<std::uint8_t>(value); }

MemberFacts facts_of(const Member& member, const Base& base) {
  const raft::RawNode& core = member.core();
  MemberFacts out;
  out.node = small(core.id().value);
  out.role = core.role();
  out.term = base.of(core.term());
  out.durable_term = base.of(member.durable_term());
  out.last = base.of(core.last_index());
  out.applied = base.of(member.applied());
  out.commit = base.of(core.commit());
  out.writes = small(member.writes());
  out.receives_state = member.receives_state();
  out.answered = base.of(member.answered());
  const raft::NodeStatus status = core.status();
  out.halted = status.halted != nullptr;
  for (const auto& [node, peer] : status.progress) {
    if (node.value <= kMostNodes) out.match[node.value - 1] = base.of(peer.match);
  }
  for (std::uint64_t i = 1; i <= out.last; ++i) {
    const raft::Term term = member.term_at({base.index.value + i});
    out.log |= std::uint64_t{base.of(term)} << (4 * (i - 1));
  }
  return out;
}

}  // namespace

Atlas::Atlas(const Bounds& bounds, const Base& base, bool named)
    : bounds_(bounds),
      base_(base),
      nowhere_(raft::MemoryStorage::with_voters({})),
      names_(all_namings(bounds.nodes)) {
  if (named) names_.resize(1);
  while (stride_ < names_.size()) stride_ *= 2;
}

Atlas::Key Atlas::key_of(const std::string& bytes) {
  const XXH128_hash_t hash = XXH3_128bits(bytes.data(), bytes.size());
  return {hash.high64, hash.low64};
}

MemberNumber Atlas::booted(raft::NodeId node) {
  return number_of(Member(node, bounds_, nowhere_), bounds_.ahead(0, 0));
}

MemberNumber Atlas::going_on(const sim::Cluster& cluster, raft::NodeId node) {
  return number_of(Member(cluster.core(node, nowhere_), bounds_, nowhere_), bounds_.ahead(0, 0));
}

MemberNumber Atlas::number_of(Member member, Ahead ahead) {
  const bool may_crash = ahead == Ahead::kCrash;
  std::string bytes;
  member.append_conduct(names_.front(), may_crash, bytes);
  const Key key = key_of(bytes);
  {
    const std::lock_guard lock(mutex_);
    const auto known = member_numbers_.find(key);
    if (known != member_numbers_.end()) return known->second;
  }
  std::vector<std::uint64_t> sums(stride_);
  for (std::size_t i = 0; i < names_.size(); ++i) {
    bytes.clear();
    member.append_conduct(names_[i], may_crash, bytes);
    sums[i] = sum_of(bytes);
  }
  const MemberFacts facts = facts_of(member, base_);
  auto kept = std::make_unique<const Member>(std::move(member));
  const std::lock_guard lock(mutex_);
  const auto known = member_numbers_.find(key);  // another thread may have added it meanwhile
  if (known != member_numbers_.end()) return known->second;
  const auto number = static_cast<MemberNumber>(members_.add(std::move(kept)));
  facts_.add(facts);
  member_sums_.add(sums.data(), sums.size());
  member_numbers_.emplace(key, number);
  return number;
}

MessageNumber Atlas::number_of(const raft::Message& message) {
  std::string bytes;
  raft::append_bytes(message, names_.front(), bytes);
  const Key key = key_of(bytes);
  const std::lock_guard lock(mutex_);
  const auto known = message_numbers_.find(key);
  if (known != message_numbers_.end()) return known->second;
  std::vector<std::uint64_t> sums(stride_);
  for (std::size_t i = 0; i < names_.size(); ++i) {
    bytes.clear();
    raft::append_bytes(message, names_[i], bytes);
    sums[i] = sum_of(bytes);
  }
  MessageFacts facts;
  facts.type = message.type;
  facts.from = small(message.from.value);
  facts.to = small(message.to.value);
  facts.term = base_.of(message.term);
  facts.index = base_.of(message.index);
  facts.reject = message.reject;
  facts.tells_commit = message.commit_term.value > 0;
  const auto number = static_cast<MessageNumber>(messages_.add(message));
  message_facts_.add(facts);
  message_sums_.add(sums.data(), sums.size());
  message_numbers_.emplace(key, number);
  return number;
}

std::uint32_t Atlas::find_out(MemberNumber number, std::optional<MoveKind> kind, std::uint32_t with,
                              Ahead ahead) {
  Watch watch(bounds_.refused);
  Member member = members_[number]->clone(bounds_.refused ? &watch : nullptr);
  Effects effects;
  effects.heeded = bounds_.ends;
  const bool delivers = kind == MoveKind::kDeliver || kind == MoveKind::kDuplicate;
  const bool done =
      !kind || member.act(*kind, with, delivers ? &messages_[with] : nullptr, effects);
  while (member.writes() > 0 &&
         bounds_.durable_at_once(ahead, member.core().role() == raft::Role::kLeader)) {
    member.sync(effects);
  }
  Reaction reaction;
  reaction.defended = watch.seen();
  reaction.refused = !done;
  reaction.has_won = effects.has_won;
  reaction.next = number_of(std::move(member), ahead);
  reaction.broken = effects.broken ? small(static_cast<std::uint64_t>(*effects.broken) + 1) : 0;
  for (const raft::ReadState& read : effects.reads) {
    for (std::uint64_t which = 1; which <= kMostReads; ++which) {
      if (read.context != read_name(which)) continue;
      const unsigned answer = base_.of(read.index) + 1u;
      reaction.reads = static_cast<std::uint16_t>(reaction.reads | answer << (4 * (which - 1)));
    }
  }
  std::vector<MessageNumber> sent;
  for (const raft::Message& message : effects.sent) sent.push_back(number_of(message));
  reaction.messages = static_cast<std::uint16_t>(sent.size());
  const std::lock_guard lock(mutex_);
  if (!sent.empty()) {
    reaction.first_message = static_cast<std::uint32_t>(sent_.add(sent.data(), sent.size()));
  }
  return static_cast<std::uint32_t>(reactions_.add(reaction));
}

std::uint64_t Atlas::bytes() const {
  constexpr std::uint64_t kMember = 3000;  // bytes per member, measured
  return members_.size() * (kMember + stride_ * 8) + messages_.size() * (300 + stride_ * 8) +
         reactions_.size() * sizeof(Reaction) + sent_.size() * 4 + reaction_numbers_.bytes();
}

const Reaction& Desk::act(MemberNumber member, std::optional<MoveKind> kind, std::uint32_t with,
                          Ahead ahead) {
  constexpr std::uint64_t kKinds = 16;
  const std::uint64_t what = with * kKinds + (kind ? static_cast<std::uint64_t>(*kind) + 2 : 1);
  const std::uint64_t key =
      std::uint64_t{member} << 32 | what << 2 | static_cast<std::uint64_t>(ahead);
  std::uint32_t number = known_.find(key);
  if (number != NumberMap::kNone) return atlas_.reactions_[number];
  {
    const std::lock_guard lock(atlas_.mutex_);
    number = atlas_.reaction_numbers_.find(key);
  }
  if (number == NumberMap::kNone) {
    const std::uint32_t fresh = atlas_.find_out(member, kind, with, ahead);
    const std::lock_guard lock(atlas_.mutex_);
    number = atlas_.reaction_numbers_.find(key);
    if (number == NumberMap::kNone) {
      number = fresh;
      atlas_.reaction_numbers_.insert(key, number);
    }
  }
  known_.insert(key, number);
  return atlas_.reactions_[number];
}

}  // namespace explore
