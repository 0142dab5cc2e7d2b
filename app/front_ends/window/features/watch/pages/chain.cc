#include "app/front_ends/window/features/watch/pages/chain.h"

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <cstdint>
#include <utility>

#include "app/front_ends/window/common/signs.h"
#include "app/front_ends/window/features/watch/asking.h"
#include "app/front_ends/window/features/watch/questions.h"
#include "app/front_ends/window/features/watch/requests.h"

namespace ui {
namespace {

// How much the links show. The deciding one and the root always show all.
enum class LinkForm : std::uint8_t { kWhole, kNoValues, kSentence, kOneLine };

void draw_link_command(Column& words, const why::Link& link) {
  const Type& type = words.type();
  const std::string command = short_value(link.command);
  const std::string shown = link.line == 0 ? command : tr("line {1}: {2}", link.line, command);
  words.gap(Gap::kTight);
  words.text(shown, with_face(colored(type.small_code, type.body.color), shown));
}

// Nothing in the run has led to a command.
bool can_ask_in_turn(const PanelContext& c, const why::Link& link) {
  const Asking::Open* open = c.part<Asking>().open();
  return can_ask(c) && (link.command.empty() || link.node != raft::kNoNode) &&
         (open == nullptr || open->question != link.question);
}

// Returns the box of the link's number.
scene::Box draw_chain_link(const PanelContext& c, Column& page, const std::string& name,
                           const why::Link& link, std::size_t number, LinkForm form,
                           const DrawTrial& draw_trial) {
  if (link.is_root || link.decides) form = LinkForm::kWhole;
  const std::string tick = sim::screen_text(link.at.at);
  const Piece time = piece::touchable(
      name + ".tick",
      drawing::link(piece::label(tick, colored(page.type().small_code, page.theme().ink2))),
      {tr("Go there"), tr("tick {1}", tick)}, c.sends(VisitMoment{link.at}));
  const ItemOptions look{.chosen = link.at == c.view.position,
                         .paint = {.fill = link.is_root ? page.theme().raised : scene::Color{}}};
  const std::string sentence = why::sentence(link.text).text();
  const auto draw_sentence = [&](Column& words) {
    if (form != LinkForm::kOneLine) return words.text(sentence, bold(words.type().body));
    words.line({piece::text(sentence, bold(words.type().body))});
  };
  const auto draw_details = [&](Column& words) {
    if (form == LinkForm::kWhole) words.text(link.values.text(), words.type().small);
    if (link.command.empty() || form >= LinkForm::kSentence) return;
    draw_link_command(words, link);
    draw_trial(words, name + ".without", link);
  };
  scene::Box circle;
  const bool asks = can_ask_in_turn(c, link);
  const Touch touch =
      page.item(asks || form != LinkForm::kWhole ? name : "", look, [&](Column& item) {
        item.between({piece::located(circle, drawing::step_number(number))}, [&](Column& beside) {
          beside.between({}, draw_sentence, {time});
          draw_details(beside);
        });
      });
  const std::string question = asks ? why::title(link.question).text() : "";
  const std::string details = link.command.empty() ? link.values.text() : link.command;
  page.surface().tip(name, touch,
                     form == LinkForm::kWhole ? Tip{question, tr("Click to ask")}
                                              : Tip{sentence, details, "", question});
  if (touch.clicked && asks) c.out.emplace_back(AskInTurn{link});
  return circle;
}

}  // namespace

void draw_principles(Column& page, const why::Chain& chain) {
  const words::Phrase text = why::principles_text(chain);
  if (text.empty()) return;
  page.gap(Gap::kMedium);
  page.accented([&](Column& hint) { hint.text(text.text(), page.type().body); });
}

void draw_chain(const PanelContext& c, Column& page, const std::string& name,
                const why::Chain& chain, const DrawTrial& draw_trial, float room) {
  if (chain.links.empty()) return;
  LinkForm form = LinkForm::kWhole;
  const Column::Content draw = [&](Column& column) {
    column.rule();
    column.caption(
        tr(chain.links.front().command.empty() ? "How it came to this" : "Back to your command"),
        column.type().faint, tr("go to tick"), column.type().faint);
    std::optional<scene::Box> above;
    for (std::size_t number = chain.links.size(); number > 0; --number) {
      column.gap(Gap::kTight);
      const scene::Box circle = draw_chain_link(c, column, name + std::to_string(number),
                                                chain.links[number - 1], number, form, draw_trial);
      if (above) drawing::join_step_numbers(column.surface().pen(), *above, circle);
      above = circle;
    }
  };
  for (const LinkForm shorter : {LinkForm::kNoValues, LinkForm::kSentence, LinkForm::kOneLine}) {
    if (std::isinf(room) || height_of(c.gui, page.width(), draw) + length(Gap::kMedium) <= room)
      break;
    form = shorter;
  }
  draw(page);
}

void draw_timed_events(const PanelContext& c, Column& page, const std::string& name,
                       const words::Phrase& title, const std::vector<why::Cause>& events,
                       bool as_sentences) {
  constexpr std::size_t kMostRows = 12;
  if (events.empty()) return;
  const scene::Style time = colored(page.type().small_code, page.theme().ink2);
  const Piece widest = piece::label(sim::screen_text(events.back().at.at), time);
  const auto in_column = [&widest](Piece one) { return drawing::at_right(widest, std::move(one)); };
  page.gap(Gap::kMedium);
  page.between({in_column(piece::label(tr("tick"), page.type().faint))}, [&](Column& head) {
    head.text(title.empty() ? tr("what led to it") : title.text(), page.type().faint);
  });
  const std::size_t first = events.size() - std::min(events.size(), kMostRows);
  if (first > 0) page.text("…", page.type().faint);
  for (std::size_t i = first; i < events.size(); ++i) {
    const why::Cause& event = events[i];
    const Touch touch =
        page.item(name + std::to_string(i), {.padding = Gap::kTight}, [&](Column& item) {
          item.between(
              {in_column(drawing::link(piece::label(sim::screen_text(event.at.at), time)))},
              [&](Column& text) {
                text.text((as_sentences ? why::sentence(event.text) : event.text).text(),
                          event.at == c.view.position ? page.type().body : page.type().soft);
              });
        });
    if (touch.clicked) c.out.emplace_back(VisitMoment{event.at});
  }
}

}  // namespace ui
