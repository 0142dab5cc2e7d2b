#include "app/addons/own_raft/readers/printed_order.h"

#include <algorithm>
#include <map>
#include <numeric>
#include <set>
#include <utility>

#include "app/addons/own_raft/readers/trace_clock.h"
#include "app/addons/own_raft/readers/trace_lines.h"

namespace check {
namespace {

using Places = std::vector<std::size_t>;

// How often a server's term or commit index rises and falls from one of its lines to the next.
struct Trend {
  std::size_t rises = 0, falls = 0;
};

// The steps between the lines of each server, by what the time does in them.
struct Steps {
  std::size_t forward = 0, back = 0;
  Trend all, at_same_time, as_time_goes_back;
  std::uint64_t first_fall = 0;                          // a line's number
  bool lines_go_forward = false, lines_go_back = false;  // the time does, whoever prints the lines
};

class Orderer {
 public:
  explicit Orderer(const std::vector<PrintedLine>& lines) : lines_(lines), in_file_(lines.size()) {
    std::iota(in_file_.begin(), in_file_.end(), 0);
    // A clock without a date passes midnight in either direction, so it starts far from 0.
    const auto timed =
        std::find_if(lines.begin(), lines.end(), [](auto& one) { return one.timed; });
    if (timed == lines.end()) {
      times_.resize(lines.size());
      return;
    }
    counted_ = timed->counted;
    const sim::Duration period = timed->time.period;
    sim::Instant last{timed->time.at.millis + period.millis * lines.size()};
    for (const PrintedLine& line : lines) {
      if (line.timed) last = unwrapped(line.time.at, last, period);
      times_.push_back(last.millis);
    }
  }

  LineOrder find() const {
    const Steps steps = steps_of(in_file_);
    const bool says_nothing = !steps.lines_go_forward && !steps.lines_go_back;
    if (says_nothing) return by_terms_alone(steps);
    if (is_newest_first(steps)) return newest_first(steps);
    if (steps.back == 0) return by_servers(steps);
    // If the terms only rise, the clock was set back.
    if (steps.as_time_goes_back.falls + steps.at_same_time.falls == 0) return {};
    return out_of_order(steps);
  }

 private:
  struct Server {
    std::size_t place = 0;
    std::optional<std::uint64_t> term, commit;
  };

  Steps steps_of(const Places& order) const {
    Steps steps;
    std::map<std::pair<std::string_view, std::string_view>, Server> servers;
    std::optional<std::uint64_t> before;
    for (const std::size_t place : order) {
      const PrintedLine& line = lines_[place];
      if (line.kind == kRunKind) {
        servers.clear();
        before.reset();
        continue;
      }
      const std::pair<std::string_view, std::string_view> key{line.group, line.node};
      const bool starts = line.kind == "start" || line.kind == "restart";
      if (starts && counted_) {
        servers.erase(key);
        before.reset();
      }
      steps.lines_go_forward |= before && times_[place] > *before;
      steps.lines_go_back |= before && times_[place] < *before;
      before = times_[place];
      const auto [server, first] = servers.try_emplace(key);
      if (starts) server->second.commit.reset();
      if (!first) count_step(server->second, place, steps);
      server->second.place = place;
      if (line.term) server->second.term = line.term;
      if (line.commit) server->second.commit = line.commit;
    }
    return steps;
  }

  void count_step(const Server& server, std::size_t place, Steps& steps) const {
    const PrintedLine& line = lines_[place];
    const auto below = [](const auto& a, const auto& b) { return a && b && *a < *b; };
    const bool falls = below(line.term, server.term) || below(line.commit, server.commit);
    const bool rises = below(server.term, line.term) || below(server.commit, line.commit);
    const auto count = [&](Trend& trend) {
      trend.falls += falls;
      trend.rises += rises && !falls;
    };
    count(steps.all);
    if (falls && steps.first_fall == 0) steps.first_fall = line.number;
    const std::uint64_t before = times_[server.place], now = times_[place];
    steps.forward += now > before;
    steps.back += now < before;
    if (now == before) count(steps.at_same_time);
    if (now < before) count(steps.as_time_goes_back);
  }

  // One step back may also be a clock that was set, or a second file. The terms then rise around
  // it.
  static bool is_newest_first(const Steps& steps) {
    if (steps.forward > 0 || (steps.back == 0 && steps.lines_go_forward)) return false;
    return steps.back > 1 || (steps.all.falls > 0 && steps.all.falls >= steps.all.rises);
  }

  Places reversed() const { return {in_file_.rbegin(), in_file_.rend()}; }

  // Sorts the lines of each run by `key`. The titles of the runs stay in their places.
  template <class Key>
  Places sorted(Places order, const Key& key) const {
    const auto is_title = [&](std::size_t place) { return lines_[place].kind == kRunKind; };
    for (auto begin = order.begin(); begin != order.end();) {
      const auto end = std::find_if(begin, order.end(), is_title);
      std::stable_sort(begin, end, [&](std::size_t a, std::size_t b) { return key(a) < key(b); });
      begin = std::find_if_not(end, order.end(), is_title);
    }
    return order;
  }
  Places by_time(Places order) const {
    return sorted(std::move(order), [&](std::size_t place) { return times_[place]; });
  }

  LineOrder read_as(const Places& order, std::string remark) const {
    LineOrder out{{}, std::move(remark), {}};
    for (const std::size_t place : order) out.numbers.push_back(lines_[place].number);
    return out;
  }

  static std::string fall_in(const Steps& steps) {
    return "line " + std::to_string(steps.first_fall) + " may be older than the lines before it";
  }

  LineOrder by_terms_alone(const Steps& steps) const {
    if (steps.all.falls <= steps.all.rises) return {};
    LineOrder out;
    if (steps.all.rises == 0 && steps.all.falls > 1) {
      out = read_as(reversed(), "the terms only fall, so the lines are read from last to first");
    }
    out.doubts.order = fall_in(steps) + ", and no times show the order; use a log with times";
    return out;
  }

  // Some viewers keep the order of lines that have the same time.
  LineOrder newest_first(const Steps& steps) const {
    const Trend& ties = steps.at_same_time;
    Places order = ties.rises > ties.falls ? by_time(in_file_) : reversed();
    if (steps.lines_go_forward && !counted_) order = by_time(std::move(order));
    LineOrder out = read_as(order, "the newest line comes first, so the lines are read by time");
    if (ties.rises > 0 && ties.falls > 0) {
      out.doubts.order =
          "the order of lines with the same time is unknown; use the log as it was written";
    }
    return out;
  }

  // Merges the servers by time if the file holds one server's log after the other's.
  LineOrder by_servers(const Steps& steps) const {
    if (!steps.lines_go_back) return {};
    std::set<std::string_view> ended;
    for (std::size_t i = 1; i < lines_.size(); ++i) {
      if (lines_[i].node == lines_[i - 1].node) continue;
      ended.insert(lines_[i - 1].node);
      if (ended.contains(lines_[i].node)) return {};
    }
    const Places order = by_time(in_file_);
    // A counted time that begins again would put a server's second life before its first.
    if (steps_of(order).all.falls > steps.all.falls) return {};
    return read_as(order, "each server's lines come in one piece, so they are merged by time");
  }

  LineOrder out_of_order(const Steps& steps) const {
    const Places by_clock = sorted(in_file_, [&](std::size_t place) {
      return std::pair(times_[place], lines_[place].term.value_or(0));
    });
    LineOrder out;
    if (steps.all.rises == 0 && steps.all.falls > 1) {
      out = read_as(reversed(), "the terms only fall, so the lines are read from last to first");
    } else if (!counted_ && steps_of(by_clock).all.falls < steps.all.falls) {
      out = read_as(by_clock, "the lines are out of order, so they are read by time");
    }
    if (counted_) {
      out.doubts.run = fall_in(steps) + ", or belong to another run; check one run, in its order";
    } else {
      out.doubts.order = fall_in(steps) + "; use the log in the order in which it was written";
    }
    return out;
  }

  const std::vector<PrintedLine>& lines_;
  Places in_file_;
  std::vector<std::uint64_t> times_;
  bool counted_ = false;
};

}  // namespace

LineOrder order_of(const std::vector<PrintedLine>& lines) { return Orderer(lines).find(); }

}  // namespace check
