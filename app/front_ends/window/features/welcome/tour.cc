#include "app/front_ends/window/features/welcome/tour.h"

#include <algorithm>
#include <iterator>
#include <optional>

#include "app/front_ends/window/features/lessons/panels/lessons.h"
#include "app/front_ends/window/features/welcome/drawings/spotlight.h"

namespace ui {
namespace {

// The box of a widget with some room around it, or `otherwise` if the widget is not shown.
scene::Box around_widget(const PanelContext& c, const char* name, const scene::Box& otherwise) {
  const auto place = c.gui.widgets.find(name);
  if (!place) return otherwise;
  const float k = c.gui.k, margin = length(Gap::kSmall);
  const float x = place->min.x / k - margin, y = place->min.y / k - margin;
  return {x, y, place->max.x / k + margin - x, place->max.y / k + margin - y};
}

scene::Box faults_box(const PanelContext& c) {
  return c.layout.has_faults ? c.layout.faults : around_widget(c, "menu:Session", c.layout.header);
}

struct TourStep {
  const char* title;
  const char* text;
  scene::Box (*part)(const PanelContext&);
};
constexpr TourStep kTour[] = {
    {tr_later("The ring"),
     tr_later("Each circle is a node with its own log and disk. Its colour shows its term, a crown "
              "marks the leader, and the arc is its timer. Messages fly between the nodes, and a "
              "lost message breaks apart."),
     [](const PanelContext& c) { return c.layout.stage; }},
    {tr_later("The logs"),
     tr_later(
         "A row per node, all on one axis. Dashed: a crash would lose it. Outlined: on the disk. "
         "Filled: committed, it never changes."),
     [](const PanelContext& c) { return c.layout.logs; }},
    {tr_later("Time"),
     tr_later("Space starts and stops time. Right steps one event forward, Left one back. Drag on "
              "the tape to go to any moment. Acting in the past makes a new branch, and the old "
              "future is kept."),
     [](const PanelContext& c) { return c.layout.time; }},
    {tr_later("The console"),
     tr_later(
         "Type put x 1 and Enter: a client writes a key. Tab completes. Whatever you click shows "
         "its line here, and the same line works in a file."),
     [](const PanelContext& c) { return around_widget(c, "console", c.layout.time); }},
    {tr_later("The right pane"),
     tr_later("Click a node to see its memory beside its disk, and the tables of its database. A "
              "link or a message opens here, too. Moments lists what has happened."),
     [](const PanelContext& c) { return c.layout.has_pane ? c.layout.pane : c.layout.stage; }},
    {tr_later("Faults"),
     tr_later("Cut links, make a partition, slow the network, crash nodes [F3]. Or right-click "
              "what you see."),
     faults_box},
    {tr_later("The checks"),
     tr_later("Checks test Raft's rules during the run. If one is violated, the run continues, and "
              "you see here which one and why. Now try this: choose the leader and press C."),
     [](const PanelContext& c) { return around_widget(c, "verdict", c.layout.stage); }}};

void add_tour_step(PanelContext& c, Column& column, std::size_t step) {
  const Type& type = column.type();
  const std::size_t next = step + 1;
  const bool last = next == tour_steps();
  const auto go_to = [&c](std::optional<std::size_t> to) {
    return [&c, to] { c.state.tour = to; };
  };
  column.caption(tr(kTour[step].title), type.title,
                 std::to_string(next) + " / " + std::to_string(tour_steps()), type.small_code);
  column.paragraph(tr(kTour[step].text),
                   {.size = type.subtitle.size, .color = column.theme().ink2});
  column.gap(Gap::kLarge);
  column.flow(
      {piece::button("tour.end",
                     {.label = tr("End the tour"), .key = "Esc", .kind = ButtonKind::kQuiet},
                     go_to(std::nullopt)),
       piece::fill(),
       step > 0 ? piece::button("tour.back", {.label = tr("Back")}, go_to(step - 1))
                : piece::none(),
       piece::button(
           "tour.next",
           {.label = tr(last ? "Done" : "Next"), .key = "Enter", .kind = ButtonKind::kPrimary},
           go_to(last ? std::nullopt : std::optional(next)))});
}

}  // namespace

std::size_t tour_steps() { return std::size(kTour); }

void draw_tour(PanelContext& c) {
  if (!c.state.tour || *c.state.tour >= tour_steps()) return;
  constexpr float kCardWidth = 440, kPadding = length(Gap::kLarge);
  const std::size_t step = *c.state.tour;
  const scene::Box window{0, 0, c.layout.w, c.layout.h};
  const auto content = [&](Column& column) { add_tour_step(c, column, step); };
  const float width = std::min(kCardWidth, window.w - length(Gap::kMedium));
  const float height = height_of(c.gui, width, kPadding, Gap::kLarge, content);
  const scene::Box part = kTour[step].part(c);
  c.gui.order.clear();
  Pane s(c.gui, "###tour", window, {}, false, true);
  const scene::Box card = drawing::draw_spotlight(s, part, {width, height});
  Column(s, {card.x, card.y}, card.w).padded(kPadding, Gap::kLarge, content);
}

}  // namespace ui
