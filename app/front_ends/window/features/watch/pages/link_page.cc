// The page of a link in one direction: its quality, and buttons to cut or hold it.
#include <algorithm>

#include "app/front_ends/window/features/watch/pages/pane.h"
#include "app/simulation/teller/labels.h"

namespace ui {

void draw_link_page(PanelContext& c, Column& page) {
  const Type& type = page.type();
  const raft::NodeId from = c.state.selected.from, to = c.state.selected.to;
  const Piece title =
      piece::label(tr("{1} to {2}", words::node_label(from), words::node_label(to)), type.title);
  const sim::LinkView* link = link_between(c.view, from, to);
  if (link == nullptr) {
    page.line({title});
    return;
  }
  page.line({title, piece::fill(),
             link->cut ? piece::text(tr("cut"), colored(type.soft, page.theme().danger))
                       : piece::text(tr(link->held ? "held" : "connected"), type.soft)});
  if (!c.run.why_not(Needs::kActing).empty()) return;  // a trace says no more about a link
  const auto under_way = std::count_if(
      c.view.messages.begin(), c.view.messages.end(),
      [&](const auto& message) { return message.from.node == from && message.to.node == to; });
  const auto& quality = link->quality;
  draw_figures(c, page,
               {{tr("delay"),
                 sim::short_text(quality.delay.low) + "–" + sim::short_text(quality.delay.high)},
                {tr("loss"), ratio_text(quality.loss)},
                {tr("duplicates"), ratio_text(quality.duplicate)},
                {tr("under way"), std::to_string(under_way)}});
  const auto act = [&](const char* name, std::string label, ButtonKind kind, sim::Command command) {
    return piece::button(name, {.label = std::move(label), .kind = kind},
                         c.sends(std::move(command)));
  };
  const sim::Endpoint a = link->from, b = link->to;
  page.flow({link->cut ? act("link.mend", tr("Mend"), ButtonKind::kPlain, sim::Mend{a, b, false})
                       : act("link.cut", tr("Cut"), ButtonKind::kDanger, sim::Cut{a, b, false}),
             act("link.cut_both", tr("Cut both ways"), ButtonKind::kDanger, sim::Cut{a, b, true}),
             link->held ? act("link.release", tr("Release"), ButtonKind::kPlain, sim::Release{a, b})
                        : act("link.hold", tr("Hold"), ButtonKind::kPlain, sim::Hold{a, b})});
}

}  // namespace ui
