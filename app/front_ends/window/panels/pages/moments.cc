// The moments of the run, each a line to go to; the other depth lists every event.
#include "app/pictures/explain/moments.h"

#include <algorithm>

#include "app/front_ends/window/panels/pages/pane.h"
#include "app/pictures/explain/checks.h"
#include "app/pictures/scene/node_glyph.h"
#include "app/pictures/scene/term_mark.h"

namespace ui {
namespace {

constexpr float kMomentRow = 52;

void draw_sign(Surface& s, const session::Milestone& moment, float x, float y) {
  using session::MilestoneKind;
  const scene::Theme& t = s.t();
  switch (moment.kind) {
    case MilestoneKind::kLeader:
      scene::draw_term_disc(s.pen(), x, y, 10, moment.term, 2);
      return scene::draw_crown(s.pen(), x, y + 3, 11, t.on_term(moment.term));
    case MilestoneKind::kCut:
      return scene::draw_cut_mark(s.pen(), x, y, 90, 1);
    case MilestoneKind::kHeal:
      return scene::draw_icon(s.pen(), scene::Icon::kHeal, x, y, t.ink, 0.9f);
    case MilestoneKind::kCrash:
      return scene::draw_icon(s.pen(), scene::Icon::kCross, x, y, t.danger, 0.9f);
    case MilestoneKind::kRestart:
      return scene::draw_icon(s.pen(), scene::Icon::kRestart, x, y, t.ink, 0.9f);
    case MilestoneKind::kOverwrite:
      s.list().rect({x - 6, y - 1, 16, 10}, 3, s.pen().stroked(t.ink2, 1.4f));
      return scene::draw_term_rect(s.pen(), {x - 10, y - 8, 17, 11}, 3, moment.term);
    case MilestoneKind::kFirstCommit:
      return scene::draw_term_rect(s.pen(), {x - 9, y - 7, 18, 14}, 3, moment.term);
    case MilestoneKind::kViolation:
      return scene::draw_warning(s.pen(), x, y, 0.9f, t.danger, true);
    case MilestoneKind::kDifference:
      return scene::draw_not_equal(s.pen(), x, y, 9, true);
    default:
      return s.list().circle(x, y, 5, {.fill = t.accent});
  }
}

}  // namespace

bool shows_moments(const PanelContext& c) { return !c.state.details && c.lesson == nullptr; }

void draw_moments(PanelContext& c, const scene::Box& box) {
  Pane s(c.gui, "###moments", box, c.gui.theme->panel, true);
  const scene::Theme& t = s.t();
  const float x = pane_margin(c.layout), w = s.w() - 2 * x;
  std::vector<const session::Milestone*> moments;
  for (const session::Milestone& milestone : c.run.milestones()) {
    if (session::is_moment(milestone.kind)) moments.push_back(&milestone);
  }
  if (moments.empty()) {
    s.list().text_within(x, 34, tr("Nothing has happened yet."), w, {.size = 14, .color = t.ink2});
    return;
  }
  // Where one stands is the last that lies before.
  std::size_t now = moments.size();
  for (std::size_t i = 0; i < moments.size(); ++i) {
    if (!session::is_before(c.view.position, moments[i]->at)) now = i;
  }
  // The newest first: what is going on is on top.
  float y = 8;
  for (std::size_t i = moments.size(); i-- > 0; y += kMomentRow) {
    const scene::Box row{x - 8, y, w + 16, kMomentRow - 4};
    if (!s.visible(row)) continue;
    const session::Milestone& moment = *moments[i];
    const Touch touch = s.touch("moment." + std::to_string(i), row);
    if (i == now)
      s.list().rect(row, 6, {.fill = t.select, .stroke = t.accent, .width = 1.4f});
    else if (touch.hovered)
      s.list().rect(row, 6, {.fill = t.select.faded(0.6f)});
    const bool ahead = now == moments.size() || i > now;
    draw_sign(s, moment, x + 12, y + 17);
    const scene::Style when{.size = 13,
                            .color = i == now ? t.ink2 : t.ink3,
                            .face = scene::Face::kMono,
                            .anchor = scene::Anchor::kEnd};
    const std::string tick = sim::screen_text(moment.at.at);
    s.list().text(x + w, y + 21, tick, when);
    const explain::MomentWords words = explain::moment_words(moment);
    s.list().text_within(x + 34, y + 21, words.what, w - 44 - s.list().width(tick, when),
                         {.size = 15, .color = ahead ? t.ink2 : t.ink, .weight = 600});
    s.list().text_within(x + 34, y + 39, words.more, w - 34, {.size = 13, .color = t.ink2});
    if (touch.clicked) c.out.emplace_back(GoToPosition{moment.at});
  }
  s.content(y + 8);
}

}  // namespace ui
