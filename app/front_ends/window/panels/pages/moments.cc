// The page "Moments": the turning points of the run, newest first. A click goes to one.
#include "app/explaining/explain/moments.h"

#include "app/front_ends/window/panels/pages/drawings/drawings.h"
#include "app/front_ends/window/panels/pages/pane.h"

namespace ui {

bool shows_moments(const PanelContext& c) { return !c.state.details && c.lesson == nullptr; }

void draw_moments(PanelContext& c, Column& page) {
  const Type& type = page.type();
  std::vector<const session::Milestone*> moments;
  const session::Milestone* current = nullptr;  // the last one that the run has reached
  for (const session::Milestone& milestone : c.run.milestones()) {
    if (!session::is_moment(milestone.kind)) continue;
    moments.push_back(&milestone);
    if (!session::is_before(c.view.position, milestone.at)) current = &milestone;
  }
  if (moments.empty()) return page.paragraph(tr("Nothing has happened yet."), type.soft);
  page.long_list(moments.size(), [&](Column& row, std::size_t newer) {
    const std::size_t i = moments.size() - 1 - newer;
    const session::Milestone& moment = *moments[i];
    const bool chosen = &moment == current, ahead = session::is_before(c.view.position, moment.at);
    const explain::MomentWords words = explain::moment_words(moment);
    const scene::Style when =
        colored(type.small_code, chosen ? type.small.color : type.faint.color);
    const auto texts = [&](Column& beside) {
      beside.caption(words.what, bold(ahead ? type.soft : type.body),
                     sim::screen_text(moment.at.at), when);
      // The last argument is a sample text for sizing. Even "" keeps an empty label one line tall.
      beside.line({piece::label(words.more, type.small, "")});
    };
    const Touch touch =
        row.item("moment." + std::to_string(i), {.chosen = chosen},
                 [&](Column& item) { item.between({drawing::moment_sign(moment)}, texts); });
    if (touch.clicked) c.out.emplace_back(GoToPosition{moment.at});
  });
}

}  // namespace ui
