// Draws entries and snapshots.
#include <algorithm>

#include "app/pictures/scene/parts.h"
#include "app/pictures/signs/signs.h"
#include "app/support/words/tr.h"

namespace picture {
namespace {

// The corners of a cell, as a part of its height.
constexpr float kCorner = 0.17F;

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

// Returns the first of a cell's possible texts that fits, or "".
std::string text_of(const Brush& brush, const Stretch& entries, const CellLook& look, float room,
                    Type& type) {
  if (look.command != nullptr) {
    const bool empty = look.command->empty();
    type.font = empty ? Font::kPlain : Font::kCode;
    type.size = empty ? std::max(kSmallestText, 0.9F * look.size) : look.size;
    std::string text = empty ? words::tr("term {1}", entries.term.value) : *look.command;
    if (brush.width(text, type) <= room - (empty ? 14.0F : 4.0F)) return text;
    type.size = kSmallestText;
    if (brush.width(text, type) <= room) return text;
  }
  std::string figure = entries.term.value == 0 ? "?" : std::to_string(entries.term.value);
  type.font = Font::kCode;
  for (const float size : {std::min(32.0F, 1.15F * look.size), kSmallestText}) {
    type.size = size;
    if (brush.width(figure, type) <= room) return figure;
  }
  return "";
}

}  // namespace

void draw_entries(const Brush& brush, Box box, const Stretch& entries, const CellLook& look) {
  const scene::PartScope part(brush.list(), scene::PartKind::kEntries,
                              {.first = entries.first, .last = entries.last});
  const Palette& c = brush.colours();
  const TermColours own = c.of(entries.term);
  const bool solid = entries.state == EntryState::kCommitted && entries.term.value != 0;
  if (!look.blank) brush.take({MarkKind::kEntries, box, false, look.node, entries});
  if (look.stacked) {
    for (const float k : {0.0F, 1.0F}) {
      const Point at{box.x + 5.5F + 5 * k, centre_of(box).y};
      brush.box(box_around(at, 3, box.h * (0.52F + 0.24F * k)), 1.5F, solid ? own.fill : own.edge);
    }
    box = {box.x + 14, box.y, box.w - 14, box.h};
  }
  Type type{.color = solid ? own.on_fill : c.ink, .anchor = Anchor::kMiddle};
  const std::string text = look.blank ? "" : text_of(brush, entries, look, box.w - 4, type);
  const float corner = kCorner * box.h, width = box.h > 44 && box.w > 64 ? 3 : 2;
  if (solid) {
    brush.box(box, corner, own.fill);
  } else if (entries.state == EntryState::kUnsynced) {
    brush.box(box, corner, c.paper, {own.edge, width, 7, 7});
  } else if (entries.state == EntryState::kDoomed) {
    brush.box(box, corner, own.tint);
    draw_hatching(brush, box);
    const float plate = std::min(brush.width(text, type) + 12, box.w);
    if (!text.empty()) brush.box(box_around(centre_of(box), plate, type.size), 6, own.tint);
    brush.box(box, corner, {}, {c.danger, width + 0.5F});
  } else {
    const bool untold = entries.state == EntryState::kUntold;
    brush.box(box, corner, own.tint, untold ? Edge{c.line, 2} : Edge{own.edge, width});
  }
  brush.text(centre_of(box), text, type);
}

void draw_missing_entry(const Brush& brush, const Box& box) {
  brush.box(box, kCorner * box.h, {}, dotted(brush.colours().second_ink, 2.5F, 7));
}

void draw_sheets(const Brush& brush, const Box& box, Term term, const std::string& word,
                 const std::string& values) {
  const scene::PartScope part(brush.list(), scene::PartKind::kSnapshot);
  const Palette& c = brush.colours();
  const TermColours own = term.value == 0 ? TermColours{c.line, c.ink, {}, {}} : c.of(term);
  const float step = 0.11F * box.h, narrower = std::min(10.0F, box.w / 6);
  for (const float k : {0.0F, 1.0F}) {
    const float inset = (2 - k) * narrower;
    brush.box({box.x + inset, box.y + k * step, box.w - 2 * inset, 0.62F * step}, 2, own.fill);
  }
  const Box top{box.x, box.y + 2 * step, box.w, box.h - 2 * step};
  brush.box(top, kCorner * box.h, own.fill);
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

}  // namespace picture
