// Draws one node of the ring view as a disc in the colour of its term. The outline around the disc
// shows the node's role, and an arc shows its election timer.
#pragma once

#include <optional>
#include <string>

#include "app/pictures/scene/glyphs.h"
#include "app/simulation/cluster/view.h"

namespace scene {

struct NodeGlyph {
  std::string name;
  raft::Term term;
  sim::Untold term_untold;
  sim::RoleName role = sim::RoleName::kFollower;
  sim::NodeState state = sim::NodeState::kUp;
  std::optional<float> timer;  // share of the election timeout that has passed; leaders have none
  float r = 40;                // the radius of the disc
  bool in_vain = false;        // a leader without a majority
  bool selected = false;
  bool hovered = false;  // also set if it is selected with the keyboard
};
inline float name_size_of(float r) { return 22 * r / 36; }
void draw_node(const Pen& pen, float x, float y, const NodeGlyph& glyph);

// Draws a disc in the term's colour. Term 0 is hollow.
void draw_term_disc(const Pen& pen, float x, float y, float r, raft::Term term, float hollow_width);
// The disc with the term's number in it.
void draw_term_badge(const Pen& pen, float x, float y, float r, raft::Term term,
                     sim::Untold untold = {});

// A candidate's votes as dots: granted first and refused last, with a bar after the quorum.
struct VotePips {
  std::size_t granted = 0, unknown = 0, refused = 0;
  std::size_t quorum = 0;  // 0: a lesson hides it
  float size = 6;          // radius
  float gap = 8;
};
// Draws the dots, and returns the x of their right end.
float draw_pips(const Pen& pen, float x, float y, const VotePips& votes);
VotePips vote_pips(const sim::NodeView& node);

}  // namespace scene
