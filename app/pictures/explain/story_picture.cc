#include "app/pictures/explain/story_picture.h"

#include <utility>

#include "app/pictures/explain/row_note.h"

namespace explain {

scene::RingLayout draw_story_ring(const sim::ClusterView& view, scene::RingInput input,
                                  const scene::Pen& pen) {
  scene::RingLayout layout = scene::layout_bare_ring(view, input.stage);
  input.layout = &layout;
  input.small = input.story = true;
  input.labels = false;
  std::vector<scene::HitRegion> hits;
  scene::build_ring(view, input, pen.t, pen.list, hits);
  return layout;
}

void draw_story_logs(const sim::ClusterView& view, scene::StoryLogsInput input,
                     const scene::Pen& pen) {
  input.islands = scene::islands_of(view);
  for (const sim::NodeView& node : view.nodes) {
    std::string note = input.foretells && !input.upright ? row_note(view, node, input.gone) : "";
    if (!note.empty()) input.notes.emplace_back(node.id, std::move(note));
  }
  scene::build_story_logs(view, input, scene::layout_story_logs(view, input), pen.t, pen.list);
}

}  // namespace explain
