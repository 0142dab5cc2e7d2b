// The list of stops, with the number of hits of each.
#include "app/front_ends/window/common/signs.h"
#include "app/front_ends/window/features/step/actions.h"
#include "app/front_ends/window/features/step/pages/step.h"
#include "app/front_ends/window/features/step/requests.h"
#include "app/front_ends/window/features/step/scenario/scripting.h"
#include "app/front_ends/window/features/step/step_state.h"
#include "app/front_ends/window/features/watch/requests.h"

namespace ui {
namespace {

// A count is shown only when the whole run has been searched.
std::string hit_count(const PanelContext& c, std::size_t stop) {
  const step::HitFinder& hits = c.part<Stepping>().hits();
  if (hits.failed()) return "";
  if (stop < step::kStopKinds && !hits.is_reported(stop)) return tr("not reported");
  if (!hits.done()) return "…";
  const std::size_t count = hits.count(stop, c.state.own<StepState>().stops.node);
  return count == 0 ? tr("never") : std::to_string(count) + "×";
}

bool draw_stop_row(Column& page, const std::string& name, bool ticked, const std::string& text,
                   const scene::Style& style, const std::string& count) {
  return page
      .item(name, {.padding = Gap::kTight},
            [&](Column& item) {
              item.between({drawing::tick_box(ticked)},
                           [&](Column& middle) { middle.text(text, style); },
                           {piece::label(count, item.type().faint), piece::space(Gap::kNone)});
            })
      .clicked;
}

std::string where_words(raft::NodeId node) {
  return node == raft::kNoNode ? tr("at any node") : tr("at {1}", words::names({node}));
}

void draw_node_menu(PanelContext& c) {
  if (!ImGui::IsPopupOpen("menu.stops")) return;
  std::vector<raft::NodeId> nodes{raft::kNoNode};
  for (const sim::NodeView& node : c.view.nodes) nodes.push_back(node.id);
  raft::NodeId& chosen = c.state.own<StepState>().stops.node;
  std::vector<MenuItem> items;
  for (const raft::NodeId node : nodes)
    items.push_back({.name = "stops.at:" + std::to_string(node.value),
                     .label = where_words(node),
                     .checked = node == chosen});
  const int picked = menu(c.gui, "menu.stops", c.state.menu_at, "", items);
  if (picked >= 0) chosen = nodes[static_cast<std::size_t>(picked)];
}

void draw_node_filter(PanelContext& c, Column& page) {
  scene::Box place;
  const Piece filter = drawing::chip(
      "stops.node",
      {.label = where_words(c.state.own<StepState>().stops.node), .kind = ButtonKind::kQuiet}, [&] {
        ImGui::OpenPopup("menu.stops");
        c.state.menu_at = page.surface().at(place.x, place.bottom());
      });
  page.line({piece::label(tr("Stop when"), page.type().heading), piece::fill(),
             piece::located(place, filter)});
  page.gap(Gap::kSmall);
}

}  // namespace

void draw_stop_kind(PanelContext& c, Column& page, const std::string& prefix, std::size_t place) {
  auto& kinds = c.state.own<StepState>().stops.kinds;
  const step::StopKind& kind = step::stop_kinds()[place];
  const scene::Style& style = kinds[place] ? page.type().body : page.type().soft;
  if (draw_stop_row(page, prefix + std::string(kind.name), kinds[place], tr(kind.text), style,
                    hit_count(c, place))) {
    kinds.flip(place);
    c.state.own<StepState>().chose_stops = true;
  }
}

std::string stops_summary(const PanelContext& c) {
  std::vector<std::string> all;
  for (const Scripting::Stop& stop : c.part<Scripting>().stops())
    all.push_back(tr("before line {1}", stop.line));
  if (session::Session* const session = c.run.session()) {
    for (const scenario::Predicate& typed : session->breakpoints())
      all.push_back(tr("when {1}", scenario::print(typed)));
  }
  for (std::size_t i = 0; i < step::kStopKinds; ++i) {
    if (c.state.own<StepState>().stops.kinds[i] &&
        (i != step::kDifferenceStop || c.part<Stepping>().is_foreign()))
      all.push_back(tr("when {1}", tr(step::stop_kinds()[i].text)));
  }
  if (all.empty()) return tr("none");
  return all.size() == 1 ? all.front() : tr("{1}, and {2} more", all.front(), all.size() - 1);
}

void draw_stop_list(PanelContext& c, Column& page) {
  draw_stop_choices(c, page);
  draw_node_menu(c);
}

void draw_stop_choices(PanelContext& c, Column& page) {
  session::Session* const session = c.run.session();
  draw_node_filter(c, page);
  for (const Scripting::Stop& stop : c.part<Scripting>().stops()) {
    if (draw_stop_row(page, "stop:line" + std::to_string(stop.line), true,
                      tr("line {1} is next", stop.line), page.type().body,
                      stop.at ? "1×" : tr("never")))
      c.out.emplace_back(InScript{InScript::What::kToggleStop, stop.line});
  }
  if (c.part<Stepping>().is_foreign()) draw_stop_kind(c, page, "stop:", step::kDifferenceStop);
  draw_stop_kind(c, page, "stop:", step::kViolationStop);
  // A trace has no dialog with more stops, so it lists them all.
  for (std::size_t i = 0; i < step::kViolationStop; ++i) {
    const std::string_view name = step::stop_kinds()[i].name;
    const bool usual = name == "append-refused" || name == "leader" ||
                       ((name == "compaction" || name == "snapshot-sent") &&
                        c.part<Stepping>().hits().count(i, {}) > 0) ||
                       (name == "entries-removed" && !c.part<Stepping>().is_foreign());
    if (usual || c.state.own<StepState>().stops.kinds[i] || session == nullptr)
      draw_stop_kind(c, page, "stop:", i);
  }
  if (session == nullptr) return;
  const std::vector<scenario::Predicate>& typed = session->breakpoints();
  for (std::size_t i = 0; i < typed.size(); ++i) {
    if (draw_stop_row(page, "stop:" + std::to_string(i), true, scenario::print(typed[i]),
                      page.type().code, hit_count(c, step::kStopKinds + i)))
      c.out.emplace_back(ForgetStop{i});
  }
  const step::HitFinder& hits = c.part<Stepping>().hits();
  page.gap(Gap::kSmall);
  page.line({piece::touchable("stops.more",
                              drawing::link(piece::label(tr("More stops…"), page.type().soft)), {},
                              c.sends(action::kStops)),
             piece::fill(),
             piece::label(hits.done() ? "" : std::to_string(hits.permille() / 10) + " %",
                          page.type().faint)});
}

}  // namespace ui
