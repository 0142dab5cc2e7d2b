#include "app/simulation/decisions/follow.h"

#include <algorithm>
#include <map>
#include <optional>
#include <tuple>
#include <utility>

#include "app/simulation/analysis/messages.h"
#include "app/simulation/decisions/snapshot_track.h"
#include "app/simulation/decisions/words.h"
#include "app/simulation/scenario/cursor.h"
#include "app/support/words/error.h"
#include "kv/command.h"

namespace decisions {
namespace {

using words::phrase;

constexpr Span kAllEvents{0, UINT64_MAX};

bool ends_repeats(const Decision& decision) {
  return decision.command || (decision.rank() >= Rank::kTurn && !decision.writes.empty());
}

// A trace has a question mark for a command that it does not report.
bool may_be_same(const raft::Entry& one, const raft::Entry& other) {
  return one.index == other.index && one.term == other.term &&
         (one.data == other.data || one.data == "?" || other.data == "?");
}

// Followers interleave, so a thread merges its decisions by stage: the same rule in the same role.
// Losses, refusals and clients differ in whom they are about, and merge only with their equals.
void merge_into(std::vector<Merged>& steps, const Decision& decision) {
  const bool is_stage =
      decision.rank() <= Rank::kStep && decision.who.node != raft::kNoNode && decision.request == 0;
  for (auto step = steps.rbegin(); step != steps.rend(); ++step) {
    const Decision& first = step->first;
    const bool same_stage =
        is_stage && first.rule == decision.rule && first.answer == decision.answer &&
        first.seen.term == decision.seen.term && is_by_leader(first) == is_by_leader(decision);
    if (same_stage || is_equal(first, decision)) return step->add(decision);
  }
  steps.emplace_back(decision);
}

// Tracks which nodes hold one entry, because a decision names only its index.
class EntryTrack {
 public:
  explicit EntryTrack(raft::EntryPtr entry)
      : index_(entry->index.value), entry_(std::move(entry)) {}

  std::uint64_t index() const { return index_; }
  // Takes each decision in order. Returns true if it is about the entry.
  bool see(const Decision& decision) {
    const sim::Endpoint who = decision.who != sim::Endpoint{} ? decision.who : decision.letter.from;
    bool& holds = holds_[who.node];
    const Write* log = decision.write_of(ValueKind::kLog);
    if (log != nullptr && log->indexes.has(index_)) return sees_log(decision, *log, holds);
    if (const Write* match = decision.write_of(ValueKind::kMatch); match && match->now > 0)
      return holds && match->now >= index_ && decision.seen.match_of(decision.peer).value < index_;
    const bool is_refused = holds_[decision.letter.from.node] && decision.rank() == Rank::kRefusal;
    // A routine wait adds no step to the one that has led to it.
    if (decision.writes.empty() && decision.rank() == Rank::kRoutine) return false;
    return (holds || is_refused) && decision.indexes.has(index_) && decision.request == 0;
  }

 private:
  bool sees_log(const Decision& decision, const Write& log, bool& holds) const {
    if (!decision.entries.empty()) {
      // A trace may not say which entries it has appended.
      holds = std::any_of(decision.entries.begin(), decision.entries.end(), [&](const auto& entry) {
        return !entry || may_be_same(*entry, *entry_);
      });
      return holds;
    }
    const bool is_start = decision.write_of(ValueKind::kRunning) != nullptr;
    if (is_start && log.now >= index_) {
      holds = holds || decision.id.event == 0;
      return false;
    }
    return std::exchange(holds, false);
  }

  std::uint64_t index_;
  raft::EntryPtr entry_;
  std::map<raft::NodeId, bool> holds_;
};

// Returns the entries that leaders have appended, oldest first.
template <class Fits>
std::vector<raft::EntryPtr> appended_entries(Reader& reader, Needs needs, const Fits& fits) {
  std::vector<raft::EntryPtr> found;
  needs.written = ValueKind::kLog;
  reader.each(kAllEvents, needs, [&](const Decision& one) {
    if (!one.write_of(ValueKind::kLog)) return;
    for (const raft::EntryPtr& entry : one.entries) {
      const auto is_it = [&](const raft::EntryPtr& known) { return *known == *entry; };
      if (entry && fits(one, *entry) && std::none_of(found.begin(), found.end(), is_it))
        found.push_back(entry);
    }
  });
  return found;
}

Result<std::vector<EntryTrack>> tracks_of_entry(Reader& reader, const Thread& thread) {
  const auto has_term = [&](const raft::Entry& entry) {
    return thread.term.value == 0 || entry.term == thread.term;
  };
  std::optional<raft::Entry> held;
  const auto all = appended_entries(reader, {.index = thread.number},
                                    [&](const Decision& one, const raft::Entry& entry) {
                                      if (entry.index.value != thread.number) return false;
                                      if (one.who.node == thread.holder && has_term(entry))
                                        held = entry;
                                      return true;
                                    });
  if (all.empty()) {
    const Decision* last = reader.latest(
        after_event(reader.end()), {.written = ValueKind::kLog},
        [](const Decision& one) { return !one.entries.empty() && one.write_of(ValueKind::kLog); });
    return words::error_of(
        Code::kNotFound, last == nullptr
                             ? phrase("no node has appended an entry in this run")
                             : phrase("no node has appended entry {1}; the latest one is entry {2}",
                                      thread.number, last->indexes.high));
  }
  const auto found = std::find_if(all.rbegin(), all.rend(), [&](const raft::EntryPtr& entry) {
    return held ? *entry == *held : has_term(*entry);
  });
  if (found == all.rend()) {
    return words::error_of(Code::kNotFound, phrase("there is no entry {1}:{2}; there is {1}:{3}",
                                                   thread.number, thread.term, all.back()->term));
  }
  return std::vector{EntryTrack(*found)};
}

// A leader appends a request's entry in the event in which the request arrives.
std::vector<EntryTrack> tracks_of_request(Reader& reader, std::uint64_t request) {
  std::vector<EntryTrack> tracks;
  const auto is_attempt = [request](const Decision& one, const raft::Entry&) {
    return one.request == request;
  };
  for (const raft::EntryPtr& entry : appended_entries(reader, {.request = request}, is_attempt))
    tracks.emplace_back(entry);
  return tracks;
}

// Returns the term of the election that the decision belongs to, or 0.
std::uint64_t election_of(const Decision& decision) {
  using enum raft::MessageType;
  const MessageHead& head =
      decision.seen.message.from != raft::kNoNode ? decision.seen.message : decision.letter.head;
  if (head.type == kVote || head.type == kVoteReply || head.type == kPreVote ||
      head.type == kPreVoteReply)
    return head.term.value;
  const Write *role = decision.write_of(ValueKind::kRole),
              *own = decision.write_of(ValueKind::kTerm);
  if (role == nullptr || role->now == static_cast<std::uint64_t>(raft::Role::kFollower)) return 0;
  const bool is_early = role->now == static_cast<std::uint64_t>(raft::Role::kPreCandidate);
  return own != nullptr ? own->now : decision.seen.term.value + (is_early ? 1 : 0);
}

// Says that the run has no such request, election or snapshot, and names its latest one.
words::Phrase absence_of(Reader& reader, const Thread& thread) {
  if (thread.kind == Thread::Kind::kRequest) {
    const Decision* call =
        reader.latest(after_event(reader.end()), {.written = ValueKind::kRequest},
                      [](const Decision& one) { return one.rule == AnyRule(WorldRule::kCalls); });
    return phrase("there is no request r{1}; {2}", thread.number,
                  call == nullptr      ? phrase("no client has sent one yet")
                  : call->request == 1 ? phrase("the only one is r1")
                                       : phrase("the requests are r1 to r{1}", call->request));
  }
  const ValueKind kind =
      thread.kind == Thread::Kind::kElection ? ValueKind::kRole : ValueKind::kSnapshot;
  const Decision* last =
      reader.latest(after_event(reader.end()), {.written = kind}, [kind](const Decision& one) {
        const Write* write = one.write_of(kind);
        return write != nullptr &&
               (kind == ValueKind::kRole
                    ? write->now == static_cast<std::uint64_t>(raft::Role::kCandidate) &&
                          one.write_of(ValueKind::kTerm) != nullptr
                    : write->value.which != 0);
      });
  if (kind == ValueKind::kRole) {
    const words::Phrase none = phrase("no node has asked for votes in term {1}", thread.number);
    return last == nullptr ? none
                           : phrase("{1}; the latest election is for term {2}", none,
                                    last->write_of(ValueKind::kTerm)->now);
  }
  const words::Phrase none = phrase("no leader has had to send n{1} a snapshot", thread.number);
  return last == nullptr
             ? none
             : phrase("{1}; the latest one was for n{2}", none, last->write_of(kind)->value.which);
}

std::optional<Thread> thread_of(const Decision& decision, const sim::ClusterView& view) {
  using enum Thread::Kind;
  const raft::NodeId receiver = is_by_leader(decision) ? decision.peer : decision.who.node;
  if (receiver != raft::kNoNode && SnapshotTrack(receiver).see(decision) != SnapshotStage::kNone)
    return Thread{kSnapshot, receiver.value};
  if (const std::uint64_t term = election_of(decision); term != 0) return Thread{kElection, term};
  const Write* match = decision.write_of(ValueKind::kMatch);
  const raft::Index index{match != nullptr ? match->now : decision.indexes.high};
  const sim::NodeView* node = view.node(decision.who.node);
  const bool is_start = decision.write_of(ValueKind::kRunning) != nullptr;
  if (node != nullptr && !is_start && node->first <= index && index <= node->last) {
    const raft::EntryPtr entry = node->log->entry(index);
    return Thread{kEntry, index.value, entry ? entry->term : raft::Term{}, node->id};
  }
  return decision.request != 0 ? std::optional(Thread{kRequest, decision.request}) : std::nullopt;
}

}  // namespace

const Decision* next_decision(Reader& reader, std::uint64_t event, Rank least) {
  return reader.first(after_event(event), after_event(reader.end()), {.rank = least},
                      [least](const Decision& one) { return one.rank() >= least; });
}

const Decision* previous_decision(Reader& reader, std::uint64_t event, Rank least) {
  return reader.latest({event, 0}, {.rank = least},
                       [least](const Decision& one) { return one.rank() >= least; });
}

Merged::Merged(Decision decision) : first(std::move(decision)), last(first.position()) {}

void Merged::add(const Decision& decision) {
  ++count;
  last = decision.position();
  are_equal = are_equal && is_equal(first, decision);
  if (decision.who != first.who && std::count(others.begin(), others.end(), decision.who) == 0)
    others.insert(std::upper_bound(others.begin(), others.end(), decision.who), decision.who);
}

words::Phrase Merged::clause() const {
  if (are_equal) return with_repeats(clause_of(first), others, count);
  return phrase("{1} (and {2} more like this)", clause_of(first), count - 1);
}

// The words decide, so that one clause is true of all that it stands for.
bool is_equal(const Decision& one, const Decision& other) {
  return one.rule == other.rule && one.answer == other.answer && !one.command &&
         is_by_leader(one) == is_by_leader(other) && deed_of(one) == deed_of(other);
}

bool is_repeat(const Decision& earlier, const Decision& later) {
  return earlier.writes.empty() && earlier.who == later.who &&
         earlier.letter.from == later.letter.from && earlier.letter.to == later.letter.to &&
         earlier.letter.type == later.letter.type && is_equal(earlier, later);
}

bool only_repeats(Reader& reader, const Decision& decision) {
  constexpr std::uint64_t kNear = 512;  // events
  if (!decision.writes.empty() || decision.command || decision.rank() >= Rank::kRefusal ||
      (decision.letter.id != 0 && !analysis::is_heartbeat_type(decision.letter.type)))
    return false;
  const Decision* const earlier = reader.latest(
      {decision.id.event, 0}, {},
      [&decision](const Decision& one) { return ends_repeats(one) || is_repeat(one, decision); },
      decision.id.event - std::min(decision.id.event, kNear));
  return earlier != nullptr && !ends_repeats(*earlier);
}

void list_all(Reader& reader, const std::function<void(const Merged&)>& show) {
  constexpr std::size_t kMostHeldBack = 200;
  std::vector<Merged> held_back;
  const auto flush = [&] {
    std::for_each(held_back.begin(), held_back.end(), show);
    held_back.clear();
  };
  reader.each(kAllEvents, {}, [&](const Decision& decision) {
    for (Merged& earlier : held_back) {
      if (is_repeat(earlier.first, decision)) return earlier.add(decision);
    }
    if (ends_repeats(decision) || held_back.size() == kMostHeldBack) flush();
    held_back.emplace_back(decision);
  });
  flush();
}

Result<Thread> parse_thread(std::string_view text) {
  using enum Thread::Kind;
  const auto rest_of = [text](std::string_view word) {
    return text.starts_with(word) ? text.substr(word.size()) : std::string_view();
  };
  if (const auto request = scenario::to_numbered('r', text)) return Thread{kRequest, *request};
  if (const auto term = scenario::to_positive(rest_of("election ")))
    return Thread{kElection, *term};
  if (const auto node = scenario::to_numbered('n', rest_of("snapshot ")))
    return Thread{kSnapshot, *node};
  const std::size_t colon = text.find(':');
  const auto index = scenario::to_positive(text.substr(0, colon));
  const auto term = colon == std::string_view::npos ? std::optional<std::uint64_t>(0)
                                                    : scenario::to_positive(text.substr(colon + 1));
  if (index && term) return Thread{kEntry, *index, {*term}};
  return words::invalid(phrase(
      "expected an entry (4 or 4:2), a request (r1), 'election 3' or 'snapshot n3', not '{1}'",
      text));
}

words::Phrase name_of(const Thread& thread) {
  if (thread.kind == Thread::Kind::kEntry) return phrase("entry {1}", thread.number);
  if (thread.kind == Thread::Kind::kRequest) return phrase("request r{1}", thread.number);
  return thread.kind == Thread::Kind::kElection ? phrase("the election") : phrase("the snapshot");
}

std::optional<Thread> thread_at(Reader& reader, std::uint64_t event, const sim::ClusterView& view) {
  std::optional<Thread> found;
  // An election or a snapshot says more than the entries that it brings.
  reader.each(only(event), {}, [&](const Decision& decision) {
    const std::optional<Thread> thread = thread_of(decision, view);
    if (thread && (!found || thread->kind > std::max(found->kind, Thread::Kind::kRequest)))
      found = thread;
  });
  return found;
}

Result<std::vector<Decision>> decisions_of(Reader& reader, const Thread& thread, Span events) {
  using Kind = Thread::Kind;
  std::vector<Decision> all;
  const auto take = [&](Span within, const Needs& needs, const Reader::Fits& fits) {
    reader.each(within, needs, [&](const Decision& one) {
      if (fits(one)) all.push_back(one);
    });
  };
  std::vector<EntryTrack> tracks;
  if (thread.kind == Kind::kEntry) {
    RAFT_TRY_ASSIGN(tracks, tracks_of_entry(reader, thread));
  } else if (thread.kind == Kind::kRequest) {
    tracks = tracks_of_request(reader, thread.number);
    take(kAllEvents, {.request = thread.number},
         [&](const Decision& one) { return one.request == thread.number; });
  } else {
    SnapshotTrack snapshot({thread.number});
    take(events, {}, [&](const Decision& one) {
      return thread.kind == Kind::kElection ? election_of(one) == thread.number
                                            : snapshot.see(one) != SnapshotStage::kNone;
    });
  }
  for (EntryTrack& track : tracks)
    take(kAllEvents, {.index = track.index()},
         [&track](const Decision& one) { return track.see(one); });
  if (all.empty() && tracks.empty())
    return words::error_of(Code::kNotFound, absence_of(reader, thread));
  std::sort(all.begin(), all.end(),
            [](const Decision& a, const Decision& b) { return a.id < b.id; });
  all.erase(std::unique(all.begin(), all.end(),
                        [](const Decision& a, const Decision& b) { return a.id == b.id; }),
            all.end());
  return all;
}

Result<std::vector<Merged>> follow(Reader& reader, const Thread& thread) {
  RAFT_TRY_ASSIGN(const std::vector<Decision> all, decisions_of(reader, thread, kAllEvents));
  std::vector<Merged> steps;
  for (const Decision& decision : all) merge_into(steps, decision);
  return steps;
}

bool is_entry_of(const raft::Entry& entry, const sim::RequestView& request) {
  if (entry.type != raft::EntryType::kNormal || entry.data.empty()) return false;
  const Result<kv::Command> command = kv::decode(entry.data);
  return command && command->client == request.client && command->sequence == request.sequence;
}

}  // namespace decisions
