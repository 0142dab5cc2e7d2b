// Stops: the events at which stepping or playing halts. The user chooses kinds of events from a
// list, or types predicates, which are the session's breakpoints.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "app/explaining/step/rerun.h"
#include "app/explaining/step/stop_kinds.h"
#include "app/simulation/checks/differences.h"
#include "app/support/words/phrase.h"

namespace explain {
class Trace;
}

namespace step {

struct Hit {
  sim::Position at;      // just after the event
  std::size_t stop = 0;  // a place in stop_kinds(), or kStopKinds plus a place in the predicates
  raft::NodeId node;

  bool counts_for(const Stops& stops) const;
  bool operator==(const Hit&) const = default;
};

// One stop, as a user writes it: the name of a kind, or else a predicate.
struct NamedStop {
  Stops stops;
  std::vector<scenario::Predicate> predicates;  // none or one
};
// Errors: those of the predicate.
Result<NamedStop> find_stop(std::string_view text);

// Finds all hits of all kinds and predicates on the active branch, a slice at a time. Always use it
// with the same session. Later evidence adds differences at earlier events, so next(), previous()
// and count() are right only when done().
class HitFinder {
 public:
  HitFinder();
  HitFinder(HitFinder&&) noexcept;
  HitFinder& operator=(HitFinder&&) noexcept;
  ~HitFinder();

  // Goes on while `more` returns true. Starts again if the branch or the predicates have changed.
  void follow(const session::Session& session, const std::vector<scenario::Predicate>& predicates,
              const std::function<bool()>& more);
  // The same for a trace, which stays where it is. Always use it with the same trace.
  void follow(const explain::Trace& trace, const std::function<bool()>& more);
  // False if the run's source does not tell such events. Then no count says anything.
  bool is_reported(std::size_t stop) const { return !unreported_[stop]; }
  // Those of the part that has been searched, ordered by their events.
  const std::vector<check::Difference>& differences() const;
  // How much of the branch has been searched, in thousandths.
  std::uint64_t permille() const { return permille_; }
  bool done() const { return permille_ == 1000; }
  // True if the run cannot be played again, so that nothing is known about its hits.
  bool failed() const { return failed_; }
  // Ordered by their events.
  const std::vector<Hit>& hits() const { return hits_; }
  // The hits that count for `stops`. Of very many, it leaves out those that are too close for the
  // tape. The result is kept until the hits or the stops change.
  const std::vector<Hit>& spread(const Stops& stops) const;
  std::span<const Hit> in_event(std::uint64_t event) const;
  std::size_t count(std::size_t stop, raft::NodeId node) const;
  // Returns a few words for the hit's mark on the tape.
  std::string words(const Hit& hit) const;

  std::optional<Hit> previous(const Stops& stops, std::uint64_t event) const;
  std::optional<Hit> next(const Stops& stops, std::uint64_t event) const;
  // Looks for a hit after the end of the branch, up to kLookedAhead later. REQUIRES: done().
  std::optional<Hit> after_end(const session::Session& session, const Stops& stops) const;
  // True if it knows that nothing is decided for so long after the end of the branch.
  bool stays_quiet(const session::Session& session, sim::Duration span) const;
  static constexpr sim::Duration kLookedAhead = sim::ticks(500);

 private:
  struct Search;
  void start(const session::Session& session, std::vector<scenario::Predicate> predicates);
  // Replaces the hits of the stops `violation` and `difference`.
  void set_late_hits(std::vector<Hit> late);

  std::unique_ptr<Search> search_;  // null for a trace
  BranchId branch_;
  std::vector<scenario::Predicate> predicates_;
  std::vector<std::string> texts_;
  std::vector<Hit> hits_, late_;
  struct Spread {
    std::bitset<kStopKinds> kinds;
    raft::NodeId node;
    std::size_t of = 0;  // how many hits there were
    std::vector<Hit> hits{};
  };
  mutable Spread spread_{};
  std::vector<check::Difference> trace_differences_;
  std::bitset<kStopKinds> unreported_;
  std::uint64_t permille_ = 0;
  bool failed_ = false;
};

// Returns the nearest stop of the gutter after or before `from`, or null.
const LineStop* nearest_line_stop(const Stops& stops, const sim::Position& from, bool ahead);

// Runs the session until `at`, or until a stop is hit. Returns the stop's text then. If new events
// prove a difference at an earlier one, the session goes back there. Pass the session's `finder`,
// or else each call searches an own core's run from its start.
std::optional<words::Phrase> run_to_stop(session::Session& session, const Stops& stops,
                                         sim::Instant at, HitFinder* finder = nullptr);

}  // namespace step
