#include <algorithm>
#include <map>
#include <string>
#include <vector>

#include "storage/node_store.h"
#include "tests/claims/labels/labels.h"

namespace claims {
namespace {

// The values of the page, by the label of their row.
using PageValues = std::map<std::string, std::string>;

std::string name_or_none(NodeId node) {
  return node == raft::kNoNode ? "none" : words::names({node});
}

PageValues page_values(const raft::HardState& state, std::uint64_t first, EntryName last,
                       std::uint64_t applied) {
  using std::to_string;
  return {{"term", to_string(state.term.value)},
          {"vote", name_or_none(state.vote)},
          {"compacted to", to_string(first - 1)},
          {"last entry", to_string(last.index) + ":" + to_string(last.term)},
          {"commit", to_string(state.commit.value)},
          {"applied", to_string(applied)}};
}

PageValues values_in_memory(const Glance& g) {
  const NodeState& own = g.own();
  return page_values({{own.term}, own.vote, {own.commit}}, own.first, own.last_entry(),
                     own.applied);
}

bool lost_its_memory(const Glance& g) {
  return !g.own().runs() && g.own().state != sim::NodeState::kPaused;
}

// Crashes the node in a copy, and opens its database as a start does. A crash may also keep the
// sync that is under way, so with one the copy loses all pending syncs instead.
PageValues values_at_boot(const Glance& g) {
  Trial copy(g.cluster);
  const bool syncing = copy.node(g.about.node).pending_epochs > 0;
  if (!syncing && !lost_its_memory(g)) copy.give(sim::Crash{g.about.node});
  storage::SimDisk disk = copy.cluster().disk(g.about.node).read_image();
  const auto opened = storage::NodeStore::open(disk, {});
  if (!opened) return {};
  const storage::NodeStore& store = **opened;
  return page_values(store.initial_state()->hard_state, store.first_index().value,
                     {store.last_index().value, store.term(store.last_index())->value},
                     store.applied().value);
}

// The page leaves out an entry's term where the index says enough.
bool shows_value(const std::string& shown, const std::string& value) {
  return shown == value || value.starts_with(shown + ":");
}

bool has_stored_all(const Said&, Glance& g) {
  if (lost_its_memory(g)) return !values_at_boot(g).empty();
  return values_in_memory(g) == values_at_boot(g);
}

void add_stored_row(LabelBook& book, const std::string& row) {
  book.claim("node", row + " | @ | *", [row](const Said& s, Glance& g) {
    const std::string memory = lost_its_memory(g) ? "lost" : values_in_memory(g).at(row);
    const PageValues disk = values_at_boot(g);
    if (!shows_value(s.text(1), memory)) return false;
    if (disk.empty()) return s.text(2) == "no file" || s.text(2) == "damaged";
    return shows_value(s.text(2), disk.at(row)) &&
           (s.text(1) == s.text(2)) == (memory == disk.at(row));
  });
}

}  // namespace

void add_node_labels(LabelBook& book) {
  for (const auto& [row, value] : page_values({}, 1, {}, 0)) add_stored_row(book, row);
  book.claim("node", "* | lost | not stored",
             [](const Said&, Glance& g) { return lost_its_memory(g); });
  book.claim("node", "leader | @ | not stored",
             [](const Said& s, Glance& g) { return s.text(1) == name_or_none(g.own().leader); });
  book.claim("node", "election timer | #/# | not stored", [](const Said& s, Glance& g) {
    const auto& timer = g.cluster.nodes_view().node(g.about.node)->timer;
    return timer && timer->elapsed == s.number(1) && timer->limit == s.number(2);
  });
  book.claim("node", "heartbeat in | * ticks | not stored", [](const Said& s, Glance& g) {
    const NodeId id = g.about.node;
    const sim::Instant due = g.cluster.position().at + sim::Duration{s.tick(1).millis};
    Trial copy(g.cluster);
    const auto is_beat = [&](const Fact& fact) {
      return fact.kind == FactKind::kSend && fact.node == id && fact.message_type == "heartbeat" &&
             fact.at >= due;
    };
    if (copy.play_until(is_beat, sim::Duration{s.tick(1).millis + 101})) return true;
    // The leader may step down first, or have nobody to send to.
    return copy.node(id).role != sim::RoleName::kLeader || copy.node(id).progress.empty();
  });
  book.claim("node", "heartbeat in | – | not stored", [](const Said&, Glance& g) {
    return !g.own().runs() || g.cluster.config().program != nullptr;
  });
  book.claim("pane", "follower of @", [](const Said& s, Glance& g) {
    return g.own().runs() && g.own().role == sim::RoleName::kFollower &&
           g.own().leader == s.node(1);
  });
  book.claim("pane", "Why is it behind?", [](const Said&, Glance& g) {
    return g.is_broken() || g.own().last < g.highest_commit() ||
           g.own().commit < g.highest_commit();
  });
  book.claim("pane", "*, all synced", has_stored_all);
  book.claim("pane", "*, commit not stored yet", [](const Said&, Glance& g) {
    return values_in_memory(g).at("commit") != values_at_boot(g).at("commit");
  });
}

void read_node_labels(LabelBook& book, Glance& g, const std::vector<std::string>& texts) {
  auto cell = std::find(texts.begin(), texts.end(), "On disk");
  for (; texts.end() - cell > 3; cell += 3) {
    book.check("node", cell[1] + " | " + cell[2] + " | " + cell[3], g);
    if (cell[1] == "election timer" || cell[1] == "heartbeat in") return;
  }
  book.refute("the page of " + words::names({g.about.node}) + " lacks its values");
}

}  // namespace claims
