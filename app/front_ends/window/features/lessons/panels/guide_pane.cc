#include "app/front_ends/window/features/lessons/panels/guide_pane.h"

#include <algorithm>
#include <utility>

#include "app/front_ends/window/features/lessons/guide.h"
#include "app/front_ends/window/features/lessons/requests.h"

namespace ui {
namespace {

// Draws a divider just inside a pane's edge.
void draw_pane_edge(Surface& s, const scene::Box& edge) {
  s.list().rect(edge, {}, {.fill = s.t().divider});
}

// Draws the strips that fit at the bottom of the pane, and removes them from `strips`. Returns the
// box that remains for the text.
scene::Box pin_strips(PanelContext& c, std::vector<GuideStrip>& strips) {
  scene::Box box = c.layout.lesson;
  for (; !strips.empty(); strips.pop_back()) {
    const GuideStrip& strip = strips.back();
    const float height =
        height_of(c.gui, box.w, guide_margin(c.layout), strip.padding, strip.content);
    if (height > box.h - height) break;
    box.h -= height;
    show_guide_strip(c, {box.x, box.bottom(), box.w, height}, strip);
  }
  return box;
}

}  // namespace

GuideType::GuideType(const PanelContext& c)
    : prose{.size = prose_size(c.layout), .color = c.gui.theme->ink},
      remark(colored(prose, c.gui.theme->ink2)),
      lead(bold(prose)),
      row{.size = 15, .color = c.gui.theme->ink},
      note(colored(row, c.gui.theme->ink2)) {
  --remark.size;
  ++lead.size;
}

void show_guide_strip(PanelContext& c, const scene::Box& box, const GuideStrip& strip) {
  Pane s(c.gui, strip.id, box, strip.background);
  if (strip.ruled) draw_pane_edge(s, {.w = s.w(), .h = s.t().line});
  draw_centred(s, guide_margin(c.layout), strip.content);
}

void show_guide_pane(PanelContext& c, const char* id, const Column::Content& text,
                     std::vector<GuideStrip> strips) {
  scene::Box box = pin_strips(c, strips);
  Pane s(c.gui, id, box, c.gui.theme->panel, true);
  Column column(s, guide_margin(c.layout), c.layout.narrow ? Gap::kMedium : Gap::kLarge);
  text(column);
  for (const GuideStrip& strip : strips) {
    column.rule();
    strip.content(column);
  }
  column.scroll_if_needed();
  // The divider is on the edge that faces the stage.
  const float x = box.x < c.layout.stage.x ? s.w() - s.t().line : 0.0f;
  draw_pane_edge(s, {.x = x, .w = s.t().line, .h = column.used().bottom() + s.h()});
}

GuideStrip guide_footer(const PanelContext& c, const char* id, Pieces buttons) {
  return {.id = id,
          .background = c.gui.theme->panel,
          .content = [buttons = std::move(buttons)](Column& column) { column.flow(buttons); },
          .padding = Gap::kMedium,
          .ruled = true};
}

Piece footer_button(const PanelContext& c, std::string name, ButtonOptions options, Action action) {
  static constexpr float kHeight = 40, kLeastButton = 72;
  const bool quiet = options.kind == ButtonKind::kQuiet;
  Piece out = piece::button(std::move(name), std::move(options), once(c, action));
  out.measure = [quiet, usual = std::move(out.measure)](Surface& s, float room) {
    const float width = usual(s, room).x;
    // A quiet button has no frame, so it needs less padding.
    return scene::Point{quiet ? width - length(Gap::kMedium) : std::max(width, kLeastButton),
                        kHeight};
  };
  return out;
}

void add_rules_strip(const PanelContext& c, const std::string& path, std::uint64_t rules,
                     const std::optional<lesson::Outdated>& outdated,
                     std::vector<GuideStrip>& strips) {
  const words::Phrase old = lesson::old_rules_words(rules);
  if (!outdated && old.empty()) return;
  const auto content = [&c, path, old, outdated](Column& column) {
    if (!old.empty()) column.text(old.text(), column.type().body);
    if (!outdated) return;
    column.text(outdated->failure.text(), colored(column.type().body, column.theme().danger));
    column.text(tr("This file seems to be written for an earlier version."), column.type().body);
    column.flow(
        {piece::button("guide.old_rules",
                       {.label = tr("Play under the rules of model {1}", outdated->rules),
                        .tip = {tr("Start again under the old rules, which have known faults")}},
                       c.sends(PlayUnderRules{path, outdated->rules}))});
  };
  strips.push_back({"###guide_rules", c.gui.theme->sunken, content, Gap::kMedium});
}

bool is_second_click(const PanelContext& c) {
  // Without animations, a script clicks faster than any person.
  return c.part<Guide>().moves() && !c.gui.press && ImGui::GetIO().MouseClickedLastCount[0] > 1;
}

Callback once(const PanelContext& c, Request request) {
  return [&c, send = c.sends(std::move(request))] {
    if (!is_second_click(c)) send();
  };
}

}  // namespace ui
