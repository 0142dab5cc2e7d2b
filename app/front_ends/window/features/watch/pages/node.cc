// The page "Node": a node's memory beside its disk, its followers or votes, and its database. A
// selected message, link or event takes the node's place.
#include "app/front_ends/window/features/watch/pages/node.h"

#include <utility>

#include "app/explaining/explain/event_log.h"
#include "app/front_ends/window/common/signs.h"
#include "app/front_ends/window/features/watch/drawings/node_grids.h"
#include "app/front_ends/window/features/watch/pages/pages.h"
#include "app/front_ends/window/features/watch/panels/databases_foot.h"
#include "app/front_ends/window/features/watch/panels/expect_this.h"
#include "app/front_ends/window/features/watch/questions.h"
#include "app/front_ends/window/features/watch/requests.h"
#include "app/front_ends/window/features/watch/watch_state.h"
#include "app/pictures/scene/target.h"
#include "app/presenting/for_desk/content.h"
#include "app/presenting/for_desk/earlier_rows.h"
#include "app/presenting/offers.h"
#include "app/simulation/analysis/entries.h"
#include "app/simulation/analysis/majority.h"
#include "app/simulation/teller/labels.h"

namespace ui {
namespace {

using explain::NodeField;

// The question that the node's state raises, if it raises one.
Piece pressing_question(PanelContext& c, const sim::NodeView& node) {
  if (!can_ask(c)) return piece::none();
  const auto offer = [&](std::string label, why::Asks asks) {
    return drawing::title_button("node.why", std::move(label),
                                 c.sends(why::Question{asks, node.id}));
  };
  const raft::Index commit = analysis::committed_index(c.view);
  const analysis::EntryId newest{commit, analysis::committed_term(c.view, commit)};
  if (newest.term != raft::Term{} &&
      analysis::copy_at(c.view, node, newest) == analysis::Copy::kNone && node.id != c.view.leader)
    return offer(tr("Why is it behind?"), why::Asks::kBehind);
  if (node.role == sim::RoleName::kCandidate || node.role == sim::RoleName::kPreCandidate)
    return offer(tr("Why is it not elected?"), why::Asks::kNotLeader);
  return piece::none();
}

void draw_node_title(PanelContext& c, Column& page, const sim::NodeView& node) {
  const Type& type = page.type();
  const Piece standing = piece::text(explain::node_standing(node), type.soft);
  Piece role{.stretch = standing.stretch};
  role.measure = [&standing](Surface& s, float room) { return standing.size(s, room); };
  role.paint = [&](Surface& s, const scene::Box& box) {
    standing.draw(s, box);
    Tip tip;
    // `role_since` says nothing about when a node was paused or crashed.
    if (node.state == sim::NodeState::kUp && !node.unknown.role)
      tip.what =
          tr("{1} since tick {2}", words::role_label(node), sim::screen_text(node.role_since));
    if (tip.what.empty() && !offers_expectations(c) && !can_ask(c)) return;
    const Touch touch = s.touch("node.role", box, true, false);
    offer_question(c, touch, why::Question{why::Asks::kRole, node.id}, tip);
    offer_expectation(c, touch, node.id, script::role_predicate(node), tip);
    s.tip("node.role", touch, tip);
  };
  page.line({drawing::large_term_badge(node), piece::label(words::node_label(node.id), type.title),
             role, piece::fill(), pressing_question(c, node)});
  page.gap(Gap::kSmall);
}

Tip value_tip(const explain::NodeValue& value, const sim::NodeView& node) {
  if (value.unsynced && value.field == NodeField::kCommit)
    return {tr("Only in memory"),
            tr("Raft need not store the commit index: a leader sends it again"), "fig. 2"};
  if (value.unsynced)
    return {tr("Only in memory"),
            tr("The synced file has another value, so a crash may lose this one")};
  if (explain::has_hidden_value(node) || !node.foretells)
    return {tr("A question mark hides a value until you answer")};
  if (value.field == NodeField::kTimer && node.timer && node.role != sim::RoleName::kLeader)
    return {tr("{1} of {2} ticks have passed", node.timer->elapsed, node.timer->limit), "", "§5.2"};
  return {};
}

void draw_node_values(PanelContext& c, Column& page, const sim::NodeView& node,
                      const explain::NodeDatabase* database) {
  const std::vector<explain::NodeValue> values = explain::node_values(c.view, node, database);
  drawing::ValueGrid grid{.has_disk = database != nullptr};
  const presenting::EarlierRows* const before = rows_before_step(c);
  if (const picture::Node* was = before == nullptr ? nullptr : before->rows.node(node.id)) {
    grid.new_commit = was->commit && was->commit != node.commit.value;
    grid.new_applied = was->applied && was->applied != node.applied.value;
    grid.newly_stored = was->stabled && was->stabled != node.durable.value && !node.disk_lies;
  }
  const std::vector<scene::Box> rows = drawing::draw_value_grid(page, values, grid);
  for (std::size_t i = 0; i < rows.size(); ++i) {
    if (!rows[i].contains(page.surface().mouse())) continue;
    Tip tip = value_tip(values[i], node);
    const Touch touch = page.surface().touch("node.value", rows[i], true, false);
    offer_question(c, touch, question_of_field(node, values[i].field), tip);
    offer_expectation(c, touch, node.id, script::field_predicate(node, values[i].field), tip);
    if (!tip.what.empty()) page.surface().tip("node.value", touch, tip);
  }
}

void draw_node_votes(Column& page, const sim::NodeView& node) {
  if (node.role != sim::RoleName::kCandidate && node.role != sim::RoleName::kPreCandidate) return;
  const picture::Count votes = presenting::votes_of(node);
  page.heading(tr(node.role == sim::RoleName::kCandidate ? "Votes" : "Pre-votes"),
               votes.shows_majority
                   ? tr("{1} of {2} needed", votes.have, analysis::majority_of(votes.of))
                   : tr("{1} of ?", votes.have));
  if (votes.of > 0) page.line({drawing::seats(votes)});
}

Piece decisions_button(PanelContext& c, raft::NodeId node) {
  return drawing::chip("node.decisions", {.label = tr("List its decisions")}, [&c, node] {
    c.state.own<WatchState>().event_filter = {explain::with_node_toggled("", node),
                                              explain::EventGroup::kDecisions};
    c.state.own<WatchState>().every_event = true;
    open_page(c.state, Page::kMoments);
    if (c.state.shown.has(Show::kStep)) c.out.emplace_back(action::kWatchMode);
  });
}

void draw_node_body(PanelContext& c, Column& page, const sim::NodeView& node) {
  explain::NodeDatabase* database = c.run.database(node.id);
  if (database != nullptr) database->hurry(c.state.playing);
  draw_node_title(c, page, node);
  if (node.state == sim::NodeState::kHalted)
    page.paragraph(words::trouble(node).text(), page.type().error);
  draw_node_values(c, page, node, database);
  draw_followers(c, page, node);
  draw_node_votes(page, node);
  page.gap(Gap::kMedium);
  if (database != nullptr) {
    draw_node_tables(c, page, node, *database);
    draw_node_disk(c, page, node);
  } else {
    draw_why_missing(c, page, Part::kDisks);
    draw_why_missing(c, page, Part::kStores);
  }
  draw_node_questions(c, page, node);
  page.flow({decisions_button(c, node.id)}, Gap::kSmall);
  if (c.state.selected_node() != node.id)
    page.paragraph(tr("Click a node, a link, a message or a cell. Keys 1 to 9 choose a node."),
                   page.type().faint);
}

}  // namespace

bool draw_node_fold(PanelContext& c, Column& page, const std::string& name, const Piece& title,
                    const std::string& aside) {
  std::set<std::string>& unfolded = c.state.own<WatchState>().node_page.unfolded;
  const bool open = unfolded.contains(name);
  if (!drawing::draw_fold_title(page, "node.fold:" + name, open, title, aside)) return open;
  if (open) {
    unfolded.erase(name);
  } else {
    unfolded.insert(name);
    drawing::scroll_here(page);
  }
  return !open;
}

void draw_selected(PanelContext& c, const scene::Box& box) {
  using Kind = scene::Target::Kind;
  const Kind kind = c.state.selected.kind;
  if (kind == Kind::kMessage) return draw_scrolling(c, "selected", box, draw_message_page);
  if (kind == Kind::kFact) return draw_scrolling(c, "selected", box, draw_fact_page);
  if (kind == Kind::kLink) return draw_scrolling(c, "selected", box, draw_link_page);
  const sim::NodeView* node = presenting::usual_node(c.view, c.state.selected.node);
  const float margin = pane_margin(c.layout);
  const Column::Content foot = [&](Column& column) { draw_databases_foot(c, column, node->id); };
  // A low pane has no room to keep the foot in sight.
  constexpr float kLeastForPinnedFoot = 640;
  const bool has_foot = node != nullptr && c.run.session() != nullptr;
  const bool pinned = has_foot && box.h >= kLeastForPinnedFoot;
  scene::Box body = box, below;
  if (pinned) below = cut_bottom(body, height_of(c.gui, box.w, margin, Gap::kMedium, foot));
  {
    Pane s(c.gui, "###node", body, c.gui.theme->panel, true);
    Column page(s, margin, Gap::kMedium);
    if (std::exchange(c.state.own<WatchState>().node_page.to_top, false))
      drawing::scroll_here(page);
    if (node != nullptr) draw_node_body(c, page, *node);
    page.gap(Gap::kMedium);
    if (has_foot && !pinned) foot(page);
    page.scroll_if_needed();
  }
  if (!pinned) return;
  Pane s(c.gui, "###node_foot", below, c.gui.theme->panel);
  drawing::draw_top_border(s);
  Column column(s, margin, Gap::kMedium);
  foot(column);
}

}  // namespace ui
