// Checks linearizability during a run, one answer at a time. At each event it gives the verdict of
// check_linearizability(), with much less work. If a key would take too much work, it reports the
// key as undecided. A HistoryWatch can be copied.
#pragma once

#include <cstdint>
#include <functional>
#include <limits>
#include <map>
#include <queue>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "app/simulation/checks/history.h"
#include "app/simulation/checks/key_orders.h"
#include "app/simulation/cluster/view.h"

namespace check {

// An answer that no order of the requests explains. Later answers are judged as if the client had
// never received this one.
struct Unexplained {
  std::uint64_t request = 0;
  std::string key;
  std::uint64_t returned = 0;  // the event at which the answer arrived
  // The answer counts as unexplained in the events [since, until). `since` is later than `returned`
  // if the answer depended on a write that was refused afterwards.
  std::uint64_t since = 0;
  std::uint64_t until = std::numeric_limits<std::uint64_t>::max();
  std::uint64_t newer = 0;  // the request that proves the answer stale; see newer_than()
  bool holds_at(std::uint64_t event) const { return since <= event && event < until; }
  bool operator==(const Unexplained&) const = default;
};

// A key that is not checked from the event `since` on, because it has too many possible orders.
struct Undecided {
  std::string key;
  std::uint64_t since = 0;
  bool operator==(const Undecided&) const = default;
};

class HistoryWatch {
 public:
  // `held` are writes that describe the contents of the databases at the start of the run.
  explicit HistoryWatch(std::vector<Operation> held = {});

  // Processes the calls and answers up to and including `event`. `requests` are the run's requests
  // after that event. Stops after about `steps` steps, and returns true if it has processed
  // everything. REQUIRES: `requests` come from the same run as in the previous call, at the same or
  // a later event.
  bool follow(const sim::Requests& requests, std::uint64_t event, std::uint64_t steps);

  // Returns the last event that is completely processed.
  std::uint64_t upto() const { return upto_; }
  const std::vector<Unexplained>& unexplained() const { return unexplained_; }
  const std::vector<Undecided>& undecided() const { return undecided_; }

 private:
  struct Key {
    KeyOrders orders;
    bool decided = true;
    bool known = false;  // a request has named the key, or a scan has found it
  };
  // The event that ends a request, and the request's id.
  using End = std::pair<std::uint64_t, std::uint64_t>;

  void begin();
  void begin_again(std::uint64_t event);
  void keep_withdrawn();
  void notice_ends(const sim::Requests& requests);
  void call(const sim::RequestView& request);
  void end(const sim::Requests& requests, const sim::RequestView& request);
  void read(const sim::Requests& requests, const sim::RequestView& request);
  Key& key(const std::string& name);
  template <class Step>
  Fit judge(Key& at, const Step& step);
  void note(Fit fit, const sim::Requests& requests, const sim::RequestView& request,
            const std::string& name, Key& at);

  std::vector<Operation> held_;
  std::set<std::string> held_and_known_;  // keys in held_ that a request first named after a scan
  std::map<std::string, Key> keys_;
  std::uint64_t next_ = 0;           // the position of the first request that is not processed yet
  std::vector<std::uint64_t> open_;  // ids of the pending requests
  // Maps the request id of each open write to the number that KeyOrders::called() gave it.
  std::map<std::uint64_t, std::uint32_t> writes_;
  // Answers that are waiting to be processed.
  std::priority_queue<End, std::vector<End>, std::greater<>> ends_;
  bool scanned_ = false;
  std::uint64_t steps_ = 0;
  std::uint64_t upto_ = 0;
  std::vector<Unexplained> unexplained_;
  std::vector<Undecided> undecided_;
  // The unexplained answers from before the last begin_again(), which was at the event again_at_.
  std::vector<Unexplained> before_;
  std::uint64_t again_at_ = 0;
};

}  // namespace check
