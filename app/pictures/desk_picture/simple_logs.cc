// Draws what surrounds the logs: headings, names, notes, the scroll bar and a partition's zigzag.
#include "app/pictures/desk_picture/simple_logs.h"

#include <algorithm>
#include <cmath>
#include <string>

#include "app/pictures/desk_picture/simple_parts.h"
#include "app/pictures/scene/term_mark.h"
#include "app/pictures/signs/signs.h"
#include "app/support/words/tr.h"

namespace scene {
namespace {

using picture::real;
using words::tr;

void draw_lit_rows(const RowsCanvas& c) {
  const SimpleLogsLayout& g = c.layout;
  for (const SimpleRow& row : g.rows) {
    const auto lights = [&row](const auto& one) { return one.row && one.node == row.node; };
    if (row.node != c.input.selected &&
        std::none_of(c.input.changed.begin(), c.input.changed.end(), lights))
      continue;
    c.pen.list.rect({g.left - 10, row.y - 2, g.right - g.left + 20, row.bottom - row.y + 5}, 6,
                    {.fill = c.pen.t.select});
  }
}

void draw_pointed_columns(const RowsCanvas& c) {
  const SimpleLogsLayout& g = c.layout;
  for (const picture::Highlight& one : c.content.highlights) {
    if (g.rows.empty() || g.columns.all.empty()) return;
    const auto span = g.columns.span(one.first, one.last);
    const auto patch = [&](float top, float bottom) {
      const Box cells{span.first, top, span.second - span.first, bottom - top};
      picture::draw_highlight(c.brush, c.for_brush(cells.inset(-3.5F)), 10);
    };
    if (g.place != StorePlace::kBelow && !c.input.upright) {
      patch(g.head - 11, g.rows.back().y + g.cell_h);
      continue;
    }
    // One patch would lie under the words below each row.
    for (const SimpleRow& row : g.rows) patch(row.y, row.y + g.cell_h);
  }
}

void draw_log_heads(const RowsCanvas& c) {
  const SimpleLogsLayout& g = c.layout;
  DisplayList& list = c.pen.list;
  list.text(g.left, g.head, tr("Log"), {.size = 14, .color = c.pen.t.ink, .weight = 600});
  for (const picture::Column& column : g.columns.all) {
    const auto points = [&column](const picture::Highlight& one) { return column.has(one.last); };
    const bool lit = column.has(c.input.hovered_index.value_or(0)) ||
                     std::any_of(c.content.highlights.begin(), c.content.highlights.end(), points);
    Style style{.size = std::min(13.0F, g.text_size),
                .color = lit ? c.pen.t.accent : c.pen.t.ink3,
                .anchor = Anchor::kMiddle};
    const auto fits = [&](const std::string& text) {
      return !text.empty() && list.width(text, style) <= column.w + g.columns.gap - 3;
    };
    std::string text = picture::skipped_heading(c.content, column);
    if (!fits(text)) {
      style.face = Face::kMono;
      text = column.heading();
      if (!fits(text)) continue;
    }
    list.text(column.x + column.w / 2, g.head, text, style);
  }
}

// The bar shows the terms of the longest log, and a frame around the entries that are in sight.
void draw_scroll_bar(const RowsCanvas& c) {
  const picture::Log* longest = nullptr;
  for (const picture::Node& node : c.content.nodes) {
    if (node.log && (longest == nullptr || node.log->last > longest->last)) longest = &*node.log;
  }
  if (longest == nullptr || longest->last == 0) return;
  const Box& bar = c.layout.bar;
  const auto part = [&](std::uint64_t first, std::uint64_t count) {
    const float each = bar.w / real(longest->last);
    return Box{bar.x + each * real(first - 1), bar.y, each * real(count), bar.h};
  };
  const auto colour = [&](const picture::Stretch& entries) {
    if (entries.term.value == 0) return;
    const Box box = part(entries.first, entries.last - entries.first + 1);
    c.pen.list.rect(box, 1, {.fill = c.pen.t.term(entries.term).faded(0.7F)});
    hatch_term(c.pen, box, entries.term, TermGround::kFilled);
  };
  c.pen.list.rect(bar, 2, {.fill = c.pen.t.sunken});
  colour({1, longest->compacted, longest->snapshot_term});
  for (const picture::Stretch& entries : longest->stretches) colour(entries);
  const Box shown = part(c.layout.scroll.first, c.layout.scroll.count);
  const float w = std::clamp(shown.w, 8.0F, std::max(8.0F, bar.w));
  c.pen.list.rect({std::min(shown.x, bar.right() - w), bar.y - 2, w, bar.h + 4}, 2,
                  c.pen.stroked(c.pen.t.accent, 1.6F));
}

// Draws the node's circle, with its crown or its badge at the right.
void draw_row_circle(const RowsCanvas& c, const picture::Node& node, float y) {
  constexpr float kRadius = 22, kCrown = 30;
  const SimpleLogsLayout& g = c.layout;
  const bool leads = node.role == picture::Role::kLeader, named = g.name_w == 0;
  const float r = std::min(g.cell_h / 2 + 1.5F, named ? 13.5F : 9.0F);
  const picture::Brush brush(c.pen, {g.left + (named ? 13.5F : 7.0F), y}, r / kRadius);
  picture::draw_node(brush,
                     {.id = node.id,
                      .name = named ? node.name : "",
                      .health = leads ? picture::Health::kUp : node.health,
                      .term = node.term,
                      .learner = node.learner},
                     {.r = named ? kRadius : 17, .badge_right = true});
  if (leads)
    picture::draw_crown(brush, {(named ? kRadius : 17) + 5 + kCrown / 2, 0.3F * kCrown}, kCrown,
                        node.without_majority);
}

void draw_row_names(const RowsCanvas& c, const picture::Node& node, const SimpleRow& row) {
  const SimpleLogsLayout& g = c.layout;
  const Theme& t = c.pen.t;
  const bool down = node.health == picture::Health::kDown;
  const float y = row.y + g.cell_h / 2;
  draw_row_circle(c, node, y);
  const Style name{.size = g.text_size, .color = down ? t.ink3 : t.ink, .weight = 600};
  for (std::size_t i = 0; g.name_w > 0 && i <= row.equals.size(); ++i)
    c.pen.list.text(g.names + g.name_w * real(i), y + 0.36F * name.size,
                    i == 0 ? node.name : c.content.node(row.equals[i - 1])->name, name);
  const std::string figure = figure_or_sign(node, node.term ? &node.term->value : nullptr);
  const Style term{.size = std::min(kRowTermSize, g.text_size), .color = down ? t.ink3 : t.ink2};
  c.pen.list.text(g.term, y + 0.36F * term.size, g.term_word ? tr("term {1}", figure) : figure,
                  term);
}

// Draws the note after the log, or else after the store, and the line that leads to the indexes.
void draw_row_note(const RowsCanvas& c, const picture::Node& node, const SimpleRow& row,
                   float log_end, float store_end) {
  const SimpleLogsLayout& g = c.layout;
  DisplayList& list = c.pen.list;
  const Style style{.size = std::min(13.0F, g.text_size), .color = c.pen.t.ink2};
  const float mid = row.y + g.cell_h / 2, drop = 0.35F * style.size;
  if (const std::string text = node.note.text.text(); !text.empty()) {
    if (c.input.upright) {
      list.text_within(g.cards, row.bottom - 2, text, g.right - g.cards, style);
    } else if (log_end + 12 + list.width(text, style) <= g.cards_end) {
      log_end = list.text(log_end + 12, mid + drop, text, style);
    } else if (const std::string named = tr("log: {1}", text);
               store_end + 8 + list.width(named, style) <= g.right) {
      list.text(store_end + 14, row.store + g.store_h / 2 + drop, named, style);
    }
  }
  if (g.cards_end < g.right && g.cards_end > log_end + 28)
    list.rect({log_end + 12, std::round(mid), g.cards_end - log_end - 16, 1}, 0,
              {.fill = c.pen.t.divider});
}

}  // namespace

std::string figure_or_sign(const picture::Node& node, const std::uint64_t* value) {
  if (value != nullptr) return std::to_string(*value);
  return node.covered ? "?" : "–";
}

void build_simple_logs(const picture::Content& content, const SimpleLogsInput& input,
                       const SimpleLogsLayout& layout, const Pen& pen) {
  RowsCanvas c{content, input, layout, pen};
  pen.list.push_clip(input.panel);
  draw_lit_rows(c);
  draw_pointed_columns(c);
  draw_log_heads(c);
  draw_store_heads(c);
  if (layout.bar.w > 0 && (input.overview || layout.scroll.first < layout.scroll.newest))
    draw_scroll_bar(c);
  for (const SimpleRow& row : layout.rows) {
    const picture::Node& node = *content.node(row.node);
    draw_row_names(c, node, row);
    const float store_end = draw_store_row(c, node, row);
    draw_row_note(c, node, row, draw_log_cells(c, node, row), store_end);
  }
  for (const float y : layout.partitions) {
    const Box line = c.for_brush({layout.left, y, layout.right - layout.left, 0});
    picture::draw_zigzag(c.brush, {line.x, line.y}, {line.right(), line.y}, 14);
  }
  if (input.legend) draw_log_legend(c);
  pen.list.pop_clip();
}

}  // namespace scene
