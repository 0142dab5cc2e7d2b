#include <algorithm>
#include <optional>
#include <string>

#include "app/pictures/scene/parts.h"
#include "app/presenting/for_desk/logs.h"
#include "app/presenting/stage.h"
#include "kv/command.h"
#include "tests/claims/labels/labels.h"

namespace claims {
namespace {

const kv::Rows& table_of(const Glance& g, NodeId id) {
  return *g.cluster.nodes_view().node(id)->rows;
}

std::optional<std::string> value_in_table(const Glance& g, NodeId id, const std::string& key) {
  const auto found = table_of(g, id).find(key);
  if (found == table_of(g, id).end()) return std::nullopt;
  return found->second.value;
}

std::uint64_t most_applied(const Glance& g, Event event) {
  std::uint64_t most = 0;
  for (const NodeId id : g.record.nodes(event))
    most = std::max(most, g.record.node(id, event).applied);
  return most;
}

// True if the text is the whole, or its start and an ellipsis.
bool abridges(const std::string& text, const std::string& whole) {
  const std::size_t cut = text.find("…");
  return cut == std::string::npos ? text == whole : whole.starts_with(text.substr(0, cut));
}

// True if a node that has applied the most entries has, or does not have, the same value.
bool a_newest_store(const Glance& g, const std::string& key, bool agrees) {
  return !g.nodes_that([&](NodeId id) {
             return g.node(id).applied == most_applied(g, g.now) &&
                    (value_in_table(g, id, key) == value_in_table(g, g.about.node, key)) == agrees;
           }).empty();
}

bool was_overtaken_two_ticks_ago(const Glance& g) {
  const sim::Instant now = g.cluster.position().at;
  for (Event event = 0; event <= g.now && g.record.time_of(event) + sim::ticks(2) <= now; ++event) {
    if (most_applied(g, event) > g.own().applied) return true;
  }
  return false;
}

bool is_sent_a_snapshot(const Glance& g) {
  return g.record.last(0, g.now, [&g](const Fact& fact) {
    return fact.kind == FactKind::kSend && fact.to.node == g.about.node && fact.chunks > 0;
  }) != nullptr;
}

bool gets_snapshot(const Said& s, Glance& g) {
  return g.own().last < s.number(1) && s.number(1) <= g.node(g.record.leader(g.now)).applied &&
         is_sent_a_snapshot(g);
}

// The first two places of a cell's claim are its first and its last index.
bool has_only_term(const Said& s, Glance& g) {
  for (std::uint64_t index = s.number(1); index <= s.number(2); ++index) {
    if (g.own_entry(index).term != s.number(3)) return false;
  }
  return true;
}

void add_cell_claims(LabelBook& book) {
  book.claim("cell", "# to #: #", has_only_term);
  book.claim("cell", "# to #: no-op", [](const Said& s, Glance& g) {
    return s.number(1) == s.number(2) && g.own().entry(s.number(1))->data.empty();
  });
  book.claim("cell", "# to #: # entries",
             [](const Said& s, Glance&) { return s.number(2) + 1 - s.number(1) == s.number(3); });
  book.claim("cell", "# to #: skipped",
             [](const Said& s, Glance& g) { return has_skipped_repeat(g, s.number(1)); });
}

// A cell's command is checked only for the parentheses of a skipped entry.
void read_cell_text(LabelBook& book, Glance& g, const scene::Part& part, const std::string& text,
                    bool is_code) {
  if (text == "…") return;
  if (part.kind == scene::PartKind::kSnapshot) {
    book.check("compacted part", text, g);
    return;
  }
  const std::string range =
      std::to_string(part.subject.first) + " to " + std::to_string(part.subject.last) + ": ";
  if (text.starts_with('(')) book.check("cell", range + "skipped", g);
  if (!is_code || text.find_first_not_of("0123456789") == std::string::npos)
    book.check("cell", range + text, g);
}

void add_store_claims(LabelBook& book) {
  book.claim("value", "plain *",
             [](const Said& s, Glance& g) { return a_newest_store(g, s.text(1), true); });
  book.claim("value", "grey *", [](const Said& s, Glance& g) {
    return g.own().state == sim::NodeState::kDown || a_newest_store(g, s.text(1), false);
  });
  book.claim("value", "amber *", [](const Said& s, Glance& g) {
    return g.own().runs() && a_newest_store(g, s.text(1), false) && was_overtaken_two_ticks_ago(g);
  });
  book.claim("value", "red *", [](const Said& s, Glance& g) {
    return g.own().applied == most_applied(g, g.now) && a_newest_store(g, s.text(1), false);
  });
  book.claim("store", "* shows –",
             [](const Said& s, Glance& g) { return !value_in_table(g, g.about.node, s.text(1)); });
  book.claim("store", "* shows no *", [](const Said& s, Glance& g) {
    return s.text(1) == s.text(2) && !value_in_table(g, g.about.node, s.text(1));
  });
  book.claim("store", "* shows *=*", [](const Said& s, Glance& g) {
    const auto value = value_in_table(g, g.about.node, s.text(1));
    return value && abridges(s.text(2), s.text(1)) && abridges(s.text(3), *value);
  });
  book.claim("store", "# keys +#", [](const Said& s, Glance& g) {
    return table_of(g, g.about.node).size() == s.number(1) + s.number(2);
  });
  book.claim("store", "no keys",
             [](const Said&, Glance& g) { return table_of(g, g.about.node).empty(); });
  book.claim("store", "on its disk",
             [](const Said&, Glance& g) { return g.own().state == sim::NodeState::kDown; });
  book.claim("store", "# behind", [](const Said& s, Glance& g) {
    return s.number(1) > 0 && g.own().applied + s.number(1) == most_applied(g, g.now);
  });
  book.claim("store", "# to apply", [](const Said& s, Glance& g) {
    return s.number(1) > 0 && g.own().applied + s.number(1) == g.own().commit;
  });
  book.claim("store", "differs", [](const Said&, Glance& g) {
    return !g.nodes_that([&g](NodeId id) {
               return g.node(id).applied == g.own().applied &&
                      table_of(g, id) != table_of(g, g.about.node);
             }).empty();
  });
}

void add_store_tooltip_claims(LabelBook& book) {
  book.claim("store's tooltip", "@: applied #, commit #, stabled @, last #",
             [](const Said& s, Glance& g) {
               const NodeState& node = g.node(s.node(1));
               return node.applied == s.number(2) && node.commit == s.number(3) &&
                      (s.text(4) == "–" || std::min(node.durable, node.last) == s.number(4)) &&
                      node.last == s.number(5);
             });
  book.claim("store's tooltip", "That is old: @ *", [&book](const Said& s, Glance& g) {
    return g.node(s.node(1)).applied > g.own().applied &&
           book.check("store's tooltip", s.text(1) + " " + s.text(2), g);
  });
  book.claim("store's tooltip", "@ has no key *",
             [](const Said& s, Glance& g) { return !value_in_table(g, s.node(1), s.text(2)); });
  book.claim("store's tooltip", "@ has *=*, from entry #", [](const Said& s, Glance& g) {
    const kv::Rows& rows = table_of(g, s.node(1));
    return std::any_of(rows.begin(), rows.end(), [&s](const auto& row) {
      return abridges(s.text(2), row.first) && abridges(s.text(3), row.second.value) &&
             row.second.index.value == s.number(4);
    });
  });
  book.claim("store's tooltip", "Its store cannot be read",
             [](const Said&, Glance& g) { return !g.kept(g.about.node).starts; });
  book.states_nothing("store's tooltip", {"", "Click to see all its keys", "Commit: *"});
}

std::string name_of_color(scene::Color color) {
  const scene::Theme& t = scene::dark_theme();
  if (color == t.ink) return "plain";
  if (color == t.warn) return "amber";
  return color == t.danger ? "red" : "grey";
}

}  // namespace

bool has_skipped_repeat(const Glance& g, std::uint64_t index) {
  const raft::EntryPtr entry = g.own().entry(index);
  const Result<kv::Command> write = kv::decode(entry->data);
  const auto repeats = [&](const raft::EntryPtr& other) {
    const Result<kv::Command> first = kv::decode(other->data);
    return other->index < entry->index && first && first->client == write->client &&
           first->sequence >= write->sequence;
  };
  return write && g.own().applied >= index && g.record.last(0, g.now, [&](const Fact& fact) {
    return fact.kind == FactKind::kApply &&
           std::any_of(fact.entries.begin(), fact.entries.end(), repeats);
  }) != nullptr;
}

void add_row_labels(LabelBook& book) {
  add_store_claims(book);
  add_store_tooltip_claims(book);
  book.claim("row", "commit #",
             [](const Said& s, Glance& g) { return g.own().commit == s.number(1); });
  book.claim("row", "applied #",
             [](const Said& s, Glance& g) { return g.own().applied == s.number(1); });
  book.claim("row", "term #", [](const Said& s, Glance& g) { return g.own().term == s.number(1); });
  book.claim("compacted part", "compacted",
             [](const Said&, Glance& g) { return g.own().first > 1; });
  book.claim("row", "snapshot", [](const Said&, Glance& g) { return is_sent_a_snapshot(g); });
  book.claim("row", "snapshot to # · # of # chunks", [](const Said& s, Glance& g) {
    const sim::NodeView& node = *g.cluster.nodes_view().node(g.about.node);
    return gets_snapshot(s, g) && node.staged_chunks == s.number(2) &&
           node.staged_of == s.number(3);
  });
  book.claim("row", "a snapshot up to # is being sent", gets_snapshot);
  book.claim("row", "snapshot to #", gets_snapshot);
  add_cell_claims(book);
}

void read_row_labels(LabelBook& book, Glance& g, const presenting::Stage& stage) {
  const scene::RoughMeasure measure;
  scene::DisplayList list(measure);
  scene::Parts parts;
  list.keep_parts(parts);
  // At every other event the panel is low.
  const float height =
      g.now % 2 == 0 ? 400 : 36 + 18 * static_cast<float>(stage.view().nodes.size());
  const picture::Table layout =
      presenting::draw_logs({list, scene::dark_theme()}, stage.view(), stage.marks(),
                            {.box = {0, 0, 1440, height}, .notes = false});
  for (const picture::TableRow& row : layout.rows) {
    g.about = {row.node};
    std::size_t keys = 0;
    for (const scene::Shape& shape : list.shapes()) {
      if (shape.kind != scene::ShapeKind::kText || shape.box.y <= row.y ||
          shape.box.y > row.y + layout.cell_h)
        continue;
      const std::string text(list.text_of(shape));
      const picture::TableHit hit = picture::hit_table(layout, {shape.box.x + 2, row.y});
      if (text == "?") continue;
      if (hit.key != nullptr) {
        keys += text == "–" || text == "no " + hit.key->key ? 0U : 1U;
        book.check("store", hit.key->key + " shows " + text, g);
        book.check("value", name_of_color(shape.style.color) + " " + hit.key->key, g);
      } else if (hit.part == picture::TablePart::kStore) {
        book.check("store", text.starts_with('+') ? std::to_string(keys) + " keys " + text : text,
                   g);
      } else if (hit.part == picture::TablePart::kField && hit.field != picture::Field::kTerm) {
        book.check("row", (hit.field == picture::Field::kCommit ? "commit " : "applied ") + text,
                   g);
      } else if (shape.part != 0 && hit.column != nullptr) {
        read_cell_text(book, g, parts.all[shape.part - 1U], text,
                       shape.style.face == scene::Face::kMono);
      } else if (shape.box.x >= layout.fields.front().x - 1 &&
                 shape.style.face == scene::Face::kSans) {
        book.check("row", text, g);
      }
    }
  }
}

}  // namespace claims
