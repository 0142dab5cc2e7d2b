// The head of the stage. Beside the headline it has the tabs of the views, the result of the
// checks, the badges of "What if…", inbox mode, and which core the nodes run.
#include <algorithm>
#include <cmath>
#include <string>

#include "app/explaining/explain/checks.h"
#include "app/front_ends/window/common/panels.h"
#include "app/front_ends/window/features/watch/actions.h"
#include "app/front_ends/window/features/watch/additions.h"
#include "app/front_ends/window/features/watch/panels/bar.h"
#include "app/front_ends/window/features/watch/panels/stage_headline.h"
#include "app/front_ends/window/features/watch/panels/watch_panels.h"
#include "app/front_ends/window/features/watch/panels/what_if_pane.h"
#include "app/front_ends/window/features/watch/requests.h"
#include "app/front_ends/window/features/watch/watch_state.h"
#include "app/front_ends/window/state/lesson_run.h"
#include "app/front_ends/window/state/puzzle_run.h"
#include "app/pictures/desk_picture/fact_sign.h"
#include "app/pictures/scene/target.h"
#include "app/presenting/what_if.h"
#include "app/simulation/analysis/facts.h"
#include "app/simulation/own_core/program.h"
#include "app/support/os/system.h"

namespace ui {
namespace {

void frame_stage(Surface& s, scene::Color color) {
  const float edge = 3 * std::min(s.t().line, 1.3f);
  s.list().rect({edge / 2, edge / 2, s.w() - edge, s.h() - edge}, 0,
                {.stroke = color, .width = edge});
}

// Hands out the places of the labels at the right: downwards beside the ring, or else leftwards.
struct LabelPlaces {
  float right = 0, y = 0;
  bool downwards = false;

  scene::Box take(float w) {
    const scene::Box box{right - w, y, w, 28};
    if (downwards) y += 32;
    if (!downwards) right -= w + 8;
    return box;
  }
};

// Checks that hold are news only in a trace, for an own core, and under All details.
bool has_verdict_to_show(const PanelContext& c) {
  return c.checks.broken > 0 || c.checks.covered || c.state.details || c.state.tour ||
         c.run.session() == nullptr || c.view.config.program != nullptr;
}

// Says how many properties hold. An unexpected violation gives the stage a red frame, and the
// header names it.
void draw_verdict(PanelContext& c, Surface& s, LabelPlaces& places, float room) {
  const scene::Theme& t = s.t();
  const explain::ChecksView& checks = c.checks;
  const auto open = [&](const Touch& touch, const std::string& more) {
    s.tip("verdict", touch,
          checks.covered ? Tip{tr("Hidden until you answer"), "", ""}
                         : Tip{tr("{1} checks hold up to now", checks.held), more, ""});
    if (!touch.clicked || checks.covered) return;
    const bool steps = c.state.shown.has(Show::kStep);
    // Step names a violation in the event in which it happens.
    if (const explain::CheckRow* first = checks.first_unexpected(); steps && first != nullptr) {
      c.out.emplace_back(CloseQuestion{});
      c.out.emplace_back(GoToEvent{c.run.event_of((*checks.violations)[first->first])});
      c.state.signals.pane_wanted.send("event");
      return;
    }
    c.state.page = Page::kChecks;
    c.state.pane_open = true;
    if (steps) c.out.emplace_back(action::kWatchMode);
  };
  const explain::CheckRow* broken = checks.first_unexpected();
  std::string words = explain::held_words(checks, c.layout.small).text();
  if (checks.broken > 0)
    words = tr(checks.broken == 1 ? "{1} expected violation" : "{1} expected violations",
               checks.broken);
  // A trace is checked as a whole, so some of its violations may still lie ahead.
  const auto so_far = std::count_if(checks.rows.begin(), checks.rows.end(), [&](const auto& row) {
    return row.state == explain::CheckState::kViolated &&
           (c.run.shown_trace() == nullptr ||
            c.run.event_of(checks.violations->at(row.first)) <= c.view.position.events);
  });
  if (broken != nullptr)
    words = so_far == 0
                ? tr("{1} violated later", checks.broken)
                : tr(so_far == 1 ? "{1} check is violated" : "{1} checks are violated", so_far);
  const scene::Style style{.size = 13, .color = broken != nullptr ? t.danger : t.ink2};
  // A phone may have room for the sign only.
  if (s.list().width(words, style) + 32 > room) words.clear();
  const scene::Box box = places.take(s.list().width(words, style) + 32);
  const Touch touch = s.touch("verdict", box);
  if (touch.hovered) s.list().rect(box, 6, {.fill = t.select});
  if (checks.broken == 0 && checks.held > 0 && !checks.checking && !checks.covered)
    scene::draw_icon(s.pen(), scene::Icon::kCheck, box.x + 14, box.y + 14, t.ink2);
  if (checks.broken > 0)
    scene::draw_warning(s.pen(), box.x + 14, box.y + 15, 0.85f, t.danger, false);
  s.list().text(box.x + 28, box.y + 18.5f, words, style);
  if (broken == nullptr)
    return open(touch, tr(checks.broken > 0 ? "These violations were expected. Click for the list"
                                            : "Click for the list"));
  // The frame pulses twice when the violation is new.
  const auto share =
      static_cast<float>(std::abs(std::cos(c.state.own<WatchState>().alarm / 0.8 * 3.14159265)));
  if (so_far > 0)
    frame_stage(s, t.danger.faded(c.state.own<WatchState>().alarm > 0 ? 0.25f + 0.75f * share : 1));
  if (touch.clicked) c.state.own<WatchState>().check_chosen = broken->property;
  open(touch, c.state.shown.has(Show::kStep) ? tr("Click to go to this event")
                                             : tr("Click to see the two facts that contradict"));
}

// Draws a label that opens the sheet "What if…", where there is one. It is not filled, because a
// rule that is off may not have broken anything yet.
void draw_what_if_label(PanelContext& c, Surface& s, LabelPlaces& places, const std::string& name,
                        const std::string& words, scene::Color color) {
  if (words.empty()) return;
  const bool opens = offers_what_if(c.state) && c.run.session() != nullptr;
  const scene::Style style{.size = 13, .color = color, .weight = 500};
  const float room = c.layout.tabbed || places.right < 800 ? 125 : 280;
  const std::string shown = scene::shortened(s.list().measure(), words, room, style);
  const scene::Box box = places.take(s.list().width(shown, style) + 24);
  const Touch touch = s.touch(name, box, true, opens);
  if (shown != words) s.tip(name, touch, {words});
  s.list().rect(box, 14,
                {.fill = opens && touch.hovered ? s.t().select : s.t().canvas,
                 .stroke = color,
                 .width = s.t().line});
  s.list().text(box.x + 12, box.y + 18.5F, shown, style);
  bool& open = c.state.own<WhatIfPane>().open;
  if (opens && touch.clicked) open = !open;
}

// The grey badge takes the place of the plain label.
void draw_what_if_labels(PanelContext& c, Surface& s, LabelPlaces& places) {
  if (c.lesson != nullptr && c.lesson->hides_mistakes()) return;
  if (c.puzzle != nullptr && c.puzzle->hides_mistakes()) return;
  const std::string rules = presenting::rules_off_words(c.view).text();
  std::string changes = presenting::changes_words(c.view).text();
  if (rules.empty() && changes.empty() && offers_what_if(c.state) && c.run.session() != nullptr &&
      !c.layout.tabbed)
    changes = tr("What if…");
  draw_what_if_label(c, s, places, "mistakes", rules, s.t().danger);
  draw_what_if_label(c, s, places, "what-if", changes, s.t().ink2);
}

// A banner for inbox mode, in which the user picks the next message.
void draw_inbox_banner(PanelContext& c, Surface& s, LabelPlaces& places) {
  if (!c.state.inbox || c.state.playing || c.state.stage_view == StageView::kSequence) return;
  const scene::Theme& t = s.t();
  const std::string words =
      tr(c.layout.small || places.right < 1200 ? "inbox"
                                               : "time is stopped: you choose what arrives next");
  const scene::Style style{.size = 13, .color = t.ink, .weight = 500};
  const std::string key = key_of(info(action::kInbox));
  const float cap = keycap_width(s, key);
  const float w = s.list().width(words, style) + cap + 56;
  const scene::Box box = places.take(w);
  const float top = box.y;
  const Touch touch = s.touch("inbox", box);
  s.list().rect(box, 14, {.fill = t.select, .stroke = touch.hovered ? t.accent : scene::Color{}});
  scene::draw_icon(s.pen(), scene::Icon::kPause, box.x + 18, top + 14, t.accent, 0.7f);
  s.list().text(box.x + 32, top + 18.5f, words, style);
  keycap(s, box.right() - cap - 12, top + 14, key, t.ink2);
  s.tip("inbox", touch,
        {tr("Messages wait beside their receivers, the next due on top"),
         tr("Enter delivers the chosen one, Del drops it, D copies it, L delays it, K holds its "
            "link"),
         ""});
  if (touch.clicked) c.out.emplace_back(action::kInbox);
}

// Names the selected fact, whose causes the sequence view highlights. Esc clears the selection.
void draw_past(PanelContext& c, Surface& s, LabelPlaces& places) {
  const scene::Theme& t = s.t();
  if (c.state.stage_view == StageView::kRing || c.state.stage_view == StageView::kHistory ||
      c.layout.small)
    return;
  if (c.state.selected.kind != scene::Target::Kind::kFact) return;
  const sim::Fact* fact = analysis::find_fact(c.run.facts(), c.state.selected.fact);
  if (fact == nullptr) return;
  const scene::Style style{.size = 13, .color = t.ink, .weight = 500};
  const float cap = keycap_width(s, "Esc");
  const std::string words =
      scene::shortened(s.list().measure(), tr("causal past of {1}", c.run.words(*fact).what.text()),
                       std::max(60.0f, places.right - 560), style);
  const float w = s.list().width(words, style) + cap + 52;
  const scene::Box box = places.take(w);
  const float y = box.y;
  s.list().rect(box, 14, {.fill = t.select});
  s.list().circle(box.x + 18, y + 14, 4, {.fill = t.accent});
  s.list().text(box.x + 32, y + 18.5f, words, style);
  keycap(s, box.right() - cap - 12, y + 14, "Esc", t.ink2);
}

// Shortens paths in a command: "python3 …/raft.py".
std::string without_folders(const std::string& command) {
  std::string out;
  for (std::size_t from = 0; from < command.size();) {
    const std::size_t end = std::min(command.find(' ', from), command.size() - 1) + 1;
    const std::string word = command.substr(from, end - from);
    const std::size_t slash = word.find_last_of(os::kSeparators);
    out += slash == std::string::npos || slash < 2 ? word : "…" + word.substr(slash);
    from = end;
  }
  return out;
}

// Names the user's own core. A small window has no room for its command.
void draw_runs(PanelContext& c, Surface& s, LabelPlaces& places) {
  if (c.view.config.program == nullptr || c.layout.small) return;
  const scene::Theme& t = s.t();
  const std::string& command = c.view.config.program->command();
  const std::string words = tr("{1} nodes run", c.view.nodes.size()) + " ";
  const scene::Style word{.size = 13, .color = t.ink2},
      mono{.size = 13, .color = t.ink, .face = scene::Face::kMono};
  constexpr float kRoom = 200;
  const std::string shown =
      s.list().width(command, mono) <= kRoom ? command : without_folders(command);
  const scene::Box box =
      places.take(s.list().width(words, word) + std::min(kRoom, s.list().width(shown, mono)) + 4);
  const float at = s.list().text(box.x, box.y + 18.5f, words, word);
  s.list().text_within(at, box.y + 18.5f, shown, kRoom, mono);
  const Touch touch = s.touch("runs", box, true, false);
  s.tip("runs", touch, {command, tr("Your own program decides instead of the built-in Raft"), ""});
}

// Draws the button that brings Step's pane back, and returns the room that it takes.
float draw_pane_opener(PanelContext& c, Surface& s, const scene::Box& row) {
  const std::string label = "‹ " + tr(info(action::kInspector).label);
  const float w = s.list().width(label, {.size = 14}) + 24;
  if (button(s, "pane.open", {row.right() - w, row.y, w, row.h},
             {.label = label, .tip = {tr("Open the right pane") + " [F4]"}}))
    c.out.emplace_back(action::kInspector);
  return w + 8;
}

// The views that the stage offers. The class picture comes after those of `which`.
struct ViewChoice {
  explicit ViewChoice(const PanelContext& c) {
    // The key B and the menu View lead to Both.
    if (c.state.stage_view != StageView::kBoth) {
      names.erase(names.begin() + 2);
      which.erase(which.begin() + 2);
    }
    if (offers_class_view(c.state)) names.emplace_back(tr_later("Class"));
    shown = static_cast<int>(c.layout.class_stage
                                 ? std::ssize(which)
                                 : std::find(which.begin(), which.end(), c.state.stage_view) -
                                       which.begin());
  }
  void choose(UiState& state, int view) const {
    if (view < 0 || view == shown) return;
    if (view < std::ssize(which)) return show_view(state, which[static_cast<std::size_t>(view)]);
    state.own<WatchState>().class_stage = true;
  }

  std::vector<std::string> names = {tr_later("Ring"), tr_later("Sequence"), tr_later("Both"),
                                    tr_later("History")};
  std::vector<StageView> which = {StageView::kRing, StageView::kSequence, StageView::kBoth,
                                  StageView::kHistory};
  int shown = 0;
};

// Draws the tabs at one end of `row`, and returns their width.
float draw_view_tabs(PanelContext& c, Surface& s, const scene::Box& row, bool at_right) {
  const ViewChoice views(c);
  const float w = segmented_width(s, views.names);
  views.choose(c.state, segmented(s, "view", at_right ? row.right() - w : row.x, row.y, views.names,
                                  views.shown, row.h));
  return w;
}

// Step's head has two rows, and always the same height, so that the table below it never moves.
scene::Box draw_head_of_step(PanelContext& c, Surface& s, float top) {
  constexpr float kHeight = 78, kMargin = 17;
  scene::Box first{kMargin, top + 10, s.w() - 2 * kMargin, 28};
  LabelPlaces places{first.right(), first.bottom() + 6};
  if (!c.layout.has_pane) first.w -= draw_pane_opener(c, s, first);
  if (has_verdict_to_show(c)) draw_verdict(c, s, places, first.w / 3);
  draw_what_if_labels(c, s, places);
  draw_inbox_banner(c, s, places);
  draw_past(c, s, places);
  if (c.state.skipping) draw_skip_sign(c, s, {places.take(skip_sign_width(s)).x, places.y});
  const scene::Box second{kMargin, places.y, std::max(1.0F, places.right - kMargin), 28};
  const scene::Box text = c.part<StepInWatch>().draw_following(c, s, first, second);
  // An upright phone has a caption instead.
  if (!c.layout.has_caption) draw_stage_headline(c, s, text, second.w);
  s.list().line({0, top + kHeight - 0.5F}, {s.w(), top + kHeight - 0.5F},
                {.stroke = s.t().divider, .width = 1});
  return {0, top, s.w(), kHeight};
}

}  // namespace

void draw_view_menu(PanelContext& c, Surface& s, scene::Point top_right) {
  constexpr const char* kMenu = "menu.stage_view";
  const ViewChoice views(c);
  std::vector<MenuItem> items;
  for (const std::string& name : views.names)
    items.push_back(
        {.name = "view:" + name, .label = tr(name), .checked = std::ssize(items) == views.shown});
  // On a phone, a label would cover the words beside the top node.
  const std::string label =
      c.layout.narrow ? "" : items[static_cast<std::size_t>(views.shown)].label;
  const float w = label.empty() ? 28 : std::round(bar_label_width(s, label)) + 38;
  const scene::Box box{top_right.x - w, top_right.y, w, kViewMenuHeight};
  draw_bar_frame(s, box);
  if (bar_part(s, "view.menu", box, {.tip = {tr("Choose the picture")}})) ImGui::OpenPopup(kMenu);
  s.list().text(box.x + 10, box.y + 16, label, {.size = 14, .color = s.t().ink});
  draw_bar_arrow(s, {box.right() - 14, box.y + box.h / 2}, BarArrow::kDown);
  if (ImGui::IsPopupOpen(kMenu))
    views.choose(c.state, menu(c.gui, kMenu, s.at(box.x, box.bottom() + 2), "", items));
}

scene::Box draw_stage_head(PanelContext& c, Surface& s, float top) {
  const bool small = c.layout.small;
  const bool over_ring = c.state.stage_view == StageView::kRing && !c.layout.class_stage;
  follow_headline(c);
  if (c.state.shown.has(Show::kStep)) return draw_head_of_step(c, s, top);
  // An upright phone has a caption.
  constexpr float kBesideFrom = 560, kLowestStage = 120, kWidestText = 596;
  const bool has_headline = !c.layout.has_caption && s.h() - top >= kLowestStage;
  const bool beside = has_headline && s.w() >= kBesideFrom;
  const float margin = small && !beside ? 12 : 24;
  scene::Box row{margin, top + (small ? 8.0F : 18.0F), s.w() - 2 * margin, small ? 26.0F : 28.0F};
  if (beside) row.y = top + 14;
  const float tabs = draw_view_tabs(c, s, row, beside);
  LabelPlaces places{row.right(), beside ? row.y + 30 : row.y,
                     (over_ring && beside) || (!beside && small)};
  if (has_verdict_to_show(c)) draw_verdict(c, s, places, beside ? row.w : row.w - tabs);
  if (over_ring) places = {row.right(), row.y + (beside ? 62.0F : 32.0F), true};
  const float first_label = places.y;
  draw_what_if_labels(c, s, places);
  draw_inbox_banner(c, s, places);
  draw_past(c, s, places);
  if (over_ring) draw_runs(c, s, places);
  scene::Box head{0, top, s.w(), row.bottom() - top};
  scene::Point sign{margin, s.h() - 34};
  if (beside && over_ring) {
    const scene::Box text{row.x, row.y, std::min(kWidestText, row.w - tabs - 16), 80};
    draw_stage_headline(c, s, text, text.w);
    head = {0, top, text.right(), 98};
    sign.y = std::min(sign.y, head.bottom() + 4);
  } else if (beside) {
    if (c.state.skipping) sign = {places.take(skip_sign_width(s)).x, places.y};
    draw_stage_headline(c, s, {row.x, row.y, row.w - tabs - 16, 60},
                        std::max(60.0F, places.right - row.x));
    head.h = 78;
  } else if (has_headline) {
    constexpr float kWidestLabel = 130;
    const float room = row.w - (places.y > first_label ? kWidestLabel : 0);
    draw_stage_headline(c, s, {row.x, row.bottom() + (small ? 4.0F : 8.0F), room, 60}, room);
    head.h += small ? 64.0F : 68.0F;
  }
  if (c.state.skipping) draw_skip_sign(c, s, sign);
  return head;
}

}  // namespace ui
