#include "app/simulation/checks/entry_matcher.h"

#include <algorithm>
#include <utility>

namespace check {

using words::phrase;
using words::Phrase;

void EntryMatcher::seen(const sim::Fact& fact, const NodeLog& log, bool unknown_base,
                        Findings& findings) {
  if (fact.entries.empty()) return;
  // Find the term of the entry before the first one. Before index 1, that term is 0.
  const Index before = raft::previous_index(fact.entries.front()->index);
  const bool has_previous =
      before.value == 0 || log.has(before) || (!unknown_base && before == log.base());
  Term previous = has_previous ? log.term_at(before) : kUnknown;
  if (before.value > 0 && previous.value == 0) previous = kUnknown;
  for (const raft::EntryPtr& entry : fact.entries) {
    const bool has_term = entry->term.value > 0;
    if (has_term) match(fact, entry, previous, findings);
    previous = has_term ? entry->term : kUnknown;
  }
}

const EntryMatcher::Known* EntryMatcher::find(const raft::Entry& entry) const {
  const Known* first = first_.find(entry.index.value);
  if (first == nullptr || first->entry->term == entry.term) return first;
  const std::vector<Known>* others = others_.find(entry.index.value);
  if (others == nullptr) return nullptr;
  const auto found = std::lower_bound(others->begin(), others->end(), entry.term, is_before);
  return found == others->end() || found->entry->term != entry.term ? nullptr : &*found;
}

void EntryMatcher::match(const sim::Fact& fact, const raft::EntryPtr& entry, Term previous,
                         Findings& findings) {
  const Known* found = find(*entry);
  if (found == nullptr) {
    const Known known{entry, previous, source_of(fact)};
    if (first_.find(entry->index.value) == nullptr) {
      first_.at(entry->index.value) = known;
    } else {
      std::vector<Known>& others = others_.at(entry->index.value);
      others.insert(std::lower_bound(others.begin(), others.end(), entry->term, is_before), known);
    }
    return;
  }
  const bool same_content = same_entry(found->entry, entry);
  const bool same_previous =
      previous == kUnknown || found->previous == kUnknown || found->previous == previous;
  if (same_content && same_previous) {
    // Compare later copies with one whose content is known.
    const bool better = found->entry->data == kUnknownContent && entry->data != kUnknownContent;
    if (better && found == first_.find(entry->index.value)) {
      first_.at(entry->index.value) = {entry, previous, source_of(fact)};
    }
    return;
  }
  const Known& before = *found;
  const auto holder = [this](NodeId node) {
    return property_ == Property::kDiskLogMatching ? phrase("the disk of {1}", node)
                                                   : phrase("{1}", node);
  };
  const Phrase what = entry_name(entry->index, entry->term);
  const Phrase here = holder(fact.node);
  const Phrase there = holder(before.source.node);
  Phrase text = phrase("{1} of {2} is not that of {3}", what, here, there);
  if (same_content) {
    text = phrase("{1} follows term {2} on {3} and term {4} on {5}", what, before.previous, there,
                  previous, here);
  } else if (fact.node == before.source.node) {
    text = phrase("{1} of {2} has changed", what, here);
  }
  findings.add(property_, fact, std::move(text),
               note_of(before.source,
                       phrase("{1} holds entry {2} (term {3})", there, entry->index, entry->term)),
               {before.source.node, fact.node});
}

}  // namespace check
