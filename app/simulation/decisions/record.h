// The record of one branch of a run. It keeps the decisions in segments, within a budget of memory.
// Of a segment that it has dropped, it still knows which values were touched. A Reader skips
// segments by that, and gets the others back by a replay.
#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <vector>

#include "app/simulation/decisions/decision.h"

namespace decisions {

inline constexpr std::uint64_t kSegmentEvents = 8192;
inline constexpr std::uint64_t kRecordBudget = std::uint64_t{32} << 20U;

// What a search needs a segment to have. The parts that are set must all be there.
struct Needs {
  Kinds written{}, blocked{};  // any one of both sets is enough
  std::uint64_t owner = 0;     // of those values; 0: anyone
  std::uint64_t index = 0, request = 0, message = 0, fact = 0;
  Rank rank = Rank::kNone;
};

// Copies share their segments.
class Record {
 public:
  // Takes the decisions of one event. After a gap, a Reader has to replay the rest of that segment.
  void add(std::uint64_t event, const Segment& of_event);
  // Returns a copy that ends with this event.
  Record up_to(std::uint64_t event) const;

  void set_budget(std::uint64_t bytes);
  std::uint64_t bytes() const { return bytes_; }  // an estimate

 private:
  friend class Reader;

  class Summary {
   public:
    void add(const Segment& segment);
    bool may_have(const Needs& needs) const;

   private:
    // By node. The first is for all owners together.
    std::array<Kinds, sim::kMaxNodes + 1> written_{}, blocked_{};
    Span indexes_, requests_, messages_, facts_;
    Rank rank_ = Rank::kNone;
  };
  struct Part {
    std::shared_ptr<Segment> segment;  // null once it is dropped
    Summary summary;
    std::uint64_t events = 0;  // how many events from the segment's start on it covers
    std::uint64_t bytes = 0;
  };

  void put(std::size_t number, std::shared_ptr<Segment> segment, std::uint64_t events);
  // Drops the segments furthest from this one until the rest fits.
  void fit_around(std::size_t number);

  std::vector<Part> parts_;
  std::uint64_t bytes_ = 0;
  std::uint64_t budget_ = kRecordBudget;
};

// Searches a record. The pointers that it returns are valid for as long as it lives.
class Reader {
 public:
  using Fits = std::function<bool(const Decision&)>;
  // Returns the decisions of these events. It may return none if the run cannot be played again.
  using Replay = std::function<Segment(Span events)>;
  // `end` is the last event of the branch.
  Reader(Record& record, std::uint64_t end, Replay replay);

  std::uint64_t end() const { return visible_; }
  // Hides the decisions after this event from each(), and from those who ask end().
  void end_at(std::uint64_t event) { visible_ = std::min(event, end_); }
  // Returns the latest decision before `before` and from the event `since` on that fits, or null.
  const Decision* latest(Id before, const Needs& needs, const Fits& fits, std::uint64_t since = 0);
  // Returns the first decision from `from` on and before `before` that fits, or null.
  const Decision* first(Id from, Id before, const Needs& needs, const Fits& fits);
  // Visits the decisions of these events in order. It keeps no segment, so a decision is valid
  // only during the call.
  void each(Span events, const Needs& needs, const std::function<void(const Decision&)>& visit);
  const Decision* at(Id id);
  // Returns the decision that a fact belongs to, or null. The fact is older than `before`.
  const Decision* of_fact(std::uint64_t fact, Id before);
  // Returns the decision that has sent the message before `before`, or null.
  const Decision* sender_of(std::uint64_t message, Id before);

  // From now on, searches pass over dropped segments once they have replayed so many.
  void limit_replays(std::size_t most) { replays_left_ = most; }
  // True if a search has passed over a segment that might have had what it looked for.
  bool has_skipped() const { return has_skipped_; }

 private:
  // Returns null if the segment cannot have what is needed.
  std::shared_ptr<const Segment> fetch(std::size_t number, const Needs& needs);
  const Segment* keep(std::size_t number, const Needs& needs);
  std::size_t last_segment(Id before) const;

  Record* record_;
  std::uint64_t end_, visible_;
  Replay replay_;
  std::map<std::size_t, std::shared_ptr<const Segment>> kept_;
  std::size_t replays_left_ = SIZE_MAX;
  bool has_skipped_ = false;
};

}  // namespace decisions
