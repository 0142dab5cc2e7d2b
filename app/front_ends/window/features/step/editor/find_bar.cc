#include "app/front_ends/window/features/step/editor/find_bar.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "app/front_ends/window/features/step/editor/script_pane.h"
#include "app/front_ends/window/features/watch/panels/bar.h"
#include "app/simulation/teller/labels.h"

namespace ui {
namespace {

constexpr float kFindRow = 26, kFindGap = 6, kFindSide = 10, kFindButtons = 176;

// Draws the frame of a square button, whose sign the caller draws. Returns true on a click.
bool find_button(Surface& s, const char* name, scene::Point centre, const Tip& tip) {
  return button(s, name, {centre.x - kFindRow / 2, centre.y - kFindRow / 2, kFindRow, kFindRow},
                {.kind = ButtonKind::kQuiet, .tip = tip});
}

}  // namespace

void FindBar::open(const characters::PlainText& text, bool to_replace) {
  // A selected match may differ from the search text by its capitals.
  search_.follow(text, sought_.text());
  if (text.selects() && text.caret().paragraph == text.anchor().paragraph &&
      !search_.selected(text))
    sought_.follow(text.selected_words());
  sought_.select_all();
  replacement_.select_all();
  open_ = true;
  focus_ = to_replace && !sought_.text().empty() ? Field::kReplace : Field::kFind;
}

void FindBar::close() { open_ = false; }

bool FindBar::has_keys() const {
  return open_ && (focus_ || active_in_ + 1 >= ImGui::GetFrameCount());
}

void FindBar::go_on(characters::PlainText& text, int by) {
  search_.follow(text, sought_.text());
  search_.select_from(text, by < 0 ? text.selection().first : text.selection().second, by);
  done_.moved = true;
}

// The first press only selects a match, so that the user sees what the next one replaces.
void FindBar::replace_one(characters::PlainText& text) {
  if (search_.selected(text)) {
    text.end_undo_step();
    text.type(replacement_.text());
    text.end_undo_step();
    used_ = replacement_.revision();
  }
  go_on(text, 1);
}

void FindBar::replace_all(PanelContext& c, characters::PlainText& text) {
  const std::size_t count = search_.matches().size();
  c.state.notice = search_.replace_all(text, replacement_.text(), session::kMaxFileBytes)
                       ? tr("Matches replaced: {1}", words::grouped(count))
                       : tr("Nothing was replaced, because the scenario would become too long");
  done_.left = true;
}

void FindBar::draw_field(Surface& s, Field which, const scene::Box& box,
                         const std::function<bool()>& own_keys) {
  const bool finds = which == Field::kFind;
  characters::PlainText& words = finds ? sought_ : replacement_;
  const scene::Style style = script_style(s.t().ink);
  const scene::Box room{box.x + 8, box.y + (box.h - kScriptRow) / 2, box.w - 16, kScriptRow};
  TextField field(s, finds ? "find.text" : "find.with", words,
                  {.width_of = plain_widths(s, words, style), .row = kScriptRow}, room);
  field.take_input({.box = box,
                    .focus = focus_ == which,
                    .own_keys = [&] { return own_keys() || key_pressed(key::kEnter); },
                    .paste =
                        [&words](std::string_view pasted) {
                          words.type(pasted.substr(0, pasted.find_first_of("\r\n")));
                        }});
  // An input method, or a very quick hand, can bring a line end among the letters.
  if (words.paragraphs() > 1) words.follow(std::string(words.line(0)));
  if (field.active()) {
    active_in_ = ImGui::GetFrameCount();
    active_ = which;
  }
  field.scroll({});
  draw_field_frame(s, box, field.active());
  s.list().push_clip({box.x, room.y, box.w, room.h});
  if (field.active()) field.draw_selection();
  if (words.text().empty()) {
    s.list().text(room.x + 2, room.y + kScriptBaseline, finds ? tr("Find") : tr("Replace with"),
                  {.size = 13, .color = s.t().ink3});
  }
  for (const auto& [row, y] : field.shown())
    draw_plain_letters(s, *row, y + kScriptBaseline, words.text(), 0, words.text().size(), style);
  field.draw_caret();
  s.list().pop_clip();
}

std::string FindBar::count_words(const characters::PlainText& text) const {
  if (sought_.text().empty()) return "";
  if (search_.matches().empty()) return tr("no match");
  const std::string all = words::grouped(search_.matches().size());
  const std::optional<std::size_t> index = search_.selected(text);
  return index ? tr("{1} of {2}", words::grouped(*index + 1), all) : tr("{1} found", all);
}

void FindBar::draw_finding(Surface& s, characters::PlainText& text, const scene::Box& row) {
  const std::uint64_t before = sought_.revision();
  draw_field(s, Field::kFind, {row.x, row.y, row.w - kFindButtons, row.h}, [&] {
    if (key_pressed(key::kEnter)) go_on(text, ImGui::GetIO().KeyShift ? -1 : 1);
    return false;
  });
  search_.follow(text, sought_.text());
  if (sought_.revision() != before) {
    text.move_to(text.selection().first);
    go_on(text, 1);
  }
  scene::Point at{row.right() - kFindRow * 2.5F, row.y + row.h / 2};
  const float left = row.right() - kFindButtons + kFindGap;
  s.list().text_within(left, at.y + 4.5F, count_words(text), at.x - kFindRow / 2 - left,
                       {.size = 12, .color = search_.matches().empty() ? s.t().warn : s.t().ink2});
  for (const int by : {-1, 1}) {
    if (find_button(
            s, by < 0 ? "find.previous" : "find.next", at,
            {by < 0 ? tr("Previous match") + " [Shift+Enter]" : tr("Next match") + " [Enter]"})) {
      go_on(text, by);
      focus_ = Field::kFind;
    }
    draw_bar_arrow(s, at, by < 0 ? BarArrow::kUp : BarArrow::kDown);
    at.x += kFindRow;
  }
  if (find_button(s, "find.close", at, {tr("Close") + " [Esc]"})) {
    close();
    done_.left = true;
  }
  scene::draw_icon(s.pen(), scene::Icon::kCross, at.x, at.y, s.t().ink2, 0.82F);
}

void FindBar::draw_replacing(PanelContext& c, Surface& s, characters::PlainText& text,
                             const scene::Box& row) {
  draw_field(s, Field::kReplace, {row.x, row.y, row.w - kFindButtons, row.h}, [&] {
    if (key_pressed(key::kEnter)) replace_one(text);
    if (used_ != replacement_.revision() || !control_key_pressed('Z', true)) return false;
    ImGui::GetIO().KeyShift ? text.redo() : text.undo();
    return true;
  });
  const ButtonOptions all{.label = tr("Replace all")};
  scene::Point end{row.right(), row.y + row.h / 2};
  const bool replaces_all = script_button(s, "find.replace_all", end, all);
  end.x -= script_button_width(s.gui(), all) + kFindGap;
  if (script_button(s, "find.replace", end, {.label = tr("Replace")})) {
    replace_one(text);
    focus_ = Field::kReplace;
  }
  if (replaces_all) replace_all(c, text);
}

FindBar::Done FindBar::draw(PanelContext& c, characters::PlainText& text, scene::Box& rest) {
  if (!open_) return {};
  const bool replaces = c.part<Scripting>().why_read_only().empty();
  if (!replaces && focus_) focus_ = Field::kFind;
  Pane s(c.gui, "###script_find",
         cut_top(rest, (kFindRow + kFindGap) * (replaces ? 2.0F : 1.0F) + kFindGap),
         c.gui.theme->panel);
  s.list().rect({0, s.h() - 1, s.w(), 1}, 0, {.fill = s.t().divider});
  const std::optional<Field> focused = focus_;
  if (key_pressed(key::kF3) && c.state.dialog.open == Dialog::kNone)
    go_on(text, ImGui::GetIO().KeyShift ? -1 : 1);
  scene::Box row{kFindSide, kFindGap, s.w() - 2 * kFindSide, kFindRow};
  draw_finding(s, text, row);
  row.y += kFindRow + kFindGap;
  if (replaces) draw_replacing(c, s, text, row);
  if (focus_ == focused) focus_.reset();
  // Tab leads from one field to the other, and only then to the buttons.
  std::vector<std::string>& order = c.gui.order;
  const auto first = std::find(order.begin(), order.end(), "find.text");
  const auto second = std::find(first, order.end(), "find.with");
  if (second != order.end()) std::rotate(first + 1, second, second + 1);
  return std::exchange(done_, {});
}

void FindBar::draw_matches(Surface& s, const characters::PlainText& text, const TextField& field) {
  if (!open_) return;
  search_.follow(text, sought_.text());
  for (const auto& [row, y] : field.shown()) {
    for (const TextRange& match : search_.matches_in(row->paragraph)) {
      const TextPlace from = std::max(match.first, row->begin());
      const TextPlace to = std::min(match.second, row->end());
      if (to <= from) continue;
      const float left = row->x_of(from.letter);
      s.list().rect({left, y, row->x_of(to.letter) - left, kScriptRow}, 2,
                    {.fill = s.t().warn.faded(0.25F),
                     .stroke = match == text.selection() ? s.t().warn : scene::Color{},
                     .width = 1.5F});
    }
  }
}

}  // namespace ui
