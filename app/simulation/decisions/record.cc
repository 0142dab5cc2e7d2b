#include "app/simulation/decisions/record.h"

#include <algorithm>
#include <utility>

namespace decisions {
namespace {

std::uint64_t bytes_of(const Segment& segment) {
  std::uint64_t bytes = segment.sent.size() * sizeof(Sent);
  for (const Decision& decision : segment.decisions) {
    bytes += sizeof(Decision) + decision.writes.size() * sizeof(Write) +
             decision.entries.size() * sizeof(raft::EntryPtr);
    // The record may be the last to hold an entry. All nodes share it, so the leader counts it.
    if (decision.seen.role != raft::Role::kLeader || !decision.write_of(ValueKind::kLog)) continue;
    for (const raft::EntryPtr& entry : decision.entries) bytes += entry ? entry->data.size() : 0;
  }
  return bytes;
}

// A segment is mostly as long as the one before it. Growing it would copy all its decisions.
std::shared_ptr<Segment> segment_after(const Segment* before) {
  auto segment = std::make_shared<Segment>();
  if (before == nullptr) return segment;
  segment->decisions.reserve(before->decisions.size() + before->decisions.size() / 8);
  segment->sent.reserve(before->sent.size() + before->sent.size() / 8);
  return segment;
}

std::size_t segment_of(std::uint64_t event) {
  return static_cast<std::size_t>(event / kSegmentEvents);
}

std::vector<Decision>::const_iterator from_id(const Segment& segment, Id id) {
  return std::partition_point(segment.decisions.begin(), segment.decisions.end(),
                              [id](const Decision& one) { return one.id < id; });
}

using ByOwner = std::array<Kinds, sim::kMaxNodes + 1>;

// A value without a node of its own may concern any node.
void add_for(std::uint64_t owner, Kinds more, ByOwner& by_owner) {
  if (more.empty()) return;
  if (owner >= 1 && owner <= sim::kMaxNodes) {
    by_owner.front() |= more;
    by_owner.at(owner) |= more;
    return;
  }
  for (Kinds& each : by_owner) each |= more;
}

}  // namespace

void Record::Summary::add(const Segment& segment) {
  for (const Decision& decision : segment.decisions) {
    const Effect& effect = decision.effect();
    for (const Write& write : decision.writes) {
      add_for(write.value.owner, write.value.kind, written_);
      indexes_.add(write.indexes);
      if (write.value.kind == ValueKind::kMessage) messages_.add(only(write.value.which));
    }
    add_for(decision.who.node.value, effect.blocks, blocked_);
    add_for(decision.peer.value, effect.blocks_at_peer, blocked_);
    indexes_.add(decision.indexes);
    if (decision.request != 0) requests_.add(only(decision.request));
    facts_.add(decision.facts);
    rank_ = std::max(rank_, effect.rank);
  }
  for (const Sent& sent : segment.sent) messages_.add(only(sent.message));
}

bool Record::Summary::may_have(const Needs& needs) const {
  const std::uint64_t owner = needs.owner <= sim::kMaxNodes ? needs.owner : 0;
  const bool has_kind = (needs.written.empty() && needs.blocked.empty()) ||
                        written_.at(owner).has_any(needs.written) ||
                        blocked_.at(owner).has_any(needs.blocked);
  const auto has = [](Span span, std::uint64_t number) { return number == 0 || span.has(number); };
  return has_kind && rank_ >= needs.rank && has(indexes_, needs.index) &&
         has(requests_, needs.request) && has(messages_, needs.message) && has(facts_, needs.fact);
}

void Record::add(std::uint64_t event, const Segment& of_event) {
  const std::size_t number = segment_of(event);
  if (number >= parts_.size()) parts_.resize(number + 1);
  Part& part = parts_[number];
  if (part.events != event % kSegmentEvents) return;
  if (part.events++ == 0)
    part.segment = segment_after(number > 0 ? parts_[number - 1].segment.get() : nullptr);
  if (of_event.empty()) return;
  part.summary.add(of_event);
  if (!part.segment) return;
  if (part.segment.use_count() > 1) part.segment = std::make_shared<Segment>(*part.segment);
  part.segment->append(of_event);
  const std::uint64_t bytes = bytes_of(of_event);
  part.bytes += bytes;
  bytes_ += bytes;
  fit_around(number);
}

Record Record::up_to(std::uint64_t event) const {
  Record out = *this;
  const std::size_t number = segment_of(event);
  for (; out.parts_.size() > number + 1; out.parts_.pop_back())
    out.bytes_ -= out.parts_.back().bytes;
  const std::uint64_t events = event % kSegmentEvents + 1;
  if (out.parts_.size() <= number || out.parts_[number].events <= events) return out;
  out.parts_[number].events = events;
  if (const auto& whole = parts_[number].segment) {
    auto cut = std::make_shared<Segment>();
    cut->decisions.assign(whole->decisions.cbegin(), from_id(*whole, after_event(event)));
    std::copy_if(whole->sent.begin(), whole->sent.end(), std::back_inserter(cut->sent),
                 [event](const Sent& sent) { return sent.event <= event; });
    out.put(number, std::move(cut), events);
  }
  return out;
}

void Record::set_budget(std::uint64_t bytes) {
  budget_ = bytes;
  fit_around(parts_.size());
}

void Record::put(std::size_t number, std::shared_ptr<Segment> segment, std::uint64_t events) {
  if (number >= parts_.size()) parts_.resize(number + 1);
  Part& part = parts_[number];
  bytes_ -= part.bytes;
  part = {std::move(segment), {}, events, 0};
  part.summary.add(*part.segment);
  part.bytes = bytes_of(*part.segment);
  bytes_ += part.bytes;
  fit_around(number);
}

void Record::fit_around(std::size_t number) {
  if (bytes_ <= budget_) return;
  // Dropping more than is needed saves a search for each new segment.
  const std::uint64_t goal = budget_ - budget_ / 4;
  for (std::size_t low = 0, high = parts_.size(); low < high && bytes_ > goal;) {
    const bool low_is_further = low + high <= 2 * number;
    Part& part = parts_[low_is_further ? low++ : --high];
    bytes_ -= std::exchange(part.bytes, 0);
    part.segment.reset();
  }
}

Reader::Reader(Record& record, std::uint64_t end, Replay replay)
    : record_(&record), end_(end), visible_(end), replay_(std::move(replay)) {}

std::shared_ptr<const Segment> Reader::fetch(std::size_t number, const Needs& needs) {
  const std::uint64_t start = number * kSegmentEvents;
  const std::uint64_t events = std::min(kSegmentEvents, end_ + 1 - start);
  const bool is_known = number < record_->parts_.size() && record_->parts_[number].events >= events;
  if (is_known) {
    const Record::Part& part = record_->parts_[number];
    if (!part.summary.may_have(needs)) return nullptr;
    if (const auto kept = kept_.find(number); kept != kept_.end()) return kept->second;
    if (part.segment) return part.segment;
    has_skipped_ = has_skipped_ || replays_left_ == 0;
    if (replays_left_ == 0) return nullptr;
    --replays_left_;
  }
  auto segment = std::make_shared<Segment>(replay_({start, start + events - 1}));
  // The replay has failed. The summary of what the segment had is all that is left.
  if (is_known && segment->empty()) {
    has_skipped_ =
        has_skipped_ || record_->parts_[number].summary.may_have({.rank = Rank::kRoutine});
    return nullptr;
  }
  record_->put(number, segment, events);
  return segment;
}

const Segment* Reader::keep(std::size_t number, const Needs& needs) {
  std::shared_ptr<const Segment> segment = fetch(number, needs);
  return segment ? kept_.try_emplace(number, std::move(segment)).first->second.get() : nullptr;
}

std::size_t Reader::last_segment(Id before) const {
  return segment_of(std::min(before.event - (before.event > 0 && before.number == 0), end_));
}

const Decision* Reader::latest(Id before, const Needs& needs, const Fits& fits,
                               std::uint64_t since) {
  for (std::size_t number = last_segment(before) + 1; number-- > segment_of(since);) {
    const std::shared_ptr<const Segment> segment = fetch(number, needs);
    if (!segment) continue;
    const auto oldest = from_id(*segment, {since, 0});
    for (auto one = from_id(*segment, before); one > oldest;) {
      if (!fits(*--one)) continue;
      kept_.try_emplace(number, segment);
      return &*one;
    }
  }
  return nullptr;
}

const Decision* Reader::first(Id from, Id before, const Needs& needs, const Fits& fits) {
  for (std::size_t number = segment_of(from.event); number <= last_segment(before); ++number) {
    const std::shared_ptr<const Segment> segment = fetch(number, needs);
    if (!segment) continue;
    const auto end = from_id(*segment, before);
    for (auto one = from_id(*segment, from); one < end; ++one) {
      if (!fits(*one)) continue;
      kept_.try_emplace(number, segment);
      return &*one;
    }
  }
  return nullptr;
}

void Reader::each(Span events, const Needs& needs,
                  const std::function<void(const Decision&)>& visit) {
  first({events.low, 0}, after_event(std::min(events.high, visible_)), needs,
        [&visit](const Decision& one) {
          visit(one);
          return false;
        });
}

const Decision* Reader::at(Id id) {
  return first(id, {id.event, id.number + 1}, {}, [](const Decision&) { return true; });
}

const Decision* Reader::of_fact(std::uint64_t fact, Id before) {
  if (fact == 0) return nullptr;
  // The facts of a decision may enclose those of a later one.
  return latest(before, {.fact = fact},
                [fact](const Decision& one) { return one.facts.has(fact); });
}

const Decision* Reader::sender_of(std::uint64_t message, Id before) {
  for (std::size_t number = last_segment({before.event, 1}) + 1; number-- > 0;) {
    const Segment* segment = keep(number, {.message = message});
    if (segment == nullptr) continue;
    const auto sent = std::find_if(segment->sent.rbegin(), segment->sent.rend(),
                                   [message](const Sent& one) { return one.message == message; });
    if (sent == segment->sent.rend()) continue;
    const Decision* earlier = of_fact(sent->cause, {sent->event, 0});
    return earlier != nullptr || !sent->by ? earlier : at({sent->event, *sent->by});
  }
  return nullptr;
}

}  // namespace decisions
