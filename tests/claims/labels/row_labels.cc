#include <algorithm>
#include <optional>
#include <string>

#include "app/presenting/pictures.h"
#include "app/presenting/stage.h"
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

bool gets_snapshot(const Said& s, Glance& g) {
  return g.own().last < s.number(1) && s.number(1) <= g.node(g.record.leader(g.now)).applied &&
         g.record.last(0, g.now, [&g](const Fact& fact) {
           return fact.kind == FactKind::kSend && fact.to.node == g.about.node && fact.chunks > 0;
         }) != nullptr;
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
  book.claim("store's tooltip", "@: stored up to @, committed up to #, applied up to #",
             [](const Said& s, Glance& g) {
               const NodeState& node = g.node(s.node(1));
               return (s.text(2) == "–" || node.durable == s.number(2)) &&
                      node.commit == s.number(3) && node.applied == s.number(4);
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

void add_row_labels(LabelBook& book) {
  add_store_claims(book);
  add_store_tooltip_claims(book);
  book.claim("row", "commit #",
             [](const Said& s, Glance& g) { return g.own().commit == s.number(1); });
  book.claim("row", "applied #",
             [](const Said& s, Glance& g) { return g.own().applied == s.number(1); });
  book.claim("row", "compacted to # · term #", [](const Said& s, Glance& g) {
    return g.own().first == s.number(1) + 1 && g.own().snapshot_term == s.number(2);
  });
  for (const char* pattern : {"compacted to #", "to #"})
    book.claim("row", pattern,
               [](const Said& s, Glance& g) { return g.own().first == s.number(1) + 1; });
  book.claim("row", "snapshot to # · # of # chunks", [](const Said& s, Glance& g) {
    const sim::NodeView& node = *g.cluster.nodes_view().node(g.about.node);
    return gets_snapshot(s, g) && node.staged_chunks == s.number(2) &&
           node.staged_of == s.number(3);
  });
  book.claim("row", "a snapshot up to # is being sent", gets_snapshot);
  book.claim("row", "snapshot to #", gets_snapshot);
  book.claim("row", "# entries within # to #", [](const Said& s, Glance& g) {
    return std::max(s.number(2), g.own().first) + s.number(1) <=
           std::min(s.number(3), g.own().last) + 1;
  });
}

void read_row_labels(LabelBook& book, Glance& g, const presenting::Stage& stage) {
  const scene::RoughMeasure measure;
  scene::DisplayList list(measure);
  // At every other event the panel is so low that equal nodes share a row.
  const float height =
      g.now % 2 == 0 ? 400 : 36 + 18 * static_cast<float>(stage.view().nodes.size());
  const scene::SimpleLogsLayout layout =
      presenting::draw_logs({list, scene::dark_theme()}, stage.view(), stage.marks(),
                            {.box = {0, 0, 1440, height}, .notes = false, .merges = true});
  for (const scene::SimpleRow& row : layout.rows) {
    std::vector<NodeId> nodes = row.equals;
    nodes.push_back(row.node);
    for (const NodeId id : nodes) {
      g.about = {id};
      std::size_t keys = 0;
      for (const scene::Shape& shape : list.shapes()) {
        if (shape.kind != scene::ShapeKind::kText || shape.box.y <= row.y ||
            shape.box.y > row.y + layout.cell_h)
          continue;
        const std::string text(list.text_of(shape));
        const scene::SimpleHit hit = scene::hit_simple_logs(layout, {shape.box.x + 2, row.y});
        if (text == "?") continue;
        if (hit.key != nullptr) {
          keys += text == "–" || text == "no " + hit.key->key ? 0U : 1U;
          book.check("store", hit.key->key + " shows " + text, g);
          book.check("value", name_of_color(shape.style.color) + " " + hit.key->key, g);
        } else if (hit.part == scene::RowPart::kStore) {
          book.check("store", text.starts_with('+') ? std::to_string(keys) + " keys " + text : text,
                     g);
        } else if (hit.part != scene::RowPart::kLog) {
          book.check("row", (hit.part == scene::RowPart::kCommit ? "commit " : "applied ") + text,
                     g);
        } else if (hit.column != nullptr && shape.style.face == scene::Face::kSans) {
          const std::string span = " within " + std::to_string(hit.column->first) + " to " +
                                   std::to_string(hit.column->last);
          book.check("row", text.ends_with(" entries") ? text + span : text, g);
        }
      }
    }
  }
}

}  // namespace claims
