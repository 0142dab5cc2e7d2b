// The page "Events": every fact of the run, newest first, below a filter.
#include <iterator>

#include "app/explaining/explain/causes.h"
#include "app/explaining/explain/event_log.h"
#include "app/front_ends/window/panels/pages/drawings/drawings.h"
#include "app/front_ends/window/panels/pages/pane.h"
#include "app/pictures/scene/fact_sign.h"
#include "app/pictures/scene/ring.h"
#include "app/simulation/analysis/facts.h"

namespace ui {
namespace {

// Each click shows the next group of events.
Piece event_group_button(explain::EventGroup& group) {
  static constexpr const char* kGroups[] = {tr_later("all kinds"), tr_later("decisions"),
                                            tr_later("messages"), tr_later("disk"),
                                            tr_later("clients")};
  const auto now = static_cast<std::size_t>(group);
  return drawing::chip(
      "events.group",
      {.label = tr(kGroups[now]),
       .kind = group == explain::EventGroup::kAll ? ButtonKind::kPlain : ButtonKind::kChosen,
       .tip = {tr("The kinds of event in the list. Click to change"),
               tr("Decisions, messages, disk, clients"), ""}},
      [&group, now] { group = static_cast<explain::EventGroup>((now + 1) % std::size(kGroups)); });
}

void draw_event_filter(PanelContext& c, const scene::Box& box) {
  explain::EventFilter& filter = c.state.event_filter;
  Pane s(c.gui, "###events_head", box, c.gui.theme->panel);
  Column head(s, pane_margin(c.layout), Gap::kSmall);
  head.line({piece::input("events.filter", filter.text,
                          {.hint = tr("n3, t2, vote, refused…"), .mono = false}),
             piece::right_aligned(scene::grouped(c.events.lines().size()), head.type().small_code,
                                  "000 000")});
  Pieces nodes;
  for (const sim::NodeView& node : c.view.nodes) {
    const std::string name = scene::node_label(node.id);
    const bool on = explain::names_node(filter.text, node.id);
    nodes.push_back(drawing::chip(
        "events.node:" + name,
        {.label = name,
         .kind = on ? ButtonKind::kChosen : ButtonKind::kQuiet,
         .tip = {tr("Only what happened at {1}", name)}},
        [&filter, id = node.id] { filter.text = explain::with_node_toggled(filter.text, id); }));
  }
  head.gap(Gap::kSmall);
  head.line({piece::joined(nodes), piece::fill(),
             piece::at_least(Share::kQuarter, event_group_button(filter.group))});
}

void draw_event(PanelContext& c, Column& row, const explain::EventLine& line) {
  const Type& type = row.type();
  const sim::Fact* fact = analysis::find_fact(c.run.facts(), line.id);
  const std::string event = scene::grouped(line.event);
  const ItemOptions options{
      .chosen =
          c.state.selected.kind == scene::Target::Kind::kFact && c.state.selected.fact == line.id,
      .focusable = false,
      .tip = {line.what, line.why.empty() ? tr("event {1}", event) : line.why, line.rule},
      .padding = Gap::kTight};
  const auto texts = [&](Column& beside) {
    beside.caption(line.what, type.body, sim::screen_text(line.at), type.small_code);
    beside.caption(line.why, type.small, event, type.small_code);
  };
  const Touch touch = row.item("event:" + std::to_string(line.id), options, [&](Column& item) {
    item.between({drawing::fact_sign(c, fact)}, texts);
  });
  if (touch.clicked && fact != nullptr) c.state.selected = explain::target_of(*fact);
}

void draw_event_list(PanelContext& c, Column& page) {
  const auto& lines = c.events.lines();
  if (lines.empty()) {
    return page.paragraph(tr(c.state.event_filter == explain::EventFilter{}
                                 ? "Nothing has happened yet. Press Space to run."
                                 : "No event matches. Clear the filter."),
                          page.type().soft);
  }
  page.long_list(lines.size(), [&](Column& row, std::size_t newer) {
    draw_event(c, row, lines[lines.size() - 1 - newer]);
  });
}

}  // namespace

void draw_events(PanelContext& c, const scene::Box& box) {
  if (shows_moments(c)) return draw_scrolling(c, "moments", box, draw_moments);
  c.events.update(
      c.run.facts(), c.state.event_filter, [&](const sim::Fact& fact) { return c.run.words(fact); },
      c.run.telling());
  constexpr float kFilterHeight = 74;
  scene::Box rest = box;
  draw_event_filter(c, cut_top(rest, kFilterHeight));
  draw_scrolling(c, "events_list", rest, draw_event_list);
}

}  // namespace ui
