// The sequence view: zoom with the wheel, pan by dragging, click to choose.
#include "app/pictures/scene/sequence.h"

#include <algorithm>
#include <cmath>

#include "app/explaining/explain/causes.h"
#include "app/front_ends/window/panels/panels.h"
#include "app/pictures/scene/fact_sign.h"
#include "app/pictures/scene/ring.h"
#include "app/pictures/scene/sequence_model.h"
#include "app/simulation/analysis/facts.h"

namespace ui {
namespace {

constexpr float kFewest = 2.5f, kMost = 900;  // zoom limits, in units per tick

// Scrolls the chosen fact into sight and highlights its causes.
void follow_choice(PanelContext& c, SequenceState& state, const scene::TimeAxis& axis,
                   double ticks) {
  const scene::Target& chosen = c.state.selected;
  const std::uint64_t id = chosen.kind == scene::Target::Kind::kFact ? chosen.fact : 0;
  if (id == state.shown) return;
  state.shown = id;
  state.lit.clear();
  const sim::Fact* fact = analysis::find_fact(c.run.facts(), id);
  if (fact == nullptr) return;
  state.lit = explain::causal_past(c.run.facts(), id);
  const double place = axis.place_of(fact->at);
  if (place > state.left + ticks * 0.03 && place < state.left + ticks * 0.97) return;
  state.left = place - ticks * 0.6;
  state.follow = false;
}

// The wheel zooms the view. Shift+wheel or a drag scrolls it sideways. `now` is the current time on
// the axis.
void steer(PanelContext& c, Surface& s, const Touch& touch, double now,
           scene::SequenceInput& input) {
  SequenceState& state = c.state.sequence;
  const ImGuiIO& io = ImGui::GetIO();
  const scene::Point mouse = s.mouse();
  if (touch.hovered && io.MouseWheel != 0) {
    const scene::SequenceLayout g = scene::layout_sequence(input);
    if (io.KeyShift) {
      state.left -= static_cast<double>(io.MouseWheel) * input.ticks * 0.08;
    } else {
      // Keep the point under the mouse in place.
      const double at = g.place_at(mouse.x);
      state.zoom = std::clamp(state.zoom * std::pow(1.2f, io.MouseWheel), kFewest, kMost);
      const double ticks = static_cast<double>(g.plot.w / state.zoom);
      state.left = at - static_cast<double>((mouse.x - g.plot.x) / g.plot.w) * ticks;
      input.ticks = ticks;
    }
    // If the view follows the present and the run is playing, zooming does not stop it from
    // following.
    state.follow = state.follow && c.state.playing && !io.KeyShift;
    if (state.follow) state.left = now - input.ticks * 0.94;
  }
  if (touch.hovered && io.MouseWheelH != 0) {
    state.left -= static_cast<double>(io.MouseWheelH) * input.ticks * 0.08;
    state.follow = false;
  }
  // Mouse movement in the frame of the click does not count as a drag.
  if (touch.held && !ImGui::IsMouseClicked(ImGuiMouseButton_Left) && io.MouseDelta.x != 0) {
    state.left -= static_cast<double>(io.MouseDelta.x / s.gui().k / state.zoom);
    state.follow = false;
    state.dragged = true;
  }
  if (ImGui::IsMouseClicked(ImGuiMouseButton_Left)) state.dragged = false;
}

void explain(PanelContext& c, Surface& s, const Touch& touch, const scene::Target& over) {
  if (over.kind == scene::Target::Kind::kFact) {
    if (const sim::Fact* fact = analysis::find_fact(c.run.facts(), over.fact)) {
      const words::Narration words = c.run.words(*fact);
      const std::string when = sim::screen_text(fact->at);
      const std::string more = words.reason.empty()
                                   ? tr("tick {1}", when)
                                   : tr("tick {1}: {2}", when, words.reason.text());
      s.tip("sequence:" + std::to_string(fact->id), touch, {words.what.text(), more, words.rule});
    }
  } else if (over.kind == scene::Target::Kind::kNode) {
    s.tip("sequence.node", touch,
          {tr("{1}, as it was at the right edge", scene::node_label(over.node)),
           tr("Click to inspect it now"), ""});
  }
}

void choose(PanelContext& c, const Touch& touch, const scene::Target& over) {
  if (touch.clicked && !c.state.sequence.dragged) {
    c.state.selected = over;
    c.state.keyboard_focus = false;
    if (over.kind != scene::Target::Kind::kNone) {
      c.state.pane_open = true;
      c.state.inspector_folded = false;
      if (!c.layout.narrow) c.state.page = Page::kInspector;
    }
  }
  if (touch.right_clicked && over.kind == scene::Target::Kind::kNode) open_menu_on(c.state, over);
}

}  // namespace

void draw_sequence(PanelContext& c, Surface& s, const scene::Box& box,
                   std::vector<scene::HitRegion>& hits) {
  SequenceState& state = c.state.sequence;
  c.sequence.update(c.run.facts());
  c.sequence.add_stopped_nodes(c.view);
  const scene::TimeAxis axis(c.sequence, c.view.position.at, state.fold);
  scene::SequenceInput input;
  input.stage = box;
  input.small = c.layout.small || box.h < 400;
  input.below = box.y > 1;
  input.model = &c.sequence;
  input.facts = &c.run.facts();
  input.axis = &axis;
  for (const sim::NodeView& node : c.view.nodes) input.nodes.push_back(node.id);
  input.now = c.view.position.at;
  input.selected = c.state.selected;
  input.hovered = c.state.hovered;
  input.show_heartbeat_replies = c.state.heartbeat_replies;
  input.words = [&](const sim::Fact& fact) { return c.run.words(fact).what; };
  input.hides = [covers = c.run.covers()](const sim::Fact& fact) { return covers.hides(fact); };
  const float wide = scene::layout_sequence(input).plot.w;
  input.ticks = static_cast<double>(wide / state.zoom);
  const double now = axis.place_of(input.now);
  if (state.follow) state.left = now - input.ticks * 0.94;
  follow_choice(c, state, axis, input.ticks);
  const double begin = axis.place_of(c.sequence.first());
  const auto bounded = [&](double left) {
    return std::clamp(left, std::min(begin, now - input.ticks * 0.94) - 0.5,
                      now - input.ticks * 0.06);
  };
  state.left = bounded(state.left);

  // The button must handle the mouse before the picture does, but be drawn after the picture. So it
  // has its own surface.
  Surface controls(c.gui);
  const float button_w = button_width(s, tr("Now"), "");
  if (!state.follow &&
      button(controls, "sequence.now",
             {box.right() - button_w - 16, box.bottom() - 40, button_w, 28},
             {.label = tr("Now"), .tip = {tr("Go to the present and follow it"), "", ""}}))
    state.follow = true;

  const Touch touch = s.touch("sequence", box, true, false);
  input.left = state.left;
  steer(c, s, touch, now, input);
  // If the user drags the view back to the present, follow the present again.
  const double tail = now - input.ticks * 0.94;
  state.left = bounded(state.left);
  if (!state.follow && touch.held && state.left >= tail - 0.01 && state.left <= tail + 0.3)
    state.follow = true;
  input.left = state.left;
  input.lit = state.lit.empty() ? nullptr : &state.lit;
  scene::build_sequence(input, s.t(), s.list(), hits);

  const scene::Target over = touch.hovered ? scene::hit(hits, s.mouse()) : scene::Target{};
  if (touch.hovered) c.state.hovered = over;
  explain(c, s, touch, over);
  choose(c, touch, over);
  s.flush();
  controls.flush();
}

}  // namespace ui
