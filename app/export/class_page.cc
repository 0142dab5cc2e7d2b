#include "app/export/class_page.h"

#include <algorithm>
#include <cmath>
#include <memory>
#include <vector>

#include "app/export/page_data.h"
#include "app/export/page_shapes.h"
#include "app/export/page_story.h"
#include "app/export/shots.h"
#include "app/export/slides.h"
#include "app/pictures/class_picture/description.h"
#include "app/pictures/class_picture/exhibit.h"
#include "app/presenting/for_class/deck.h"
#include "app/support/words/tr.h"

namespace exporter {
namespace {

using picture::Content;

constexpr std::uint64_t kSampleMillis = 125;
// A shape may be this far from its true place while it moves.
constexpr float kMostOff = 12;

// A phone's rows have no room for messages, so a ring of this height stands above them.
constexpr float kPhoneRing = 250;

bool needs_phone_ring(const picture::Needs& needs) {
  return needs.form == picture::Form::kRows && needs.nodes.size() <= picture::kMostOnRing &&
         !needs.messages.empty();
}

// One for wide windows, and one for phones. The words stand beside the picture, as HTML.
std::vector<picture::Frame> page_frames(const presenting::ClassScene& moments) {
  std::size_t nodes = 0;
  for (std::size_t press = 0; press < moments.size(); ++press)
    nodes = std::max(nodes, moments.needs(press).nodes.size());
  const auto rows = static_cast<float>(nodes);
  std::vector<picture::Frame> frames = {
      {{0, 0, 1060, std::clamp(60 + 48 * rows, 370.0F, 480.0F)}, 0.8F, false, 18},
      picture::inset_frame({0, 0, 374, std::clamp(90 + 42 * rows, 280.0F, 380.0F)})};
  constexpr float kAroundExhibit = 16, kHighest = 480;
  for (std::size_t press = 0; press < moments.size(); ++press) {
    if (!moments.content(press).exhibit) continue;
    for (picture::Frame& frame : frames) {
      const float least = picture::least_exhibit_height(moments.content(press), frame.narrow);
      frame.box.h =
          std::clamp(std::ceil((least + kAroundExhibit) * frame.scale), frame.box.h, kHighest);
    }
  }
  for (std::size_t press = 0; press < moments.size(); ++press) {
    if (!needs_phone_ring(moments.needs(press))) continue;
    frames.back().box.h = kPhoneRing + 60 + 42 * rows;
    break;
  }
  return frames;
}

// True if the pictures differ only in where their shapes are, and how large.
bool has_same_parts(const scene::DisplayList& one, const scene::DisplayList& other) {
  return std::equal(
      one.shapes().begin(), one.shapes().end(), other.shapes().begin(), other.shapes().end(),
      [&](const scene::Shape& a, const scene::Shape& b) {
        return a.kind == b.kind && a.count == b.count && a.closed == b.closed &&
               a.paint == b.paint && a.style == b.style &&
               (a.kind != scene::ShapeKind::kImage || one.image_of(a) == other.image_of(b)) &&
               (a.kind != scene::ShapeKind::kText || one.text_of(a) == other.text_of(b));
      });
}

std::vector<float> places_in(const scene::DisplayList& list) {
  std::vector<float> places;
  for (const scene::Shape& shape : list.shapes()) {
    places.insert(places.end(), {shape.box.x, shape.box.y, shape.box.w, shape.box.h});
    for (std::uint32_t i = 0; shape.kind == scene::ShapeKind::kPath && i < shape.count; ++i)
      places.insert(places.end(), {list.points(shape)[i].x, list.points(shape)[i].y});
  }
  return places;
}

// Films one scene in one frame.
class Reel {
 public:
  Reel(ShapeBook& book, const picture::Frame& frame, const picture::Needs& needs)
      : book_(book), frame_(frame), needs_(needs) {}

  // Takes the next picture, `millis` after the last one. `glide` is moved on.
  void take(const Content& content, picture::Glide& glide, std::uint64_t millis) {
    glide.pass(static_cast<double>(millis) / 1000);
    Sample sample{content, glide, scene::DisplayList(book_.measure())};
    draw({sample.list, *book_.themes().front()}, content, glide);
    sample.places = places_in(sample.list);
    sample.millis = samples_.empty() ? 0 : samples_.back().millis + millis;
    samples_.push_back(std::move(sample));
  }

  // Each key is its time in milliseconds, 1 if its shapes move on to the next key, and the shapes.
  // The scene ends at the last key, so a still end takes time only with `keeps_still_end`.
  json::List keys(bool keeps_still_end) const {
    json::List out;
    for (std::size_t at = 0; at < samples_.size();) {
      std::size_t end = at;
      while (end + 1 < samples_.size() && moves_evenly(at, end + 1)) ++end;
      const bool moves = samples_[end].places != samples_[at].places;
      json::List key{samples_[at].millis, moves ? 1 : 0};
      for (const std::size_t id : ids_of(samples_[at])) key.add(id);
      out.add(key);
      const bool goes_on = end + 1 < samples_.size() ? moves_evenly(end, end + 1) : keeps_still_end;
      at = moves || (goes_on && end > at) ? end : end + 1;
    }
    return out;
  }

 private:
  struct Sample {
    Content content;
    picture::Glide glide;     // as it was before the picture
    scene::DisplayList list;  // in the first theme
    std::vector<float> places{};
    std::uint64_t millis = 0;
  };

  void draw(const scene::Pen& pen, const Content& content, picture::Glide& glide) const {
    picture::Frame rows = frame_;
    if (frame_.narrow && needs_phone_ring(needs_) && !content.exhibit) {
      picture::Frame ring = frame_;
      ring.box.h = rows.box.y = kPhoneRing;
      rows.box.h -= kPhoneRing;
      Content flying = content;
      flying.clients.clear();
      flying.counts.clear();
      flying.warning = flying.changes = {};
      picture::draw(
          pen, ring,
          {flying, picture::needs_of(flying, picture::Form::kRing), {}, {}, nullptr, false});
    }
    picture::draw(pen, rows, {content, needs_, {}, {}, &glide, false});
  }

  Ids ids_of(const Sample& sample) const {
    return book_.ids([&](const scene::Theme& theme, scene::DisplayList& list) {
      picture::Glide glide = sample.glide;
      draw({list, theme}, sample.content, glide);
    });
  }

  // True if the page can make the pictures between these two by itself.
  bool moves_evenly(std::size_t first, std::size_t last) const {
    if (!has_same_parts(samples_[first].list, samples_[last].list)) return false;
    const std::vector<float>&from = samples_[first].places, &to = samples_[last].places;
    for (std::size_t at = first + 1; at < last; ++at) {
      const float share = static_cast<float>(samples_[at].millis - samples_[first].millis) /
                          static_cast<float>(samples_[last].millis - samples_[first].millis);
      for (std::size_t i = 0; i < from.size(); ++i) {
        const float moved = from[i] + (to[i] - from[i]) * share;
        if (std::abs(moved - samples_[at].places[i]) > kMostOff) return false;
      }
    }
    return true;
  }

  ShapeBook& book_;
  picture::Frame frame_;
  const picture::Needs& needs_;
  std::vector<Sample> samples_;
};

// The moments of the run that the page shows on its way to a scene.
struct SampledWay {
  std::vector<sim::Position> positions{};
  std::uint64_t millis_apart = kSampleMillis;
};

SampledWay evenly_sampled(const story::Span& span, Options options) {
  // A long way gets fewer pictures a second, so that the page stays small.
  constexpr std::uint64_t kMostSeconds = 60;
  std::uint64_t shown = (span.to.at - span.from.at).millis;
  for (const story::Span& trim : options.story->trimmed) {
    const sim::Instant from = std::max(trim.from.at, span.from.at);
    const sim::Instant to = std::min(trim.to.at, span.to.at);
    if (from < to) shown -= std::min(shown, (to - from).millis);
  }
  const std::uint64_t stride = 1 + shown / options.millis_per_second / kMostSeconds;
  options.fps = 1000 / kSampleMillis;
  options.millis_per_second *= stride;
  return {even_way(span, options), stride * kSampleMillis};
}

Result<SampledWay> sampled_way_to(session::Session& session, const Options& options,
                                  std::size_t press) {
  if (options.even_speed) return evenly_sampled(span_to(*options.story, press), options);
  RAFT_TRY_ASSIGN(const explain::Pace pace, pace_to(session, *options.story, press));
  SampledWay way;
  for (std::uint64_t millis = 0; static_cast<double>(millis) < 1000 * pace.seconds();
       millis += kSampleMillis)
    way.positions.push_back(pace.at(static_cast<double>(millis) / 1000));
  return way;
}

// Returns what the picture shows at each moment of the way, and then in the scene itself.
Result<std::vector<Content>> contents_to(session::Session& session, const presenting::Deck& deck,
                                         std::size_t press, const SampledWay& way) {
  // An arc has other points at each length, so a timer moves in steps.
  constexpr float kTimerSteps = 8;
  presenting::Stage stage;
  std::vector<Content> contents;
  const story::Span span = span_to(deck.outline(), press);
  for (const sim::Position& at : way.positions) {
    RAFT_TRY(play_to(session, span, at));
    contents.push_back(deck.scene().on_the_way(press, session, stage));
    for (picture::Node& node : contents.back().nodes)
      node.timer = std::floor(node.timer * kTimerSteps) / kTimerSteps;
  }
  // The next way then begins here, and needs no replay of what came before.
  RAFT_TRY(play_to(session, span, span.to));
  contents.push_back(deck.scene().content(press));
  return contents;
}

}  // namespace

Result<std::string> class_page_data(session::Session& session, Options options,
                                    const scene::TextMeasure& measure,
                                    const session::Progress& progress) {
  RAFT_TRY_ASSIGN(const presenting::Deck deck, presenting::Deck::of(options.story, session));
  options.story = std::make_shared<const story::Outline>(deck.outline());
  const presenting::ClassScene& moments = deck.scene();
  const std::vector<picture::Frame> frames = page_frames(moments);
  std::vector<picture::Glide> glides(frames.size());
  ShapeBook book(measure, page_themes(options.theme));
  json::List reels, described, sizes;
  // All ways are planned first, so that the run goes back only once.
  std::vector<SampledWay> ways(deck.size());
  for (std::size_t press = 0; press < deck.size(); ++press) {
    if (progress && !progress(0)) return Error{Code::kUnavailable, "cancelled"};
    RAFT_TRY_ASSIGN(ways[press], sampled_way_to(session, options, press));
  }
  for (std::size_t press = 0; press < deck.size(); ++press) {
    if (progress && !progress(press * 1000 / deck.size()))
      return Error{Code::kUnavailable, "cancelled"};
    const SampledWay& way = ways[press];
    RAFT_TRY_ASSIGN(const std::vector<Content> contents, contents_to(session, deck, press, way));
    json::List by_frame;
    for (std::size_t i = 0; i < frames.size(); ++i) {
      Reel reel(book, frames[i], moments.needs(press));
      for (const Content& content : contents) reel.take(content, glides[i], way.millis_apart);
      while (glides[i].moving()) reel.take(contents.back(), glides[i], kSampleMillis);
      by_frame.add(reel.keys(options.even_speed));
    }
    reels.add_line(by_frame);
    described.add(json::list_of(picture::description_of(contents.back(), moments.needs(press).form),
                                page_string));
  }
  for (const picture::Frame& frame : frames)
    sizes.add(json::List{std::lround(frame.box.w), std::lround(frame.box.h)});
  // How many milliseconds of a reel the page plays in a second. An even speed is in the reel
  // itself.
  const std::uint64_t speed = options.even_speed ? 1000 : options.millis_per_second;
  json::Object out{{"version", 1},
                   {"title", page_string(page_title(session.recording(), options))},
                   {"language", words::language() == words::Language::kChinese ? "zh" : "en"},
                   {"fixed", options.theme != nullptr},
                   {"speed", speed},
                   {"sizes", sizes}};
  out.add_line("themes", colors_json(book.themes()));
  out.add_line("story", story_json(outline_as_shown(options)));
  out.add_line("described", described).add_line("reels", reels);
  book.add_to(out);
  return out.text();
}

}  // namespace exporter
