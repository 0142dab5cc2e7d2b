#include "app/presenting/pictures.h"

#include <utility>

#include "app/explaining/explain/compare.h"
#include "app/explaining/explain/row_note.h"
#include "app/simulation/analysis/reach.h"

namespace presenting {
namespace {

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
