#include <algorithm>
#include <utility>

#include "app/explaining/explain/moments.h"
#include "app/front_ends/window/common/answer_look.h"
#include "app/front_ends/window/common/signs.h"
#include "app/pictures/desk_picture/fact_sign.h"
#include "app/pictures/desk_picture/log_cells.h"
#include "app/pictures/desk_picture/tape_marks.h"
#include "app/pictures/scene/term_mark.h"
#include "app/pictures/signs/message_words.h"
#include "app/pictures/signs/palette.h"
#include "app/pictures/signs/signs.h"
#include "app/pictures/signs/tokens.h"
#include "app/simulation/analysis/messages.h"

namespace ui::drawing {
namespace {

using scene::Pen;

constexpr scene::Point kSign{18, 18}, kLargeSign{28, 26};

// Calls draw(pen, x, y) with the centre of the piece.
template <class Draw>
Piece centred(scene::Point size, Draw draw) {
  return piece::picture(size, [draw](Surface& s, const scene::Box& box) {
    if (s.visible(box)) draw(s.pen(), box.x + box.w / 2, box.y + box.h / 2);
  });
}

// Calls draw(pen, box) after the piece is drawn. The box is no wider than the piece.
template <class Draw>
Piece marked(Piece piece, Draw draw) {
  Piece out = piece;
  out.paint = [piece = std::move(piece), draw](Surface& s, scene::Box box) {
    box.w = std::min(box.w, piece.size(s, box.w).x);
    piece.draw(s, box);
    draw(s.pen(), box);
  };
  return out;
}

void draw_blank_cell(const Pen& pen, scene::Point centre, raft::Term term,
                     picture::EntryState state) {
  picture::draw_entries(picture::Brush(pen, centre, 0.5F), picture::box_around({}, 38, 28),
                        {0, 0, term, state}, {.blank = true});
}

void draw_moment_sign(const Pen& pen, const session::Milestone& moment, float x, float y) {
  using session::MilestoneKind;
  const scene::Theme& t = pen.t;
  switch (moment.kind) {
    case MilestoneKind::kLeader:
      return picture::draw_small_leader(picture::Brush(pen), {x, y}, 10, moment.term);
    case MilestoneKind::kCut:
      return picture::draw_zigzag(picture::Brush(pen, {x, y}, 0.75F), {0, -12}, {0, 12}, 6);
    case MilestoneKind::kHeal:
      return scene::draw_icon(pen, scene::Icon::kHeal, x, y, t.ink, 0.9f);
    case MilestoneKind::kCrash:
      return scene::draw_icon(pen, scene::Icon::kCross, x, y, t.danger, 0.9f);
    case MilestoneKind::kRestart:
      return scene::draw_icon(pen, scene::Icon::kRestart, x, y, t.ink, 0.9f);
    case MilestoneKind::kOverwrite:
      return draw_blank_cell(pen, {x, y}, moment.term, picture::EntryState::kDoomed);
    case MilestoneKind::kCompaction:
    case MilestoneKind::kSnapshotSent:
    case MilestoneKind::kSnapshotInstalled:
      return scene::draw_tape_sign(pen, x, y, scene::TapeMark::kCompaction);
    case MilestoneKind::kMembers:
      return scene::draw_tape_sign(pen, x, y, scene::TapeMark::kMembers);
    case MilestoneKind::kFirstCommit:
      return draw_blank_cell(pen, {x, y}, moment.term, picture::EntryState::kCommitted);
    case MilestoneKind::kViolation:
      return scene::draw_warning(pen, x, y, 0.9f, t.danger, true);
    case MilestoneKind::kRefusal:
      pen.list.circle(x, y, 7, {.fill = t.danger});
      return pen.list.rect({x - 4, y - 1.2F, 8, 2.4F}, 1, {.fill = t.canvas});
    case MilestoneKind::kDifference:
      return scene::draw_not_equal(pen, x, y, 9, true);
    default:
      return pen.list.circle(x, y, 5, {.fill = t.accent});
  }
}

}  // namespace

Piece term_badge(raft::Term term, sim::Untold untold) {
  return centred(kSign, [term, untold](const Pen& pen, float x, float y) {
    scene::draw_term_badge(pen, x, y, 9, term, untold);
  });
}

Piece large_term_badge(const sim::NodeView& node) {
  return centred(kLargeSign, [&node](const Pen& pen, float x, float y) {
    scene::draw_term_badge(pen, x, y, 13, node.term, node.unknown.term);
  });
}

Piece node_sign(const sim::NodeView& node) {
  if (node.state != sim::NodeState::kDown) return term_badge(node.term, node.unknown.term);
  return centred(kSign, [](const Pen& pen, float x, float y) {
    pen.list.circle(x, y, 8.5f, pen.dashed(pen.t.control, 1.6f, 3, 2.4f));
  });
}

Piece message_sign(const sim::MessageView& message) {
  return centred(kLargeSign,
                 [sign = picture::worded_message(message)](const Pen& pen, float x, float y) {
                   picture::draw_wordless(picture::Brush(pen), {x, y}, 12, sign);
                 });
}

Piece fact_sign(const PanelContext& c, const sim::Fact* fact, bool large) {
  const bool covered = fact != nullptr && c.run.covers().hides(*fact);
  const float r = large ? 12 : 9;
  return centred(large ? kLargeSign : kSign, [=](const Pen& pen, float x, float y) {
    if (fact == nullptr) return pen.list.circle(x, y, 5, pen.stroked(pen.t.ink3, 1.6f));
    if (!covered) return scene::draw_fact_sign(pen, x, y, *fact, r);
    pen.list.text(
        x, y + 0.7f * r, "?",
        {.size = 2 * r, .color = pen.t.ink3, .weight = 600, .anchor = scene::Anchor::kMiddle});
  });
}

Piece linked(Piece sign) {
  return marked(std::move(sign), [](const Pen& pen, const scene::Box& box) {
    const float x = box.x + box.w / 2;
    pen.list.line({x, box.bottom() + 5}, {x, box.bottom() + 27},
                  {.stroke = pen.t.mesh, .width = 1.5f});
  });
}

Piece moment_sign(const session::Milestone& moment) {
  return centred({22, 20}, [&moment](const Pen& pen, float x, float y) {
    draw_moment_sign(pen, moment, x, y);
  });
}

Piece answer_sign(explain::AnswerVerdict verdict) {
  return centred({32, 20}, [verdict](const Pen& pen, float x, float y) {
    scene::draw_answer_sign(pen, sign_of(verdict), x - 2, y, color_of(pen.t, verdict));
  });
}

Piece warning(scene::Color color, bool filled) {
  return centred({16, 16}, [=](const Pen& pen, float x, float y) {
    scene::draw_warning(pen, x, y, 0.85f, color, filled);
  });
}

Piece undecided() {
  return centred({16, 16}, [](const Pen& pen, float x, float y) {
    pen.list.circle(x, y, 4.5f, pen.dotted(pen.t.ink3, 1.6f, 3.5f));
  });
}

Piece tick_box(bool ticked) {
  return centred({16, 16}, [ticked](const Pen& pen, float x, float y) {
    const scene::Box box{x - 7, y - 7, 14, 14};
    if (!ticked) return pen.list.rect(box, 3.5F, pen.stroked(pen.t.control, 1.4F));
    pen.list.rect(box.inset(-0.5F), 3.5F, {.fill = pen.t.accent});
    scene::draw_icon(pen, scene::Icon::kCheck, x, y, pen.t.on_accent, 0.8F);
  });
}

void join_step_numbers(const Pen& pen, const scene::Box& upper, const scene::Box& lower) {
  const float x = lower.x + lower.w / 2;
  pen.list.line({x, upper.bottom() + 1}, {x, lower.y - 1},
                {.stroke = pen.t.control.faded(0.6F), .width = 1.2F});
}

Piece step_number(std::size_t number) {
  return centred({20, 20}, [number](const Pen& pen, float x, float y) {
    pen.list.circle(x, y, 10, pen.stroked(pen.t.control, 1.4f));
    pen.list.text(x, y + 4.5f, std::to_string(number),
                  {.size = 13,
                   .color = pen.t.ink2,
                   .face = scene::Face::kMono,
                   .anchor = scene::Anchor::kMiddle});
  });
}

Piece seats(const picture::Count& count) {
  // The row of seats starts in this piece and extends beyond its right edge.
  return centred({14, count.shows_majority ? 52.0F : 22.0F},
                 [count](const Pen& pen, float x, float y) {
                   const scene::Point left{x - 7, y - (count.shows_majority ? 15.0F : 0.0F)};
                   picture::draw_seats(picture::Brush(pen, left, 0.55F), {}, 16, count);
                 });
}

Piece cover() {
  return centred({34, 25}, [](const Pen& pen, float x, float y) {
    scene::draw_covered(pen, {x - 17, y - 12.5f, 34, 25});
  });
}

Piece quote_bar() {
  return centred({4, 20}, [](const Pen& pen, float x, float y) {
    pen.list.rect({x - 2, y - 10, 2.5f, 20}, 0, {.fill = pen.t.ink3});
  });
}

Piece link(Piece text) {
  const scene::Color color = text.style.color;
  return marked(std::move(text), [color](const Pen& pen, const scene::Box& box) {
    pen.list.rect({box.x, box.bottom() - 2, box.w, 1}, 0, {.fill = color});
  });
}

Piece dash_underlined(Piece text) {
  const scene::Color color = text.style.color;
  return marked(std::move(text), [color](const Pen& pen, const scene::Box& box) {
    pen.list.line({box.x, box.bottom()}, {box.right(), box.bottom()},
                  pen.dashed(color, 1.6f, 4, 3));
  });
}

Piece framed(Piece piece, bool shown) {
  constexpr float kBeside = 6, kAbove = 2;
  Piece out;
  out.measure = [piece](Surface& s, float room) {
    const scene::Point size = piece.size(s, room);
    return scene::Point{size.x + 2 * kBeside, size.y + 2 * kAbove};
  };
  out.paint = [piece = std::move(piece), shown](Surface& s, const scene::Box& box) {
    const scene::Point size = piece.size(s, box.w);
    piece.draw(s, {box.x + kBeside, box.y + kAbove, size.x, size.y});
    if (!shown) return;
    s.list().rect({box.x, box.y, size.x + 2 * kBeside, box.h}, 5,
                  {.stroke = s.t().accent, .width = 2 * std::min(s.t().line, 1.3f)});
  };
  return out;
}

Piece at_right(Piece sample, Piece piece) {
  return {.measure =
              [sample = std::move(sample), piece](Surface& s, float room) {
                const scene::Point own = piece.size(s, room);
                return scene::Point{std::max(own.x, sample.size(s, room).x), own.y};
              },
          .paint =
              [piece](Surface& s, const scene::Box& box) {
                const float wide = piece.size(s, box.w).x;
                piece.draw(s, {box.right() - wide, box.y, wide, box.h});
              }};
}

Piece chip(std::string name, ButtonOptions options, Callback on_click) {
  std::string label = options.label;
  Piece out = piece::button(std::move(name), std::move(options), std::move(on_click));
  out.measure = [label = std::move(label)](Surface& s, float) {
    return scene::Point{button_width(s, label, "") - 14, 26};
  };
  return out;
}

void draw_top_border(Surface& s) { s.list().rect({0, 0, s.w(), 1}, 0, {.fill = s.t().divider}); }

void draw_lit_line(Surface& s, const scene::Box& line) {
  s.list().rect({line.x - 10, line.y, line.w + 20, line.h}, 0, {.fill = s.t().select});
  s.list().rect({line.x - 10, line.y, 3, line.h}, 0, {.fill = s.t().ink});
}

void draw_right_border(Surface& s) {
  const float x = s.w() - 0.5f, top = ImGui::GetScrollY() / s.gui().k;
  s.list().line({x, top}, {x, top + s.h()}, {.stroke = s.t().divider, .width = 1});
}

void draw_edge(PanelContext& c, const char* id, const scene::Box& box) {
  const Pane line(c.gui, id, box, c.gui.theme->divider);
}

Piece radio_button(bool chosen) {
  return piece::picture({14, 14}, [chosen](Surface& s, const scene::Box& box) {
    const scene::Theme& t = s.t();
    const float x = box.x + 7, y = box.y + 8;
    s.list().circle(x, y, 7, {.stroke = chosen ? t.accent : t.control, .width = 1.5f * t.line});
    if (chosen) s.list().circle(x, y, 3.5f, {.fill = t.accent});
  });
}

void draw_logo(const scene::Pen& pen, scene::Point centre, float r) {
  const std::vector<scene::Point> corners = scene::polygon(centre.x, centre.y, r, 5);
  pen.list.path(corners, true, {.stroke = pen.t.ink, .width = r / 6});
  for (const scene::Point& corner : corners)
    pen.list.circle(corner.x, corner.y, 0.3F * r, {.fill = pen.t.ink});
  pen.list.circle(corners[0].x, corners[0].y, 0.42F * r,
                  {.fill = picture::palette_for(pen.t).crown});
}

}  // namespace ui::drawing
