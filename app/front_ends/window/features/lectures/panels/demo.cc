// Demo mode and the window for the class. They show the class picture, or else a large ring, the
// logs, a caption and the tape (the run's timeline).
#include <algorithm>

#include "app/explaining/explain/run_words.h"
#include "app/front_ends/window/common/panels.h"
#include "app/front_ends/window/features/lectures/actions.h"
#include "app/front_ends/window/features/lectures/audience.h"
#include "app/front_ends/window/features/lectures/hall_state.h"
#include "app/front_ends/window/features/lectures/lecture.h"
#include "app/front_ends/window/features/lectures/panels/class_view.h"
#include "app/front_ends/window/features/watch/panels/watch_panels.h"
#include "app/pictures/desk_picture/leadership.h"
#include "app/pictures/scene/target.h"
#include "app/pictures/scene/term_mark.h"
#include "app/presenting/for_class/content.h"
#include "app/teaching/lesson/node_names.h"

namespace ui {
namespace {

// In a lecture, notices are for the lecturer's screen alone.
bool hides_notices(const PanelContext& c) {
  return c.gui.picture || c.state.shown.has(Show::kNotes) || c.part<Lecture>().now() != nullptr;
}

// Draws the title of the last bookmark at the left, and the leader at the right.
void draw_head(PanelContext& c) {
  const scene::Theme& t = *c.gui.theme;
  const DemoState& demo = c.state.own<DemoState>();
  const float wide = std::max(80.0f, c.layout.w / 2 - 150);
  if (!demo.title.empty()) {
    Pane s(c.gui, "###demo_title", {0, 0, wide, c.layout.header.h}, {});
    s.list().text_within(24, 28, demo.title, wide - 24,
                         {.size = 16, .color = t.ink, .weight = 600});
    float x = 24;
    constexpr std::size_t kMostDashes = 12;
    if (demo.of <= kMostDashes) {
      for (std::size_t i = 0; i < demo.of; ++i) {
        const scene::Box dash{x, 39, 16, 5};
        s.list().rect(dash, 2.5f,
                      i < demo.place ? scene::Paint{.fill = t.accent}
                                     : scene::Paint{.stroke = t.control, .width = 1.2f});
        x += 21;
      }
    } else {
      s.list().text(x, 47, tr("{1} of {2}", demo.place, demo.of), {.size = 13, .color = t.ink2});
    }
  }
  Pane s(c.gui, "###demo_state", {c.layout.w - wide, 0, wide, c.layout.header.h}, {});
  float x = wide - 24;
  const raft::Term highest = c.view.term;
  const std::string term = std::to_string(highest.value);
  const scene::Style figure{
      .size = 18, .color = t.on_term(highest), .face = scene::Face::kMono, .weight = 700};
  const float w = s.list().width(term, figure) + 18;
  s.list().rect({x - w, 10, w, 26}, 5,
                highest.value == 0 ? scene::Paint{.stroke = t.control, .width = 1.6f}
                                   : s.pen().filled(t.term(highest)));
  scene::hatch_term(s.pen(), {x - w, 10, w, 26}, highest, scene::TermGround::kFilled);
  s.list().text(x - w + 9, 29.5f, term, figure);
  x -= w + 8;
  s.list().text(x, 29, scene::words_before_term(c.view).text(),
                {.size = 16, .color = t.ink, .weight = 600, .anchor = scene::Anchor::kEnd});
}

void draw_tape(PanelContext& c) {
  const scene::Theme& t = *c.gui.theme;
  Pane s(c.gui, "###demo_tape", c.layout.time, t.canvas);
  scene::TapeInput input = c.readings.tape.input;
  input.kept.clear();
  input.form = scene::TapeForm::kFull;
  input.name = tr(c.state.playing ? "playing" : "stopped");
  input.box = {24, 4, s.w() - 48, 60};
  scene::build_tape(input, t, s.list());
  const scene::TapeScale scale = scene::tape_scale(input);
  const Touch touch =
      s.touch("demo.tape", {scale.x0 - 6, 8, scale.x1 - scale.x0 + 12, 44}, true, false);
  if (touch.held) {
    const sim::Instant wanted = std::min(scale.instant_at(s.mouse().x), input.tip);
    if (wanted != input.now) c.out.emplace_back(GoToInstant{wanted});
  }
  if (c.state.notice.empty() || hides_notices(c)) return;
  // Draw over the tape's numbers, because there is no room below them.
  const scene::Style style{.size = 13, .color = t.ink2};
  const float room = s.w() - 48;
  const float w = std::min(room, s.list().width(c.state.notice, style));
  s.list().rect({18, 45, w + 12, 23}, 4, {.fill = t.canvas});
  s.list().text_within(24, 62, c.state.notice, room, style);
}

// Names the property that broke first, even if the lesson expected that.
void draw_alarm(PanelContext& c) {
  if (!c.stage.alarm()) return;
  Pane s(c.gui, "###demo_alarm", c.layout.alarm, c.gui.theme->danger, true);
  Column column(s, length(Gap::kMedium), Gap::kSmall);
  column.text(presenting::violation_title(*c.stage.alarm()).text(),
              colored(column.type().subtitle, s.t().on_status));
  column.text(c.stage.alarm()->text.capitalised().text(),
              colored(column.type().body, s.t().on_status));
  column.scroll_if_needed();
}

// Draws the button that ends full screen, and the switch to the other picture. The class sees them
// only while the mouse is near them, or at the top edge. Returns true if they are shown.
bool draw_demo_buttons(PanelContext& c) {
  constexpr float kHigh = 36, kEdge = 8, kAround = 4;
  const scene::Point mouse{ImGui::GetIO().MousePos.x / c.gui.k,
                           ImGui::GetIO().MousePos.y / c.gui.k};
  const bool switches = c.why_off(action::kDemoParts).empty();
  const float end_width = 170, switch_width = switches ? 176 : 0, wide = end_width + switch_width;
  // Hidden buttons appear only at the top edge or in the right corner, so that a tap in the middle
  // of a phone does not press one unseen. Once shown, they stay while the mouse is near them.
  bool& shown = c.state.own<DemoState>().buttons;
  const float beside = c.layout.w - wide - kHigh;
  const float corner = shown ? beside : std::max(beside, 0.7F * c.layout.w);
  const float reach = mouse.x > corner ? 2 * kHigh : kEdge;
  shown = mouse.y >= 0 && mouse.y < reach && mouse.x <= c.layout.w;
  if (!shown) return false;
  Pane s(c.gui, "###demo_buttons", {c.layout.w - wide, 0, wide, kHigh}, c.gui.theme->panel, false,
         true);
  const std::string other =
      c.state.own<DemoState>().parts ? tr("The class picture") : tr("Ring, logs and tape");
  if (switches &&
      button(s, "demo.parts", scene::Box{0, 0, switch_width + kAround, kHigh}.inset(kAround),
             {.label = other}))
    c.out.emplace_back(action::kDemoParts);
  if (button(s, "demo.end", scene::Box{switch_width, 0, end_width, kHigh}.inset(kAround),
             {.label = tr("End full screen"), .key = key_of(info(action::kDemo))}))
    c.out.emplace_back(action::kDemo);
  return true;
}

void draw_demo_notice(PanelContext& c) {
  const auto& hall = c.state.own<HallState>();
  std::string notice = c.layout.class_picture ? c.state.notice : "";
  if (hides_notices(c)) notice = hall.hint > 0 ? hall.reply : "";
  if (notice.empty()) return;
  const float wide =
      std::min(c.layout.w, c.gui.fonts->width(notice, 13, scene::Face::kSans, 400) + 24);
  // At the right, a notice would cover a room's code or the tab of a mistake.
  Pane s(c.gui, "###demo_corner", {0, 0, wide, 22}, c.gui.theme->panel, false, true);
  s.list().text_within(12, 16, notice, wide - 20, {.size = 13, .color = s.t().ink2});
}

// Draws the console below the picture. The second window shows what is typed in the first, but no
// errors.
void draw_typed(PanelContext& c) {
  const scene::Theme& t = *c.gui.theme;
  Pane s(c.gui, "###demo_console", c.layout.console, t.canvas, false, true);
  const scene::Box line{6, s.h() - 38, s.w() - 12, 32};
  if (!c.gui.picture) return draw_console(c, s, line);
  const ConsoleState& console = c.state.console;
  const scene::Box field = scene::Box{0, 0, s.w(), s.h()}.inset(6);
  s.list().rect(field, 6, {.fill = t.sunken, .stroke = t.control, .width = 1.2f * t.line});
  std::string text = console.error.empty() ? console.echo : "";
  if (const presenting::Lecture* lecture = c.part<Lecture>().now())
    text = lesson::with_names(text, lecture->names());
  if (!console.text.empty()) text = console.text;
  s.list().text_within(field.x + 12, s.h() / 2 + 7, "> " + text, field.w - 24,
                       with_face({.size = 20, .color = t.ink, .face = scene::Face::kMono}, text));
}

}  // namespace

void draw_caption(PanelContext& c) {
  const scene::Theme& t = *c.gui.theme;
  Pane s(c.gui, "###demo_caption", c.layout.caption, t.canvas);
  const scene::Told& told = c.state.told;
  const bool said = !c.state.own<DemoState>().note.empty();
  std::string first = said ? c.state.own<DemoState>().note : told.what.text();
  std::string second = said ? told.what.text() : told.why.text();
  if (said && !told.why.empty()) second += "; " + told.why.text();
  if (!c.state.shown.has(Show::kDemo) && !c.gui.picture) {
    first = c.state.headliner.first_line();
    second.clear();
    for (const std::string& sentence : c.state.headliner.sentences()) second += sentence + " ";
  }
  if (first.empty()) return;
  // When the caption is beside the picture, its box is tall enough for more lines and larger text.
  const bool high = s.h() > 200;
  const std::size_t most = high ? 6 : 2;
  const float room = s.w() - 48;
  const scene::Style big{.size = high ? 24.0f : 20.0f, .color = t.ink, .weight = 600};
  const scene::Style small{.size = high ? 18.0f : 15.0f, .color = t.ink2};
  const float lead = big.size + 6, lead2 = small.size + 5;
  std::vector<std::string> lines = wrapped(s.list().measure(), first, room, big);
  std::vector<std::string> more = wrapped(s.list().measure(), second, room, small);
  const std::size_t fit = high ? most : lines.size() > 1 ? 1 : 2;
  if (lines.size() > most) lines.resize(most);
  if (more.size() > fit) {
    // Cut a long reason where the room ends.
    more.resize(fit);
    more.back() += " …";
  }
  const float text =
      lead * static_cast<float>(lines.size()) + lead2 * static_cast<float>(more.size());
  const float h = high ? std::min(s.h() - 2, text + 44) : s.h() - 2;
  s.list().rect({1, 1, s.w() - 2, h}, 8,
                {.fill = t.raised, .stroke = t.control, .width = 1.2f * t.line});
  s.list().rect({1, 1, 6, h}, 3, {.fill = t.accent});
  float y = !high && more.empty() && lines.size() < 2 ? s.h() / 2 + 7 : big.size + 12;
  for (const std::string& line : lines) {
    s.list().text_within(24, y, line, room, big);
    y += lead;
  }
  for (const std::string& line : more) {
    s.list().text_within(24, y + 2, line, room, small);
    y += lead2;
  }
}

void draw_demo(PanelContext& c) {
  if (c.state.own<HallState>().black) {
    const Pane s(c.gui, "###demo_black", {0, 0, c.layout.w, c.layout.h}, {0, 0, 0, 255});
    return;
  }
  if (c.layout.class_picture) {
    const bool dark = c.state.own<DemoState>().dark && !c.gui.picture;
    draw_class_view(c, c.layout.stage, dark ? scene::dark_theme() : scene::projector_theme());
  } else {
    draw_stage(c);
    if (c.layout.has_logs) draw_logs(c, c.layout.logs);
    if (c.layout.alarm.h > 0) draw_alarm(c);
    draw_head(c);
    draw_caption(c);
    draw_tape(c);
  }
  if (c.layout.console.w > 0) draw_typed(c);
  if (!c.gui.picture && !draw_demo_buttons(c)) draw_demo_notice(c);
}

}  // namespace ui
