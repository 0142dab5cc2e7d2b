#include "app/front_ends/window/features/watch/panels/stage_headline.h"

#include <algorithm>
#include <string>
#include <vector>

#include "app/explaining/step/tick.h"
#include "app/front_ends/window/features/watch/actions.h"
#include "app/front_ends/window/features/watch/additions.h"
#include "app/front_ends/window/features/watch/panels/watch_panels.h"
#include "app/front_ends/window/features/watch/watch_state.h"
#include "app/front_ends/window/state/lesson_run.h"
#include "app/simulation/checks/differences.h"
#include "app/simulation/session/run_scenario.h"
#include "app/simulation/session/session.h"

namespace ui {
namespace {

constexpr scene::Style kSkipSignStyle{.size = 13};

// A trace's bookmark is a sentence from its test, such as why the test failed.
bool tells_bookmark_of_trace(const PanelContext& c) {
  if (c.run.session() != nullptr || c.run.milestones().empty()) return false;
  const session::Milestone& last = c.run.milestones().back();
  return last.kind == session::MilestoneKind::kBookmark && last.at.events == c.state.told.event;
}

// Gives each sentence its own line if they do not fit into one.
std::vector<std::string> headline_rows(Surface& s, std::vector<std::string> sentences,
                                       const std::string& whole, float room, std::size_t most,
                                       const scene::Style& style) {
  const auto fits = [&](const std::string& text) { return s.list().width(text, style) <= room; };
  if (fits(whole)) return {whole};
  if (sentences.size() <= most && std::all_of(sentences.begin(), sentences.end(), fits))
    return sentences;
  return wrapped(s.list().measure(), whole, room, style);
}

}  // namespace

explain::Failure shown_failure(const PanelContext& c) {
  const check::Violation* first =
      c.checks.unexpected > 0 ? session::first_unexpected(*c.checks.violations) : nullptr;
  if (first == nullptr) return c.state.own<WatchState>().failed_line;
  const session::Session* session = c.run.session();
  explain::Failure failure = explain::violation_failure(
      *c.checks.violations, c.view, session != nullptr ? &session->history_known() : nullptr);
  failure.event = c.run.event_of(*first);
  return failure;
}

bool shows_one_event(const PanelContext& c) { return c.part<StepInWatch>().shows_one_event(); }

void follow_headline(PanelContext& c) {
  UiState& state = c.state;
  presenting::Headliner::Now now{
      .run = {c.view, c.run.facts(), c.run.milestones(), c.run.session(), c.run.secrets()}};
  now.run.record = c.stage.record();
  // After a quiet tick, the situation says more.
  if (const step::TickAccount* tick = c.part<StepInWatch>().tick_on_stage();
      tick && tick->mattering > 0) {
    now.event = {tick->to.events, tick->what, tick->why};
    now.has_stepped = now.run.only_events = true;
    return state.headliner.follow(now);
  }
  // The editor shows a line that fails, so the stage can tell the situation.
  const bool editor_tells = c.layout.has_script && c.checks.unexpected == 0;
  if (!editor_tells) now.failure = shown_failure(c);
  now.event = state.told;
  const bool has_jumped =
      !state.playing && now.run.session != nullptr && now.run.session->in_past();
  const bool is_at_event = state.shown.has(Show::kStep)
                               ? shows_one_event(c) && !state.playing
                               : has_jumped || state.stepped == c.view.position;
  const bool has_stepped = is_at_event && state.told.event == c.view.position.events;
  // The notice above the stage may report this event already.
  const check::Difference* above = told_difference(c);
  now.has_stepped = (has_stepped && (above == nullptr || above->at.events != state.told.event)) ||
                    tells_bookmark_of_trace(c);
  now.run.only_events =
      c.puzzle != nullptr || (c.lesson != nullptr && !c.lesson->finished()) || c.run.covers().any();
  if (state.playing && state.dialog.open == Dialog::kNone)
    now.ticks_per_second = kTicksPerSecond * kSpeeds[static_cast<std::size_t>(state.speed)].factor;
  now.seconds = static_cast<double>(ImGui::GetIO().DeltaTime);
  // A proof has its caption in the bar above.
  now.with_notes = c.lesson == nullptr && !c.state.shown.has(Show::kProof);
  state.headliner.follow(now);
}

void draw_stage_headline(PanelContext& c, Surface& s, const scene::Box& box, float second_room) {
  const presenting::Headliner& headliner = c.state.headliner;
  const std::string first = headliner.first_line();
  if (first.empty()) return;
  const bool fails = headliner.headline().topic == explain::HeadlineTopic::kFailure;
  scene::Style title{.size = 22, .color = fails ? s.t().danger : s.t().ink, .weight = 600};
  for (const float size : {22.0F, 20.0F, 18.0F, 16.0F}) {
    title.size = c.state.shown.has(Show::kStep) ? std::min(size, 20.0F) : size;
    if (s.list().width(first, title) <= box.w) break;
  }
  float y = box.y + 22;
  bool is_cut = false;
  // Draws the lines that have room, and marks the last one if more would follow.
  const auto draw_rows = [&](const std::vector<std::string>& rows, float room, float step,
                             const scene::Style& style) {
    for (std::size_t i = 0; i < rows.size(); ++i, y += step) {
      is_cut = y > box.bottom();
      if (is_cut) return;
      const bool ends_early = i + 1 < rows.size() && y + step > box.bottom();
      s.list().text_within(box.x, y, ends_early ? rows[i] + " …" : rows[i], room, style);
    }
  };
  const bool wraps = s.list().width(first, title) > box.w;
  draw_rows(wrapped(s.list().measure(), first, wraps ? std::min(box.w, second_room) : box.w, title),
            box.w, wraps ? 21 : 27, title);
  const std::vector<std::string> sentences = headliner.sentences();
  std::string whole;
  for (const std::string& one : sentences) whole += (whole.empty() ? "" : " ") + one;
  scene::Style second{.size = c.state.shown.has(Show::kStep) ? 15.0F : 16.0F, .color = s.t().ink2};
  const std::size_t most = y + 22 <= box.bottom() ? 2 : 1;
  std::vector<std::string> rows = headline_rows(s, sentences, whole, second_room, most, second);
  if (rows.size() > most) {
    second.size = 13;
    y -= 6;
    rows = headline_rows(s, sentences, whole, second_room, 2, second);
  }
  if (!whole.empty()) draw_rows(rows, second_room, second.size < 15 ? 16 : 22, second);
  if (is_cut) s.tip("headline", s.touch("headline", box, true, false), {first, whole, ""});
}

float skip_sign_width(Surface& s) {
  return s.list().width(tr("Fast forward"), kSkipSignStyle) +
         s.list().width(tr("Turn off"), kSkipSignStyle) + 62;
}

void draw_skip_sign(PanelContext& c, Surface& s, scene::Point corner) {
  const scene::Theme& t = s.t();
  const scene::Box box{corner.x, corner.y, skip_sign_width(s), 28};
  s.list().rect(box, 14, {.fill = t.select});
  for (const float x : {15.0F, 23.0F})
    scene::draw_icon(s.pen(), scene::Icon::kPlay, box.x + x, box.y + 14, t.ink, 0.65F);
  scene::Style style = kSkipSignStyle;
  style.color = t.ink;
  const float x = s.list().text(box.x + 36, box.y + 18.5F, tr("Fast forward"), style) + 12;
  const Touch touch = s.touch("skip.off", {x - 6, box.y, box.right() - x + 6, box.h});
  style.color = touch.hovered ? t.ink : t.ink2;
  const float end = s.list().text(x, box.y + 18.5F, tr("Turn off"), style);
  s.list().line({x, box.y + 21.5F}, {end, box.y + 21.5F}, {.stroke = style.color, .width = 1});
  s.tip("skip.off", touch,
        {tr("Wait for timers at the chosen speed"), tr("Run > Go to turns it on again"), ""});
  if (touch.clicked) c.out.emplace_back(action::kSkipIdle);
}

}  // namespace ui
