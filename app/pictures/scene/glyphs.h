// The small signs that the pictures share: messages, marks and icons. A solid shape is final, an
// outlined one is not final yet, and a dashed one may disappear. `x` and `y` give the centre.
#pragma once

#include <string>
#include <string_view>

#include "app/pictures/scene/display_list.h"
#include "app/pictures/scene/theme.h"
#include "raft/types.h"

namespace scene {

// The list to draw on, and the theme to draw with.
struct Pen {
  DisplayList& list;
  const Theme& t;

  // Light themes give filled shapes a thin edge.
  Paint filled(Color color) const {
    if (!t.outlined) return {.fill = color};
    return {.fill = color, .stroke = t.ink, .width = 1.2f * t.line};
  }
  Paint stroked(Color color, float width) const {
    return {.stroke = color, .width = width * t.line};
  }
  Paint rounded(Color color, float width) const {
    return {.stroke = color, .width = width * t.line, .round = true};
  }
  Paint dashed(Color color, float width, float on, float off) const {
    return {.stroke = color, .width = width * t.line, .dash_on = on, .dash_off = off};
  }
  Paint dotted(Color color, float width, float every) const {
    return {.stroke = color,
            .width = width * t.line,
            .dash_on = 0.01f,
            .dash_off = every,
            .round = true};
  }
};

enum class Answer : std::uint8_t { kRequest, kYes, kNo, kUnknown };

struct MessageGlyph {
  std::string_view type{};  // the name used in scenarios, such as "append" or "vote-reply"
  raft::Term term{};
  raft::Term sender_term{};  // for pre-votes: the sender's current term
  Answer answer = Answer::kRequest;
  std::string label{};     // the number of entries, or the text of a client's request
  raft::Index replaces{};  // for a snapshot: its last entry; 0: draw only a small sign
  float r = 13;
  bool lost = false;
  bool duplicate = false;
  bool selected = false;
};
void draw_message(const Pen& pen, float x, float y, const MessageGlyph& glyph);
// The width of a snapshot that is drawn as the entries it replaces. 0 for any other sign.
float snapshot_width(const TextMeasure& measure, const MessageGlyph& glyph);

// In the light themes, a crown in the colour of ink is golden, as in the class picture.
void draw_crown(const Pen& pen, float x, float y, float width, Color color);  // y: bottom
// The crown of a leader that has no majority.
void draw_hollow_crown(const Pen& pen, float x, float y, float width, Color color);
// These draw a leader's match and next index for a follower. The match index is a disc. The next
// index is a filled triangle in replicate state, a hollow one in probe state, and a hollow square
// in snapshot state.
enum class NextKind : std::uint8_t { kProbe, kReplicate, kSnapshot };
void draw_match_mark(const Pen& pen, float x, float y, float r);
void draw_next_mark(const Pen& pen, float x, float y, NextKind kind, float r);
// Marks a cut link with two short bars across it. The link runs in the direction `degrees`.
void draw_cut_mark(const Pen& pen, float x, float y, float degrees, float scale);
void draw_warning(const Pen& pen, float x, float y, float scale, Color color, bool solid);
// Four short arcs around something that is selected.
void draw_selection(const Pen& pen, float x, float y, float r, float width);

// A "not equal" sign in a disc, for something that differs between two runs.
void draw_not_equal(const Pen& pen, float x, float y, float r, bool filled);

enum class Icon : std::uint8_t {
  kPlay,
  kPause,
  kTick,
  kBook,
  kFault,
  kCheck,
  kCross,
  kRing,
  kHand,
  kOpen,
  kRestart,
  kHeal,
};
void draw_icon(const Pen& pen, Icon icon, float x, float y, Color color, float scale = 1);

}  // namespace scene
