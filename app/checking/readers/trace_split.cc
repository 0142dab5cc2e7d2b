#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "app/checking/readers/trace_steps.h"

namespace check {
namespace {

using sim::FactKind;
using Places = std::vector<std::size_t>;

// The most lines that killed servers may print after the next cluster has begun to start.
constexpr std::size_t kMostLate = 20;
// After this many start lines, the search for more runs ends.
constexpr std::size_t kMostStarts = 100000;

struct NodeLines {
  Places lines, starts;  // positions in the trace; `starts` has only the starts in term 0
};

std::size_t count_between(const Places& places, std::size_t from, std::size_t to) {
  const auto begin = std::lower_bound(places.begin(), places.end(), from);
  return static_cast<std::size_t>(std::lower_bound(begin, places.end(), to) - begin);
}

class Splitter {
 public:
  explicit Splitter(std::vector<TraceRecord> records) : records_(std::move(records)) {
    for (std::size_t i = 0; i < records_.size(); ++i) {
      const TraceRecord& record = records_[i];
      if (record.node.value == 0) continue;
      NodeLines& node = nodes_[record.node];
      node.lines.push_back(i);
      if (starts_anew(record)) node.starts.push_back(i);
    }
  }

  std::vector<std::vector<TraceRecord>> split() {
    if (is_one()) {
      runs_.push_back(std::move(records_));
      return std::move(runs_);
    }
    runs_.emplace_back();
    for (std::size_t i = 0; i < records_.size(); ++i) {
      TraceRecord& record = records_[i];
      const bool named = record.kind == kRunKind && begun_;
      const bool starts = starts_anew(record) && record.node.value != 0 &&
                          starts_++ < kMostStarts && cluster_begins(i);
      if (starts) find_late(i);
      if (named) late_.clear();
      if (named || starts) {
        runs_.emplace_back();
        first_ = i;
        begun_ = false;
      }
      if (record.known && record.term.value > 0 && !is_late(record, i)) begun_ = true;
      runs_[runs_.size() - (is_late(record, i) ? 2 : 1)].push_back(std::move(record));
    }
    return std::move(runs_);
  }

 private:
  static bool starts_anew(const TraceRecord& record) {
    return record.known == FactKind::kStart && record.term.value == 0;
  }

  // Returns true if the trace is a single run, as most are. Then no line has to be copied.
  bool is_one() const {
    const bool again = std::any_of(nodes_.begin(), nodes_.end(),
                                   [](const auto& node) { return node.second.starts.size() > 1; });
    return !again && std::none_of(records_.begin(), records_.end(), [](const TraceRecord& record) {
      return record.kind == kRunKind;
    });
  }

  // Returns the position of the node's first start from `at` on, or the end of the trace.
  std::size_t next_start(const NodeLines& node, std::size_t at) const {
    const auto next = std::lower_bound(node.starts.begin(), node.starts.end(), at);
    return next == node.starts.end() ? records_.size() : *next;
  }

  bool cluster_begins(std::size_t at) const {
    if (count_between(nodes_.at(records_[at].node).lines, first_, at) == 0) return false;
    std::size_t there = 0, again = 0, late = 0;
    for (const auto& [id, node] : nodes_) {
      if (count_between(node.lines, first_, at) == 0) continue;
      ++there;
      const std::size_t until = next_start(node, at);
      late += count_between(node.lines, at, until);
      if (late > kMostLate) return false;
      again += until < records_.size();
    }
    return again >= 2 && 2 * again >= there;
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

  std::vector<TraceRecord> records_;
  std::map<raft::NodeId, NodeLines> nodes_;
  std::vector<std::vector<TraceRecord>> runs_;
  std::size_t first_ = 0;   // the first line of the current run
  std::size_t starts_ = 0;  // the number of starts examined so far
  bool begun_ = false;      // the current run has a line with a term above 0
  std::map<raft::NodeId, std::size_t> late_;
};

// A `run` line without a group applies to all groups. Each group gets a copy before its next line.
std::map<std::string, std::vector<TraceRecord>> by_group(std::vector<TraceRecord> records) {
  std::map<std::string, std::vector<TraceRecord>> groups;
  std::optional<TraceRecord> title;
  for (TraceRecord& record : records) {
    if (record.kind == kRunKind && record.group.empty()) {
      title = std::move(record);
      continue;
    }
    std::vector<TraceRecord>& lines = groups[record.group];
    if (title && (lines.empty() || lines.back().line < title->line)) {
      lines.push_back(*title);
      lines.back().group = record.group;
    }
    lines.push_back(std::move(record));
  }
  return groups;
}

}  // namespace

std::vector<std::vector<TraceRecord>> split_runs(std::vector<TraceRecord> records) {
  const bool grouped = std::any_of(records.begin(), records.end(),
                                   [](const TraceRecord& record) { return !record.group.empty(); });
  if (!grouped) return Splitter(std::move(records)).split();
  std::vector<std::vector<TraceRecord>> runs;
  for (auto& [group, lines] : by_group(std::move(records))) {
    for (auto& run : Splitter(std::move(lines)).split()) runs.push_back(std::move(run));
  }
  const auto begins = [](const std::vector<TraceRecord>& run) {
    return run[run.size() > 1 && run.front().kind == kRunKind ? 1 : 0].line;
  };
  std::stable_sort(runs.begin(), runs.end(),
                   [&](const auto& a, const auto& b) { return begins(a) < begins(b); });
  return runs;
}

}  // namespace check
