// Arranges the panes of Draw logs. A smaller window first loses the left pane, and then the ring.
#include "app/front_ends/window/features/draw_logs/set_up.h"

#include <algorithm>

#include "app/front_ends/window/common/signs.h"
#include "app/front_ends/window/features/watch/pages/pane.h"
#include "app/presenting/proof.h"

namespace ui {
namespace {

constexpr float kPaneEdge = 1, kStartsWidth = 232, kAnswersWidth = 420, kStartsFrom = 1400,
                kLeastRing = 210, kLeastAnswers = 120;

Piece play_button(PanelContext& c) {
  static constexpr scene::Icon kIcon = scene::Icon::kPlay;
  Draft& draft = c.part<SettingUp>().draft();
  const bool impossible = draft.answers().occurrence.can == false && !draft.hidden;
  return action_button(
      c, action::kPlayFromHere,
      {.label = impossible ? tr("Play anyway") : "",
       .kind = impossible ? ButtonKind::kDanger : ButtonKind::kPrimary,
       .icon = &kIcon,
       .tip = {impossible ? tr("Raft cannot reach these logs. The run shows what goes wrong")
                          : ""}});
}

void add_buttons(PanelContext& c, Column& bar, bool has_starts) {
  const bool tight = c.layout.tabbed;
  Pieces pieces{has_starts ? piece::none() : action_button(c, action::kStartFrom),
                action_button(c, action::kUndo),
                action_button(c, action::kPasteLogs, {.label = tight ? tr("Paste…") : ""}),
                action_button(c, action::kCopyScenario, {.label = tight ? tr("Copy") : ""})};
  const std::string& notice = c.state.notice;
  if (!tight) {
    pieces.push_back(action_button(c, action::kOwnSheet));
    pieces.push_back(piece::space(Gap::kSmall));
    pieces.push_back(
        notice.empty()
            ? piece::text(
                  tr("Time starts when you play. Until then, Watch returns to your last run."),
                  bar.type().faint)
            : piece::text(notice, bar.type().body));
    bar.line(pieces);
    return;
  }
  pieces.insert(pieces.end(), {action_button(c, action::kExercises, {.label = tr("Exercises…")}),
                               action_button(c, action::kOwnSheet, {.label = tr("Own exercises…")}),
                               piece::fill(), play_button(c)});
  bar.text(notice, bar.type().small);
  bar.flow(pieces, Gap::kTight);
}

void draw_answers_pane(PanelContext& c, scene::Box rest) {
  if (!c.layout.tabbed) {
    draw_foot(c, "###set_up_play", rest, [&](Column& foot) {
      foot.line({piece::grown(action_button(c, action::kExercises)), piece::grown(play_button(c))});
    });
  }
  const Draft& draft = c.part<SettingUp>().draft();
  if (draft.offered && !draft.hidden) {
    draw_foot(c, "###set_up_preview", rest,
              [&](Column& foot) { add_preview(c, foot, *draft.offered); });
  }
  draw_scrolling(c, "set_up_answers", rest, add_answers);
}

}  // namespace

void draw_set_up(PanelContext& c) {
  scene::Box rest{0, c.layout.header.bottom(), c.layout.w, c.layout.h - c.layout.header.bottom()};
  if (const exercises::Practice* practice = c.part<SettingUp>().practice())
    return draw_practice(c, rest, *practice);
  const bool has_starts = c.layout.w >= kStartsFrom;
  draw_foot(c, "###set_up_buttons", rest, [&](Column& bar) { add_buttons(c, bar, has_starts); });
  drawing::draw_edge(c, "###set_up_lower_edge", cut_bottom(rest, kPaneEdge));
  const float logs = drawing::logs_editor_height(c);
  if (c.layout.tabbed) {
    drawing::draw_logs_editor(c, cut_top(rest, std::min(logs, rest.h - kLeastAnswers)));
    drawing::draw_edge(c, "###set_up_edge", cut_top(rest, kPaneEdge));
    return draw_answers_pane(c, rest);
  }
  if (has_starts) {
    draw_scrolling(c, "set_up_starts", cut_left(rest, kStartsWidth), add_starts);
    drawing::draw_edge(c, "###set_up_left_edge", cut_left(rest, kPaneEdge));
  }
  scene::Box middle = cut_left(rest, rest.w - kAnswersWidth);
  drawing::draw_edge(c, "###set_up_edge", cut_left(rest, kPaneEdge));
  if (middle.h - logs >= kLeastRing) drawing::draw_ballot_ring(c, cut_top(middle, middle.h - logs));
  drawing::draw_logs_editor(c, middle);
  draw_answers_pane(c, rest);
}

void draw_proof_bar(PanelContext& c, const std::string& title) {
  Pane s(c.gui, "###proof", c.layout.banner, c.gui.theme->select);
  const bool practises = c.part<SettingUp>().practice() != nullptr, wide = !c.layout.tabbed;
  const Piece buttons =
      piece::joined({c.layout.narrow ? piece::none() : action_button(c, action::kProofAgain),
                     practises         ? action_button(c, action::kNextProblem)
                     : c.layout.narrow ? piece::none()
                                       : action_button(c, action::kKeepProof),
                     action_button(c, action::kProofBack,
                                   {.label = !wide       ? tr("Return")
                                             : practises ? tr("Back to the problem")
                                                         : "",
                                    .key = wide ? "Esc" : "",
                                    .kind = ButtonKind::kPrimary})});
  const std::string caption =
      words::Phrase::as_is(presenting::latest_caption(*c.run.session())).capitalised().text();
  draw_centred(s, pane_margin(c.layout), [&](Column& bar) {
    bar.beside(
        {},
        [&](Column& words) {
          words.line({piece::text(title, words.type().small)});
          words.line({piece::text(caption, words.type().subtitle)});
        },
        buttons);
  });
}

}  // namespace ui
