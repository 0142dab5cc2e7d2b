// A run's record, and what follows from its commands and facts: links, labels and outcomes.
#pragma once

#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "tests/claims/tried_run.h"

namespace claims {

using Entries = std::vector<EntryName>;

class KnownRun : public TriedRun {
 public:
  struct Given {
    Event event = 0;
    std::string line;
    sim::Command command;
    sim::Instant at;
  };

  explicit KnownRun(const session::Recording& recording);

  const std::vector<Given>& given() const { return given_; }
  bool is_cut(NodeId from, NodeId to, Event at) const { return cuts(at).contains({{from}, {to}}); }
  bool has_cut(Event at) const { return !cuts(at).empty(); }
  // The node before the fact's event, with the entries that it has appended there before the fact.
  // A node that resumes handles many messages in one event.
  NodeState node_before(NodeId id, const Fact& next) const;
  std::vector<NodeId> leaders(Event at) const;
  std::vector<NodeId> running(Event at) const;

  // Has each entry that any log ever had.
  const std::map<EntryName, std::string>& labels() const { return labels_; }
  // Returns the entries with this label that some log has had by then, oldest first.
  Entries labelled(const std::string& label, Event by) const;
  // Returns the entries that have carried the same request by then, oldest first.
  Entries tries(EntryName entry, Event by) const;
  // These count the nodes that hold one of the entries.
  std::size_t logs(const Entries& entries, Event at) const;
  std::size_t disks(const Entries& entries, Event at) const;
  bool any_committed(const Entries& entries, Event by) const;

  // Returns the event that ends the request, or one after the end of the run.
  Event ending(const sim::RequestView& request) const;
  sim::Outcome outcome(const sim::RequestView& request, Event at) const;
  // True if the request is open, and its client sends it again after a timeout.
  bool may_retry(const sim::RequestView& request, Event at) const;

 private:
  using Cuts = std::set<std::pair<sim::Endpoint, sim::Endpoint>>;

  const Cuts& cuts(Event at) const { return std::prev(cuts_.upper_bound(at))->second; }
  void follow_links(const Given& given);

  std::vector<Given> given_;
  std::map<Event, Cuts> cuts_{{0, {}}};
  std::vector<std::pair<Event, EntryName>> appended_;  // each entry once
  std::map<EntryName, std::string> labels_;
  std::map<std::uint64_t, Event> endings_;
};

}  // namespace claims
