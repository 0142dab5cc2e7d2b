#include "app/pictures/desk_picture/node_glyph.h"

#include <algorithm>

#include "app/pictures/desk_picture/log_cells.h"
#include "app/pictures/scene/term_mark.h"
#include "app/simulation/analysis/majority.h"
#include "app/simulation/fact_words/labels.h"
#include "app/support/words/tr.h"

namespace scene {

using words::tr;

namespace {

using sim::NodeState;
using sim::RoleName;

constexpr float kHalfTurn = 3.14159265f;

void draw_role_ring(const Pen& pen, float x, float y, float r, const NodeGlyph& glyph) {
  const float k = r / 36;
  DisplayList& list = pen.list;
  const float around = 2 * kHalfTurn * (r + 9 * k);
  // A paused node has the plain ring, whatever its role.
  switch (glyph.state == NodeState::kPaused ? RoleName::kFollower : glyph.role) {
    case RoleName::kLeader:
      for (const float out : {6.0f, 12.0f}) {
        list.circle(x, y, r + out * k,
                    glyph.in_vain
                        ? pen.dashed(pen.t.ink, 2.4f * k, around / 14 * 0.6f, around / 14 * 0.4f)
                        : pen.stroked(pen.t.ink, 2.4f * k));
      }
      break;
    case RoleName::kCandidate:
      list.circle(x, y, r + 9 * k,
                  pen.dashed(pen.t.ink, 3.2f * k, around / 16 * 0.62f, around / 16 * 0.38f));
      break;
    case RoleName::kPreCandidate:
      list.circle(x, y, r + 9 * k, pen.dotted(pen.t.ink, 3.6f * k, around / 30));
      break;
    case RoleName::kLearner:
      list.arc(x, y, r + 9 * k, 180, 360, pen.stroked(pen.t.control, 2 * k));
      break;
    case RoleName::kNone:
      break;  // not a member, or unknown
    case RoleName::kFollower:
      list.circle(x, y, r + 9 * k, pen.stroked(pen.t.mesh, 2 * k));
      break;
  }
}

// A node that is down has no state in memory, so no term is shown.
void draw_down(const Pen& pen, float x, float y, const NodeGlyph& glyph) {
  DisplayList& list = pen.list;
  const float r = glyph.r, k = r / 36;
  list.circle(x, y, r, pen.dashed(pen.t.control, 2 * k, 5 * k, 4 * k).with_fill(pen.t.canvas));
  const float d = r * 0.7f;
  list.line({x - d, y - d}, {x + d, y + d}, pen.stroked(pen.t.mesh, 2.4f * k));
  list.line({x - d, y + d}, {x + d, y - d}, pen.stroked(pen.t.mesh, 2.4f * k));
  const Style style{.size = 21 * k, .color = pen.t.ink2, .weight = 600, .anchor = Anchor::kMiddle};
  const float w = list.width(glyph.name, style) + 8 * k;
  list.rect({x - w / 2, y - 13 * k, w, 26 * k}, 3 * k, {.fill = pen.t.canvas});
  list.text(x, y + 7.5f * k, glyph.name, style);
}

void draw_core(const Pen& pen, float x, float y, const NodeGlyph& glyph) {
  DisplayList& list = pen.list;
  const float r = glyph.r, k = r / 36;
  const bool halted = glyph.state == NodeState::kHalted;
  draw_term_disc(pen, x, y, r, glyph.term, 2 * k);
  if (halted) list.circle(x, y, r, pen.stroked(pen.t.danger, 2 * k));
  const Color on = pen.t.on_term(glyph.term);
  const bool sign = halted || glyph.state == NodeState::kPaused;
  // The term stays large enough to read, even in a small node.
  const float term_size = std::max(11.5f, 11.5f * k);
  const float up = sign ? 0 : 0.8f * (term_size - 11.5f * k);
  list.text(x, y + (sign ? -3 : 2.5f) * k - up, glyph.name,
            {.size = name_size_of(r), .color = on, .weight = 600, .anchor = Anchor::kMiddle});
  if (glyph.state == NodeState::kPaused) {
    for (const float dx : {-7.0f, 2.0f})
      list.rect({x + dx * k, y + 5 * k, 5 * k, 15 * k}, 1, {.fill = on});
  } else if (halted) {
    list.path(polygon(x, y + 13 * k, 8.5f * k, 8, 22.5f), true,
              {.fill = pen.t.danger, .stroke = pen.t.canvas, .width = 1.6f * k});
    list.line({x - 4 * k, y + 13 * k}, {x + 4 * k, y + 13 * k},
              {.stroke = pen.t.canvas, .width = 2.2f * k});
  } else {
    const std::string term = words::figure_text(glyph.term.value, glyph.term_untold);
    const Style style{.size = term_size, .color = on, .weight = 500, .anchor = Anchor::kMiddle};
    const std::string words = tr("term {1}", term);
    // A small disc may have room only for the number. A narrow digit must not decide that.
    const float wide =
        list.width(r < 30 ? tr("term {1}", std::string(term.size(), '0')) : words, style);
    list.text(x, y + 18.5f * k, wide < 1.78f * glyph.r ? words : term, style);
  }
}

}  // namespace

void draw_term_disc(const Pen& pen, float x, float y, float r, raft::Term term,
                    float hollow_width) {
  if (term.value == 0) {
    pen.list.circle(x, y, r, pen.stroked(pen.t.control, hollow_width).with_fill(pen.t.canvas));
    return;
  }
  pen.list.circle(x, y, r, pen.filled(pen.t.term(term)));
  hatch_term(pen, {x, y}, r, term, TermGround::kFilled);
}

void draw_term_badge(const Pen& pen, float x, float y, float r, raft::Term term,
                     sim::Untold untold) {
  draw_term_disc(pen, x, y, r, term, 1.6f);
  const std::string number = words::figure_text(term.value, untold);
  const float share = number.size() <= 1 ? 1.44f : number.size() == 2 ? 1.2f : 0.85f;
  const float size = std::min(r * share, 15.0f);
  pen.list.text(x, y + size * 0.36f, number,
                {.size = size,
                 .color = pen.t.on_term(term),
                 .face = Face::kMono,
                 .weight = 700,
                 .anchor = Anchor::kMiddle});
}

void draw_node(const Pen& pen, float x, float y, const NodeGlyph& glyph) {
  const float r = glyph.r, k = r / 36;
  DisplayList& list = pen.list;
  if (glyph.state == NodeState::kDown) {
    draw_down(pen, x, y, glyph);
  } else {
    draw_core(pen, x, y, glyph);
    const bool running = glyph.state != NodeState::kHalted;
    if (running) draw_role_ring(pen, x, y, r, glyph);
    if (running && glyph.timer && glyph.role != RoleName::kLeader) {
      const float share = std::clamp(*glyph.timer, 0.0f, 1.0f);
      const bool hot = share > 0.8f;
      const Color c = hot ? pen.t.accent : pen.t.ink2;
      const float around = r + 9 * k;
      if (share > 0.004f)
        list.arc(x, y, around, 0, 360 * share, pen.stroked(c, (hot ? 5.0f : 4.0f) * k));
      const Point dot = polar(x, y, around, 360 * share);
      list.circle(dot.x, dot.y, (hot ? 4.4f : 3.6f) * k * pen.t.line, {.fill = c});
    }
    if (running && glyph.role == RoleName::kLeader)
      (glyph.in_vain ? draw_hollow_crown : draw_crown)(pen, x, y - r - 19 * k, 22 * k, pen.t.ink);
  }
  if (glyph.selected) draw_selection(pen, x, y, r + 20 * k, 3 * k);
  if (glyph.hovered) list.circle(x, y, r + 20 * k, pen.stroked(pen.t.accent.faded(0.6f), 1.5f * k));
}

float draw_pips(const Pen& pen, float x, float y, const VotePips& votes) {
  DisplayList& list = pen.list;
  const float size = votes.size, step = 2 * size + votes.gap;
  const std::size_t all = votes.granted + votes.unknown + votes.refused;
  for (std::size_t i = 0; i < all; ++i) {
    const float cx = x + size + static_cast<float>(i) * step;
    if (i < votes.granted) {
      list.circle(cx, y, size, {.fill = pen.t.ink});
      const Paint cut{.stroke = pen.t.canvas, .width = size * 0.33f};
      list.line({cx - size * 0.5f, y}, {cx + size * 0.5f, y}, cut);
      list.line({cx, y - size * 0.5f}, {cx, y + size * 0.5f}, cut);
    } else if (i < votes.granted + votes.unknown) {
      list.circle(cx, y, size - 0.8f, pen.dashed(pen.t.ink3, 1.6f, 2, 2.2f));
    } else {
      list.circle(cx, y, size - 0.8f, pen.stroked(pen.t.ink2, 1.6f));
      list.line({cx - size * 0.5f, y}, {cx + size * 0.5f, y}, pen.stroked(pen.t.ink2, 1.8f));
    }
  }
  const float end = x + static_cast<float>(all) * step - votes.gap;
  if (votes.quorum == 0) return end;
  const float qx = x + static_cast<float>(votes.quorum) * step - votes.gap / 2;
  list.line({qx, y - size - 4}, {qx, y + size + 4}, pen.stroked(pen.t.ink2, 1.6f));
  return end;
}

VotePips vote_pips(const sim::NodeView& node) {
  VotePips pips;
  const auto among_voters = [&node](const std::vector<raft::NodeId>& ids) {
    const auto& voters = node.config.voters;
    return static_cast<std::size_t>(
        std::count_if(ids.begin(), ids.end(), [&voters](raft::NodeId id) {
          return std::find(voters.begin(), voters.end(), id) != voters.end();
        }));
  };
  // In a joint configuration, this counts only the incoming voters.
  pips.granted = among_voters(node.votes.granted);
  pips.refused = among_voters(node.votes.rejected);
  const std::size_t voters = node.config.voters.size();
  pips.unknown = voters > pips.granted + pips.refused ? voters - pips.granted - pips.refused : 0;
  pips.quorum = node.unknown.majority ? 0 : analysis::majority_of(voters);
  return pips;
}

}  // namespace scene
