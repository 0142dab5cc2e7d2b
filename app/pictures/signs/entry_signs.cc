// Draws entries, snapshots, and the marks for a log's commit index and applied index.
#include <algorithm>
#include <string>

#include "app/pictures/scene/fitted_label.h"
#include "app/pictures/scene/parts.h"
#include "app/pictures/scene/term_mark.h"
#include "app/pictures/signs/signs.h"
#include "app/support/characters/printable.h"
#include "app/support/words/tr.h"

namespace picture {
namespace {

// The corners of a cell, as a part of its height.
constexpr float kCorner = 0.17F;
// The width of a figure in the smallest code font.
constexpr float kFigure = 0.6F * kSmallestText;
constexpr float kStackEdges = 14, kLeastCommand = 3 * kFigure;

void draw_hatching(const Brush& brush, const Box& box) {
  constexpr float kEvery = 13, kInset = 3;
  const Box inner = box.inset(kInset);
  const int lines = static_cast<int>((inner.w + inner.h) / kEvery);
  for (int i = 1; i <= lines; ++i) {
    // Each line rises from the point `start` on the lower edge.
    const float start = real(i) * kEvery - inner.h;
    const float from = std::max(0.0F, -start), to = std::min(inner.h, inner.w - start);
    if (to - from < kInset) continue;
    brush.line({{inner.x + start + from, inner.bottom() - from},
                {inner.x + start + to, inner.bottom() - to}},
               {brush.colours().danger, 2});
  }
}

// What a cell says after its term.
struct CellWords {
  std::string text{};
  Type type{};
};

// Entries of several terms, or a trace's entry, may have no term.
std::string figure_of(const Stretch& entries) {
  if (entries.term.value != 0) return std::to_string(entries.term.value);
  return entries.first < entries.last ? "…" : "?";
}

CellWords wanted_words(const Stretch& entries, const CellLook& look) {
  const Type plain{.font = Font::kPlain};
  if (look.counted && entries.first < entries.last)
    return {words::tr("{1} entries", entries.last - entries.first + 1), plain};
  if (look.command == nullptr) return {};
  if (look.command->empty()) return {words::tr("no-op"), plain};
  if (look.skipped)
    return {"(" + *look.command + ")", {.size = look.size, .font = Font::kPlainCode}};
  return {*look.command, {.size = look.size, .font = Font::kCode}};
}

// Returns no text if the room is too small for it.
CellWords words_within(const Brush& brush, const Stretch& entries, const CellLook& look,
                       float room) {
  CellWords words = wanted_words(entries, look);
  const bool is_command = words.type.font != Font::kPlain;
  // Most commands fit, and plain ones need not be measured to know that.
  if (is_command && characters::is_plain(words.text) &&
      kFigure * real(words.text.size()) * words.type.size / kSmallestText <= room)
    return words;
  if (brush.width(words.text, words.type) <= room) return words;
  words.type.size = kSmallestText;
  if (!is_command || !look.shortens || room < kLeastCommand)
    return brush.width(words.text, words.type) <= room ? words : CellWords{};
  words.text = scene::fitted_label(brush.list().measure(), words.text, room * brush.scale(),
                                   brush.style(words.type));
  return words;
}

// `plate` lies under the texts, if it is visible.
void write_on_cell(const Brush& brush, const Box& box, const Stretch& entries, const CellLook& look,
                   Color ink, Color plate) {
  const auto write = [&](const Box& place, const std::string& text, const Type& type) {
    brush.text(centre_of(place), text, {type.size, ink, type.font, Anchor::kMiddle});
  };
  const float part = term_part_width(entries.term);
  const CellWords words = words_within(brush, entries, look, box.w - part - 8);
  std::string figure = figure_of(entries);
  Type type{.size = entries.term.value < 100 ? look.size : kSmallestText, .font = Font::kCode};
  if (plate.visible())
    brush.box(
        box_around(centre_of(box), words.text.empty() ? std::min(part + 4, box.w - 5) : box.w - 6,
                   std::min(look.size, box.h - 5)),
        6, plate);
  if (!words.text.empty()) {
    write({box.x + 1, box.y, part, box.h}, figure, type);
    brush.box({box.x + part - 1, box.y + 0.18F * box.h, 1.8F, 0.64F * box.h}, 0, ink.faded(0.3F));
    return write({box.x + part, box.y, box.w - part, box.h}, words.text, words.type);
  }
  if (look.skipped && brush.width("(" + figure + ")", type) <= box.w - 4)
    figure = "(" + figure + ")";
  if (brush.width(figure, type) > box.w - 4) type.size = kSmallestText;
  if (brush.width(figure, type) <= box.w - 2) write(box, figure, type);
}

// The colours of what is committed. Without a term, it is grey.
TermColours solid_colours(const Palette& c, Term term) {
  return term.value == 0 ? TermColours{c.line, c.ink, {}, {}} : c.of(term);
}

// Returns the colour for the text on it.
Color draw_cell_ground(const Brush& brush, const Box& box, const Stretch& entries) {
  const Palette& c = brush.colours();
  const TermColours own = c.of(entries.term);
  const float corner = kCorner * box.h, width = box.h > 44 && box.w > 64 ? 3 : 2;
  switch (entries.state) {
    case EntryState::kCommitted:
      brush.box(box, corner, solid_colours(c, entries.term).fill);
      return solid_colours(c, entries.term).on_fill;
    case EntryState::kStored:
      brush.box(box, corner, own.tint, {own.edge, width});
      break;
    case EntryState::kUnsynced:
      brush.box(box, corner, c.paper, {own.edge, width, 7, 7});
      break;
    case EntryState::kDoomed:
      brush.box(box, corner, own.tint);
      draw_hatching(brush, box);
      brush.box(box, corner, {}, {c.danger, width + 0.5F});
      break;
    case EntryState::kUntold:
      brush.box(box, corner, own.tint, {c.line, 2});
      break;
  }
  return c.ink;
}

// Returns the box of the top sheet.
Box draw_stack(const Brush& brush, const Box& box, Color fill) {
  const float step = 0.11F * box.h, narrower = std::min(10.0F, box.w / 6);
  for (const float k : {0.0F, 1.0F}) {
    const float inset = (2 - k) * narrower;
    brush.box({box.x + inset, box.y + k * step, box.w - 2 * inset, 0.62F * step}, 2, fill);
  }
  const Box top{box.x, box.y + 2 * step, box.w, box.h - 2 * step};
  brush.box(top, kCorner * box.h, fill);
  return top;
}

}  // namespace

float term_part_width(Term term) {
  float width = kFigure + 14;
  for (std::uint64_t rest = term.value; rest >= 10; rest /= 10) width += kFigure;
  return width;
}

void draw_entries(const Brush& brush, Box box, const Stretch& entries, const CellLook& look) {
  const scene::PartScope part(brush.list(), scene::PartKind::kEntries,
                              {.first = entries.first, .last = entries.last});
  const Palette& c = brush.colours();
  const bool solid = entries.state == EntryState::kCommitted;
  const bool doomed = entries.state == EntryState::kDoomed;
  if (!look.blank) brush.take({MarkKind::kEntries, box, false, look.node, entries});
  if (look.stacked) {
    const Color edges = solid ? solid_colours(c, entries.term).fill : c.of(entries.term).edge;
    for (const float k : {0.0F, 1.0F}) {
      const Point at{box.x + 5.5F + 5 * k, centre_of(box).y};
      brush.box(box_around(at, 3, box.h * (0.52F + 0.24F * k)), 1.5F, edges);
    }
    box = {box.x + kStackEdges, box.y, box.w - kStackEdges, box.h};
  }
  const Color ink = draw_cell_ground(brush, box, entries);
  if (!doomed)
    scene::hatch_term(brush.pen(), brush.placed(box), entries.term,
                      solid ? scene::TermGround::kFilled : scene::TermGround::kOutlined);
  if (!look.blank)
    write_on_cell(brush, box, entries, look, ink, doomed ? c.of(entries.term).tint : Color{});
}

void draw_commit_post(const Brush& brush, Point at, float cell_height) {
  brush.box(box_around({at.x, at.y + 1.5F}, 4, cell_height + 7), 2, brush.colours().ink);
}

void draw_applied_line(const Brush& brush, const Box& cells) {
  brush.box({cells.x + 1, cells.bottom() + 2, cells.w - 2, 3}, 0, brush.colours().ink);
}

void draw_missing_entry(const Brush& brush, const Box& box) {
  brush.box(box, kCorner * box.h, {}, dotted(brush.colours().second_ink, 2.5F, 7));
}

void draw_sheets(const Brush& brush, const Box& box, Term term, const std::string& word,
                 const std::string& values) {
  const scene::PartScope part(brush.list(), scene::PartKind::kSnapshot);
  const TermColours own = solid_colours(brush.colours(), term);
  const Box top = draw_stack(brush, box, own.fill);
  Type type{top.h >= 44 ? 28 : kSmallestText, own.on_fill};
  const std::string before = words::tr("{1}: {2}", word, "");
  const float lead = brush.width(before, type) + 6;
  const float whole = lead + brush.width(values, type.size, Font::kCode);
  const Point middle = centre_of(top);
  if (!values.empty() && whole + 32 <= box.w) {
    brush.text({middle.x - whole / 2, middle.y}, before, type);
    type.font = Font::kCode;
    return brush.text({middle.x - whole / 2 + lead, middle.y}, values, type);
  }
  type.anchor = Anchor::kMiddle;
  if (brush.width(word, type) + 8 > box.w) type.size = kSmallestText;
  if (brush.width(word, type) + 8 <= box.w) brush.text(middle, word, type);
}

void draw_compacted(const Brush& brush, const Box& box, const std::string& values) {
  const scene::PartScope part(brush.list(), scene::PartKind::kSnapshot);
  const Palette& c = brush.colours();
  brush.box(box, kCorner * box.h, {}, dotted(c.slot, 2.5F, 7));
  const Type word{kSmallestText, c.second_ink, Font::kPlain},
      code{kSmallestText, c.ink, Font::kCode};
  const Point middle = centre_of(box);
  const std::string into = words::tr("compacted into") + " ", alone = words::tr("compacted");
  const float lead = brush.width(into, word), whole = lead + brush.width(values, code);
  if (!values.empty() && whole + 24 <= box.w) {
    brush.text({middle.x - whole / 2, middle.y}, into, word);
    brush.text({middle.x - whole / 2 + lead, middle.y}, values, code);
  } else if (const float wide = brush.width(alone, word); wide + 10 <= box.w) {
    brush.text({middle.x - wide / 2, middle.y}, alone, word);
  }
}

}  // namespace picture
