// The stage is the part of the class picture that shows the cluster: as a ring, or as rows.
#pragma once

#include "app/pictures/signs/brush.h"
#include "app/pictures/signs/glide.h"
#include "app/pictures/signs/needs.h"

namespace picture {

struct Stage {
  const Brush& brush;
  const Content& content;
  const std::vector<Message>& messages;  // those of the content, on their travel
  const Needs& needs;                    // they include those of the content
  Box box;
  bool narrow = false;  // as on a phone: nothing stands beside the cluster
  bool counts_at_side = false;
  Glide* glide = nullptr;        // null: a still picture
  bool live = false;             // it shows free play, whose rows have client_strip()
  const Stage* slide = nullptr;  // free play has left this slide, and the rows keep their places
  bool beside_sheet = false;     // the sheet "What if…" lies over its right side

  bool is_free_play() const { return live || needs.form == Form::kFreePlay; }
};

// The strip for the clients begins this far above the stage.
inline constexpr float kAboveStage = 30;
inline Box client_strip(const Stage& stage) {
  return {stage.box.x, stage.box.y - kAboveStage, stage.box.w, 36};
}

// The width that counts take at the stage's right side.
inline constexpr float kCountSide = 244, kRingCountSide = 300;

void draw_ring(const Stage& stage);
void draw_rows(const Stage& stage);
// Returns true if rows of this width can spare the side for a count.
bool rows_have_room_for_count(const Ruler& ruler, const Needs& needs, float width);

}  // namespace picture
