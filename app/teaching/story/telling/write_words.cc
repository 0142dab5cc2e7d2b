#include "app/teaching/story/telling/write_words.h"

#include <algorithm>
#include <limits>

#include "app/simulation/analysis/clients.h"
#include "app/teaching/story/telling/wording.h"

namespace story {
namespace {

using words::phrase;
using words::Phrase;

constexpr std::uint64_t kEver = std::numeric_limits<std::uint64_t>::max();

bool client_can_try_again(const Passage& passage, const Life& life) {
  const sim::ClusterView& view = passage.after.view;
  const sim::RequestView* request = analysis::request_of(view, life.client, life.sequence);
  const auto wait = request == nullptr ? std::nullopt : analysis::wait_of(view, *request);
  return wait && wait->tries_again;
}

// True if the write is, or may come to be, in another entry.
bool has_copies(const Passage& passage, const raft::Entry& entry) {
  return passage.lives().tries(entry, kEver).size() > 1 ||
         client_can_try_again(passage, passage.lives().of(entry));
}

Phrase drop_words(const Passage& passage, const OpenEntry& removed) {
  const Life& life = passage.lives().of(*removed.entry);
  if (life.is_drawn())
    return phrase("The leader's log replaces entry {1} of term {2} at {3}", removed.entry->index,
                  removed.entry->term, all_of(removed.holders));
  const std::string& label = life.label;
  return removed.holders.size() == 1
             ? phrase("{1} drops its copy of “{2}”", removed.holders.front(), label)
             : phrase("{1} drop their copies of “{2}”", all_of(removed.holders), label);
}

const Life* committed_try(const Passage& passage, const raft::Entry& entry) {
  const std::uint64_t end = passage.span.to.events;
  for (const Life* other : passage.lives().tries(entry, end)) {
    if (other != &passage.lives().of(entry) && other->is_committed(end)) return other;
  }
  return nullptr;
}

bool is_second_try(const Passage& passage, const raft::Entry& entry, const Life& other) {
  const std::vector<const Life*> tries = passage.lives().tries(entry, passage.span.to.events);
  return tries.size() > 1 && tries[0] == &passage.lives().of(entry) && tries[1] == &other;
}

Phrase other_try_words(const Passage& passage, const raft::Entry& entry) {
  if (const Life* other = committed_try(passage, entry)) {
    return is_second_try(passage, entry, *other)
               ? phrase("The second try is committed, as entry {1}.", other->entry->index)
               : phrase("Another try is committed, as entry {1}.", other->entry->index);
  }
  for (const Life* other : passage.lives().tries(entry, passage.span.to.events)) {
    if (other == &passage.lives().of(entry) || !passage.after.find(*other->entry)) continue;
    return phrase("Another try is in a log, as entry {1} of term {2}.", other->entry->index,
                  other->entry->term);
  }
  return {};
}

}  // namespace

Phrase entry_name(const Passage& passage, const raft::Entry& entry, std::uint64_t by) {
  const std::string& label = passage.lives().of(entry).label;
  if (label.empty() || passage.lives().of(entry).is_drawn())
    return phrase("entry {1} of term {2}", entry.index, entry.term);
  return passage.lives().shares_label(entry, by)
             ? phrase("entry {1} of term {2} (“{3}”)", entry.index, entry.term, label)
             : phrase("“{1}”", label);
}

Phrase survival_words(const Passage& passage, const raft::Entry& entry) {
  if (Phrase other = other_try_words(passage, entry); !other.empty()) return other;
  return client_can_try_again(passage, passage.lives().of(entry))
             ? phrase("Its client still waits, and can try again.")
             : Phrase();
}

const OpenEntry* old_entry_on_majority(const Passage& passage, const Moment& now) {
  const std::vector<const sim::NodeView*> leaders = now.leaders();
  if (now.majority == 0 || leaders.empty()) return nullptr;
  for (const OpenEntry& open : now.open) {
    const Life& life = passage.lives().of(*open.entry);
    if (open.disks >= now.majority && open.entry->term < leaders.back()->term &&
        analysis::lists(open.holders, leaders.back()->id) && !life.is_committed(kEver - 1))
      return &open;
  }
  return nullptr;
}

Phrase removal_title(const Passage& passage, const OpenEntry& removed) {
  const raft::Entry& entry = *removed.entry;
  // A message on its way may bring the entry back.
  const bool returns = passage.lives().of(entry).last_append > passage.span.to.events;
  if (returns || passage.after.find(entry) != nullptr || has_copies(passage, entry))
    return drop_words(passage, removed);
  return phrase("The cluster loses {1}", entry_name(passage, entry, kEver));
}

}  // namespace story
