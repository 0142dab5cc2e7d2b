// The ring and the logs of a story's run. A click on a node or an entry makes it the step's focus.
#include "app/front_ends/window/panels/story/story.h"
#include "app/pictures/scene/simple_logs.h"
#include "raft/node_name.h"

namespace ui::drawing {
namespace {

// At the step's end it shows what a learner would see there.
const presenting::Stage& story_stage(PanelContext& c) {
  const story::Played& played = *c.story->document()->played();
  const std::size_t step = c.story->step();
  const std::vector<lesson::Part>& parts = played.lesson.steps[step].parts;
  lesson::Covers covers;
  for (std::size_t part = 0; part < parts.size(); ++part) {
    if (std::holds_alternative<lesson::Predict>(parts[part]) &&
        played.parts[step][part] == c.story->view().at())
      covers = lesson::covers_at(played.lesson, step, part);
  }
  const auto focus = lesson::parts_of<lesson::Focus>(played.lesson.steps[step]);
  return c.story->view().stage(covers,
                               presenting::pointed_by(focus.empty() ? nullptr : focus.front()));
}

void offer_focus(PanelContext& c, Surface& s, const Touch& touch, const std::string& item) {
  s.tip("story.focus", touch, {tr("Click to point learners at this, or to stop that")});
  if (touch.clicked) c.out.emplace_back(InStory{in_story::ToggleFocus{item}});
}

}  // namespace

void draw_story_ring(PanelContext& c, const scene::Box& box) {
  Pane s(c.gui, "###stage", box, c.gui.theme->canvas);
  const presenting::Stage& stage = story_stage(c);
  const scene::Box all{0, 0, s.w(), s.h()};
  const presenting::DrawnRing ring =
      presenting::draw_ring(s.pen(), stage.view(), stage.marks(), {.box = all.inset(8)});
  const Touch touch = s.touch("stage", all, true, false);
  const scene::Target over = touch.hovered ? scene::hit(ring.hits, s.mouse()) : scene::Target{};
  if (over.kind == scene::Target::Kind::kNode)
    offer_focus(c, s, touch, "node " + raft::node_name(over.node));
  for (const scene::HitRegion& hit : ring.hits) {
    if (hit.target.kind == scene::Target::Kind::kNode)
      c.gui.widgets.add("node:" + raft::node_name(hit.target.node), s.at(hit.a.x - 2, hit.a.y - 2),
                        s.at(hit.a.x + 2, hit.a.y + 2), true);
  }
}

void draw_simple_cards(PanelContext& c, const scene::Box& box) {
  Pane s(c.gui, "###logs", box, c.gui.theme->panel);
  const presenting::Stage& stage = story_stage(c);
  presenting::LogsLook look{.box = {0, 0, s.w(), s.h()}, .small = c.layout.small, .compact = true};
  // The cards need their words more than the rows need their notes.
  constexpr float kRoomForNotes = 900;
  look.notes = s.w() >= kRoomForNotes;
  const Touch touch = s.touch("logs", look.box, true, false);
  const scene::SimpleLogsLayout layout =
      presenting::draw_logs(s.pen(), stage.view(), stage.marks(), look);
  s.list().line({0, 0.5F}, {s.w(), 0.5F}, {.stroke = s.t().divider, .width = 1});
  const scene::SimpleHit hit =
      touch.hovered ? scene::hit_simple_logs(layout, s.mouse()) : scene::SimpleHit{};
  if (hit.column != nullptr && !hit.column->folded)
    offer_focus(c, s, touch, "log " + std::to_string(hit.column->first));
}

}  // namespace ui::drawing
