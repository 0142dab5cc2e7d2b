// Sums up the events of one tick, whether they come from a run or from a trace.
#pragma once

#include <algorithm>
#include <map>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "app/explaining/step/tick_parts.h"
#include "app/simulation/analysis/nodes.h"

namespace step {

// Each has its value in `after`. An own core reports no state of its progress.
std::vector<TickValue> details_of(const sim::NodeView& node, bool is_built_in);
// Progress that comes or goes with the role is no change of its own.
std::vector<TickValue> changed_details(const std::vector<TickValue>& before,
                                       std::vector<TickValue> after);
TickEvent::Kind kind_of_message(std::string_view type);
// True if the tick that ends at `to` begins where the user has stepped from.
bool begins_with_step(const sim::Position& to, const TickOptions& options);
// Errors: kNotFound if the tick is empty, kUnavailable if it has too many events.
Status check_tick_size(const sim::Position& from, const sim::Position& to,
                       const TickOptions& options);

class TickBuilder {
 public:
  TickBuilder(const sim::ClusterView& start, sim::Position from, sim::Position to, bool is_built_in)
      : tick_{from, to}, is_built_in_(is_built_in) {
    // Copying a whole log after each event would be slow, and old committed entries stay.
    constexpr std::uint64_t kCommittedWatched = 200;
    for (const sim::NodeView& node : start.nodes) {
      const std::uint64_t settled = (node.unknown.commit ? node.last : node.commit).value;
      Watched& watched = nodes_[node.id];
      watched.from = {settled - std::min(settled, kCommittedWatched)};
      watched.at_start = analysis::copy_of_node(node);
      watched.latest = watched.copy(node);
      watched.details = watched.details_at_start = details_of(node, is_built_in_);
    }
  }

  // Call these three with what has happened in an event, and then end_event().
  void compare(const sim::NodeView& node) {
    Watched& watched = nodes_[node.id];
    analysis::NodeCopy now = watched.copy(node);
    const analysis::NodeChange change =
        analysis::change_between(watched.latest ? &*watched.latest : nullptr, now);
    watched.latest = std::move(now);
    const std::vector<TickValue> before =
        std::exchange(watched.details, details_of(node, is_built_in_));
    if (const auto details = changed_details(before, watched.details); !details.empty()) {
      if (!analysis::lists(with_details_, node.id)) with_details_.push_back(node.id);
      minor_ = deed_of(details.front());
    }
    if (!change.any()) return;
    has_changed_ = true;
    for (Deed& deed : deeds_of(change)) add(std::move(deed));
  }
  void add(Deed deed) { of_event_.push_back(std::move(deed)); }
  void sends(raft::NodeId from, raft::NodeId to, raft::Index first, raft::Index last) {
    for (SentEntries& sent : sent_) {
      if (sent.from != from || sent.first != first.value || sent.last != last.value) continue;
      if (!analysis::lists(sent.to, to)) sent.to.push_back(to);
      return;
    }
    sent_.push_back({from, first.value, last.value, {to}});
  }

  // The event keeps its own text only if it has no deeds.
  void end_event(TickEvent event) {
    for (const SentEntries& sent : std::exchange(sent_, {})) add(deed_of(sent));
    if (auto minor = std::exchange(minor_, std::nullopt); minor && of_event_.empty())
      add(*std::move(minor));
    std::stable_sort(of_event_.begin(), of_event_.end(),
                     [](const Deed& a, const Deed& b) { return a.node < b.node; });
    event.matters = std::exchange(has_changed_, false) || event.matters || !of_event_.empty();
    if (event.matters) ++tick_.mattering;
    if (!of_event_.empty()) event.text = event_sentence(of_event_);
    for (Deed& deed : std::exchange(of_event_, {})) {
      deed.event = tick_.events.size();
      deeds_.push_back(std::move(deed));
    }
    tick_.events.push_back(std::move(event));
  }

  TickAccount finish(const sim::ClusterView& end) {
    for (const sim::NodeView& node : end.nodes) {
      const std::optional<analysis::NodeCopy>& start = nodes_[node.id].at_start;
      tick_.nodes.push_back(
          analysis::change_between(start ? &*start : nullptr, analysis::copy_of_node(node)));
      for (TickValue& detail :
           changed_details(nodes_[node.id].details_at_start, details_of(node, is_built_in_)))
        tick_.details.push_back(std::move(detail));
    }
    sum_up_tick(tick_, deeds_, with_details_, end);
    return std::move(tick_);
  }

 private:
  struct Watched {
    std::optional<analysis::NodeCopy> at_start, latest;
    std::vector<TickValue> details_at_start, details;
    raft::Index from;

    // The store of a running node changes only together with its applied index.
    analysis::NodeCopy copy(const sim::NodeView& node) const {
      return analysis::copy_of_node(node, from, node.state == sim::NodeState::kDown);
    }
  };

  TickAccount tick_;
  bool is_built_in_;
  std::vector<raft::NodeId> with_details_;
  std::optional<Deed> minor_;  // the event tells it only if it has no other deed
  std::map<raft::NodeId, Watched> nodes_;
  std::vector<Deed> deeds_, of_event_;
  std::vector<SentEntries> sent_;
  bool has_changed_ = false;
};

}  // namespace step
