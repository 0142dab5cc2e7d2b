#include <algorithm>
#include <utility>

#include "app/explaining/script/completion.h"
#include "app/front_ends/window/common/panels.h"
#include "app/front_ends/window/features/watch/asking.h"
#include "app/front_ends/window/features/watch/panels/watch_panels.h"
#include "app/front_ends/window/widgets/imgui_back_end.h"
#include "app/front_ends/window/widgets/stand_ins.h"

namespace ui {
namespace {

// Tab takes the offered line while the refused one is in the field. After an edit it completes.
bool tab_takes_offer(const ConsoleState& console) {
  return !console.offer.empty() && !console.history.empty() &&
         console.text == console.history.back();
}

// Completion must not give away the values that a lesson hides.
script::Completion complete_in_console(const PanelContext& c, std::string_view text) {
  const bool open = c.run.session() != nullptr && !c.run.covers().any();
  return script::complete(text, {c.state.console.nodes, open ? &c.view : nullptr});
}

// The text field's callback. Up and Down recall earlier lines, and Tab completes a word.
int edit(ImGuiInputTextCallbackData* data) {
  const PanelContext& c = *static_cast<PanelContext*>(data->UserData);
  ConsoleState& console = c.state.console;
  if (data->EventFlag == ImGuiInputTextFlags_CallbackAlways) {
    if (console.caret_to) {
      const std::string before = for_field(console.text.substr(0, *console.caret_to)).text;
      data->CursorPos = std::min(static_cast<int>(before.size()), data->BufTextLen);
      data->SelectionStart = data->SelectionEnd = data->CursorPos;
      console.caret_to.reset();
    }
    if (console.put) {
      replace_text(*data, *console.put);
      console.put.reset();
    }
    if (std::exchange(console.select_all, false)) data->SelectAll();
    console.caret = text_before_caret(*data).size();
  }
  if (data->EventFlag == ImGuiInputTextFlags_CallbackCompletion) {
    if (tab_takes_offer(console)) {
      replace_text(*data, std::exchange(console.offer, ""));
      console.error.clear();
      return 0;
    }
    const std::string before = text_before_caret(*data);
    insert_text(*data, complete_in_console(c, before).rest_of(before));
    return 0;
  }
  if (data->EventFlag != ImGuiInputTextFlags_CallbackHistory) return 0;
  const std::size_t before = console.recalled;
  if (data->EventKey == ImGuiKey_UpArrow && console.recalled > 0) --console.recalled;
  if (data->EventKey == ImGuiKey_DownArrow && console.recalled < console.history.size())
    ++console.recalled;
  if (console.recalled == before) return 0;
  replace_text(*data, console.recalled < console.history.size() ? console.history[console.recalled]
                                                                : std::string());
  return 0;
}

// Runs pasted lines in order. Stops at the first line that fails, and leaves it in the field.
bool paste_lines(PanelContext& c) {
  const ImGuiIO& io = ImGui::GetIO();
  if (!c.state.console.active || !io.KeyCtrl || !key_pressed('V', false)) return false;
  const char* const clipboard = ImGui::GetClipboardText();
  const std::string text = clipboard == nullptr ? "" : clipboard;
  const std::size_t last = text.find_last_not_of("\r\n");
  if (last == std::string::npos || text.find('\n') > last) return false;
  constexpr std::size_t kMostLines = 10000;
  RunLines run;
  for (std::size_t start = 0; start <= last && run.lines.size() < kMostLines;) {
    const std::size_t end = std::min(text.find('\n', start), text.size());
    std::string line = text.substr(start, end - start);
    if (!line.empty() && line.back() == '\r') line.pop_back();
    if (line.find_first_not_of(" \t") != std::string::npos) run.lines.push_back(std::move(line));
    start = end + 1;
  }
  c.out.emplace_back(std::move(run));
  return true;
}

// The place of a text above the console. It reaches further left if the console is short.
scene::Box box_above(const scene::Box& console, float height) {
  const float w = std::max(console.w, std::min(480.0F, console.right() - 8));
  return {console.right() - w, console.y - height - 8, w, height};
}

// Below the class picture, help and errors stay inside the console's pane, and cover nothing.
void draw_in_pane(Surface& s, const scene::Box& console, const std::string& text,
                  const std::string& last_line, scene::Color color) {
  constexpr float kLead = 20;
  const scene::Style style{.size = 15, .color = color};
  const float room = console.w - 24;
  const std::size_t most = std::max<std::size_t>(2, static_cast<std::size_t>(console.y / kLead)) -
                           (last_line.empty() ? 0 : 1);
  std::vector<std::string> lines = wrapped(s.list().measure(), text, room, style);
  if (lines.size() > most) {
    lines.resize(most);
    lines.back() += " …";
  }
  if (!last_line.empty()) lines.push_back(last_line);
  float y = console.y - 8 - kLead * static_cast<float>(lines.size());
  for (const std::string& line : lines) {
    y += kLead;
    s.list().text_within(console.x + 12, y, line, room, style);
  }
}

// Shows the command's syntax above the line.
void draw_help(PanelContext& c, Surface& s, const scene::Box& box) {
  const ConsoleState& console = c.state.console;
  const script::Completion help =
      complete_in_console(c, console.text.substr(0, std::min(console.caret, console.text.size())));
  if (help.usage.empty() && (help.candidates.empty() || console.text.empty())) return;
  const scene::Theme& t = s.t();
  scene::DisplayList list(*c.gui.fonts);
  const scene::Pen pen{list, t};
  const scene::Style mono{.size = 13, .color = t.ink, .face = scene::Face::kMono};
  const bool words = help.candidates.size() > 1 || help.usage.empty() || help.start > 0;
  std::string all;
  for (const std::string& word : help.candidates) all += word + "   ";
  if (c.layout.class_picture)
    return draw_in_pane(s, box, std::string(help.usage),
                        words && !all.empty() ? all : tr(help.what), t.ink2);
  const float h =
      (help.usage.empty() ? 0.0f : 42.0f) + (words && !help.candidates.empty() ? 22.0f : 0.0f) + 14;
  const scene::Box pane = box_above(box, h);
  draw_floating(pen, pane, 6);
  float y = pane.y + 22;
  if (!help.usage.empty()) {
    list.text_within(pane.x + 14, y, help.usage, pane.w - 28, mono);
    list.text_within(pane.x + 14, y + 20, tr(help.what), pane.w - 28,
                     {.size = 13, .color = t.ink2});
    y += 43;
  }
  if (words) {
    scene::Style style = mono;
    style.color = t.ink2;
    const float w = keycap_width(s, "Tab");
    if (!all.empty()) {
      list.text_within(pane.x + 14, y, all, pane.w - 40 - w, style);
      list.text(
          pane.right() - 14, y, "Tab",
          {.size = 13, .color = t.ink3, .face = scene::Face::kMono, .anchor = scene::Anchor::kEnd});
    }
  }
  draw(list, *ImGui::GetForegroundDrawList(), s.at(0, 0), *c.gui.fonts);
}

// Returns the text for an empty console that has the focus.
std::string console_hint(Surface& s, bool active, float room) {
  if (!active) return "";
  const std::string all = tr("put KEY VALUE, get KEY, crash n2, …   Tab completes, Esc leaves");
  if (s.list().width(all, {.size = 15, .face = scene::Face::kMono}) <= room) return all;
  return tr("put KEY VALUE");
}

// Shows an error or a notice above the input line, and below it the line that is offered instead.
void draw_above(PanelContext& c, Surface& s, const scene::Box& box, const std::string& words,
                const scene::Style& style) {
  constexpr float kLead = 18, kOffer = 26;
  constexpr std::size_t kMost = 4;
  const std::string& offer = c.state.console.offer;
  const scene::Theme& t = s.t();
  if (c.layout.class_picture)
    return draw_in_pane(s, box, words, offer.empty() ? "" : tr("Try:") + " " + offer, style.color);
  std::vector<std::string> lines = wrapped(*c.gui.fonts, words, box_above(box, 0).w - 40, style);
  if (lines.size() > kMost) {
    lines.resize(kMost);
    lines.back() += " …";
  }
  scene::DisplayList list(*c.gui.fonts);
  const scene::Box pane =
      box_above(box, kLead * static_cast<float>(lines.size()) + 16 + (offer.empty() ? 0 : kOffer));
  draw_floating({list, t}, pane, 6);
  for (std::size_t i = 0; i < lines.size(); ++i)
    list.text(pane.x + 14, pane.y + 22 + kLead * static_cast<float>(i), lines[i], style);
  if (!offer.empty()) {
    const float y = pane.bottom() - 13;
    const float x = list.text(pane.x + 14, y, tr("Try:"), {.size = 13, .color = t.ink2}) + 8;
    list.text_within(x, y, offer, pane.right() - 50 - x,
                     with_face({.size = 14, .color = t.ink, .face = scene::Face::kMono}, offer));
    list.text(
        pane.right() - 14, y, tab_takes_offer(c.state.console) ? "Tab" : "",
        {.size = 13, .color = t.ink3, .face = scene::Face::kMono, .anchor = scene::Anchor::kEnd});
  }
  draw(list, *ImGui::GetForegroundDrawList(), s.at(0, 0), *c.gui.fonts);
}

struct LastCommand {
  std::string line;
  std::uint64_t work = 0;  // tells two equal lines apart
  double since = 0;
};

// Shows the last action's command on a label above the field: for a few seconds, and whenever the
// user turns to the console.
void draw_last_command(PanelContext& c, Surface& s, const scene::Box& box) {
  constexpr double kSeconds = 5;
  constexpr float kHeight = 22, kPadding = 10;
  const std::string& line = c.state.console.echo;
  const scene::Style style =
      with_face({.size = 13, .color = s.t().ink, .face = scene::Face::kMono}, line);
  if (c.layout.class_picture) return draw_in_pane(s, box, line, "", s.t().ink2);
  LastCommand& last = c.state.own<LastCommand>();
  const std::uint64_t work = c.run.session() == nullptr ? 0 : c.run.session()->work();
  if (last.line != line || last.work != work) last = {line, work, ImGui::GetTime()};
  // The label lies over the foot of the right pane, where a notice or an answer matters more.
  const bool has_room = c.state.notice.empty() && c.part<Asking>().open() == nullptr;
  const bool wanted =
      box.contains(s.mouse()) ||
      (has_room && (c.state.console.active || ImGui::GetTime() < last.since + kSeconds));
  if (line.empty() || !wanted || c.gui.menu_open || c.state.dialog.open != Dialog::kNone) return;
  scene::DisplayList list(*c.gui.fonts);
  const float room = std::min(list.width(line, style) + 1, box_above(box, 0).w - 2 * kPadding);
  const float w = room + 2 * kPadding;
  const scene::Box label{std::min(box.x + 28 - kPadding, box.right() - w), box.y - kHeight - 2, w,
                         kHeight};
  list.rect(label, 6, {.fill = s.t().select, .stroke = s.t().divider, .width = 1});
  list.text_within(label.x + kPadding, label.y + 15.5F, line, room, style);
  draw(list, *ImGui::GetForegroundDrawList(), s.at(0, 0), *c.gui.fonts);
}

}  // namespace

void draw_console(PanelContext& c, Surface& s, const scene::Box& box) {
  ConsoleState& console = c.state.console;
  const scene::Theme& t = s.t();
  InputOptions options;
  options.focus = console.focus;
  options.hint = console_hint(s, console.active, box.w - 44);
  const bool wrong = !console.error.empty();
  console.nodes = c.view.nodes.size();
  if (paste_lines(c)) console.put = console.text;
  bool active = false;
  options.active = &active;
  const scene::Box field{box.x + 16, box.y, box.w - 16, box.h};
  s.list().rect(box, 6, {.fill = t.sunken, .stroke = t.divider, .width = 1});
  options.callback = edit;
  options.user = &c;
  options.flags = ImGuiInputTextFlags_CallbackHistory | ImGuiInputTextFlags_CallbackAlways |
                  ImGuiInputTextFlags_CallbackCompletion;
  if (console.text.empty() && c.state.shown.has(Show::kStep))
    options.flags |= ImGuiInputTextFlags_NoUndoRedo;
  const bool entered = input(s, "console", field, console.text, options);
  if (!wrong) console.offer.clear();
  // The key / opens the console, and people also press it when the console is open already.
  if (entered) console.text.erase(0, console.text.find_first_not_of('/'));
  if (entered) c.out.emplace_back(RunLines{{console.text}});
  // Keep the focus for the next line, except before a class, where the keys belong to the lecture.
  console.focus = entered && !c.state.shown.has(Show::kDemo) && !c.layout.notes;
  if (options.focus) console.awaited = true;
  if (active) console.awaited = false;
  console.active = active;
  s.list().rect({box.x + 12, box.y + 1, 12, box.h - 2}, 0, {.fill = t.sunken});
  if (active) {
    s.list().rect(box, 6, {.stroke = t.accent, .width = 1.5f * t.line});
  } else {
    s.list().rect(box, 6, {.stroke = wrong ? t.danger : t.divider, .width = 1});
  }
  s.list().text(box.x + 10, box.y + 20, ">",
                {.size = 14, .color = t.ink3, .face = scene::Face::kMono});
  if (active && !wrong) draw_help(c, s, box);
  if (console.text.empty() && options.hint.empty())
    s.list().text_within(box.x + 28, box.y + 20, tr("Type a command"), box.w - 36,
                         {.size = 13, .color = t.ink3});
  // The screens for a class have no other place for an error or a long notice.
  const bool for_class = c.layout.notes || c.state.shown.has(Show::kDemo);
  if (wrong && (for_class || console.is_typed_in())) {
    draw_above(c, s, box, console.error, {.size = 13, .color = t.danger});
  } else if (for_class && console.text.empty() && !c.state.notice.empty()) {
    draw_above(c, s, box, c.state.notice, {.size = 13, .color = t.ink2});
  } else if (!wrong && console.text.empty()) {
    draw_last_command(c, s, box);
  }
}

}  // namespace ui
