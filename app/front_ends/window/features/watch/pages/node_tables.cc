// The database on the page "Node": its state, and the rows of its tables.
#include <algorithm>
#include <utility>

#include "app/front_ends/window/common/signs.h"
#include "app/front_ends/window/features/watch/drawings/drawings.h"
#include "app/front_ends/window/features/watch/drawings/node_grids.h"
#include "app/front_ends/window/features/watch/pages/node.h"
#include "app/front_ends/window/features/watch/panels/expect_this.h"
#include "app/front_ends/window/features/watch/questions.h"
#include "app/front_ends/window/features/watch/watch_state.h"
#include "app/simulation/teller/labels.h"

namespace ui {
namespace {

using explain::TableKind;

class TableView {
 public:
  TableView(PanelContext& c, const sim::NodeView& node, explain::NodeDatabase& database,
            const explain::DatabaseTable& table)
      : c_(c), node_(node), database_(database), table_(table) {}

  // Returns true if the table has taken more than its title's line.
  bool draw(Column& card) const {
    NodePageState& state = c_.state.own<WatchState>().node_page;
    const Type& type = card.type();
    const bool hidden = explain::is_hidden_table(node_, table_.kind);
    if (state.whole == table_.name && state.seeks > 0) {
      --state.seeks;
      drawing::scroll_here(card);
    }
    const Piece title = piece::label(table_.name, bold(colored(type.small_code, type.body.color)));
    const std::uint64_t unsynced = database_.unsynced_lines(table_.kind);
    if (!hidden && table_.lines + unsynced == 0) {
      drawing::draw_fold_title(card, "node.fold:" + table_.name, false, title,
                               explain::rows_words(table_));
      return false;
    }
    if (!draw_node_fold(c_, card, table_.name, title, hidden ? "" : explain::rows_words(table_)))
      return false;
    if (hidden) {
      draw_covered_note(card);
      return true;
    }
    draw_lines(card, unsynced);
    return true;
  }

 private:
  // A long table shows its first rows, and a long log its last ones.
  void draw_lines(Column& card, std::uint64_t unsynced) const {
    constexpr std::uint64_t kFew = 5;
    const bool is_long = !table_.turned && std::max(table_.lines, unsynced) > kFew;
    const bool cut = is_long && c_.state.own<WatchState>().node_page.whole != table_.name;
    const auto shown = [&](std::uint64_t all) {
      return static_cast<std::size_t>(cut ? std::min(all, kFew) : all);
    };
    const std::size_t stored = shown(table_.lines);
    if (is_long && !cut) draw_length_link(card, tr("Show fewer rows"), "");
    drawing::draw_table_line(card, table_, table_.columns, card.type().faint.color);
    const bool from_end = cut && table_.kind == TableKind::kLog;
    card.long_list(stored, [&](Column& row, std::size_t i) {
      if (row.skip(drawing::kTableLine)) return;
      draw_line(row, database_.line(table_, from_end ? stored - 1 - i : i, from_end), i, true);
    });
    if (unsynced > 0) {
      const scene::Box rows = card.padded(0, Gap::kTight, [&](Column& inside) {
        inside.long_list(shown(unsynced), [&](Column& row, std::size_t i) {
          draw_line(row, database_.unsynced_line(table_.kind, i), stored + i, false);
        });
      });
      drawing::draw_unsynced_rows(card.surface(), rows);
    }
    if (cut) draw_length_link(card, tr("Show all rows"), table_.name);
  }

  void draw_length_link(Column& card, const std::string& label, const std::string& whole) const {
    card.line({piece::fill(),
               piece::touchable("node.rows:" + table_.name,
                                drawing::link(piece::label(label, card.type().small)), {label},
                                [&] { c_.state.own<WatchState>().node_page.whole = whole; })});
  }

  void draw_line(Column& row, const explain::TableLine& line, std::size_t place,
                 bool stored) const {
    const scene::Box box = drawing::draw_table_line(row, table_, line.cells, row.type().body.color);
    Surface& s = row.surface();
    const bool asks = line.key && can_ask(c_);
    if (!asks && !box.contains(s.mouse())) return;
    const std::string name = "node." + table_.name + ":" + std::to_string(place);
    const Touch touch = s.touch(name, box, true, asks);
    if (!touch.hovered && !touch.focused) return;
    Tip tip{.rule = line.bytes ? bytes_text(*line.bytes) : ""};
    for (const std::string& cell : line.cells) tip.what += (tip.what.empty() ? "" : ", ") + cell;
    if (asks)
      offer_question(c_, touch, why::Question{why::Asks::kValue, node_.id, {}, 0, *line.key}, tip);
    if (!stored) tip.more = tr("Only in memory");
    if (line.key)
      offer_expectation(c_, touch, node_.id, script::value_predicate(node_, *line.key), tip);
    s.tip(name, touch, tip);
  }

  PanelContext& c_;
  const sim::NodeView& node_;
  explain::NodeDatabase& database_;
  const explain::DatabaseTable& table_;
};

void draw_database_state(Column& page, const sim::NodeView& node,
                         const explain::NodeDatabase& database) {
  const Type& type = page.type();
  const bool hidden = explain::has_hidden_value(node);
  const std::string damage = hidden ? "" : explain::damage_words(database);
  const bool bad = !damage.empty() || database.synced() == explain::Synced::kLied;
  std::string state = explain::synced_words(database);
  if (database.bytes() > 0) state = tr("{1}, {2}", bytes_text(database.bytes()), state);
  page.line({drawing::cylinder(node),
             piece::label(words::node_label(node.id) + ".sqlite", bold(type.code)), piece::fill(),
             piece::text(hidden ? "" : state, bad ? type.error : type.faint)});
  page.gap(Gap::kSmall);
  std::vector<std::string> faults = node.disk_faults;
  if (node.options.sync_latency > sim::kHealthyDelay)
    faults.push_back("sync-latency " + sim::short_text(node.options.sync_latency));
  for (const std::string& fault : faults)
    page.line({drawing::warning(type.error.color, true),
               piece::text(tr("Disk fault: {1}", fault), type.error)});
  if (!hidden && explain::has_memory(node) && !node.reason.empty()) {
    page.paragraph(words::trouble(node).text(), type.small);
  } else {
    page.paragraph(damage, type.small);
  }
  page.gap(Gap::kSmall);
}

}  // namespace

std::string bytes_text(std::uint64_t bytes) {
  constexpr std::uint64_t kKibi = 1024, kMebi = kKibi * kKibi, kTenths = 10;
  if (bytes < kKibi) return std::to_string(bytes) + " B";
  const std::uint64_t unit = bytes < kMebi ? kKibi : kMebi;
  const std::uint64_t tenths = (bytes * kTenths + unit / 2) / unit;
  const std::string rest = bytes % unit == 0 ? "" : "." + std::to_string(tenths % kTenths);
  return std::to_string(tenths / kTenths) + rest + (unit == kMebi ? " MiB" : " KiB");
}

void draw_node_tables(PanelContext& c, Column& page, const sim::NodeView& node,
                      explain::NodeDatabase& database) {
  draw_database_state(page, node, database);
  // While time runs, all rows are counted only for a user who scrolls to the last counted ones.
  const float seen_to = ImGui::GetScrollY() / c.gui.k + page.surface().h();
  const bool deep = seen_to > explain::NodeDatabase::kMostCounted * drawing::kTableLine;
  const auto& tables = database.tables(!c.state.playing || deep);
  if (tables.empty()) return;
  page.tile("", {.paint = {.fill = page.theme().sunken}}, [&](Column& card) {
    for (const explain::DatabaseTable& table : tables) {
      if (TableView(c, node, database, table).draw(card) && &table != &tables.back())
        drawing::draw_table_rule(card);
    }
  });
}

}  // namespace ui
