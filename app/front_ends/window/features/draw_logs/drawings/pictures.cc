#include <algorithm>

#include "app/front_ends/window/common/scaled_copy.h"
#include "app/front_ends/window/features/draw_logs/set_up.h"
#include "app/pictures/log_drawings/drawn_ring.h"
#include "app/teaching/exercises/sheets.h"
#include "raft/node_name.h"

namespace ui::drawing {
namespace {

std::string ring_sentence(const Draft& draft) {
  if (draft.hidden) return "";
  if (draft.answers().larger_cluster)
    return tr("These logs cannot occur, except in a larger cluster.");
  if (draft.answers().occurrence.can == false) return tr("These logs cannot occur.");
  if (const drawn::Stretch* stretch =
          draft.pointed ? draft.answers().about(*draft.pointed) : nullptr)
    return tr("{1}: {2}", drawn::stretch_words(*stretch).text(), stretch->reason.text());
  if (draft.selected) return drawn::ballot_words(draft.drawing(), *draft.selected).text();
  const drawn::Places winners = drawn::electable(draft.drawing());
  if (winners.empty()) return tr("No node can win, because too few are up.");
  return tr("{1} can win the next election. Click a node to see its votes.",
            drawn::listed(winners).text());
}

}  // namespace

void draw_ballot_ring(PanelContext& c, const scene::Box& box) {
  constexpr float kWords = 56, kMargin = 24;
  Draft& draft = c.part<SettingUp>().draft();
  Pane s(c.gui, "###set_up_ring", box, c.gui.theme->canvas);
  const std::vector<scene::Box> nodes = log_drawings::draw_drawn_ring(
      s.pen(), {0, 12, s.w(), s.h() - kWords - 16}, draft.drawing(),
      draft.hidden ? std::vector<drawn::Ballot>{} : draft.answers().ballots, draft.selected);
  for (std::size_t place = 0; place < nodes.size(); ++place) {
    if (s.touch("drawn.node:" + raft::node_name(drawn::id_of(place)), nodes[place], true, false)
            .clicked)
      draft.selected = draft.selected == place ? std::nullopt : std::optional(place);
  }
  const scene::Style style{.size = 16, .color = s.t().ink, .weight = 600};
  const auto lines = wrapped(s.list().measure(), ring_sentence(draft), s.w() - 2 * kMargin, style);
  float y = s.h() - (lines.size() > 1 ? 36.0F : 16.0F);
  for (std::size_t i = 0; i < std::min<std::size_t>(lines.size(), 2); ++i, y += 22)
    s.list().text(kMargin, y, lines[i] + (i == 1 && lines.size() > 2 ? "…" : ""), style);
  s.list().rect({0, s.h() - 1, s.w(), 1}, 0, {.fill = s.t().divider});
}

void draw_logs_picture(PanelContext& c, const scene::Box& box,
                       const log_drawings::DrawnLogs& logs) {
  constexpr float kMostRow = 68;
  Pane s(c.gui, "###drawn_logs", box, c.gui.theme->canvas);
  const scene::Box room = scene::Box{0, 0, s.w(), s.h()}.inset(c.layout.narrow ? 8 : 24);
  log_drawings::draw_drawn_logs(s.pen(), logs, log_drawings::lay_picture(logs, room, kMostRow));
}

Piece voters(const drawn::Ballot& ballot, std::size_t candidate, std::size_t nodes) {
  drawn::Places seated = ballot.voters;
  std::stable_partition(seated.begin(), seated.end(),
                        [candidate](std::size_t place) { return place == candidate; });
  return piece::strip(26, [seated, nodes, wins = ballot.wins](Surface& s, const scene::Box& box) {
    constexpr float kBar = 8;
    const scene::Theme& t = s.t();
    const float pitch = std::min(26.0F, (box.w - kBar) / static_cast<float>(nodes)),
                y = box.y + box.h / 2;
    float x = box.x;
    for (std::size_t seat = 0; seat < nodes; ++seat, x += pitch) {
      if (seat < seated.size()) {
        s.list().circle(x + pitch / 2, y, pitch / 2 - 1, {.fill = wins ? t.ink2 : t.ink3});
        // A small seat has room only for the number.
        const raft::NodeId voter = drawn::id_of(seated[seat]);
        s.list().text(
            x + pitch / 2, y + 4.3F,
            pitch > 22 ? raft::node_name(voter) : std::to_string(voter.value),
            {.size = 12, .color = t.panel, .weight = 600, .anchor = scene::Anchor::kMiddle});
      } else {
        s.list().circle(x + pitch / 2, y, pitch / 2 - 2, s.pen().dashed(t.control, 1, 2.5F, 2.5F));
      }
      if (seat != nodes / 2) continue;
      s.list().rect({x + pitch + kBar / 2 - 1, box.y, 2, box.h}, 0, {.fill = t.ink});
      x += kBar;
    }
  });
}

Piece sheet_preview(PanelContext& c, float width) {
  constexpr float kRestOfDialog = 260, kLeast = 200, kUnseenMargin = 30;
  const float scale = width / (exercises::kPage.x - 2 * kUnseenMargin);
  const float height = std::min(std::max(c.layout.h - kRestOfDialog, kLeast),
                                scale * (exercises::kPage.y - kUnseenMargin));
  return piece::strip(height, [&c, scale](Surface& s, const scene::Box& box) {
    s.list().rect(box, 0, {.fill = {255, 255, 255, 255}, .stroke = s.t().control});
    s.list().push_clip(box);
    copy_scaled(c.part<SettingUp>().exercising().preview(s.list().measure()),
                {box.x - scale * kUnseenMargin, box.y - scale * kUnseenMargin}, scale, Texts::kKept,
                s.list());
    s.list().pop_clip();
  });
}

}  // namespace ui::drawing
