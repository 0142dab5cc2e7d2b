// The first two parts of an event's account: the input and the rules.
#include <algorithm>

#include "app/front_ends/window/common/signs.h"
#include "app/front_ends/window/features/step/pages/step.h"
#include "app/front_ends/window/features/step/step_state.h"
#include "app/support/characters/shortened.h"

namespace ui {
namespace {

Piece named_value(const Column& page, const std::string& name, const std::string& value) {
  const std::string shown = short_value(value);
  return piece::stacked(piece::label(short_value(name), page.type().faint),
                        piece::label(shown, with_face(page.type().code, shown)));
}

scene::Style style_of(const Column& page, const step::CheckedRule& rule) {
  const scene::Style style = rule.decides ? bold(page.type().body) : page.type().body;
  if (!rule.mistakes.empty()) return colored(style, page.theme().danger);
  return rule.answer ? style : colored(style, page.theme().ink3);
}

bool has_remarks(const step::CheckedRule& rule) {
  return rule.decides || !rule.mistakes.empty() || !rule.differs().empty();
}

void draw_remarks(Column& below, const step::CheckedRule& rule) {
  const Type& type = below.type();
  if (rule.decides || !rule.mistakes.empty()) below.text(rule.values.sentence.text(), type.body);
  for (const raft::Mistake mistake : rule.mistakes)
    below.text(step::mistake_words(mistake).text(), type.error);
  below.text(rule.differs().text(), colored(type.small, below.theme().warn));
  if (!rule.decides) return;
  const step::Source source = rule.source();
  below.line({drawing::link(piece::label(source.text(), colored(type.small_code, type.soft.color))),
              piece::text(std::string(source.function), type.small_code)});
}

void draw_rule(PanelContext& c, Column& page, const std::string& name,
               const step::CheckedRule& rule) {
  const Type& type = page.type();
  const std::string answer = rule.answer_words().text();
  const std::string values = rule.values.sentence.text();
  const Tip tip{values.empty() ? rule.text().text() : values, tr("Click to see the code"),
                cite_words(rule.info->cite)};
  const Piece number = piece::label(std::string(rule.info->number), type.small_code, "0");
  const scene::Style answer_style = rule.decides  ? bold(type.body)
                                    : rule.answer ? type.small
                                                  : type.faint;
  const auto draw = [&](Column& item) {
    item.between({number},
                 [&](Column& middle) { middle.text(rule.text().text(), style_of(page, rule)); },
                 {piece::label(answer, answer_style)});
    if (has_remarks(rule))
      item.between({piece::blank(number)}, [&](Column& below) { draw_remarks(below, rule); });
  };
  const Touch touch = page.item(
      name,
      {.chosen = rule.decides, .tip = tip, .padding = rule.decides ? Gap::kTight : Gap::kNone},
      draw);
  page.gap(Gap::kTight);
  if (!touch.clicked) return;
  c.state.own<StepState>().source = rule.source();
  show_dialog(c.state, Dialog::kSource);
}

void draw_rule_list(PanelContext& c, Column& page, const std::string& prefix,
                    const std::vector<step::CheckedRule>& rules) {
  // A node that resumes may check thousands.
  constexpr std::size_t kMost = 40;
  std::size_t unreached = 0, unlisted = 0;
  for (std::size_t i = 0; i < rules.size(); ++i) {
    if (!rules[i].answer && c.layout.small) {
      ++unreached;
    } else if (i >= kMost && !rules[i].decides) {
      ++unlisted;
    } else {
      draw_rule(c, page, prefix + (rules[i].decides ? "decides" : std::to_string(i)), rules[i]);
    }
  }
  if (unreached + unlisted > 0) page.gap(Gap::kTight);
  if (unlisted > 0) page.text(tr("and {1} more", unlisted), page.type().faint);
  if (unreached > 0) page.text(tr("Rules not reached: {1}", unreached), page.type().faint);
}

void draw_reported(PanelContext& c, Column& page, const step::Account& account) {
  if (!account.reported.empty()) draw_step_section(c, page, tr("What it reports"));
  for (const words::Narration& told : account.reported) {
    page.text(told.what.capitalised().text(), page.type().body);
    page.text(told.reason.capitalised().text(), page.type().small);
  }
  if (!account.reference) return;
  draw_step_section(c, page, tr("What the reference would check"));
  page.text(account.reference->unknown.text(), page.type().soft);
  draw_rule_list(c, page, "step.reference:", account.reference->rules);
}

}  // namespace

std::string cite_words(std::string_view cite) {
  const std::size_t blank = cite.find(' ');
  if (blank == std::string_view::npos) return std::string(cite);
  const std::string_view number = cite.substr(blank + 1);
  return cite.starts_with("figure") ? tr("figure {1}", number) : tr("thesis {1}", number);
}

Piece link_to_event(const PanelContext& c, const Column& page, const std::string& name,
                    const step::Link& link) {
  return piece::touchable(
      name,
      drawing::link(
          piece::text(link.text.text(), colored(page.type().small, page.type().body.color))),
      {tr("Click to go to this event")}, c.sends(GoToEvent{link.at.events}));
}

void draw_step_input(PanelContext& c, Column& page, const step::Account& account) {
  const Type& type = page.type();
  const std::string title = account.input.title.text();
  if (c.layout.tabbed) {
    page.text(account.input.title.capitalised().text(), bold(type.body));
  } else {
    page.line({piece::label(tr("This event"), c.layout.small ? type.subtitle : type.title),
               piece::fill(), piece::text(title, type.body)});
  }
  const step::Input& input = account.input;
  Pieces fields;
  for (const step::Field& field : input.written.empty() ? input.fields : input.written) {
    // The title names the sender.
    if (input.written.empty() && (field.name == "leaderId" || field.name == "candidateId"))
      continue;
    fields.push_back(named_value(page, field.name, field.value.shown().text()));
    fields.push_back(piece::space(Gap::kNone));
  }
  // The rules below count this tick, too.
  if (input.kind == step::Input::Kind::kTimer && !fields.empty() && !account.nodes.empty())
    fields.push_back(piece::label(tr("before this event"), type.faint));
  if (!fields.empty()) page.flow(fields, Gap::kSmall);
  const auto draw_link = [&](const char* name, const std::string& label,
                             const std::optional<step::Link>& link) {
    if (link)
      page.line({piece::label(label, type.faint, tr("Answers") + " "),
                 link_to_event(c, page, name, *link)});
  };
  draw_link("step.sent", tr("Sent by"), input.sent);
  draw_link("step.answers", tr("Answers"), input.answers);
}

void draw_step_rules(PanelContext& c, Column& page, const step::Account& account,
                     const step::NodeAccount& node) {
  draw_reported(c, page, account);
  const step::CheckedRule* const decides = step::deciding(node.rules);
  if (decides == nullptr && c.view.config.program == nullptr && c.run.session() != nullptr) {
    draw_step_section(c, page, tr("What {1} checks", words::names({node.node})));
    return page.text(tr("Nothing. The event does not reach its Raft code."), page.type().soft);
  }
  if (decides == nullptr) return;
  draw_step_section(c, page, tr("What {1} checks", words::names({node.node})),
                    cite_words(decides->info->cite));
  draw_rule_list(c, page, "step.rule:", node.rules);
}

}  // namespace ui
