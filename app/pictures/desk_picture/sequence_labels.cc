#include "app/pictures/desk_picture/sequence_labels.h"

#include <algorithm>
#include <string>
#include <utility>
#include <variant>

#include "app/simulation/analysis/messages.h"
#include "app/simulation/teller/deeds.h"
#include "app/simulation/teller/labels.h"
#include "app/simulation/teller/requests.h"
#include "app/support/characters/shortened.h"
#include "kv/command.h"

namespace scene {

using analysis::Importance;
using analysis::Transit;
using words::phrase;
using words::Phrase;
namespace deed = words::deed;

namespace {

// A message that has waited less than this for its sender's disk starts at the event behind it.
constexpr sim::Duration kShortDiskWait{500};

std::string stop_text(const std::string& text) { return characters::shortened(text, 24); }

bool is_compaction_entry(const raft::Entry& entry) {
  if (entry.type != raft::EntryType::kNormal) return false;
  const auto command = kv::decode(entry.data);
  return command && command->op == kv::Op::kCompact;
}

Phrase stop_name_of(const raft::Entry& entry, bool is_trace) {
  // A trace need not say what an entry contains.
  if (is_trace && entry.data.empty()) return words::entry_span(entry.index, entry.index);
  return Phrase::as_is(stop_text(words::brief_entry_label(entry)));
}

// REQUIRES: the fact has entries. That of a trace may have only the last of them.
Phrase stop_name_of(const sim::Fact& fact, bool is_trace) {
  if (fact.entries.size() == 1) return stop_name_of(*fact.entries.front(), is_trace);
  const raft::Index first = fact.core.index.value != 0 ? fact.core.index : fact.entries[0]->index;
  return phrase("{1} entries", fact.entries.back()->index.value + 1 - first.value);
}

Phrase up_to(raft::Index last) { return words::entry_span({}, last); }

Phrase vote_label(bool granted, bool pre_vote) {
  return deed::votes({}, granted, pre_vote).label();
}

void add_to_stop(SequenceStop& stop, StopLook look, Phrase words, std::uint64_t fact,
                 std::uint64_t message) {
  if (std::find(stop.label.begin(), stop.label.end(), words) != stop.label.end()) return;
  if (stop.label.empty() || look > stop.look)
    stop.target = {
        .kind = Target::Kind::kFact, .node = stop.row.node, .fact = fact, .message = message};
  stop.look = std::max(stop.look, look);
  stop.brief.reset();
  stop.label.push_back(std::move(words));
}

}  // namespace

LabelWriter::LabelWriter(SequenceStops& stops, LabelMemory& memory,
                         const analysis::Traffic& traffic, const sim::Fact& fact,
                         const LineState& before)
    : stops_(stops),
      memory_(memory),
      traffic_(traffic),
      fact_(fact),
      before_(before),
      actor_(analysis::actor_of(fact)),
      row_(memory.rows[actor_]),
      handling_(traffic.handling_of(actor_)),
      key_(key_of_fact(handling_.id)) {}

SequenceStop& LabelWriter::here() { return stops_.edit(key_, handling_.at, actor_); }

SequenceStop& LabelWriter::say(StopLook look, Phrase words) {
  SequenceStop& stop = here();
  stop.term = fact_.term;
  add_to_stop(stop, look, std::move(words), fact_.id,
              fact_.message_type.empty() ? 0 : fact_.message);
  return stop;
}

StopKey LabelWriter::origin_of(const Transit& transit) const {
  if (const auto known = memory_.origins.find(transit.send); known != memory_.origins.end())
    return known->second;
  if (const Transit* original = traffic_.find(transit.original)) return origin_of(*original);
  const Transit* request = traffic_.find(transit.request);
  const bool joins =
      request != nullptr && request->matters() && transit.sent < request->ended + kShortDiskWait;
  return key_of_fact(joins ? request->ended_in : transit.sent_in);
}

SequenceStop& LabelWriter::attach(const Transit& transit, StopKey origin) {
  const Transit* original = traffic_.find(transit.original);
  SequenceStop& stop =
      stops_.edit(origin, original != nullptr ? original->decided : transit.decided, transit.from);
  if (memory_.origins.emplace(transit.send, origin).second) stop.outgoing.push_back(transit.send);
  if (stop.label.empty()) stop.term = transit.term;
  return stop;
}

void LabelWriter::add_arrow(const Transit& transit) {
  if (transit.from == sim::Endpoint{}) return;
  const StopKey origin = origin_of(transit);
  SequenceStop& start = attach(transit, origin);
  const auto at_start = [&](StopLook look, Phrase words) {
    add_to_stop(start, look, std::move(words), transit.send, transit.message);
  };
  if (transit.rejects()) {
    at_start(StopLook::kRefusal, analysis::is_vote_type(transit.type)
                                     ? vote_label(false, transit.type != "vote-reply")
                                     : deed::answers({}, true).label());
  } else if (transit.from.client != 0) {
    if (start.label.empty()) at_start(StopLook::kCall, deed::tries_again(transit.to.node).label());
  } else if (transit.type.starts_with("snapshot") && !transit.is_reply()) {
    if (fact_.chunk <= 1) at_start(StopLook::kOpen, deed::sends_snapshot(transit.to.node).label());
  } else if (transit.type == "timeout-now") {
    at_start(StopLook::kOpen, deed::hands_over(transit.to.node).label());
  }
  if (transit.how == Transit::End::kLostOnLink) return;

  SequenceStop& end = stops_.edit(key_of_fact(transit.ended_in), transit.ended, transit.to);
  end.incoming = transit.send;
  end.source = origin;
  if (transit.importance == Importance::kLost)
    add_to_stop(end, StopLook::kBad, phrase("lost"), transit.end, transit.message);
  if (transit.importance == Importance::kOldTerm) say(StopLook::kRefusal, phrase("old term"));
  if (transit.importance == Importance::kRead) say(StopLook::kOpen, phrase("confirms a read"));
}

void LabelWriter::add_role() {
  const raft::Role role = fact_.core.role;
  const bool led = before_.role == raft::Role::kLeader;
  if (role == raft::Role::kLeader) {
    if (led && before_.term == fact_.term) return;
    SequenceStop& stop = say(StopLook::kOpen, deed::leads(fact_.term).label());
    // An own core reports its first entry before its role.
    if (row_.broadcast.key == key_ && row_.broadcast.last.value != 0)
      std::swap(stop.label.front(), stop.label.back());
    stop.target.fact = fact_.id;
    if (fact_.core.votes.granted > 1) stop.count = phrase("{1} votes", fact_.core.votes.granted);
    return;
  }
  row_.uncommitted.clear();
  if (led) say(StopLook::kOpen, deed::steps_down().label());
  if (role == raft::Role::kFollower) return;
  const bool pre_vote = role == raft::Role::kPreCandidate;
  row_.broadcast = {key_,
                    fact_.at,
                    deed::starts_election(pre_vote).label(),
                    deed::asks_for_votes(pre_vote, fact_.term).label(),
                    {}};
  say(StopLook::kCampaign, row_.broadcast.unsent);
}

void LabelWriter::add_vote() {
  if (!fact_.has_core || fact_.core.peer == fact_.node) return;
  const bool granted = fact_.core.kind == raft::EventKind::kVoteGranted;
  // Whether a refusal matters shows when its message arrives.
  if (!granted && handling_.arrival != 0 && stops_.find(key_) == nullptr) return;
  say(granted ? StopLook::kVote : StopLook::kRefusal, vote_label(granted, fact_.core.pre_vote));
}

void LabelWriter::add_append() {
  if (fact_.entries.empty()) return;
  const raft::EntryPtr& last = fact_.entries.back();
  const Phrase name = stop_name_of(fact_, memory_.is_trace), appends = deed::appends(name).label();
  if (fact_.role == raft::Role::kLeader) {
    row_.uncommitted[last->index] = last;
    row_.broadcast = {key_, fact_.at, appends, deed::sends(name, {}).label(), last->index};
    say(StopLook::kOpen, appends);
    return;
  }
  const bool is_routine =
      fact_.entries.size() == 1 && (last->data.empty() || is_compaction_entry(*last));
  SequenceStop& stop = say(StopLook::kEntry, appends);
  stop.brief = is_routine ? Phrase{} : name;
  if (!stop.is_box()) stop.term = last->term;
}

void LabelWriter::add_commit() {
  const raft::Event& commit = fact_.core;
  if (fact_.role != raft::Role::kLeader || commit.index <= commit.other_index) return;
  auto& entries = row_.uncommitted;
  const auto entry = entries.find(commit.index);
  const bool is_one = entry != entries.end() && entry->second->term == fact_.term &&
                      raft::next_index(commit.other_index) == commit.index;
  SequenceStop& stop = say(
      StopLook::kFinal,
      deed::commits(is_one ? stop_name_of(*entry->second, memory_.is_trace) : up_to(commit.index))
          .label());
  if (commit.members.size() > 1) stop.count = phrase("{1} copies", commit.members.size());
  entries.erase(entries.begin(), entries.upper_bound(commit.index));
}

// A store skips the repeat of a request, so the label must not say that it is applied again.
void LabelWriter::add_apply() {
  if (fact_.role != raft::Role::kLeader || fact_.entries.empty()) return;
  bool repeats = false;
  for (const raft::EntryPtr& entry : fact_.entries) {
    if (memory_.is_trace || entry->type != raft::EntryType::kNormal) continue;
    const auto write = kv::decode(entry->data);
    if (!write || write->client == 0 || kv::is_read(write->op)) continue;
    auto& [sequence, index] = memory_.applied_requests[write->client];
    repeats = index.value > 0 && index < entry->index && sequence == write->sequence;
    if (index.value == 0 || sequence < write->sequence) {
      sequence = write->sequence;
      index = entry->index;
    }
  }
  row_.applied_in = key_;
  if (fact_.entries.size() > 1) {
    row_.applied = deed::applies(up_to(fact_.entries.back()->index)).label();
    return;
  }
  const Phrase name = stop_name_of(fact_, memory_.is_trace);
  row_.applied = repeats ? phrase("{1} is a repeat", name) : deed::applies(name).label();
}

// Only the client's reaction shows that a node's reply was a refusal.
void LabelWriter::add_refusal_of_client() {
  const Transit* reply = traffic_.find(handling_.arrival);
  if (reply == nullptr || !reply->matters()) return;
  SequenceStop& start = attach(*reply, origin_of(*reply));
  if (start.label.empty())
    add_to_stop(start, StopLook::kRefusal, deed::answers({}, true).label(), reply->send,
                reply->message);
}

void LabelWriter::add_request(const sim::Requests& requests) {
  if (fact_.message == 0 || fact_.message > requests.size()) return;
  const sim::RequestView& asked = requests[static_cast<std::size_t>(fact_.message - 1)];
  const auto* ending = std::get_if<sim::Ending>(&fact_.detail);
  if (ending == nullptr) {
    row_.may_retry = asked.request.via == raft::kNoNode;
    row_.needs_leader = asked.request.read != sim::ReadMode::kLocal &&
                        asked.request.operation != sim::Operation::kReadIndex;
    say(StopLook::kCall, words::call_label(asked.request));
    return;
  }
  here().label.clear();
  say(StopLook::kAnswer, words::answer_label(asked, ending->outcome));
  if (ending->outcome != sim::Outcome::kOk) add_refusal_of_client();
}

bool LabelWriter::joins_broadcast(const Transit& transit) {
  const LabelMemory::Broadcast& broadcast = row_.broadcast;
  const bool follows = handling_.arrival == 0 && fact_.at < broadcast.at + kShortDiskWait;
  if (broadcast.key == 0 || (broadcast.key != key_ && !follows)) return false;
  const bool fits =
      transit.asks_for_vote()
          ? broadcast.sent == deed::asks_for_votes(transit.type != "vote", transit.term).label()
          : transit.has_entries() && transit.content->entries.back()->index == broadcast.last;
  if (!fits) return false;
  std::vector<Phrase>& label = attach(transit, broadcast.key).label;
  std::replace(label.begin(), label.end(), broadcast.unsent, broadcast.sent);
  return true;
}

void LabelWriter::add_send(const Transit& transit) {
  if (!(transit.has_news || transit.is_of_client()) || joins_broadcast(transit)) return;
  const SequenceStop* stop = stops_.find(key_);
  if (transit.asks_for_vote()) {
    // If the election itself is not shown, a lesson may hide its term.
    const raft::Term term = row_.broadcast.key != 0 ? transit.term : raft::Term{};
    say(StopLook::kCampaign, deed::asks_for_votes(transit.type != "vote", term).label());
  } else if (transit.from.client != 0) {
    const bool follows_hint = stop != nullptr && handling_.arrival != 0;
    if (follows_hint || std::holds_alternative<sim::TriesAgain>(fact_.detail)) {
      here().label.clear();
      say(StopLook::kCall, deed::tries_again(transit.to.node).label());
    }
  } else if (transit.to.client != 0 && fact_.role == raft::Role::kLeader) {
    if (row_.applied_in == key_ && stop == nullptr) say(StopLook::kPlain, row_.applied);
  } else if (transit.to.client != 0 && stop != nullptr && transit.request != 0 &&
             transit.request == handling_.arrival && memory_.rows[transit.to].needs_leader) {
    say(StopLook::kRefusal, phrase("not the leader"));
  }
  // The diagram shows the message while it is in flight, if its event is shown anyway.
  if (const StopKey origin = origin_of(transit); stops_.find(origin) != nullptr)
    attach(transit, origin);
}

void LabelWriter::add_loss(const Transit& transit) {
  if (transit.how != Transit::End::kLostOnLink || transit.end != fact_.id) return;
  const StopKey origin = origin_of(transit);
  if (!(transit.has_news || transit.is_of_client()) || stops_.find(origin) == nullptr) return;
  SequenceStop& start = attach(transit, origin);
  ++start.lost;
  if (start.label.empty())
    start.target = {.kind = Target::Kind::kFact, .fact = fact_.id, .message = transit.message};
}

void LabelWriter::add_fact(const sim::Requests& requests) {
  using sim::FactKind;
  const Transit* transit = traffic_.transit_of(fact_);
  if (fact_.kind == FactKind::kDrop && transit != nullptr) add_loss(*transit);
  if (actor_ == sim::Endpoint{}) return;
  switch (fact_.kind) {
    case FactKind::kSend:
      return add_send(*transit);
    case FactKind::kRole:
      return add_role();
    case FactKind::kVote:
      return add_vote();
    case FactKind::kAppend:
      return add_append();
    case FactKind::kCommit:
      return add_commit();
    case FactKind::kRequest:
      return add_request(requests);
    case FactKind::kReceive:
      if (!before_.waits || !row_.may_retry || transit == nullptr || !transit->matters()) break;
      say(StopLook::kAnswer, phrase("keeps trying"));
      if (std::holds_alternative<sim::AsksAgain>(fact_.detail)) add_refusal_of_client();
      break;
    case FactKind::kTerm:
      if (handling_.arrival != 0) here().brief = deed::enters_term(fact_.term).label();
      break;
    case FactKind::kApply:
      return add_apply();
    case FactKind::kTruncate:
      if (fact_.core.index == analysis::kUnreportedIndex) break;
      say(StopLook::kOpen, deed::removes_from(fact_.core.index).label());
      break;
    case FactKind::kSnapshot:
      say(StopLook::kFinal, deed::installs_snapshot({}).label());
      break;
    case FactKind::kCrash:
      say(StopLook::kBad, before_.role == raft::Role::kLeader &&
                                  before_.state != sim::NodeState::kHalted &&
                                  before_.state != sim::NodeState::kDown
                              ? deed::crashes_as_leader().label()
                              : deed::crashes().label());
      if (std::holds_alternative<sim::DiskLost>(fact_.detail))
        say(StopLook::kBad, deed::loses_disk().label());
      break;
    case FactKind::kHalt:
      say(StopLook::kBad, deed::halts().label());
      break;
    case FactKind::kRestart:
      say(StopLook::kPlain, deed::restarts().label());
      break;
    case FactKind::kPause:
      say(StopLook::kPlain, deed::is_paused().label());
      break;
    case FactKind::kResume:
      say(StopLook::kPlain, deed::resumes().label());
      break;
    default:
      break;
  }
}

}  // namespace scene
