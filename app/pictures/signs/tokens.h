// Draws messages: a word or a dot that travels along a line.
#pragma once

#include <string>
#include <vector>

#include "app/pictures/signs/brush.h"

namespace picture {

// "vote?", "entries 3–5" and so on. A dot has no word.
std::string word_of(const Message& message);

// The width of a message that has no word. One that has only `lost_word` stays larger than one that
// has nothing to tell.
float dot_size(const Message& message, bool lost_word = false);
// Draws the message as a dot of this width, and leaves its mark.
void draw_dot(const Brush& brush, Point centre, const Message& message, float size);

// What is drawn for one message, and how large it is.
class Token {
 public:
  // `sender` is a name to put before the word, for a message whose line does not show it.
  Token(const Ruler& ruler, Message message, float height, const std::string& sender = "",
        bool brief = false);
  // The same message without its command or chunk, or else with a shorter word, or else as a dot.
  Token smaller(const Ruler& ruler) const;
  Token with_height(const Ruler& ruler, float height) const {
    return {ruler, message_, height, sender_, brief_};
  }

  bool is_brief() const { return brief_; }
  bool is_dot() const { return message_.kind == MessageKind::kDot; }
  bool has_command() const { return !message_.command.empty(); }
  float width() const { return width_; }
  Box box_at(Point centre) const { return box_around(centre, width_, height_); }
  bool fits_at(const Brush& brush, Point centre) const;
  void draw(const Brush& brush, Point centre) const;

 private:
  float text_size() const;
  float padding() const { return height_ < 40 ? 20 : 30; }
  std::string part() const;
  void draw_word(const Brush& brush, const Box& box) const;
  void draw_entries(const Brush& brush, const Box& box) const;

  Message message_;
  std::string sender_, word_;
  float width_ = 0, height_ = 0;
  bool brief_ = false;
  float gate_ = 0;  // the part of the width for the sign that it is held
};

// Lines lie under everything that has a mark. So they are collected, and drawn last.
class Lines {
 public:
  // They will lie above what the list has now.
  explicit Lines(const Brush& brush) : brush_(brush), below_(brush.list().shapes().size()) {}

  // The same, from now on.
  void begin_here() { below_ = brush_.list().shapes().size(); }
  // Thin lines lie under thick ones.
  void add(std::vector<Point> points, Edge edge);
  // The line ends in an arrow. REQUIRES: it has at least two points.
  void add_arrow(std::vector<Point> points, Edge edge);
  // The way done is solid. The rest is dotted, and ends in an arrow. `done` runs from the sender to
  // the token, and `rest` from there to the receiver.
  void add_way(const Message& message, std::vector<Point> done, std::vector<Point> rest);
  // All lines leave a gap for this text.
  void avoid(const Box& text) { texts_.push_back(text.inset(-5)); }
  void draw();

 private:
  struct Line {
    std::vector<Point> points;
    Edge edge;
    bool filled = false;
  };
  void draw_around_texts(std::span<const Point> points, const Edge& edge,
                         std::size_t first_text = 0) const;

  const Brush& brush_;
  std::vector<Box> texts_;
  std::size_t below_;
  std::vector<Line> idle_, busy_;
};

// Draws a message in a square of this radius, for lists and diagrams that have its words elsewhere.
// It has the shape and the colours of its token.
void draw_wordless(const Brush& brush, Point centre, float r, const Message& message);

// Returns the messages in the order in which they get their places, so the last ones lose their
// words first. Refusals and losses come first, then clients, votes, snapshots, entries, "has" and
// "commit", and dots last. Among equals, the one nearest to its goal comes first.
std::vector<const Message*> by_precedence(const std::vector<Message>& messages);

}  // namespace picture
