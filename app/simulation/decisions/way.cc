#include "app/simulation/decisions/way.h"

#include <algorithm>
#include <optional>
#include <set>
#include <utility>

#include "app/simulation/decisions/snapshot_track.h"
#include "app/simulation/decisions/sorts.h"
#include "app/simulation/decisions/words.h"
#include "app/simulation/teller/labels.h"

namespace decisions {
namespace {

using enum ValueKind;
using words::Phrase;
using words::phrase;
using Decisions = std::vector<Decision>;
using EndEvent = std::optional<std::uint64_t>;  // none: the thread has not ended

bool is_setback(const Decision& decision) {
  return decision.rank() == Rank::kSetback || decision.rank() >= Rank::kRefusal;
}

std::optional<Decision> first_of(const Decisions& all, const Reader::Fits& fits) {
  const auto found = std::find_if(all.begin(), all.end(), fits);
  return found != all.end() ? std::optional(*found) : std::nullopt;
}

// It goes by what is written, so that it also knows own cores and traces. It may be empty.
Phrase short_label(const Decision& d) {
  const Phrase who = Phrase::as_is(words::endpoint_name(is_loss(d) ? d.letter.to : d.who));
  if (is_loss(d)) return phrase("lost on the way to {1}", who);
  if (d.rule == AnyRule(WorldRule::kGetsAnswer)) return phrase("{1} is answered", who);
  if (d.rule == AnyRule(WorldRule::kCalls)) return phrase("{1} asks", who);
  if (d.rank() == Rank::kRefusal) return phrase("{1} refuses", who);
  if (d.who.client != 0 || has_written(d, kRunning)) return {};
  if (is_victory(d)) return phrase("{1} wins", who);
  if (is_install(d)) return phrase("{1} installs", who);
  if (const Write* snapshot = d.write_of(kSnapshot))
    return snapshot->value.which == 0 ? phrase("{1} makes it", who) : phrase("{1} sends it", who);
  if (d.rule == AnyRule(WorldRule::kHasMadeSnapshot)) return phrase("made");
  if (d.rule == AnyRule(kv::Rule::kStoresChunk)) return phrase("{1} receives it", who);
  if (has_written(d, kLog))
    return is_append(d) ? phrase("{1} appends", who) : phrase("{1} removes it", who);
  if (has_written(d, kStored)) return phrase("{1} saves", who);
  if (has_written(d, kCommit)) return phrase("{1} commits", who);
  if (has_written(d, kApplied)) return phrase("{1} applies", who);
  if (has_written(d, kRole)) return {};
  if (has_written(d, kPreVote)) return phrase("{1} would vote", who);
  return has_written(d, kVote) ? phrase("{1} votes yes", who) : Phrase();
}

// An entry's way begins with its request, and ends with the answer if it is this entry's.
void add_client(Reader& reader, std::uint64_t request, Decisions& all) {
  const Id start = all.front().id;
  const auto commit = first_of(all, [](const Decision& one) { return has_written(one, kCommit); });
  reader.each({0, UINT64_MAX}, {.request = request}, [&](const Decision& one) {
    const bool ends =
        has_written(one, kAnswer) && (commit || one.rule == AnyRule(WorldRule::kGivesUp));
    // An earlier attempt of the request has another entry.
    const bool leads_up = one.id < start && !has_written(one, kLog);
    if (one.request == request && (leads_up || ends)) all.push_back(one);
  });
  std::sort(all.begin(), all.end(),
            [](const Decision& a, const Decision& b) { return a.id < b.id; });
}

// Keeps the client, the leader, and the follower whose copy has made the majority. Until the entry
// is committed, the first follower stands in. An entry also ends when no log has it any longer.
EndEvent keep_way_of_entry(Decisions& all, bool is_request) {
  const auto commit = first_of(all, [](const Decision& one) { return has_written(one, kCommit); });
  const auto copy =
      first_of(all, [](const Decision& one) { return is_append(one) && !is_by_leader(one); });
  const bool own_copy_decides = commit && commit->letter.from.node == raft::kNoNode;
  raft::NodeId follower = copy ? copy->who.node : raft::kNoNode;
  if (commit && !own_copy_decides) follower = commit->letter.from.node;
  std::set<raft::NodeId> holders;
  for (const Decision& one : all) {
    if (is_append(one)) holders.insert(one.who.node);
    if (has_written(one, kLog) && !is_append(one)) holders.erase(one.who.node);
  }
  std::erase_if(all, [&](const Decision& one) {
    if (is_setback(one) || (one.request != 0 && one.rank() > Rank::kRoutine)) return false;
    if (has_written(one, kLog) && !is_append(one)) return false;
    if (!is_by_leader(one))
      return one.who.node != follower || !has_written(one, kinds(kLog, kStored));
    return !has_written(one, kinds(kLog, kCommit, kApplied)) &&
           !(own_copy_decides && has_written(one, kStored));
  });
  const auto applied =
      first_of(all, [](const Decision& one) { return has_written(one, kApplied); });
  const auto answer = first_of(all, [](const Decision& one) { return has_written(one, kAnswer); });
  const bool is_asked =
      first_of(all, [](const Decision& one) { return one.request != 0; }).has_value();
  const bool is_appended = first_of(all, is_append).has_value();
  const bool is_gone = is_appended && !commit && holders.empty();
  if (is_gone && (!is_request || answer)) return UINT64_MAX;
  if ((is_asked && !answer) || (is_appended && !applied)) return std::nullopt;
  return std::max(applied ? applied->id.event : 0, answer ? answer->id.event : 0);
}

// An election ends with its winner, or with the next term.
EndEvent keep_way_of_election(Reader& reader, std::uint64_t term, Decisions& all) {
  const Id start = all.front().id;
  // A node that enters a term forgets its vote, which is no step.
  std::erase_if(all, [](const Decision& one) {
    const Write* role = one.write_of(kRole);
    const bool stands =
        role != nullptr && role->now != static_cast<std::uint64_t>(raft::Role::kFollower);
    const bool votes = has_written(one, kinds(kVote, kPreVote)) && !has_written(one, kTerm);
    return !is_setback(one) && !stands && !votes;
  });
  if (const auto victory = first_of(all, is_victory)) return victory->id.event;
  const Decision* next = reader.first(
      start, after_event(reader.end()), {.written = kTerm}, [term](const Decision& one) {
        return has_written(one, kTerm) && one.write_of(kTerm)->now > term;
      });
  return next != nullptr ? EndEvent(UINT64_MAX) : std::nullopt;
}

EndEvent skip_of(raft::NodeId receiver, std::uint64_t from, const Decisions& all) {
  SnapshotTrack track(receiver);
  for (const Decision& one : all) {
    if (track.see(one) == SnapshotStage::kSkipped && one.id.event >= from) return one.id.event;
  }
  return std::nullopt;
}

// A snapshot ends when its receiver has saved or skipped it, or has crashed before that.
EndEvent keep_way_of_snapshot(Reader& reader, raft::NodeId receiver, std::uint64_t from,
                              Decisions& all) {
  for (;;) {
    const auto install = std::find_if(all.begin(), all.end(), is_install);
    if (install == all.end()) return skip_of(receiver, from, all);
    const Decision* end = reader.first(
        {install->id.event, install->id.number + 1}, after_event(reader.end()),
        {.written = kinds(kStored, kRunning), .owner = receiver.value},
        [receiver](const Decision& one) {
          return one.who.node == receiver && has_written(one, kinds(kStored, kRunning));
        });
    const std::uint64_t last = (end != nullptr ? *end : *install).id.event;
    const auto next = std::find_if(install, all.end(), [last](const Decision& one) {
      return one.id.event > last && is_by_leader(one);
    });
    if (last < from && next != all.end()) {
      all.erase(all.begin(), next);
      continue;
    }
    all.erase(install + 1, all.end());
    if (end != nullptr) all.push_back(*end);
    return end != nullptr ? EndEvent(last) : std::nullopt;
  }
}

}  // namespace

Result<Way> way_of(Reader& reader, const Thread& thread, std::uint64_t from) {
  using Kind = Thread::Kind;
  // A search of a whole long run would have to replay it.
  constexpr std::uint64_t kNear = 2 * kSegmentEvents;
  Result<Decisions> found =
      decisions_of(reader, thread, {from - std::min(from, kNear), from + kNear});
  if (!found) found = decisions_of(reader, thread, {0, UINT64_MAX});
  RAFT_TRY_ASSIGN(Decisions all, std::move(found));
  if (thread.kind == Kind::kEntry && !all.empty() && all.front().request != 0)
    add_client(reader, all.front().request, all);
  const EndEvent end =
      thread.kind == Kind::kElection   ? keep_way_of_election(reader, thread.number, all)
      : thread.kind == Kind::kSnapshot ? keep_way_of_snapshot(reader, {thread.number}, from, all)
                                       : keep_way_of_entry(all, thread.kind == Kind::kRequest);
  Way way{.steps = {}, .has_ended = end.has_value()};
  std::uint64_t index = 0;
  std::ptrdiff_t attempt = 0;  // the first step since the latest fresh start
  bool is_short = false;       // the latest step has a short label
  for (const Decision& one : all) {
    if (end && one.id.event > *end) break;
    if (index == 0 || is_by_leader(one)) index = is_append(one) ? one.indexes.high : index;
    const Phrase label = short_label(one), clause = clause_of(one);
    const Way::Step step{one.position(), label.empty() ? clause : label, clause,
                         thread.kind == Kind::kEntry ? thread.number : index};
    const bool is_repeat =
        std::any_of(way.steps.begin() + attempt, way.steps.end(), [&](const Way::Step& known) {
          return known.label == step.label && known.index == step.index;
        });
    const bool shares_event = !way.steps.empty() && way.steps.back().at == step.at;
    if (is_repeat || (shares_event && (is_short || label.empty()))) continue;
    if (shares_event) way.steps.pop_back();
    way.steps.push_back(step);
    is_short = !label.empty();
    if (has_written(one, kRunning) || one.rule == AnyRule(WorldRule::kStopsSendingSnapshot))
      attempt = std::ssize(way.steps) - 1;
  }
  return way;
}

}  // namespace decisions
