// What the sender and the receiver of a message knew, on its page in a trace.
#include "app/explaining/explain/knowledge.h"

#include "app/front_ends/window/features/watch/pages/pane.h"
#include "app/simulation/teller/labels.h"

namespace ui {
namespace {

// Returns role, term, vote, last entry and commit index.
std::vector<std::string> known_values(const explain::Knowledge& known) {
  using words::figure_text;
  const sim::NodeView& node = known.node;
  const sim::Unknown& unknown = node.unknown;
  return {words::role_label(node), figure_text(node.term.value, unknown.term),
          unknown.vote ? figure_text(0, unknown.vote) : words::node_label(node.vote),
          figure_text(node.last.value, unknown.last) +
              (known.last_term ? ":" + std::to_string(known.last_term->value) : ""),
          figure_text(node.commit.value, unknown.commit)};
}

}  // namespace

void draw_knowledge(const PanelContext& c, Column& page, std::uint64_t message) {
  const explain::MessageKnowledge* known = c.run.knowledge(message);
  if (known == nullptr) return;
  const Type& type = page.type();
  if (!known->source.empty()) {
    page.heading(tr("Sent by"));
    page.text(known->source, type.code);
  }
  page.heading(tr("What they knew"));
  const std::vector<std::string> labels = {tr("role"), tr("term"), tr("vote"), tr("log ends at"),
                                           tr("commit")};
  const auto sender = known_values(known->sender), receiver = known_values(known->receiver);
  std::vector<Pieces> rows;
  rows.reserve(labels.size());
  for (std::size_t i = 0; i < labels.size(); ++i) {
    rows.push_back({piece::text(labels[i], type.faint), piece::text(sender[i], type.code),
                    piece::text(receiver[i], type.code)});
  }
  const std::string from = words::node_label(known->sender.node.id),
                    to = words::node_label(known->receiver.node.id);
  page.table({{""},
              {tr("{1}, sending", from)},
              {known->arrived ? tr("{1}, on arrival", to) : tr("{1}, meanwhile", to)}},
             rows);
  page.rule();
}

}  // namespace ui
