// Makes the moves of a search on whole nodes, with servers, disks and clients.
#pragma once

#include <cstdint>
#include <string>

#include "app/checking/explore/question.h"

namespace explore {

// The header of a run in which nothing happens by itself: no timer fires, no disk stores anything,
// no message arrives.
std::string header_of(const Bounds& bounds);

class Hand {
 public:
  // Both must outlive it. `crashes`, `writes`: that there were so far.
  Hand(session::Session& session, const Bounds& bounds, std::uint64_t crashes = 0,
       std::uint64_t writes = 0);

  // A move and what goes with it: who has crashed starts again, what a client asks arrives, and
  // what a disk is sure to store it stores at once. Errors: a sentence that says where whole nodes
  // went another way.
  Status make(const Step& step);
  // Whoever has written or read has its answer by now, or never will.
  Status answer_clients();
  // The first violation since it began that ends a search; null: there is none.
  const check::Violation* broken() const;
  // All that it did, as lines of a scenario.
  const std::string& lines() const { return lines_; }

 private:
  Status move(const Step& step);
  Status write(raft::NodeId leader);
  Status read(raft::NodeId leader);
  Status ask(const sim::Request& request);
  Status change(raft::NodeId member);
  Status deliver(const Step& step);
  Status act(const sim::Command& command);
  void store_all();
  bool settled() const { return bounds_.sure_disks || crashes_ == bounds_.crashes; }

  session::Session& session_;
  const Bounds& bounds_;
  std::uint64_t crashes_ = 0;
  std::uint64_t writes_ = 0;
  std::size_t violations_ = 0;  // before its first move
  std::string lines_;
};

}  // namespace explore
