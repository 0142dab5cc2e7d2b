#include "app/export/page_sprites.h"

#include <algorithm>
#include <utility>

#include "app/pictures/signs/tokens.h"
#include "app/simulation/analysis/messages.h"

namespace exporter {

std::size_t Sprites::sprite_of(const picture::Message& dot, scene::Point from, scene::Point to) {
  const auto [known, fresh] = known_.try_emplace({dot.term, from.x, from.y, to.x, to.y});
  if (!fresh) return known->second;
  const auto ids_at = [&](scene::Point at) {
    return book_->ids([&](const scene::Theme& theme, scene::DisplayList& list) {
      const picture::Brush brush({list, theme}, at, picture::DeskRoom(kPageRing).scale);
      const picture::Message plain{.term = dot.term};
      picture::draw_dot(brush, {}, plain, picture::dot_size(plain));
    });
  };
  known->second = sprites_.number(json::List().add(json::List{1000, ids_at(from), ids_at(to)}));
  return known->second;
}

void Sprites::add(std::size_t moment, const sim::ClusterView& view,
                  const picture::DrawnRing& ring) {
  std::map<std::uint64_t, Flying> still;
  for (const picture::Message& dot : ring.content.messages) {
    const auto message = std::find_if(view.messages.begin(), view.messages.end(),
                                      [&dot](const auto& one) { return one.id == dot.id; });
    const scene::Target link{.kind = scene::Target::Kind::kLink, .from = dot.from, .to = dot.to};
    const auto lane = std::find_if(ring.hits.begin(), ring.hits.end(),
                                   [&link](const auto& one) { return one.target == link; });
    if (dot.kind != picture::MessageKind::kDot || message == view.messages.end() || !message->due ||
        lane == ring.hits.end())
      continue;
    const analysis::Course course = analysis::course_of(view, *message);
    const bool gets_lost =
        course == analysis::Course::kLostOnWay || course == analysis::Course::kLostAtCut;
    const std::size_t sprite =
        sprite_of(dot, lane->a, picture::between(lane->a, lane->b, gets_lost ? 0.5F : 1));
    const auto before = flying_.find(dot.id);
    if (before != flying_.end() && before->second.due == *message->due &&
        objects_[before->second.object].sprite == sprite) {
      still.insert(flying_.extract(before));
      continue;
    }
    still.emplace(dot.id, Flying{objects_.size(), *message->due});
    objects_.push_back(
        {sprite, moment, std::nullopt, view.position.at, message->sent, *message->due});
  }
  // End the sprites of messages that have arrived, are held, or fly another way now.
  for (const auto& [id, flying] : flying_) objects_[flying.object].end = moment;
  flying_ = std::move(still);
}

void Sprites::add_to(json::Object& page) const {
  // Write one array for each field, mostly of differences. Compressed, that takes less than half
  // the space of one array for each object.
  json::List sprites, firsts, lengths, ages, lasts;
  std::size_t before = 0;
  for (const Object& object : objects_) {
    const auto signed_of = [](std::uint64_t value) { return static_cast<std::int64_t>(value); };
    sprites.add(object.sprite);
    firsts.add(object.first - before);
    lengths.add(object.end ? signed_of(*object.end - object.first) : -1);
    ages.add(signed_of(object.begun.millis) - signed_of(object.from.millis));
    lasts.add(signed_of(object.to.millis - object.from.millis));
    before = object.first;
  }
  page.add_line("sprites", sprites_.list());
  page.add("objects", json::Object{{"sprites", sprites},
                                   {"firsts", firsts},
                                   {"lengths", lengths},
                                   {"ages", ages},
                                   {"lasts", lasts}});
}

}  // namespace exporter
