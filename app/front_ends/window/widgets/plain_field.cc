// Measures and draws a text without styles in a TextField.
#include <algorithm>
#include <utility>

#include "app/front_ends/window/widgets/text_field.h"
#include "app/support/characters/printable.h"
#include "app/support/characters/unicode.h"

namespace ui {

std::function<float(TextPlace)> plain_widths(Surface& s, const characters::PlainText& text,
                                             const scene::Style& style) {
  return [&fonts = *s.gui().fonts, &text, style](TextPlace place) {
    const std::string_view letter = characters::bytes_at(text.line(place.paragraph), place.letter);
    return fonts.width_in(letter == "\t" ? " " : characters::printable(letter), style);
  };
}

void draw_plain_letters(Surface& s, const TextRow& row, float baseline, std::string_view line,
                        std::size_t from, std::size_t to, const scene::Style& style) {
  line = line.substr(0, std::min(to, row.end().letter));
  for (from = std::max(from, row.begin().letter); from < line.size();) {
    const std::size_t tab = std::min(line.find('\t', from), line.size());
    s.list().text(row.x_of(from), baseline, line.substr(from, tab - from), style);
    from = tab + 1;
  }
}

void draw_field_frame(Surface& s, const scene::Box& box, bool active) {
  s.list().rect(box, 6,
                {.fill = s.t().sunken,
                 .stroke = active ? s.t().accent : s.t().divider,
                 .width = active ? 1.5F * s.t().line : 1});
}

scene::Box room_in_frame(const scene::Box& box) {
  return {box.x + kFieldSide, box.y + kFieldTop, box.w - 2 * kFieldSide, box.h - 2 * kFieldTop};
}

void plain_field(Surface& s, const std::string& name, const scene::Box& box, std::string& text,
                 scene::Face face, bool focus) {
  FieldMemory& memory = text_fields(s.gui()).by_name[name];
  // A field that comes back may be about something else, so it must not undo to its old text.
  if (memory.frame + 1 < ImGui::GetFrameCount()) memory = {};
  memory.frame = ImGui::GetFrameCount();
  characters::PlainText& copy = memory.copy;
  if (copy.text() != text) {
    copy.follow(text);
    copy.move_to(copy.end());
  }
  const bool mono = face == scene::Face::kMono;
  const scene::Style style{.size = mono ? 15.0F : 14.0F, .color = s.t().ink, .face = face};
  TextField field(s, name, copy,
                  {.width_of = plain_widths(s, copy, style), .hanging = mono ? 18.0F : 0.0F},
                  room_in_frame(box));
  const std::uint64_t revision = copy.revision();
  field.take_input({.box = {box.x, box.y, box.w - kScrollBar, box.h}, .focus = focus});
  if (copy.revision() != revision) text = copy.text();
  field.scroll(box);
  draw_field_frame(s, box, field.active());
  s.list().push_clip({box.x, box.y + kFieldTop, box.w, box.h - 2 * kFieldTop});
  if (field.active()) field.draw_selection();
  for (const auto& [row, y] : field.shown())
    draw_plain_letters(s, *row, y + kRowBaseline, copy.line(row->paragraph), 0, text.size(), style);
  field.draw_caret();
  s.list().pop_clip();
  field.draw_scroll_bar(box);
}

}  // namespace ui
