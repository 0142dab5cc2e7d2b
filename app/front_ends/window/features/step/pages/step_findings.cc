// What is wrong in the latest event: a difference from Raft's rules, or a violated property.
#include <algorithm>
#include <array>

#include "app/explaining/step/findings.h"
#include "app/front_ends/window/common/signs.h"
#include "app/front_ends/window/features/step/core_in_step.h"
#include "app/front_ends/window/features/step/pages/step.h"
#include "app/front_ends/window/features/watch/watch_state.h"
#include "app/simulation/checks/old_replies.h"
#include "app/simulation/session/halts.h"
#include "app/simulation/teller/labels.h"

namespace ui {
namespace {

constexpr float kTint = 0.12F;

scene::Paint finding_paint(scene::Color color) {
  return {.fill = color.faded(kTint), .stroke = color, .width = 1};
}

void draw_halves(Column& card, const Column::Content& left, const Column::Content& right) {
  const std::array halves = {&left, &right};
  card.gap(Gap::kSmall);
  card.grid(halves.size(), halves.size(), Cell::kField,
            [&](Column& half, std::size_t i) { (*halves[i])(half); });
}

// Draws the rule at the left, and what the core did at the right.
void draw_rule_and_deed(Column& card, const check::Difference& difference, scene::Color color) {
  const Type& type = card.type();
  const auto words_of = [&type](const std::string& whose, const words::Phrase& what) {
    return [&type, whose, text = what.capitalised().text()](Column& half) {
      half.text(whose, type.small);
      half.text(text, type.body);
    };
  };
  const std::string rule = difference.cite.empty()
                               ? tr("Raft's rule")
                               : tr("{1}, {2}", tr("Raft's rule"), cite_words(difference.cite));
  draw_halves(card, words_of(rule, difference.rule), words_of(tr("Your core"), difference.deed));
  if (!difference.value) return;
  const check::ComparedValue& value = *difference.value;
  const auto change_to = [&](const std::string& after, const scene::Style& style) {
    return [&, style](Column& half) {
      half.line({piece::label(value.name, with_face(type.small_code, value.name)),
                 piece::text(value.before.empty() ? after : value.before + " → " + after, style)});
    };
  };
  draw_halves(card, change_to(value.demanded, type.subtitle),
              change_to(value.actual, colored(type.subtitle, color)));
}

void draw_difference_card(Column& page, const step::EqualDifferences& equal, std::size_t of) {
  const check::Difference& difference = *equal.first;
  const scene::Color color = difference.suspicion ? page.theme().warn : page.theme().danger;
  const std::string title = difference.suspicion ? tr("Your core may differ from Raft's rules")
                                                 : tr("Your core differs from Raft's rules");
  page.gap(Gap::kMedium);
  page.card(finding_paint(color), [&](Column& card) {
    card.between({}, [&](Column& left) { left.text(title, colored(card.type().heading, color)); },
                 {piece::label(tr("{1} of {2}", equal.number, of), card.type().small)});
    draw_rule_and_deed(card, difference, color);
    if (!equal.other_peers.empty()) {
      card.gap(Gap::kSmall);
      card.text(tr("It does the same for {1}.", words::names(equal.other_peers)),
                card.type().small);
    }
    if (difference.evidence.events == difference.at.events) return;
    card.gap(Gap::kSmall);
    card.text(tr("In this run, {1}. Event {2} has the proof.", difference.text.text(),
                 words::grouped(difference.evidence.events)),
              card.type().small);
  });
}

void draw_way_to_difference(PanelContext& c, Column& page, const check::Difference& first) {
  const auto draw_words = [&](Column& left) {
    left.text(first.suspicion ? tr("The first suspicion") : tr("The first difference"),
              left.type().heading);
    left.text(first.text.capitalised().text(), left.type().small);
  };
  page.gap(Gap::kMedium);
  page.card({.fill = page.theme().sunken}, [&](Column& card) {
    card.between({}, draw_words,
                 {drawing::chip("step.first_difference", {.label = tr("Go there")},
                                c.sends(GoToEvent{first.at.events}))});
  });
}

void draw_violation_card(PanelContext& c, Column& page, const check::Violation& violation,
                         std::ptrdiff_t more) {
  const explain::PropertyWords property = explain::words_of(violation.property);
  page.gap(Gap::kMedium);
  page.card(finding_paint(page.theme().danger), [&](Column& card) {
    const raft::NodeId halted = session::halted_node(violation);
    card.text(halted != raft::kNoNode ? tr("{1} has halted", words::names({halted}))
                                      : tr("“{1}” is violated", tr(property.title)),
              colored(card.type().heading, card.theme().danger));
    card.gap(Gap::kTight);
    card.text(violation.text.capitalised().text(), card.type().body);
    if (more > 0) card.text(tr("and {1} more", more), card.type().small);
    card.gap(Gap::kTight);
    card.line({piece::touchable(
        "step.checks",
        drawing::link(piece::label(tr("The facts that contradict"), card.type().small)), {}, [&] {
          c.state.own<WatchState>().check_chosen = violation.property;
          c.state.page = Page::kChecks;
          c.state.pane_open = true;
          c.out.emplace_back(action::kWatchMode);
        })});
  });
}

void draw_failed_check_card(const PanelContext& c, Column& page, const ShownCheck& check) {
  page.gap(Gap::kMedium);
  page.card(finding_paint(page.theme().danger), [&](Column& card) {
    card.text(tr("The check fails here"), colored(card.type().heading, card.theme().danger));
    card.gap(Gap::kTight);
    card.text(check.why.capitalised().text(), card.type().body);
    c.part<CoreInStep>().draw_failed_case(card);
  });
}

}  // namespace

void draw_step_findings(PanelContext& c, Column& page) {
  // One event can break many things, and the first ones explain the rest.
  constexpr std::size_t kMost = 3;
  const std::optional<ShownCheck> check = c.part<CoreInStep>().opened_check();
  if (check && !check->was_tried)
    return page.paragraph(tr("You still see the last run."),
                          colored(page.type().body, page.theme().warn));
  const std::uint64_t event = c.view.position.events;
  const std::vector<check::Difference>& all = c.part<Stepping>().hits().differences();
  const step::EventDifferences found = step::differences_at(all, event);
  // A small case names its own rule, and a difference or a violation would only repeat it.
  if (c.part<CoreInStep>().fails_here() && (check->is_small_case || found.here.empty())) {
    return draw_failed_check_card(c, page, *check);
  } else if (found.here.empty() && !all.empty()) {
    draw_way_to_difference(c, page, all.front());
  } else {
    for (std::size_t i = 0; i < std::min(found.here.size(), kMost); ++i)
      draw_difference_card(page, found.here[i], found.in_run);
  }
  if (c.checks.violations == nullptr) return;
  const std::vector<check::Violation>& violations = *c.checks.violations;
  // An old reply also breaks the majority of the members, but the members are not its cause.
  const bool by_old_reply = !found.here.empty() && check::is_about_old_reply(*found.here[0].first);
  std::size_t cards = 0;
  for (auto one = violations.begin(); one != violations.end() && cards < kMost; ++one) {
    if (by_old_reply && one->property == check::Property::kMembership) continue;
    const auto is_like = [&](const check::Violation& other) {
      return other.property == one->property && c.run.event_of(other) == event;
    };
    if (!is_like(*one) || std::any_of(violations.begin(), one, is_like)) continue;
    draw_violation_card(c, page, *one, std::count_if(one + 1, violations.end(), is_like));
    ++cards;
  }
}

}  // namespace ui
