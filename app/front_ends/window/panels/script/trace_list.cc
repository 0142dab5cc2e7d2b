// The faults and requests of a trace. A click on one goes there.
#include <algorithm>
#include <utility>

#include "app/explaining/script/trace_inputs.h"
#include "app/front_ends/window/panels/script/script_pane.h"

namespace ui {
namespace {

void draw_trace_input(PanelContext& c, Column& list, std::size_t line, bool current) {
  const explain::TraceRun& trace = *c.run.shown_trace();
  const Type& type = list.type();
  const std::string words = script::input_words(trace.line(line)).text();
  const std::string time = sim::screen_text(trace.line(line).at);
  const scene::Color ink = line <= trace.position() ? type.body.color : type.soft.color;
  const Touch touch = list.item("script:" + std::to_string(line),
                                {.chosen = current,
                                 .focusable = false,
                                 .tip = {words, tr("Click to go to tick {1}", time)},
                                 .padding = Gap::kTight},
                                [&](Column& item) {
                                  item.line({piece::text(words, colored(type.small, ink)),
                                             piece::fill(), piece::label(time, type.small_code)});
                                });
  if (touch.clicked) c.out.emplace_back(GoToEvent{line});
}

}  // namespace

void draw_trace_list(PanelContext& c, ScriptPane& pane, const scene::Box& box) {
  const explain::TraceRun& trace = *c.run.shown_trace();
  const std::string id =
      std::to_string(c.scripting->text_id()) + " " + std::to_string(trace.lines()) + trace.name();
  if (std::exchange(pane.listed_trace, id) != id) {
    pane.trace_lines = script::inputs_of(trace);
    pane.followed_line = 0;
  }
  const std::vector<std::size_t>& lines = pane.trace_lines;
  Pane s(c.gui, "###script_trace", box, c.gui.theme->panel, true);
  Column list(s, length(Gap::kLarge), Gap::kSmall);
  if (lines.empty())
    return list.text(tr("This trace reports no faults and no requests."), list.type().small);
  const auto passed = static_cast<std::size_t>(
      std::upper_bound(lines.begin(), lines.end(), trace.position()) - lines.begin());
  list.long_list(lines.size(), [&](Column& row, std::size_t i) {
    draw_trace_input(c, row, lines[i], i + 1 == passed);
  });
  list.scroll_if_needed();
  if (std::exchange(pane.followed_line, passed) == passed) return;
  const float row = list.used().h / static_cast<float>(lines.size());
  s.scroll_into_sight({0, list.used().y + row * (static_cast<float>(passed) - 1), s.w(), row});
}

}  // namespace ui
