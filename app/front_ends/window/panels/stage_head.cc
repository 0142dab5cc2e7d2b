// The status line above the picture. It shows which core the nodes run, the result of the checks,
// the mistakes that are switched on, and inbox mode.
#include <algorithm>
#include <cmath>
#include <set>

#include "app/explaining/explain/checks.h"
#include "app/front_ends/window/panels/panels.h"
#include "app/front_ends/window/state/lesson_run.h"
#include "app/front_ends/window/state/puzzle_run.h"
#include "app/pictures/scene/fact_sign.h"
#include "app/pictures/scene/ring.h"
#include "app/simulation/analysis/facts.h"
#include "app/simulation/own_core/program.h"
#include "os/system.h"

namespace ui {
namespace {

void frame_stage(Surface& s, scene::Color color) {
  const float edge = 3 * std::min(s.t().line, 1.3f);
  s.list().rect({edge / 2, edge / 2, s.w() - edge, s.h() - edge}, 0,
                {.stroke = color, .width = edge});
}

// Draws a label that says that all properties hold. If one broke unexpectedly, the label names that
// property and the stage gets a red frame. Returns the label's left edge.
float draw_verdict(PanelContext& c, Surface& s) {
  const scene::Theme& t = s.t();
  const explain::ChecksView& checks = c.checks;
  const bool small = c.layout.small;
  const float right = s.w() - (small ? 12.0f : 22.0f), y = small ? 8.0f : 18.0f;
  const auto open = [&](const Touch& touch, const std::string& more) {
    s.tip("verdict", touch,
          checks.covered ? Tip{tr("Hidden until you answer"), "", ""}
                         : Tip{tr("{1} properties hold up to now", checks.held), more, ""});
    if (!touch.clicked || checks.covered) return;
    const bool steps = c.state.shown.has(Show::kStep);
    // Step names a violation in the event in which it happens.
    if (const explain::CheckRow* first = checks.first_unexpected(); steps && first != nullptr) {
      c.out.emplace_back(CloseQuestion{});
      c.out.emplace_back(GoToEvent{c.run.event_of((*checks.violations)[first->first])});
      c.state.step.tab = StepTab::kStep;
      return;
    }
    c.state.page = c.state.lower_page = Page::kChecks;
    c.state.pane_open = true;
    if (steps) c.out.emplace_back(Action::kWatchMode);
  };
  const explain::CheckRow* broken = checks.first_unexpected();
  if (broken == nullptr) {
    const std::string words =
        checks.broken == 0 ? explain::held_words(checks, small).text()
        : small            ? tr("{1} as expected", checks.broken)
                           : tr("{1} broken as expected, {2} hold", checks.broken, checks.held);
    const scene::Style style{.size = 13, .color = t.ink2, .anchor = scene::Anchor::kEnd};
    const float w = s.list().width(words, style);
    const scene::Box box{right - w - 30, y, w + 38, 28};
    const Touch touch = s.touch("verdict", box);
    if (touch.hovered) s.list().rect(box, 6, {.fill = t.select});
    if (checks.broken == 0 && checks.held > 0 && !checks.checking && !checks.covered)
      scene::draw_icon(s.pen(), scene::Icon::kCheck, right - w - 14, y + 14, t.ink2);
    if (checks.broken > 0)
      scene::draw_warning(s.pen(), right - w - 14, y + 15, 0.85f, t.danger, false);
    s.list().text(right, y + 18.5f, words, style);
    open(touch, tr(checks.broken > 0 ? "These violations were expected. Click for the list"
                                     : "Click for the list"));
    return box.x;
  }
  // The frame pulses twice when the violation is new.
  const auto share = static_cast<float>(std::abs(std::cos(c.state.alarm / 0.8 * 3.14159265)));
  frame_stage(s, t.danger.faded(c.state.alarm > 0 ? 0.25f + 0.75f * share : 1));
  // In a small window the label of the top node leaves little room.
  const std::string words =
      small ? tr("{1} broken", checks.unexpected)
            : tr(c.run.speech().broken, tr(explain::words_of(broken->property).title));
  const scene::Style style{.size = 13, .color = t.on_status, .weight = 600};
  const float w = s.list().width(words, style);
  const scene::Box box{right - w - 46, y, w + 46, 28};
  const Touch touch = s.touch("verdict", box);
  s.list().rect(
      box, 14,
      {.fill = t.danger, .stroke = touch.hovered ? t.ink : scene::Color{}, .width = 1.5f * t.line});
  scene::draw_warning(s.pen(), box.x + 20, y + 15, 0.8f, t.on_status, false);
  s.list().text(box.x + 34, y + 18.5f, words, style);
  if (touch.clicked) c.state.check_chosen = broken->property;
  open(touch, c.state.shown.has(Show::kStep) ? tr("Click to go to this event")
                                             : tr("Click to see the two facts that contradict"));
  return box.x;
}

// Draws a label that names the mistakes that are switched on. The label is not filled, because a
// mistake may not have broken anything yet. Returns where the next label to the left must end.
float draw_mistakes(PanelContext& c, Surface& s, float right, float y) {
  if (c.lesson != nullptr && c.lesson->hides_mistakes()) return right;
  if (c.puzzle != nullptr && c.puzzle->hides_mistakes()) return right;
  const scene::Theme& t = s.t();
  std::set<raft::Mistake> on;
  std::string where;
  for (const sim::NodeView& node : c.view.nodes) {
    const std::vector<raft::Mistake> list = node.mistakes.list();
    on.insert(list.begin(), list.end());
    if (!list.empty()) where += (where.empty() ? "" : " ") + scene::node_label(node.id);
  }
  if (on.empty()) return right;
  if (c.checks.first_unexpected() == nullptr) frame_stage(s, t.danger);
  std::string words = tr("mistake: {1}", raft::mistake_name(*on.begin()));
  if (on.size() > 1) words = tr("{1} mistakes are on", on.size());
  const scene::Style style{.size = 13, .color = t.danger, .weight = 500};
  constexpr float kNodeOnTop = 84, kLeft = 24;
  // Use fewer words if the text would cover the top node.
  if (c.layout.small || kLeft + s.list().width(words, style) + 46 > s.w() / 2 - kNodeOnTop + 20)
    words = on.size() > 1 ? tr("{1} mistakes", on.size()) : tr("mistake");
  const float w = s.list().width(words, style);
  // In a small window the label goes below the verdict. In a large one it moves to the left side if
  // it would cover the top node.
  float top = c.layout.small ? y + 32 : y;
  const float end = c.layout.small ? s.w() - 12 : right;
  scene::Box box{end - w - 46, top, w + 46, 28};
  const bool aside = !c.layout.small && box.x < s.w() / 2 + kNodeOnTop;
  if (aside) {
    top += c.view.partition.empty() ? 40.0f : 62.0f;  // below the label of the partition
    box = {kLeft, top, box.w, box.h};
  }
  const Touch touch = s.touch("mistakes", box, true, false);
  std::string names;
  for (const raft::Mistake mistake : on)
    names += (names.empty() ? "" : ", ") + std::string(raft::mistake_name(mistake));
  s.tip("mistakes", touch,
        {tr("Wrong rules are on at {1}: {2}", where, names),
         tr("Switch them with: mistake NAME on|off"), ""});
  s.list().rect(box, 14, {.fill = t.canvas, .stroke = t.danger, .width = 1.5f * t.line});
  scene::draw_warning(s.pen(), box.x + 20, top + 15, 0.8f, t.danger, false);
  s.list().text(box.x + 34, top + 18.5f, words, style);
  return c.layout.small || aside ? right : box.x - 14;
}

// A banner for inbox mode, in which the user picks the next message. Returns its left edge.
float draw_inbox_banner(PanelContext& c, Surface& s, float right, float y) {
  if (!c.state.inbox || c.state.playing || c.state.stage_view == StageView::kSequence) return right;
  const scene::Theme& t = s.t();
  const std::string words =
      tr(c.layout.small || right < 800 ? "inbox" : "time is stopped: you choose what arrives next");
  const scene::Style style{.size = 13, .color = t.ink, .weight = 500};
  const std::string key = key_of(info(Action::kInbox));
  const float cap = keycap_width(s, key);
  const float w = s.list().width(words, style) + cap + 56;
  // In a small window there is no room beside the verdict.
  const float top = c.layout.small ? y + 32 : y;
  const float end = c.layout.small ? s.w() - 12 : right;
  const scene::Box box{end - w, top, w, 28};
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
  if (touch.clicked) c.out.emplace_back(Action::kInbox);
  return c.layout.small ? right : box.x - 14;
}

// Names the selected fact, whose causes the sequence view highlights. Esc clears the selection.
void draw_past(PanelContext& c, Surface& s, float right, float y) {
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
                       std::max(60.0f, right - 560), style);
  const float w = s.list().width(words, style) + cap + 52;
  const scene::Box box{right - w, y, w, 28};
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
void draw_runs(PanelContext& c, Surface& s, float x, float right, float y) {
  if (c.view.config.program == nullptr || c.layout.small) return;
  const scene::Theme& t = s.t();
  const std::string& command = c.view.config.program->command();
  const std::string words = tr("{1} nodes run", c.view.nodes.size()) + " ";
  const scene::Style word{.size = 13, .color = t.ink2},
      mono{.size = 13, .color = t.ink, .face = scene::Face::kMono};
  // The text ends before the top node and its crown.
  const float end = std::min(right - 14, s.w() / 2 - 60);
  const float room = end - x - s.list().width(words, word);
  if (room < 60) return;
  const float at = s.list().text(x, y + 18.5f, words, word);
  const bool fits = s.list().width(command, mono) <= room;
  s.list().text_within(at, y + 18.5f, fits ? command : without_folders(command), room, mono);
  const Touch touch = s.touch("runs", {x, y, end - x, 28}, true, false);
  s.tip("runs", touch, {command, tr("Your own program decides instead of the built-in Raft"), ""});
}

}  // namespace

void draw_stage_head(PanelContext& c, Surface& s, float x, float y) {
  const float right = draw_inbox_banner(c, s, draw_mistakes(c, s, draw_verdict(c, s) - 14, y), y);
  draw_past(c, s, right, y);
  if (c.state.stage_view == StageView::kRing && !c.state.details) draw_runs(c, s, x, right, y);
}

}  // namespace ui
