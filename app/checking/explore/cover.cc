#include "app/checking/explore/cover.h"

#include <algorithm>
#include <utility>

#include "app/checking/explore/parallel.h"

namespace explore {
namespace {

constexpr std::size_t kWorldsInBatch = 256;  // worlds that one thread takes at a time
constexpr std::size_t kBatchesInRound = 64;  // batches that run before their results are merged
constexpr std::size_t kSharesOfTable = 16;

bool is_in_flight(const World& world, MessageNumber message) {
  const auto* end = world.in_flight.data() + world.messages;
  return std::find(world.in_flight.data(), end, message) != end;
}

// Worlds of a lower rank are expanded first. Any order gives the same verdict. In this one, a world
// is seldom expanded and then covered: nodes mostly move forward, and larger sets come first.
std::uint32_t rank_of(const World& world, const Atlas& atlas, std::uint64_t nodes) {
  std::uint32_t progress = 0;
  for (std::uint64_t node = 0; node < nodes; ++node) {
    const MemberFacts& facts = atlas.facts(world.members[node]);
    progress +=
        16U * facts.term + 8U * facts.durable_term + 4U * facts.last + facts.commit + facts.applied;
  }
  return std::uint32_t{world.crashes} << 24 | progress << 8 | (255U - world.messages);
}

// A world as LargestSets keeps it. If some nodes are in the same state, they can change places. The
// world then has several sets, one for each naming.
struct Shape {
  std::uint64_t key = 0;
  std::size_t namings = 0;
  std::vector<std::uint32_t> words;  // the sets, one after the other

  Bits set(std::size_t naming = 0) const {
    const std::size_t width = words.size() / namings;
    return Bits(words).subspan(naming * width, width);
  }
  bool is_covered(const LargestSets& known) const {
    for (std::size_t i = 0; i < namings; ++i) {
      if (known.includes(key, set(i))) return true;
    }
    return false;
  }
};

}  // namespace

// The results of one batch.
struct Cover::Found {
  struct Candidate {
    Shape shape;
    std::size_t begin = 0;  // its world's place in `worlds`
    std::size_t end = 0;
    std::uint32_t rank = 0;
    bool is_new = false;
  };
  Worlds worlds;
  std::vector<Candidate> candidates;
  std::uint64_t tried = 0;
  bool undecided = false;
};

// Makes the moves of one thread.
class Cover::Walker {
 public:
  Walker(Cover& cover, const Base& base)
      : cover_(cover),
        bounds_(cover.bounds_),
        atlas_(cover.atlas_),
        rules_(bounds_, base, atlas_),
        desk_(atlas_) {}

  void begin(session::Session* from, Found& out) {
    World world = from == nullptr ? rules_.begin() : rules_.begin(*from);
    out.worlds = Worlds(bounds_);
    out.undecided = !answer_pre_votes(world, nullptr);
    offer(world, shape_of(world), out);
  }

  void try_all(const Worlds& batch, Found& out) {
    out.worlds = Worlds(bounds_);
    World world;
    for (std::size_t at = 0; at < batch.end() && !out.undecided;) {
      batch.read(at, world);
      if (const Shape& own = shape_of(world); !cover_.known_.has(own.key, own.set())) {
        continue;  // it was covered while it waited
      }
      // Compute all successors first. Meanwhile the CPU prefetches their places in the table.
      std::size_t count = 0;
      rules_.moves(world, [&](const Move& move) {
        if (count == results_.size()) results_.emplace_back();
        auto& [next, shape] = results_[count];
        if (!make(world, move, next)) return;
        ++out.tried;
        if (next.broken || next.crowded) out.undecided = true;
        if (out.undecided || next.outside) return;
        out.undecided = !answer_pre_votes(next.world, &world);
        shape = shape_of(next.world);
        cover_.known_.prepare(shape.key);
        ++count;
      });
      for (std::size_t i = 0; i < count; ++i) {
        const auto& [next, shape] = results_[i];
        if (!shape.is_covered(cover_.known_)) offer(next.world, shape, out);
      }
    }
  }

  // The result holds until the next call.
  const Shape& shape_of(const World& world) {
    shape_.key = rules_.fingerprint_of_members(world, namings_);
    shape_.namings = namings_.size();
    for (std::uint16_t i = 0; i < world.messages; ++i) {
      while (world.in_flight[i] * atlas_.namings() >= bits_.size()) name_next_message();
    }
    shape_.words.assign(width_ * namings_.size(), 0);
    std::uint32_t* set = shape_.words.data();
    for (const std::size_t naming : namings_) {
      set[0] = (1u << (bounds_.crashes - world.crashes)) - 1;
      for (std::uint16_t i = 0; i < world.messages; ++i) {
        const std::uint32_t bit = bits_[world.in_flight[i] * atlas_.namings() + naming];
        set[bit / 32] |= 1u << bit % 32;
      }
      set += width_;
    }
    return shape_;
  }

 private:
  using Type = raft::MessageType;

  void offer(const World& world, const Shape& shape, Found& out) const {
    const std::size_t begin = out.worlds.end();
    out.worlds.add(world);
    out.candidates.push_back(
        {shape, begin, out.worlds.end(), rank_of(world, atlas_, bounds_.nodes), false});
  }

  void name_next_message() {
    const auto message = static_cast<MessageNumber>(bits_.size() / atlas_.namings());
    for (std::size_t naming = 0; naming < atlas_.namings(); ++naming) {
      bits_.push_back(cover_.bit_of(atlas_.message_sums(message)[naming]));
      width_ = std::max<std::size_t>(width_, bits_.back() / 32 + 1);
    }
  }

  Type type_of(MessageNumber message) const { return atlas_.message_facts(message).type; }

  // What the member does if all its writes finish.
  const Reaction& settle(MemberNumber member) {
    return desk_.act(member, std::nullopt, 0, Ahead::kNothing);
  }
  // What it does if this request arrives before that.
  const Reaction& answer(MemberNumber member, MessageNumber request) {
    return desk_.act(member, MoveKind::kDeliver, request, Ahead::kNothing);
  }

  // Like Rules::make, with the differences that the header names.
  bool make(const World& world, Move move, Next& out) {
    const MemberNumber member = world.members[move.node];
    if (move.kind == MoveKind::kCampaign && atlas_.facts(member).writes > 0) {
      return rules_.make(world, move, out) && wins_pre_vote(move.node, out);
    }
    const bool arrives = move.kind == MoveKind::kDeliver || move.kind == MoveKind::kDuplicate;
    const bool request = arrives && type_of(move.with) == Type::kPreVote;
    const bool reply = arrives && type_of(move.with) == Type::kPreVoteReply;
    if (!request && !reply) return rules_.make(world, move, out);
    if (move.kind == MoveKind::kDuplicate) return false;
    if (request && move.syncs > 0) {
      // Only let the sender's writes finish. The request is then in flight, and gets its answer.
      const auto earlier = static_cast<std::uint8_t>(move.syncs - 1);
      return rules_.make(world, {MoveKind::kSync, move.syncs_at, 0, earlier, move.syncs_at}, out);
    }
    if (request) {
      // The answer is in flight already. So the request matters only if it changes its receiver.
      const Reaction& reaction = answer(member, move.with);
      const Reaction& without = settle(member);
      const bool only_answers = reaction.next == without.next &&
                                reaction.broken == without.broken &&
                                reaction.messages <= without.messages + 1;
      if (only_answers) return false;
    }
    return deliver_copy(world, move, out);
  }

  bool deliver_copy(const World& world, Move move, Next& out) {
    move.kind = MoveKind::kDuplicate;
    if (!rules_.make(world, move, out)) return false;
    out.world.duplicates = world.duplicates;
    return true;
  }

  // A node with a busy disk could start pre-votes for ever, and its requests would pile up. They
  // wait for the disk, so it may as well start afterwards. That is not so if old answers let it win
  // at once. This delivers those answers, and returns true if the node has won.
  bool wins_pre_vote(std::uint8_t node, Next& out) {
    const World asked = out.world;
    const auto asks = [&] {
      return atlas_.facts(out.world.members[node]).role == raft::Role::kPreCandidate;
    };
    for (std::uint16_t i = 0; i < asked.messages && asks() && !out.broken; ++i) {
      const MessageFacts& facts = atlas_.message_facts(asked.in_flight[i]);
      if (facts.type != Type::kPreVoteReply || facts.to != node + 1 || facts.reject) continue;
      Next next;
      if (deliver_copy(out.world, {MoveKind::kDeliver, node, asked.in_flight[i]}, next)) out = next;
    }
    return out.broken || !asks();
  }

  // Adds the answers that the receivers would now give to the requests in flight. Those of `before`
  // have been added already, if it is not null. Returns false if the messages are too many.
  bool answer_pre_votes(World& world, const World* before) {
    for (std::uint16_t i = 0, count = world.messages; i < count; ++i) {
      const MessageNumber request = world.in_flight[i];
      const MessageFacts& facts = atlas_.message_facts(request);
      if (facts.type != Type::kPreVote) continue;
      const MemberNumber receiver = world.members[facts.to - 1];
      const bool as_before = before != nullptr && before->members[facts.to - 1] == receiver &&
                             is_in_flight(*before, request);
      if (!as_before && !add_answers(answer(receiver, request), world)) return false;
    }
    return true;
  }

  bool add_answers(const Reaction& reaction, World& world) const {
    for (std::uint16_t i = 0; i < reaction.messages; ++i) {
      const MessageNumber reply = atlas_.sent(reaction)[i];
      const MessageFacts& facts = atlas_.message_facts(reply);
      if (facts.type != Type::kPreVoteReply || is_in_flight(world, reply)) continue;
      if (rules_.drops(facts, atlas_.facts(world.members[facts.to - 1]))) continue;
      if (world.messages == kMostMessages) return false;
      world.in_flight[world.messages++] = reply;
    }
    return true;
  }

  Cover& cover_;
  const Bounds& bounds_;
  Atlas& atlas_;
  Rules rules_;
  Desk desk_;
  std::vector<std::uint32_t> bits_;  // Cover::bit_of() for each message and naming
  std::size_t width_ = 1;            // words that hold all these bits
  std::vector<std::size_t> namings_;
  Shape shape_;
  std::vector<std::pair<Next, Shape>> results_;
};

Cover::Cover(const Bounds& bounds, const Base& base, const Limits& limits)
    : bounds_(bounds), limits_(limits), atlas_(bounds, base, false) {
  for (std::uint64_t i = 0; i < std::max<std::uint64_t>(limits.threads, 1); ++i) {
    walkers_.push_back(std::make_unique<Walker>(*this, base));
  }
}

Cover::~Cover() = default;

std::optional<Outcome> Cover::run(session::Session* from) {
  std::vector<Found> first(1);
  walkers_.front()->begin(from, first.front());
  if (first.front().undecided) return std::nullopt;
  keep(first);
  while (!waiting_.empty() && expand(std::move(waiting_.extract(waiting_.begin()).mapped()))) {
  }
  if (undecided_) return std::nullopt;
  return out_;
}

bool Cover::covers(const World& world) {
  return walkers_.front()->shape_of(world).is_covered(known_);
}

std::uint32_t Cover::bit_of(std::uint64_t message) {
  const std::lock_guard lock(mutex_);
  if (bits_.find(message | 1) == NumberMap::kNone) bits_.insert(message | 1, next_bit_++);
  return bits_.find(message | 1);
}

bool Cover::expand(std::vector<Worlds> batches) {
  for (std::size_t begin = 0; begin < batches.size(); begin += kBatchesInRound) {
    std::vector<Found> found(std::min(kBatchesInRound, batches.size() - begin));
    for (std::size_t i = 0; i < found.size(); ++i) {
      out_.survey.waiting -= batches[begin + i].count();
      waiting_bytes_ -= batches[begin + i].end();
    }
    in_parallel(walkers_.size(), found.size(), [&](std::size_t thread, std::size_t i) {
      walkers_[thread]->try_all(std::exchange(batches[begin + i], {}), found[i]);
    });
    undecided_ =
        std::any_of(found.begin(), found.end(), [](const Found& of) { return of.undecided; });
    if (undecided_) return false;
    keep(found);
    if (!may_go_on()) return false;
  }
  return true;
}

void Cover::keep(std::vector<Found>& found) {
  in_parallel(std::min(walkers_.size(), found.size()), kSharesOfTable,
              [&](std::size_t, std::size_t share) {
                for (Found& of : found) {
                  for (Found::Candidate& candidate : of.candidates) {
                    const Shape& shape = candidate.shape;
                    if (LargestSets::part_of(shape.key) % kSharesOfTable != share) continue;
                    candidate.is_new = !shape.is_covered(known_);
                    if (candidate.is_new) known_.add(shape.key, shape.set());
                  }
                }
              });
  for (const Found& of : found) {
    out_.survey.tried += of.tried;
    for (const Found::Candidate& candidate : of.candidates) {
      if (!candidate.is_new) continue;
      std::vector<Worlds>& batches = waiting_[candidate.rank];
      if (batches.empty() || batches.back().count() == kWorldsInBatch) {
        if (!batches.empty()) batches.back().shrink();
        batches.emplace_back(bounds_);
      }
      batches.back().add(of.worlds, candidate.begin, candidate.end);
      waiting_bytes_ += candidate.end - candidate.begin;
      ++out_.survey.waiting;
      ++out_.survey.states;
    }
  }
}

bool Cover::may_go_on() {
  Survey& survey = out_.survey;
  survey.bytes = known_.bytes() + atlas_.bytes() + waiting_bytes_;
  if (survey.bytes > limits_.bytes) {
    out_.end = End::kMemory;
  } else if (limits_.more && !limits_.more(survey)) {
    out_.end = End::kStopped;
  }
  return out_.end == End::kWhole;
}

}  // namespace explore
