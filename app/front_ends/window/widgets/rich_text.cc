#include "app/front_ends/window/widgets/rich_text.h"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <utility>

#include "app/front_ends/window/widgets/pictures.h"
#include "app/support/characters/table_measure.h"
#include "app/teaching/lesson/library.h"
#include "app/teaching/lesson/lines.h"

namespace ui {
namespace {

using lesson::BlockKind;

constexpr float kListIndent = 18;

// Prose has slightly more line spacing than labels, so that long texts are easier to read.
float prose_line_height(const scene::Style& style) { return line_height(style) + 2; }

float prose_baseline(const scene::Box& line, const scene::Style& style) {
  constexpr float kBelowMiddle = 0.35f;
  return line.y + line.h / 2 + std::round(kBelowMiddle * style.size);
}

scene::Style span_style(const lesson::Span& span, scene::Style style, const scene::Theme& t) {
  constexpr int kEmphasised = 500;
  constexpr float kCodeScale = 0.94f;  // the letters of the mono face look larger
  if (span.emphasis) style.weight = std::max(style.weight, kEmphasised);
  style.italic = span.emphasis;
  if (span.strong) style = bold(style);
  if ((span.strong || span.emphasis || span.code) && style.color != t.on_accent)
    style.color = t.ink;
  if (span.code) {
    style.face = scene::Face::kMono;
    style.size *= kCodeScale;
  }
  return style;
}

// Adds `content`, indented. Returns its box, which includes the indent.
scene::Box add_indented(Column& column, float indent, const Column::Content& content) {
  const scene::Box start = column.picture(0);
  Column inner(column.surface(), {start.x + indent, start.y}, start.w - indent);
  content(inner);
  return column.picture(inner.used().h);
}

void add_list_item(Column& column, const lesson::Block& item, const scene::Style& style,
                   const OnLink& on_link) {
  scene::DisplayList& list = column.surface().list();
  const float indent = std::max(kListIndent, list.width(item.marker + " ", style));
  scene::Box box = add_indented(column, indent,
                                [&](Column& inner) { add_text(inner, item.text, style, on_link); });
  box.h = prose_line_height(style);
  list.text(box.x, prose_baseline(box, style), item.marker, colored(style, column.theme().ink3));
}

void add_code_block(Column& column, std::string_view code, const scene::Style& style) {
  const scene::Style mono{
      .size = style.size - 1, .color = column.theme().ink, .face = scene::Face::kMono};
  column.card({.fill = column.theme().sunken}, [&](Column& card) {
    for (const std::string_view line : lesson::lines_of(code)) {
      if (card.surface().list().width(line, mono) > card.width()) {
        card.text(line, mono);
      } else {
        card.line({piece::text(line.empty() ? " " : std::string(line), mono)});
      }
    }
  });
}

void add_prose_picture(Column& column, const lesson::Block& block, const std::string& file) {
  constexpr float kPixelsPerUnit = 2;  // so that the picture is sharp at 200 %
  Surface& s = column.surface();
  const scene::Style caption = colored(column.type().body, s.t().ink3);
  const auto path = lesson::picture_path(file, block.code);
  const Pictures::Shown shown =
      path ? s.gui().pictures->find(*path) : Pictures::Shown{nullptr, path.error().message};
  if (shown.image == nullptr)
    return column.text("[" + lesson::plain(block.text) + ": " + shown.problem + "]", caption);
  const auto pixels_wide = static_cast<float>(shown.image->width);
  const float width = std::min(column.width(), pixels_wide / kPixelsPerUnit);
  scene::Box box = column.picture(width * static_cast<float>(shown.image->height) / pixels_wide);
  box.w = width;
  if (s.visible(box)) s.image(box, *shown.image);
  column.gap(Gap::kSmall);
  add_text(column, block.text, caption);
}

RichText rich_text_of(Column& column, const lesson::Text& text, const scene::Style& style,
                      const OnLink& on_link = {}) {
  RichText rich(column, style, on_link);
  for (const lesson::Span& span : text) rich.add(span);
  return rich;
}

// A table that is too wide for the pane shows each row as a list of its cells, so no word is cut.
void add_table_as_lists(Column& column, const lesson::Text& table, const scene::Style& style) {
  const auto rows = characters::table_rows(table);
  for (std::size_t row = rows.size() > 1 ? 1 : 0; row < rows.size(); ++row) {
    if (row > 1) column.rule();
    for (std::size_t i = 0; i < rows[row].size(); ++i) {
      lesson::Text line = rows[row][i].text;
      if (const std::string head = lesson::plain(rows[0][i].text); row > 0 && !head.empty())
        line.insert(line.begin(), {.text = head + ": ", .strong = true});
      add_text(column, line, style);
    }
  }
}

void add_prose_table(Column& column, const lesson::Text& table, const scene::Style& style) {
  constexpr float kBetweenCells = 14, kAroundRule = 3;
  const auto rows = characters::table_rows(table);
  const scene::Style head = bold(colored(style, column.theme().ink));
  std::vector<characters::ColumnNeeds> needs(rows.front().size());
  for (const auto& row : rows) {
    for (std::size_t i = 0; i < row.size(); ++i)
      characters::make_room_for(
          rich_text_of(column, row[i].text, &row == &rows.front() ? head : style).words(),
          needs[i]);
  }
  const std::vector<float> widths = characters::column_widths(
      needs, column.width() - kBetweenCells * static_cast<float>(needs.size() - 1));
  for (std::size_t i = 0; i < widths.size(); ++i) {
    if (widths[i] < needs[i].word) return add_table_as_lists(column, table, style);
  }
  for (const auto& row : rows) {
    const bool is_head = &row == &rows.front();
    const scene::Box start = column.picture(kAroundRule);
    float x = start.x, height = 0;
    for (std::size_t i = 0; i < row.size(); x += widths[i++] + kBetweenCells) {
      Column cell(column.surface(), {x, start.bottom()}, widths[i]);
      rich_text_of(cell, row[i].text, is_head ? head : style).draw(row[i].alignment);
      height = std::max(height, cell.used().h);
    }
    const float y = column.picture(height + kAroundRule).bottom();
    column.surface().list().line(
        {start.x, y}, {x - kBetweenCells, y},
        {.stroke = is_head ? column.theme().control : column.theme().divider});
  }
}

void add_prose_block(Column& column, const lesson::Block& block, scene::Style style,
                     const std::string& file, const OnLink& on_link) {
  switch (block.kind) {
    case BlockKind::kHeading:
      style.size += block.level <= 2 ? 2.0f : 1.0f;
      return add_text(column, block.text, bold(colored(style, column.theme().ink)));
    case BlockKind::kItem:
      return add_list_item(column, block, style, on_link);
    case BlockKind::kTable:
      return add_prose_table(column, block.text, style);
    case BlockKind::kParagraph:
      return add_text(column, block.text, style, on_link);
    case BlockKind::kPicture:
      return add_prose_picture(column, block, file);
    case BlockKind::kCode:
      return add_code_block(column, block.code, style);
    case BlockKind::kRule:
      return column.rule();
  }
}

}  // namespace

void RichText::add(const lesson::Span& span) {
  scene::Style style = span_style(span, style_, column_.theme());
  const bool is_link = on_link_ && !span.link.empty();
  if (is_link) style.color = column_.theme().accent;
  const scene::DisplayList& list = column_.surface().list();
  paragraph_.add(span.text, [&](std::string_view text) { return list.width(text, style); });
  runs_.push_back({.style = style, .link = is_link ? span.link : ""});
}

void RichText::add_number(std::string text, const scene::Style& style, std::string_view widest,
                          Decoration decoration) {
  const scene::DisplayList& list = column_.surface().list();
  const float width = list.width(text, style);
  paragraph_.add_whole(std::move(text), std::max(width, list.width(widest, style)),
                       list.width(" ", style));
  runs_.push_back({style, width, std::move(decoration)});
}

void RichText::draw_link(const StyledRun& run, const scene::Box& box) {
  Surface& s = column_.surface();
  const float y = prose_baseline(box, style_) + 2.5f;
  if (s.visible(box)) s.list().line({box.x, y}, {box.right(), y}, {.stroke = run.style.color});
  on_link_(run.link, box);
}

void RichText::draw(characters::CellAlignment alignment) {
  Surface& s = column_.surface();
  for (const characters::Paragraph::Line pieces : paragraph_.lines(column_.width())) {
    const scene::Box line = column_.picture(prose_line_height(style_));
    const bool visible = s.visible(line);
    const float baseline = prose_baseline(line, style_);
    float x =
        line.x + characters::aligned_offset(alignment, line.w - characters::width_of_line(pieces));
    float run_start = x;
    for (const characters::Paragraph::Piece& piece : pieces) {
      const StyledRun& run = runs_[piece.run];
      const float width = run.number_width.value_or(piece.width);
      if (run.decoration) run.decoration({x, line.y, width, line.h});
      if (visible && width > line.w) {
        s.list().text_within(x, baseline, piece.text, line.w, run.style);
      } else if (visible) {
        s.list().text(x, baseline, piece.text, run.style);
      }
      const bool ends_run = &piece == &pieces.back() || std::next(&piece)->run != piece.run;
      if (ends_run && !run.link.empty())
        draw_link(run, {run_start, line.y, std::min(x + width - run_start, line.w), line.h});
      x += width + piece.blanks;
      if (ends_run) run_start = x;
    }
  }
}

void add_text(Column& column, const lesson::Text& text, const scene::Style& style,
              const OnLink& on_link) {
  rich_text_of(column, text, style, on_link).draw();
}

void add_prose(Column& column, std::span<const lesson::Block> blocks, const scene::Style& style,
               const std::string& file, const OnLink& on_link) {
  bool in_list = false;
  for (const lesson::Block& block : blocks) {
    const bool item = block.kind == BlockKind::kItem;
    if (&block != &blocks.front()) column.gap(item && in_list ? Gap::kSmall : Gap::kMedium);
    in_list = block.depth > 0;
    // A list item indents itself to make room for its marker, so indent it one level less here.
    const float indent = kListIndent * (static_cast<float>(block.depth) - static_cast<float>(item));
    const scene::Box box = add_indented(column, indent, [&](Column& inner) {
      add_prose_block(inner, block, style, file, on_link);
    });
    if (block.quote) {
      column.surface().list().line({box.x, box.y}, {box.x, box.bottom()},
                                   {.stroke = column.theme().control, .width = 2});
    }
  }
}

}  // namespace ui
