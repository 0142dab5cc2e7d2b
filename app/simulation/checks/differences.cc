#include "app/simulation/checks/differences.h"

#include <variant>

#include "app/simulation/fact_words/difference.h"

namespace check {

void DifferenceFinder::on_fact(const sim::Fact& fact) {
  const auto* const note = std::get_if<kv::Note>(&fact.detail);
  if (note == nullptr || note->kind != kv::NoteKind::kDiffers) return;
  const words::Narration told = words::difference_words(fact.node, *note->difference);
  const sim::Position at{fact.at, fact.event};
  found_.push_back({.name = "reference",
                    .at = at,
                    .evidence = at,
                    .node = fact.node,
                    .peer = note->difference->peer,
                    .text = told.what,
                    .rule = told.reason,
                    .deed = told.what});
}

void DifferenceFinder::after_event(const sim::ClusterView& /*view*/) { wants_view_ = false; }

}  // namespace check
