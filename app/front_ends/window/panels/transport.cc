#include <algorithm>
#include <cmath>

#include "app/explaining/explain/moments.h"
#include "app/explaining/explain/run_words.h"
#include "app/front_ends/window/panels/panels.h"
#include "app/pictures/scene/tape.h"
#include "app/simulation/session/session.h"

namespace ui {
namespace {

Tip tip_for(Action action) {
  const ActionInfo& row = info(action);
  std::string what = tr(row.what);
  if (const std::string key = key_of(row); !key.empty()) what += " [" + key + "]";
  return {what, tr(row.more), ""};
}

// A slider for the current line of a trace, with a note beside it.
void draw_lines(PanelContext& c, Surface& s, const ShownRun::Lines& place, const scene::Box& box) {
  const scene::Theme& t = s.t();
  const float lines = static_cast<float>(place.all);
  const std::string of = tr("of {1} events", scene::grouped(place.all));
  const scene::Style style{.size = 13, .color = t.ink2};
  const float w = std::min(420.0f, box.w - s.list().width(of, style) - 40);
  float end = box.x;
  if (w > 60) {
    const float value = static_cast<float>(place.now) / lines;
    const float now = slider(s, "trace.place", box.x + 8, box.y + 15, w, value);
    if (now != value)
      c.out.emplace_back(
          GoToEvent{static_cast<std::uint64_t>(std::lround(static_cast<double>(now * lines)))});
    end += w + 26;
  }
  s.list().text(end, box.y + 20, of, style);
  end += s.list().width(of, style) + 20;
  const std::string& note = c.state.notice;
  if (!note.empty() && box.right() - end > 60)
    s.list().text_within(end, box.y + 20, note, box.right() - end, {.size = 13, .color = t.ink3});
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
        {tr("An earlier version recorded this run, so it keeps that version's rules"),
         tr("A new run is played by today's rules, those of model {1}.", sim::kModelVersion), ""});
}

// The buttons for back, play, one event and one tick. Returns their right edge.
float draw_steps(PanelContext& c, Surface& s, float x, float cy) {
  const struct {
    Action action;
    scene::Icon icon;
    const char* name;
    bool primary;
  } buttons[] = {{Action::kEventBack, scene::Icon::kStepBack, "event_back", false},
                 {Action::kPlayPause, c.state.playing ? scene::Icon::kPause : scene::Icon::kPlay,
                  "play", true},
                 {Action::kOneEvent, scene::Icon::kStep, "event", false},
                 {Action::kOneTick, scene::Icon::kTick, "tick", false}};
  for (const auto& b : buttons) {
    const float w = b.primary ? 44 : 34;
    ButtonOptions options;
    options.icon = &b.icon;
    options.kind = b.primary ? ButtonKind::kPrimary : ButtonKind::kPlain;
    options.tip = tip_for(b.action);
    if (button(s, b.name, {x, cy - 15, w, 30}, options)) c.out.emplace_back(b.action);
    x += w + 6;
  }
  return x;
}

// Shows how fast time passes, and whether the simulation keeps up.
float draw_speed(PanelContext& c, Surface& s, float x, float cy) {
  const scene::Theme& t = s.t();
  UiState& state = c.state;
  s.list().text(x, cy + 5, tr("speed"), {.size = 13, .color = t.ink2});
  const float slide = c.layout.w < 380 ? 40 : c.layout.w < 1500 ? 64 : 110;
  const float steps = static_cast<float>(kSpeeds.size() - 1);
  const float value =
      slider(s, "speed", x + 50, cy, slide, static_cast<float>(state.speed) / steps);
  state.speed = std::clamp(static_cast<int>(std::lround(value * steps)), 0,
                           static_cast<int>(kSpeeds.size()) - 1);
  x += slide + 68;
  const scene::Style mono{
      .size = 14, .color = state.slowed ? t.warn : t.ink, .face = scene::Face::kMono};
  s.list().text(x, cy + 5,
                state.skipping
                    ? tr("faster")
                    : std::string(kSpeeds[static_cast<std::size_t>(state.speed)].label) + "×",
                mono);
  const Touch speed = s.touch("speed.value", {x - 4, cy - 14, 54, 28}, true, false);
  s.tip("speed.value", speed,
        {tr("Speed {1}: at 1, ten ticks pass in a second",
            kSpeeds[static_cast<std::size_t>(state.speed)].label),
         state.slowed
             ? tr("The simulation cannot keep pace: time passes more slowly")
             : tr("Time passes faster while nobody leads, unless you choose a speed below 1/20"),
         ""});
  x += 62;
  if (state.slowed) {
    scene::draw_warning(s.pen(), x - 4, cy, 0.9f, t.warn, false);
    x += 16;
  }
  return x;
}

// Draws the current position in the run at the right edge. Returns the width of that text.
float draw_moment(PanelContext& c, Surface& s, float pad, float cy) {
  const scene::Theme& t = s.t();
  const bool past = c.tape.input.now < c.tape.input.tip;
  const session::Session* const session = c.run.session();
  const std::string event =
      past && c.state.shown.has(Show::kStep) && session != nullptr
          ? tr("event {1} of {2}", scene::grouped(c.view.position.events),
               scene::grouped(session->tip().events))
      : past ? tr("tick {1} of {2}", sim::short_text({c.view.position.at.millis}),
                  sim::short_text({c.tape.input.tip.millis}))
             : tr(c.run.speech().place, scene::grouped(c.view.position.events));
  const float event_w = s.list().width(event, {.size = 14});
  if (!c.layout.narrow)
    s.list().text(s.w() - pad, cy + 5, event,
                  {.size = 14,
                   .color = past ? t.warn : t.ink2,
                   .weight = past ? 600 : 400,
                   .anchor = scene::Anchor::kEnd});
  if (past) {
    // Mark the whole pane while it shows the past.
    s.list().line({0, 2}, {s.w(), 2}, {.stroke = t.warn, .width = 4});
    s.tip("past", s.touch("past", {s.w() - pad - event_w, cy - 14, event_w, 28}),
          {tr("This is the past"),
           tr("Acting here makes a new branch, and the old future is kept. End goes to the tip."),
           ""});
  }
  return event_w;
}

// Draws the run's other branches below the tape (the timeline of the open branch).
void draw_kept(PanelContext& c, Surface& s) {
  const scene::Theme& t = s.t();
  const scene::TapeInput& input = c.tape.input;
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
    const bool marked = has_text || kind == MilestoneKind::kCrash ||
                        kind == MilestoneKind::kRestart || kind == MilestoneKind::kCompaction ||
                        kind == MilestoneKind::kSnapshotSent ||
                        kind == MilestoneKind::kSnapshotInstalled || kind == MilestoneKind::kRetry;
    if (!marked || std::abs(scale.x_of(moment.at.at) - x) > kMarkRadius) continue;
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

}  // namespace

void draw_time(PanelContext& c) {
  Pane s(c.gui, "###time", c.layout.time, c.gui.theme->panel);
  const scene::Theme& t = s.t();
  const bool small = c.layout.small;
  const float pad = c.layout.tabbed ? 16 : 24, cy = c.layout.quick_above + (small ? 23.0f : 24.0f);
  s.list().line({0, 0.5f}, {s.w(), 0.5f}, {.stroke = t.divider, .width = 1});

  float x = draw_steps(c, s, pad, cy) + 14;
  x = draw_speed(c, s, x, cy);
  s.list().line({x, cy - 12}, {x, cy + 12}, {.stroke = t.divider, .width = 1});
  x += 14;
  if (c.layout.quick_beside) x = draw_quick_row(c, s, {x, cy - 15, s.w() - x, 30}) + 14;
  if (c.layout.quick_above > 0) draw_quick_row(c, s, {pad, 8, s.w() - 2 * pad, 30});
  const float event_w = draw_moment(c, s, pad, cy);
  const float right = c.layout.narrow ? s.w() - pad : s.w() - pad - std::max(event_w, 90.0f) - 18;
  const scene::Box line{x, cy - 15, right - x, 30};
  if (const auto lines = c.run.lines(); lines && line.w > 60) {
    draw_lines(c, s, *lines, line);
  } else if (line.w > (c.layout.narrow ? 120 : 60)) {
    draw_console(c, s, line);
  }

  scene::TapeInput& input = c.tape.input;
  input.box = {pad, c.layout.quick_above + kAboveTape, s.w() - 2 * pad, scene::kTapeHeight};
  scene::build_tape(input, t, s.list());
  const scene::TapeScale scale = scene::tape_scale(input);
  touch_tape_marks(c, s, scale);
  const Touch tape = s.touch("tape", {scale.x0 - 6, input.box.y, scale.x1 - scale.x0 + 12, 50});
  const bool adds = tape.right_clicked && c.why_off(Action::kCaption).empty();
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

}  // namespace ui
