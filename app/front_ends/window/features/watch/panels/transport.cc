#include <algorithm>
#include <array>
#include <cmath>
#include <iterator>
#include <string>
#include <vector>

#include "app/explaining/explain/moments.h"
#include "app/explaining/explain/run_words.h"
#include "app/front_ends/window/features/watch/actions.h"
#include "app/front_ends/window/features/watch/additions.h"
#include "app/front_ends/window/features/watch/panels/bar.h"
#include "app/front_ends/window/features/watch/panels/watch_panels.h"
#include "app/front_ends/window/features/watch/requests.h"
#include "app/pictures/desk_picture/tape.h"
#include "app/simulation/session/session.h"
#include "app/simulation/teller/labels.h"

namespace ui {
namespace {

// A slider for the current line of a trace.
void draw_lines(PanelContext& c, Surface& s, const ShownRun::Lines& place, const scene::Box& box) {
  const scene::Theme& t = s.t();
  const std::string of = tr("of {1} events", words::grouped(place.all));
  const scene::Style style{.size = 13, .color = t.ink2};
  const float w = std::min(420.0f, box.w - s.list().width(of, style) - 40);
  float end = box.x;
  if (w > 60) {
    draw_line_slider(c, s, place, {box.x + 8, box.y, w, box.h});
    end += w + 26;
  }
  s.list().text(end, box.y + 20, of, style);
}

// Warns at the bottom if the run boots from logs that cannot occur. A lesson may ask just that.
void draw_impossible_start(PanelContext& c, Surface& s, float pad) {
  if (c.run.session() == nullptr || c.state.impossible_start.empty() || c.run.covers().any())
    return;
  const std::string words = c.state.impossible_start.text();
  const bool shared = session::rules_of(*c.run.session()) != sim::kModelVersion;
  const scene::Box box{pad, s.h() - 20, (s.w() - 2 * pad) / (shared ? 2.0F : 1.0F), 19};
  s.list().text_within(box.x, s.h() - 6, words, box.w, {.size = 13, .color = s.t().danger});
  s.tip("start", s.touch("start", box, true, false), {words});
}

// Shows a note at the bottom if the run uses an older version of the simulation's rules.
void draw_rules(PanelContext& c, Surface& s, float pad) {
  if (c.run.session() == nullptr) return;
  const std::uint64_t rules = session::rules_of(*c.run.session());
  if (rules == sim::kModelVersion) return;
  const std::string words = tr("played by the rules of model {1}", rules);
  const scene::Style style{.size = 13, .color = s.t().ink2, .anchor = scene::Anchor::kEnd};
  const float w = s.list().width(words, style), right = s.w() - pad;
  const float y = s.h() - 6;
  s.list().text(right, y, words, style);
  s.tip("rules", s.touch("rules", {right - w - 4, y - 14, w + 8, 19}, true, false),
        {tr("This run was made for an earlier version, so it keeps that version's rules"),
         tr("A new run is played by today's rules, those of model {1}.", sim::kModelVersion), ""});
}

// The buttons for play, one tick, and one decision back or forward. Lessons and puzzles move by
// events instead. Returns their right edge.
float draw_steps(PanelContext& c, Surface& s, float x, float cy) {
  constexpr float kArrow = 23;
  const scene::Box play = draw_play(c, s, x, cy);
  const scene::Box tick{play.right() + 6, play.y, std::round(bar_label_width(s, tr("Tick"))) + 26,
                        30};
  draw_bar_frame(s, tick);
  if (bar_part(s, "tick", tick, {.label = tr("Tick"), .tip = bar_tip(action::kOneTick)}))
    c.out.emplace_back(action::kOneTick);

  const bool by_event = !c.why_off(action::kPreviousDecision).empty();
  const Action backward = by_event ? action::kEventBack : action::kPreviousDecision;
  const Action forward = by_event ? action::kOneEvent : action::kNextDecision;
  const std::string name = by_event ? "event" : "decision";
  const std::string label = tr(by_event ? "Event" : "Decision");
  const scene::Box back{tick.right() + 6, play.y, kArrow, 30};
  const scene::Box ahead{back.right(), play.y, std::round(bar_label_width(s, label)) + kArrow + 6,
                         30};
  draw_bar_frame(s, {back.x, back.y, back.w + ahead.w, back.h});
  if (bar_part(s, name + "_back", back, {.tip = bar_tip(backward)})) c.out.emplace_back(backward);
  Tip tip = bar_tip(forward);
  tip.rule = event_words(c);
  if (bar_part(s, name, ahead, {.tip = tip})) c.out.emplace_back(forward);
  s.list().text(ahead.x + 3, cy + 5, label, {.size = 14, .color = s.t().ink});
  draw_bar_arrow(s, {back.x + 13, cy}, BarArrow::kLeft);
  draw_bar_arrow(s, {ahead.right() - 13, cy}, BarArrow::kRight);
  return ahead.right();
}

std::string speed_words(int speed) {
  const double ticks = kSpeeds[static_cast<std::size_t>(speed)].factor * kTicksPerSecond;
  if (ticks < 1.5) return tr("{1} s per tick", std::to_string(std::lround(1 / ticks)));
  return tr("{1} ticks/s", words::grouped(static_cast<std::uint64_t>(std::lround(ticks))));
}

// Lists five speeds and the chosen one. The last row leads to all speeds.
void draw_speed_menu(PanelContext& c, const char* id, ImVec2 at) {
  constexpr std::array kUsualSpeeds = {kFirstSpeed - 1, kFirstSpeed, kFirstSpeed + 1, 6, 9};
  bool& lists_all = c.state.own<WatchState>().all_speeds;
  std::vector<MenuItem> items;
  std::vector<int> speeds;
  for (int i = 0; i < static_cast<int>(kSpeeds.size()); ++i) {
    const bool is_chosen = i == c.state.speed;
    if (!lists_all && !is_chosen && std::count(kUsualSpeeds.begin(), kUsualSpeeds.end(), i) == 0)
      continue;
    speeds.push_back(i);
    items.push_back(
        {.name = "speed:" + std::to_string(i), .label = speed_words(i), .checked = is_chosen});
  }
  if (!lists_all) items.push_back({.name = "speed.all", .label = tr("All speeds"), .key = "›"});
  const int chosen = menu(c.gui, id, at, "", items, MenuPlace::kAbove);
  if (chosen < 0) return;
  if (chosen < std::ssize(speeds)) {
    c.state.speed = speeds[static_cast<std::size_t>(chosen)];
  } else {
    lists_all = true;
    ImGui::OpenPopup(id);
  }
}

// Draws the position in the run at the right edge, where it matters: in the past, in a
// trace and under All details. Returns the width that it takes of `room`.
float draw_moment(PanelContext& c, Surface& s, float pad, float cy, float room) {
  const scene::Theme& t = s.t();
  const bool past = c.readings.tape.input.now < c.readings.tape.input.tip;
  const session::Session* const session = c.run.session();
  if (c.layout.narrow || !(past || c.state.details || session == nullptr)) return 0;
  std::string place = event_words(c);
  if (past) {
    place = tr("tick {1} of {2}", tick_words(c, c.view.position.at),
               tick_words(c, c.readings.tape.input.tip));
  }
  const scene::Style style{.size = 13,
                           .color = past ? t.warn : t.ink2,
                           .weight = past ? 600 : 400,
                           .anchor = scene::Anchor::kEnd};
  // The least width keeps the bar still while the digits change.
  float wide = std::max(s.list().width(place, style), past ? 124.0F : 84.0F);
  if (wide > room) {
    if (!past) return 0;
    place = tr("past");
    wide = s.list().width(place, style);
  }
  s.list().text(s.w() - pad, cy + 5, place, style);
  if (past) {
    s.tip("past", s.touch("past", {s.w() - pad - wide, cy - 14, wide, 28}),
          {tr("This is the past"),
           tr("Acting here makes a new branch, and the old future is kept. End goes to the tip."),
           ""});
  }
  return wide + 12;
}

// Draws the run's other branches below the tape (the timeline of the open branch).
void draw_kept(PanelContext& c, Surface& s) {
  const scene::Theme& t = s.t();
  const scene::TapeInput& input = c.readings.tape.input;
  for (std::size_t i = 0; i < std::min(input.kept.size(), scene::kMostKeptLanes); ++i) {
    const scene::KeptBranch& branch = input.kept[i];
    const std::string name = "branch." + std::to_string(branch.number);
    const Touch lane = s.touch(name, scene::kept_lane(input, i));
    const scene::Box label = scene::kept_name(input, i);
    const scene::Box sign{label.right() - 20, label.y, 18, label.h};
    const Touch compares = s.touch(name + ".compare", sign, true, false);
    scene::draw_not_equal(s.pen(), sign.x + 9, sign.y + sign.h / 2, 6.5f,
                          compares.hovered || input.compared == i);
    if (compares.clicked) c.out.emplace_back(CompareWith{branch.number});
    const Touch words = s.touch(name + ".name", label, true, false);
    if (words.hovered || lane.hovered)
      s.list().line({label.x + 4, label.bottom() - 2}, {label.right() - 8, label.bottom() - 2},
                    {.stroke = t.accent.faded(0.7f), .width = 1.2f});
    if (lane.clicked || words.clicked) c.out.emplace_back(OpenBranch{branch.number});
    const Tip tip{
        tr("Branch {1}, up to tick {2}", branch.name, sim::short_text({branch.tip.millis})),
        // During a comparison, the N key goes to the first difference, not to the next branch.
        tr(c.compare ? "A click opens it." : "A click opens it; N goes from branch to branch."),
        ""};
    s.tip(name, lane, tip);
    s.tip(name + ".name", words, tip);
    // The compare button lies on top of the name, so set its tooltip last.
    s.tip(name + ".compare", compares,
          {tr("Compare {1}, which is open, with {2}", input.name, branch.name),
           tr("Both side by side, at the same tick. V takes one branch after the other."), ""});
  }
}

// Names the moments whose marks are under the pointer, or else says how to use the tape.
Tip tape_tip(const PanelContext& c, const scene::TapeScale& scale, float x) {
  using session::MilestoneKind;
  constexpr float kMarkRadius = 10;
  constexpr std::size_t kMost = 4;
  std::vector<std::string> moments;
  for (const session::Milestone& moment : c.run.milestones()) {
    const MilestoneKind kind = moment.kind;
    const bool has_text = kind == MilestoneKind::kCut || kind == MilestoneKind::kHeal ||
                          kind == MilestoneKind::kBookmark || kind == MilestoneKind::kWrite;
    if (!explain::has_tape_mark(kind) || std::abs(scale.x_of(moment.at.at) - x) > kMarkRadius)
      continue;
    moments.push_back(has_text ? moment.text : explain::moment_words(moment).what);
  }
  if (moments.empty()) {
    return {tr("The run: drag to go to any moment"),
            tr("Home, End, Left and Right also move in time. A right-click adds a bookmark or "
               "caption."),
            ""};
  }
  Tip tip{moments.front(), "", ""};
  for (std::size_t i = 1; i < std::min(moments.size(), kMost); ++i)
    tip.more += (i > 1 ? " · " : "") + moments[i];
  if (moments.size() > kMost) tip.more += " · " + tr("and {1} more", moments.size() - kMost);
  return tip;
}

void draw_watch_bar(PanelContext& c, Surface& s, float pad, float cy) {
  // The position takes its room from the console, so that the buttons stay where they are.
  constexpr float kUsualConsole = 230, kLeastConsole = 150;
  float x = draw_speed(c, s, draw_steps(c, s, pad, cy) + 6, cy) + 14;
  if (c.layout.quick_beside) {
    draw_bar_divider(s, {x - 12.5F, cy});
    x = draw_quick_row(c, s, {x, cy - 15, s.w() - pad - kUsualConsole - x, 30}) + 16;
  }
  const float right = s.w() - pad - draw_moment(c, s, pad, cy, s.w() - pad - x - kLeastConsole);
  if (c.layout.quick_above > 0) draw_quick_row(c, s, {pad, 9, s.w() - 2 * pad, 30});
  const scene::Box line{x, cy - 15, right - x, 30};
  if (const auto lines = c.run.lines(); lines && line.w > 60) {
    draw_lines(c, s, *lines, line);
  } else if (line.w > (c.layout.narrow ? 120 : 60)) {
    draw_console(c, s, line);
  }
}

void draw_bar_and_tape(PanelContext& c) {
  Pane s(c.gui, "###time", c.layout.time, c.gui.theme->panel);
  const scene::Theme& t = s.t();
  const float pad = pane_margin(c.layout), cy = c.layout.quick_above + 24;
  s.list().line({0, 0.5f}, {s.w(), 0.5f}, {.stroke = t.divider, .width = 1});
  // Mark the whole pane while it shows the past.
  if (c.readings.tape.input.now < c.readings.tape.input.tip)
    s.list().line({0, 2}, {s.w(), 2}, {.stroke = t.warn, .width = 4});
  const bool steps = c.state.shown.has(Show::kStep) && c.compare == nullptr;
  steps ? c.part<StepInWatch>().draw_bar(c, s, pad, cy) : draw_watch_bar(c, s, pad, cy);

  scene::TapeInput& input = c.readings.tape.input;
  input.form = tape_form(c.layout.h);
  input.box = {pad, c.layout.quick_above + kAboveTape, s.w() - 2 * pad - 6,
               scene::tape_height(input.form)};
  scene::build_tape(input, t, s.list());
  const scene::TapeScale scale = scene::tape_scale(input);
  touch_tape_marks(c, s, scale);
  const Touch tape =
      s.touch("tape", {scale.x0 - 6, input.box.y, scale.x1 - scale.x0 + 12, input.box.h});
  const bool adds = tape.right_clicked && c.why_off(action::kCaption).empty();
  if (adds) ask_for_mark(c.state, std::nullopt);
  if (tape.held || adds) {
    const sim::Instant wanted = std::min(scale.instant_at(s.mouse().x), input.tip);
    if (wanted != input.now) c.out.emplace_back(GoToInstant{wanted});
  }
  draw_kept(c, s);
  draw_impossible_start(c, s, pad);
  draw_rules(c, s, pad);
  if (tape.hovered || tape.focused) s.tip("tape", tape, tape_tip(c, scale, s.mouse().x));
}

}  // namespace

void draw_time(PanelContext& c) {
  draw_bar_and_tape(c);
  draw_request_menu(c);
}

void draw_line_slider(PanelContext& c, Surface& s, const ShownRun::Lines& place,
                      const scene::Box& box) {
  const float lines = static_cast<float>(place.all), value = static_cast<float>(place.now) / lines;
  const float now = slider(s, "trace.place", box.x, box.y + box.h / 2, box.w, value);
  if (now != value)
    c.out.emplace_back(
        GoToEvent{static_cast<std::uint64_t>(std::lround(static_cast<double>(now * lines)))});
}

std::string tick_words(const PanelContext& c, sim::Instant at) {
  if (c.state.details || c.state.shown.has(Show::kStep) || c.run.session() == nullptr)
    return sim::screen_text(at);
  return std::to_string(at.millis / 1000) + "." + std::to_string(at.millis % 1000 / 100);
}

std::string event_words(const PanelContext& c) {
  return tr(c.run.speech().place, words::grouped(c.view.position.events));
}

scene::Box draw_play(PanelContext& c, Surface& s, float x, float cy) {
  const scene::Icon icon = c.state.playing ? scene::Icon::kPause : scene::Icon::kPlay;
  const scene::Box play{x, cy - 15, 44, 30};
  if (button(s, "play", play,
             {.kind = c.state.shown.has(Show::kStep) ? ButtonKind::kPlain : ButtonKind::kPrimary,
              .icon = &icon,
              .tip = bar_tip(action::kPlayPause)}))
    c.out.emplace_back(action::kPlayPause);
  return play;
}

// Shows how fast time passes, and whether the simulation keeps up. A click lists the speeds.
float draw_speed(PanelContext& c, Surface& s, float x, float cy) {
  constexpr const char* kMenu = "menu.speed_list";
  UiState& state = c.state;
  const scene::Style style{.size = 13, .color = state.slowed ? s.t().warn : s.t().ink2};
  const std::string label = state.skipping ? tr("fast forward") : speed_words(state.speed);
  // The usual speeds take the same room, so that the buttons beside them stay put.
  const float wide =
      std::max({s.list().width(speed_words(state.speed), style),
                s.list().width(speed_words(0), style), s.list().width(tr("fast forward"), style)});
  const scene::Box box{x, cy - 15, std::round(wide) + 26, 30};
  const Tip tip{tr("Choose how fast time passes") + " [" + key_of(info(action::kSlower)) + " " +
                    key_of(info(action::kFaster)) + "]",
                state.slowed ? tr("The simulation cannot keep pace: time passes more slowly") : ""};
  if (bar_part(s, "speed", box, {.tip = tip})) {
    state.own<WatchState>().all_speeds = false;
    ImGui::OpenPopup(kMenu);
  }
  const float end = s.list().text(x + 6, cy + 4.6F, label, style);
  if (state.slowed) {
    scene::draw_warning(s.pen(), end + 11, cy, 0.8F, s.t().warn, false);
  } else {
    draw_bar_arrow(s, {end + 10, cy}, BarArrow::kDown);
  }
  if (ImGui::IsPopupOpen(kMenu)) draw_speed_menu(c, kMenu, s.at(x, box.y));
  return box.right();
}

}  // namespace ui
