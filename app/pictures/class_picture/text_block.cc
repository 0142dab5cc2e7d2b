#include "app/pictures/class_picture/text_block.h"

#include <algorithm>
#include <utility>

#include "app/pictures/scene/parts.h"
#include "app/support/characters/line_breaks.h"
#include "app/support/characters/printable.h"
#include "app/support/characters/table_measure.h"
#include "app/support/characters/unicode.h"

namespace picture {
namespace {

constexpr float kLineHeight = 1.25F, kAroundTable = 0.5F;

// Returns the text in parts, of which none has a word that is wider than the room.
std::vector<std::string_view> parts_of(std::string_view text, float room,
                                       const characters::WidthOf& width_of) {
  if (width_of(text) <= room) return {text};
  std::vector<std::string_view> parts;
  while (!text.empty()) {
    std::string_view word = text.substr(0, std::min(text.find(' '), text.size() - 1) + 1);
    text.remove_prefix(word.size());
    const bool fits = width_of(word.substr(0, word.find(' '))) <= room;
    for (; !word.empty(); word.remove_prefix(parts.back().size()))
      parts.push_back(fits ? word : characters::bytes_at(word, 0));
  }
  return parts;
}

bool is_tidy_line(const Run& run) {
  const std::string& text = run.text;
  return !text.empty() && text.front() != ' ' && text.back() != ' ' && characters::is_plain(text);
}

Font font_of_run(const Run& run, Font usual) {
  const Font font = run.strong ? Font::kStrong : usual;
  if (!run.code) return font;
  return font == Font::kPlain || font == Font::kPlainCode ? Font::kPlainCode : Font::kCode;
}

// A list item begins with a run such as "• " or "3. ", which stands in its indent.
bool is_list_item(const Paragraph& paragraph) {
  if (paragraph.size() < 2) return false;
  const std::string_view first = paragraph.front().text;
  const std::size_t digits = std::min(first.find_first_not_of("0123456789"), first.size());
  return digits == 0 ? first == "• " : first.substr(digits) == ". " || first.substr(digits) == ") ";
}

struct MeasuredRuns {
  characters::Paragraph words;
  std::vector<const Run*> runs;  // for each call of words.add()
};

MeasuredRuns measured_runs(const Ruler& ruler, std::span<const Run> runs, float room, float size,
                           Font font) {
  MeasuredRuns out;
  for (const Run& run : runs) {
    const auto width_of = [&](std::string_view text) {
      return ruler.width(text, size, font_of_run(run, font));
    };
    for (const std::string_view part : parts_of(run.text, room, width_of)) {
      out.words.add(part, width_of);
      out.runs.push_back(&run);
    }
  }
  return out;
}

Box moved_by(Point corner, const Box& box) {
  return {corner.x + box.x, corner.y + box.y, box.w, box.h};
}

}  // namespace

TextBlock::TextBlock(const Ruler& ruler, std::span<const Paragraph> paragraphs, float width,
                     float size, Font font, float gap)
    : size_(size), gap_(gap) {
  for (const Paragraph& paragraph : paragraphs) add(ruler, paragraph, width, font);
}

TextBlock::TextBlock(const Ruler& ruler, const std::string& text, float width, float size,
                     Font font)
    : size_(size) {
  if (!text.empty()) add(ruler, {{text}}, width, font);
}

TextBlock::TextBlock(const Ruler& ruler, const Words& words, const std::string& text, float width,
                     float size)
    : size_(size) {
  if (!text.empty()) add(ruler, words.with_styles(text), width, Font::kStrong);
}

void TextBlock::add(const Ruler& ruler, Paragraph paragraph, float width, Font font) {
  const bool is_table = characters::is_table(paragraph);
  const bool begins = is_table || flows_.empty() || flows_.back().columns > 0;
  if (lines_ > 0) height_ += (begins ? kAroundTable : gap_) * size_;
  if (is_table) return add_table(ruler, paragraph, width, font);
  if (begins) flows_.push_back({{0, height_, width, 0}, font});
  Flow& flow = flows_.back();
  flow.box.h = height_ - flow.box.y;
  wrap(ruler, std::move(paragraph), flow);
  height_ = flow.box.bottom();
}

void TextBlock::wrap(const Ruler& ruler, Paragraph paragraph, Flow& flow) {
  const Paragraph& runs = flow.paragraphs.emplace_back(std::move(paragraph));
  const auto begin_piece = [&](float x, const Run& run, std::string text, float width) {
    flow.pieces.push_back({{x, flow.box.bottom() + kLineHeight * size_ / 2},
                           std::move(text),
                           font_of_run(run, flow.font),
                           run.italic,
                           run.link,
                           width});
  };
  const auto end_line = [&] {
    Piece& last = flow.pieces.back();
    last.text.erase(last.text.find_last_not_of(' ') + 1);
    widest_ = std::max(widest_, last.at.x + last.width);
    flow.box.h += kLineHeight * size_;
    ++lines_;
  };
  const bool is_item = flow.columns == 0 && is_list_item(runs);
  // Most texts are one line in one font, which need not be split into words.
  const bool is_simple = flow.columns == 0 && runs.size() == 1 && is_tidy_line(runs.front());
  const float first =
      is_item || is_simple ? ruler.width(runs[0].text, size_, font_of_run(runs[0], flow.font)) : 0;
  if (is_item || (is_simple && first <= flow.box.w)) {
    begin_piece(0, runs[0], runs[0].text, first);
    if (is_simple) return end_line();
  }
  const float indent = is_item ? first : 0, room = flow.box.w - indent;
  const MeasuredRuns text = measured_runs(
      ruler, std::span(runs.data(), runs.size()).subspan(is_item ? 1 : 0), room, size_, flow.font);
  for (const characters::Paragraph::Line line : text.words.lines(room)) {
    float x = flow.box.x + indent +
              characters::aligned_offset(flow.alignment, room - characters::width_of_line(line));
    const Run* before = nullptr;
    for (const characters::Paragraph::Piece& word : line) {
      const Run& run = *text.runs[word.run];
      // A blank of the code's font would be too wide after the code.
      if (before != nullptr && before->code && !run.code &&
          flow.pieces.back().text.ends_with(' ')) {
        flow.pieces.back().text.pop_back();
        x += ruler.width(" ", size_, flow.font) - ruler.width(" ", size_, flow.pieces.back().font);
      }
      if (before == nullptr || flow.pieces.back().font != font_of_run(run, flow.font) ||
          before->italic != run.italic || before->link != run.link)
        begin_piece(x, run, "", 0);
      Piece& piece = flow.pieces.back();
      piece.text += word.text;
      piece.width = x + word.width - piece.at.x;
      x += word.width + word.blanks;
      before = &run;
    }
    end_line();
  }
}

Point TextBlock::padding(std::size_t columns) const {
  return {std::min(0.6F, 2 / real(columns)) * size_, 0.17F * size_};
}

void TextBlock::add_table(const Ruler& ruler, const Paragraph& table, float width, Font font) {
  auto rows = characters::table_rows(table);
  const std::size_t columns = rows.front().size();
  const Point pad = padding(columns);
  const auto font_in = [&](const auto& row) {
    return &row == &rows.front() ? Font::kStrong : font;
  };
  std::vector<characters::ColumnNeeds> needs(columns);
  for (const auto& row : rows) {
    for (std::size_t i = 0; i < columns; ++i)
      characters::make_room_for(measured_runs(ruler, row[i].text, width, size_, font_in(row)).words,
                                needs[i]);
  }
  const std::vector<float> widths =
      characters::column_widths(needs, width - 2 * pad.x * real(columns));
  for (auto& row : rows) {
    float x = 0, high = kLineHeight * size_;
    for (std::size_t i = 0; i < columns; x += widths[i++] + 2 * pad.x) {
      flows_.push_back({.box = {x + pad.x, height_ + pad.y, widths[i], 0},
                        .font = font_in(row),
                        .alignment = row[i].alignment,
                        .columns = columns,
                        .rows = rows.size()});
      wrap(ruler, std::move(row[i].text), flows_.back());
      high = std::max(high, flows_.back().box.h);
    }
    for (std::size_t i = flows_.size() - columns; i < flows_.size(); ++i) flows_[i].box.h = high;
    height_ += high + 2 * pad.y;
    widest_ = std::max(widest_, x);
  }
}

scene::Prose TextBlock::prose_of(const Brush& brush, Point corner, Color color,
                                 const Flow& flow) const {
  scene::Prose prose{.box = brush.placed(moved_by(corner, flow.box)), .line_height = kLineHeight};
  if (flow.alignment == characters::CellAlignment::kCentre) prose.anchor = Anchor::kMiddle;
  if (flow.alignment == characters::CellAlignment::kRight) prose.anchor = Anchor::kEnd;
  for (const Paragraph& runs : flow.paragraphs) {
    scene::ProseParagraph& paragraph = prose.paragraphs.emplace_back();
    if (prose.paragraphs.size() > 1) paragraph.gap = gap_ * size_ * brush.scale();
    // An empty cell needs a size, too.
    if (runs.empty()) paragraph.runs.push_back({"", brush.style({size_, color, flow.font})});
    for (const Run& run : runs) {
      const Type type{size_, color, font_of_run(run, flow.font), Anchor::kStart, run.italic};
      if (&run == &runs.front() && flow.columns == 0 && is_list_item(runs)) {
        paragraph.marker = run.text.substr(0, run.text.size() - 1);
        paragraph.indent = brush.width(run.text, type) * brush.scale();
      } else {
        paragraph.runs.push_back({run.text, brush.style(type), run.link});
      }
    }
  }
  return prose;
}

void TextBlock::draw_pieces(const Brush& brush, Point corner, Color color, const Flow& flow) const {
  for (const Piece& piece : flow.pieces) {
    const Point at{corner.x + piece.at.x, corner.y + piece.at.y};
    brush.text(at, piece.text, {size_, color, piece.font, Anchor::kStart, piece.italic});
    if (piece.link.empty()) continue;
    Box box{at.x, at.y - size_ / 2, piece.width, size_};
    // A link with several styles has one line below it.
    const Piece& next = &piece == &flow.pieces.back() ? piece : *(&piece + 1);
    if (next.link == piece.link && next.at.y == piece.at.y)
      box.w = std::max(box.w, next.at.x - piece.at.x);
    brush.line({{box.x, box.bottom()}, {box.right(), box.bottom()}}, {color, size_ / 18});
    brush.list().web_link(brush.placed(box), piece.link);
  }
}

void TextBlock::draw_table(const Brush& brush, Point corner, Color color,
                           std::span<const Flow> cells) const {
  const scene::PartScope scope(brush.list(), scene::PartKind::kTable);
  const std::size_t columns = cells.front().columns;
  const Point pad = padding(columns);
  for (std::size_t first = 0; first < cells.size(); first += columns) {
    const std::span<const Flow> row = cells.subspan(first, columns);
    const Box& last = row.back().box;
    const Box all = moved_by(corner, {0, last.y - pad.y, last.right() + pad.x, last.h + 2 * pad.y});
    const Color fill = first == 0 ? brush.colours().plate : Color{};
    const Edge rule{first == 0 ? brush.colours().slot : brush.colours().line, size_ / 16};
    if (fill.visible()) brush.box(all, 0, fill);
    brush.line({{all.x, all.bottom()}, {all.right(), all.bottom()}}, rule);
    for (const Flow& cell : row) draw_pieces(brush, corner, color, cell);
    if (scope.part() == nullptr) continue;
    scene::ProseTable& table = scope.part()->table;
    if (first == 0) table.corner = brush.placed(Point{all.x, all.y});
    table.rows.push_back({all.h * brush.scale(), {}, brush.paint({}, rule)});
    for (const Flow& cell : row) {
      if (first == 0) table.widths.push_back((cell.box.w + 2 * pad.x) * brush.scale());
      table.rows.back().cells.push_back({prose_of(brush, corner, color, cell), fill});
    }
  }
}

void TextBlock::draw(const Brush& brush, Point corner, Color color) const {
  for (std::size_t i = 0; i < flows_.size();) {
    const Flow& flow = flows_[i];
    const std::size_t cells = flow.columns * flow.rows;
    i += std::max<std::size_t>(cells, 1);
    if (cells > 0) {
      draw_table(brush, corner, color, {&flow, cells});
      continue;
    }
    const scene::PartScope scope(brush.list(), scene::PartKind::kProse);
    if (scene::Part* part = scope.part()) part->prose = prose_of(brush, corner, color, flow);
    draw_pieces(brush, corner, color, flow);
  }
}

}  // namespace picture
