#include "app/addons/own_raft/explaining/trace_moment.h"

#include <algorithm>
#include <string_view>

#include "app/simulation/analysis/facts.h"

namespace why {

using check::TraceRecord;

namespace {

// A trace that reports the loss of a request or its reply also reports their arrival.
bool reports_end_of(const TraceRecord& line, std::string_view request, std::string_view reply) {
  if (line.known == FactKind::kDrop) return line.type == request || line.type == reply;
  return line.known == FactKind::kReceive && line.type == reply;
}

}  // namespace

TraceMoment::TraceMoment(const explain::TraceRun& trace) : view_(trace.view()) {
  read_.update(trace);
  bool has_disks = false;
  for (std::size_t place = 0; place < trace.lines(); ++place) {
    const TraceRecord& line = trace.line(place + 1);
    reports_.links |= line.cuts.has_value();
    reports_.votes |= line.counted.has_value() || reports_end_of(line, "vote", "vote-reply");
    reports_.acknowledgements |= reports_end_of(line, "append", "append-reply");
    reports_.terms |= line.known == FactKind::kTerm;
    has_disks |= line.known == FactKind::kDurable;
  }
  complete_view(has_disks);
}

void TraceMoment::complete_view(bool has_disks) {
  const explain::TraceNodes& nodes = read_.nodes();
  const explain::TraceNode unreported;
  raft::ConfState everybody;
  for (const NodeView& node : view_.nodes) everybody.voters.push_back(node.id);
  reports_.members = true;
  for (NodeView& node : view_.nodes) {
    const auto found = nodes.find(node.id);
    const explain::TraceNode& known = found == nodes.end() ? unreported : found->second;
    reports_.members = reports_.members && known.config != nullptr;
    node.config = known.config != nullptr ? *known.config : everybody;
    node.commit = std::max(node.commit, node.snapshot_index);
    node.applied = std::max(node.applied, node.snapshot_index);
    // A trace that reports commits may leave out the appends.
    if (std::max(node.commit, node.applied) > node.last) node.unknown.last = true;
    node.unknown.durable = !has_disks || !known.stored;
    node.durable =
        node.unknown.durable ? node.last : std::min(raft::Index{*known.stored}, node.last);
    // A crash loses the entries that were not stored.
    if (node.unknown.durable && node.state == sim::NodeState::kDown) node.unknown.last = true;
    const bool stands = node.role == sim::RoleName::kCandidate || leads(node);
    if (node.unknown.vote && stands) {
      node.vote = node.id;
      node.unknown.vote = false;
    }
  }
  for (sim::MessageView& flight : view_.messages) {
    const Fact* sent = analysis::find_fact(read_.facts(), flight.cause);
    flight.message = sent != nullptr ? sent->content.get() : nullptr;
  }
}

}  // namespace why
