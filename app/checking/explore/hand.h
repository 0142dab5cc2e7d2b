// Plays the moves of a search on the simulation's nodes, which have servers, disks and clients.
#pragma once

#include <cstdint>
#include <string>

#include "app/checking/explore/question.h"

namespace explore {

// Returns the scenario header for a run in which nothing happens without a command: no timer fires,
// no write finishes, and no message arrives.
std::string header_of(const Bounds& bounds, const std::string& boot = "");

class Hand {
 public:
  // `session` and `bounds` must outlive this object. `crashes` and `writes` are the numbers of
  // crashes and client writes that the run has already had.
  Hand(session::Session& session, const Bounds& bounds, std::uint64_t crashes = 0,
       std::uint64_t writes = 0);

  // Plays one move. A crashed node restarts at once, and a client's request is delivered at once.
  // Then the writes finish that are durable at once (Bounds). An error says where the
  // simulation behaved differently from the search.
  Status make(const Step& step);
  // Delivers the answers to clients that are still in flight.
  Status answer_clients();
  // Returns the first violation of a property in Bounds::ends that the moves caused, or null.
  const check::Violation* broken() const;
  // All commands so far, as lines of a scenario.
  const std::string& lines() const { return lines_; }

 private:
  Status move(const Step& step);
  Status ask(raft::NodeId leader, sim::Operation operation, std::string value);
  Status change(raft::NodeId member);
  Status deliver(const Step& step);
  Status act(const sim::Command& command);
  void store_at_once();

  session::Session& session_;
  const Bounds& bounds_;
  std::uint64_t crashes_ = 0;
  std::uint64_t writes_ = 0;
  std::uint64_t reads_ = 0;
  std::size_t violations_ = 0;  // violations that the run had before the first move
  std::string lines_;
};

}  // namespace explore
