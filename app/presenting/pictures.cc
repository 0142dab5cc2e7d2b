#include "app/presenting/pictures.h"

#include <utility>

#include "app/explaining/explain/compare.h"
#include "app/explaining/explain/row_note.h"
#include "app/pictures/desk_picture/ring_input.h"
#include "app/simulation/analysis/reach.h"
#include "app/simulation/checks/newer.h"
#include "app/simulation/session/history_known.h"
#include "app/support/words/tr.h"

namespace presenting {
namespace {

scene::RingLayout ring_layout(const sim::ClusterView& view, const RingLook& look) {
  const scene::Box room = look.nodes.value_or(look.box);
  if (look.client_row) return scene::layout_phone_ring(view, room, look.islands);
  if (look.kind == RingKind::kBare) return scene::layout_bare_ring(view, room, look.islands);
  const bool controls = look.kind == RingKind::kSimple;
  return scene::layout_ring(view, {room, look.small, look.headline, controls});
}

std::optional<scene::Objection> objection_to(const sim::ClusterView& view, std::uint64_t request,
                                             const session::HistoryKnown& known,
                                             const scene::Theme& t) {
  for (const check::Unexplained& found : known.unexplained) {
    if (found.request != request) continue;
    const auto newer = found.newer == 0
                           ? std::nullopt
                           : check::value_told(view.requests[found.newer - 1], found.key);
    // The check finds the answer that completes a contradiction. An earlier one may be at fault.
    if (!newer)
      return scene::Objection{scene::AnswerSign::kWarning, t.danger,
                              words::tr("contradicts others")};
    return scene::Objection{
        scene::AnswerSign::kClockBack, t.warn,
        words::tr("stale: {1} was {2}", found.key, newer->value_or(words::tr("absent")))};
  }
  return std::nullopt;
}

scene::RingInput ring_input(const sim::ClusterView& view, const Marks& marks,
                            const RingLook& look) {
  scene::RingInput input;
  input.stage = look.box;
  input.small = look.small;
  input.request = look.request;
  input.skipping = look.skipping;
  input.led = marks.led;
  input.labels = look.labels;
  input.clients = look.clients;
  input.all_held = look.puzzle;
  input.inbox = look.inbox;
  input.show_heartbeat_replies = look.heartbeat_replies;
  input.selected = look.selected;
  input.hovered = look.hovered;
  input.keyboard_focus = look.keyboard_focus;
  input.pointed_nodes = marks.pointed.nodes;
  input.pointed_links = marks.pointed.links;
  input.broken = marks.broken;
  input.lost = marks.lost;
  input.tick_share = marks.tick_share;
  if (look.differences == nullptr) return input;
  for (const sim::NodeView& node : view.nodes) {
    if (look.differences->at(node.id)) input.differing.push_back(node.id);
  }
  input.differs_first = look.differs_first;
  return input;
}

scene::SimpleLogsInput logs_input(const sim::ClusterView& view, const Marks& marks,
                                  const LogsLook& look) {
  scene::SimpleLogsInput input;
  input.panel = look.box;
  input.upright = look.upright;
  input.stores = look.stores;
  input.progress = look.progress;
  input.merges = look.merges;
  input.first = look.first;
  input.last = look.last;
  input.changed = look.changed;
  input.overview = look.mouse.has_value();
  input.overdue = marks.overdue;
  input.legend = look.legend;
  input.selected = look.selected;
  input.foretells = marks.foretells;
  input.gone = marks.gone;
  input.pointed = marks.pointed.entries;
  if (look.islands) input.islands = analysis::islands_of(view);
  for (const sim::NodeView& node : view.nodes) {
    std::string note =
        look.notes && marks.foretells ? explain::row_note(view, node, marks.gone).text() : "";
    if (!note.empty()) input.notes.emplace_back(node.id, std::move(note));
  }
  if (look.differences == nullptr) return input;
  for (const explain::Differing& one : look.differences->fields) {
    if (one.commit || one.applied) input.changed.push_back({one.node, one.commit, one.applied});
  }
  for (const explain::LogDifference& entry : look.differences->entries)
    input.boxed.emplace_back(entry.node, entry.index);
  return input;
}

}  // namespace

DrawnRing draw_ring(const scene::Pen& pen, const sim::ClusterView& view, const Marks& marks,
                    const RingLook& look) {
  DrawnRing drawn{ring_layout(view, look), {}};
  scene::RingInput input = ring_input(view, marks, look);
  input.layout = &drawn.layout;
  if (marks.history != nullptr) {
    input.objection = [&](const sim::RequestView& request) {
      return objection_to(view, request.id, *marks.history, pen.t);
    };
  }
  if (Motion* const motion = look.motion) {
    input.jumps = motion->reduced;
    motion->drift.follow(drawn.layout, motion->now, motion->reduced);
    if (look.puzzle) input.departed = motion->departures.follow(view, motion->now, motion->reduced);
  }
  drawn.hits.reserve(view.nodes.size() + view.links.size() + view.messages.size());
  drawn.texts = scene::build_ring(view, input, pen.t, pen.list, drawn.hits);
  return drawn;
}

scene::SimpleLogsLayout draw_logs(const scene::Pen& pen, const sim::ClusterView& view,
                                  const Marks& marks, const LogsLook& look) {
  scene::SimpleLogsInput input = logs_input(view, marks, look);
  scene::SimpleLogsLayout layout = scene::layout_simple_logs(view, input);
  if (look.mouse) {
    const scene::SimpleHit hit = scene::hit_simple_logs(layout, *look.mouse);
    if (hit.column != nullptr) input.hovered_index = hit.column->first;
  }
  scene::build_simple_logs(view, input, layout, pen.t, pen.list);
  return layout;
}

scene::SimpleLogsLayout layout_logs(const sim::ClusterView& view, const Marks& marks,
                                    const LogsLook& look) {
  return scene::layout_simple_logs(view, logs_input(view, marks, look));
}

}  // namespace presenting
