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

constexpr float kDotSize = 22, kWayWidth = 4, kArrow = 14, kPauseBars = 34;

// It never names what the message has carried, because the sender still has that.
std::string lost_word(const Message& message) {
  const MessageKind kind = message.kind;
  const bool answers = kind == kYes || kind == kNo || kind == kUntold || kind == kHas;
  return answers ? tr("answer is lost") : tr("message is lost");
}

std::string brief_word_of(const Message& message) {
  if (message.kind != kDot && message.passage == Passage::kLost) return tr("lost");
  if (message.kind == kSnapshot) return tr("snapshot");
  if (message.kind != kEntries || message.first == message.last) return word_of(message);
  return std::to_string(message.first) + "–" + std::to_string(message.last);
}

}  // namespace

std::string word_of(const Message& message) {
  if (message.kind != kDot && message.passage == Passage::kLost) return lost_word(message);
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
    case kNo:
      return tr("no");
    case kUntold:
      return "?";
    case kEntries:
      return message.first < message.last ? tr("entries {1}–{2}", message.first, message.last)
                                          : tr("entry {1}", message.last);
    case kHas:
      return tr("has {1}", message.last);
    case kSnapshot:
      return message.last == 0 ? tr("snapshot") : tr("snapshot 1–{1}", message.last);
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
    width_ = height_ = kDotSize;
    return;
  }
  const bool lost = message_.passage == Passage::kLost;
  if (!sender.empty() && !lost) word_ = tr("{1}: {2}", sender, word_);
  if (!sender.empty() && lost && !brief) word_ = tr("a message from {1} is lost", sender);
  if (lost) height_ = std::min(height_, 42.0F);
  width_ = ruler.width(word_, text_size()) + padding();
  if (lost) return;
  if (message_.kind == kYes || message_.kind == kHas) width_ += 62 - padding();
  if (message_.kind == kNo || message_.kind == kUntold) width_ = std::max(width_, 104.0F);
  if (message_.kind == kEntries && !message_.command.empty())
    width_ += ruler.width(message_.command, 26, Font::kCode) + 22;
  if (message_.passage == Passage::kHeld)
    gate_ = kPauseBars + ruler.width(tr("held"), kSmallestText) + 6;
  width_ += gate_;
}

Token Token::smaller(const Ruler& ruler) const {
  Message less = message_;
  if (!less.command.empty()) {
    less.command.clear();
  } else if (less.passage == Passage::kHeld) {
    less.passage = Passage::kOnItsWay;
  } else if (!brief_) {
    return {ruler, std::move(less), height_, sender_, true};
  } else {
    less.kind = kDot;
  }
  return {ruler, std::move(less), height_, sender_};
}

float Token::text_size() const {
  const bool long_word =
      message_.kind == kEntries || message_.kind == kSnapshot || message_.passage == Passage::kLost;
  return long_word || height_ < 44 ? kSmallestText : 28;
}

bool Token::fits_at(const Brush& brush, Point centre) const {
  return brush.is_free(box_at(centre).inset(-1), is_dot());
}

void Token::draw_entries(const Brush& brush, const Box& box) const {
  const Palette& c = brush.colours();
  const TermColours own = c.of(message_.last_term);
  const Box name{box.x, box.y, brush.width(word_, kSmallestText) + padding(), box.h};
  if (!message_.command.empty()) {
    brush.box(box, 9, own.tint, {own.edge, 3});
    brush.box({name.right() - 12, box.y, 12, box.h}, 0, own.edge);
    brush.text({(name.right() + box.right()) / 2 - 1, centre_of(box).y}, message_.command,
               {26, c.ink, Font::kCode, Anchor::kMiddle});
  }
  brush.box(name, 9, own.edge);
  brush.text(centre_of(name), word_, {.color = c.on_ink, .anchor = Anchor::kMiddle});
}

void Token::draw_word(const Brush& brush, const Box& box) const {
  const Palette& c = brush.colours();
  Type type{text_size(), c.ink, Font::kStrong, Anchor::kMiddle};
  Point at{centre_of(box).x, centre_of(box).y - 1};
  if (message_.passage == Passage::kLost) {
    brush.box(box, 8, c.paper, {c.danger, 3, 6, 7});
    type.color = c.danger;
  } else if (message_.kind == kEntries) {
    return draw_entries(brush, box);
  } else if (message_.kind == kSnapshot) {
    return draw_sheets(brush, box, message_.last_term, word_, "");
  } else if (message_.kind == kYes || message_.kind == kHas) {
    brush.box(box, box.h / 2, c.ink);
    draw_tick(brush, {box.x + 26, at.y + 1}, 10.5F, c.on_ink);
    at.x += 13;
    type.color = c.on_ink;
  } else if (message_.kind == kNo || message_.kind == kUntold) {
    type.color = message_.kind == kNo ? c.danger : c.second_ink;
    brush.box(box, box.h / 2, c.paper, {type.color, 3});
  } else {
    brush.box(box, 8, c.paper, {c.of(message_.term).edge, 3});
  }
  brush.text(at, word_, type);
}

void Token::draw(const Brush& brush, Point centre) const {
  const scene::PartScope part(brush.list(), scene::PartKind::kMessage,
                              {message_.from.value, message_.to.value});
  const Palette& c = brush.colours();
  Box box = box_at(centre);
  brush.take({.kind = MarkKind::kMessage,
              .box = box,
              .round = is_dot(),
              .node = message_.from,
              .number = message_.id});
  if (is_dot()) {
    const TermColours own = c.of(message_.term);
    return brush.disc(centre, kDotSize / 2, message_.term.value == 0 ? own.edge : own.fill);
  }
  if (gate_ > 0) {
    brush.box(box, box.h / 2, c.paper);
    box.w -= gate_;
    for (const float x : {9.0F, 20.0F})
      brush.box({box.right() + x, centre.y - 12, 6, 24}, 2, c.ink);
    brush.text({box.right() + kPauseBars, centre.y}, tr("held"), {.color = c.ink});
  }
  draw_word(brush, box);
}

void Lines::add(std::vector<Point> points, Edge edge) {
  (edge.width < kWayWidth ? idle_ : busy_).push_back({std::move(points), edge});
}

void Lines::add_way(const Message& message, std::vector<Point> done, std::vector<Point> rest) {
  const Palette& c = brush_.colours();
  if (message.passage == Passage::kLost) return add(std::move(done), {c.line, 3.5F});
  const Color color = c.of(message.term).edge;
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

void Lines::draw_around_texts(std::span<const Point> points, const Edge& edge) const {
  for (const Box& text : texts_) {
    for (std::size_t i = 1; i < points.size(); ++i) {
      const Point from = points[i - 1], to = points[i];
      if (std::abs(from.x - to.x) > 0.1F || from.x < text.x || from.x > text.right()) continue;
      const Point leaves{from.x, std::clamp(from.y, text.y, text.bottom())};
      const Point returns{to.x, std::clamp(to.y, text.y, text.bottom())};
      if (leaves.y == returns.y) continue;
      const auto split = points.begin() + static_cast<std::ptrdiff_t>(i);
      std::vector<Point> before(points.begin(), split), after(split, points.end());
      before.push_back(leaves);
      after.insert(after.begin(), returns);
      draw_around_texts(before, edge);
      return draw_around_texts(after, edge);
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
    const int late = std::max(static_cast<int>(one->passage), static_cast<int>(Passage::kHeld));
    return std::tuple(one->kind == kDot, late, -one->share, one->id, one);
  };
  std::sort(sorted.begin(), sorted.end(),
            [&](const Message* a, const Message* b) { return rank(a) < rank(b); });
  return sorted;
}

}  // namespace picture
