// The simple view of the logs: each entry is a card that shows what was written. logs.cc has the
// detailed view.
#include "app/pictures/scene/story_logs.h"

#include "app/front_ends/window/panels/lessons/lessons.h"
#include "app/front_ends/window/panels/panels.h"
#include "app/pictures/explain/row_note.h"
#include "app/pictures/scene/islands.h"
#include "app/pictures/scene/story_columns.h"

namespace ui {

void draw_story_logs(PanelContext& c, const scene::Box& box) {
  Pane s(c.gui, "###logs", box, c.gui.theme->panel);
  scene::StoryLogsInput input;
  input.panel = {0, 0, s.w(), s.h()};
  input.small = c.layout.small;
  input.foretells = !c.run.covers().hides(lesson::Coverable::kForecast);
  input.legend = c.state.legend && !c.state.demo.on && s.h() > (input.small ? 190 : 250);
  input.selected = c.state.selected_node();
  input.gone = c.gone;
  input.pointed = focused_entries(c);
  input.islands = scene::islands_of(c.view);
  // These notes reveal what will happen to entries, so add them only if `foretells` is set.
  for (const sim::NodeView& node : c.view.nodes) {
    if (!input.foretells) break;
    if (std::string note = explain::row_note(c.view, node, c.gone); !note.empty())
      input.notes.emplace_back(node.id, std::move(note));
  }
  const scene::StoryLayout layout = scene::layout_story_logs(c.view, input);
  const Touch touch = s.touch("logs", input.panel, true, false);
  const scene::StoryHit hit =
      touch.hovered ? scene::hit_story_logs(layout, s.mouse()) : scene::StoryHit{};
  if (hit.column != nullptr) input.hovered_index = hit.column->first;
  scene::build_story_logs(c.view, input, layout, s.t(), s.list());
  s.list().line({0, 0.5f}, {s.w(), 0.5f}, {.stroke = s.t().divider, .width = 1});
  if (!hit.node) return;
  if (hit.column != nullptr && hit.column->folded) {
    const std::uint64_t first = hit.column->first, last = hit.column->last;
    s.tip("logs.folded", touch,
          {scene::agree_on(c.view, *hit.column)
               ? tr("Entries {1} to {2}, on which all agree", first, last)
               : tr("Entries {1} to {2}, for which there is no room", first, last),
           tr("Click to see each of them"), ""});
    if (!touch.clicked) return;
    c.state.details = true;
    c.state.logs.show = last;
    return;
  }
  if (touch.clicked) choose_in_logs(c, *hit.node);
  if (hit.column != nullptr) explain_entry(c, s, touch, *hit.node, hit.column->first);
}

}  // namespace ui
