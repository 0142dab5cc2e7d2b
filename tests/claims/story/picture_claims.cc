#include "tests/claims/story/picture_claims.h"

#include <algorithm>

namespace claims {
namespace {

// A hold loses nothing, so the header need not warn of it.
bool reaches_majority(const Glimpse& g, NodeId leader) {
  std::vector<NodeId> side = g.run->running(g.now);
  for (sim::LinkView link : g.run->cluster(g.now).view().links) {
    link.held = false;
    if (link.from.node == leader && !trial::carries(link)) std::erase(side, link.to.node);
    if (link.to.node == leader && !trial::carries(link)) std::erase(side, link.from.node);
  }
  return is_majority(g.run->node(leader, g.now).members,
                     [&](NodeId id) { return lists(side, id); });
}

void add_headline_claims(Book<Glimpse>& book) {
  book.claim("leaders {1}, term",
             [](const Said& said, Glimpse& g) { return said.nodes(1) == g.run->leaders(g.now); });
  book.claim("no leader, term",
             [](const Said&, Glimpse& g) { return g.run->leaders(g.now).empty(); });
  book.states_nothing({"term", "leader {1}, term"});
  book.claim("{1} leads term",
             [](const Said& said, Glimpse& g) { return simply_leads(g, said.node(1)); });
  book.claim("{1} of term {2}", [](const Said& said, Glimpse& g) {
    const NodeState& leader = g.run->node(said.node(1), g.now);
    return leader.leads() && leader.term == said.number(2) && leader.term < highest_term(g) &&
           leader.term == g.run->node(g.run->leader(g.now), g.now).term;
  });
  for (const char* key : {"{1}, no majority", "{1} has no majority, term"}) {
    book.claim(key, [](const Said& said, Glimpse& g) {
      return g.run->node(said.node(1), g.now).leads() && !g.run->can_commit(said.node(1), g.now);
    });
  }
}

// Returns the entries of the row's log from this index on.
Entries tail_of(const Glimpse& g, std::uint64_t first, Event at) {
  Entries entries;
  for (std::uint64_t index = first; index <= g.run->node(g.row, at).last; ++index)
    entries.push_back({index, g.run->term_at(g.row, index, at)});
  return entries;
}

// True if the words in this place mean just these entries. A bare label means the write, so no
// other try of it may be in a log.
bool names(const Said& said, std::size_t place, const Glimpse& g, const Entries& entries) {
  const Said name = said.clause(place);
  if (name.key() == "{1} entry" || name.key() == "{1} entries")
    return name.number(1) == entries.size();
  if (entries.size() != 1) return false;
  const bool is_copy = !name.key().empty();
  const Entries labelled = g.run->labelled(is_copy ? name.text(1) : said.text(place), g.now);
  Entries others = g.run->tries(entries[0], g.now);
  std::erase(others, entries[0]);
  return std::ranges::count(labelled, entries[0]) == 1 &&
         (is_copy || g.run->logs(others, g.now) == 0);
}

// Returns the row's entries from the first one on for which `rival` has another term.
Entries conflicts(const Glimpse& g, const std::function<std::uint64_t(std::uint64_t)>& rival) {
  const NodeState& own = g.run->node(g.row, g.now);
  for (const EntryName one : tail_of(g, std::max(own.first, own.commit + 1), g.now)) {
    if (rival(one.index) != 0 && rival(one.index) != one.term) return tail_of(g, one.index, g.now);
  }
  return {};
}

bool is_broken(const Glimpse& g, Event by) {
  return !g.run->violations().empty() && g.run->violations().front().event <= by;
}

Entries conflicts_with_leader(const Glimpse& g) {
  const NodeId leader = g.run->leader(g.now);
  if (leader == raft::kNoNode) return {};
  return conflicts(g, [&](std::uint64_t index) { return g.run->term_at(leader, index, g.now); });
}

bool will_lose(const Said& said, Glimpse& g) {
  const Entries doomed = conflicts(g, [&](std::uint64_t index) {
    const std::vector<Commit> all = g.run->commits(index, g.now);
    return all.empty() ? 0 : all.back().name.term;
  });
  // Only a violation can still save them, and the trial could provoke one.
  const bool may_violate = std::ranges::any_of(g.run->given(), [&](const KnownRun::Given& given) {
    const auto* crash = std::get_if<sim::Crash>(&given.command);
    return given.event <= g.now && (std::holds_alternative<sim::SetMistake>(given.command) ||
                                    (crash != nullptr && crash->lose == sim::Lose::kDisk));
  });
  return names(said, 1, g, doomed) &&
         (is_broken(g, g.run->end()) || (!g.run->any_committed(doomed, g.run->end()) &&
                                         (may_violate || g.run->is_lost(doomed.at(0), g.now))));
}

const Fact* last_crash(const Glimpse& g) {
  return g.run->last(0, g.now, [&](const Fact& fact) {
    return fact.kind == FactKind::kCrash && fact.node == g.row;
  });
}

bool lost_in_crash(const Said& said, Glimpse& g) {
  const Fact* crash = last_crash(g);
  if (crash == nullptr) return false;
  const std::uint64_t kept = g.run->node(g.row, crash->event).last;
  Entries lost = tail_of(g, kept + 1, crash->event - 1);
  // A trap may strike in the very event that appends an entry.
  g.run->first(crash->event, crash->event, [&](const Fact& fact) {
    if (fact.kind != FactKind::kAppend || fact.node != g.row) return false;
    std::erase_if(lost, [&](EntryName one) { return one.index >= fact.core.index.value; });
    for (const raft::EntryPtr& entry : fact.entries) {
      if (entry->index.value > kept) lost.push_back({entry->index.value, entry->term.value});
    }
    return false;
  });
  return names(said, 1, g, lost);
}

bool has_full_disk(const Glimpse& g) {
  bool full = false;
  for (const KnownRun::Given& given : g.run->given()) {
    const auto* fault = std::get_if<sim::DiskFault>(&given.command);
    if (given.event > g.now || fault == nullptr || fault->node != g.row) continue;
    if (fault->kind == sim::DiskFaultKind::kFull) full = true;
    if (fault->kind == sim::DiskFaultKind::kOk || fault->kind == sim::DiskFaultKind::kFullAt)
      full = false;
  }
  return full;
}

void add_note_claims(Book<Glimpse>& book) {
  // The note around them tests these.
  book.states_nothing({"{1} entry", "{1} entries", "its copy of {1}"});
  book.claim("lost {1} in its crash", lost_in_crash);
  book.claim("lost its whole log in its crash", [](const Said&, Glimpse& g) {
    const Fact* crash = last_crash(g);
    return crash != nullptr && g.run->node(g.row, crash->event).last == 0;
  });
  book.claim("will lose {1}", will_lose);
  book.claim("may lose {1}", [](const Said& said, Glimpse& g) {
    return names(said, 1, g, conflicts_with_leader(g));
  });
  const auto is_unstored = [](const Said& said, Glimpse& g) {
    const NodeState& own = g.run->node(g.row, g.now);
    return names(said, 1, g, tail_of(g, std::max(own.durable + 1, own.first), g.now));
  };
  book.claim("has not stored {1}", is_unstored);
  book.claim("writes {1} to its disk", [=](const Said& said, Glimpse& g) {
    return is_unstored(said, g) && !has_full_disk(g);
  });
  book.claim("lacks {1} entries", [](const Said& said, Glimpse& g) {
    const NodeId leader = g.run->leader(g.now);
    const NodeState &own = g.run->node(g.row, g.now), &ahead = g.run->node(leader, g.now);
    // A deposed leader's uncommitted entries are nothing to catch up on.
    return ahead.last == own.last + said.number(1) &&
           (is_broken(g, g.now) || conflicts_with_leader(g).empty()) &&
           (ahead.term >= own.term || g.run->commit(ahead.last_entry(), g.now));
  });
  book.claim("{1} is on {2} of {3} disks", [](const Said& said, Glimpse& g) {
    const Entries newest = {g.run->node(g.row, g.now).last_entry()};
    return names(said, 1, g, newest) && g.run->disks(newest, g.now) == said.number(2) &&
           g.run->nodes(g.now).size() == said.number(3);
  });
}

}  // namespace

void add_picture_claims(Book<Glimpse>& book) {
  add_headline_claims(book);
  add_note_claims(book);
}

bool simply_leads(const Glimpse& glimpse, NodeId node) {
  const NodeState& leader = glimpse.run->node(node, glimpse.now);
  return leader.leads() && leader.term == highest_term(glimpse) &&
         (!leader.runs() || reaches_majority(glimpse, node));
}

std::uint64_t highest_term(const Glimpse& glimpse) {
  std::uint64_t term = 0;
  for (const NodeId id : glimpse.run->nodes(glimpse.now))
    term = std::max(term, glimpse.run->node(id, glimpse.now).term);
  return term;
}

}  // namespace claims
