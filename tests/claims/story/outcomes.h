// A second opinion on the points of a run. It reads the run's record and makes trials. Of the
// program's points, it shares only the names of the kinds and of the parts.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "app/teaching/story/points/point.h"
#include "tests/claims/story/known_run.h"

namespace claims {

struct RunOutcome {
  Event at = 0;
  NodeId node{}, winner{}, other{};
  std::vector<NodeId> nodes{};
  std::set<std::string> writes{};  // it is true of each of these
  std::string key{}, read{};
  std::uint64_t term = 0, index = 0, count = 0;
  // True for a textbook case, which Story must offer. It may offer the others.
  bool clear = true;

  // A long label may be cut short.
  bool is_about(const std::string& write) const;
};
using RunOutcomes = std::vector<RunOutcome>;

RunOutcomes outcomes_of(const KnownRun& run, story::PointKind kind);
// True if the outcome has the nodes and the values that both it and the point name.
bool has_parts_of(const RunOutcome& outcome, const story::Point& point);
// True if the last election before the outcome was won as in the point: at once, or on command.
bool has_election_of(const KnownRun& run, const RunOutcome& outcome, const story::Point& point);
// True if the run has all of the point's sequels after the outcome.
bool has_sequels_of(const KnownRun& run, const RunOutcome& outcome, const story::Point& point);

// The rest is for the files that find outcomes. Each finder returns none for another's kind.
RunOutcomes election_outcomes(const KnownRun& run, story::PointKind kind);
RunOutcomes log_outcomes(const KnownRun& run, story::PointKind kind);
RunOutcomes client_outcomes(const KnownRun& run, story::PointKind kind);

std::vector<const Fact*> facts_of(const KnownRun& run, FactKind kind);
// Returns the facts in which a node takes this role.
std::vector<const Fact*> facts_of(const KnownRun& run, raft::Role role);
NodeId winner_of(const KnownRun& run, std::uint64_t term);
// Returns the first commit of each entry, in the order of the log.
std::vector<Commit> all_commits(const KnownRun& run);
// Returns the labels of the entries that fit.
std::set<std::string> labels_where(const KnownRun& run, const std::function<bool(EntryName)>& fits);
bool is_clients_write(const KnownRun& run, EntryName entry);
// Returns the last event that is at most so many ticks after `from`.
Event ticks_after(const KnownRun& run, Event from, std::uint64_t ticks);
// Returns "x=1" for a read that has found this value, and nothing for one that has found none.
std::string answer_of(const sim::RequestView& read);
std::optional<std::string> value_in_store(const KnownRun& run, NodeId id, const std::string& key,
                                          Event at);
bool holds_lease(const KnownRun& run, NodeId id, Event at);
// True if the node runs, and no crash, pause or cut parts it from a majority.
bool is_with_majority(const KnownRun& run, NodeId id, Event at);
// True if the links have kept the node from a majority while it led, at some time before `by`.
bool was_cut_off(const KnownRun& run, NodeId leader, Event by);

}  // namespace claims
