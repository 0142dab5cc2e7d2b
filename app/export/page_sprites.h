// Encodes the flying and the lost messages of a page as sprites. A sprite is a list of shapes that
// the page's script moves from a start position to an end position.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "app/export/page_shapes.h"
#include "app/presenting/marks.h"
#include "app/simulation/session/session.h"

namespace exporter {

// Small enough to be read on a phone. A wider page shows it larger, beside the logs.
inline constexpr scene::Box kPageRing{0, 0, 420, 380};
// Draws the ring at the size of the page, without a label for the newest message.
void draw_page_ring(const sim::ClusterView& view, const presenting::Marks& marks,
                    const scene::Theme& theme, scene::DisplayList& list);

class Sprites {
 public:
  explicit Sprites(ShapeBook& book) : book_(&book) {}

  // Call this for each moment in order, with the session at that moment.
  void add(std::size_t moment, session::Session& session);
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
    std::optional<std::size_t> object;  // an index into objects_; nullopt: the message is not drawn
    sim::Instant due;
    std::string places;
  };
  std::optional<std::size_t> sprite_of(const sim::ClusterView& view,
                                       const sim::MessageView& message);
  std::optional<std::size_t> sprite_of(const sim::ClusterView& view,
                                       const scene::LostMessage& lost);

  ShapeBook* book_;
  std::map<std::string, std::optional<std::size_t>> known_;
  Dictionary sprites_;
  std::vector<Object> objects_;
  std::map<std::uint64_t, Flying> flying_;
  std::set<std::uint64_t> lost_;
};

}  // namespace exporter
