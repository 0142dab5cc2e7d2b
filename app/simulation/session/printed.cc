#include "app/simulation/session/printed.h"

namespace session {

void PrintedFinder::see(const sim::Fact& fact) {
  const auto* note = std::get_if<kv::Note>(&fact.detail);
  const bool printed = note != nullptr && note->kind == kv::NoteKind::kPrinted;
  if (fact.event != event_) {
    event_ = fact.event;
    occasion_ = {};
    if (!printed) {
      occasion_ = {fact.kind, fact.message_type, fact.from, {}};
      if (fact.content != nullptr) {
        occasion_.term = fact.content->term;
        occasion_.refused = fact.content->reject;
      }
    }
  }
  if (!printed) return;
  // If a node prints several times during one event, join the lines into one item.
  if (!list_.empty() && list_.back().at.events == fact.event && list_.back().node == fact.node) {
    list_.back().lines += "\n" + note->why;
    return;
  }
  list_.push_back({{fact.at, fact.event}, fact.node, note->why, occasion_});
}

PrintedFinder PrintedFinder::up_to(const sim::Position& at) const {
  PrintedFinder out;
  for (const Printed& printed : list_) {
    if (printed.at.events <= at.events) out.list_.push_back(printed);
  }
  return out;
}

}  // namespace session
