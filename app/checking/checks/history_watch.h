// Whether what clients heard can be explained, answer by answer while a run goes on. It says what
// check_linearizability() would say at each event, for a share of the effort; where that would take
// too much it says that it does not know. A plain value.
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

#include "app/checking/checks/history.h"
#include "app/checking/checks/key_orders.h"
#include "app/simulation/cluster/view.h"

namespace check {

// An answer that no order of the requests explains. Those behind it are judged as if it had never
// been heard.
struct Unexplained {
  std::uint64_t request = 0;
  std::string key;
  std::uint64_t returned = 0;  // event
  // Told from that event on and before the other. The first is later than `returned` if the answer
  // rested on a write that was refused later.
  std::uint64_t since = 0;
  std::uint64_t until = std::numeric_limits<std::uint64_t>::max();
  std::uint64_t newer = 0;  // see newer_than()
  bool holds_at(std::uint64_t event) const { return since <= event && event < until; }
  bool operator==(const Unexplained&) const = default;
};

// A key that has too many orders to follow, from that event on.
struct Undecided {
  std::string key;
  std::uint64_t since = 0;
  bool operator==(const Undecided&) const = default;
};

class HistoryWatch {
 public:
  // `held`: what the databases held when the run began.
  explicit HistoryWatch(std::vector<Operation> held = {});

  // Takes in what happened up to and with `event`. `requests` are those of the run as they are
  // behind it. Stops after about so many steps; true: all is taken in.
  // REQUIRES: they go on where the last ones ended.
  bool follow(const sim::Requests& requests, std::uint64_t event, std::uint64_t steps);

  // All up to that event is taken in.
  std::uint64_t upto() const { return upto_; }
  const std::vector<Unexplained>& unexplained() const { return unexplained_; }
  const std::vector<Undecided>& undecided() const { return undecided_; }
  // What check_linearizability() names of the history up to `event`; null: nothing.
  const Unexplained* first_at(std::uint64_t event) const;

 private:
  struct Key {
    KeyOrders orders;
    bool decided = true;
    bool known = false;  // somebody named it, or found it
  };
  using End = std::pair<std::uint64_t, std::uint64_t>;  // event, request

  void begin();
  void begin_again(std::uint64_t event);
  void told_again();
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
  std::set<std::string> held_and_known_;
  std::map<std::string, Key> keys_;
  std::uint64_t next_ = 0;                                           // request to be called
  std::vector<std::uint64_t> open_;                                  // requests
  std::map<std::uint64_t, std::uint32_t> writes_;                    // open ones, in their key
  std::priority_queue<End, std::vector<End>, std::greater<>> ends_;  // known, to be taken in
  bool scanned_ = false;
  std::uint64_t steps_ = 0;
  std::uint64_t upto_ = 0;
  std::vector<Unexplained> unexplained_;
  std::vector<Undecided> undecided_;
  // What was told before all began again, at that event.
  std::vector<Unexplained> before_;
  std::uint64_t again_at_ = 0;
};

}  // namespace check
