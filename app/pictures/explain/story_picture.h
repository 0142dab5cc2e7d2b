// The story's ring and logs for places that take no input: exports, phones, a wall in a browser.
#pragma once

#include <cstdint>
#include <vector>

#include "app/pictures/scene/ring.h"
#include "app/pictures/scene/story_logs.h"

namespace explain {

// Draws the largest nodes that fit `input.stage`, and returns where they are.
scene::RingLayout draw_story_ring(const sim::ClusterView& view, scene::RingInput input,
                                  const scene::Pen& pen);

// Fills in the islands and the notes of the rows, and draws the logs.
void draw_story_logs(const sim::ClusterView& view, scene::StoryLogsInput input,
                     const scene::Pen& pen);

}  // namespace explain
