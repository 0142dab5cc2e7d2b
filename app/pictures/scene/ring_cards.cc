// Draws the cards of the ring view. A card is the text beside a node.
#include <algorithm>
#include <cmath>

#include "app/pictures/scene/log_cells.h"
#include "app/pictures/scene/ring_parts.h"
#include "app/simulation/analysis/majority.h"
#include "app/simulation/analysis/nodes.h"
#include "app/simulation/fact_words/narrate.h"
#include "app/simulation/fact_words/note.h"
#include "app/support/words/tr.h"

namespace scene {

using words::tr;

namespace {

using sim::NodeState;
using sim::RoleName;

// Returns the text that follows the role during a membership change, such as ", joins".
std::string change_label(const RingContext& c, NodeId id) {
  const raft::ConfState* members = c.view.members();
  if (members == nullptr || members->outgoing.empty()) return "";
  if (holds(members->learners_next, id)) return tr(", to learn");
  const bool before = holds(members->outgoing, id), after = holds(members->voters, id);
  return before == after ? "" : tr(before ? ", leaves" : ", joins");
}

bool is_top(const RingContext& c, NodeId node) {
  return node == c.view.nodes.front().id && c.view.nodes.size() > 2;
}

// True for a candidate whose votes are known. A trace does not report them.
bool shows_votes(const sim::NodeView& node) {
  const bool asks = node.role == RoleName::kCandidate || node.role == RoleName::kPreCandidate;
  return asks && node.state == NodeState::kUp && !node.unknown.disk;
}

void draw_indexes(const RingContext& c, const sim::NodeView& node, Point at, const char* gap,
                  Anchor anchor) {
  const Style word{.size = 13, .color = c.t.ink3},
      figure{.size = 13, .color = c.t.ink, .face = Face::kMono};
  c.list.runs(at.x, at.y,
              {{tr("commit") + " ", word},
               {figure_text(node.commit.value, node.unknown.commit), figure},
               {gap + tr("applied") + " ", word},
               {figure_text(node.applied.value, node.unknown.applied), figure}},
              anchor);
}

// Shows the last line that the user's program printed, if it did so in the current event.
void draw_just_printed(const RingContext& c, const sim::NodeView& node, float x, float y) {
  const bool now = !node.printed.empty() && node.printed_event == c.view.position.events;
  if (!now || !has_room_down_to(c, node.id, y + 4)) return;
  const bool left = on_left(c, node.id);
  const float room = (left ? x - c.input.stage.x : c.input.stage.right() - x) - 20;
  const Style style{.size = c.input.small ? 13.0f : 14.0f, .color = c.t.ink, .face = Face::kMono};
  const std::string line =
      shortened(c.list.measure(), words::printed_lines(node.printed).back(), room, style);
  const float from = left ? x - c.list.width(line, style) : x + 8;
  c.list.rect({from - 8, y - 12, 2.5f, 16}, 1, {.fill = c.t.ink3});
  c.list.text(from, y, line, style);
}

// Describes what is still on a crashed node's disk, in the longest wording that fits.
std::string down_note(const RingContext& c, const sim::NodeView& node, float room) {
  if (node.unknown.term.is_covered() || node.unknown.last.is_covered()) return tr("disk keeps ?");
  const std::uint64_t held =
      node.last.value >= node.first.value ? node.last.value - node.first.value + 1 : 0;
  const Style style{.size = 13, .color = c.t.ink3};
  const std::string longest =
      tr(held == 1 ? "disk keeps term {1}, {2} entry" : "disk keeps term {1}, {2} entries",
         node.term.value, held);
  if (c.list.width(longest, style) <= room) return longest;
  const std::string shorter =
      tr(held == 1 ? "keeps term {1}, {2} entry" : "keeps term {1}, {2} entries", node.term.value,
         held);
  if (c.list.width(shorter, style) <= room) return shorter;
  return tr(held == 1 ? "keeps {1} entry" : "keeps {1} entries", held);
}

void draw_inner_card(const RingContext& c, const sim::NodeView& node) {
  const Point p = c.layout.places.at(node.id);
  const bool top = p.y < c.layout.centre.y;
  const float crown = !top && node.role == RoleName::kLeader ? 24 : 0;
  const float y = top                ? p.y + c.layout.r + 24
                  : c.layout.figures ? p.y - c.layout.r - 30 - crown
                                     : p.y - c.layout.r - 13 - crown;
  const Style title{.size = 13, .color = c.t.ink, .weight = 600, .anchor = Anchor::kMiddle};
  const std::string role = role_label(node) + change_label(c, node.id);
  const float w = c.list.width(role, title);
  c.list.rect({p.x - w / 2 - 3, y - 13, w + 6, 17}, 4, {.fill = c.t.canvas.faded(0.86f)});
  c.list.text(p.x, y, role, title);
  if (node.state == NodeState::kDown || node.state == NodeState::kHalted) return;
  if (!c.layout.figures) return;  // in a narrow ring, the indexes would cover a neighbour
  draw_indexes(c, node, {p.x, y + 17}, " ", Anchor::kMiddle);
}

bool has_inbox(const RingContext& c, NodeId node) {
  return std::any_of(c.view.messages.begin(), c.view.messages.end(), [node](const auto& message) {
    return message.to.client == 0 && message.to.node == node;
  });
}

// Draws the role and the newest log entries below the node.
void draw_card_below(const RingContext& c, const sim::NodeView& node, const sim::NodeView* leader,
                     std::uint64_t first) {
  const RingLayout& g = c.layout;
  const Point p = g.places.at(node.id);
  const float y = p.y + g.r + g.rim + 4;
  c.list.text(p.x, y, role_label(node) + change_label(c, node.id),
              {.size = 13, .color = c.t.ink, .weight = 600, .anchor = Anchor::kMiddle});
  if (c.input.inbox && has_inbox(c, node.id)) return;
  const float w = static_cast<float>(g.cells) * (g.cell_w + 2) - 2;
  draw_strip(c.pen(), p.x - w / 2, y + 7, node, leader, first, g.cells, g.cell_w, g.cell_h);
}

// On an island, only roles other than leader and follower get a label.
void draw_island_card(const RingContext& c, const sim::NodeView& node) {
  if (node.state == NodeState::kUp &&
      (node.role == RoleName::kFollower || node.role == RoleName::kLeader))
    return;
  const Point p = c.layout.places.at(node.id);
  c.list.text(p.x, p.y + c.layout.r + c.layout.rim + 8, role_label(node),
              {.size = 13, .color = c.t.ink2, .anchor = Anchor::kMiddle});
}

// Draws the role, and one line that explains it.
void draw_simple_card(const RingContext& c, const sim::NodeView& node) {
  const Point p = c.layout.places.at(node.id);
  const RingLayout& g = c.layout;
  const bool left = on_left(c, node.id);
  // Leave room for the rings of a selected leader.
  const float beside = g.r + std::max(g.card_gap - 8, 24.0f);
  const float x = left ? p.x - beside : p.x + beside;
  const float y = card_baseline(c, node.id);
  const float room = left ? x - c.input.stage.x - 8 : c.input.stage.right() - x - 8;
  const Anchor anchor = left ? Anchor::kEnd : Anchor::kStart;
  std::string title = role_label(node) + change_label(c, node.id), second;
  const bool leads = node.role == RoleName::kLeader && analysis::is_known_to_run(node);
  if (leads) {
    const bool termless = node.unknown.term && !node.unknown.term.is_covered();
    title = termless ? tr("leader, term unknown") : tr("leader of term {1}", node.term.value);
    title += change_label(c, node.id);
    const raft::ConfState* members = c.view.members();
    const bool told = members != nullptr && !members->voters.empty();
    const std::size_t of = told ? members->voters.size() : c.view.nodes.size();
    const std::uint64_t votes = node.votes_arrived;
    // Show the vote count only if it is a majority, because a trace may omit votes. Also hide it
    // after a change of members, or once a node has moved on to a later term.
    const bool covered =
        std::any_of(c.view.nodes.begin(), c.view.nodes.end(),
                    [](const sim::NodeView& one) { return one.unknown.vote.is_covered(); });
    const bool as_then =
        !covered && (!told || of == c.view.config.nodes) && c.view.term == node.term;
    if (votes >= analysis::majority_of(of) && as_then)
      second = tr("{1} of {2} voted for it", votes, of);
  } else if (node.trap) {
    second = tr("will crash at its moment");
  } else if (node.state == NodeState::kDown && !node.unknown.disk) {
    second = down_note(c, node, room);
  } else if (node.state == NodeState::kHalted) {
    second = words::trouble(node).text();
  }
  if (node.state == NodeState::kUp && node.disk_full) second = tr("its disk is full");
  c.list.text(
      x, y, title,
      {.size = c.input.small ? 14.0f : 16.0f, .color = c.t.ink, .weight = 600, .anchor = anchor});
  if (shows_votes(node)) {
    VotePips pips = vote_pips(node);
    pips.gap = 9;
    const float w = 18 * static_cast<float>(c.view.nodes.size());
    draw_pips(c.pen(), left ? x - w : x, y + 18, pips);
    return draw_just_printed(c, node, x, y + 42);
  }
  draw_just_printed(c, node, x, y + (second.empty() ? 20.0f : 40.0f));
  if (second.empty() || (is_top(c, node.id) && !has_room_down_to(c, node.id, y + 23))) return;
  const Style style{.size = c.input.small ? 13.0f : 14.0f,
                    .color = node.state == NodeState::kHalted ? c.t.danger : c.t.ink2,
                    .anchor = anchor};
  c.list.text_within(x, y + 20, second, room, style);
}

}  // namespace

// A crowded ring has no room beside the top and bottom nodes, so their cards lie inside it.
bool inner_card(const RingContext& c, NodeId node) {
  return crowded(c) && std::abs(c.layout.places.at(node).x - c.layout.centre.x) < c.layout.r;
}

float card_baseline(const RingContext& c, NodeId node) {
  const float y = c.layout.places.at(node).y;
  if (c.input.simple) return y + (is_top(c, node) ? -c.layout.r * 0.35f : -4);
  return y + (is_top(c, node) ? (c.input.small ? -28.0f : -36.0f) : -c.layout.cell_h);
}

void draw_yours(const RingContext& c, NodeId node) {
  // Omit the badge if it would hide a small node, or overlap a card that lies below the node.
  if (c.view.config.program == nullptr || c.layout.below || c.layout.r < 22) return;
  const Point p = c.layout.places.at(node);
  const Style style{.size = 13, .color = c.t.ink, .weight = 600, .anchor = Anchor::kMiddle};
  const std::string word = tr("yours");
  const float w = c.list.width(word, style) + 14, y = p.y + c.layout.r + 0.25f * c.layout.rim;
  c.list.rect({p.x - w / 2, y - 10, w, 20}, 6,
              c.pen().stroked(c.t.control, 1.2f).with_fill(c.t.raised));
  c.list.text(p.x, y + 4.6f, word, style);
}

void draw_disk_fault(const RingContext& c, const sim::NodeView& node) {
  const DiskLook look = disk_look(node);
  if (look == DiskLook::kOk || (look == DiskLook::kFull && !node.disk_full) || node.unknown.disk)
    return;
  const Point p = c.layout.places.at(node.id);
  const float size = std::max(10.0f, 0.4f * c.layout.r);
  const Point at{p.x - 0.95f * c.layout.r, p.y + 0.95f * c.layout.r};
  c.list.circle(at.x, at.y, size, {.fill = c.t.canvas});
  draw_cylinder(c.pen(), at.x - 0.55f * size, at.y - 0.7f * size, 1.1f * size, 1.4f * size, look,
                0.3f);
}

// Draws the role, disk, newest log entries and indexes on the outer side of the node.
void draw_card(const RingContext& c, const sim::NodeView& node, const sim::NodeView* leader,
               std::uint64_t first) {
  if (c.layout.bare) return draw_bare_card(c, node);
  if (!c.layout.islands.empty()) return draw_island_card(c, node);
  if (inner_card(c, node.id)) return draw_inner_card(c, node);
  if (c.layout.below) return draw_card_below(c, node, leader, first);
  if (c.input.simple) return draw_simple_card(c, node);
  const Point p = c.layout.places.at(node.id);
  const RingLayout& g = c.layout;
  DisplayList& list = c.list;
  const float w = g.card_width();
  const bool left = on_left(c, node.id);
  const float x0 = left ? p.x - g.r - g.card_gap - w : p.x + g.r + g.card_gap;
  const float y = card_baseline(c, node.id);
  const std::string label = role_label(node) + change_label(c, node.id);
  const Style title{.size = 14, .color = c.t.ink, .weight = 600};
  const float title_end = list.text(x0, y, label, title);

  const Style disk{.size = 14, .color = c.t.ink2, .face = Face::kMono, .anchor = Anchor::kEnd};
  const std::string durable = figure_text(node.durable.value, node.unknown.durable);
  const float disk_x = x0 + w - list.width(durable, disk);
  if (node.unknown.disk) {
    if (!node.unknown.durable && title_end < disk_x - 50)
      list.text(x0 + w, y, tr("durable") + " " + durable,
                {.size = 13, .color = c.t.ink3, .anchor = Anchor::kEnd});
  } else if (title_end < disk_x - 34) {
    list.text(x0 + w, y, durable, disk);
    const float level = std::min(0.9f, 0.25f + static_cast<float>(node.disk_bytes) / 4194304.0f);
    draw_cylinder(c.pen(), disk_x - 19, y - 13, 13, 16, disk_look(node), level);
    if (node.pending_epochs > 0)
      list.arc(disk_x - 31, y - 5, 5, 20, 280, c.pen().rounded(c.t.ink, 2.2f));
  }
  // If the node has an inbox, it replaces the log entries and the indexes.
  if (c.input.inbox && has_inbox(c, node.id)) return;
  draw_strip(c.pen(), x0, y + 10, node, leader, first, g.cells, g.cell_w, g.cell_h);
  const float base = y + g.cell_h + 28;
  if (node.state == NodeState::kDown && node.unknown.disk) return;
  if (node.state == NodeState::kDown) {
    // The note may be longer than the card. It extends outwards, where there is room.
    const float room = left ? x0 + w - c.input.stage.x - 8 : c.input.stage.right() - x0 - 8;
    const std::string note = down_note(c, node, room);
    const Style word{.size = 13, .color = c.t.ink3};
    list.text(std::min(x0, left ? x0 + w - list.width(note, word) : x0), base, note, word);
    return;
  }
  if (node.state == NodeState::kHalted) {
    list.text_within(x0, base, words::trouble(node).text(), w + 60,
                     {.size = 13, .color = c.t.danger});
    return;
  }
  if (shows_votes(node) && c.input.small) {
    VotePips pips = vote_pips(node);
    pips.gap = 7;
    draw_pips(c.pen(), x0, base - 5, pips);
    return;
  }
  if (!g.figures) return;
  draw_indexes(c, node, {x0, base}, c.input.small ? " " : "   ", Anchor::kStart);
  if (!shows_votes(node)) return;
  VotePips pips = vote_pips(node);
  pips.size = 7;
  pips.gap = 9;
  const bool one = pips.granted == 1;
  const std::string words =
      pips.quorum == 0 ? ""
      : node.role == RoleName::kPreCandidate
          ? tr(one ? "{1} pre-vote of {2}" : "{1} pre-votes of {2}", pips.granted, pips.quorum)
          : tr(one ? "{1} vote of {2}" : "{1} votes of {2}", pips.granted, pips.quorum);
  if (is_top(c, node.id)) {
    const float px = p.x - g.r - g.card_gap - 116;
    list.text(px, y, words, {.size = 13, .color = c.t.ink2});
    draw_pips(c.pen(), px, y + 20, pips);
  } else {
    const float end = draw_pips(c.pen(), x0, base + 22, pips) + 12;
    const Style style{.size = 13, .color = c.t.ink2};
    // On the left side, omit the text if it would run into the node.
    if (!left || end + list.width(words, style) < p.x - g.r - 8)
      list.text(end, base + 26, words, style);
  }
}

}  // namespace scene
