#include "app/pictures/signs/tokens.h"

#include <algorithm>
#include <cmath>
#include <optional>
#include <tuple>

#include "app/pictures/scene/parts.h"
#include "app/pictures/signs/signs.h"
#include "app/support/words/tr.h"

namespace picture {
namespace {

using words::tr;
using enum MessageKind;

constexpr float kDotSize = 22, kQuietDot = 12, kWayWidth = 4, kArrow = 14, kPauseBars = 34;

bool is_approval(MessageKind kind) { return kind == kYes || kind == kHas || kind == kAnswers; }
bool is_refusal(MessageKind kind) { return kind == kNo || kind == kDoesNotFit || kind == kRefuses; }

// A client's traffic has no term, and so no term's colour.
Color edge_of(const Palette& c, const Message& message) {
  return message.client != 0 ? c.ink : c.of(message.term).edge;
}

// Draws the box or the pill of a message that carries nothing. Returns the colour for its word.
Color draw_plate(const Brush& brush, const Box& box, const Message& message, float edge) {
  const Palette& c = brush.colours();
  const float corner = 0.18F * box.h;
  if (message.passage == Passage::kLost) {
    brush.box(box, corner, c.paper, {c.danger, edge, 2 * edge, 2.3F * edge});
    return c.danger;
  }
  if (is_approval(message.kind)) {
    brush.box(box, box.h / 2, c.ink);
    return c.on_ink;
  }
  if (!message.is_answer()) {
    brush.box(box, corner, c.paper, {edge_of(c, message), edge});
    return c.ink;
  }
  const Color colour = is_refusal(message.kind) ? c.danger : c.second_ink;
  brush.box(box, box.h / 2, c.paper, {colour, edge});
  return colour;
}

int rank_of(const Message& message) {
  if (message.passage == Passage::kLost || is_refusal(message.kind)) return 0;
  if (message.client != 0) return 1;
  if (message.kind == kSnapshot) return 3;
  if (message.kind == kEntries) return 4;
  if (message.kind == kHas) return 5;
  if (message.kind == kCommit) return 6;
  return message.kind == kHeartbeat ? 7 : 2;
}

std::string brief_word_of(const Message& message) {
  if (message.kind != kDot && message.passage == Passage::kLost) return tr("lost");
  if (message.kind == kSnapshot) return tr("snapshot");
  if (message.kind == kDoesNotFit) return tr("no");
  if (message.kind != kEntries || message.first == message.last) return word_of(message);
  return std::to_string(message.first) + "–" + std::to_string(message.last);
}

// Returns a shorter name for what is lost, if it has one.
words::Phrase brief_kind_of_loss(const Message& message) {
  if (message.kind == kVoteRequest) return words::phrase("“vote?”");
  if (message.kind == kSnapshot) return words::phrase("snapshot");
  return message.is_answer() && message.client == 0 ? words::phrase("reply") : message.said;
}

}  // namespace

std::string word_of(const Message& message) {
  if (message.kind != kDot && message.passage == Passage::kLost)
    return tr("{1} is lost", message.said.text());
  switch (message.kind) {
    case kVoteRequest:
      return tr("vote?");
    case kPreVoteRequest:
      return tr("pre-vote?");
    case kTakeOver:
      return tr("take over");
    case kHeartbeat:
      return tr("heartbeat");
    case kCommit:
      return tr("commit {1}", message.last);
    case kYes:
      return tr("yes");
    case kDoesNotFit:
      return tr("{1} does not fit", message.last);
    case kNo:
      return tr("no");
    case kAsks:
    case kAnswers:
    case kRefuses:
      return message.said.text() + (message.command.empty() ? "" : " " + message.command);
    case kUntold:
      return "?";
    case kEntries:
      return message.first < message.last ? tr("entries {1}–{2}", message.first, message.last)
                                          : tr("entry {1}", message.last);
    case kHas:
      return tr("has {1}", message.last);
    case kSnapshot:
      return message.last == 0 || message.chunks > 1 ? tr("snapshot")
                                                     : tr("snapshot 1–{1}", message.last);
    case kDot:
      break;
  }
  return "";
}

Token::Token(const Ruler& ruler, Message message, float height, const std::string& sender,
             bool brief)
    : message_(std::move(message)),
      sender_(sender),
      word_(brief ? brief_word_of(message_) : word_of(message_)),
      height_(height),
      brief_(brief) {
  if (is_dot()) {
    width_ = height_ = dot_size(message_, brief);
    return;
  }
  const bool lost = message_.passage == Passage::kLost;
  if (!sender.empty() && !(lost && brief)) word_ = tr("{1}: {2}", sender, word_);
  if (lost) height_ = std::min(height_, 42.0F);
  width_ = ruler.width(word_, text_size()) + padding();
  if (lost) return;
  if (is_approval(message_.kind)) width_ += 62 - padding();
  if (message_.kind == kNo || message_.kind == kUntold) width_ = std::max(width_, 2.1F * height_);
  if (const std::string second = part(); !second.empty())
    width_ += ruler.width(second, 26, Font::kCode) + 22;
  if (message_.passage == Passage::kHeld)
    gate_ = kPauseBars + ruler.width(tr("held"), kSmallestText) + 6;
  width_ += gate_;
}

Token Token::smaller(const Ruler& ruler) const {
  Message less = message_;
  bool brief = brief_;
  if (less.passage == Passage::kLost && less.said != brief_kind_of_loss(less) && !brief) {
    less.said = brief_kind_of_loss(less);
  } else if (!less.command.empty() || less.chunk != 0) {
    less.command.clear();
    less.chunk = 0;
  } else if (less.passage == Passage::kHeld) {
    less.passage = Passage::kOnItsWay;
  } else if (std::exchange(brief, true)) {
    less.kind = kDot;
  }
  return {ruler, std::move(less), height_, sender_, brief};
}

// The second half of a token: an entry's command, or the number of a snapshot's chunk.
std::string Token::part() const {
  if (message_.kind == kEntries) return message_.command;
  const bool counts = message_.kind == kSnapshot && message_.chunks > 1 && message_.chunk != 0;
  return counts ? tr("{1} of {2}", message_.chunk, message_.chunks) : "";
}

float Token::text_size() const {
  const bool long_word = message_.kind == kEntries || message_.kind >= kSnapshot ||
                         message_.kind == kDoesNotFit || message_.passage == Passage::kLost;
  return long_word || height_ < 44 ? kSmallestText : 28;
}

bool Token::fits_at(const Brush& brush, Point centre) const {
  return brush.is_free(box_at(centre).inset(-1), is_dot());
}

void Token::draw_entries(const Brush& brush, const Box& whole) const {
  const Palette& c = brush.colours();
  const TermColours own = c.of(message_.last_term);
  Box box = whole;
  if (message_.kind == kSnapshot) {
    draw_sheets(brush, box, message_.last_term, part().empty() ? word_ : "", "");
    if (part().empty()) return;
    box = {box.x, box.y + 0.22F * box.h, box.w, 0.78F * box.h};
  }
  const Box name{box.x, box.y, brush.width(word_, kSmallestText) + padding(), box.h};
  const std::string second = part();
  if (!second.empty()) {
    brush.box(box, 9, own.tint, {own.edge, 3});
    brush.box({name.right() - 12, box.y, 12, box.h}, 0, own.edge);
  }
  brush.box(name, 9, own.edge);
  // A deck names the message after its first text.
  brush.text(centre_of(name), word_, {.color = c.on_ink, .anchor = Anchor::kMiddle});
  brush.text({(name.right() + box.right()) / 2 - 1, centre_of(box).y}, second,
             {26, c.ink, Font::kCode, Anchor::kMiddle});
}

void Token::draw_word(const Brush& brush, const Box& box) const {
  const bool lost = message_.passage == Passage::kLost;
  if (!lost && (message_.kind == kEntries || message_.kind == kSnapshot))
    return draw_entries(brush, box);
  const Type type{text_size(), draw_plate(brush, box, message_, 3), Font::kStrong, Anchor::kMiddle};
  Point at{centre_of(box).x, centre_of(box).y - 1};
  if (!lost && is_approval(message_.kind)) {
    draw_tick(brush, {box.x + 26, at.y + 1}, 10.5F, type.color);
    at.x += 13;
  }
  brush.text(at, word_, type);
}

float dot_size(const Message& message, bool lost_word) {
  // Entries and the traffic of clients are never routine.
  lost_word = lost_word || message.first != 0 || message.client != 0 || message.chunks != 0;
  return lost_word || message.passage == Passage::kHeld || message.duplicate ? kDotSize : kQuietDot;
}

void draw_dot(const Brush& brush, Point centre, const Message& message, float size) {
  const scene::PartScope part(brush.list(), scene::PartKind::kMessage,
                              {message.from.value, message.to.value});
  brush.take({.kind = MarkKind::kMessage,
              .box = box_around(centre, size, size),
              .round = true,
              .node = message.from,
              .number = message.id});
  const Palette& c = brush.colours();
  const float r = size / 2;
  if (message.passage == Passage::kLost) {
    for (const float side : {-r, r})
      brush.line({{centre.x - r, centre.y + side}, {centre.x + r, centre.y - side}},
                 {c.danger.faded(message.opacity), 3});
    return;
  }
  const Color colour = edge_of(c, message);
  if (message.unsent) return brush.disc(centre, r, c.paper, {colour, 2.5F});
  brush.disc(centre, message.duplicate ? kQuietDot / 2 : r, colour);
  if (message.duplicate) brush.disc(centre, r, {}, {colour, 2});
}

void Token::draw(const Brush& brush, Point centre) const {
  if (is_dot()) return draw_dot(brush, centre, message_, width_);
  const scene::PartScope part(brush.list(), scene::PartKind::kMessage,
                              {message_.from.value, message_.to.value});
  const Palette& c = brush.colours();
  Box box = box_at(centre);
  brush.take(
      {.kind = MarkKind::kMessage, .box = box, .node = message_.from, .number = message_.id});
  brush.list().push_alpha(message_.opacity);
  // A duplicate lies on the edge of the message that it copies.
  if (message_.duplicate)
    brush.box({box.x + 4, box.y - 4, box.w - gate_ - 1, box.h}, 0.3F * box.h, c.paper,
              {c.slot, 2.5F});
  if (gate_ > 0) {
    brush.box(box, box.h / 2, c.paper);
    box.w -= gate_;
    for (const float x : {9.0F, 20.0F})
      brush.box({box.right() + x, centre.y - 12, 6, 24}, 2, c.ink);
    brush.text({box.right() + kPauseBars, centre.y}, tr("held"), {.color = c.ink});
  }
  draw_word(brush, box);
  brush.list().pop_alpha();
}

void draw_wordless(const Brush& brush, Point centre, float r, const Message& message) {
  const Palette& c = brush.colours();
  const Box box = box_around(centre, 2.1F * r, 1.5F * r);
  const bool lost = message.passage == Passage::kLost;
  if (message.duplicate)
    brush.box({box.x + 0.3F * r, box.y - 0.3F * r, box.w, box.h}, 0.4F * r, {}, {c.slot, r / 8});
  if (!lost && (message.kind == kDot || message.kind == kHeartbeat))
    return brush.disc(centre, 0.45F * r, edge_of(c, message));
  if (!lost && message.kind == kSnapshot)
    return draw_sheets(brush, box_around(centre, box.w, 1.8F * r), message.last_term, "", "");
  if (!lost && message.kind == kEntries)
    return brush.box(box, 0.18F * box.h, c.of(message.last_term).edge);
  const Color ink = draw_plate(brush, box, message, r / 6);
  if (lost) return;
  if (is_approval(message.kind)) return draw_tick(brush, centre, 0.48F * r, ink);
  if (is_refusal(message.kind))
    brush.line({{centre.x - 0.4F * r, centre.y}, {centre.x + 0.4F * r, centre.y}}, {ink, r / 5});
}

void Lines::add(std::vector<Point> points, Edge edge) {
  (edge.width < kWayWidth ? idle_ : busy_).push_back({std::move(points), edge});
}

void Lines::add_way(const Message& message, std::vector<Point> done, std::vector<Point> rest) {
  const Palette& c = brush_.colours();
  // A loss is red as far as the message got, and a few dots lead on to its receiver.
  if (message.passage == Passage::kLost) {
    const Color red = c.danger.faded(0.7F * message.opacity);
    add(std::move(done), {red, 3});
    return add(std::move(rest), dotted(red, 3, 10));
  }
  const Color color = edge_of(c, message);
  add(std::move(done), {color, kWayWidth});
  add_arrow(std::move(rest), dotted(color, kWayWidth, 10));
}

void Lines::add_arrow(std::vector<Point> points, Edge edge) {
  const Point tip = points.back(), before = points[points.size() - 2];
  const float length = std::hypot(tip.x - before.x, tip.y - before.y);
  if (length < 1) return;
  const Point along{(tip.x - before.x) / length, (tip.y - before.y) / length};
  const Point base{tip.x - kArrow * along.x, tip.y - kArrow * along.y};
  const Point side{8 * along.y, -8 * along.x};
  busy_.push_back({{tip, {base.x + side.x, base.y + side.y}, {base.x - side.x, base.y - side.y}},
                   {edge.color, 2},
                   true});
  // The dots count from the arrow, so that they stand still while the message moves.
  if (length > kArrow) points.back() = base;
  std::reverse(points.begin(), points.end());
  busy_.push_back({std::move(points), edge});
}

void Lines::draw_around_texts(std::span<const Point> points, const Edge& edge,
                              std::size_t first_text) const {
  for (std::size_t text = first_text; text < texts_.size(); ++text) {
    for (std::size_t i = 1; i < points.size(); ++i) {
      const Point from = points[i - 1], to = points[i];
      const auto [enters, leaves] = passage_through(texts_[text], from, to);
      if (enters >= leaves) continue;
      const auto split = points.begin() + static_cast<std::ptrdiff_t>(i);
      std::vector<Point> before(points.begin(), split), after(split, points.end());
      if (enters > 0) before.push_back(between(from, to, enters));
      draw_around_texts(before, edge, text + 1);
      // The rest may come back into the same text, so it begins a little beyond the edge.
      if (leaves < 0.999F) after.insert(after.begin(), between(from, to, leaves + 0.001F));
      return draw_around_texts(after, edge, text);
    }
  }
  brush_.line(points, edge);
}

void Lines::draw() {
  const std::size_t first = brush_.list().shapes().size();
  for (const Line& line : idle_) draw_around_texts(line.points, line.edge);
  std::optional<scene::PartScope> arrow;  // a head, and the line after it
  for (const Line& line : busy_) {
    if (line.filled) {
      const Point tip = line.points.front(), base = between(line.points[1], line.points[2], 0.5F);
      if (scene::overlaps_any(box_around(between(tip, base, 0.5F), 10, 10), texts_)) continue;
      arrow.emplace(brush_.list(), scene::PartKind::kArrow);
      brush_.shape(line.points, line.edge.color, line.edge);
    } else {
      draw_around_texts(line.points, line.edge);
      arrow.reset();
    }
  }
  brush_.list().send_back(first, below_);
}

std::vector<const Message*> by_precedence(const std::vector<Message>& messages) {
  std::vector<const Message*> sorted;
  sorted.reserve(messages.size());
  for (const Message& message : messages) sorted.push_back(&message);
  const auto rank = [](const Message* one) {
    const bool arrived = one->passage == Passage::kArrived;
    return std::tuple(arrived, rank_of(*one), -one->share, one->id, one);
  };
  // Dots may be many, and their order does not matter.
  const auto has_word = [](const Message* one) { return one->kind != kDot; };
  std::sort(sorted.begin(), std::stable_partition(sorted.begin(), sorted.end(), has_word),
            [&](const Message* a, const Message* b) { return rank(a) < rank(b); });
  return sorted;
}

}  // namespace picture
