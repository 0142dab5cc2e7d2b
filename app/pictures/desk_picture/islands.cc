#include "app/pictures/desk_picture/islands.h"

#include <algorithm>

#include "app/pictures/desk_picture/log_cells.h"
#include "app/pictures/desk_picture/node_glyph.h"
#include "app/pictures/desk_picture/ring_parts.h"
#include "app/simulation/analysis/followers.h"
#include "app/simulation/analysis/island_verdict.h"
#include "app/simulation/analysis/reach.h"
#include "app/simulation/fact_words/labels.h"
#include "app/support/words/tr.h"

namespace scene {

using words::tr;

bool holds(const std::vector<NodeId>& nodes, NodeId id) {
  return std::find(nodes.begin(), nodes.end(), id) != nodes.end();
}

bool covers_majority(const sim::ClusterView& view) {
  return !view.nodes.empty() && view.nodes.front().unknown.majority;
}

bool leads_in_vain(const sim::ClusterView& view, const sim::NodeView& node) {
  return analysis::is_up(node) && analysis::leads(node) && !covers_majority(view) &&
         analysis::is_cut_off(view, node);
}

void draw_islands(const RingContext& c) {
  for (const Island& island : c.layout.islands) {
    if (!c.layout.bare) {
      const Box& land = island.land;
      c.list.rect(
          land,
          std::min({land.w / 2, land.h / 2, (island.nodes.size() == 4 ? 2.5F : 2) * c.layout.r}),
          c.pen().stroked(c.t.mesh, 1.3F).with_fill(c.t.floor.over(c.t.canvas)));
      continue;
    }
    const float shore = c.layout.r + (c.input.small ? 26.0f : 44.0f);
    for (const float wide : {9.0f, 0.0f}) {
      Paint paint = c.pen().stroked(wide > 0 ? c.t.mesh.faded(0.5f) : c.t.mesh, 1.3f);
      if (wide == 0) paint.fill = c.t.floor;
      c.list.path(outline_of(c.layout, island.nodes, shore + wide, 36), true, paint);
    }
  }
}

namespace {

using analysis::IslandVerdict;

std::string island_title(IslandVerdict verdict, NodeId centre) {
  if (verdict == IslandVerdict::kNotKnown) return tr("A majority?");
  if (verdict == IslandVerdict::kNotForCentre)
    return tr("No majority for {1}", words::node_label(centre));
  return tr(verdict == IslandVerdict::kMajority ? "Majority" : "No majority");
}

std::string listed_nodes(const std::vector<NodeId>& nodes) {
  if (nodes.size() != 2) return words::names(nodes);
  return tr("{1} and {2}", words::node_label(nodes[0]), words::node_label(nodes[1]));
}

std::string ruler_words(const sim::ClusterView& view, const Island& island, IslandVerdict verdict) {
  const sim::NodeView* leader = analysis::leader_among(view, island.nodes);
  if (leader == nullptr)
    return tr(verdict == IslandVerdict::kNoMajority ? "nobody can be elected" : "nobody leads yet");
  const std::string name = words::node_label(leader->id);
  if (leader->unknown.running) return tr("{1}: {2}", name, words::role_label(*leader));
  if (const auto heard = analysis::only_heard_by(view, *leader, island.nodes)) {
    return heard->empty() ? tr("{1} hears nobody", name)
                          : tr("{1} hears only {2}", name, listed_nodes(*heard));
  }
  if (leader->unknown.term) return "";
  // Even without a majority it may commit an entry whose copies it has already counted.
  const bool strong = verdict == IslandVerdict::kMajority || verdict == IslandVerdict::kNotKnown;
  return tr(strong ? "{1} leads term {2}" : "{1} still leads term {2}", name,
            words::term_text(leader->term));
}

struct IslandCaption {
  std::string title, brief, note;
};

IslandCaption caption_of(const RingContext& c, const Island& island) {
  // The lesson asks which island has a majority, so do not show the answer.
  if (covers_majority(c.view)) return {tr("A majority?"), tr("A majority?"), ""};
  const analysis::Strength strength = analysis::strength_of(c.view, island.nodes);
  const analysis::Tally& tally = strength.tally;
  std::string count = tr("{1} of {2}", tally.voters.have, tally.voters.of);
  if (tally.is_joint())
    count = tr("{1} and {2}", count, tr("{1} of {2}", tally.outgoing.have, tally.outgoing.of));
  const IslandVerdict verdict = analysis::verdict_of(c.view, island.nodes, strength);
  const std::string title = island_title(verdict, strength.centre);
  // With little room, only the island with a majority says so.
  return {
      title + ", " + count, verdict == IslandVerdict::kNoMajority ? count : title,
      c.layout.bare || !c.view.nodes.front().foretells ? "" : ruler_words(c.view, island, verdict)};
}

}  // namespace

void draw_island_words(const RingContext& c) {
  const Box& stage = c.input.stage;
  const Style strong{.size = 14, .color = c.t.ink, .weight = 600},
      plain{.size = 14, .color = c.t.ink2};
  // Between many islands the water is narrow, and their captions would read as one.
  const float overhang = c.layout.islands.size() > 2 ? -6 : 6;
  for (const Island& island : c.layout.islands) {
    const IslandCaption caption = caption_of(c, island);
    const float room = c.layout.bare ? stage.w / static_cast<float>(c.layout.islands.size()) - 8
                                     : island.land.w + overhang;
    const std::string& title =
        c.list.width(caption.title, strong) > room ? caption.brief : caption.title;
    float w = c.list.width(title, strong);
    const float note = c.list.width(caption.note, plain), dot = c.list.width(" · ", plain);
    const bool one_line = note > 0 && w + dot + note <= room;
    if (one_line) w += dot + note;
    const Point at = island.words;
    const float x = std::max(std::min(at.x - w / 2, stage.right() - w - 4), stage.x + 4);
    const float end = c.list.text(x, at.y, title, strong);
    c.taken.push_back({x, at.y - 14, w, 18});
    const Box below{at.x - note / 2, at.y + 5, note, 18};
    if (one_line) {
      c.list.runs(end, at.y, {{" · ", plain}, {caption.note, plain}});
    } else if (note > 0 && note <= room + 16 && is_vacant(c, below) &&
               !overlaps_any(below, {c.layout.clients})) {
      c.list.text(below.x, below.y + 14, caption.note, plain);
      c.taken.push_back(below);
    }
  }
}

}  // namespace scene
