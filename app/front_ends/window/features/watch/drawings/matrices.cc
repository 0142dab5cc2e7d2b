// Tables with one column for each node: the links, and the votes of a term.
#include <algorithm>

#include "app/front_ends/window/common/signs.h"
#include "app/front_ends/window/features/watch/drawings/drawings.h"
#include "app/front_ends/window/features/watch/pages/pane.h"
#include "app/pictures/scene/term_mark.h"
#include "app/simulation/scenario/print.h"
#include "app/simulation/teller/labels.h"

namespace ui::drawing {
namespace {

constexpr float kMatrixSide = 34, kMatrixHead = 20;

scene::Point matrix_cell(const sim::ClusterView& view, float width) {
  const float wide = std::min(42.0f, (width - kMatrixSide) / static_cast<float>(view.nodes.size()));
  return {wide, std::min(26.0f, wide)};
}

void draw_link_cell(PanelContext& c, Surface& s, const sim::LinkView& link, const scene::Box& box) {
  const scene::Theme& t = s.t();
  const std::string name =
      "matrix:" + words::node_label(link.from.node) + "->" + words::node_label(link.to.node);
  const Touch touch = s.touch(name, box);
  const sim::Command command = link.cut ? sim::Command{sim::Mend{link.from, link.to, false}}
                                        : sim::Command{sim::Cut{link.from, link.to, false}};
  if (touch.hovered)
    s.tip(name, touch,
          {"> " + scenario::print(command), tr(link.cut ? "Cut now" : "Whole now"), ""});
  const scene::Color fill = touch.held ? t.divider : touch.hovered ? t.select : t.raised;
  s.list().rect(box, 5, {.fill = fill, .stroke = t.divider, .width = 1});
  const float x = box.x + box.w / 2, y = box.y + box.h / 2;
  if (link.cut) {
    for (const float o : {-3.0f, 3.0f})
      s.list().line({x + o + 2, y - 6}, {x + o - 2, y + 6},
                    {.stroke = t.danger, .width = 2.2f * t.line, .round = true});
  } else if (link.held) {
    scene::draw_icon(s.pen(), scene::Icon::kPause, x, y, t.ink, 0.6f);
  } else {
    s.list().line({x - 6, y}, {x + 6, y},
                  {.stroke = t.ink3, .width = 1.6f * t.line, .round = true});
  }
  if (touch.clicked) c.out.emplace_back(command);
}

void draw_link_matrix(PanelContext& c, Surface& s, const scene::Box& box) {
  const scene::Style name{.size = 13, .color = s.t().ink3, .anchor = scene::Anchor::kMiddle};
  const auto [wide, high] = matrix_cell(c.view, box.w);
  float head = box.x + kMatrixSide + wide / 2, y = box.y + kMatrixHead + high / 2;
  for (const sim::NodeView& from : c.view.nodes) {
    s.list().text(head, box.y + 12, words::node_label(from.id), name);
    s.list().text(box.x + 8, y + 4.5f, words::node_label(from.id), name);
    float x = box.x + kMatrixSide + wide / 2;
    for (const sim::NodeView& to : c.view.nodes) {
      if (from.id == to.id) {
        s.list().line({x - 4, y}, {x + 4, y}, {.stroke = s.t().divider, .width = 2, .round = true});
      } else if (const sim::LinkView* link = link_between(c.view, from.id, to.id)) {
        draw_link_cell(c, s, *link, {x - wide / 2 + 2, y - high / 2 + 1, wide - 4, high - 2});
      }
      x += wide;
    }
    head += wide;
    y += high;
  }
}

void draw_vote_mark(Surface& s, float x, float y, bool granted) {
  if (!granted) return s.list().circle(x, y, 1.5f, {.fill = s.t().control});
  s.list().circle(x, y, 7, {.fill = s.t().ink});
  s.list().line({x - 3.5f, y}, {x + 3.5f, y}, {.stroke = s.t().panel, .width = 2});
  s.list().line({x, y - 3.5f}, {x, y + 3.5f}, {.stroke = s.t().panel, .width = 2});
}

}  // namespace

Piece link_matrix(PanelContext& c) {
  return {.measure =
              [&c](Surface&, float room) {
                const auto rows = static_cast<float>(c.view.nodes.size());
                return scene::Point{room, kMatrixHead + rows * matrix_cell(c.view, room).y};
              },
          .paint = [&c](Surface& s, const scene::Box& box) { draw_link_matrix(c, s, box); }};
}

Piece vote_matrix(const sim::ClusterView& view, raft::Term term, const Elected& one,
                  const Elected& other) {
  constexpr float kStep = 26, kLeastNames = 120;
  const float columns = kStep * static_cast<float>(view.nodes.size());
  Piece out;
  // The table gets no height if the pane is too narrow.
  out.measure = [columns](Surface&, float room) {
    return scene::Point{room, room < kLeastNames + columns ? 0.0f : 84.0f};
  };
  out.paint = [&view, term, &one, &other, columns](Surface& s, const scene::Box& box) {
    if (box.h == 0) return;
    const scene::Theme& t = s.t();
    s.list().text(box.x, box.y + 16, tr("granted by"), {.size = 13, .color = t.ink3});
    float x = box.right() - columns + kStep / 2;
    for (const sim::NodeView& node : view.nodes) {
      const bool first = one.voters.contains(node.id), second = other.voters.contains(node.id);
      if (first && second)
        s.list().rect({x - 12, box.y, 24, box.h}, 5,
                      {.fill = t.danger.faded(0.12f), .stroke = t.danger, .width = 1.6f * t.line});
      s.list().text(x, box.y + 16, words::node_label(node.id),
                    {.size = 13,
                     .color = first && second ? t.danger : t.ink3,
                     .anchor = scene::Anchor::kMiddle});
      draw_vote_mark(s, x, box.y + 36, first);
      draw_vote_mark(s, x, box.y + 64, second);
      x += kStep;
    }
    float y = box.y + 36;
    for (const raft::NodeId leader : {one.leader, other.leader}) {
      scene::draw_term_badge(s.pen(), box.x + 9, y, 9, term);
      s.list().text(box.x + 28, y + 4, tr("{1} as leader", words::node_label(leader)),
                    {.size = 14, .color = t.ink, .weight = 600});
      y += 28;
    }
  };
  return out;
}

}  // namespace ui::drawing
