// The answer to a question. It takes the place of the whole right pane.
#include <algorithm>
#include <utility>

#include "app/explaining/why/needs.h"
#include "app/front_ends/window/common/signs.h"
#include "app/front_ends/window/features/watch/additions.h"
#include "app/front_ends/window/features/watch/asking.h"
#include "app/front_ends/window/features/watch/drawings/node_grids.h"
#include "app/front_ends/window/features/watch/pages/chain.h"
#include "app/front_ends/window/features/watch/pages/needs.h"
#include "app/front_ends/window/features/watch/pages/pages.h"
#include "app/front_ends/window/features/watch/pages/pane.h"
#include "app/front_ends/window/features/watch/questions.h"
#include "app/front_ends/window/features/watch/requests.h"
#include "app/front_ends/window/features/watch/watch_state.h"
#include "app/simulation/analysis/entries.h"
#include "app/simulation/scenario/predicate.h"

namespace ui {
namespace {

using why::Standing;

// Another question is shown from its top.
struct DrawnQuestion {
  why::Question question;
};

const char* standing_title(Standing standing) {
  switch (standing) {
    case Standing::kHasIt:
      return tr_later("Has it");
    case Standing::kVoted:
      return tr_later("Has voted");
    case Standing::kAnswerOnItsWay:
      return tr_later("Answer on its way");
    case Standing::kWritesIt:
      return tr_later("Writes it");
    case Standing::kOnItsWay:
      return tr_later("On its way");
    case Standing::kHeld:
      return tr_later("Held");
    case Standing::kDiskStalled:
      return tr_later("Disk stalled");
    case Standing::kLost:
      return tr_later("Lost");
    case Standing::kRefused:
      return tr_later("Refused");
    case Standing::kIgnored:
      return tr_later("Ignored");
    case Standing::kNotSentYet:
      return tr_later("Not sent yet");
    case Standing::kLacksIt:
      return tr_later("Lacks it");
    case Standing::kPaused:
      return tr_later("Paused");
    case Standing::kHalted:
      return tr_later("Halted");
    case Standing::kDown:
      return tr_later("Down");
    case Standing::kWaits:
      break;
  }
  return tr_later("Waits");
}

Piece go_there(const PanelContext& c, const std::string& name, const why::Cause& cause) {
  return drawing::chip(name,
                       {.label = tr("Go there"),
                        .kind = ButtonKind::kQuiet,
                        .tip = {cause.text.text(), tr("tick {1}", sim::screen_text(cause.at.at))}},
                       c.sends(GoToPosition{cause.at}));
}

void draw_bearing_difference(const PanelContext& c, Column& page,
                             const why::Difference& difference) {
  const scene::Style style =
      difference.suspicion ? page.type().body : colored(page.type().body, page.theme().danger);
  page.paragraph(why::sentence(difference.text).text(), bold(style));
  page.flow({go_there(c, "answer.difference", difference.cause)});
}

// The buttons stand right below the answer, so that no window is too low to show them.
void draw_ways_on(PanelContext& c, Column& page, const Asking::Open& open) {
  const why::Answer* answer = open.shown();
  const why::EntryId entry = open.question.entry;
  // During a visit, the buttons keep their room, so that the chain stays under the pointer.
  const bool enabled = !open.visit;
  const bool missing = answer != nullptr && answer->holds && answer->goal;

  page.paragraph(open.searched.text(), page.type().soft);
  Pieces buttons;
  if (missing && !answer->never) {
    buttons.push_back(piece::button("answer.show",
                                    {.label = tr("Show a run in which it happens"),
                                     .kind = ButtonKind::kPrimary,
                                     .enabled = enabled},
                                    c.sends(ShowWayOn{})));
  } else if (missing && analysis::committed_term(c.view, entry.index).value != 0) {
    buttons.push_back(piece::button(
        "answer.winner",
        {.label = tr("Show the committed entry"), .kind = ButtonKind::kPrimary, .enabled = enabled},
        [&c, entry] {
          c.state.own<WatchState>().logs.show = entry.index.value;
          c.out.emplace_back(why::Question{why::Asks::kNotCommitted, {}, {entry.index, {}}});
        }));
  }
  if (missing && !answer->never && open.question.asks == why::Asks::kNotCommitted) {
    buttons.push_back(
        piece::button("answer.stops", {.label = tr("Stop when…"), .enabled = enabled}, [&c, entry] {
          // The menu of an entry belongs to a node, but is the same for all.
          const scene::Target selected = c.state.selected;
          open_menu_on(c.state, scene::Target::of_node(c.view.nodes.front().id));
          c.state.selected = selected;
          c.state.own<WatchState>().menu_entry = {entry.index, entry.term};
        }));
  }
  if (open.asked_at != (open.visit ? open.visit->from : c.view.position)) {
    buttons.push_back(piece::button(
        "answer.back",
        {.label = tr("Back to tick {1}", sim::screen_text(open.asked_at.at)), .enabled = enabled},
        c.sends(GoToPosition{open.asked_at})));
  }
  if (!open.earlier.empty()) {
    buttons.push_back(piece::button("answer.earlier",
                                    {.label = tr("Previous question"),
                                     .tip = {why::title(open.earlier.back().question).text()}},
                                    c.sends(GoBackToQuestion{})));
  }
  if (answer != nullptr && !answer->chain.links.empty() && !open.shows_way)
    buttons.push_back(c.part<LessonButtons>().of_answer(c, open.question, enabled));
  if (!buttons.empty()) page.flow(buttons);
}

void draw_other_runs(const PanelContext& c, Column& page, const std::string& name,
                     const why::Link& link) {
  const Asking& asking = c.part<Asking>();
  // An option with which the run has begun is no command that a replay could leave out.
  if (!asking.can_try_without() || link.at.events == 0) return;
  Pieces buttons;
  const auto offer = [&](const std::string& widget, const std::string& option,
                         ButtonOptions button) {
    const why::OtherRun change{link.at.events, option};
    const auto tried = asking.open()->tried.find(change);
    button.tip.more = tr("Your run stays as it is");
    if (tried == asking.open()->tried.end())
      return buttons.push_back(drawing::chip(widget, button, c.sends(change)));
    page.gap(Gap::kSmall);
    page.accented([&](Column& end) { end.text(tried->second.text(), page.type().body); });
  };
  offer(name, "",
        {.label = tr("Try without"),
         .kind = link.is_root ? ButtonKind::kPrimary : ButtonKind::kPlain,
         .tip = {tr("Play the run again without this command")}});
  for (const std::string& option : asking.open()->shown()->chain.remedies) {
    if (!link.is_root) break;
    offer(name + ":" + option, option,
          {.label = tr("Try with {1}", option),
           .tip = {tr("Play the run again, with this option on from here")}});
  }
  if (!buttons.empty()) page.flow(buttons, Gap::kSmall);
}

// Returns the answer's events to which no other button leads.
std::vector<why::Cause> further_events(const why::Answer& answer) {
  std::vector<why::Cause> events = answer.events;
  const auto drop = [&events](const sim::Position& at) {
    std::erase_if(events, [&at](const why::Cause& one) { return one.at == at; });
  };
  for (const why::Link& link : answer.chain.links) drop(link.at);
  for (const why::NodeLine& line : answer.nodes) {
    if (line.cause) drop(line.cause->at);
  }
  if (answer.difference) drop(answer.difference->cause.at);
  // What has happened after a value was set is no cause of that value.
  if (!why::asks_for_missing_thing(answer.question) && !answer.chain.links.empty()) {
    const auto set_at = answer.chain.links.back().at.events;
    std::erase_if(events, [set_at](const why::Cause& one) { return one.at.events > set_at; });
  }
  return events;
}

void draw_conditions(Column& page, const why::Answer& answer) {
  if (answer.conditions.empty()) return;
  page.rule();
  page.heading(tr("Conditions"));
  for (const why::Condition& condition : answer.conditions) {
    const Piece sign = condition.holds ? piece::icon(scene::Icon::kCheck, page.theme().ink2)
                                       : drawing::undecided();
    const scene::Style style = condition.holds ? page.type().soft : bold(page.type().body);
    page.item("", {.chosen = !condition.holds, .padding = Gap::kTight}, [&](Column& item) {
      item.between({sign}, [&](Column& middle) { middle.text(condition.text.text(), style); },
                   {condition.holds ? piece::none() : piece::label(tr("not so"), style)});
    });
  }
}

void draw_standings(const PanelContext& c, Column& page, const why::Answer& answer) {
  if (answer.nodes.empty()) return;
  const Type& type = page.type();
  page.rule();
  page.heading(tr("Where things stand"));
  for (const why::NodeLine& line : answer.nodes) {
    const bool bad = line.standing == Standing::kLost || line.standing == Standing::kDiskStalled;
    const std::string node = words::names({line.node});
    const auto texts = [&](Column& middle) {
      middle.text(tr(standing_title(line.standing)),
                  bad ? colored(bold(type.body), page.theme().danger) : bold(type.body));
      middle.text(why::sentence(line.text).text(), type.small);
    };
    page.gap(Gap::kSmall);
    page.between({piece::label(node, bold(type.code))}, texts,
                 {line.cause ? go_there(c, "answer.node:" + node, *line.cause) : piece::none()});
  }
}

}  // namespace

void draw_open_question(PanelContext& c, Column& page) {
  const Asking::Open& open = *c.part<Asking>().open();
  const Type& type = page.type();
  const Piece close = close_button(page.theme(), "answer.close", c.sends(CloseQuestion{}));
  if (std::exchange(c.state.own<DrawnQuestion>().question, open.question) != open.question)
    drawing::scroll_here(page);
  const std::string title =
      open.shows_way ? tr("A run in which it happens") : why::title(open.question).text();
  page.between({},
               [&](Column& middle) {
                 const bool fits =
                     middle.surface().list().width(title, type.title) <= middle.width();
                 middle.text(title, fits && !c.layout.tabbed ? type.title : type.subtitle);
               },
               {close});
  if (open.shown() == nullptr) {
    page.paragraph(tr("At this moment, that does not exist."), type.body);
    return draw_ways_on(c, page, open);
  }
  const why::Answer& answer = *open.shown();
  if (answer.difference) draw_bearing_difference(c, page, *answer.difference);
  for (const words::Phrase& clause : answer.breaches)
    page.paragraph(why::sentence(clause).text(), colored(type.body, page.theme().danger));
  page.paragraph(why::sentences({answer.reason}).text(), bold(type.body));
  for (const words::Phrase& clause : answer.more)
    page.text(why::sentence(clause).text(), type.body);
  page.text(why::sentences({answer.chain.because}).text(), type.body);
  page.text(why::sentences(answer.chain.lacks).text(), type.soft);
  draw_ways_on(c, page, open);
  draw_chain(
      c, page, "answer.link:", answer.chain,
      [&c](Column& below, const std::string& name, const why::Link& link) {
        draw_other_runs(c, below, name, link);
      },
      c.layout.pane.h - page.used().bottom());
  draw_principles(page, answer.chain);
  if (open.question.asks == why::Asks::kViolated && can_find_needs(c)) {
    // The list stays while the user visits its commands.
    const check::Violation* violation = c.part<Asking>().experiments().searched();
    if (violation == nullptr || violation->event <= c.view.position.events)
      violation = why::violation_in_question(*c.run.session());
    if (violation != nullptr) draw_needs(c, page, *violation);
  }
  draw_conditions(page, answer);
  draw_standings(c, page, answer);
  draw_timed_events(c, page, "answer.event:", {}, further_events(answer), true);
  page.rule();
  page.text(tr("Click any value to ask why: a role, a term, a commit index, a log cell or a key."),
            type.faint);
}

void draw_node_questions(PanelContext& c, Column& page, const sim::NodeView& node) {
  if (!can_ask(c)) return;
  Pieces chips{piece::label(tr("Ask why"), page.type().faint)};
  const auto offer = [&](const std::string& label, const why::Question& question) {
    chips.push_back(drawing::chip("ask:" + why::print(question),
                                  {.label = label, .tip = {why::title(question).text()}},
                                  c.sends(question)));
  };
  if (node.role != sim::RoleName::kLeader)
    offer(tr("not leader"), {why::Asks::kNotLeader, node.id});
  if (node.id != c.view.leader) offer(tr("behind"), {why::Asks::kBehind, node.id});
  offer(tr("role"), {why::Asks::kRole, node.id});
  offer(tr("term"), {why::Asks::kTerm, node.id});
  offer(tr("vote"), {why::Asks::kVote, node.id});
  offer(tr("commit"), {why::Asks::kCommit, node.id});
  offer(tr("applied"), {why::Asks::kApplied, node.id});
  if (node.first.value > 1) offer(tr("compacted"), {why::Asks::kFirst, node.id});
  offer(tr("members"), {why::Asks::kMembers, node.id});
  page.flow(chips);
}

}  // namespace ui
