// The page "Checks": which properties hold, which broke, and what led to a violation.
#include <algorithm>

#include "app/explaining/explain/answers.h"
#include "app/explaining/explain/causes.h"
#include "app/front_ends/window/common/signs.h"
#include "app/front_ends/window/features/watch/drawings/drawings.h"
#include "app/front_ends/window/features/watch/pages/needs.h"
#include "app/front_ends/window/features/watch/pages/pages.h"
#include "app/front_ends/window/features/watch/pages/pane.h"
#include "app/front_ends/window/features/watch/requests.h"
#include "app/front_ends/window/features/watch/watch_state.h"
#include "app/pictures/scene/target.h"
#include "app/simulation/checks/earlier_faults.h"
#include "app/simulation/session/history_known.h"
#include "app/simulation/session/session.h"
#include "app/simulation/teller/labels.h"

namespace ui {
namespace {

using check::Property;
using explain::CheckRow;
using explain::CheckState;

void draw_broken_check(PanelContext& c, Column& page, const CheckRow& row) {
  const Type& type = page.type();
  const check::Violation& violation = (*c.checks.violations)[row.first];
  const std::string name(check::property_name(row.property));
  const bool chosen = c.state.own<WatchState>().check_chosen == row.property;
  std::string event = tr("event {1}", words::grouped(violation.event));
  if (row.times > 1) event += ", +" + std::to_string(row.times - 1);
  const Touch touch = page.item(
      "check:" + name,
      {.chosen = chosen,
       .tip = {violation.text.text(), tr("Click to see the two facts that contradict"), ""}},
      [&](Column& item) {
        item.line(
            {drawing::warning(page.theme().danger, !row.expected),
             piece::text(name, chosen ? bold(type.code) : type.code), piece::fill(),
             piece::label(row.expected ? tr("expected") : event, type.faint),
             piece::right_aligned(sim::screen_text(violation.at), type.small_code, "000.000")});
      });
  if (touch.clicked) c.state.own<WatchState>().check_chosen = row.property;
}

// Lists the broken properties in the order they broke. A last row lets the user show the others.
void draw_broken_checks(PanelContext& c, Column& page) {
  std::vector<const CheckRow*> rows;
  for (const CheckRow& row : c.checks.rows) {
    if (row.state == CheckState::kViolated) rows.push_back(&row);
  }
  std::stable_sort(rows.begin(), rows.end(),
                   [](const CheckRow* a, const CheckRow* b) { return a->first < b->first; });
  for (const CheckRow* row : rows) draw_broken_check(c, page, *row);
  const Touch touch = page.item("checks.more", {}, [&](Column& item) {
    item.line({piece::icon(scene::Icon::kCheck, page.theme().ink2),
               piece::text(tr("{1} more hold", c.checks.held), page.type().soft), piece::fill(),
               piece::label(tr(c.state.own<WatchState>().checks_all ? "hide them" : "show all"),
                            page.type().faint)});
  });
  if (touch.clicked) c.state.own<WatchState>().checks_all = !c.state.own<WatchState>().checks_all;
}

// A property that holds, or that is not decided.
void draw_unbroken_check(PanelContext& c, Column& page, const CheckRow& row) {
  const Type& type = page.type();
  const explain::PropertyWords words = explain::words_of(row.property);
  const std::string rule(words.rule);
  const bool held = row.state == CheckState::kHeld;
  Pieces ask;
  if (row.property == Property::kLinearizability && row.state == CheckState::kUnknown &&
      c.run.why_not(Needs::kActing).empty()) {
    ask = {piece::button("checks.history",
                         {.label = tr("Check now"),
                          .tip = {tr("Search for an order that explains what the clients saw"),
                                  tr("The history of every request up to now"), "§8"}},
                         c.sends(CheckHistory{}))};
  }
  const auto texts = [&](Column& beside) {
    beside.caption(tr(words.title), bold(held ? type.body : type.soft), ask.empty() ? rule : "",
                   type.faint);
    beside.text(tr(words.sentence), held ? type.small : type.faint);
    if (row.why.empty()) return;
    beside.text(tr(row.state == CheckState::kNotChecked ? "not checked: {1}"
                   : row.state == CheckState::kUnknown  ? "unknown: {1}"
                                                        : "checking: {1}",
                   row.why.text()),
                type.faint);
  };
  const Piece sign =
      held ? piece::icon(scene::Icon::kCheck, page.theme().ink) : drawing::undecided();
  page.item("check:" + std::string(check::property_name(row.property)),
            {.tip = {tr(words.sentence), held ? tr("Holds up to now") : row.why.text(), rule},
             .padding = Gap::kTight},
            [&](Column& item) { item.between({sign}, texts, ask); });
}

// When a term has two leaders, shows which nodes voted for each. Shows nothing if the run no longer
// keeps those votes.
void draw_two_majorities(const PanelContext& c, Column& page, const check::Violation& violation) {
  const sim::Fact* elected = c.run.fact(violation.later.id);
  if (elected == nullptr) return;
  drawing::Elected one{violation.earlier.node, {}}, other{violation.later.node, {}};
  for (const sim::Fact& fact : c.run.facts()) {
    if (fact.term != elected->term || fact.kind != sim::FactKind::kVote || fact.core.pre_vote ||
        fact.core.kind != raft::EventKind::kVoteGranted)
      continue;
    if (fact.core.peer == one.leader) one.voters.insert(fact.node);
    if (fact.core.peer == other.leader) other.voters.insert(fact.node);
  }
  if (one.voters.empty() || other.voters.empty()) return;
  one.voters.insert(one.leader);
  other.voters.insert(other.leader);
  page.flow({drawing::vote_matrix(c.view, elected->term, one, other)});
}

// Shows one fact that proves a violation. A click selects the fact. If the run no longer keeps the
// fact, the click selects its node.
void draw_evidence(PanelContext& c, Column& page, const char* name, const check::FactNote& note) {
  if (note.text.empty()) return;
  const sim::Fact* fact = c.run.fact(note.id);
  scene::Target& selected = c.state.selected;
  const Touch touch = page.item(
      name,
      {.chosen =
           note.id != 0 && selected.kind == scene::Target::Kind::kFact && selected.fact == note.id,
       .tip = {note.text.text(), tr("Click to choose it"), ""}},
      [&](Column& item) {
        item.line({drawing::fact_sign(c, fact), piece::text(note.text.text(), page.type().heading),
                   piece::fill(), piece::label(sim::screen_text(note.at), page.type().small_code)});
      });
  if (!touch.clicked) return;
  if (fact != nullptr) {
    selected = explain::target_of(*fact);
  } else if (note.node != raft::kNoNode) {
    selected = scene::Target::of_node(note.node);
  }
}

// Shows the causes of both facts that prove the violation, merged into one list.
void draw_violation_causes(PanelContext& c, Column& page, const check::Violation& violation) {
  constexpr std::size_t kMostOfLater = 12, kMostOfEarlier = 6;
  auto chain = c.run.causes_of(violation.later.id, kMostOfLater);
  for (const sim::Fact* fact : c.run.causes_of(violation.earlier.id, kMostOfEarlier)) {
    if (std::find(chain.begin(), chain.end(), fact) == chain.end()) chain.push_back(fact);
  }
  std::sort(chain.begin(), chain.end(),
            [](const sim::Fact* a, const sim::Fact* b) { return a->id > b->id; });
  page.rule();
  page.heading(tr("How it came to this"), tr("newest first"));
  if (!chain.empty())
    return draw_chain(c, page, "chain", chain, {violation.earlier.id, violation.later.id});
  const auto line = c.run.line_of(violation);
  const bool ahead = line && *line > c.run.lines()->now;
  page.text(
      tr(ahead ? "It comes later in the trace." : "The facts that led there are no longer kept."),
      page.type().small);
}

void draw_violation(PanelContext& c, Column& page, const check::Violation& violation) {
  const Type& type = page.type();
  const explain::PropertyWords words = explain::words_of(violation.property);
  page.rule();
  page.caption(tr(words.title), c.layout.tabbed ? type.subtitle : type.title,
               std::string(words.rule), type.faint);
  page.paragraph(tr(words.sentence), type.soft);
  const bool two = !violation.earlier.text.empty() && !violation.later.text.empty();
  const auto line = c.run.line_of(violation);
  page.line({piece::text(tr(two ? "These two contradict:" : "This shows it:"), type.faint),
             piece::fill(),
             line ? piece::button(
                        "check.go",
                        {.label = tr("Go there"), .tip = {tr("Just after the line that shows it")}},
                        c.sends(GoToEvent{*line}))
                  : piece::none()});
  draw_evidence(c, page, "check.earlier", violation.earlier);
  draw_evidence(c, page, "check.later", violation.later);
  if (violation.property == Property::kElectionSafety) draw_two_majorities(c, page, violation);
  const words::Phrase report =
      can_find_needs(c) ? violation.text : check::text_with_earlier_faults(violation);
  page.paragraph(report.text(), colored(type.body, page.theme().danger));
  if (violation.expected)
    page.paragraph(tr(violation.ordered ? "This is expected with such a fault."
                                        : "The scenario expects this."),
                   type.faint);
  draw_needs(c, page, violation);
  draw_violation_causes(c, page, violation);
}

}  // namespace

void draw_checks(PanelContext& c, Column& page) {
  const explain::ChecksView& checks = c.checks;
  if (checks.covered) return draw_covered_note(page);
  const bool broken = checks.broken > 0;
  if (broken) {
    draw_broken_checks(c, page);
  } else {
    page.paragraph(tr(c.run.speech().held, checks.held), page.type().faint);
  }
  if (!broken || c.state.own<WatchState>().checks_all) {
    for (const CheckState state : {CheckState::kHeld, CheckState::kChecking, CheckState::kUnknown,
                                   CheckState::kNotChecked}) {
      for (const CheckRow& row : checks.rows) {
        if (row.state == state) draw_unbroken_check(c, page, row);
      }
    }
  }
  const CheckRow* chosen = checks.row(c.state.own<WatchState>().check_chosen);
  if (!broken || chosen == nullptr || chosen->state != CheckState::kViolated) return;
  const check::Violation& violation = (*checks.violations)[chosen->first];
  const session::Session* session = c.run.session();
  if (violation.property != Property::kLinearizability || session == nullptr)
    return draw_violation(c, page, violation);
  draw_violation(
      c, page,
      explain::told_by_values(violation, c.view.requests, session->history_known(), c.run.facts()));
}

}  // namespace ui
