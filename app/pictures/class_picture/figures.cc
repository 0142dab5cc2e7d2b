#include "app/pictures/class_picture/figures.h"

#include <algorithm>
#include <string_view>

#include "app/pictures/class_picture/small_cluster.h"
#include "app/pictures/class_picture/stage.h"
#include "app/pictures/class_picture/text_block.h"
#include "app/pictures/scene/parts.h"
#include "app/support/characters/line_breaks.h"
#include "app/support/characters/unicode.h"
#include "app/support/words/tr.h"

namespace picture {
namespace {

// A column and a row of code, as parts of the font's size.
constexpr float kCodeColumn = 0.6F, kCodeRow = 1.25F;
constexpr float kCodePadding = 14, kLargestCode = 32;
constexpr std::size_t kPhoneCodeColumns = 36;

// The part of a line that stands in one row.
struct CodeRow {
  const Listing::Line* line;
  std::size_t first, end;  // bytes
  std::size_t indent;      // columns before it
};

// Returns where the row that begins at `first` ends. It breaks at a blank if it can.
std::size_t end_of_code_row(std::string_view text, std::size_t first, std::size_t columns) {
  std::size_t blank = 0, used = 0;
  for (std::size_t at = first; at < text.size();) {
    if (at > first && text[at] == ' ' && text[at - 1] != ' ') blank = at;
    const std::size_t bytes = std::max<std::size_t>(1, characters::character_at(text, at).bytes);
    used += characters::columns_of(text.substr(at, bytes));
    if (used > columns && at > first) return blank > 0 ? blank : at;
    at += bytes;
  }
  return text.size();
}

// The rest of a long line is indented further than its beginning.
std::vector<CodeRow> code_rows(const Listing& listing, std::size_t columns) {
  std::vector<CodeRow> rows;
  for (const Listing::Line& line : listing.lines) {
    if (line.text.empty()) rows.push_back({&line, 0, 0, 0});
    for (std::size_t first = 0, indent = 0; first < line.text.size();) {
      rows.push_back({&line, first, end_of_code_row(line.text, first, columns - indent), indent});
      first = line.text.find_first_not_of(' ', rows.back().end);
      indent = std::min(line.text.find_first_not_of(' ') + 4, columns / 2);
    }
  }
  return rows;
}

// Returns the size of the line if it has no comment.
std::size_t start_of_comment(std::string_view line) {
  bool quoted = false;
  for (std::size_t at = 0; at < line.size(); ++at) {
    quoted = quoted != (line[at] == '"');
    // Python divides with "//", and does not put two blanks before that.
    const bool apart = at == 0 || line.substr(0, at).ends_with("  ");
    if (!quoted && apart &&
        (line.substr(at).starts_with("//") || line.substr(at).starts_with("# ")))
      return at;
  }
  return line.size();
}

Type code_type(const Brush& brush, float size, bool comment) {
  return comment ? Type{size, brush.colours().second_ink, Font::kPlainCode}
                 : Type{size, brush.colours().ink, Font::kCode};
}

// SVG would merge several blanks into one, so the text after them is placed by its column.
void draw_code_row(const Brush& brush, Point at, const CodeRow& row, float size) {
  const std::string_view text = row.line->text;
  const std::size_t comment = start_of_comment(text);
  for (std::size_t first = text.find_first_not_of(' ', row.first); first < row.end;) {
    const std::size_t end = std::min(text.find("  ", first), row.end);
    const std::size_t column =
        row.indent + characters::columns_of(text.substr(row.first, first - row.first));
    const Type type = code_type(brush, size, first >= comment);
    brush.label({at.x + real(column) * kCodeColumn * size, at.y}, text.substr(first, end - first),
                type);
    first = text.find_first_not_of(' ', end);
  }
}

// A deck gets all rows as one text.
void draw_code_rows(const Brush& brush, const Box& box, const std::vector<CodeRow>& rows,
                    float size) {
  const float pitch = box.h / real(rows.size());
  const scene::PartScope scope(brush.list(), scene::PartKind::kProse);
  for (std::size_t i = 0; i < rows.size(); ++i)
    draw_code_row(brush, {box.x, box.y + (real(i) + 0.5F) * pitch}, rows[i], size);
  if (scope.part() == nullptr) return;
  scene::Prose& prose = scope.part()->prose;
  prose.box = brush.placed(box);
  prose.line_height = kCodeRow;
  const scene::Style code = brush.style(code_type(brush, size, false)),
                     remark = brush.style(code_type(brush, size, true));
  for (const CodeRow& row : rows) {
    const std::string& text = row.line->text;
    const std::size_t comment = std::clamp(start_of_comment(text), row.first, row.end);
    scene::ProseParagraph& paragraph = prose.paragraphs.emplace_back();
    paragraph.gap = (pitch / size - kCodeRow) * code.size;
    paragraph.runs.push_back(
        {std::string(row.indent, ' ') + text.substr(row.first, comment - row.first), code});
    paragraph.runs.push_back({text.substr(comment, row.end - comment), remark});
  }
}

void draw_code_plate(const Brush& brush, const Box& room, const Listing& listing, bool narrow) {
  const scene::PartScope part(brush.list(), scene::PartKind::kCode);
  const float side = narrow ? kCodePadding : 2 * kCodePadding, high = room.h - 2 * kCodePadding;
  float size = kLargestCode;
  std::vector<CodeRow> rows;
  // The letters shrink to the smallest size before a line is broken.
  for (;; size -= 1) {
    rows = code_rows(listing, static_cast<std::size_t>(
                                  std::max(4.0F, (room.w - 2 * side) / (kCodeColumn * size))));
    const bool fits = real(rows.size()) * kCodeRow * size <= high + 1;
    if (size <= 1 || (fits && (size <= kSmallestText || rows.size() == listing.lines.size())))
      break;
  }
  const float pitch = std::min(1.5F * size, high / real(rows.size()));
  const float all = pitch * real(rows.size());
  brush.box(box_around(centre_of(room), room.w, std::min(room.h, all + 2 * side)), 18,
            brush.colours().plate);
  float y = centre_of(room).y - all / 2;
  for (std::size_t i = 0, marked_to = 0; i < rows.size(); ++i, y += pitch) {
    if (i >= marked_to && rows[i].line->marked) {
      marked_to = i;
      while (marked_to < rows.size() && rows[marked_to].line->marked) ++marked_to;
      brush.box({room.x + side / 2, y, room.w - side, pitch * real(marked_to - i)}, 8,
                brush.colours().highlight, {brush.colours().highlight_edge, 2});
    }
  }
  draw_code_rows(brush, box_around(centre_of(room), room.w - 2 * side, all), rows, size);
}

}  // namespace

float least_height(const Listing& listing, bool narrow) {
  // Code that is too long gets smaller letters, so that the words around it keep their size.
  const std::size_t rows =
      narrow ? std::min<std::size_t>(code_rows(listing, kPhoneCodeColumns).size(), 24)
             : std::min<std::size_t>(listing.lines.size(), 12);
  return 2 * kCodePadding + kCodeRow * kSmallestText * real(rows);
}

void draw_on(const Stage& stage, const Listing& listing) {
  constexpr float kBeside = kSmallClusterWidth + 36, kNodeRow = 40;
  std::size_t columns = 0;
  for (const Listing::Line& line : listing.lines)
    columns = std::max(columns, characters::columns_of(line.text));
  Box room = stage.box;
  const float wanted = real(columns) * kCodeColumn * kSmallestText + 4 * kCodePadding;
  if (!stage.narrow && wanted <= room.w - kBeside &&
      kNodeRow * real(stage.content.nodes.size()) <= room.h) {
    draw_small_cluster(stage.brush, stage.content, {room.x, room.y, kSmallClusterWidth, room.h});
    room = {room.x + kBeside, room.y, room.w - kBeside, room.h};
  }
  if (!listing.lines.empty()) draw_code_plate(stage.brush, room, listing, stage.narrow);
}

std::vector<std::string> described(const Listing& listing, const Content& /*content*/) {
  std::vector<std::string> lines = {words::tr("The slide shows this code:")};
  for (const Listing::Line& line : listing.lines) {
    if (!line.text.empty())
      lines.push_back(line.marked ? words::tr("Marked: {1}", line.text) : line.text);
  }
  return lines;
}

float least_height(const Illustration& picture, bool narrow) {
  return narrow ? std::clamp(560 / picture.aspect, 200.0F, 560.0F) : 200;
}

void draw_on(const Stage& stage, const Illustration& picture) {
  const float width = std::min(stage.box.w, stage.box.h * picture.aspect);
  const Box box = box_around(centre_of(stage.box), width, width / picture.aspect);
  stage.brush.image(box, picture.image);
  stage.brush.take({.box = box});
}

std::vector<std::string> described(const Illustration& picture, const Content& /*content*/) {
  return {words::tr("The slide shows a picture: {1}", picture.description)};
}

float least_height(const UnreadPicture& /*picture*/, bool narrow) { return narrow ? 360 : 240; }

void draw_on(const Stage& stage, const UnreadPicture& picture) {
  constexpr float kAround = 24;
  const Brush& brush = stage.brush;
  const Box room = stage.box.inset(kAround);
  TextBlock description, advice;
  float height = 0;
  for (int size = 32; size > 0; size -= 2) {
    description = {brush, picture.description, room.w, real(size), Font::kStrong};
    advice = {brush, picture.advice, room.w, real(size), Font::kPlain};
    height = description.height() + kAround + advice.height();
    if (height <= room.h) break;
  }
  const float top = centre_of(room).y - height / 2;
  brush.box({stage.box.x, top - kAround, stage.box.w, height + 2 * kAround}, 12,
            brush.colours().plate);
  description.draw(brush, {room.x, top}, brush.colours().ink);
  advice.draw(brush, {room.x, top + height - advice.height()}, brush.colours().second_ink);
}

std::vector<std::string> described(const UnreadPicture& picture, const Content& /*content*/) {
  return {words::tr("{1}.", picture.description), words::tr("{1}.", picture.advice)};
}

}  // namespace picture
