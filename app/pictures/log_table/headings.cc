// Draws the line above the rows: the names of the fields, the indexes, and the scroll bar.
#include <algorithm>
#include <string>

#include "app/pictures/log_table/table_parts.h"
#include "app/pictures/scene/parts.h"
#include "app/pictures/scene/term_mark.h"
#include "app/pictures/signs/signs.h"
#include "app/support/words/tr.h"

namespace picture {
namespace {

using words::tr;

float heading_size(const TableCanvas& c) {
  return c.is(Density::kWall) ? kSmallestText : std::min(13.0F, c.table.text_size);
}

// True if each heading has room to read "entry 4".
bool names_entries(const TableCanvas& c) {
  const std::vector<Column>& all = c.table.columns.all;
  const auto spare = [&c](const Column& one) {
    return one.w - c.brush.width(one.wide ? tr("entry {1}", one.last) : one.heading(),
                                 kSmallestText, Font::kPlain);
  };
  const auto crowd = [&](const Column& a, const Column& b) {
    return std::min(spare(a), spare(b)) < -4 || spare(a) + spare(b) < 8;
  };
  return c.look.names_entries && std::adjacent_find(all.begin(), all.end(), crowd) == all.end() &&
         std::any_of(all.begin(), all.end(), [](const Column& one) { return one.wide; });
}

void draw_index_heading(const TableCanvas& c, const Column& column, bool lit, bool named) {
  const Table& table = c.table;
  const Type type{named && lit && column.w > 100 ? 26 : heading_size(c),
                  lit ? c.brush.colours().ink : c.faint(), lit ? Font::kStrong : Font::kPlain,
                  Anchor::kMiddle};
  const Point at{column.x + column.w / 2, table.head};
  const float rim = c.is(Density::kWall) ? 3 : table.columns.gap / 2 - 1;
  const Box own{column.x - rim, at.y - 20, column.w + 2 * rim, 40};
  if (c.brush.try_label(at, skipped_heading(c.content, column),
                        {heading_size(c), type.color, Font::kPlain, Anchor::kMiddle}, own))
    return;
  const bool has_name = named && (column.wide || (!column.is_fold() && column.w > 100));
  // The wall knows where its other texts are, so a heading may be wider than its column.
  c.brush.try_label(at, has_name ? tr("entry {1}", column.first) : column.heading(), type,
                    c.is(Density::kWall) ? table.panel.inset(-8) : own);
}

void draw_indexes(const TableCanvas& c) {
  const scene::PartScope part(c.list, scene::PartKind::kIndexes);
  const Table& table = c.table;
  const bool named = names_entries(c);
  std::uint64_t last = 0;
  for (const Node& node : c.content.nodes) last = std::max(last, node.log ? node.log->last : 0);
  for (const Column& column : table.columns.all) {
    const bool lit = is_highlighted(c.content, column, {}) || column.has(c.look.marked_index);
    // A column that is still to come would tell the class what happens next.
    if (column.first <= last || lit || !c.is(Density::kWall))
      draw_index_heading(c, column, lit, named);
  }
  if (c.is(Density::kWall) && !named && last > 0)
    c.brush.try_label({table.logs - 10, table.head}, tr("entry"),
                      {kSmallestText, c.faint(), Font::kPlain, Anchor::kEnd},
                      table.panel.inset(-20));
}

// At a desk, two headings wear the marks that stand for them in the logs.
void mark_heading(const TableCanvas& c, Field field, const Box& text) {
  if (field == Field::kCommit) {
    const Box post = c.for_signs({text.right() + 3, text.y, 0, text.h - 2});
    draw_commit_post(c.signs, centre_of(post), post.h);
  }
  if (field == Field::kApplied) draw_applied_line(c.signs, c.for_signs(text));
}

void draw_field_heading(const TableCanvas& c, const FieldColumn& column) {
  constexpr float kLeastForName = 46;
  const bool before_log = column.field <= Field::kVote;
  if (c.is(Density::kWatch) && (before_log || c.table.has_fields_below())) return;
  Type type{c.is(Density::kStep) ? kDeskText : heading_size(c), c.brush.colours().second_ink,
            Font::kPlain, Anchor::kMiddle};
  Point at{column.middle(), c.table.head};
  if (column.field == Field::kRole) {
    type.anchor = Anchor::kStart;
    at.x = column.x;
  }
  std::string text = tr(field_name(column.field));
  if (!before_log && column.w < kLeastForName)
    text = column.field == Field::kCommit ? tr("com.") : tr("app.");
  c.brush.label(at, text, type);
  if (!c.is(Density::kWall) && c.table.place != StorePlace::kSqueezed)
    mark_heading(c, column.field, c.brush.box_of(at, text, type));
}

void draw_store_heading(const TableCanvas& c) {
  const Table& table = c.table;
  const Palette& colours = c.brush.colours();
  if (table.store >= table.right || table.place == StorePlace::kBelow) return;
  if (c.is(Density::kWatch)) {
    return c.brush.text({table.store, table.head},
                        table.place == StorePlace::kBeside ? tr("Key-value store") : tr("Store"),
                        {14, colours.ink});
  }
  if (c.is(Density::kStep))
    return c.brush.text({table.store, table.head}, tr("store"),
                        {kDeskText, colours.second_ink, Font::kPlain});
  c.brush.label({(table.store + table.right) / 2, table.head}, tr("store"),
                {kSmallestText, colours.second_ink, Font::kPlain, Anchor::kMiddle});
}

}  // namespace

bool is_highlighted(const Content& content, const Column& column, NodeId row) {
  return std::any_of(content.highlights.begin(), content.highlights.end(), [&](const auto& one) {
    return one.first <= column.first && column.last <= one.last &&
           (row == NodeId{} || one.row == NodeId{} || one.row == row);
  });
}

void draw_headings(const TableCanvas& c) {
  if (c.is(Density::kWatch))
    c.brush.text({c.table.left, c.table.head}, tr("Log"), {14, c.brush.colours().ink});
  for (const FieldColumn& column : c.table.fields) draw_field_heading(c, column);
  draw_store_heading(c);
  draw_indexes(c);
}

// The bar shows the terms of the longest log, and a frame around the entries that are in sight.
void draw_scroll_bar(const TableCanvas& c) {
  const Log* longest = nullptr;
  for (const Node& node : c.content.nodes) {
    if (node.log && (longest == nullptr || node.log->last > longest->last)) longest = &*node.log;
  }
  if (longest == nullptr || longest->last == 0) return;
  const Box& bar = c.table.bar;
  const auto part = [&](std::uint64_t first, std::uint64_t count) {
    const float each = bar.w / real(longest->last);
    return Box{bar.x + each * real(first - 1), bar.y, each * real(count), bar.h};
  };
  const auto colour = [&](const Stretch& entries) {
    if (entries.term.value == 0) return;
    const Box box = part(entries.first, entries.last - entries.first + 1);
    c.list.rect(box, 1, {.fill = c.theme.term(entries.term).faded(0.7F)});
    scene::hatch_term(c.brush.pen(), box, entries.term, scene::TermGround::kFilled);
  };
  c.list.rect(bar, 2, {.fill = c.theme.sunken});
  colour({1, longest->compacted, longest->snapshot_term});
  for (const Stretch& entries : longest->stretches) colour(entries);
  const Box shown = part(c.table.scroll.first, c.table.scroll.count);
  const float w = std::clamp(shown.w, 8.0F, std::max(8.0F, bar.w));
  c.list.rect({std::min(shown.x, bar.right() - w), bar.y - 2, w, bar.h + 4}, 2,
              c.brush.pen().stroked(c.theme.accent, 1.6F));
}

}  // namespace picture
