// Watches one run for points, an event at a time. It shows each fact to the finders (finders.h). A
// finder adds a point at once, or follows the run until the point is certain. No point is ever
// taken back, so a replay can stop as soon as it has the one that it looks for.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <list>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "app/teaching/story/points/run_memory.h"

namespace story::points {

// How likely it is that the teacher has played the run for a point. The likeliest comes first.
enum class Intention : std::uint8_t {
  kStaged,   // the teacher's faults or commands have brought it about
  kRoutine,  // many runs have it on their way to another point
  kAside,    // chance has brought it about, or it is a side effect
  kSlip,     // it comes from a fault that was undone at once
};

// A point, with what order.h needs to place it.
struct Sighting {
  Point point{};
  Intention intention = Intention::kStaged;
  std::vector<const Absence*> faults{};  // those that it rests on
  bool follows_a_write = false;          // the teacher has written before, which it does not need

  Sighting& rests_on(const Absence& absence);
  // Does nothing for null.
  Sighting& is_about(const LoggedWrite* write);
  // Returns the beginning of the point, or of an earlier fault.
  sim::Position since() const;
};

class Watch {
 public:
  // Returns true once it has seen enough.
  using FollowUp = std::function<bool()>;

  Watch() = default;
  Watch(const Watch&) = delete;
  Watch& operator=(const Watch&) = delete;

  void on_fact(const sim::Fact& fact) { facts_.push_back(fact); }
  // Call look() at the boot and after each event, and finish() at the end of the run.
  void look(session::Session& session);
  void finish();
  const std::deque<Sighting>& sightings() const { return sightings_; }
  // The points that the last look() or finish() has added or extended.
  const std::vector<const Point*>& news() const { return news_; }

  // The rest is for finders. They are called for each fact that changes something. After a command,
  // and once in a tick, they are also called with an empty note.
  const sim::Fact& fact() const { return *fact_; }
  const RunMemory& memory() const { return memory_; }
  // These show the state after the fact's whole event.
  session::Session& session() const { return *session_; }
  const sim::ClusterView& view() const { return session_->view(); }
  const sim::NodeView& node(NodeId id) const { return *view().node(id); }
  const sim::RequestView& request(std::uint64_t id) const {
    return *session_->cluster().request(id);
  }
  sim::Position now() const { return session_->position(); }
  bool is_over() const { return over_; }

  bool becomes(raft::Role role) const {
    return fact_->kind == sim::FactKind::kRole && fact_->role == role;
  }
  // True if the fact's node becomes the newest leader, and still leads after the event.
  bool wins() const;
  // Returns the user's request that the fact ends, or null.
  const sim::RequestView* answered() const;
  // The nodes whose absence has just ended.
  const std::vector<NodeId>& returned() const { return returned_; }
  // True only the first time that it is called with these values.
  bool is_first(PointKind kind, std::uint64_t occasion, NodeId at = {});

  // Adds a point that is seen now. The result stays valid.
  Sighting& add(Point point, Intention intention = Intention::kStaged);
  void add_sequel(Sighting& sighting, Sequel::Kind kind, std::string value = {});
  // Calls `follow_up` like a finder, from the current fact on.
  void follow(FollowUp follow_up);
  // Calls `follow_up` after each event. That is for a change that no fact reports.
  void follow_closely(FollowUp follow_up) { close_follow_ups_.push_back(std::move(follow_up)); }
  // Calls `finder` like a finder until the run ends. It may keep a state of its own.
  void keep(std::function<void()> finder) { finders_.push_back(std::move(finder)); }

 private:
  void show(const sim::Fact& fact);
  void show_empty_note();

  session::Session* session_ = nullptr;
  std::vector<sim::Fact> facts_;  // of the current event
  sim::Fact empty_note_;
  const sim::Fact* fact_ = &empty_note_;
  RunMemory memory_;
  std::vector<NodeId> returned_;
  sim::Instant next_pulse_;
  bool over_ = false;
  std::vector<std::function<void()>> finders_;
  std::function<bool()> failures_;
  std::size_t violations_ = 0;
  bool is_sound_ = true;
  std::list<FollowUp> follow_ups_, close_follow_ups_;
  std::set<std::tuple<PointKind, std::uint64_t, NodeId>> occasions_;
  std::deque<Sighting> sightings_;
  std::vector<const Point*> news_;
};

}  // namespace story::points
