#include "app/pictures/desk_picture/log_cells.h"

#include <algorithm>
#include <array>
#include <cmath>

#include "app/pictures/scene/parts.h"
#include "app/pictures/scene/term_mark.h"
#include "app/simulation/analysis/entries.h"
#include "app/simulation/fact_words/labels.h"
#include "app/support/words/tr.h"

namespace scene {

using words::tr;

namespace {

// The fill of a cell that is not yet committed.
Color tinge(Color term, Color ground) { return term.faded(0.16f).over(ground); }

// Draws a dashed outline, or only its top and bottom if the cell is too narrow for dashes.
void draw_unsynced(DisplayList& list, Box box, float r, Paint outline) {
  if (box.w < 14) {
    list.line({box.x, box.y}, {box.right(), box.y}, outline);
    list.line({box.x, box.bottom()}, {box.right(), box.bottom()}, outline);
    return;
  }
  outline.dash_on = 4;
  outline.dash_off = 3;
  list.rect(box, r, outline);
}

// The points of a circle, 18 degrees apart, clockwise from the right.
constexpr int kArcSteps = 20;
std::array<Point, kArcSteps> unit_circle() {
  constexpr float kStep = 2 * 3.14159265f / kArcSteps;
  std::array<Point, kArcSteps> out;
  for (int i = 0; i < kArcSteps; ++i)
    out[static_cast<std::size_t>(i)] = {std::cos(static_cast<float>(i) * kStep),
                                        std::sin(static_cast<float>(i) * kStep)};
  return out;
}

void draw_hatching(const Pen& pen, Box box, Color color) {
  pen.list.push_clip(box);
  for (float x = box.x; x < box.right() + box.h; x += 9)
    pen.list.line({x - box.h, box.bottom()}, {x, box.y}, pen.stroked(color, 1.1f));
  pen.list.pop_clip();
}

void hatch_cell(const Pen& pen, Box box, CellView cell) {
  const bool filled = cell.state == CellState::kCommitted || cell.state == CellState::kApplied;
  hatch_term(pen, box, cell.term, filled ? TermGround::kFilled : TermGround::kOutlined);
}

}  // namespace

CellView cell_view(const sim::NodeView& node, std::uint64_t index, const sim::NodeView* leader) {
  if (index < node.first.value)
    return {node.snapshot_index.value > 0 ? CellState::kCompacted : CellState::kMissing,
            node.snapshot_term};
  if (index > node.last.value || node.log == nullptr) return {};
  const raft::EntryPtr entry = node.log->entry({index});
  // A trace may show that a log has an entry, but not its term.
  if (entry == nullptr && !node.unknown.disk) return {};
  CellView cell{CellState::kDurable, entry == nullptr ? raft::Term{} : entry->term};
  if (node.foretells && index > node.commit.value && cell.term.value > 0) {
    const analysis::Threat threat = analysis::threat_to(node, {index}, leader);
    if (threat != analysis::Threat::kNone)
      return {CellState::kConflict, cell.term, threat == analysis::Threat::kDoomed};
  }
  if (node.unknown.durable || node.unknown.commit.is_covered()) {
    cell.state = CellState::kHeld;
    if (index <= node.commit.value) cell.state = CellState::kCommitted;
    if (index <= node.applied.value) cell.state = CellState::kApplied;
  } else if (index > node.durable.value) {
    cell.state = CellState::kUnsynced;
  } else if (index <= node.applied.value) {
    cell.state = CellState::kApplied;
  } else if (index <= node.commit.value) {
    cell.state = CellState::kCommitted;
  }
  return cell;
}

void draw_cell(const Pen& pen, Box box, CellView cell, float size) {
  DisplayList& list = pen.list;
  const float r = std::max(2.0f, std::round(box.h * 0.14f));
  const float mid_x = box.x + box.w / 2, mid_y = box.y + box.h / 2;
  if (cell.state == CellState::kMissing || cell.state == CellState::kCompacted) {
    const bool narrow = box.w <= box.h;  // a narrow cell gets one dot instead of three
    for (int k = -1; k <= 1; ++k) {
      if (narrow && k != 0) continue;
      list.circle(mid_x + static_cast<float>(k) * box.h * 0.3f, mid_y, 1.5f * pen.t.line,
                  {.fill = pen.t.control.faded(0.8f)});
    }
    return;
  }
  const Color c = pen.t.term(cell.term);
  std::string number = words::term_text(cell.term);
  if (number.size() > 2) size *= number.size() > 3 ? 0.6f : 0.75f;
  if (number.size() == 2 && box.w < 24) size *= 0.85f;
  const float base = mid_y + size * 0.36f;
  const Box inner = box.inset(1);
  Style style{.size = size, .color = pen.t.ink, .face = Face::kMono, .anchor = Anchor::kMiddle};
  Paint outline = pen.stroked(pen.t.term_line(cell.term), 2);
  switch (cell.state) {
    case CellState::kMissing:
    case CellState::kCompacted:
      return;
    case CellState::kUnsynced:
      draw_unsynced(list, inner, r, outline);
      break;
    case CellState::kDurable:
      list.rect(inner, r, outline.with_fill(tinge(c, pen.t.panel)));
      break;
    case CellState::kHeld:
      outline.width *= 0.6f;
      list.rect(inner, r, outline.with_fill(pen.t.panel));
      break;
    case CellState::kConflict: {
      list.rect(inner, r, outline.with_fill(tinge(c, pen.t.panel)));
      draw_hatching(pen, box.inset(2), pen.t.danger.faded(0.75f));
      const float w = list.width(number, style) + 8;
      list.rect({mid_x - w / 2, mid_y - size * 0.56f, w, size * 1.12f}, 3, {.fill = pen.t.panel});
      style.color = pen.t.danger;
      list.text(mid_x, base, number, style);
      list.line({mid_x - w / 2 + 1, mid_y + 0.5f}, {mid_x + w / 2 - 1, mid_y + 0.5f},
                pen.stroked(pen.t.danger, 1.6f));
      return;
    }
    case CellState::kCommitted:
    case CellState::kApplied: {
      list.rect(box.inset(0.5f), r, pen.filled(c));
      hatch_cell(pen, inner, cell);
      style.color = pen.t.on_term(cell.term);
      const bool applied = cell.state == CellState::kApplied;
      list.text(mid_x, base - (applied ? box.h * 0.06f : 0), number, style);
      if (applied) {
        list.rect({box.x + box.w * 0.22f, box.bottom() - std::max(4.0f, box.h * 0.16f),
                   box.w * 0.56f, std::max(2.0f, box.h * 0.075f)},
                  1, {.fill = style.color});
      }
      return;
    }
  }
  hatch_cell(pen, inner, cell);
  list.text(mid_x, base, number, style);
}

void draw_snapshot_block(const Pen& pen, Box box, raft::Index index, raft::Term term, float size,
                         bool tight) {
  const PartScope part(pen.list, PartKind::kSnapshot);
  if (box.w < 4) return;
  DisplayList& list = pen.list;
  const Color c = pen.t.term(term);
  list.rect(box.inset(0.75F), 4,
            pen.stroked(pen.t.term_line(term), 1.5F).with_fill(c.faded(0.1F).over(pen.t.panel)));
  const Box sign{box.x, box.y, std::min(box.w < 90 ? 16.0F : 26.0F, box.w), box.h};
  draw_term_rect(pen, sign, 4, term);
  draw_snapshot_sign(pen, sign, pen.t.on_term(term));
  const Box rest{sign.right(), box.y, box.w - sign.w, box.h};
  const Style style{.size = size, .color = pen.t.ink};
  if (!tight &&
      (draw_if_it_fits(pen, rest,
                       tr("compacted to {1} · term {2}", index.value, words::term_text(term)),
                       style) ||
       draw_if_it_fits(pen, rest, tr("compacted to {1}", index.value), style)))
    return;
  if (tight && draw_if_it_fits(pen, rest,
                               tr("to {1} · term {2}", index.value, words::term_text(term)), style))
    return;
  draw_if_it_fits(pen, rest, tr("to") + " " + std::to_string(index.value), style);
}

void draw_snapshot_sign(const Pen& pen, Box box, Color color) {
  const float step = std::min(4.5F, box.h / 4);
  for (const float line : {-step, 0.0F, step})
    pen.list.rect({box.x + 0.24F * box.w, box.y + box.h / 2 + line - 1, 0.52F * box.w, 2}, 0,
                  {.fill = color});
}

bool draw_if_it_fits(const Pen& pen, Box box, const std::string& text, const Style& style) {
  const float spare = box.w - pen.list.width(text, style);
  if (spare < 6) return false;
  pen.list.text(box.x + std::min(9.0F, spare / 2), box.y + box.h / 2 + 0.35F * style.size, text,
                style);
  return true;
}

std::string short_count(std::uint64_t value) {
  if (value < 10000) return std::to_string(value);
  if (value < 1000000) return std::to_string(value / 1000) + "k";
  return std::to_string(value / 1000000) + "M";
}

void draw_covered(const Pen& pen, Box box) {
  const Box inner = box.inset(1);
  pen.list.rect(inner, 4, {.fill = pen.t.sunken});
  draw_hatching(pen, inner, pen.t.control.faded(0.35f));
  const float size = std::clamp(box.h * 0.6f, 10.0f, 17.0f), mid = box.x + box.w / 2;
  const float half = size * 0.7f;
  pen.list.rect({mid - half, box.y + 1, 2 * half, box.h - 2}, 0, {.fill = pen.t.sunken});
  pen.list.text(mid, box.y + box.h / 2 + size * 0.36f, "?",
                {.size = size, .color = pen.t.ink2, .weight = 600, .anchor = Anchor::kMiddle});
}

DiskLook disk_look(const sim::NodeView& node) {
  switch (node.disk_fault) {
    case sim::DiskFaultKind::kOk:
      return node.disk_lies ? DiskLook::kLies : DiskLook::kOk;
    case sim::DiskFaultKind::kLie:
      return DiskLook::kLies;
    case sim::DiskFaultKind::kFull:
    case sim::DiskFaultKind::kFullAt:
      return DiskLook::kFull;
    case sim::DiskFaultKind::kWriteError:
    case sim::DiskFaultKind::kSyncError:
    case sim::DiskFaultKind::kReadError:
    case sim::DiskFaultKind::kMisdirect:
    case sim::DiskFaultKind::kRotLog:
    case sim::DiskFaultKind::kRotVote:
    case sim::DiskFaultKind::kRotKv:
      break;
  }
  return DiskLook::kError;
}

void draw_cylinder(const Pen& pen, float x, float y, float w, float h, DiskLook look, float level) {
  DisplayList& list = pen.list;
  const float ry = w * 0.17f;
  const Color c = look == DiskLook::kLies ? pen.t.warn
                  : look == DiskLook::kOk ? pen.t.ink2
                                          : pen.t.danger;
  const Paint stroke = pen.stroked(c, 1.6f);
  static const std::array<Point, kArcSteps> circle = unit_circle();
  constexpr int kHalf = kArcSteps / 2;
  std::array<Point, kArcSteps> rim;  // the lower half comes first
  const auto ellipse = [&](float cy) {
    for (std::size_t i = 0; i < rim.size(); ++i)
      rim[i] = {x + w / 2 * (1 + circle[i].x), cy + ry * circle[i].y};
  };
  const float full = look == DiskLook::kFull ? 1.0f : std::clamp(level, 0.0f, 1.0f);
  const float top = y + ry + (h - 2 * ry) * (1 - full);
  ellipse(y + h - ry);
  std::array<Point, kHalf + 3> body;
  std::copy_n(rim.begin(), kHalf + 1, body.begin());
  body[kHalf + 1] = {x, top};
  body[kHalf + 2] = {x + w, top};
  list.path(body, true, {.fill = c.faded(0.38f)});
  list.path(std::span(rim).first(kHalf + 1), false, stroke);
  ellipse(y + ry);
  list.path(rim, true, stroke);
  list.line({x, y + ry}, {x, y + h - ry}, stroke);
  list.line({x + w, y + ry}, {x + w, y + h - ry}, stroke);
  if (look == DiskLook::kError) {
    const Paint cross = pen.stroked(c, 2.2f);
    list.line({x + w * 0.28f, y + h * 0.42f}, {x + w * 0.72f, y + h * 0.8f}, cross);
    list.line({x + w * 0.72f, y + h * 0.42f}, {x + w * 0.28f, y + h * 0.8f}, cross);
  }
  if (look == DiskLook::kLies) {
    list.text(x + w / 2, y + h - 4, "?",
              {.size = h * 0.56f, .color = c, .weight = 600, .anchor = Anchor::kMiddle});
  }
}

}  // namespace scene
