// The two ways in which a class acts on the run. Every act is an ordinary command, so the run can
// be rewound, saved and taken home.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "app/addons/room/host/offers.h"
#include "app/addons/room/host/write_ledger.h"
#include "app/presenting/movement.h"
#include "app/simulation/session/session.h"

namespace host {

// In seconds. Without repairs, a class would switch everything off in the first second.
inline constexpr double kGremlinSeconds = 30, kFaultSeconds = 5, kRecoverySeconds = 8;

class Game {
 public:
  // Gremlins get a healed cluster, and two clients that keep writing.
  Game(room::GameKind kind, std::uint64_t id, session::Session& session);

  // Lets time pass, and repairs what is due.
  void pass(session::Session& session, double seconds);
  // Does nothing unless `line` names a move that is possible now.
  void act(session::Session& session, const std::string& line);
  // Repairs all faults of gremlins, and stops their clients.
  void end(session::Session& session);

  room::Game for_phones(const sim::ClusterView& view) const;
  room::GameKind kind() const { return kind_; }
  // For gremlins: the phones have had their time, and the cluster recovers.
  bool time_is_up() const {
    return kind_ == room::GameKind::kGremlins && passed_ >= kGremlinSeconds;
  }
  bool over() const { return time_is_up() && passed_ >= kGremlinSeconds + kRecoverySeconds; }
  std::uint64_t seconds_left() const;
  double ticks_per_second() const;
  const WriteLedger& writes() const { return writes_; }
  std::uint64_t crashes() const { return crashes_; }
  std::uint64_t cuts() const { return cuts_; }
  // "0 committed writes lost"
  std::string loss_words() const;

 private:
  struct Repair {
    double due = 0;
    sim::Command command;
  };
  std::vector<Move> moves(const sim::ClusterView& view) const;
  void repair(session::Session& session, double until);

  room::GameKind kind_;
  std::uint64_t id_;
  std::uint64_t timeout_;  // the election timeout in ticks; time passes in proportion to it
  double passed_ = 0;
  presenting::Flow flow_;
  std::vector<Repair> repairs_;
  bool writing_ = false;
  WriteLedger writes_;
  std::uint64_t crashes_ = 0, cuts_ = 0;
};

}  // namespace host
