// The single values in the table of logs: what each means, and what a click on it asks.
#include <algorithm>
#include <optional>
#include <string>

#include "app/explaining/node_page/node_page.h"
#include "app/front_ends/window/features/watch/panels/expect_this.h"
#include "app/front_ends/window/features/watch/panels/watch_panels.h"
#include "app/front_ends/window/features/watch/questions.h"
#include "app/pictures/log_table/table.h"
#include "app/presenting/for_desk/logs.h"
#include "app/simulation/analysis/node_change.h"
#include "app/simulation/teller/labels.h"

namespace ui {
namespace {

using explain::NodeField;
using picture::TablePart;

struct FieldMeaning {
  std::optional<NodeField> field;
  const char* what = nullptr;
  const char* cite = nullptr;
};
// In the order of picture::Field.
constexpr FieldMeaning kFieldMeanings[] = {
    {{}, tr_later("Role: what this node does in its term"), "§5.1"},
    {NodeField::kTerm, tr_later("Term: the highest term that this node has seen"), "§5.1"},
    {NodeField::kVote, tr_later("Vote: the candidate that has its vote in this term"), "§5.2"},
    {NodeField::kFirst, tr_later("First: its oldest entry. Those before it are compacted"), "§7"},
    {NodeField::kApplied, tr_later("Applied: up to here entries are in its key-value store"),
     "§5.3"},
    {NodeField::kCommit,
     tr_later("Commit: up to here entries never change, as far as this node knows"), "§5.3"},
    {NodeField::kStoredTo, tr_later("Stabled: up to here its disk has the log"), ""},
    {NodeField::kLast, tr_later("Last: its newest entry, which may be only in memory"), ""}};

std::string indexes_words(const sim::NodeView& node) {
  const sim::Unknown& unknown = node.unknown;
  return tr("{1}: applied {2}, commit {3}, stabled {4}, last {5}", words::node_label(node.id),
            words::figure_text(node.applied.value, unknown.applied),
            words::figure_text(node.commit.value, unknown.commit),
            words::figure_text(analysis::stabled_of(node).value,
                               node.disk_lies ? sim::Untold(true) : unknown.durable),
            words::figure_text(node.last.value, unknown.last));
}

void touch_field(PanelContext& c, Surface& s, const Touch& touch, const sim::NodeView* node,
                 picture::Field field) {
  const FieldMeaning& meaning = kFieldMeanings[static_cast<std::size_t>(field)];
  Tip tip{tr(meaning.what), "", meaning.cite};
  if (node != nullptr) {
    if (field > picture::Field::kFirst) tip.more = indexes_words(*node);
    if (field == picture::Field::kStabled && node->disk_lies)
      tip.more = tr("Its disk lies, so it may lack what it has confirmed");
    offer_expectation(c, touch, node->id,
                      meaning.field ? script::field_predicate(*node, *meaning.field)
                                    : script::role_predicate(*node),
                      tip);
    offer_question(c, touch,
                   meaning.field ? question_of_field(*node, *meaning.field)
                                 : why::Question{why::Asks::kRole, node->id},
                   tip);
  }
  s.tip("logs.value:" + std::to_string(static_cast<int>(field)), touch, tip);
}

void touch_leader_mark(PanelContext& c, Surface& s, const Touch& touch,
                       const picture::TableHit& hit, raft::NodeId follower) {
  const sim::NodeView* const leader = presenting::marking_leader(c.view, c.state.selected_node());
  // An own core need not report next.
  if (leader == nullptr || (hit.part == TablePart::kNext && hit.index == 0)) return;
  const std::string own = words::node_label(leader->id), other = words::node_label(follower);
  const bool is_match = hit.part == TablePart::kMatch;
  Tip tip{
      is_match ? tr("Match: {1} knows that {2} has its log up to entry {3}", own, other, hit.index)
               : tr("Next: the next entry that {1} sends to {2} is {3}", own, other, hit.index),
      c.view.config.is_figure_2()
          ? tr("These are matchIndex and nextIndex. A refusal lowers next, and a success raises "
               "both")
          : tr("In probe, the leader sends one append and waits for its reply. In replicate, it "
               "sends on without waiting, and raises next at once"),
      "§5.3"};
  if (is_match)
    offer_question(c, touch,
                   why::Question{.asks = why::Asks::kMatch, .node = leader->id, .peer = follower},
                   tip);
  s.tip((is_match ? "logs.match:" : "logs.next:") + other, touch, tip);
}

}  // namespace

void touch_table_value(PanelContext& c, Surface& s, const Touch& touch,
                       const picture::TableHit& hit) {
  const sim::NodeView* const node = c.view.node(hit.node.value_or(raft::kNoNode));
  if (hit.part == TablePart::kField) return touch_field(c, s, touch, node, hit.field);
  if (node == nullptr) return;
  if (hit.part != TablePart::kFormer) return touch_leader_mark(c, s, touch, hit, node->id);
  Tip tip{tr("{1} has lost this entry {2}", words::node_label(node->id), hit.index)};
  offer_question(c, touch, why::Question{why::Asks::kCell, node->id, {{hit.index}, {}}}, tip);
  s.tip("logs.former", touch, tip);
}

}  // namespace ui
