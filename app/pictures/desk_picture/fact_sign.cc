#include "app/pictures/desk_picture/fact_sign.h"

#include <algorithm>

#include "app/pictures/desk_picture/log_cells.h"
#include "app/pictures/desk_picture/node_glyph.h"
#include "app/pictures/desk_picture/ring.h"
#include "app/simulation/analysis/messages.h"

namespace scene {
namespace {

using sim::Fact;
using sim::FactKind;

void draw_entry(const Pen& pen, float x, float y, float r, CellState state, raft::Term term) {
  draw_cell(pen, {x - r * 1.1f, y - r * 0.85f, r * 2.2f, r * 1.7f}, {state, term}, r * 1.2f);
}

void draw_role(const Pen& pen, float x, float y, const Fact& fact, float r) {
  if (fact.core.role == raft::Role::kLeader) {
    draw_term_disc(pen, x, y, r, fact.term, 1.6f);
    draw_crown(pen, x, y + r * 0.5f, r * 1.15f, pen.t.on_term(fact.term));
  } else if (fact.core.role == raft::Role::kFollower) {
    pen.list.circle(x, y, r * 0.7f, pen.stroked(pen.t.term_line(fact.term), 2));
  } else {
    draw_icon(pen, Icon::kTick, x, y, pen.t.ink, r / 8);  // a candidate: its timer has fired
  }
}

}  // namespace

MessageGlyph message_glyph(const Fact& fact, float r) {
  MessageGlyph glyph{.type = fact.message_type, .r = r};
  // A fact from a trace has no `content`. For a reply, `has_core` is set if its result is known.
  glyph.term = fact.content ? fact.content->term : fact.core.term;
  glyph.sender_term = glyph.term;
  if (analysis::is_reply_type(fact.message_type)) {
    const bool no = fact.content ? fact.content->reject : fact.has_core && !fact.core.granted;
    glyph.answer = no ? Answer::kNo : Answer::kYes;
    const bool of_trace = !fact.content && fact.message_type != "reply";
    if (of_trace && !fact.has_core) glyph.answer = Answer::kUnknown;
  }
  if (fact.message_type == "append" && fact.content)
    glyph.label = std::to_string(fact.content->entries.size());
  if (fact.message_type == "request") glyph.label = "r";
  return glyph;
}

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
      const std::string_view type = fact.core.pre_vote ? "pre-vote-reply" : "vote-reply";
      const Answer answer =
          fact.core.kind == raft::EventKind::kVoteGranted ? Answer::kYes : Answer::kNo;
      draw_message(pen, x, y, {.type = type, .term = fact.term, .answer = answer, .r = r});
      return;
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
      draw_message(pen, x, y, {.type = "snapshot", .term = fact.core.term, .r = r});
      return;
    case FactKind::kSend:
    case FactKind::kReceive:
    case FactKind::kDrop:
    case FactKind::kDuplicate: {
      MessageGlyph glyph = message_glyph(fact, r);
      glyph.lost = fact.kind == FactKind::kDrop;
      glyph.duplicate = fact.kind == FactKind::kDuplicate;
      if (glyph.label.size() > 2) glyph.label.clear();
      draw_message(pen, x, y, glyph);
      return;
    }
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
