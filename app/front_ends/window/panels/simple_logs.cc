// The simple view of the logs: each entry is a card that shows what was written. logs.cc has the
// detailed view.
#include "app/pictures/scene/simple_logs.h"

#include "app/explaining/explain/row_note.h"
#include "app/front_ends/window/actions/setting_up.h"
#include "app/front_ends/window/panels/panels.h"
#include "app/pictures/scene/simple_columns.h"
#include "app/presenting/stage.h"

namespace ui {

void draw_simple_logs(PanelContext& c, const scene::Box& box) {
  Pane s(c.gui, "###logs", box, c.gui.theme->panel);
  presenting::LogsLook look{
      .box = {0, 0, s.w(), s.h()}, .small = c.layout.small, .selected = c.state.selected_node()};
  look.compact = !c.state.shown.has(Show::kDemo) && !c.gui.picture;
  look.islands =
      c.setting_up->proof_title() == nullptr;  // a proof keeps the rows as they were drawn
  look.legend = c.state.legend && look.compact;
  const Touch touch = s.touch("logs", look.box, true, false);
  if (touch.hovered) look.mouse = s.mouse();
  const scene::SimpleLogsLayout layout =
      presenting::draw_logs(s.pen(), c.view, c.stage.marks(), look);
  const scene::SimpleHit hit =
      look.mouse ? scene::hit_simple_logs(layout, *look.mouse) : scene::SimpleHit{};
  s.list().line({0, 0.5f}, {s.w(), 0.5f}, {.stroke = s.t().divider, .width = 1});
  if (!hit.node) return;
  if (hit.column != nullptr && hit.column->folded) {
    const std::uint64_t first = hit.column->first, last = hit.column->last;
    s.tip("logs.folded", touch,
          {scene::agree_on(c.view, *hit.column)
               ? tr("Entries {1} to {2}, on which all agree", first, last)
               : tr("Entries {1} to {2}, for which there is no room", first, last),
           tr("Click to see each of them"), ""});
    if (!touch.clicked) return;
    c.state.details = true;
    c.state.logs.show = last;
    return;
  }
  if (touch.clicked) choose_in_logs(c, *hit.node);
  if (hit.column != nullptr) return explain_entry(c, s, touch, *hit.node, hit.column->first);
  const presenting::Marks& marks = c.stage.marks();
  const std::string note =
      marks.foretells ? explain::row_note(c.view, *c.view.node(*hit.node), marks.gone).text() : "";
  if (!note.empty()) s.tip("logs.note:" + std::to_string(hit.node->value), touch, {note, "", ""});
}

}  // namespace ui
