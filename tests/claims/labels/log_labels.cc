#include <algorithm>
#include <string>

#include "app/explaining/explain/row_note.h"
#include "app/explaining/explain/sentences.h"
#include "app/presenting/stage.h"
#include "tests/claims/labels/labels.h"

namespace claims {
namespace {

// A note counts several entries, or names one. tests/claims/story checks the name.
std::uint64_t noted_entries(const Said& s) {
  return s.text(1).ends_with(" entries") ? std::stoull(s.text(1)) : 1;
}

bool leader_lacks(const Glance& g, std::uint64_t index) {
  return !g.record.holds(g.record.leader(g.now), g.own_entry(index), g.now);
}

bool lost_noted_entries(const Said& s, Glance& g) {
  const Fact* crash = g.record.last(0, g.now, [&g](const Fact& fact) {
    return fact.kind == FactKind::kCrash && fact.node == g.about.node;
  });
  if (crash == nullptr) return false;
  std::uint64_t lost = 0;
  for (const raft::EntryPtr& entry : *g.record.node(g.about.node, crash->event - 1).log) {
    if (entry &&
        !g.record.holds(g.about.node, {entry->index.value, entry->term.value}, crash->event))
      ++lost;
  }
  return s.text(1) == "its whole log" ? g.record.node(g.about.node, crash->event).last == 0
                                      : lost == noted_entries(s);
}

bool is_on_disks(Glance& g, std::uint64_t count, std::uint64_t of) {
  const std::vector<NodeId> disks = g.disks(g.about.entry);
  return disks.size() == count && g.record.nodes(g.now).size() == of &&
         std::all_of(disks.begin(), disks.end(),
                     [&g](NodeId id) { return g.kept(id).last >= g.about.entry.index; });
}

std::uint64_t unstored_entries(const Glance& g) {
  return g.own().last - std::max(g.own().durable, g.own().first - 1);
}

bool has_committed_rival(const Glance& g) {
  const std::vector<Commit> all = g.record.commits(g.about.entry.index, g.now);
  return std::any_of(all.begin(), all.end(),
                     [&g](const Commit& one) { return one.name != g.about.entry; });
}

void add_note_labels(LabelBook& book) {
  book.claim("note", "will lose *", [](const Said& s, Glance& g) {
    return g.is_broken() || g.loses(g.about.node).size() == noted_entries(s);
  });
  book.claim("note", "may lose *", [](const Said& s, Glance& g) {
    return leader_lacks(g, g.own().last + 1 - noted_entries(s));
  });
  book.claim("note", "lost * in its crash", lost_noted_entries);
  book.claim("note", "has not stored *",
             [](const Said& s, Glance& g) { return unstored_entries(g) == noted_entries(s); });
  book.claim("note", "writes * to its disk",
             [](const Said& s, Glance& g) { return unstored_entries(g) == noted_entries(s); });
  book.claim("note", "lacks # entries", [](const Said& s, Glance& g) {
    return g.own().last + s.number(1) == g.node(g.record.leader(g.now)).last;
  });
  book.claim("note", "* is on # of # disks",
             [](const Said& s, Glance& g) { return is_on_disks(g, s.number(2), s.number(3)); });
  book.claim("page's entry", "Another entry is committed in its place.",
             [](const Said&, Glance& g) { return has_committed_rival(g); });
  book.claim("page's entry", "It is not committed, so it may still be lost.",
             [](const Said&, Glance& g) { return !g.record.commit(g.about.entry, g.now); });
  book.claim("page's entry", "* is committed.", [](const Said&, Glance& g) {
    return g.record.commit(g.about.entry, g.now).has_value();
  });
  book.claim("page's entry", "* is on # of # disks.",
             [](const Said& s, Glance& g) { return is_on_disks(g, s.number(2), s.number(3)); });
}

bool names_pointed_entry(const Said& s, Glance& g) {
  g.about.entry = {s.number(1), s.number(2)};
  return s.node(3) == g.about.node && g.record.holds(g.about.node, g.about.entry, g.now);
}

bool lists_holders(const Said& s, const Glance& g, const std::vector<NodeId>& in_memory) {
  const std::vector<NodeId> all = g.holders(g.about.entry), disks = g.disks(g.about.entry);
  return s.nodes(2) == all && s.number(3) == all.size() &&
         s.number(4) == g.record.nodes(g.now).size() &&
         in_memory == g.nodes_that([&](NodeId id) { return lists(all, id) && !lists(disks, id); });
}

bool no_logs_differ(const Said& s, Glance& g) {
  for (std::uint64_t index = s.number(1); index <= s.number(2); ++index) {
    std::set<std::uint64_t> terms = {0};
    for (const NodeId id : g.record.nodes(g.now)) terms.insert(g.record.term_at(id, index, g.now));
    if (terms.size() > 2) return false;
  }
  return true;
}

void add_tooltip_labels(LabelBook& book) {
  book.claim("tooltip", "Entry # · term # on @: *", names_pointed_entry);
  book.claim("tooltip", "Entries # to #, on which all agree", no_logs_differ);
  book.claim("tooltip", "@ has compacted its log up to entry #, of term #",
             [](const Said& s, Glance& g) {
               const NodeState& node = g.node(s.node(1));
               return node.first == s.number(2) + 1 && node.snapshot_term == s.number(3);
             });
  book.claim("tooltip", "These entries are gone. Its key-value store has their effect",
             [](const Said&, Glance& g) { return g.own().applied + 1 >= g.own().first; });
  book.claim("tooltip", "*; on *, # of #", [&book](const Said& s, Glance& g) {
    return book.check("tooltip", s.text(1), g) && lists_holders(s, g, {});
  });
  book.claim("tooltip", "*; on *, # of #, but only in memory on *",
             [&book](const Said& s, Glance& g) {
               return book.check("tooltip", s.text(1), g) && lists_holders(s, g, s.nodes(5));
             });
  book.claim("tooltip", "Appended; a crash may lose it until the disk has synced",
             [](const Said&, Glance& g) { return g.own().durable < g.about.entry.index; });
  book.claim("tooltip", "On its disk, not known to be committed", [](const Said&, Glance& g) {
    return g.kept(g.about.node).last >= g.about.entry.index && g.own().commit < g.about.entry.index;
  });
  book.claim("tooltip", "Committed as this node knows it: it never changes",
             [](const Said&, Glance& g) { return g.own().commit >= g.about.entry.index; });
  book.claim("tooltip", "Committed and applied to its key-value store", [](const Said&, Glance& g) {
    return g.record.commit(g.about.entry, g.now) && g.own().applied >= g.about.entry.index;
  });
  book.claim("tooltip", "It repeats a request, so the store has skipped it",
             [](const Said&, Glance& g) { return has_skipped_repeat(g, g.about.entry.index); });
  book.claim("tooltip", "This log contradicts a committed entry, so this entry will be overwritten",
             [](const Said&, Glance& g) {
               return g.is_broken() || g.loses(g.about.node).contains(g.about.entry.index);
             });
  book.claim("tooltip", "This log contradicts the leader's, so this entry may be overwritten",
             [](const Said&, Glance& g) { return leader_lacks(g, g.about.entry.index); });
  book.states_nothing(
      "tooltip", {"", "Click to see each of them", "Entries # to #, for which there is no room"});
}

}  // namespace

void add_log_labels(LabelBook& book) {
  add_note_labels(book);
  add_tooltip_labels(book);
  add_row_labels(book);
}

void read_log_labels(LabelBook& book, Glance& g, const presenting::Stage& stage) {
  read_row_labels(book, g, stage);
  for (const sim::NodeView& node : stage.view().nodes) {
    g.about = {node.id, g.node(node.id).last_entry()};
    const words::Phrase note = explain::row_note(stage.view(), node, stage.marks().gone);
    if (!note.empty()) book.check("note", note.english(), g);
    const auto [what, more] = explain::entry_sentences(stage.view(), node, node.last.value);
    if (what.empty()) continue;
    book.check("page's entry", what, g);
    book.check("page's entry", more, g);
  }
}

}  // namespace claims
