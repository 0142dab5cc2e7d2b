// Shows two branches side by side, read-only, each with its stage and its logs. differences.cc
// draws the pane beside them.
#include <algorithm>
#include <cmath>

#include "app/explaining/explain/compare.h"
#include "app/explaining/explain/run_words.h"
#include "app/explaining/explain/situation.h"
#include "app/front_ends/window/common/panels.h"
#include "app/front_ends/window/features/watch/panels/watch_panels.h"
#include "app/front_ends/window/features/watch/watch_state.h"
#include "app/pictures/scene/target.h"
#include "app/simulation/analysis/stores.h"
#include "app/simulation/teller/labels.h"

namespace ui {
namespace {

struct Side {
  const char* letter;
  std::string name;
  const sim::ClusterView& view;
  const std::deque<sim::Fact>& facts;
  presenting::Marks marks;
  bool ended = false;
};

// Branch B has no stage that lasts, so its repeated entries are kept here from frame to frame.
struct RepeatsOfB {
  explain::RepeatedEntries entries;
  std::size_t branch = 0;
  int frame = 0;
};

const std::vector<explain::RepeatedEntry>& repeats_of_b(PanelContext& c) {
  RepeatsOfB& kept = c.state.own<RepeatsOfB>();
  session::Session& b = c.compare->b();
  if (kept.branch != c.compare->other() || kept.frame + 1 < ImGui::GetFrameCount())
    kept = {.entries = {}, .branch = c.compare->other()};
  kept.frame = ImGui::GetFrameCount();
  kept.entries.update(b.facts(), b, b.view());
  return kept.entries.list();
}

void draw_branch_letter(Surface& s, const scene::Box& box, const Side& side) {
  s.list().rect(box, 5, s.pen().stroked(s.t().ink, 1.5F));
  s.list().text(box.x + box.w / 2, box.y + box.h / 2 + 5, side.letter,
                {.size = 14, .color = s.t().ink, .weight = 600, .anchor = scene::Anchor::kMiddle});
}

void draw_side(PanelContext& c, Surface& s, const scene::Box& box, const Side& side,
               const explain::Differences& all) {
  const scene::Theme& t = s.t();
  constexpr float kTitle = 46;
  s.list().rect({box.x, box.y, box.w, kTitle}, 0, {.fill = t.panel});
  draw_branch_letter(s, {box.x + 16, box.y + 11, 24, 24}, side);
  raft::Index commit;
  for (const sim::NodeView& node : side.view.nodes) commit = std::max(commit, node.commit);
  const std::string facts = tr("term {1}   leader {2}   commit {3}", side.view.led_term().value,
                               words::node_label(side.view.leader), commit.value);
  const scene::Style small{.size = 13, .color = t.ink2, .anchor = scene::Anchor::kEnd};
  const float w = s.list().width(facts, small);
  const bool fits = box.w - w > 170;
  if (fits) s.list().text(box.right() - 16, box.y + 28, facts, small);
  s.list().text_within(
      box.x + 52, box.y + 28.5f,
      side.ended
          ? tr("{1}, ended at {2}", side.name, sim::short_text({side.view.position.at.millis}))
          : side.name,
      box.w - 68 - (fits ? w + 12 : 0.0f), {.size = 15, .color = t.ink, .weight = 600});

  const explain::Headline headline =
      c.run.covers().any() ? explain::Headline{} : explain::situation_of(side.view);
  s.list().text_within(box.x + 16, box.y + kTitle + 24, headline.first.capitalised().text(),
                       box.w - 32, {.size = 15, .color = t.ink, .weight = 600});
  constexpr float kAboveRing = kTitle + 32;
  presenting::RingLook look{
      .box = {box.x, box.y + kAboveRing, box.w, std::max(1.0f, box.h - kAboveRing)},
      .heartbeat_replies = c.state.own<WatchState>().heartbeat_replies,
      .differences = &all,
      .request = headline.request};
  if (c.state.selected.kind == scene::Target::Kind::kNode) look.selected = c.state.selected;
  if (c.compare->first()) look.differs_first = c.compare->first()->node;
  presenting::Stage stage;
  const std::vector<session::Milestone> no_milestones;
  stage.show({.view = side.view,
              .facts = side.facts,
              .milestones = no_milestones,
              .violations = {},
              .event = side.view.position.events,
              .has_logs = false},
             c.run.covers(), {});
  const std::vector<scene::HitRegion> hits = presenting::draw_ring(s.pen(), stage, look).hits;
  const std::string name = std::string("compare.stage.") + side.letter;
  const Touch touch = s.touch(name, look.box, true, false);
  const scene::Target over = touch.hovered ? scene::hit(hits, s.mouse()) : scene::Target{};
  if (touch.clicked)
    c.state.selected = over.kind == scene::Target::Kind::kNode ? over : scene::Target{};
}

void draw_side_logs(PanelContext& c, Surface& s, const scene::Box& box, const Side& side,
                    const Side& other, const explain::Differences& all) {
  // Both sides have the same columns, and their nodes in the same order.
  const picture::Table rows = presenting::draw_logs(s.pen(), side.view, side.marks,
                                                    {.box = box,
                                                     .islands = false,
                                                     .progress = c.state.details,
                                                     .selected = c.state.selected_node(),
                                                     .other = &other.view,
                                                     .other_marks = &other.marks,
                                                     .differences = &all});
  draw_branch_letter(s, {rows.left + 36, rows.head - 10, 20, 20}, side);
}

}  // namespace

void draw_comparison(PanelContext& c) {
  const scene::Theme& t = *c.gui.theme;
  explain::Comparison& compare = *c.compare;
  const sim::ClusterView& b = compare.b().view();
  const explain::Differences all = explain::differences(c.view, b);
  const auto marks_of = [](const sim::ClusterView& view, const std::deque<sim::Fact>& facts,
                           const std::vector<explain::RepeatedEntry>& repeats) {
    presenting::Marks marks{.overdue = analysis::overdue_index(view, facts)};
    marks.repeats = repeats;
    return marks;
  };
  const std::deque<sim::Fact>& facts_b = compare.b().facts();
  const Side sides[] = {
      {"A", compare.name_a(), c.view, c.run.facts(),
       marks_of(c.view, c.run.facts(), c.stage.marks().repeats), false},
      {"B", compare.name_b(), b, facts_b, marks_of(b, facts_b, repeats_of_b(c)), compare.ended()}};
  {
    Pane s(c.gui, "###stage", c.layout.stage, t.canvas);
    const float half = std::round(s.w() / 2);
    draw_side(c, s, {0, 0, half, s.h()}, sides[0], all);
    draw_side(c, s, {half, 0, s.w() - half, s.h()}, sides[1], all);
    s.list().line({half, 0}, {half, s.h()}, {.stroke = t.divider, .width = 1});
  }
  scene::Box logs = c.layout.logs, pane = c.layout.pane;
  if (!c.layout.has_pane) {
    const float wide = std::min(360.0f, logs.w * 0.42f);
    logs.w -= wide;
    pane = {logs.right(), logs.y, wide, logs.h};
  }
  if (c.layout.has_logs) {
    Pane s(c.gui, "###compare_logs", logs, t.panel);
    const float half = std::floor(s.w() / 2);
    draw_side_logs(c, s, {0, 0, half, s.h()}, sides[0], sides[1], all);
    draw_side_logs(c, s, {half, 0, half, s.h()}, sides[1], sides[0], all);
    s.list().line({half, 0}, {half, s.h()}, {.stroke = t.divider, .width = 1});
    s.list().line({0, 0.5f}, {s.w(), 0.5f}, {.stroke = t.divider, .width = 1});
  }
  Pane s(c.gui, "###compare_words", pane, t.panel, true);
  Column page(s, pane_margin(c.layout), Gap::kMedium);
  draw_differences(c, page, all);
  page.scroll_if_needed();
  s.list().line({0.5f, 0}, {0.5f, std::max(s.h(), 2000.0f)}, {.stroke = t.divider, .width = 1});
}

}  // namespace ui
