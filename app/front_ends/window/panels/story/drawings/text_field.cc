// A field for styled text. It draws a story::TextEditor, and passes keys and clicks on to it.
#include <algorithm>
#include <cmath>

#include "app/front_ends/window/panels/story/drawings/text_rows.h"
#include "app/front_ends/window/panels/story/story.h"
#include "app/front_ends/window/widgets/clipboard.h"
#include "app/front_ends/window/widgets/keys.h"
#include "app/front_ends/window/widgets/own_field.h"
#include "app/front_ends/window/widgets/stand_ins.h"
#include "app/support/characters/unicode.h"

namespace ui::drawing {
namespace {

using story::LetterStyle;
using story::TextEditor;
using story::TextPlace;

constexpr float kFieldSide = 12, kFieldTop = 6, kRowBaseline = 14.5F;

// Our fonts have no italics, so this slants the letters.
void draw_words(Surface& s, scene::Point base, const std::string& words, const scene::Style& style,
                bool slanted) {
  constexpr float kSlant = 0.22F;
  if (!slanted) return void(s.list().text(base.x, base.y, words, style));
  s.flush();
  ImVector<ImDrawVert>& corners = ImGui::GetWindowDrawList()->VtxBuffer;
  const int first = corners.Size;
  s.list().text(base.x, base.y, words, style);
  s.flush();
  const float middle = s.at(base.x, base.y - style.size / 4).y;
  for (int i = first; i < corners.Size; ++i)
    corners[i].pos.x += (middle - corners[i].pos.y) * kSlant;
}

void draw_styled(Surface& s, const scene::Box& box, const std::string& words,
                 const LetterStyle& style) {
  if (style.code)
    s.list().rect({box.x - 1, box.y + 1, box.w + 2, box.h - 1}, 3,
                  {.stroke = s.t().control, .width = 1});
  draw_words(s, {box.x, box.y + kRowBaseline}, words, style_of_letter(style, s.t()),
             style.emphasis);
  const float under = box.y + kRowBaseline + 2.5F;
  if (!style.link.empty())
    s.list().line({box.x, under}, {box.right(), under}, {.stroke = s.t().ink2, .width = 1});
}

void draw_row(Surface& s, const TextRow& row, const story::Letters& letters) {
  for (std::size_t first = row.begin.letter, end = first; first < row.end(); first = end) {
    std::string words;
    for (; end < row.end() && letters[end].style == letters[first].style; ++end)
      characters::append_utf8(words, std::max(letters[end].sign, U' '));
    draw_styled(s, {row.x_of(first), row.y, row.x_of(end) - row.x_of(first), kTextRow}, words,
                letters[first].style);
  }
}

void draw_selection(Surface& s, const TextRow& row, const TextEditor& editor) {
  const auto [from, to] = editor.selection();
  const TextPlace first = std::max(from, row.begin);
  const TextPlace last = std::min(to, {row.begin.paragraph, row.end()});
  if (last <= first) return;
  const float left = row.x_of(first.letter);
  s.list().rect({left, row.y, row.x_of(last.letter) - left, kTextRow}, 0,
                {.fill = s.t().accent.faded(0.3F)});
}

void take_letters(TextEditor& editor) {
  const ImGuiIO& io = ImGui::GetIO();
  std::string letters;
  for (const ImWchar letter : io.InputQueueCharacters) {
    if (letter >= ' ') characters::append_utf8(letters, letter);
  }
  // Windows reports AltGr as Ctrl and Alt.
  if (!letters.empty() && (!io.KeyCtrl || io.KeyAlt)) editor.type(from_field(letters));
  if (key_pressed(key::kBackspace)) editor.erase(-1, io.KeyCtrl);
  if (key_pressed(key::kDelete)) editor.erase(1, io.KeyCtrl);
}

void take_moves(TextEditor& editor, const TextRows& text) {
  const ImGuiIO& io = ImGui::GetIO();
  const auto move = [&](TextPlace to) { editor.move_to(to, io.KeyShift); };
  const bool collapses = editor.selects() && !io.KeyShift;
  const std::size_t number = text.row_of(editor.caret());
  const TextRow& row = text.rows()[number];
  const float x = row.x_of(editor.caret().letter);
  if (key_pressed(key::kLeft))
    move(collapses ? editor.selection().first : editor.beside(-1, io.KeyCtrl));
  if (key_pressed(key::kRight))
    move(collapses ? editor.selection().second : editor.beside(1, io.KeyCtrl));
  if (key_pressed(key::kUp)) move(number == 0 ? TextPlace{} : text.rows()[number - 1].place_at(x));
  if (key_pressed(key::kDown))
    move(&row == &text.rows().back() ? editor.end() : text.rows()[number + 1].place_at(x));
  if (key_pressed(key::kHome)) move(io.KeyCtrl ? TextPlace{} : row.begin);
  if (key_pressed(key::kEnd))
    move(io.KeyCtrl ? editor.end() : TextPlace{row.begin.paragraph, row.last});
}

void ask_for_address(StoryEditing& editing, TextEditor& editor) {
  editing.address = editor.select_link();
  editing.address_focus = true;
}

void take_shortcuts(TextEditor& editor, StoryEditing& editing) {
  const ImGuiIO& io = ImGui::GetIO();
  const auto control = [&](int code, bool repeat = false) {
    return io.KeyCtrl && !io.KeyAlt && key_pressed(code, repeat);
  };
  if (control('A')) editor.select_all();
  if (editor.selects() && (control('C') || control('X') || control(key::kInsert))) {
    editing.copied = editor.selected();
    clipboard::set(story::plain_of(editing.copied).c_str());
    if (control('X')) editor.erase(1);
  }
  if (control('V', true) || (io.KeyShift && key_pressed(key::kInsert))) {
    if (const char* pasted = clipboard::get(); pasted != nullptr)
      editor.paste(story::plain_of(editing.copied) == pasted ? editing.copied
                                                             : story::unstyled(pasted));
  }
  if (control('Z', true) && !io.KeyShift) editor.undo();
  if (control('Y', true) || (control('Z', true) && io.KeyShift)) editor.redo();
  if (control('B')) editor.toggle(&LetterStyle::strong);
  if (control('I')) editor.toggle(&LetterStyle::emphasis);
  if (control('K')) ask_for_address(editing, editor);
}

// `held` remembers between frames that the mouse went down in the field.
void take_mouse(TextEditor& editor, TextPlace pointed, bool clicked, bool& held) {
  held = clicked || (held && ImGui::IsMouseDown(ImGuiMouseButton_Left));
  if (clicked) editor.move_to(pointed, ImGui::GetIO().KeyShift);
  if (clicked && ImGui::IsMouseDoubleClicked(ImGuiMouseButton_Left)) {
    editor.select_word();
  } else if (held && ImGui::IsMouseDragging(ImGuiMouseButton_Left, 2)) {
    editor.move_to(pointed, true);
  }
}

void draw_caret(Surface& s, const TextRows& text, TextPlace caret, bool moved) {
  constexpr double kBlink = 1.2, kLit = 0.8;
  const TextRow& row = text.rows()[text.row_of(caret)];
  const scene::Box bar{row.x_of(caret.letter), row.y + 1, 1, kTextRow - 2};
  imgui::place_caret(s.at(bar.x, bar.y), bar.h * s.gui().k);
  if (moved) s.scroll_into_sight(bar);
  if (moved || std::fmod(ImGui::GetTime(), kBlink) < kLit)
    s.list().rect(bar, 0, {.fill = s.t().ink});
}

void draw_text(Surface& s, const TextRows& text, const TextEditor& editor, bool selecting) {
  const std::vector<std::string> markers = story::markers_of(editor.text());
  for (const TextRow& row : text.rows()) {
    if (!s.visible({row.edges.front(), row.y, 1, kTextRow})) continue;
    if (selecting) draw_selection(s, row, editor);
    if (row.begin.letter == 0 && !markers[row.begin.paragraph].empty()) {
      s.list().text(row.edges.front() - 7, row.y + kRowBaseline, markers[row.begin.paragraph],
                    {.size = 14, .color = s.t().ink2, .anchor = scene::Anchor::kEnd});
    }
    draw_row(s, row, editor.text()[row.begin.paragraph].letters);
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
  Surface& s = page.surface();
  StoryEditing& editing = c.story->editing;
  TextEditor& editor = c.story->typed.fields[field].editor;
  scene::Box box = page.picture(0);
  const auto wrap = [&] {
    TextRows rows(editor.text(), {box.x + kFieldSide, box.y + kFieldTop, box.w - 2 * kFieldSide, 0},
                  s.pen());
    box.h = kFieldTop +
            std::max(rows.bottom() - box.y, kFieldTop + kTextRow * static_cast<float>(least_rows));
    return rows;
  };
  TextRows text = wrap();
  const bool focus = (c.gui.focus == name && c.gui.focus_moved) ||
                     (editing.field == field && std::exchange(editing.focus, false));
  const ImVec2 low = s.at(box.x, box.y), high = s.at(box.right(), box.bottom());
  const imgui::FieldHold hold = imgui::hold_field(name.c_str(), low, high, focus);
  c.gui.order.push_back(name);
  c.gui.widgets.add(name, low, high, true);
  const auto before = std::pair(editor.caret(), editor.revision());
  if (hold.active) {
    c.gui.edited = name;
    if (hold.clicked) editing.address.reset();
    c.story->work_in(field);
    take_letters(editor);
    if (editor.revision() != before.second) text = wrap();
    take_mouse(editor, text.place_at(s.mouse()), hold.clicked, editing.dragging);
    take_moves(editor, text);
    take_shortcuts(editor, editing);
    // The Enter that has led here is not for this field.
    if (!focus && key_pressed(key::kEnter)) editor.type("\n");
    if (!focus && key_pressed(key::kEscape, false)) imgui::leave_field();
    if (editor.revision() != before.second) text = wrap();
  }
  page.picture(box.h);
  s.list().rect(box, 6,
                {.fill = s.t().sunken,
                 .stroke = hold.active ? s.t().accent : s.t().divider,
                 .width = hold.active ? 1.5F * s.t().line : 1});
  draw_text(s, text, editor, editing.field == field);
  if (hold.active)
    draw_caret(s, text, editor.caret(),
               focus || before != std::pair(editor.caret(), editor.revision()));
  if (editing.field == field && editing.address) add_address(editing, editor, page);
}

Piece style_tools(PanelContext& c, std::size_t field) {
  static constexpr float kTool = 26;
  constexpr float kTools = 6;
  return piece::picture({kTools * kTool, kTool}, [&c, field](Surface& s, const scene::Box& all) {
    TextEditor& editor = c.story->typed.fields[field].editor;
    scene::Box box{all.x - kTool, all.y, kTool, kTool};
    const auto tool = [&](const std::string& name, const std::string& sign,
                          const LetterStyle& style, bool on, const std::string& tip) {
      box.x += kTool;
      const Touch touch = s.touch("story.style:" + name, box, true);
      s.tip("story.style:" + name, touch, {tip});
      on = on && c.story->editing.field == field;
      if (on || touch.hovered) s.list().rect(box, 5, {.fill = on ? s.t().select : s.t().raised});
      const float width = s.list().width(sign, style_of_letter(style, s.t()));
      draw_styled(s, {box.x + (kTool - width) / 2, box.y + 3, width, kTextRow}, sign, style);
      if (touch.clicked) c.story->work_in(field);
      c.story->editing.focus = c.story->editing.focus || touch.clicked;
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
    letter_tool("bold", "B", &LetterStyle::strong, tr("Bold") + " [Ctrl+B]");
    letter_tool("italics", "I", &LetterStyle::emphasis, tr("Italics") + " [Ctrl+I]");
    letter_tool("code", "<>", &LetterStyle::code, tr("Code or a command"));
    if (tool("link", "url", {.link = "url"}, false, tr("Link to a page") + " [Ctrl+K]")) {
      c.story->editing.focus = false;
      ask_for_address(c.story->editing, editor);
    }
    list_tool("bullets", "•", story::ListKind::kBullets, tr("List with bullets"));
    list_tool("numbers", "1.", story::ListKind::kNumbers, tr("List with numbers"));
  });
}

}  // namespace ui::drawing
