#include "app/pictures/desk_picture/fact_sign.h"

#include <algorithm>

#include "app/pictures/desk_picture/log_cells.h"
#include "app/pictures/scene/term_mark.h"
#include "app/pictures/signs/message_words.h"
#include "app/pictures/signs/signs.h"
#include "app/pictures/signs/tokens.h"

namespace scene {
namespace {

using picture::MessageKind;
using sim::Fact;
using sim::FactKind;

void draw_entry(const Pen& pen, float x, float y, float r, CellState state, raft::Term term) {
  using enum picture::EntryState;
  const Box box = picture::box_around({x, y}, r * 2.2f, r * 1.7f);
  picture::EntryState look = state == CellState::kUnsynced ? kUnsynced : kCommitted;
  if (state == CellState::kDurable) look = kStored;
  if (state == CellState::kConflict) look = kDoomed;
  draw_lone_entry(pen, box, term, look, r * 1.2f);
  const picture::Brush brush(pen, {box.x, box.y}, 0.6f);
  if (state == CellState::kApplied)
    picture::draw_applied_line(brush, {0, 0, box.w / brush.scale(), box.h / brush.scale()});
}

void draw_role(const Pen& pen, float x, float y, const Fact& fact, float r) {
  if (fact.core.role == raft::Role::kLeader) {
    picture::draw_small_leader(picture::Brush(pen), {x, y}, r, fact.term);
  } else if (fact.core.role == raft::Role::kFollower) {
    pen.list.circle(x, y, r * 0.7f, pen.stroked(pen.t.term_line(fact.term), 2));
  } else {
    draw_icon(pen, Icon::kTick, x, y, pen.t.ink, r / 8);  // a candidate: its timer has fired
  }
}

}  // namespace

void draw_fact_sign(const Pen& pen, float x, float y, const Fact& fact, float r) {
  switch (fact.kind) {
    case FactKind::kCrash:
    case FactKind::kHalt:
      draw_icon(pen, Icon::kCross, x, y, pen.t.danger, r / 7);
      return;
    case FactKind::kStart:
    case FactKind::kRestart:
      draw_icon(pen, Icon::kRestart, x, y, pen.t.ink, r / 7);
      return;
    case FactKind::kPause:
      draw_icon(pen, Icon::kPause, x, y, pen.t.ink2, r / 9);
      return;
    case FactKind::kResume:
      draw_icon(pen, Icon::kPlay, x, y, pen.t.ink2, r / 9);
      return;
    case FactKind::kTerm:
      draw_term_badge(pen, x, y, r, fact.term);
      return;
    case FactKind::kRole:
      draw_role(pen, x, y, fact, r);
      return;
    case FactKind::kVote: {
      const bool granted = fact.core.kind == raft::EventKind::kVoteGranted;
      return picture::draw_wordless(picture::Brush(pen), {x, y}, r,
                                    {.kind = granted ? MessageKind::kYes : MessageKind::kNo});
    }
    case FactKind::kAppend:
      draw_entry(pen, x, y, r, CellState::kUnsynced, fact.term);
      return;
    case FactKind::kDurable:
      draw_entry(pen, x, y, r, CellState::kDurable, fact.term);
      return;
    case FactKind::kCommit:
      draw_entry(pen, x, y, r, CellState::kCommitted, fact.term);
      return;
    case FactKind::kApply:
      draw_entry(pen, x, y, r, CellState::kApplied, fact.term);
      return;
    case FactKind::kTruncate:
      draw_entry(pen, x, y, r, CellState::kConflict, fact.term);
      return;
    case FactKind::kSnapshot:
      return picture::draw_wordless(picture::Brush(pen), {x, y}, r,
                                    {.kind = MessageKind::kSnapshot, .last_term = fact.core.term});
    case FactKind::kSend:
    case FactKind::kReceive:
    case FactKind::kDrop:
    case FactKind::kDuplicate:
      return picture::draw_wordless(picture::Brush(pen), {x, y}, r,
                                    picture::worded_message(fact, true));
    case FactKind::kCommand:
      pen.list.text(x, y + r * 0.6f, ">",
                    {.size = r * 1.9f,
                     .color = pen.t.ink,
                     .face = Face::kMono,
                     .weight = 700,
                     .anchor = Anchor::kMiddle});
      return;
    case FactKind::kRequest:
      pen.list.rect({x - r * 1.1f, y - r * 0.7f, r * 2.2f, r * 1.4f}, r * 0.7f,
                    {.stroke = pen.t.ink, .width = 1.6f});
      return;
    case FactKind::kConfig:
    case FactKind::kNote:
      pen.list.circle(x, y, r * 0.5f, pen.stroked(pen.t.ink3, 1.8f).with_fill(pen.t.canvas));
      return;
  }
}

}  // namespace scene
