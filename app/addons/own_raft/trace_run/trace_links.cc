#include "app/addons/own_raft/trace_run/trace_links.h"

#include <deque>
#include <map>
#include <string>
#include <string_view>
#include <utility>

namespace explain {
namespace {

class LineLinker {
 public:
  LineLinker(const std::vector<check::TraceRecord>& lines, const std::vector<std::uint64_t>& causes)
      : lines_(lines), causes_(causes), links_(lines.size()) {}

  std::vector<LineLinks> link() && {
    for (std::size_t line = 1; line <= lines_.size(); ++line) {
      const check::TraceRecord& record = at(line);
      if (record.known == sim::FactKind::kSend) see_send(line);
      if (record.known == sim::FactKind::kDuplicate) see_copy(line);
      if (record.known == sim::FactKind::kReceive || record.known == sim::FactKind::kDrop)
        see_end(line);
      if (record.known == sim::FactKind::kCrash || record.known == sim::FactKind::kRestart)
        open_.erase(record.node);
    }
    return std::move(links_);
  }

 private:
  // In thousandths of a tick: a handler takes at most this long, and a reply that waits for a disk
  // at most that long.
  static constexpr std::uint64_t kAtOnce = 100, kLongAgo = 1000;
  static constexpr std::string_view kReply = "-reply";

  const check::TraceRecord& at(std::size_t line) const { return lines_[line - 1]; }
  std::size_t cause_of(std::size_t line) const {
    return static_cast<std::size_t>(causes_[line - 1]);
  }
  bool within(std::size_t earlier, std::size_t later, std::uint64_t millis) const {
    return at(later).at.millis <= at(earlier).at.millis + millis;
  }
  raft::NodeId sender_of(std::size_t receive) const {
    if (const auto& from = at(receive).from) return from->node;
    const std::size_t send = links_[receive - 1].send;
    return send == 0 ? raft::kNoNode : at(send).node;
  }

  // Follows the causes at the line's node. Returns the receive that they lead to, or 0.
  std::size_t causing_receive(std::size_t line) const {
    constexpr int kMostCauses = 8;
    std::size_t cause = cause_of(line);
    for (int i = 0; i < kMostCauses && cause != 0 && at(cause).node == at(line).node; ++i) {
      if (at(cause).known == sim::FactKind::kReceive) return cause;
      cause = cause_of(cause);
    }
    return 0;
  }

  void see_send(std::size_t line) {
    const check::TraceRecord& record = at(line);
    LineLinks& links = links_[line - 1];
    if (record.message) sends_.try_emplace(*record.message, line);
    const std::size_t cause = causing_receive(line);
    if (record.type.ends_with(kReply) && record.to) links.request = request_of(line, cause);
    links.input = links.request;
    if (links.input == 0 && cause != 0 && within(cause, line, kAtOnce)) links.input = cause;
  }

  // A reply's `index` is no help here, because it means something else to each program.
  std::size_t request_of(std::size_t reply, std::size_t cause) {
    const check::TraceRecord& record = at(reply);
    const raft::NodeId asker = record.to.value_or(sim::Endpoint{}).node;
    const std::string type = record.type.substr(0, record.type.size() - kReply.size());
    if (cause != 0 && sender_of(cause) == asker && !at(cause).type.ends_with(kReply)) {
      std::deque<std::size_t>& open = open_[record.node][{asker, at(cause).type}];
      while (!open.empty() && open.front() <= cause) open.pop_front();
      return cause;
    }
    std::deque<std::size_t>& open = open_[record.node][{asker, type}];
    if (open.empty()) return 0;
    // Older requests were ignored, or their replies are still to come.
    const std::size_t newest = open.back();
    if (open.size() == 1 ||
        (within(newest, reply, kAtOnce) && !within(open[open.size() - 2], newest, kLongAgo))) {
      open.clear();
      return newest;
    }
    open.pop_front();
    return 0;
  }

  void see_copy(std::size_t line) {
    const check::TraceRecord& record = at(line);
    const std::size_t cause = cause_of(line);
    if (!record.message || cause == 0 || at(cause).known != sim::FactKind::kSend) return;
    links_[line - 1].send = cause;
    sends_.try_emplace(*record.message, cause);
  }

  void see_end(std::size_t line) {
    const check::TraceRecord& record = at(line);
    const auto send = record.message ? sends_.find(*record.message) : sends_.end();
    if (send != sends_.end()) {
      links_[line - 1].send = send->second;
      std::size_t& end = links_[send->second - 1].end;
      if (end == 0 && at(send->second).message == record.message) end = line;
    }
    if (record.known == sim::FactKind::kReceive && !record.type.ends_with(kReply))
      open_[record.node][{sender_of(line), record.type}].push_back(line);
  }

  const std::vector<check::TraceRecord>& lines_;
  const std::vector<std::uint64_t>& causes_;
  std::vector<LineLinks> links_;
  std::map<std::uint64_t, std::size_t> sends_;  // by the message's number
  // Each node's requests without a reply, by their sender and type.
  std::map<raft::NodeId, std::map<std::pair<raft::NodeId, std::string>, std::deque<std::size_t>>>
      open_;
};

}  // namespace

std::vector<LineLinks> link_lines(const std::vector<check::TraceRecord>& lines,
                                  const std::vector<std::uint64_t>& causes) {
  return LineLinker(lines, causes).link();
}

}  // namespace explain
