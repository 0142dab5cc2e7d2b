// The changes of a node that the table in the middle of the window has no column for.
#include <algorithm>
#include <iterator>
#include <string_view>

#include "app/explaining/step/value_names.h"
#include "app/front_ends/window/features/step/pages/step.h"
#include "app/front_ends/window/features/watch/questions.h"
#include "app/presenting/for_desk/logs.h"
#include "app/simulation/analysis/nodes.h"

namespace ui {
namespace {

// The table has the progress of only one leader.
bool is_in_table(const step::Change& change, bool has_progress) {
  // The first words of the changes' names.
  constexpr std::string_view kInTable[] = {"role",    "term",   "vote",    "last",
                                           "stabled", "commit", "applied", "snapshot"};
  const std::string_view word = std::string_view(change.name).substr(0, change.name.find(' '));
  if (word == "match" || word == "next" || word == "progress") return has_progress;
  return std::find(std::begin(kInTable), std::end(kInTable), word) != std::end(kInTable);
}

}  // namespace

void draw_step_state(const PanelContext& c, Column& page, const step::NodeAccount& node) {
  constexpr std::size_t kMost = 12;
  Pieces values;
  std::size_t count{};
  const sim::NodeView* const leader = presenting::marking_leader(c.view, c.state.selected_node());
  const bool has_table = c.layout.table.h > 0;
  const bool has_progress =
      leader == nullptr || leader->id == node.node || !analysis::leads(*c.view.node(node.node));
  for (const step::Change& change : node.changes) {
    // A timer counts only where nothing else has changed. The input names a finished sync.
    const bool is_noise = change.minor != node.changes.front().minor || change.name == "syncs";
    if (is_noise || (has_table && is_in_table(change, has_progress)) || ++count > kMost) continue;
    const std::string text = short_value(change.before.shown().text()) + " → " +
                             short_value(change.after.shown().text());
    values.push_back(askable(c, "step." + change.name + ":",
                             named_value(page, step::shown_name(change.name), text),
                             question_of_name(node.node, change.name)));
  }
  if (values.empty()) return;
  if (count > kMost)
    values.push_back(piece::label(tr("and {1} more", count - kMost), page.type().faint));
  values.insert(values.begin(), piece::label(tr("Changed"), bold(page.type().small)));
  page.flow(values, Gap::kSmall);
}

}  // namespace ui
