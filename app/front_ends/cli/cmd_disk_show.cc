// raftarium disk show: prints a node's memory beside its disk, and the tables of its database.
#include <algorithm>
#include <string>
#include <vector>

#include "app/explaining/node_page/node_page.h"
#include "app/front_ends/cli/arguments.h"
#include "app/front_ends/cli/opened.h"
#include "app/front_ends/cli/output.h"
#include "app/support/characters/json_writer.h"
#include "raft/node_name.h"

namespace cli {
namespace {

using ShownCells = std::vector<std::string>;

struct ShownLines {
  std::vector<ShownCells> stored, unsynced;
};

ShownLines shown_lines(explain::NodeDatabase& database, const explain::DatabaseTable& table) {
  ShownLines lines;
  for (std::uint64_t i = 0; i < table.lines; ++i)
    lines.stored.push_back(database.line(table, i).cells);
  for (std::uint64_t i = 0; i < database.unsynced_lines(table.kind); ++i)
    lines.unsynced.push_back(database.unsynced_line(table.kind, i).cells);
  return lines;
}

void print_shown_cells(const ShownCells& cells, bool unsynced = false) {
  constexpr std::size_t kFirstColumn = 20, kColumn = 12;
  std::string line;
  std::size_t end = 0;
  for (const std::string& cell : cells) {
    line.resize(std::max(line.size(), end), ' ');
    line += "  " + cell;
    end += end == 0 ? kFirstColumn : kColumn;
    // The later bytes of a character take no room.
    for (const char byte : cell) end += (byte & 0xC0) == 0x80 ? 1U : 0U;
  }
  print_one_line(unsynced ? line + "  (not synced)" : line);
}

void print_node_page(const sim::ClusterView& view, const sim::NodeView& node,
                     explain::NodeDatabase& database) {
  const std::string name = raft::node_name(node.id);
  print_line(name + ", " + explain::node_standing(node));
  print_shown_cells({"", "in memory", "on disk"});
  for (const explain::NodeValue& value : explain::node_values(view, node, &database))
    print_shown_cells({value.label, value.memory.text, value.disk.text}, value.unsynced);
  print_line(name + ".sqlite: " + std::to_string(database.bytes()) + " bytes, " +
             explain::synced_words(database));
  if (const std::string damage = explain::damage_words(database); !damage.empty())
    print_line(damage);
  for (const explain::DatabaseTable& table : database.tables(true)) {
    print_line(table.name + ": " + explain::rows_words(table));
    const ShownLines lines = shown_lines(database, table);
    if (!lines.stored.empty() || !lines.unsynced.empty()) print_shown_cells(table.columns);
    for (const ShownCells& cells : lines.stored) print_shown_cells(cells);
    for (const ShownCells& cells : lines.unsynced) print_shown_cells(cells, true);
  }
}

json::Value stored_state_json(const Result<storage::StoredState>& stored) {
  if (!stored) return nullptr;
  return json::Object{{"term", stored->hard_state.term.value},
                      {"vote", stored->hard_state.vote.value},
                      {"first", stored->first.value},
                      {"last", stored->last.value},
                      {"commit", stored->hard_state.commit.value},
                      {"applied", stored->applied.value}};
}

json::Object node_page_json(explain::NodeDatabase& database) {
  json::Object tables;
  for (const explain::DatabaseTable& table : database.tables(true)) {
    const ShownLines lines = shown_lines(database, table);
    tables.add(table.name, json::Object{{"columns", table.columns},
                                        {"rows", lines.stored},
                                        {"unsynced", lines.unsynced}});
  }
  return {{"stored", stored_state_json(database.stored())},
          {"synced", database.synced() == explain::Synced::kAll},
          {"problem", json::text_or_null(explain::damage_words(database))},
          {"tables", tables}};
}

}  // namespace

Result<Exit> disk_show_command(const Arguments& arguments) {
  const std::string& file = arguments.rest().front();
  RAFT_TRY_ASSIGN(const raft::NodeId id, disk_node_option(arguments));
  RAFT_TRY_ASSIGN(const auto target, arguments.target());
  const Opened opened = open_run(file, target);
  if (!opened.session) return opened.exit;
  const sim::Cluster& cluster = opened.session->cluster();
  const sim::ClusterView view = cluster.view();
  const sim::NodeView* node = view.node(id);
  if (node == nullptr)
    return fail(Exit::kUsage, file + ": there is no node " + raft::node_name(id));
  explain::NodeDatabase database;
  database.look_at(cluster, id);
  if (arguments.has("--json")) {
    print_line(node_page_json(database).text());
  } else {
    print_node_page(view, *node, database);
  }
  return Exit::kOk;
}

}  // namespace cli
