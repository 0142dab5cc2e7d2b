// Connects a TextField with the scenario's text, and keeps the line that matters in sight.
#include <algorithm>
#include <array>
#include <cmath>
#include <utility>

#include "app/front_ends/window/features/step/editor/script_pane.h"
#include "app/front_ends/window/widgets/own_field.h"

namespace ui {
namespace {

constexpr const char* kScriptField = "script.text";
constexpr std::array kFirstLines = {"until leader", "put x 1", "until converged",
                                    "expect value n1 x = 1"};

// A low or narrow pane needs its room for the text.
float column_heads_height(const Surface& s) {
  return s.h() < 180 || s.w() < kNarrowScript ? 0 : 24;
}

ScriptColumns script_columns(const PanelContext& c, Surface& s, std::size_t lines) {
  constexpr float kLeastForTimes = 410, kUsualWidth = 476;
  const float number =
      s.list().width(std::to_string(std::max<std::size_t>(lines, 10)), script_style({}));
  const bool is_trace = c.run.shown_trace() != nullptr;
  const bool is_narrow = s.w() < kNarrowScript;
  const bool has_times = !is_narrow && (is_trace || s.w() >= kLeastForTimes);
  const float results = has_times ? 164 + std::max(0.0F, s.w() - kUsualWidth) / 2 : 116;
  return {.text = std::round(number) + (is_narrow ? 24.0F : 30.0F),
          .results = std::round(s.w() - (is_narrow  ? 8
                                         : is_trace ? 80
                                                    : results)),
          .right = s.w() - kScrollBar,
          .has_times = has_times,
          .is_trace = is_trace,
          .air = c.layout.small ? 1.5F : 3,
          .is_narrow = is_narrow};
}

// Takes over what has changed outside the field. Returns true if that has moved the caret.
bool follow_script_text(PanelContext& c, ScriptPane& pane) {
  const Scripting& scripting = c.part<Scripting>();
  const bool undone = std::exchange(pane.awaits_undo, false);
  const bool other = std::exchange(pane.text_id, scripting.text_id()) != scripting.text_id();
  if (std::exchange(pane.revision, scripting.revision()) == scripting.revision() && !other)
    return false;
  const std::uint64_t before = pane.text.revision();
  const TextRange changed = pane.text.follow(scripting.text());
  if (undone) {
    pane.text.move_to(changed.second);
    pane.typed_line = changed.second.paragraph + 1;
    pane.awaits_run = true;
  } else if (other && pane.text.revision() != before) {
    pane.text.move_to({});
    text_fields(c.gui).by_name.erase(kScriptField);
    pane.followed_line = pane.typed_line = 0;
    pane.awaits_run = false;
  }
  // A new scenario is there to be typed.
  if (other && scripting.is_scenario() && scripting.text().empty()) pane.focus = true;
  return undone;
}

characters::PlainText::Owner script_owner(PanelContext& c, ScriptPane& pane) {
  const auto change = [&c, &pane](const characters::TextChange& typed) {
    if (const std::string why = c.part<Scripting>().why_read_only(); !why.empty()) {
      c.state.notice = why;
    } else {
      c.part<Scripting>().type(typed.from, typed.to - typed.from, typed.text, typed.joins);
    }
    pane.typed_line = pane.text.caret().paragraph + 1;
    pane.awaits_run = true;
    // The text can differ from what was typed, because an edit also applies a trial.
    pane.text.follow(c.part<Scripting>().text());
    pane.completions.notice(typed, pane.text);
  };
  const auto asks = [&c, &pane](Action action) {
    return [&c, &pane, action] {
      c.out.emplace_back(action);
      pane.awaits_undo = true;
    };
  };
  return {change, asks(action::kUndo), asks(action::kRedo)};
}

void mend_line(const PanelContext& c, characters::PlainText& text, std::size_t line) {
  const script::LineError* const error =
      line == 0 ? nullptr : c.part<Scripting>().check().error_of(line);
  if (error == nullptr || error->offer.empty()) return;
  text.select({{line - 1, 0}, {line - 1, text.length(line - 1)}});
  text.type(std::string(error->mended));
  text.end_undo_step();
}

bool take_script_keys(const PanelContext& c, ScriptPane& pane) {
  if (take_line_keys(c, pane.text)) {
    pane.completions.close();
    return true;
  }
  if (pane.completions.take_keys(c, pane.text)) return true;
  if (!pane.find.is_open() || !key_pressed(key::kEscape, false)) return false;
  pane.find.close();
  return true;
}

TextLook script_look(const PanelContext& c, Surface& s, const ScriptPane& pane,
                     const ScriptColumns& columns) {
  const auto begins_clause = [&pane, &columns](TextPlace place) {
    const std::string_view line = pane.text.line(place.paragraph), rest = line.substr(place.letter);
    return !columns.is_trace && !line.starts_with('#') && !line.starts_with("say") &&
           (rest.starts_with("and ") || rest.starts_with("or ") || rest.starts_with("within "));
  };
  return {
      .width_of = plain_widths(s, pane.text, script_style({})),
      .row = kScriptRow,
      .gap = 2 * columns.air,
      .hanging = 16,
      .room_below =
          [&](std::size_t paragraph) { return line_note_height(c, pane, columns, paragraph + 1); },
      .prefers_break = begins_clause};
}

void reveal_script_line(const ScriptPane& pane, TextField& field, std::size_t line) {
  if (line == 0 || line > pane.text.paragraphs()) return;
  field.reveal({line - 1, pane.text.length(line - 1)}, 2 * kScriptRow);
  field.reveal({line - 1, 0}, kScriptRow);
}

// `note` is the height of the note below the position's line.
void follow_script_position(const Scripting& scripting, ScriptPane& pane, TextField& field,
                            float note) {
  const std::size_t line = scripting.current_line();
  const bool moved = std::exchange(pane.followed_line, line) != line;
  const bool grown =
      std::exchange(pane.followed_note, note) < note && !field.active() && !pane.find.has_keys();
  const bool typing = pane.awaits_run && (field.active() || pane.find.has_keys());
  if ((moved || grown) && !typing) reveal_script_line(pane, field, line);
  if (!scripting.busy()) pane.awaits_run = false;
  if (moved || pane.awaits_run || ImGui::IsMouseClicked(ImGuiMouseButton_Left))
    pane.framed_line = 0;
  const Scripting::Pointer pointer = scripting.pointer();
  if (std::exchange(pane.pointed, pointer.count) == pointer.count || pointer.line == 0) return;
  reveal_script_line(pane, field, pointer.line);
  pane.framed_line = pointer.line;
}

void draw_column_heads(Surface& s, const ScriptColumns& columns) {
  if (columns.is_narrow) return;
  s.list().rect({columns.results, 0, s.w() - columns.results, s.h()}, 0,
                {.fill = results_paper(s.t())});
  if (column_heads_height(s) == 0) return;
  scene::Style style{.size = 13, .color = s.t().ink3};
  if (!columns.is_trace) s.list().text(columns.results + 9, 19, tr("result"), style);
  style.anchor = scene::Anchor::kEnd;
  if (columns.has_times)
    s.list().text(columns.right, 19, columns.is_trace ? tr("tick") : tr("ends at"), style);
}

void draw_empty_script_hint(Surface& s, const scene::Box& room, bool is_trace) {
  Column hint(s, {room.x, room.y + 2 * kScriptRow}, room.w - 8);
  if (is_trace)
    return hint.text(tr("This trace reports no faults and no requests."), hint.type().faint);
  hint.text(tr("Type one command on each line, for example:"), hint.type().faint);
  hint.gap(Gap::kSmall);
  for (const char* line : kFirstLines) hint.text(line, script_style(s.t().ink3));
}

// A dialog that was cancelled gives the keyboard back, in the frame after its Esc.
void end_lending_keys(ScriptPane& pane) {
  const ScriptPane::Lender lender = std::exchange(pane.lender, ScriptPane::Lender::kNone);
  if (!key_pressed(key::kEscape, false)) return;
  if (lender == ScriptPane::Lender::kEditor) pane.focus = true;
  if (lender == ScriptPane::Lender::kFindBar) pane.find.take_keys_back();
}

}  // namespace

void draw_script_editor(PanelContext& c, ScriptPane& pane, scene::Box box) {
  const bool undone = follow_script_text(c, pane);
  pane.text.owner = script_owner(c, pane);
  const std::uint64_t revision = pane.text.revision();
  const FindBar::Done found = pane.find.draw(c, pane.text, box);
  if (pane.text.revision() != revision) pane.completions.close();
  pane.focus = pane.focus || found.left;
  Pane s(c.gui, "###script", box, script_paper(*c.gui.theme));
  const bool has_keys = editor_has_keys(c.gui);
  if ((has_keys || pane.find.has_keys()) && c.state.dialog.open != Dialog::kNone &&
      c.state.dialog.fresh) {
    imgui::leave_field();
    pane.lender = has_keys ? ScriptPane::Lender::kEditor : ScriptPane::Lender::kFindBar;
  }
  // An error that appears moves the lines below it, which must not happen during a click.
  const bool left_line = !has_keys || pane.text.caret().paragraph + 1 != pane.typed_line;
  if ((left_line && !ImGui::IsMouseDown(ImGuiMouseButton_Left)) ||
      pane.pointed != c.part<Scripting>().pointer().count)
    pane.typed_line = 0;

  mend_line(c, pane.text, std::exchange(pane.mends, 0));
  if (has_keys) pane.completions.keep_words_apart(pane.text);
  const ScriptColumns columns = script_columns(c, s, pane.text.paragraphs());
  const scene::Box area{0, column_heads_height(s), s.w(), s.h() - column_heads_height(s)};
  const scene::Box room{
      columns.text, area.y + columns.air + (columns.is_narrow ? 6.0F : 0.0F),
      columns.results - columns.text - 2,
      std::max(1.0F, area.h - 2 * columns.air - (columns.is_narrow ? 6.0F : 0.0F))};
  if (!columns.is_trace) draw_text_menu(c, s, pane, room);
  TextField field(s, kScriptField, pane.text, script_look(c, s, pane, columns), room);
  const bool on_list = pane.completions.take_mouse(s, pane.text);
  const bool on_note = scene::overlaps_any({s.mouse().x, s.mouse().y, 1, 1}, pane.notes);
  if (!columns.is_trace)
    field.take_input({.box = {room.x - 6, 0, room.w + 8, s.h()},
                      .focus = std::exchange(pane.focus, false) ||
                               (on_list && ImGui::IsMouseClicked(ImGuiMouseButton_Left)),
                      .covered = on_list || on_note,
                      .is_editor = true,
                      .own_keys = [&] { return take_script_keys(c, pane); }});
  pane.text.owner = {};
  if (c.state.dialog.open == Dialog::kNone) end_lending_keys(pane);
  field.active() ? pane.completions.follow(c, pane.text) : pane.completions.close();
  const scene::Point window{c.layout.w, c.layout.h};
  const bool resized = std::exchange(pane.window, window) != window;
  if (resized && !field.active()) pane.followed_line = 0;
  follow_script_position(c.part<Scripting>(), pane, field,
                         line_note_height(c, pane, columns, c.part<Scripting>().current_line()));
  if (undone || (resized && field.active())) field.reveal(pane.text.caret(), kScriptRow);
  if (found.moved) field.reveal(pane.text.caret(), 2 * kScriptRow);
  field.scroll(on_list ? scene::Box{} : area);

  draw_column_heads(s, columns);
  s.flush();
  // ImGui's clip also keeps the mouse from the parts that have scrolled out.
  ImGui::PushClipRect(s.at(0, area.y), s.at(s.w(), s.h()), true);
  draw_script_lines(c, s, pane, field, columns, on_list);
  field.draw_scroll_bar(area);
  const TextField::ShownRow& top = field.shown().front();
  if (top.y < room.y || top.row->begin() != TextPlace{})
    s.list().rect({0, area.y, s.w(), 1}, 0, {.fill = s.t().divider});
  if (pane.text.text().empty()) draw_empty_script_hint(s, room, columns.is_trace);
  field.draw_caret();
  s.flush();
  ImGui::PopClipRect();
  pane.completions.draw(s, field);
  // In a browser, a finger scrolls only over a window that is higher than its place.
  s.content(s.h() + 2);
  ImGui::SetScrollY(0);
}

}  // namespace ui
