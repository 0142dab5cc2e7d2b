#include "app/front_ends/window/features/lessons/panels/guide_pane.h"

#include <algorithm>
#include <utility>

namespace ui {
namespace {

float guide_margin(const Layout& layout) { return layout.small ? 20.0f : 32.0f; }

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
    : prose{.size = c.layout.small ? 15.0f : 16.0f, .color = c.gui.theme->ink},
      remark(colored(prose, c.gui.theme->ink2)),
      lead(bold(prose)),
      row{.size = 15, .color = c.gui.theme->ink} {
  --remark.size;
  ++lead.size;
}

void show_guide_strip(PanelContext& c, const scene::Box& box, const GuideStrip& strip) {
  Pane s(c.gui, strip.id, box, strip.background);
  if (strip.ruled) draw_pane_edge(s, {.w = s.w(), .h = s.t().line});
  draw_centred(s, guide_margin(c.layout), strip.content);
}

void show_guide_pane(PanelContext& c, const char* id, const Column::Content& text,
                     std::vector<GuideStrip> strips, const Pieces& top) {
  scene::Box box = pin_strips(c, strips);
  // The divider is on the edge that faces the stage.
  const auto draw_divider = [&](Surface& s, float height) {
    const float x = box.x < c.layout.stage.x ? s.w() - s.t().line : 0.0f;
    draw_pane_edge(s, {.x = x, .w = s.t().line, .h = height});
  };
  const Column::Content top_line = [&top](Column& column) { column.line(top); };
  const float high = height_of(c.gui, box.w, guide_margin(c.layout), Gap::kSmall, top_line);
  const bool pins_top = !top.empty() && !c.layout.narrow;
  if (pins_top) {
    Pane s(c.gui, "###guide_top", cut_top(box, high), c.gui.theme->panel);
    draw_centred(s, guide_margin(c.layout), top_line);
    draw_divider(s, s.h());
  }
  Pane s(c.gui, id, box, c.gui.theme->panel, true);
  const Gap above = c.layout.narrow ? Gap::kSmall : Gap::kLarge;
  Column column(s, guide_margin(c.layout), pins_top ? Gap::kTight : above);
  if (!pins_top && !top.empty()) column.line(top);
  text(column);
  for (const GuideStrip& strip : strips) {
    column.rule();
    strip.content(column);
  }
  column.scroll_if_needed();
  draw_divider(s, column.used().bottom() + s.h());
}

GuideStrip guide_footer(const PanelContext& c, const char* id, Pieces buttons) {
  return {.id = id,
          .background = c.gui.theme->panel,
          .content = [buttons = std::move(buttons)](Column& column) { column.flow(buttons); },
          .padding = Gap::kMedium,
          .ruled = true};
}

Piece footer_button(const PanelContext& c, std::string name, ButtonOptions options, Action action) {
  static constexpr float kHeight = 36, kLeastButton = 96;
  const bool quiet = options.kind == ButtonKind::kQuiet;
  Piece out = piece::button(std::move(name), std::move(options), c.sends(action));
  out.measure = [quiet, usual = std::move(out.measure)](Surface& s, float room) {
    const float width = usual(s, room).x;
    // A quiet button has no frame, so it needs less padding.
    return scene::Point{quiet ? width - length(Gap::kMedium) : std::max(width, kLeastButton),
                        kHeight};
  };
  return out;
}

Pieces guide_top(const PanelContext& c, const std::string& number, const std::string& progress,
                 Action close, const std::string& more_about_closing) {
  const Type type(*c.gui.theme);
  return {piece::text(number, type.small), piece::fill(), piece::text(progress, type.small),
          piece::touchable("guide.close", piece::icon(scene::Icon::kCross, c.gui.theme->ink2),
                           {tr(info(close).what), more_about_closing, ""}, c.sends(close))};
}

void add_guide_head(Column& column, const std::string& title, const Piece& bars) {
  column.paragraph(title, column.type().title);
  column.line({bars});
  column.gap(Gap::kMedium);
}

void add_list_head(PanelContext& c, Column& column, const std::string& name,
                   const std::string& title, Action toggle) {
  column.line({piece::text(title, column.type().title), piece::fill(),
               close_button(column.theme(), name + ".close", c.sends(toggle))});
  column.gap(Gap::kMedium);
}

Piece list_number(const Column& column, const std::string& number) {
  return piece::right_aligned(number, colored(column.type().code, column.theme().ink2), "00");
}

}  // namespace ui
