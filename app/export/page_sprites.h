// Encodes the messages of a page that fly as dots as sprites. A sprite is a list of shapes that
// the page's script moves from a start position to an end position.
#pragma once

#include <map>
#include <optional>
#include <tuple>
#include <vector>

#include "app/export/page_shapes.h"
#include "app/pictures/desk_picture/desk_ring.h"
#include "app/simulation/cluster/view.h"

namespace exporter {

// Small enough to be read on a phone. A wider page shows it larger, beside the logs.
inline constexpr scene::Box kPageRing{0, 0, 420, 380};

class Sprites {
 public:
  explicit Sprites(ShapeBook& book) : book_(&book) {}

  // Call this for each moment in order, with its view and its ring.
  void add(std::size_t moment, const sim::ClusterView& view, const picture::DrawnRing& ring);
  // Adds the fields sprites and objects. An object is one appearance of a sprite. It has a
  // first moment, a number of moments (-1: until the end), and the times between which it moves.
  void add_to(json::Object& page) const;

 private:
  struct Object {
    std::size_t sprite = 0, first = 0;
    std::optional<std::size_t> end;
    sim::Instant begun;  // the time of the moment `first`
    sim::Instant from, to;
  };
  struct Flying {
    std::size_t object = 0;  // an index into objects_
    sim::Instant due;
  };
  std::size_t sprite_of(const picture::Message& dot, scene::Point from, scene::Point to);

  ShapeBook* book_;
  std::map<std::tuple<raft::Term, float, float, float, float>, std::size_t> known_;
  Dictionary sprites_;
  std::vector<Object> objects_;
  std::map<std::uint64_t, Flying> flying_;
};

}  // namespace exporter
