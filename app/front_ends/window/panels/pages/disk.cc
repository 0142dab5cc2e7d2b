// The page "Disk": what a node has not synced yet, what a crash would leave, and the rows of its
// database.
#include <algorithm>
#include <optional>

#include "app/explaining/explain/crash_forecast.h"
#include "app/front_ends/window/panels/pages/drawings/drawings.h"
#include "app/front_ends/window/panels/pages/pane.h"
#include "app/front_ends/window/state/file_dialog.h"
#include "app/pictures/scene/ring.h"
#include "app/presenting/quick_offers.h"
#include "app/simulation/scenario/print.h"
#include "app/simulation/session/session.h"
#include "kv/command.h"

namespace ui {
namespace {

std::string index_text(raft::Index index) { return std::to_string(index.value); }

bool runs(const sim::NodeView& node) {
  return node.state == sim::NodeState::kUp || node.state == sim::NodeState::kPaused;
}

// The columns "type" and "data" of an entry.
std::pair<std::string, std::string> content_of(const raft::Entry& entry) {
  if (entry.type != raft::EntryType::kNormal) return {"conf-change", ""};
  if (entry.data.empty()) return {"noop", ""};
  const auto command = kv::decode(entry.data);
  if (!command) return {"–", ""};
  switch (command->op) {
    case kv::Op::kPut:
      return {"put", command->key + " " + command->value};
    case kv::Op::kDelete:
      return {"delete", command->key};
    case kv::Op::kCas:
      return {"cas", command->key + " " + command->value};
    case kv::Op::kAppend:
      return {"append", command->key + " " + command->value};
    case kv::Op::kRead:
      return {"get", command->key};
    case kv::Op::kScan:
      return {"scan", command->key + " " + command->value};
    case kv::Op::kBatch:
      return {"batch", std::to_string(command->ops.size())};
    case kv::Op::kCompact:
      return {"compact", index_text(command->compact_index)};
  }
  return {"–", ""};
}

std::uint64_t entries_in_log(const sim::NodeView& node) {
  return node.last >= node.first && node.last.value > 0 ? node.last.value - node.first.value + 1
                                                        : 0;
}

// A menu of the scenario language's kinds of crash. Each entry says what the crash loses.
void draw_crash_menu(PanelContext& c, const sim::NodeView& node) {
  using sim::CrashPoint;
  using sim::Lose;
  if (!ImGui::IsPopupOpen("menu.crash")) return;
  const struct {
    const char* name;
    const char* label;
    CrashPoint at;
    Lose lose;
  } points[] = {
      {"crash.now", tr_later("now: what is not synced is lost"), CrashPoint::kNow, Lose::kUnsynced},
      {"crash.before_sync", tr_later("before the next sync: the write is lost"),
       CrashPoint::kBeforeSync, Lose::kUnsynced},
      {"crash.after_sync", tr_later("after the next sync: the write is kept, but not acknowledged"),
       CrashPoint::kAfterSync, Lose::kUnsynced},
      {"crash.mid_apply", tr_later("while applying: the rows are behind the log"),
       CrashPoint::kMidApply, Lose::kUnsynced},
      {"", "", CrashPoint::kNow, Lose::kUnsynced},
      {"crash.nothing", tr_later("now, and the disk keeps all"), CrashPoint::kNow, Lose::kNothing},
      {"crash.disk", tr_later("now, and the disk is gone"), CrashPoint::kNow, Lose::kDisk}};
  const auto crash = [&](const auto& point) {
    return sim::Command{sim::Crash{node.id, point.lose, point.at}};
  };
  std::vector<MenuItem> items;
  for (const auto& point : points)
    items.push_back(
        {.name = point.name, .label = tr(point.label), .line = scenario::print(crash(point))});
  const int chosen = menu(c.gui, "menu.crash", c.state.menu_at,
                          tr("Crash {1}", scene::node_label(node.id)), items);
  if (chosen >= 0) c.out.emplace_back(crash(points[chosen]));
}

void draw_disk_title(PanelContext& c, Column& page, const sim::NodeView& node) {
  const bool can = c.run.why_not(Needs::kActing).empty() && runs(node);
  const std::string name = scene::node_label(node.id);
  const std::string tip =
      can ? tr("Choose the moment, and what the disk loses") : tr("{1} is not running", name);
  scene::Box place;
  const Piece crash = piece::button(
      "disk.crash",
      {.label = tr("Crash…"), .kind = ButtonKind::kDanger, .enabled = can, .tip = {tip, "", ""}},
      [&] {
        ImGui::OpenPopup("menu.crash");
        c.state.menu_at = page.surface().at(place.x, place.bottom());
      });
  page.line({drawing::cylinder(node), piece::label(name, page.type().subtitle),
             piece::text(tr(node.pending_epochs > 0 ? "disk, syncing" : "disk"), page.type().soft),
             piece::fill(), piece::located(place, crash)});
  draw_crash_menu(c, node);
}

// What the last loss of power did to the files.
void draw_power_loss(Column& page, const sim::NodeView& node) {
  const auto& [stored, lost, torn] = node.crashed;
  const std::uint64_t all = stored + lost + torn;
  if (all == 0) return;
  page.heading(tr("When it lost power"), tr("{1} pieces were being written", all));
  page.line({drawing::torn_pieces(node)});
  page.paragraph(tr("{1} had reached the disk, {2} had not, {3} were torn: half new, half old. The "
                    "database puts that right from its journal when the node starts.",
                    stored, lost, torn),
                 page.type().small);
}

void draw_unsynced(Column& page, const sim::NodeView& node) {
  const bool all_durable = node.pending_epochs == 0;
  const std::string idle =
      tr(node.disk_fault == sim::DiskFaultKind::kLie ? "the disk lies" : "all durable");
  page.heading(tr("On its way to the disk"),
               all_durable ? idle
                           : count_text(node.pending_epochs, tr_later("{1} epoch not durable"),
                                        tr_later("{1} epochs not durable")));
  if (all_durable) return;
  page.line({drawing::pending_epochs(node)});
  // A node with a mistake switched on might not wait for its disk, so the text below could be
  // false.
  if (!node.mistakes.list().empty()) return;
  page.paragraph(
      node.durable < node.last
          ? tr("Entries after {1} count as stored only once they are durable.", node.durable.value)
          : tr("Messages that wait for these writes are sent when the last one is durable."),
      page.type().small);
}

// The page asks in every frame. A moment belongs to one cluster, so windows can share the answer.
std::optional<analysis::AfterCrash> remembered_crash(const PanelContext& c, raft::NodeId node) {
  static struct {
    sim::Cluster::Moment at;
    raft::NodeId node;
    std::optional<analysis::AfterCrash> after;
  } latest;
  const sim::Cluster& cluster = c.run.session()->cluster();
  if (latest.at != cluster.moment() || latest.node != node)
    latest = {cluster.moment(), node, explain::crash_forecast(cluster, node)};
  return latest.after;
}

void draw_crash_line(Column& page, const std::string& word, const std::string& text,
                     bool danger = false) {
  const Type& type = page.type();
  const scene::Style style = bold(danger ? type.error : colored(type.small, type.body.color));
  const Piece above = piece::label(tr("after a crash"), type.small);
  // Draw the label on its own, so that its baseline matches the text's first line.
  const Piece label = piece::as_wide_as(above, piece::label(word, style));
  const scene::Box top = page.picture(0);
  Column(page.surface(), {top.x, top.y}, top.w).line({label});
  page.between({piece::blank(label)}, [&](Column& beside) { beside.text(text, type.small); });
}

void draw_crash_keeps(Column& page, const sim::NodeView& node, const analysis::AfterCrash& after) {
  const std::string vote = scene::node_label(after.vote);
  draw_crash_line(page, tr("keeps"),
                  after.last >= after.first
                      ? tr("term {1}, vote {2}, entries {3} to {4}", after.term.value, vote,
                           after.first.value, after.last.value)
                      : tr("term {1}, vote {2}", after.term.value, vote));
  draw_crash_line(page, "",
                  after.applied.value == 0
                      ? tr("and no keys")
                      : tr("and the keys as entry {1} left them", after.applied.value));
  if (after.applied < node.applied)
    draw_crash_line(page, "", tr("Later ones come back when a leader sends its commit index."));
  if (after.survives < after.last)
    draw_crash_line(
        page, "",
        tr("From index {1} on, the disk still has its older entries.", after.survives.value + 1));
  if (after.survives > node.durable)
    draw_crash_line(page, "",
                    tr("Entries after {1} do not count as stored here yet.", node.durable.value));
}

void draw_crash_loses(Column& page, const sim::NodeView& node, const analysis::AfterCrash& after) {
  const std::uint64_t first = after.survives.value + 1, last = node.last.value;
  if (first > last) return;
  if (after.survives < node.durable)
    return draw_crash_line(page, tr("loses"),
                           tr("its log from entry {1} on, which the disk has not stored", first),
                           true);
  draw_crash_line(
      page, tr("may lose"),
      first == last ? tr("entry {1}, which does not count as stored here yet", first)
                    : tr("entries {1} to {2}, which do not count as stored here yet", first, last),
      true);
}

void draw_crash_now(const PanelContext& c, Column& page, const sim::NodeView& node) {
  constexpr std::uint64_t kMostBytesPerFrame = 1 << 18;
  const Type& type = page.type();
  page.heading(tr("A crash now"), "fig. 2");
  if (c.run.covers().hides(lesson::Coverable::kForecast)) return draw_covered_note(page);
  if (c.state.playing && node.disk_bytes > kMostBytesPerFrame)
    return page.text(tr("The database is large. Pause to see what a crash keeps."), type.small);
  const std::optional<analysis::AfterCrash> after = remembered_crash(c, node.id);
  if (!after) return page.text(tr("This is not known"), type.small);
  if (after->damaged) return page.text(tr("It would find its database damaged."), type.error);
  page.line({entries_in_log(node) == 0
                 ? piece::text(tr("Its log is empty."), type.small)
                 : drawing::log_after_crash(node, c.view.node(c.view.leader), after->survives,
                                            after->applied)});
  page.gap(Gap::kSmall);
  draw_crash_keeps(page, node, *after);
  draw_crash_loses(page, node, *after);
  draw_crash_line(page, tr("rebuilds"), tr("role, leader, timer, commit index"));
}

// `name` is the table's name in the database.
void draw_table_title(Column& page, const char* name, const std::string& aside) {
  page.gap(Gap::kMedium);
  page.line({piece::label(name, bold(page.type().code)), piece::fill(),
             piece::text(aside, page.type().faint)});
  page.gap(Gap::kSmall);
}

// The table "log", newest row first.
void draw_log_table(Column& page, const sim::NodeView& node) {
  const Type& type = page.type();
  const std::uint64_t count = entries_in_log(node);
  draw_table_title(page, "log", count_text(count, tr_later("{1} row"), tr_later("{1} rows")));
  // Sample texts set each column's width, so that it does not depend on a cell's style.
  const Piece index_column = piece::label(index_text(node.last), type.code, "00000"),
              term_column = piece::label(std::to_string(node.term.value), type.code, "0000"),
              type_column = piece::label("compact ", type.code);
  const auto draw_row =
      [&](Column& row, const scene::Style& style, const std::string& index, const std::string& term,
          const std::pair<std::string, std::string>& content, const std::string& bytes) {
        row.line({piece::as_wide_as(index_column, piece::right_aligned(index, style)),
                  piece::as_wide_as(term_column, piece::right_aligned(term, style)),
                  piece::space(Gap::kNone),
                  piece::as_wide_as(type_column, piece::text(content.first, style)),
                  piece::text(content.second, style), piece::fill(), piece::label(bytes, style)});
        row.picture(length(Gap::kSmall));
      };
  draw_row(page, type.faint, tr("index"), tr("term"), {tr("type"), tr("data")}, tr("bytes"));
  const auto draw_entries = [&](std::uint64_t newest, std::uint64_t many, scene::Color color) {
    page.long_list(static_cast<std::size_t>(many), [&](Column& row, std::size_t newer) {
      const raft::EntryPtr entry = node.log->entry({newest - newer});
      draw_row(row, colored(type.code, color), index_text(entry->index),
               std::to_string(entry->term.value), content_of(*entry),
               std::to_string(entry->data.size()));
    });
  };
  const std::uint64_t unsynced =
      std::min(count, node.last.value - std::min(node.durable, node.last).value);
  const scene::Box above = page.used();
  draw_entries(node.last.value, unsynced, type.soft.color);
  if (unsynced > 0)
    drawing::draw_at_risk(page.surface(),
                          {above.x, above.bottom(), above.w, page.used().h - above.h});
  draw_entries(node.last.value - unsynced, count - unsynced, type.body.color);
  if (node.snapshot_index.value > 0)
    page.text(
        tr("up to {1}, term {2}: compacted", node.snapshot_index.value, node.snapshot_term.value),
        type.faint);
}

void draw_keys_table(Column& page, const sim::NodeView& node) {
  const Type& type = page.type();
  draw_table_title(
      page, "kv",
      tr("applied to {1}", node.applied.value) + ", " +
          count_text(node.sessions, tr_later("{1} session"), tr_later("{1} sessions")));
  if (node.rows->empty()) return page.text(tr("No key yet."), type.small);
  page.line({piece::exactly(Share::kThird, piece::text(tr("key"), type.faint)),
             piece::text(tr("value"), type.faint), piece::fill(),
             piece::label(tr("from"), type.faint)});
  page.gap(Gap::kSmall);
  draw_keys(page, node, "");
}

std::string cell_text(const storage::TableRows::Cell& cell) {
  if (const auto* number = std::get_if<std::uint64_t>(&cell)) return std::to_string(*number);
  if (const auto* blob = std::get_if<storage::TableRows::Blob>(&cell))
    return bytes_text(blob->bytes);
  return std::get<std::string>(cell);
}

// The tables with two copies of one row are turned on their side, because they have many columns.
void draw_stored_table(Column& page, const storage::TableRows& table) {
  const Type& type = page.type();
  draw_table_title(page, table.name.c_str(),
                   count_text(table.count, tr_later("{1} row"), tr_later("{1} rows")));
  if (table.rows.empty()) return;
  const bool turned = table.columns.front() == "copy";
  std::vector<TableColumn> columns;
  std::vector<Pieces> rows(turned ? table.columns.size() - 1 : table.rows.size());
  if (turned) {
    columns.push_back({table.columns.front()});
    for (const auto& copy : table.rows)
      columns.push_back({cell_text(copy.front()), scene::Anchor::kEnd});
    for (std::size_t i = 1; i < table.columns.size(); ++i) {
      rows[i - 1].push_back(piece::label(table.columns[i], type.small));
      for (const auto& copy : table.rows)
        rows[i - 1].push_back(piece::text(cell_text(copy[i]), type.code));
    }
  } else {
    for (std::size_t i = 0; i < table.columns.size(); ++i) {
      if (table.columns[i] == "checksum") continue;
      columns.push_back({table.columns[i], scene::Anchor::kEnd});
      for (std::size_t row = 0; row < rows.size(); ++row)
        rows[row].push_back(piece::text(cell_text(table.rows[row][i]), type.code));
    }
  }
  page.table(columns, rows);
  if (table.count > table.rows.size())
    page.text(tr("and {1} more", table.count - table.rows.size()), type.faint);
}

Piece save_button(PanelContext& c, const sim::NodeView& node) {
  return drawing::chip(
      "disk.save",
      {.label = tr("Save the database…"), .tip = {tr("An SQLite file, as this node sees it now")}},
      [&c, id = node.id] {
        c.state.dialog.database = id;
        ask_where_to_write(c.state, Writing::kDatabase, scene::node_label(id) + ".sqlite");
      });
}

// Draws a chip for each table. Returns the chosen table, or null for the log and the keys.
const storage::TableRows* draw_table_chips(PanelContext& c, Column& page,
                                           const sim::NodeView& node) {
  const auto* const tables = c.run.tables(node.id);
  if (tables == nullptr) return nullptr;
  const storage::TableRows* chosen = nullptr;
  Pieces chips;
  const auto offer = [&](const std::string& name, const std::string& label) {
    const bool on = c.state.disk_table == name;
    chips.push_back(
        drawing::chip("disk.table:" + name,
                      {.label = label, .kind = on ? ButtonKind::kChosen : ButtonKind::kQuiet},
                      [&c, name] { c.state.disk_table = name; }));
    return on;
  };
  if (*tables) {
    offer("", "log, kv");
    for (const storage::TableRows& table : **tables) {
      if (offer(table.name, table.name)) chosen = &table;
    }
  } else {
    page.paragraph(tr("The other tables cannot be read: {1}", tables->error().message),
                   page.type().soft);
  }
  chips.push_back(save_button(c, node));
  page.flow(chips, Gap::kTight);
  return chosen;
}

}  // namespace

void draw_disk(PanelContext& c, Column& page) {
  const Type& type = page.type();
  if (draw_why_missing(c, page, Part::kDisks)) return;
  const sim::NodeView* node = presenting::usual_node(c.view, c.state.selected.node);
  if (node == nullptr) return;
  draw_disk_title(c, page, *node);
  // The disk would reveal the term, vote, log or keys that a lesson hides.
  if (c.run.covers().any() && node->unknown != sim::Unknown{}) return draw_covered_note(page);
  std::vector<std::string> faults = node->disk_faults;
  if (node->options.sync_latency > sim::kHealthyDelay)
    faults.push_back("sync-latency " + sim::short_text(node->options.sync_latency));
  draw_figures(c, page,
               {{tr("used"), bytes_text(node->disk_bytes)},
                {tr("transactions"), std::to_string(node->transactions)},
                {tr(node->disk_fault == sim::DiskFaultKind::kLie ? "confirmed to" : "durable to"),
                 index_text(std::min(node->durable, node->last))},
                {tr("faults"), faults.empty() ? tr("none") : std::to_string(faults.size())}});
  const scene::Color danger = page.theme().danger;
  for (const std::string& fault : faults)
    page.line({drawing::warning(danger, true), piece::text(fault, colored(type.code, danger))});
  if (!node->reason.empty()) page.paragraph(words::trouble(*node).text(), type.soft);
  page.rule();
  if (runs(*node)) {
    draw_unsynced(page, *node);
    page.rule();
    draw_crash_now(c, page, *node);
    page.rule();
  }
  draw_power_loss(page, *node);
  if (node->staged_of > 0)
    page.heading(tr("Snapshot on its way"),
                 tr("{1} of {2} chunks", node->staged_chunks, node->staged_of));
  if (const auto* const table = draw_table_chips(c, page, *node))
    return draw_stored_table(page, *table);
  draw_log_table(page, *node);
  draw_keys_table(page, *node);
}

}  // namespace ui
