#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "app/addons/own_raft/readers/trace_steps.h"

namespace check {
namespace {

using sim::FactKind;
using Places = std::vector<std::size_t>;

// The most lines that killed servers may print after the next cluster has begun to start.
constexpr std::size_t kMostLate = 20;
// After this many start lines, the search for more runs ends.
constexpr std::size_t kMostStarts = 100000;

struct NodeLines {
  // Positions in the trace. `starts` has only the starts that may belong to a new cluster, and
  // `joint` the lines that show the node at work with other nodes.
  Places lines, starts, joint;
  std::optional<std::pair<raft::Term, std::optional<raft::Index>>> first_start;  // term and `last`
  raft::Term started_in, highest;
};

// Neither a node that is alone nor one that was killed prints such a line.
bool works_with_others(const TraceRecord& record, raft::Term started_in) {
  if (record.known == FactKind::kReceive) return true;
  if (record.known == FactKind::kVote) {
    return record.granted == true && record.candidate != record.node;
  }
  if (record.known == FactKind::kRole && record.role == "leader") return true;
  const bool follows = (record.known == FactKind::kRole && record.role == "follower") ||
                       record.known == FactKind::kAppend || record.known == FactKind::kCommit;
  // A new node of etcd goes to term 1 by itself.
  return follows && record.term > started_in && record.term.value > 1;
}

std::size_t count_between(const Places& places, std::size_t from, std::size_t to) {
  const auto begin = std::lower_bound(places.begin(), places.end(), from);
  return static_cast<std::size_t>(std::lower_bound(begin, places.end(), to) - begin);
}

class Splitter {
 public:
  explicit Splitter(PackedTrace records) : records_(std::move(records)), size_(records_.size()) {
    std::size_t i = 0;
    records_.look([&](const TraceRecord& record) {
      grouped_ = grouped_ || !record.group.empty();
      titled_ = titled_ || record.kind == kRunKind;
      if (record.node.value != 0) add(record, i);
      ++i;
    });
  }

  bool is_grouped() const { return grouped_; }
  PackedTrace take_back() { return std::move(records_); }

  // Each run's name is the text of its last `run` line.
  std::vector<PackedRun> split() {
    std::vector<PackedRun> runs(1);
    if (is_one()) {
      runs.front().records = std::move(records_);
      return runs;
    }
    std::size_t i = 0;
    records_.drain([&](const TraceRecord& record) {
      const bool named = record.kind == kRunKind && begun_;
      const bool starts = record.known == FactKind::kStart && record.node.value != 0 &&
                          next_start(nodes_.at(record.node), i) == i && starts_++ < kMostStarts &&
                          cluster_begins(record.node, i);
      if (starts) find_late(i);
      if (named) late_.clear();
      if (named || starts) {
        runs.emplace_back();
        first_ = i;
        begun_ = false;
      }
      if (starts && (record.term_unknown || record.term.value > 0)) {
        runs.back().remarks.push_back(
            place_of(record) +
            ": the nodes start again as they first did, so this is taken as a new run; if they "
            "came back from their disks, give these lines the kind restart");
      }
      const bool acts = record.term_unknown && record.known != FactKind::kNote &&
                        record.known != FactKind::kStart;
      if (record.known && (record.term.value > 0 || acts) && !is_late(record, i)) begun_ = true;
      PackedRun& run = runs[runs.size() - (is_late(record, i) ? 2 : 1)];
      if (record.kind == kRunKind) run.name = record.reason;
      run.records.add(record);
      ++i;
    });
    return runs;
  }

 private:
  void add(const TraceRecord& record, std::size_t place) {
    NodeLines& node = nodes_[record.node];
    const bool starts = record.known == FactKind::kStart;
    if (starts && starts_anew(record, node)) node.starts.push_back(place);
    if (starts && !node.first_start) node.first_start = {record.term, record.last};
    if (starts) node.started_in = record.term;
    if (works_with_others(record, node.started_in)) node.joint.push_back(place);
    node.highest = std::max(node.highest, record.term);
    if (record.term.value > 0) {
      if (record.term <= highest_) {
        for (const std::size_t start : awaiting_term_) terms_go_on_.erase(start);
      }
      awaiting_term_.clear();
    } else if (starts && record.term_unknown && highest_.value > 0) {
      awaiting_term_.push_back(place);
      terms_go_on_.insert(place);
    }
    highest_ = std::max(highest_, record.term);
    // What a program prints before its first start is no sign of an earlier cluster.
    const bool prelude =
        node.lines.empty() && !starts && record.term.value == 0 && node.joint.empty();
    if (!prelude) node.lines.push_back(place);
  }

  // The stores of TinyKV, for example, start in term 5.
  bool starts_anew(const TraceRecord& start, const NodeLines& node) const {
    if (start.term.value == 0) return true;
    // If the trace begins in the middle of a run, it does not show how the node first started.
    if (!node.first_start) return start.term < node.highest;
    const auto& [term, last] = *node.first_start;
    return start.term == term && start.term < highest_ &&
           (!last || !start.last || last == start.last);
  }

  // Returns true if the trace is a single run, as most are. Then no line has to be copied.
  bool is_one() const {
    const bool again = std::any_of(nodes_.begin(), nodes_.end(), [](const auto& one) {
      const NodeLines& node = one.second;
      return !node.starts.empty() && node.starts.back() > node.lines.front();
    });
    return !again && !titled_;
  }

  // Returns the position of the node's first start from `at` on, or the end of the trace.
  std::size_t next_start(const NodeLines& node, std::size_t at) const {
    const auto next = std::lower_bound(node.starts.begin(), node.starts.end(), at);
    return next == node.starts.end() ? size_ : *next;
  }

  // Returns the position where a node that starts from `at` on first works with others.
  std::size_t first_joint_line(std::size_t at) const {
    std::size_t first = size_;
    for (const auto& [id, node] : nodes_) {
      const auto next =
          std::lower_bound(node.joint.begin(), node.joint.end(), next_start(node, at));
      if (next != node.joint.end()) first = std::min(first, *next);
    }
    return first;
  }

  bool cluster_begins(raft::NodeId starts, std::size_t at) const {
    if (count_between(nodes_.at(starts).lines, first_, at) == 0) return false;
    const std::size_t joined = first_joint_line(at);
    std::size_t there = 0, again = 0, together = 0, late = 0;
    for (const auto& [id, node] : nodes_) {
      if (count_between(node.lines, first_, at) == 0) continue;
      ++there;
      const std::size_t until = next_start(node, at);
      late += count_between(node.lines, at, until);
      if (late > kMostLate) return false;
      // If an old node still takes part, the nodes that started again have lost their state.
      if (until > joined && count_between(node.joint, joined, until) > 0) return false;
      again += until < size_;
      together += until < joined;
    }
    // In a rolling restart, the other nodes keep printing and the terms do not begin again.
    if (late > 0 && terms_go_on_.contains(at)) return false;
    return together >= 2 && 2 * again >= there;
  }

  // For each node, finds the position up to which its lines still belong to the previous run.
  void find_late(std::size_t at) {
    late_.clear();
    for (const auto& [id, node] : nodes_) {
      if (count_between(node.lines, first_, at) > 0) late_[id] = next_start(node, at);
    }
  }

  bool is_late(const TraceRecord& record, std::size_t at) const {
    const auto found = late_.find(record.node);
    return found != late_.end() && at < found->second;
  }

  PackedTrace records_;
  std::size_t size_;
  bool grouped_ = false;  // a line has a group
  bool titled_ = false;   // a line is of the kind `run`
  std::map<raft::NodeId, NodeLines> nodes_;
  raft::Term highest_;
  // The starts without a term, unless the next term that a line gives is an old one.
  std::set<std::size_t> terms_go_on_;
  Places awaiting_term_;    // those of them that no line with a term has followed yet
  std::size_t first_ = 0;   // the first line of the current run
  std::size_t starts_ = 0;  // the number of starts examined so far
  bool begun_ = false;      // the current run has a line with a term above 0
  std::map<raft::NodeId, std::size_t> late_;
};

// A `run` line without a group applies to all groups. Each group gets a copy before its next line.
std::map<std::string, PackedTrace> by_group(PackedTrace records) {
  std::map<std::string, PackedTrace> groups;
  std::map<std::string, std::uint64_t> last_lines;
  std::optional<TraceRecord> title;
  records.drain([&](const TraceRecord& record) {
    if (record.kind == kRunKind && record.group.empty()) {
      title = record;
      return;
    }
    PackedTrace& lines = groups[record.group];
    const std::uint64_t last = std::exchange(last_lines[record.group], record.line);
    if (title && last < title->line) {
      title->group = record.group;
      lines.add(*title);
    }
    lines.add(record);
  });
  return groups;
}

// Returns the number of the run's first line, not counting a title that it shares with others.
std::uint64_t first_own_line(const PackedTrace& run) {
  PackedTrace::Reader reader(run);
  const TraceRecord* first = reader.next();
  return (run.size() > 1 && first->kind == kRunKind ? reader.next() : first)->line;
}

}  // namespace

std::vector<PackedRun> split_runs(PackedTrace records) {
  Splitter whole(std::move(records));
  if (!whole.is_grouped()) return whole.split();
  std::multimap<std::uint64_t, PackedRun> in_order;
  for (auto& [group, lines] : by_group(whole.take_back())) {
    for (PackedRun& run : Splitter(std::move(lines)).split()) {
      if (!group.empty()) run.name += (run.name.empty() ? "group " : ", group ") + group;
      const std::uint64_t line = first_own_line(run.records);
      in_order.emplace(line, std::move(run));
    }
  }
  std::vector<PackedRun> runs;
  for (auto& [line, run] : in_order) runs.push_back(std::move(run));
  return runs;
}

}  // namespace check
