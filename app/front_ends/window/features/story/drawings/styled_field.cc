// Draws a story::TextEditor in a TextField, with the keys and buttons for its styles.
#include <algorithm>
#include <utility>

#include "app/front_ends/window/features/story/panels/story.h"
#include "app/front_ends/window/widgets/key_names.h"
#include "app/front_ends/window/widgets/keys.h"
#include "app/front_ends/window/widgets/text_field.h"
#include "app/support/characters/unicode.h"

namespace ui::drawing {
namespace {

using story::LetterStyle;
using story::TextEditor;

scene::Style style_of_letter(const LetterStyle& letter, const scene::Theme& theme) {
  return {.size = letter.code ? 13.0F : 14.0F,
          .color = theme.ink,
          .face = letter.code ? scene::Face::kMono : scene::Face::kSans,
          .weight = letter.strong ? 700 : 400,
          .italic = letter.emphasis};
}

TextLook styled_look(Surface& s, const TextEditor& editor) {
  const auto width_of = [&s, &editor](TextPlace place) {
    std::string sign;
    characters::append_utf8(sign, std::max(editor.sign_at(place), U' '));
    return s.list().width(sign, style_of_letter(editor.letter_at(place).style, s.t()));
  };
  const auto indent = [&editor](std::size_t paragraph) {
    constexpr float kIndent = 24;
    const story::StyledParagraph& item = editor.text()[paragraph];
    return item.list == story::ListKind::kNone ? 0 : kIndent * static_cast<float>(item.depth + 1);
  };
  return {.width_of = width_of, .gap = 7, .indent = indent};
}

void draw_styled(Surface& s, const scene::Box& box, const std::string& words,
                 const LetterStyle& style) {
  if (style.code)
    s.list().rect({box.x - 1, box.y + 1, box.w + 2, box.h - 1}, 3,
                  {.stroke = s.t().control, .width = 1});
  s.list().text(box.x, box.y + kRowBaseline, words, style_of_letter(style, s.t()));
  const float under = box.y + kRowBaseline + 2.5F;
  if (!style.link.empty())
    s.list().line({box.x, under}, {box.right(), under}, {.stroke = s.t().ink2, .width = 1});
}

void draw_row(Surface& s, const TextRow& row, float y, const story::Letters& letters) {
  for (std::size_t first = row.begin().letter, end = first; first < row.end().letter; first = end) {
    std::string words;
    for (; end < row.end().letter && letters[end].style == letters[first].style; ++end)
      characters::append_utf8(words, std::max(letters[end].sign, U' '));
    draw_styled(s, {row.x_of(first), y, row.x_of(end) - row.x_of(first), kTextRow}, words,
                letters[first].style);
  }
}

void ask_for_address(StoryEditing& editing, TextEditor& editor) {
  editing.address = editor.select_link();
  editing.address_focus = true;
}

void take_style_keys(TextEditor& editor, StoryEditing& editing) {
  if (control_key_pressed('B')) editor.toggle(&LetterStyle::strong);
  if (control_key_pressed('I')) editor.toggle(&LetterStyle::emphasis);
  if (control_key_pressed('K')) ask_for_address(editing, editor);
}

void draw_text(Surface& s, const TextField& field, const TextEditor& editor) {
  const std::vector<std::string> markers = story::markers_of(editor.text());
  for (const auto& [row, y] : field.shown()) {
    if (!s.visible({row->x_of(0), y, 1, kTextRow})) continue;
    if (row->begin().letter == 0 && !markers[row->paragraph].empty()) {
      s.list().text(row->x_of(0) - 7, y + kRowBaseline, markers[row->paragraph],
                    {.size = 14, .color = s.t().ink2, .anchor = scene::Anchor::kEnd});
    }
    draw_row(s, *row, y, editor.text()[row->paragraph].letters);
  }
}

void add_address(StoryEditing& editing, TextEditor& editor, Column& page) {
  bool done = false;
  page.gap(Gap::kTight);
  page.line({piece::input("story.address", *editing.address,
                          {.hint = tr("The link's address. Empty: no link"),
                           .focus = std::exchange(editing.address_focus, false),
                           .mono = false},
                          [&] { done = true; }),
             piece::button("story.set_link", {.label = tr("Set link")}, [&] { done = true; })});
  if (done) editor.set_link(*editing.address);
  if (!done && !key_pressed(key::kEscape, false)) return;
  editing.address.reset();
  editing.focus = true;
}

}  // namespace

void add_text_field(PanelContext& c, Column& page, const std::string& name, std::size_t field,
                    std::size_t least_rows) {
  constexpr float kMostRows = 100;  // a longer text scrolls inside the field
  Surface& s = page.surface();
  StoryEditing& editing = c.part<Storytelling>().editing;
  TextEditor& editor = c.part<Storytelling>().typed.fields[field].editor;
  scene::Box box = page.picture(0);
  TextField text(s, name, editor, styled_look(s, editor), room_in_frame(box));
  const auto fit = [&] {
    box.h = text.fit_height(kTextRow * static_cast<float>(least_rows), kTextRow * kMostRows) +
            2 * kFieldTop;
  };
  const auto paste = [&](std::string_view pasted) {
    editor.paste(story::plain_of(editing.copied) == pasted ? editing.copied
                                                           : story::unstyled(pasted));
  };
  fit();
  text.take_input({.box = {box.x, box.y, box.w - kScrollBar, box.h},
                   .focus = editing.field == field && std::exchange(editing.focus, false),
                   .before_copy = [&] { editing.copied = editor.selected(); },
                   .paste = paste});
  if (text.clicked()) editing.address.reset();
  if (text.active()) {
    c.part<Storytelling>().work_in(field);
    take_style_keys(editor, editing);
  }
  fit();
  text.scroll(box);
  page.picture(box.h);
  draw_field_frame(s, box, text.active());
  s.list().push_clip({box.x, box.y + 2, box.w, box.h - 4});
  if (editing.field == field) text.draw_selection();
  draw_text(s, text, editor);
  text.draw_caret();
  s.list().pop_clip();
  text.draw_scroll_bar(box);
  if (editing.field == field && editing.address) add_address(editing, editor, page);
}

Piece style_tools(PanelContext& c, std::size_t field) {
  static constexpr float kTool = 26;
  constexpr float kTools = 6;
  return piece::picture({kTools * kTool, kTool}, [&c, field](Surface& s, const scene::Box& all) {
    TextEditor& editor = c.part<Storytelling>().typed.fields[field].editor;
    scene::Box box{all.x - kTool, all.y, kTool, kTool};
    const auto tool = [&](const std::string& name, const std::string& sign,
                          const LetterStyle& style, bool on, const std::string& tip) {
      box.x += kTool;
      const Touch touch = s.touch("story.style:" + name, box, true);
      s.tip("story.style:" + name, touch, {tip});
      on = on && c.part<Storytelling>().editing.field == field;
      if (on || touch.hovered) s.list().rect(box, 5, {.fill = on ? s.t().select : s.t().raised});
      const float width = s.list().width(sign, style_of_letter(style, s.t()));
      draw_styled(s, {box.x + (kTool - width) / 2, box.y + 3, width, kTextRow}, sign, style);
      if (touch.clicked) c.part<Storytelling>().work_in(field);
      c.part<Storytelling>().editing.focus = c.part<Storytelling>().editing.focus || touch.clicked;
      return touch.clicked;
    };
    const auto letter_tool = [&](const char* name, const char* sign, bool LetterStyle::*style,
                                 const std::string& tip) {
      LetterStyle sample;
      sample.*style = true;
      if (tool(name, sign, sample, editor.has(style), tip)) editor.toggle(style);
    };
    const auto list_tool = [&](const char* name, const char* sign, story::ListKind list,
                               const std::string& tip) {
      if (tool(name, sign, {}, editor.is_in(list), tip)) editor.toggle(list);
    };
    letter_tool("bold", "B", &LetterStyle::strong,
                tr("Bold") + " [" + shortcut_name("Ctrl+B") + "]");
    letter_tool("italics", "I", &LetterStyle::emphasis,
                tr("Italics") + " [" + shortcut_name("Ctrl+I") + "]");
    letter_tool("code", "<>", &LetterStyle::code, tr("Code or a command"));
    if (tool("link", "url", {.link = "url"}, false,
             tr("Link to a page") + " [" + shortcut_name("Ctrl+K") + "]")) {
      c.part<Storytelling>().editing.focus = false;
      ask_for_address(c.part<Storytelling>().editing, editor);
    }
    list_tool("bullets", "•", story::ListKind::kBullets, tr("List with bullets"));
    list_tool("numbers", "1.", story::ListKind::kNumbers, tr("List with numbers"));
  });
}

}  // namespace ui::drawing
