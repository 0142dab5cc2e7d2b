// Plays one script, an event at a time, until it is clear whether it has an outcome.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string_view>
#include <tuple>
#include <vector>

#include <functional>
#include "app/checking/experiment/outcome.h"
#include "app/checking/experiment/script.h"
#include "app/simulation/cluster/other_seed.h"
#include "app/simulation/session/session.h"

namespace experiment {

// Nodes whose election timers fire first, until a node has won, or until they are all candidates.
struct Favourite {
  std::vector<sim::NodeId> nodes{};
  bool until_won = true;
  bool operator==(const Favourite&) const = default;
};
using Favourites = std::vector<Favourite>;

struct ReplayOptions {
  // A command that has become impossible is left out. Otherwise the replay lacks the outcome.
  bool skips_impossible = false;
  // From `reseed_at` on, chance draws from this seed. Such a replay cannot be saved.
  std::optional<std::uint64_t> seed{};
  sim::Instant reseed_at{};
  Favourites favourites{};  // they take turns. REQUIRES: `seed` is set
};

class Replay : private session::Listener {
 public:
  // `outcome` must outlive the replay. Errors: those of Session::start().
  static Result<std::unique_ptr<Replay>> start(Script script, Outcome& outcome,
                                               const ReplayOptions& options = {});
  Replay(const Replay&) = delete;
  Replay& operator=(const Replay&) = delete;

  // Runs at most one event. Once the result is decided, it only returns that.
  Seen advance();
  // Plays for as long as `more`, if given, allows. Returns true once the result is decided.
  bool go_on(const std::function<bool()>& more);
  // Plays to the result. Returns true if the replay has the outcome.
  bool finish();

  bool is_original() const { return script_.original; }
  bool has_other_seed() const { return options_.seed.has_value(); }
  std::size_t steps_left() const { return script_.steps.size() - next_; }
  session::Session& session() { return session_; }
  // Returns the script that repeats this replay so far. Its commands name a message by kind and
  // link.
  Script played() const;
  // Returns the step that has sent the request. Null for a request of the workload.
  const Step* step_of(std::uint64_t request) const;

 private:
  Replay(Script script, Outcome& outcome, const ReplayOptions& options, session::Session booted);

  void on_fact(const sim::Fact& fact) override;
  void on_begin(const scenario::Statement&, const sim::Position&) override {}
  void on_done(const scenario::Statement&, const sim::Position&, bool) override {}

  Seen next_move();
  When now() const;
  bool has_event_before(const When& when) const;
  Seen run_event();
  void reseed_if_due(sim::Instant at);
  void follow_favourites(const sim::Fact& role);
  void follow_client(Step& step) const;
  bool would_miss_message(Step& step);
  void name_message(Step& step);
  bool give(Step step);

  Script script_;
  Outcome& outcome_;
  ReplayOptions options_;
  session::Session session_;
  std::optional<sim::OtherSeed> other_seed_;
  bool favourite_is_new_ = true;
  Seen seen_ = Seen::kNotYet;
  std::size_t next_ = 0;  // in script_.steps
  Steps done_;
  When last_event_;
  std::map<std::uint64_t, std::size_t> requests_;  // by id: the place in done_
  bool picks_messages_ = false;
  // When a message of each kind and link was last received or lost.
  std::map<std::tuple<std::string_view, sim::Endpoint, sim::Endpoint>, sim::Instant> arrivals_;
};

}  // namespace experiment
