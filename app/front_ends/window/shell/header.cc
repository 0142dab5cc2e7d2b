#include <algorithm>
#include <array>

#include "app/front_ends/window/features/draw_logs/actions.h"
#include "app/front_ends/window/features/step/scenario/scripting.h"
#include "app/front_ends/window/features/step/verdict.h"
#include "app/front_ends/window/features/story/actions.h"
#include "app/front_ends/window/features/watch/asking.h"
#include "app/front_ends/window/features/watch/panels/bar.h"
#include "app/front_ends/window/features/watch/questions.h"
#include "app/front_ends/window/features/watch/requests.h"
#include "app/front_ends/window/shell/menu_bar.h"
#include "app/front_ends/window/shell/panels.h"
#include "app/pictures/desk_picture/leadership.h"
#include "app/pictures/desk_picture/log_cells.h"
#include "app/pictures/scene/term_mark.h"
#include "app/presenting/bar_buttons.h"
#include "app/simulation/analysis/entries.h"
#include "app/simulation/cluster/dialect.h"
#include "app/simulation/teller/labels.h"

namespace ui {
namespace {

using scene::Anchor;
using scene::Face;
using scene::Style;

// One figure in the header: term, leader or commit.
struct HeaderFigure {
  std::string label, value;
  std::string about;  // for the tooltip
  bool term = false;
  ValueQuestion question{};
  bool wordy = false;  // the value has words, and so gets smaller letters
};
std::vector<HeaderFigure> status_of(const PanelContext& c) {
  const bool several = scene::leadership_of(c.view) == scene::Leadership::kSeveral;
  // A leader whose term is unknown may be in a higher one than any that a trace has given.
  const auto lacks_term = [](const sim::NodeView& node) {
    return node.unknown.term && !node.unknown.term.is_covered();
  };
  const sim::NodeView* leader = c.view.node(c.view.leader);
  const bool termless = leader != nullptr
                            ? lacks_term(*leader)
                            : std::all_of(c.view.nodes.begin(), c.view.nodes.end(), lacks_term);
  // The header's term and commit index are those of the node that is furthest ahead.
  const auto of_highest = [&](why::Asks asks, auto value) -> ValueQuestion {
    const sim::NodeView* best = leader;
    for (const sim::NodeView& node : c.view.nodes) {
      if (best == nullptr || node.*value > best->*value) best = &node;
    }
    return best != nullptr ? ValueQuestion(why::Question{asks, best->id}) : std::nullopt;
  };
  const why::Question of_leader{leader != nullptr ? why::Asks::kRole : why::Asks::kNoLeader,
                                c.view.leader};
  std::vector<HeaderFigure> facts = {
      {tr("term"), words::figure_text(c.view.term.value, termless),
       tr("The highest term of any node. Each election begins a new term."), !termless,
       of_highest(why::Asks::kTerm, &sim::NodeView::term)},
      {several ? tr("leaders") : tr("leader"), scene::leader_words(c.view).text(),
       tr("The leader takes the writes, and copies its log to the followers"), false, of_leader}};
  if (leader != nullptr && leader->unknown.running) facts.back().label = words::role_label(*leader);
  const scene::Leadership leadership = scene::leadership_of(c.view);
  facts.back().wordy =
      leadership == scene::Leadership::kOlderTerm || leadership == scene::Leadership::kNoMajority;
  if (leadership == scene::Leadership::kOlderTerm && presenting::leader_is_old(c.view)) {
    facts.back() = {tr("old leader"), words::node_label(c.view.leader),
                    tr("It is cut off, and has not heard of the newer term"), false, of_leader};
  }
  const std::uint64_t commit = analysis::committed_index(c.view).value;
  const bool commit_told =
      commit > 0 || std::any_of(c.view.nodes.begin(), c.view.nodes.end(),
                                [](const sim::NodeView& node) { return !node.unknown.commit; });
  const bool covered =
      std::any_of(c.view.nodes.begin(), c.view.nodes.end(),
                  [](const sim::NodeView& node) { return node.unknown.commit.is_covered(); });
  // Beside a leader's name, "commit" would be read as that leader's commit index.
  const bool leader_lags =
      leader != nullptr && !covered && !leader->unknown.commit && leader->commit.value < commit;
  facts.push_back(
      {leader_lags ? tr("highest commit") : tr("commit"),
       words::figure_text(commit, covered ? sim::Untold::covered() : sim::Untold(!commit_told)),
       tr("The log is committed up to this index. Some nodes may not know that yet."), false,
       of_highest(why::Asks::kCommit, &sim::NodeView::commit)});
  // A commit index may be only in memory, so a crash can take it out of every row.
  const auto has_it = [commit](const sim::NodeView& node) {
    return node.unknown.commit || std::max(node.commit, node.snapshot_index).value >= commit;
  };
  if (commit > 0 && std::none_of(c.view.nodes.begin(), c.view.nodes.end(), has_it)) {
    facts.back().label = tr("commit before crash");
    facts.back().about =
        tr("The log stays committed up to this index. But the nodes that knew it have crashed.");
  }
  const std::string also = scene::leader_names(c.view, c.view.leader);
  const auto other = std::find_if(c.view.nodes.begin(), c.view.nodes.end(), [&](const auto& node) {
    return node.id != c.view.leader && analysis::leads(node) && !node.unknown.running;
  });
  if (!several && !also.empty())
    facts.push_back({tr("other leader"), also,
                     tr("Another node still believes that it is the leader"), false,
                     why::Question{why::Asks::kRole, other->id}});
  return facts;
}

void offer_figure(PanelContext& c, Surface& s, const scene::Box& box, const HeaderFigure& figure) {
  // Tab stops only at a missing leader. The page Node has the other questions, too.
  const bool lacks_leader = figure.question->asks == why::Asks::kNoLeader;
  const std::string name = (lacks_leader ? "ask:" : "header.ask:") + why::print(*figure.question);
  const Touch touch = s.touch(name, box, true, lacks_leader);
  Tip tip{lacks_leader ? "" : figure.about};
  offer_question(c, touch, figure.question, tip);
  // The tooltip would lie over its own answer.
  const Asking::Open* open = c.part<Asking>().open();
  if (open == nullptr || open->question != *figure.question) s.tip(name, touch, tip);
  if (touch.hovered) s.list().rect(box, 6, {.fill = s.t().select});
}

bool shows_modes(const PanelContext& c) {
  return c.state.shown.hides_run() || c.state.shown.why_not(Show::kStep).empty();
}

// Returns the place of the mode in the switch. Practice is a part of Draw logs.
int place_of_mode(const Shown& shown) {
  if (shown.has(Show::kStory)) return 3;
  if (shown.sets_up()) return 2;
  return shown.has(Show::kStep) ? 1 : 0;
}

// Draws the switch between the modes. Returns its right edge, or `left`
// if it is hidden.
float draw_modes(PanelContext& c, Surface& s, float left) {
  if (c.layout.narrow || !shows_modes(c)) return left;
  const std::vector<std::string> names = {tr_later("Watch"), tr_later("Step"),
                                          tr_later("Draw logs"), tr_later("Story")};
  constexpr std::array kActions = {action::kWatchMode, action::kStepMode, action::kSetUpMode,
                                   action::kStoryMode};
  const float wide = segmented_width(s, names);
  // A verdict always has its room, so that the switch stays put when one appears.
  constexpr float kVerdictAndFigures = 600;
  const float x = std::max(left, std::min((s.w() - wide) / 2, s.w() - wide - kVerdictAndFigures));
  const int before = place_of_mode(c.state.shown);
  if (const int chosen = segmented(s, "mode", x, 7, names, before, 30); chosen != before)
    c.out.emplace_back(kActions[static_cast<std::size_t>(chosen)]);
  float at = x;
  for (std::size_t i = 0; i < names.size(); ++i) {
    const ActionInfo& row = info(kActions[i]);
    const float w = segment_width(s, names[i]);
    explain_in_header(s, {at, 7, w, 30}, {tr(row.what), key_of(row)});
    at += w;
  }
  return x + wide + 12;
}

// A plain pass shrinks to its check mark before a figure has to go.
float least_verdict_width(const PanelContext& c, Surface& s, const ShownVerdict& verdict) {
  const bool is_plain_pass = verdict.kind == ShownVerdict::Kind::kPasses && !verdict.is_old &&
                             !c.part<Scripting>().trial();
  return is_plain_pass ? 28 : verdict_width(s, verdict);
}

void explain_between(Surface& s, float left, float right, const std::string& about) {
  explain_in_header(s, {left, 8, right - left, 28}, {about});
}

// Draws the tick at the right edge, with the file's name, since a browser has no title
// bar for it. The header is taken up to `left`. Returns where the other figures must end.
float draw_name_and_tick(const PanelContext& c, Surface& s, float left) {
  const scene::Theme& t = s.t();
  const bool dense = c.layout.tabbed;
  constexpr float kRoomForName = 1600;
  const bool named = s.w() >= kRoomForName;
  const Style word{.size = 14, .color = t.ink2, .anchor = Anchor::kEnd};
  float right = s.w() - (dense ? 16.0f : 24.0f);
  if (named && !c.run.file().empty()) {
    const std::string shown =
        scene::shortened(s.list().measure(), split_path(c.run.file()).rest, 200, word);
    s.list().text(right, 28, shown, word);
    explain_between(s, right - s.list().width(shown, word), right,
                    tr("This run comes from {1}", c.run.file()));
    right -= s.list().width(shown, word) + (dense ? 18.0f : 30.0f);
  }
  const Style tick{
      .size = 18, .color = t.ink, .face = Face::kMono, .weight = 600, .anchor = Anchor::kEnd};
  const std::string now = tick_words(c, c.view.position.at);
  s.list().text(right, 28.4f, now, tick);
  const float tick_end = right;
  // Leave room for a few digits, so that the other figures stay put.
  right -= std::max(s.list().width(now, tick),
                    c.layout.narrow ? 0 : s.list().width(tick_words(c, {10'000}), tick)) +
           8;
  // On a phone, leave out the word "tick" to make room for the menus.
  const float tick_w = s.list().width(tr("tick"), word);
  if (right - tick_w > left) {
    s.list().text(right, 28, tr("tick"), word);
    right -= tick_w + 16;
  }
  std::string exact = tr("tick {1}", sim::screen_text(c.view.position.at));
  if (c.run.session() != nullptr) exact += " · " + tr("seed {1}", c.view.config.seed);
  if (c.run.session() != nullptr && c.view.config.program == nullptr)
    exact += " · " + sim::dialect_words(c.view.config.dialect()).text();
  explain_in_header(
      s, {right + 8, 8, tick_end - right - 8, 28},
      {tr("The time since the run began. Heartbeats and election timeouts are counted in ticks."),
       exact});
  return right;
}

}  // namespace

void draw_header(PanelContext& c) {
  Pane s(c.gui, "###header", c.layout.header, c.gui.theme->panel);
  const scene::Theme& t = s.t();
  const bool dense = c.layout.tabbed;
  s.list().line({0, 43.5f}, {s.w(), 43.5f}, {.stroke = t.divider, .width = 1});
  scene::draw_icon(s.pen(), scene::Icon::kRing, 25, 22, t.accent);
  float x = 46;
  // In a small window the name gives its room to the switch.
  const bool switch_shown = shows_modes(c);
  if (!c.layout.narrow && !(dense && switch_shown))
    x = s.list().text(46, 27.5f, "Raftarium", {.size = 16, .color = t.ink, .weight = 600});
  explain_between(s, 12, x, tr("Raftarium lets you see, step through and break Raft"));
  const float gap_between = c.layout.narrow ? 11 : dense ? 15 : 24;
  x = draw_menus(c, s,
                 x + (c.layout.narrow || (dense && switch_shown) ? 6.0F
                      : dense                                    ? 20.0F
                                                                 : 28.0F),
                 gap_between);
  const ShownVerdict verdict = shown_verdict(c);
  const bool has_verdict = verdict.kind != ShownVerdict::Kind::kNone;
  x = draw_modes(c, s, x);
  if (c.state.shown.hides_run()) return;  // the figures are those of a run

  const float right = draw_name_and_tick(c, s, x);
  std::vector<HeaderFigure> facts = status_of(c);
  const Style label{.size = 14, .color = t.ink2},
      value{.size = 18, .color = t.ink, .face = Face::kMono, .weight = 600};
  const auto style_of = [&](const HeaderFigure& fact) {
    return fact.wordy ? Style{.size = 14, .color = t.ink, .weight = 600}
                      : with_face(value, fact.value);
  };
  const float gap = c.layout.small || dense ? 18 : 24;
  const auto total = [&] {
    float w = -gap;
    for (const HeaderFigure& fact : facts)
      w += s.list().width(fact.label, label) + 8 + s.list().width(fact.value, style_of(fact)) + gap;
    return w;
  };
  const float for_verdict = dense ? 56 : least_verdict_width(c, s, verdict) + gap + 10;
  const float kept_free = has_verdict ? for_verdict : 12;
  // Drop what does not fit: first the other leaders, then the commit index.
  while (!facts.empty() && total() > right - x - kept_free) facts.pop_back();
  float at = right - total() - (dense ? 4.0F : 12.0F);
  if (has_verdict) draw_verdict(c, s, verdict, at - gap, at - gap - x + 4);
  for (const HeaderFigure& fact : facts) {
    const float words_w =
        s.list().width(fact.label, label) + s.list().width(fact.value, style_of(fact));
    const scene::Box box{at - 6, 8, words_w + 20, 28};
    if (fact.question && can_ask(c)) {
      offer_figure(c, s, box, fact);
    } else {
      explain_in_header(s, box, {fact.about});
    }
    at = s.list().text(at, 28, fact.label, label) + 8;
    if (fact.term) {
      const float w = s.list().width(fact.value, value);
      s.list().rect({at - 3, 10, w + 14, 24}, 5,
                    s.pen().filled(c.view.term.value == 0 ? t.raised : t.term(c.view.term)));
      scene::hatch_term(s.pen(), {at - 3, 10, w + 14, 24}, c.view.term, scene::TermGround::kFilled);
      Style on = value;
      on.color = t.on_term(c.view.term);
      s.list().text(at + 4, 28.4f, fact.value, on);
      at += w + 11 + gap;
    } else {
      at = s.list().text(at, 28.4f, fact.value, style_of(fact)) + gap;
    }
  }
}

}  // namespace ui
