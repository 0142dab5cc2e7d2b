// The inspector, and its page for a node: state, votes, and the reasons for its last decisions.
#include <algorithm>

#include "app/explaining/explain/causes.h"
#include "app/explaining/explain/run_words.h"
#include "app/front_ends/window/panels/pages/drawings/drawings.h"
#include "app/front_ends/window/panels/pages/pane.h"
#include "app/front_ends/window/state/changes.h"
#include "app/pictures/scene/fact_sign.h"
#include "app/pictures/scene/log_cells.h"
#include "app/pictures/scene/node_glyph.h"
#include "app/pictures/scene/ring.h"
#include "app/presenting/stage.h"
#include "app/simulation/analysis/facts.h"

namespace ui {
namespace {

Piece disk_state(const PanelContext& c, const Type& type, const sim::NodeView& node) {
  if (node.unknown.disk) return piece::none();
  const bool syncing = node.pending_epochs > 0;
  const std::string word = c.layout.tabbed ? "" : tr(syncing ? "syncing" : "disk");
  Piece sign = piece::joined({piece::label(word, type.small), drawing::cylinder(node)});
  sign.stretch = Piece::Stretch::kFixed;
  return piece::touchable(
      "inspector.disk", sign,
      {tr("Disk of {1}: {2} used", scene::node_label(node.id), bytes_text(node.disk_bytes)),
       syncing ? tr("{1} writes are not durable yet", node.pending_epochs)
               : tr("Everything written is durable"),
       ""});
}

void draw_node_title(const PanelContext& c, Column& page, const sim::NodeView& node) {
  const Type& type = page.type();
  // `role_since` says nothing about when a node was paused or crashed.
  const bool running = node.state == sim::NodeState::kUp && !node.unknown.role;
  const std::string role = scene::role_label(node);
  page.line({drawing::large_term_badge(node), piece::label(scene::node_label(node.id), type.title),
             piece::text(running ? tr("{1} since tick", role) : role, type.soft),
             piece::label(running ? sim::screen_text(node.role_since) : "",
                          colored(type.code, type.soft.color)),
             piece::fill(), disk_state(c, type, node)});
}

// The election timer, or for a leader the ticks until its next heartbeat.
Figure timer_figure(const PanelContext& c, const sim::NodeView& node) {
  if (!node.timer) return {tr("timer"), "–"};
  if (node.role != sim::RoleName::kLeader)
    return {tr("timer"),
            std::to_string(node.timer->elapsed) + "/" + std::to_string(node.timer->limit)};
  constexpr std::uint64_t kTick = sim::ticks(1).millis, kHundredth = kTick / 100;
  const std::uint64_t beat = node.options.heartbeat_tick;
  std::uint64_t left = beat == 0 ? 0 : (beat - node.timer->elapsed % beat) * kTick;
  const auto share = c.stage.marks().tick_share.find(node.id);
  if (share != c.stage.marks().tick_share.end())
    left -= std::min(left, static_cast<std::uint64_t>(share->second * kTick));
  return {tr("heartbeat in"), sim::short_text({left - left % kHundredth})};
}

std::vector<Figure> node_figures(const PanelContext& c, const sim::NodeView& node) {
  bool durable = false, commit = false, applied = false;
  for (const auto& change : c.changes.changed()) {
    if (change.node != node.id) continue;
    durable = change.durable;
    commit = change.commit;
    applied = change.applied;
  }
  const sim::Unknown& unknown = node.unknown;
  using scene::figure_text;
  return {{tr("term"), figure_text(node.term.value, unknown.term)},
          {tr("vote"), unknown.vote ? figure_text(0, unknown.vote) : scene::node_label(node.vote)},
          {tr("first"), figure_text(node.first.value, unknown.last)},
          {tr("last"), figure_text(node.last.value, unknown.last)},
          {tr("durable"), figure_text(node.durable.value, unknown.durable), durable},
          {tr("commit"), figure_text(node.commit.value, unknown.commit), commit},
          {tr("applied"), figure_text(node.applied.value, unknown.applied), applied},
          timer_figure(c, node)};
}

void draw_node_votes(Column& page, const sim::NodeView& node) {
  if (node.role != sim::RoleName::kCandidate && node.role != sim::RoleName::kPreCandidate) return;
  const scene::VotePips votes = scene::vote_pips(node);
  page.rule();
  page.heading(tr(node.role == sim::RoleName::kCandidate ? "Votes" : "Pre-votes"),
               votes.quorum == 0 ? tr("{1} of ?", votes.granted)
                                 : tr("{1} of {2} needed", votes.granted, votes.quorum));
  page.line({drawing::vote_pips(votes)});
}

// Draws one decision of a node. At the right is the section of the Raft paper, or the tick if the
// pane is narrow.
void draw_decision(const PanelContext& c, Column& item, sim::Instant at, const Tip& words) {
  const Type& type = item.type();
  const Piece tick =
      piece::label(sim::screen_text(at), type.small_code, sim::screen_text(c.view.position.at));
  const Piece left = c.layout.tabbed ? piece::none() : tick;
  item.line({left, piece::text(words.what, type.body), piece::fill(),
             c.layout.tabbed ? piece::right_aligned(tick.text, tick.style)
                             : piece::label(words.rule, type.faint)});
  if (!words.more.empty()) item.line({piece::blank(left), piece::text(words.more, type.small)});
}

void draw_decisions(PanelContext& c, Column& page, raft::NodeId node) {
  constexpr std::size_t kMost = 12;
  std::vector<explain::Reasoned> decisions = explain::why_list(
      c.run.facts(), node, kMost, [&](const sim::Fact& fact) { return c.run.words(fact); });
  // Decisions that a lesson hides all have the same text, so merge them into one row.
  if (c.run.covers().any()) {
    const auto same = [](const auto& one, const auto& other) {
      return one.what == other.what && one.rule.empty() && other.rule.empty();
    };
    decisions.erase(std::unique(decisions.begin(), decisions.end(), same), decisions.end());
  }
  page.rule();
  page.heading(tr("Why"), tr("newest first"));
  if (decisions.empty()) page.text(tr("No recent decisions."), page.type().small);
  for (std::size_t i = 0; i < decisions.size(); ++i) {
    const explain::Reasoned& decision = decisions[i];
    const float reason = decision.why.empty() ? 0 : line_height(page.type().small);
    if (page.skip(line_height(page.type().body) + reason + 2 * length(Gap::kTight))) continue;
    const Tip tip{decision.what.text(), decision.why.text(), decision.rule};
    const Touch touch = page.item("inspector.why." + std::to_string(i),
                                  {.focusable = false, .tip = tip, .padding = Gap::kTight},
                                  [&](Column& item) { draw_decision(c, item, decision.at, tip); });
    if (!touch.clicked) continue;
    if (const sim::Fact* fact = analysis::find_fact(c.run.facts(), decision.fact))
      c.state.selected = explain::target_of(*fact);
  }
}

void draw_node_inspector(PanelContext& c, Column& page, const sim::NodeView& node) {
  draw_node_title(c, page, node);
  if (node.state == sim::NodeState::kHalted)
    page.paragraph(words::trouble(node).text(), page.type().error);
  const scene::Box figures = draw_figures(c, page, node_figures(c, node), true);
  if (c.run.covers().any() && node.unknown != sim::Unknown{})
    page.surface().tip("inspector.covered", figures, {tr("Hidden until you answer")});
  draw_followers(c, page, node);
  draw_node_votes(page, node);
  draw_node_questions(c, page, node);
  draw_decisions(c, page, node.id);
}

}  // namespace

void draw_inspector(PanelContext& c, Column& page) {
  using Kind = scene::Target::Kind;
  const scene::Target& chosen = c.state.selected;
  if (chosen.kind == Kind::kMessage) return draw_message_inspector(c, page);
  if (chosen.kind == Kind::kFact) return draw_fact_inspector(c, page);
  if (chosen.kind == Kind::kLink) return draw_link_inspector(c, page);
  if (const sim::NodeView* node = chosen.kind == Kind::kNode ? c.view.node(chosen.node) : nullptr)
    return draw_node_inspector(c, page, *node);
  page.paragraph(tr("Click a node, a link, a message or a cell. Keys 1 to 9 choose a node."),
                 page.type().soft);
}

}  // namespace ui
