// The run's scenario, with its current line. A click on a line goes to the moment after it.
#include "app/front_ends/window/panels/pages/step.h"

namespace ui {
namespace {

bool is_from_file(const step::ScriptLine& line) { return line.number != 0; }

void draw_script_line(PanelContext& c, Column& list, std::size_t place, bool current) {
  const Type& type = list.type();
  const std::vector<step::ScriptLine>& lines = c.stepping->lines();
  const step::ScriptLine& line = lines[place];
  const bool waits = current && c.view.position.events < line.to->events;
  const scene::Color ink = current ? type.body.color : line.to ? type.soft.color : type.faint.color;
  const Tip tip{line.text,
                line.to ? tr("Click to go to tick {1}", sim::screen_text(line.to->at)) : ""};
  const Touch touch = list.item(
      "script:" + std::to_string(place + 1),
      {.chosen = current,
       .focusable = false,
       .tip = tip,
       .padding = Gap::kTight,
       .enabled = line.to.has_value()},
      [&](Column& item) {
        item.line({piece::right_aligned(is_from_file(line) ? std::to_string(line.number) : "+",
                                        type.small_code, std::to_string(lines.size())),
                   piece::text(line.text, with_face(colored(type.small_code, ink), line.text)),
                   piece::fill(), waits ? piece::label(tr("waits"), type.faint) : piece::none()});
      });
  if (touch.clicked && line.to) c.out.emplace_back(GoToPosition{*line.to});
}

}  // namespace

void draw_script(PanelContext& c, scene::Box box) {
  constexpr float kTitle = 40;
  const float margin = pane_margin(c.layout);
  const std::vector<step::ScriptLine>& lines = c.stepping->lines();
  const bool has_file = !lines.empty() && is_from_file(lines.front());
  {
    Pane s(c.gui, "###script_title", cut_top(box, kTitle), c.gui.theme->panel);
    Column title(s, margin, Gap::kMedium);
    title.heading(has_file ? tr("Scenario") : tr("Commands so far"),
                  has_file ? c.state.opened : "");
  }
  Pane s(c.gui, "###script", box, c.gui.theme->panel, true);
  Column list(s, margin, Gap::kTight);
  if (lines.empty()) list.text(tr("None yet. What you do appears here."), list.type().small);
  const std::optional<std::size_t> current = step::current_line(lines, c.view.position.events);
  list.long_list(lines.size(),
                 [&](Column& row, std::size_t i) { draw_script_line(c, row, i, current == i); });
  list.scroll_if_needed();
}

}  // namespace ui
