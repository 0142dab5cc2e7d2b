#include <algorithm>
#include <cmath>
#include <utility>

#include "app/explaining/explain/answers.h"
#include "app/front_ends/window/features/watch/actions.h"
#include "app/front_ends/window/features/watch/additions.h"
#include "app/front_ends/window/features/watch/pages/pane.h"
#include "app/front_ends/window/features/watch/panels/stage_headline.h"
#include "app/front_ends/window/features/watch/panels/watch_panels.h"
#include "app/front_ends/window/features/watch/questions.h"
#include "app/front_ends/window/features/watch/watch_state.h"
#include "app/front_ends/window/state/lesson_run.h"
#include "app/pictures/desk_picture/log_cells.h"
#include "app/pictures/scene/target.h"
#include "app/pictures/signs/brush.h"
#include "app/presenting/for_class/subject.h"
#include "app/presenting/stage.h"
#include "app/simulation/teller/labels.h"
#include "app/teaching/lesson/lesson.h"

namespace ui {
namespace {

std::string link_words(const sim::ClusterView& view, raft::NodeId from, raft::NodeId to) {
  const sim::LinkView* link = link_between(view, from, to);
  if (link == nullptr) return "";
  if (link->cut) return tr("Cut: every message on this link is lost");
  const std::string low = sim::short_text(link->quality.delay.low),
                    high = sim::short_text(link->quality.delay.high);
  const sim::Ratio& loss = link->quality.loss;
  const std::string words = loss.numerator > 0 ? tr("Delay {1} to {2} ticks, loses {3} in {4}", low,
                                                    high, loss.numerator, loss.denominator)
                                               : tr("Delay {1} to {2} ticks", low, high);
  return link->held ? tr("Held: messages wait. {1}", words) : words;
}

Tip tip_of(const sim::ClusterView& view, const scene::Target& target) {
  switch (target.kind) {
    case scene::Target::Kind::kNode: {
      const sim::NodeView* node = view.node(target.node);
      if (node == nullptr) return {};
      const std::string name = words::node_label(node->id);
      std::string what = tr("{1}, {2} of term {3}", name, words::role_label(*node),
                            words::figure_text(node->term.value, node->unknown.term));
      if (node->state == sim::NodeState::kDown)
        what = tr("{1} is down: only its disk remains", name);
      if (node->state == sim::NodeState::kHalted)
        what = tr("{1} halted: {2}", name, words::trouble(*node).text());
      return {what, tr("Click to inspect, right-click to act on it"), ""};
    }
    case scene::Target::Kind::kMessage: {
      const sim::MessageView* message = find_message(view, target.message);
      if (message == nullptr) return {};
      std::string what = tr("{1} m{2}, {3} to {4}", message->type, message->id,
                            words::endpoint_name(message->from), words::endpoint_name(message->to));
      std::string more = words::message_words(*message);
      if (more == message->type) more.clear();
      return {what, more.empty() ? tr("Click to see its fields") : more, ""};
    }
    case scene::Target::Kind::kLink:
      return {tr("Link {1} to {2}", words::node_label(target.from), words::node_label(target.to)),
              link_words(view, target.from, target.to), ""};
    case scene::Target::Kind::kFact:
      return {tr("Message m{1} is lost", target.message), tr("Click to see why"), ""};
    case scene::Target::Kind::kNone:
      return {};
  }
  return {};
}

std::string tip_name(const scene::Target& target) {
  return "stage:" + std::to_string(static_cast<int>(target.kind)) + ":" +
         std::to_string(target.node.value) + ":" + std::to_string(target.message) + ":" +
         std::to_string(target.from.value) + ":" + std::to_string(target.to.value);
}

// The boxes of the ring and the sequence view. A narrow stage puts one above the other.
struct StageBoxes {
  scene::Box ring, sequence;
  bool has_ring = false, has_sequence = false;
};
StageBoxes split_stage(StageView view, const scene::Box& stage, bool beside) {
  StageBoxes out;
  out.has_ring = view == StageView::kRing || view == StageView::kBoth;
  out.has_sequence = view == StageView::kSequence || view == StageView::kBoth;
  out.ring = out.sequence = stage;
  if (view != StageView::kBoth) return out;
  if (beside) {
    out.ring.w = std::round(stage.w * 0.48f);
    out.sequence.x = out.ring.right();
    out.sequence.w = stage.w - out.ring.w;
  } else {
    out.ring.h = std::round(stage.h * 0.54f);
    out.sequence.y = out.ring.bottom();
    out.sequence.h = stage.h - out.ring.h;
  }
  return out;
}

// A message that has arrived is no longer drawn, so its link stands for it.
scene::Target target_of_marked(const PanelContext& c) {
  const presenting::MarkedMessage marked = marked_message(c);
  if (marked.id == 0) return {};
  if (find_message(c.view, marked.id) != nullptr) return scene::Target::of_message(marked.id);
  return {.kind = scene::Target::Kind::kLink, .from = marked.from, .to = marked.to};
}

// A click on the ring opens the pane. If the nodes then moved, the next click would miss. So the
// ring keeps clear of the closed pane, and stays where it is when the pane opens.
void keep_clear_of_pane(const PanelContext& c, presenting::RingLook& look) {
  const Layout& l = c.layout;
  if (l.tabbed || c.puzzle != nullptr || c.state.shown.has(Show::kStep)) return;
  if (l.has_pane) {
    if (c.motion.under_pointer) look.covered = l.pane.w;
    return;
  }
  look.covered = layout_window(l.w, l.h, {.pane_width = c.state.pane_width}).pane.w;
  look.box.w -= look.covered;
  look.pane_closed = true;
}

// The ring begins below the head of the stage, if that lies in its box.
presenting::RingLook ring_look(PanelContext& c, scene::Box box, const scene::Box& head) {
  const UiState& state = c.state;
  const float top = std::max(box.y, head.bottom());
  box = {box.x, top, box.w, box.bottom() - top};
  presenting::RingLook look{.box = box,
                            .puzzle = c.puzzle != nullptr,
                            .inbox = state.inbox && !state.playing,
                            .heartbeat_replies = state.own<WatchState>().heartbeat_replies,
                            .skipping = state.skipping,
                            .selected = state.selected,
                            .hovered = state.hovered,
                            .acting = c.part<StepInWatch>().acting_node(),
                            .keyboard_focus = state.own<WatchState>().keyboard_focus,
                            .motion = &c.motion};
  if (state.playing)
    look.ticks_per_second = kTicksPerSecond * kSpeeds[static_cast<std::size_t>(state.speed)].factor;
  if (head.w > 0 && state.stage_view == StageView::kRing) keep_clear_of_pane(c, look);
  if (head.w > 0) look.request = state.headliner.headline().request;
  if (look.hovered.kind == scene::Target::Kind::kNone && !c.gui.picture)
    look.hovered = target_of_marked(c);
  return look;
}

// The stage shortens a long request or answer, and the tooltip adds the verdict of the checks.
Tip client_tip(const PanelContext& c, const sim::RequestView* request) {
  const session::HistoryKnown* history = c.stage.marks().history;
  if (request == nullptr || history == nullptr)
    return {request != nullptr && can_ask(c) ? "" : tr("Click to see all requests")};
  const explain::Answer answer = explain::answer_of(c.view.requests, *request, *history);
  std::string what = sim::describe(request->request);
  if (request->outcome == sim::Outcome::kOk && sim::is_read(request->request.operation))
    what += " → " + answer.value;
  return {tr("{1}: {2}", "r" + std::to_string(request->id), what),
          tr("{1}: {2}", tr(explain::verdict_name(answer.verdict)), answer.reason.text()), ""};
}

bool focuses_on_clients(const PanelContext& c) {
  const lesson::Focus* focus = c.lesson == nullptr ? nullptr : c.lesson->focus();
  return focus != nullptr && presenting::names_panel(*focus, "clients");
}

void touch_clients(PanelContext& c, Surface& s, const picture::Marks& marks) {
  for (const picture::Mark& mark : marks) {
    if (mark.kind != picture::MarkKind::kClient) continue;
    if (focuses_on_clients(c))
      s.list().rect(mark.box.inset(-2), 8, s.pen().stroked(s.t().accent, 2));
    const sim::RequestView* request =
        mark.number == 0 ? nullptr : &c.view.requests[mark.number - 1];
    const std::string name =
        request == nullptr ? "stage.clients" : "client:c" + std::to_string(request->client);
    const Touch touch = s.touch(name, mark.box, true, false);
    if (!touch.hovered) continue;
    if (touch.right_clicked && request != nullptr) open_menu_on_request(c.state, request->id);
    Tip tip = client_tip(c, request);
    const bool asks =
        request != nullptr && offer_question(c, touch, question_of_request(*request), tip);
    s.tip(name, touch, tip);
    if (touch.clicked && !asks && !c.state.shown.has(Show::kDemo) && c.puzzle == nullptr)
      open_requests(c.state);
  }
}

void draw_ring(PanelContext& c, Surface& s, const scene::Box& box,
               std::vector<scene::HitRegion>& hits, const scene::Box& head = {}) {
  UiState& state = c.state;
  c.motion.now = ImGui::GetTime();
  c.motion.reduced = state.reduced_motion;
  const presenting::RingLook look = ring_look(c, box, head);
  picture::DrawnRing ring = presenting::draw_ring(s.pen(), c.stage, look);
  hits = std::move(ring.hits);
  if (c.gui.picture) return;
  touch_clients(c, s, ring.marks);
  scene::Box area = look.box;
  if (look.pane_closed) area.w += look.covered;
  const Touch touch = s.touch("stage", area, true, false);
  if (!c.layout.has_pane) c.motion.under_pointer = area.contains(s.mouse());
  const scene::Target over = touch.hovered ? scene::hit(hits, s.mouse()) : scene::Target{};
  if (cut_with_mouse(c, s, touch, ring, over)) return;
  const bool is_free =
      over.kind == scene::Target::Kind::kNone || over.kind == scene::Target::Kind::kLink;
  if (is_free && !touch.right_clicked && offer_marked_question(c, s, touch, ring.marks)) {
    state.hovered = {};
    return;
  }
  if (touch.hovered || state.stage_view == StageView::kRing) state.hovered = over;
  if (over.kind != scene::Target::Kind::kNone) s.tip(tip_name(over), touch, tip_of(c.view, over));
  if (touch.clicked) {
    // In a puzzle, a second click on a message delivers it.
    const bool again = over.kind == scene::Target::Kind::kMessage && over == state.selected;
    if (c.puzzle != nullptr && again) c.out.emplace_back(action::kDeliver);
    state.selected = over;
    state.own<WatchState>().keyboard_focus = false;
    if (over.kind != scene::Target::Kind::kNone && !state.shown.has(Show::kDemo) &&
        c.puzzle == nullptr) {
      show_selection(state);
    }
  }
  if (touch.right_clicked && over.kind != scene::Target::Kind::kNone) open_menu_on(state, over);
}

std::string place_name(const scene::Target& target) {
  switch (target.kind) {
    case scene::Target::Kind::kNode:
      return "node:" + words::node_label(target.node);
    case scene::Target::Kind::kMessage:
      return "message:m" + std::to_string(target.message);
    case scene::Target::Kind::kLink:
      return "link:" + words::node_label(target.from) + "->" + words::node_label(target.to);
    case scene::Target::Kind::kFact:
      return "fact:" + std::to_string(target.fact);
    case scene::Target::Kind::kNone:
      return "";
  }
  return "";
}

// Registers the stage's nodes, messages, links and facts as named widgets. The names are built only
// when a widget is looked up.
void name_places(PanelContext& c, Surface& s, std::vector<scene::HitRegion> hits) {
  if (c.gui.picture) return;
  const ImVec2 origin = s.at(0, 0);
  const float k = c.gui.k;
  c.gui.widgets.add_later([hits = std::move(hits), origin, k](WidgetRegistry::Places& places) {
    // If two regions have the same name, the one drawn last wins.
    for (auto region = hits.rbegin(); region != hits.rend(); ++region) {
      const bool is_link = region->target.kind == scene::Target::Kind::kLink;
      scene::Point on = region->is_lane ? picture::between(region->a, region->b, 0.5F) : region->a;
      // A link is named where no message lies on it.
      for (const float along : {0.3F, 0.15F, 0.6F, 0.85F}) {
        if (is_link) on = picture::between(region->a, region->b, along);
        if (!is_link || scene::hit(hits, on) == region->target) break;
      }
      const ImVec2 at{origin.x + k * on.x, origin.y + k * on.y};
      places.emplace(place_name(region->target),
                     WidgetRegistry::Place{{at.x - 2, at.y - 2}, {at.x + 2, at.y + 2}, true});
    }
  });
}

// The menu of the views stands in the table's foot, or else above the picture. Where the ring and
// the table do not both fit, a button shows the other one.
void draw_step_views(PanelContext& c, Surface& s, float top) {
  constexpr float kBesideMenu = 120;
  const Layout& l = c.layout;
  const float right = s.w() - 10;
  bool& ring_first = c.state.own<WatchState>().ring_first;
  const auto swaps = [&s, top](const char* name, const std::string& label, float end) {
    const float w = s.list().width(label, {.size = 14}) + 16;
    return button(s, name, {end - w, top, w, kViewMenuHeight}, {.label = label});
  };
  if (has_ring_button(l)) {
    ring_first = swaps("view.ring", tr("Show the ring"), right) || ring_first;
    return;
  }
  draw_view_menu(c, s, {right, top});
  if (l.table_gives_way && swaps("view.table", tr("Show the table"), right - kBesideMenu)) {
    ring_first = false;
    show_view(c.state, StageView::kRing);
  }
}

// Draws Step's table and what belongs below it. Returns where the picture begins.
float draw_step_table(PanelContext& c, Surface& s, Surface& controls) {
  // The button lies on the table, so it takes the mouse first.
  draw_step_views(c, controls, c.layout.table.bottom() - kViewMenuHeight - 2);
  const picture::Table table = draw_table(c, s, c.layout.table, picture::Density::kStep);
  const auto rule = [&s](float y) {
    s.list().line({0, y + 0.5F}, {s.w(), y + 0.5F}, {.stroke = s.t().divider, .width = 1});
  };
  float y = c.layout.table.bottom();
  if (!has_ring_button(c.layout)) rule(y);
  const float used = has_ring_button(c.layout)
                         ? 0
                         : c.part<StepInWatch>().draw_below_table(
                               c, controls, {0, y, s.w(), s.h() - y}, table.columns);
  if (used > 0 && s.h() - y - used >= kLeastRingHeight) rule(y + used);
  return y + used;
}

}  // namespace

void draw_stage(PanelContext& c) {
  Pane s(c.gui, "###stage", c.layout.stage, c.gui.theme->canvas);
  UiState& state = c.state;
  const bool small = c.layout.small;
  scene::Told told = c.run.told();
  if (std::optional<scene::Told> accounted = c.part<StepInWatch>().told()) {
    told = *std::move(accounted);
  } else if (state.stepped == c.view.position && told.event != c.view.position.events) {
    told = c.run.told_of_event(c.view.position.events);
  }
  // A caption goes when its fact does, because a jump to this moment would not find it either.
  const auto& facts = c.run.facts();
  const bool forgotten = !facts.empty() && state.told.event < facts.front().event;
  if (!told.what.empty() || forgotten) state.told = std::move(told);
  const bool roomy = c.layout.beside || c.layout.stacked;
  if (!roomy && state.stage_view == StageView::kBoth) {
    state.stage_view = StageView::kSequence;
    state.notice =
        tr("ring and sequence need more room: close the pane [F4] or enlarge the window");
  }
  const StageView shown = state.stage_view;
  if (state.shown.has(Show::kDemo) || c.gui.picture) {
    const StageBoxes boxes = split_stage(shown, {0, 0, s.w(), s.h()}, c.layout.beside);
    std::vector<scene::HitRegion> shown_hits;
    if (boxes.has_ring) draw_ring(c, s, boxes.ring, shown_hits);
    if (boxes.has_sequence) draw_sequence(c, s, boxes.sequence, shown_hits);
    name_places(c, s, std::move(shown_hits));
    return;
  }

  // The controls must handle the mouse before the pictures do, but be drawn after the pictures. So
  // they have their own surface.
  Surface controls(c.gui);
  const float x = small ? 12.0f : 24.0f;
  const bool has_table = c.layout.table.h > 0;
  float top = c.layout.class_stage || has_table ? 0 : draw_own_sentence(c, controls, x, 8);
  scene::Box head = draw_stage_head(c, controls, top);
  if (has_table) {
    // The table keeps its place, so a sentence about an own core takes the picture's room.
    const float below = draw_step_table(c, s, controls);
    top = std::max(below, draw_own_sentence(c, controls, x, std::min(below + 8, s.h() - 64)));
    head.h = top;
  } else if (state.shown.has(Show::kStep)) {
    draw_step_views(c, controls, head.bottom() + 4);
    if (!c.layout.narrow) head.h += kViewMenuHeight + 4;
  }
  if (has_table && s.h() - top < kLeastRingHeight) {
    s.flush();
    return controls.flush();
  }
  const auto from = [&s](float y) { return scene::Box{0, y, s.w(), std::max(1.0F, s.h() - y)}; };
  if (c.layout.class_stage) {
    draw_step_stage(c, s, from(head.bottom() + length(Gap::kSmall)));
    s.flush();
    return controls.flush();
  }

  std::vector<scene::HitRegion> hits, ring_hits;
  hits.reserve(2048);
  const scene::Box stage = from(shown == StageView::kRing ? top : head.bottom());
  const StageBoxes boxes = split_stage(shown, stage, c.layout.beside);
  // History leaves room for one row of tabs by itself.
  if (shown == StageView::kHistory) draw_history(c, s, from(head.bottom() - (small ? 34 : 46)));
  if (boxes.has_ring) draw_ring(c, s, boxes.ring, ring_hits, head);
  if (boxes.has_sequence) draw_sequence(c, s, boxes.sequence, hits);
  if (shown == StageView::kBoth) {
    const scene::Box& b = boxes.sequence;
    const scene::Point end =
        b.y > stage.y ? scene::Point{b.right(), b.y} : scene::Point{b.x, b.bottom()};
    s.list().line({b.x, b.y}, end, {.stroke = s.t().divider, .width = 1});
  }
  // If both views are shown, a node's widget name refers to its circle in the ring.
  hits.insert(hits.end(), ring_hits.begin(), ring_hits.end());
  name_places(c, s, std::move(hits));
  s.flush();
  controls.flush();
}

}  // namespace ui
