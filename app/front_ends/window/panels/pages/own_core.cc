// The page "Your program": where it first does something else than Raft's rules, and what it
// printed, each text under the event that it came of.
#include <algorithm>

#include "app/front_ends/window/actions/own_cores.h"
#include "app/front_ends/window/panels/pages/pane.h"
#include "app/pictures/explain/moments.h"
#include "app/pictures/explain/printed_log.h"
#include "app/pictures/scene/ring.h"
#include "app/simulation/session/session.h"
#include "app/support/words/difference.h"
#include "app/support/words/note.h"

namespace ui {
namespace {

using scene::Anchor;
using scene::Face;
using scene::Style;

constexpr float kCoreHead = 24, kPrintedLine = 19, kCoreGap = 20;

// The reason of the reference core, and the rule.
float draw_difference(PanelContext& c, Surface& s, const session::Milestone& first, float x,
                      float y, float w) {
  const scene::Theme& t = s.t();
  const words::Narration told = words::difference_words(first.node, *first.difference);
  const Touch touch = s.touch("core.first", {x - 8, y - 17, w + 16, 26});
  s.tip("core.first", touch, {tr("Go to this event"), "", ""});
  if (touch.hovered) s.list().rect({x - 8, y - 17, w + 16, 26}, 5, {.fill = t.select});
  draw_section(s, x, y, w, tr("The first difference"),
               tr("event {1}", scene::grouped(first.at.events)));
  if (touch.clicked) c.out.emplace_back(GoToPosition{first.at});
  const Style what{.size = 14, .color = t.ink}, why{.size = 13, .color = t.ink2};
  const float room = w - 24, rule = told.rule.empty() ? 0 : s.list().width(told.rule, why) + 12;
  const auto first_lines = wrapped(s.list().measure(), told.what.capitalised().text(), room, what);
  const auto reason =
      wrapped(s.list().measure(), told.reason.capitalised().text(), room - rule, why);
  const std::size_t below = std::max<std::size_t>(reason.size(), rule > 0 ? 1 : 0);
  const float h = 20 + 20 * static_cast<float>(first_lines.size()) + 18 * static_cast<float>(below);
  y += 16;
  s.list().rect({x, y, w, h}, 8, {.fill = t.sunken});
  float line = y + 25;
  for (const std::string& text : first_lines) {
    s.list().text(x + 12, line, text, what);
    line += 20;
  }
  if (rule > 0)
    s.list().text(x + w - 12, line, told.rule,
                  {.size = 13, .color = t.ink3, .anchor = Anchor::kEnd});
  for (const std::string& text : reason) {
    s.list().text(x + 12, line, text, why);
    line += 18;
  }
  return y + h + 16;
}

// Whoever has built the program anew tries it here.
float draw_again(PanelContext& c, Surface& s, const session::Session& session, float x, float y,
                 float w) {
  const std::string event = scene::grouped(again_at(session).events);
  const std::string label = tr("Build it again and try event {1}", event);
  const bool waits = c.state.selected.kind == scene::Target::Kind::kMessage ||
                     c.state.dialog.open != Dialog::kNone || c.gui.menu_open ||
                     c.state.welcome_open || c.state.tour;
  const float bw = std::min(w, button_width(s, label, "Enter"));
  const bool pressed =
      button(s, "core.again", {x, y, bw, 30},
             {.label = label,
              .key = "Enter",
              .kind = ButtonKind::kPrimary,
              .tip = {tr("Plays the same run into your program as it is by now"),
                      tr("Build it yourself first, where it has to be built"), ""}});
  if (pressed || (!waits && enter_is_free(c.gui))) c.out.emplace_back(Action::kBuildAgain);
  return y + 30 + 30;
}

struct Lines {
  std::vector<std::string> shown;
  std::size_t left_out = 0;  // instead of the third
};

Lines lines_of(const session::Printed& printed, std::size_t letters, std::size_t room) {
  Lines out{explain::lines_within(printed.lines, letters), 0};
  if (out.shown.size() <= room) return out;
  out.left_out = out.shown.size() - room + 1;
  out.shown = {out.shown[0], out.shown[1], "", out.shown.back()};
  return out;
}

void draw_row(PanelContext& c, Surface& s, const session::Printed& printed, std::size_t letters,
              std::size_t room, const scene::Box& box, bool now) {
  const scene::Theme& t = s.t();
  const std::string name =
      "printed." + std::to_string(printed.at.events) + "." + std::to_string(printed.node.value);
  const Lines lines = lines_of(printed, letters, room);
  const float x = box.x + 8, w = box.w - 16;
  // Before the row, which it lies on.
  if (lines.left_out > 0) {
    const Touch more = s.touch(
        name + ".more", {x + 8, box.y + kCoreHead + 2 * kPrintedLine + 3, 160, kPrintedLine});
    s.list().text(x + 12, box.y + kCoreHead + 3 * kPrintedLine - 1, tr("{1} more", lines.left_out),
                  {.size = 13, .color = more.hovered ? t.ink : t.ink3, .weight = 600});
    if (more.clicked) c.state.core.unfolded.insert(printed.at.events);
  }
  const Touch touch = s.touch(name, box);
  const bool ahead = printed.at.events > c.view.position.events;
  const std::string when = sim::screen_text(printed.at.at);
  const Style at{.size = 13, .color = t.ink3, .face = Face::kMono, .anchor = Anchor::kEnd};
  s.list().text(x + w, box.y + 18, when, at);
  const std::string title = explain::occasion_words(printed).text();
  s.list().text_within(x, box.y + 18, title, w - s.list().width(when, at) - 12,
                       {.size = 14, .color = ahead ? t.ink2 : t.ink, .weight = 600});
  const float top = box.y + kCoreHead + 4;
  s.list().rect({x, top, 2.5f, kPrintedLine * static_cast<float>(lines.shown.size()) - 3}, 1,
                {.fill = t.ink3});
  const Style mono{.size = 14, .color = ahead ? t.ink2 : t.ink, .face = Face::kMono};
  for (std::size_t i = 0; i < lines.shown.size(); ++i)
    s.list().text_within(x + 12, top + 12 + kPrintedLine * static_cast<float>(i), lines.shown[i],
                         w - 12, mono);
  if (touch.hovered) {
    // Lines that were cut, too.
    const kv::Note note{.kind = kv::NoteKind::kPrinted, .why = printed.lines};
    s.tip(name, touch,
          {words::note_words(note).text(), now ? "" : tr("Click to go to this event"), ""});
  }
  if (touch.clicked) c.out.emplace_back(GoToPosition{printed.at});
}

float draw_printed(PanelContext& c, Surface& s, const std::vector<session::Printed>& printed,
                   float x, float y, float w) {
  const scene::Theme& t = s.t();
  CoreState& core = c.state.core;
  const bool one = c.state.selected.kind == scene::Target::Kind::kNode;
  const raft::NodeId node = one ? c.state.selected.node : raft::kNoNode;
  draw_section(s, x, y, w,
               one ? tr("What {1} printed", scene::node_name(node)) : tr("What they printed"),
               tr("newest first"));
  input(s, "core.find", {x, y + 14, w, 30}, core.find,
        {.hint = tr("find in what was printed"), .mono = false});
  y += 56;
  const auto letters =
      static_cast<std::size_t>((w - 20) / s.list().width("0", {.size = 14, .face = Face::kMono}));
  c.printed.update(printed, {node, core.find, core.unfolded, letters});
  const auto& rows = c.printed.rows();
  if (rows.empty()) {
    return paragraph(
        s, x, y + 16,
        core.find.empty()
            ? tr("Nothing so far. Each line that your program writes to standard error stands "
                 "here, at the event that it came of.")
            : tr("No printed line has this."),
        w, {.size = 14, .color = t.ink2}, 20);
  }
  // Where one stands: the last that does not lie ahead.
  const auto later = std::upper_bound(
      rows.begin(), rows.end(), c.view.position.events,
      [&](std::uint64_t now, const auto& row) { return now < printed[row.place].at.events; });
  const std::size_t now = static_cast<std::size_t>(later - rows.begin());  // behind it
  const std::size_t lines = rows.back().before + rows.back().lines;
  const auto top_of = [&](std::size_t i) {
    const std::size_t newer = lines - rows[i].before - rows[i].lines;
    return y + static_cast<float>(rows.size() - 1 - i) * (kCoreHead + kCoreGap) +
           kPrintedLine * static_cast<float>(newer);
  };
  for (std::size_t i = rows.size(); i-- > 0;) {
    const scene::Box box{x - 8, top_of(i), w + 16,
                         kCoreHead + kPrintedLine * static_cast<float>(rows[i].lines) + 10};
    if (!s.visible(box)) continue;
    const bool here = i + 1 == now;
    if (here) s.list().rect(box, 8, {.fill = t.select, .stroke = t.accent, .width = 1.4f * t.line});
    draw_row(c, s, printed[rows[i].place], letters, rows[i].lines, box, here);
  }
  // Whoever goes to another moment sees what was printed there.
  if (now > 0 && core.shown != c.view.position.events && !c.state.playing) {
    const scene::Box box{x, top_of(now - 1), w, 60};
    if (!s.visible({x, box.y + 40, w, 1})) ImGui::SetScrollY((box.y - 80) * c.gui.k);
  }
  core.shown = c.view.position.events;
  return top_of(0) + kCoreHead + kPrintedLine * static_cast<float>(rows.front().lines) + kCoreGap;
}

}  // namespace

void draw_program(PanelContext& c, const scene::Box& box) {
  Pane s(c.gui, "###program", box, c.gui.theme->panel, true);
  const session::Session* session = c.run.session();
  if (session == nullptr || c.view.config.program == nullptr) return;
  const float x = pane_margin(c.layout), w = s.w() - 2 * x;
  float y = 28;
  if (const session::Milestone* first = explain::first_difference(session->milestones()))
    y = draw_difference(c, s, *first, x, y, w);
  y = draw_again(c, s, *session, x, y - 4, w);
  s.content(draw_printed(c, s, session->printed(), x, y, w) + 8);
}

}  // namespace ui
