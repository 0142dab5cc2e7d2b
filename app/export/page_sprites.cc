#include "app/export/page_sprites.h"

#include <algorithm>
#include <cmath>
#include <functional>

#include "app/explaining/explain/run_words.h"
#include "app/presenting/pictures.h"
#include "app/simulation/analysis/reach.h"
#include "app/simulation/fact_words/labels.h"

namespace exporter {
namespace {

using scene::DisplayList;

// A picture of a message that has flown the fraction `share` (0 to 1) of its way. The message's
// shapes are [first, end) of `list`, just before the ring's final pop_clip().
struct Pose {
  double share = 0;
  DisplayList list;
  std::size_t first = 0, end = 0;
};
using Poses = std::function<Pose(double share)>;

bool alike(const Pose& a, const Pose& b) {
  if (a.end - a.first != b.end - b.first) return false;
  for (std::size_t i = 0; i < a.end - a.first; ++i) {
    const scene::Shape &x = a.list.shapes()[a.first + i], &y = b.list.shapes()[b.first + i];
    if (x.kind != y.kind || x.count != y.count || x.closed != y.closed) return false;
    if (x.kind == scene::ShapeKind::kText && a.list.text_of(x) != b.list.text_of(y)) return false;
  }
  return true;
}

std::vector<scene::Point> points_of(const Pose& pose) {
  std::vector<scene::Point> out;
  for (std::size_t i = pose.first; i < pose.end; ++i) {
    const scene::Shape& shape = pose.list.shapes()[i];
    if (shape.kind != scene::ShapeKind::kPath) {
      out.push_back({shape.box.x, shape.box.y});
      continue;
    }
    out.insert(out.end(), pose.list.points(shape), pose.list.points(shape) + shape.count);
  }
  return out;
}

// True if each point of `middle` lies half way between `a` and `b`, to within one unit.
bool straight(const Pose& a, const Pose& middle, const Pose& b) {
  const auto p = points_of(a), m = points_of(middle), q = points_of(b);
  for (std::size_t i = 0; i < m.size(); ++i) {
    if (std::abs((p[i].x + q[i].x) / 2 - m[i].x) > 1 ||
        std::abs((p[i].y + q[i].y) / 2 - m[i].y) > 1)
      return false;
  }
  return true;
}

constexpr double kShortest = 1.0 / 16;

// Splits the way from `a` to `b` into stretches in which all points move in straight lines.
void split(const Poses& poses, const Pose& a, const Pose& b,
           const std::function<void(const Pose&, const Pose&)>& emit) {
  const Pose middle = poses((a.share + b.share) / 2);
  if (alike(a, b) && alike(a, middle) && straight(a, middle, b)) return emit(a, b);
  if (b.share - a.share <= kShortest + 1e-9) return emit(b, b);
  split(poses, a, middle, emit);
  split(poses, middle, b, emit);
}

// Changes whenever the nodes stand elsewhere, as they do on islands.
std::string places_of(const sim::ClusterView& view) {
  std::string key;
  for (const auto& island : analysis::islands_of(view)) key += words::names(island) + "/";
  return key;
}

}  // namespace

void draw_page_ring(const sim::ClusterView& view, const presenting::Marks& marks,
                    const scene::Theme& theme, DisplayList& list) {
  presenting::draw_ring({list, theme}, view, marks, {.box = kPageRing});
}

std::optional<std::size_t> Sprites::sprite_of(const sim::ClusterView& view,
                                              const sim::MessageView& message) {
  std::string key = std::string(message.type) + "|" + words::endpoint_name(message.from) + "|" +
                    words::endpoint_name(message.to) + "|" + std::to_string(message.term.value) +
                    "|" + std::to_string(static_cast<int>(message.fate)) +
                    (message.duplicate ? "d" : "") + (message.message == nullptr ? "c" : "") + "|" +
                    message.text + "|" + places_of(view);
  // A refusal and a snapshot show their details, so each gets its own sprite.
  if (message.refusal || message.snapshot != nullptr) key += "|m" + std::to_string(message.id);
  if (message.message != nullptr) key += "|" + std::to_string(message.message->entries.size());
  if (const sim::NodeView* sender = view.node(message.from.node))
    key += "|" + std::to_string(sender->term.value);
  const auto [known, fresh] = known_.try_emplace(key);
  if (!fresh) return known->second;

  sim::ClusterView lone = view;
  lone.messages.clear();
  const auto build = [&](const scene::Theme& theme, DisplayList& list) {
    draw_page_ring(lone, {}, theme, list);
  };
  DisplayList empty(book_->measure());
  build(*book_->themes().front(), empty);
  lone.messages.push_back(message);
  const std::size_t base = std::max<std::size_t>(1, empty.shapes().size());
  const auto go_to = [&](double share) {
    const double way = static_cast<double>(message.due->millis - message.sent.millis);
    lone.position.at.millis = message.sent.millis + static_cast<std::uint64_t>(way * share);
  };
  const Poses poses = [&](double share) {
    go_to(share);
    Pose pose{share, DisplayList(book_->measure()), base - 1, base - 1};
    build(*book_->themes().front(), pose.list);
    pose.end = std::max(pose.first, pose.list.shapes().size() - 1);
    return pose;
  };
  const Pose begin = poses(0), end = poses(1);
  if (begin.first == begin.end && end.first == end.end) return std::nullopt;
  json::List stretches;
  const auto ids_of = [&](const Pose& pose) {
    go_to(pose.share);
    Ids ids;
    book_->append_ids(pose.list, pose.first, pose.end, build, ids);
    return ids;
  };
  const auto emit = [&](const Pose& a, const Pose& b) {
    stretches.add(json::List{std::lround(b.share * 1000), ids_of(a), ids_of(b)});
  };
  // A message with no flight time does not move.
  if (message.due->millis <= message.sent.millis) {
    emit(end, end);
  } else {
    split(poses, begin, end, emit);
  }
  known->second = sprites_.number(stretches);
  return known->second;
}

std::optional<std::size_t> Sprites::sprite_of(const sim::ClusterView& view,
                                              const scene::LostMessage& lost) {
  sim::ClusterView lone = view;
  lone.messages.clear();
  presenting::Marks marks;
  const auto build = [&](const scene::Theme& theme, DisplayList& list) {
    draw_page_ring(lone, marks, theme, list);
  };
  DisplayList empty(book_->measure()), list(book_->measure());
  build(*book_->themes().front(), empty);
  marks.lost = {lost};
  build(*book_->themes().front(), list);
  if (list.shapes().size() <= empty.shapes().size()) return std::nullopt;
  Ids ids;
  book_->append_ids(list, empty.shapes().size() - 1, list.shapes().size() - 1, build, ids);
  return sprites_.number(json::List().add(json::List{1000, ids, ids}));
}

void Sprites::add(std::size_t moment, session::Session& session) {
  const sim::ClusterView& view = session.view();
  std::map<std::uint64_t, Flying> still;
  const std::string places = places_of(view);
  for (const sim::MessageView& message : view.messages) {
    if (!message.due) continue;
    const auto before = flying_.find(message.id);
    if (before != flying_.end() && before->second.due == *message.due &&
        before->second.places == places) {
      still.insert(flying_.extract(before));
      continue;
    }
    Flying flying{std::nullopt, *message.due, places};
    if (const auto sprite = sprite_of(view, message)) {
      flying.object = objects_.size();
      objects_.push_back(
          {*sprite, moment, std::nullopt, view.position.at, message.sent, *message.due});
    }
    still.emplace(message.id, flying);
  }
  // End the sprites of messages that have arrived, are held, or have a new arrival time.
  for (const auto& [id, flying] : flying_) {
    if (flying.object) objects_[*flying.object].end = moment;
  }
  flying_ = std::move(still);

  const sim::Instant now = view.position.at;
  for (const scene::LostMessage& lost : explain::lost_messages(session.facts(), now)) {
    if (!lost_.insert(lost.id).second) continue;
    if (const auto sprite = sprite_of(view, lost))
      objects_.push_back(
          {*sprite, moment, std::nullopt, now, {now.millis + 1000}, {now.millis + 1000}});
  }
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
