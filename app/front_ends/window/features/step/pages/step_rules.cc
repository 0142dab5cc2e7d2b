// The first two parts of an event's account: the input and the rules.
#include <algorithm>
#include <set>

#include "app/explaining/step/rule_listing.h"
#include "app/front_ends/window/common/signs.h"
#include "app/front_ends/window/features/step/drawings/code_lines.h"
#include "app/front_ends/window/features/step/drawings/stage_signs.h"
#include "app/front_ends/window/features/step/pages/step.h"
#include "app/front_ends/window/features/step/step_state.h"

namespace ui {
namespace {

using Rules = std::vector<step::CheckedRule>;

// The deciding rule of every event has the same name, so its code stays open during steps.
std::string name_of_code(const step::CheckedRule& rule) {
  return rule.decides ? "decides" : std::string(rule.info->name);
}

// The Ready should stay in sight. So until the user asks for `details`, only the deciding rule has
// its whole sentence.
void draw_question(Column& card, const step::CheckedRule& rule, bool details) {
  const Type& type = card.type();
  scene::Style style = rule.decides ? type.heading : colored(type.small, type.body.color);
  if (!rule.answer) style = type.faint;
  if (!rule.mistakes.empty()) style.color = card.theme().danger;
  const std::string answer = !rule.answer          ? tr("not reached")
                             : !rule.is_question() ? ""
                             : *rule.answer        ? tr("yes")
                                                   : tr("no");
  const std::string number(details && !rule.decides ? rule.info->number : "");
  card.between({},
               [&](Column& left) {
                 left.text((number.empty() ? "" : number + ". ") + rule.text().text(), style);
               },
               {piece::label(answer, style)});
  const bool in_brief = !details && !rule.decides && rule.mistakes.empty();
  card.text((in_brief ? rule.values.brief : rule.values.sentence).text(),
            rule.decides ? type.small : type.faint);
  for (const raft::Mistake mistake : rule.mistakes)
    card.text(step::mistake_words(mistake).text(), type.error);
  draw_remark(card, rule.differs());
  draw_remark(card, rule.tinykv());
}

// "figure 2, rule 4"
std::string place_in_paper(const step::RuleInfo& info) {
  const std::string cite = cite_words(info.cite);
  return info.number.empty() ? cite : tr("{1}, rule {2}", cite, info.number);
}

// A click opens the rule's code below it, and closes it again.
void draw_rule(PanelContext& c, Column& page, const std::string& name,
               const step::CheckedRule& rule, const Rules& all) {
  std::set<std::string>& opened = c.state.own<StepState>().open_code;
  const bool open = opened.contains(name_of_code(rule));
  const auto draw_card = [&](Column& card) {
    draw_question(card, rule, c.state.own<StepState>().rules_open);
    if (!rule.decides) return;
    const std::string place = rule.source().text();
    card.gap(Gap::kTight);
    card.line({drawing::chevron(open),
               drawing::link(
                   piece::label(place.substr(place.find('/') + 1), code_style(card.theme().ink2))),
               piece::fill(), piece::text(place_in_paper(*rule.info), card.type().faint)});
  };
  const std::string values = rule.values.sentence.text();
  const ItemOptions options{.chosen = rule.decides,
                            .tip = {values.empty() ? rule.text().text() : values,
                                    open ? tr("Click to fold it") : tr("Click to see the code"),
                                    place_in_paper(*rule.info)},
                            .padding = rule.decides ? Gap::kSmall : Gap::kTight};
  if (rule.decides) page.gap(Gap::kSmall);
  if (page.item(name, options, draw_card).clicked) toggle_fold(opened, name_of_code(rule));
  if (open) {
    page.gap(Gap::kTight);
    draw_code(page, step::listing_of(rule, all, opened), name + ":", opened);
  }
  if (rule.decides || open) page.gap(Gap::kTight);
}

// Shows the decisions and the broken rules in the order of their checks, and folds the others.
void draw_rule_list(PanelContext& c, Column& page, const std::string& prefix, const Rules& rules) {
  // A node that resumes may check thousands.
  constexpr std::size_t kMostDecisions = 12, kMostOthers = 40;
  const auto draw = [&](std::size_t i) {
    draw_rule(c, page, prefix + (rules[i].decides ? "decides" : std::to_string(i)), rules[i],
              rules);
  };
  std::vector<std::size_t> others;
  for (std::size_t i = 0; i < rules.size(); ++i) {
    // A question that has let the event get to its decision holds half of the reason.
    const bool leads_there = i + 1 < rules.size() && rules[i + 1].decides &&
                             rules[i].is_question() && rules[i].answer == true;
    const bool matters = rules[i].is_decision() || !rules[i].mistakes.empty() || leads_there;
    if (rules[i].decides || (matters && i - others.size() < kMostDecisions)) {
      draw(i);
    } else {
      others.push_back(i);
    }
  }
  if (others.empty()) return;
  bool& open = c.state.own<StepState>().rules_open;
  const std::string title =
      others.size() == 1 ? tr("1 other rule") : tr("{1} other rules", others.size());
  const auto draw_title = [&](Column& item) {
    item.line({drawing::chevron(open), piece::text(title, item.type().small)});
  };
  if (page.item(prefix + "others", {.padding = Gap::kTight}, draw_title).clicked) open = !open;
  if (!open) return;
  for (std::size_t i = 0; i < std::min(others.size(), kMostOthers); ++i) draw(others[i]);
  if (others.size() > kMostOthers)
    page.text(tr("and {1} more", others.size() - kMostOthers), page.type().faint);
}

void draw_reported(PanelContext& c, Column& page, const step::Account& account) {
  if (!account.reported.empty()) draw_step_section(page, tr("What it reports"));
  for (const words::Narration& told : account.reported) {
    page.text(told.what.capitalised().text(), page.type().body);
    page.text(told.reason.capitalised().text(), page.type().small);
  }
  if (!account.reference) return;
  draw_step_section(page, tr("What the reference would check"));
  page.text(account.reference->unknown.text(), page.type().soft);
  draw_rule_list(c, page, "step.reference:", account.reference->rules);
}

void draw_fields(Column& page, const step::Input& input) {
  Pieces fields;
  for (const step::Field& field : input.written.empty() ? input.fields : input.written) {
    // The title names the sender.
    if (input.written.empty() && (field.name == "leaderId" || field.name == "candidateId"))
      continue;
    fields.push_back(named_value(page, field.name, short_value(field.value.shown().text())));
  }
  if (fields.empty()) return;
  // The rules below count this tick, too.
  if (input.kind == step::Input::Kind::kTimer && input.fields.size() > 1)
    fields.push_back(piece::label(tr("before this event"), page.type().faint));
  page.flow(fields, Gap::kTight);
}

}  // namespace

std::string cite_words(std::string_view cite) {
  const std::size_t blank = cite.find(' ');
  if (blank == std::string_view::npos) return std::string(cite);
  const std::string_view number = cite.substr(blank + 1);
  return cite.starts_with("figure") ? tr("figure {1}", number) : tr("thesis {1}", number);
}

void draw_step_input(PanelContext& c, Column& page, const step::Account& account) {
  const Type& type = page.type();
  const step::Input& input = account.input;
  const bool between_nodes = input.from.node != raft::kNoNode && input.to.node != raft::kNoNode &&
                             input.kind == step::Input::Kind::kMessage;
  const std::string title = between_nodes
                                ? tr("{1}, from {2}", input.type, words::names({input.from.node}))
                                : input.title.text();
  // The message may have left only later, after its sender's write.
  const Piece sent =
      !input.sent ? piece::none()
                  : piece::joined({piece::label(tr("made"), type.faint),
                                   link_to_tick(c, "step.sent", input.sent->at,
                                                {input.title.capitalised().text(),
                                                 tr("Sent by {1}", input.sent->text.text())})});
  page.between({piece::label(tr("Input"), type.heading)},
               [&](Column& middle) { middle.text(title, type.body); }, {sent});
  draw_fields(page, input);
  if (input.answers)
    page.line({piece::label(tr("Answers"), type.faint),
               link_to_event(c, page, "step.answers", *input.answers)});
}

void draw_step_rules(PanelContext& c, Column& page, const step::Account& account,
                     const step::NodeAccount& node) {
  draw_reported(c, page, account);
  const bool foreign = c.part<Stepping>().is_foreign();
  if (node.rules.empty() && !foreign) {
    page.paragraph(tr("The event does not reach {1}'s Raft code.", words::names({node.node})),
                   page.type().soft);
  }
  // Around an own core, these are the rules of the server.
  if (!node.rules.empty() && foreign)
    draw_step_section(page, tr("What {1} checks", words::names({node.node})));
  page.gap(Gap::kSmall);
  draw_rule_list(c, page, "step.rule:", node.rules);
}

}  // namespace ui
