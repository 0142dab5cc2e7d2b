// Makes the class picture move smoothly from frame to frame. It follows the screen's clock, not the
// run's. Once nothing moves, the picture is exactly the one that is drawn without it.
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "app/pictures/signs/content.h"

namespace picture {

class Glide {
 public:
  enum class What : std::uint8_t {
    kNodeX,
    kNodeY,
    kRows,
    kLogsX,
    kNodeSize,
    // These are quicker.
    kColumnEnd,
    kEntry,
    kRowPlace,
    kGrowth  // this one is slow
  };

  // Call before each picture, with the seconds since the last one.
  void pass(double seconds);
  // The next picture stands at once: after a jump, or if the user wants reduced motion.
  void jump();
  bool moving() const { return moving_; }

  // Returns where a value is on its way to `goal`. `of` tells the values of one kind apart.
  float follow(What what, std::uint64_t of, float goal);
  // Puts a value at its goal at once, because it would cover something on its way.
  void settle(What what, std::uint64_t of, float goal);
  // Returns how far a row has faded in at this place among the rows, from 0 to 1.
  float appear(NodeId node, std::size_t place);
  // Returns how far a new entry has dropped into its cell, from 0 to 1.
  float drop(NodeId node, std::uint64_t index, Term term);
  // Returns how far a shape has grown since it has appeared, from 0 to 1.
  float grow(std::uint64_t of);
  // Lets each message travel to its place. A script needs this, because it sends messages while no
  // time passes. A delivered message is gone at once, because its receiver shows its effect.
  std::vector<Message> travel(const std::vector<Message>& messages);

 private:
  struct Value {
    float from = 0, to = 0;
    double since = 0;
    std::uint64_t frame = 0;  // the last one that used it
  };
  float follow(What what, std::uint64_t of, float goal, float start);

  std::map<std::pair<What, std::uint64_t>, Value> values_;
  std::vector<Message> messages_;
  double now_ = 0, passed_ = 0;
  std::uint64_t frame_ = 0;
  bool fresh_ = true, drawn_ = false, moving_ = false;
};

// `glide` may be null.
inline float glided(Glide* glide, Glide::What what, std::uint64_t of, float goal) {
  return glide == nullptr ? goal : glide->follow(what, of, goal);
}

}  // namespace picture
