// The sequence view: zoom with the wheel, pan by dragging, click to choose.
#include "app/pictures/desk_picture/sequence.h"
#include "app/front_ends/window/features/watch/panels/watch_panels.h"
#include "app/front_ends/window/features/watch/watch_state.h"

#include <algorithm>
#include <cmath>
#include <string>
#include <utility>
#include <vector>

#include "app/explaining/explain/causes.h"
#include "app/front_ends/window/common/panels.h"
#include "app/pictures/scene/target.h"
#include "app/presenting/sequence_reading.h"
#include "app/simulation/analysis/facts.h"
#include "app/simulation/decisions/weight.h"
#include "app/simulation/teller/labels.h"

namespace ui {
namespace {

constexpr double kLeastSequenceZoom = 0.05, kMostSequenceZoom = 12;

// Keeps the same events in sight when the diagram has moved them, or follows the present.
void keep_sequence_place(UiState& ui, const scene::SequenceStops& stops, double last_left) {
  SequenceState& state = ui.own<WatchState>().sequence;
  const scene::SequenceStop* anchor = stops.find(state.anchor);
  if (anchor != nullptr) state.left += anchor->x - state.anchor_place;
  // "All" unfolds the quiet time, which could push every event out of sight.
  if (std::exchange(state.showed_all, state.all) != state.all && !ui.playing && anchor != nullptr)
    state.follow = state.left >= last_left - 1;
  if (!state.follow) return;
  // A new event moves the diagram by its whole width, so glide there.
  const double behind = last_left - state.left;
  const bool glides = ui.playing && behind > 1 && behind < 240;
  const double share = std::clamp(12 * static_cast<double>(ImGui::GetIO().DeltaTime), 0.1, 1.0);
  state.left = glides ? state.left + behind * share : last_left;
}

// Scrolls the chosen fact into sight and highlights its causes.
void follow_choice(PanelContext& c, const scene::SequenceStops& stops, double span) {
  SequenceState& state = c.state.own<WatchState>().sequence;
  const scene::Target& chosen = c.state.selected;
  const std::uint64_t id = chosen.kind == scene::Target::Kind::kFact ? chosen.fact : 0;
  if (id == state.shown) return;
  state.shown = id;
  state.lit.clear();
  const sim::Fact* fact = analysis::find_fact(c.run.facts(), id);
  if (fact == nullptr) return;
  state.lit = explain::causal_past(c.run.facts(), id);
  const double place = scene::place_on_axis(stops, scene::key_of_fact(id), fact->at);
  if (place > state.left + span * 0.03 && place <= state.left + span) return;
  state.left = place - span * 0.6;
  state.follow = false;
}

// The wheel zooms the view. Shift+wheel or a drag scrolls it sideways.
void steer(PanelContext& c, Surface& s, const Touch& touch, const scene::SequenceDiagram& diagram,
           scene::SequenceFrame& frame) {
  SequenceState& state = c.state.own<WatchState>().sequence;
  const ImGuiIO& io = ImGui::GetIO();
  frame.left = state.left;
  float scrolled = 0;
  if (touch.hovered && io.MouseWheel != 0 && !io.KeyShift) {
    const double at = frame.place_at(s.mouse().x);
    const double zoom = std::clamp(state.zoom * std::pow(1.2, static_cast<double>(io.MouseWheel)),
                                   kLeastSequenceZoom, kMostSequenceZoom);
    frame.scale *= zoom / std::exchange(state.zoom, zoom);
    // The point under the mouse stays in place, unless the user watches the run play.
    frame.left += at - frame.place_at(s.mouse().x);
    state.follow = state.follow && c.state.playing;
    if (state.follow) frame.left = diagram.last_left(frame);
  } else if (touch.hovered) {
    scrolled = (io.MouseWheel + io.MouseWheelH) * frame.plot.w * 0.08F;
  }
  // Mouse movement in the frame of the click does not count as a drag.
  if (ImGui::IsMouseClicked(ImGuiMouseButton_Left)) {
    state.dragged = false;
  } else if (touch.held && io.MouseDelta.x != 0) {
    scrolled += io.MouseDelta.x / s.gui().k;
    state.dragged = true;
  }
  const double last = diagram.last_left(frame);
  frame.left -= static_cast<double>(scrolled) / frame.scale;
  state.left = frame.left = std::clamp(frame.left, diagram.begin(), last);
  if (scrolled != 0) state.follow = frame.left == last;
}

// Returns the width that they take at the right end of the legend.
float draw_sequence_controls(Surface& s, const scene::Box& box, SequenceState& state) {
  const std::vector<std::string> items = {tr_later("Important"), tr_later("All")};
  const float right = box.right() - 24, y = box.bottom() - 31;
  float x = right - segmented_width(s, items);
  state.all = segmented(s, "sequence.messages", x, y, items, state.all ? 1 : 0, 26) == 1;
  if (!state.follow) {
    const float w = button_width(s, tr("Now"), "");
    x -= w + 8;
    state.follow =
        button(s, "sequence.now", {x, y, w, 26},
               {.label = tr("Now"), .tip = {tr("Go to the present and follow it"), "", ""}});
  }
  return right - x + 10;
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
          {tr("{1}, as it was at the left edge", words::node_label(over.node)),
           tr("Click to inspect it now"), ""});
  }
}

void choose(PanelContext& c, const Touch& touch, const scene::Target& over) {
  if (touch.clicked && !c.state.own<WatchState>().sequence.dragged) {
    c.state.selected = over;
    c.state.own<WatchState>().keyboard_focus = false;
    if (over.kind != scene::Target::Kind::kNone) show_selection(c.state);
  }
  if (touch.right_clicked && over.kind == scene::Target::Kind::kNode) open_menu_on(c.state, over);
}

}  // namespace

void draw_sequence(PanelContext& c, Surface& s, const scene::Box& box,
                   std::vector<scene::HitRegion>& hits) {
  SequenceState& state = c.state.own<WatchState>().sequence;
  const lesson::Covers covers = c.run.covers();
  const explain::Trace* trace = c.run.shown_trace();
  scene::SequenceDiagram& diagram = trace != nullptr
                                        ? c.readings.sequence.read(*trace)
                                        : c.readings.sequence.read(*c.run.session(), covers);
  scene::SequenceInput input{c.view, c.run.facts(), box};
  // The controls must handle the mouse before the picture does, but be drawn after the picture. So
  // they have their own surface.
  Surface controls(c.gui);
  if (!c.gui.picture) input.controls_w = draw_sequence_controls(controls, box, state);
  input.all = state.all;
  input.is_notable = decisions::is_notable;
  input.folds = state.fold;
  input.selected = c.state.selected;
  input.hovered = c.state.hovered;
  input.words = [&](const sim::Fact& fact) { return c.run.words(fact).what; };
  input.hides = [&](const sim::Fact& fact) { return covers.hides(fact); };
  scene::SequenceFrame frame = diagram.lay_out(input, s.list().measure());
  frame.scale *= state.zoom;

  const scene::SequenceStops& stops = diagram.model().stops();
  keep_sequence_place(c.state, stops, diagram.last_left(frame));
  follow_choice(c, stops, frame.span());
  const Touch touch = s.touch("sequence", box, true, false);
  steer(c, s, touch, diagram, frame);
  const std::size_t anchor = std::min(scene::stop_from_place(stops, frame.left + frame.span() / 2),
                                      stops.all().size() - 2);
  state.anchor = stops.all()[anchor].key;
  state.anchor_place = stops.all()[anchor].x;
  input.lit = state.lit.empty() ? nullptr : &state.lit;
  diagram.draw(input, frame, {s.list(), s.t()}, hits);

  const scene::Target over = touch.hovered ? scene::hit(hits, s.mouse()) : scene::Target{};
  if (touch.hovered) c.state.hovered = over;
  explain(c, s, touch, over);
  choose(c, touch, over);
  s.flush();
  controls.flush();
}

}  // namespace ui
