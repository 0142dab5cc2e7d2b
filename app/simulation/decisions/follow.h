// Two ways through a record: to the next decision that matters enough, and along one entry,
// request, election or snapshot.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string_view>
#include <vector>

#include "app/simulation/cluster/view.h"
#include "app/simulation/decisions/record.h"
#include "raft/result.h"

namespace decisions {

// These return the nearest decision of at least this rank after or before the event, or null.
const Decision* next_decision(Reader& reader, std::uint64_t event, Rank least);
const Decision* previous_decision(Reader& reader, std::uint64_t event, Rank least);

// Equal decisions as one: the same rule about the same thing, at several nodes or several times.
struct Merged {
  Decision first;
  std::vector<sim::Endpoint> others{};  // the deciders besides that of `first`
  std::uint64_t count = 1;
  sim::Position last{};
  bool are_equal = true;  // false: they are of one stage, but differ in their numbers

  explicit Merged(Decision decision);
  void add(const Decision& decision);
  words::Phrase clause() const;
};
bool is_equal(const Decision& one, const Decision& other);
// True for a wait or a loss that the same decider repeats.
bool is_repeat(const Decision& earlier, const Decision& later);
// True if a timer or a heartbeat has caused a wait or a loss again, with no command or turning
// point since the last time. A removed node decides so at every tick, and so does a cut link.
bool only_repeats(Reader& reader, const Decision& decision);

// Shows all decisions in order. A wait or a loss stands for its repeats, up to the next command or
// turning point.
void list_all(Reader& reader, const std::function<void(const Merged&)>& show);

struct Thread {
  enum class Kind : std::uint8_t { kEntry, kRequest, kElection, kSnapshot };
  Kind kind = Kind::kEntry;
  // The entry's index, the request's number, the election's term, or the snapshot's receiver.
  std::uint64_t number = 0;
  raft::Term term{};  // of an entry; 0: the last one that a leader has appended there
  // A faulty core can make two entries with one index and term. Then it is this node's entry.
  raft::NodeId holder{};
};
// Such as "entry 4" or "the election".
words::Phrase name_of(const Thread& thread);
// Returns the thread that an event's decisions are mainly about. `view` is that after the event.
std::optional<Thread> thread_at(Reader& reader, std::uint64_t event, const sim::ClusterView& view);
// Reads "4:2", "4", "r1", "election 3" or "snapshot n3". Errors: kInvalidArgument.
Result<Thread> parse_thread(std::string_view text);
// Returns each decision of the thread, oldest first. It looks for an election or a snapshot only in
// these `events`. Errors: kNotFound, with what exists.
Result<std::vector<Decision>> decisions_of(Reader& reader, const Thread& thread, Span events);
// The same, but merged by stage, in the order in which each first happens.
Result<std::vector<Merged>> follow(Reader& reader, const Thread& thread);

inline bool is_by_leader(const Decision& decision) {
  return decision.seen.role == raft::Role::kLeader;
}
// True if the entry is an attempt of this request.
bool is_entry_of(const raft::Entry& entry, const sim::RequestView& request);

}  // namespace decisions
