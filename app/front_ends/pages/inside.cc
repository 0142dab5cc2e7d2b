#include "app/front_ends/pages/inside.h"

#include <vector>

#include "app/front_ends/pages/html.h"
#include "app/presenting/way_in.h"
#include "app/simulation/session/link.h"
#include "app/support/words/tr.h"

namespace pages {
namespace {

using words::tr;

// A node that resumes may check thousands of rules, and change as many keys.
constexpr std::size_t kMostRules = 40, kMostChanges = 12;

std::string remark_html(const std::string& text) {
  return text.empty() ? "" : text_in("p", "aside", text);
}

std::string rule_html(const step::CheckedRule& rule) {
  std::string html = text_in(rule.decides ? "strong" : "span", "", rule.text().text()) + " " +
                     text_in("small", "", rule.answer_words().text());
  if (rule.decides || !rule.mistakes.empty()) html += remark_html(rule.values.sentence.text());
  for (const raft::Mistake mistake : rule.mistakes)
    html += text_in("p", "aside broken", step::mistake_words(mistake).text());
  return element("li", rule.decides ? attribute("class", "decides") : "",
                 html + remark_html(rule.differs().text()));
}

std::string rules_html(const std::string& title, const std::vector<step::CheckedRule>& rules) {
  if (rules.empty()) return "";
  std::string items;
  std::size_t unlisted = 0;
  for (std::size_t i = 0; i < rules.size(); ++i) {
    if (i < kMostRules || rules[i].decides) {
      items += rule_html(rules[i]);
    } else {
      ++unlisted;
    }
  }
  return text_in("h3", "", title) + element("ol", attribute("class", "rules"), items) +
         (unlisted == 0 ? "" : remark_html(tr("and {1} more", unlisted)));
}

std::string changes_html(const step::NodeAccount& node) {
  std::string items;
  std::size_t count = 0;
  for (const step::Change& change : node.changes) {
    if (change.minor || ++count > kMostChanges) continue;
    const step::ShownChange shown = step::on_screen(change);
    items += text_in(
        "li", "",
        tr("{1}: {2}", shown.name.text(), shown.before.text() + " → " + shown.after.text()));
  }
  if (count > kMostChanges) items += text_in("li", "", tr("and {1} more", count - kMostChanges));
  if (count == 0) return "";
  return text_in("h3", "", tr("What changed on {1}", words::names({node.node}))) +
         element("ul", "", items);
}

// Step is a mode of the window.
std::string step_link_html(const presenting::Inside& inside, const lesson::WayIn& way,
                           const Site& site) {
  const session::Recording recording = inside.session.recording();
  if (!session::check_for_link(recording)) return "";
  const std::string run =
      session::link_to("", recording, inside.session.position(), lesson::plain(way.text));
  return element("a",
                 link_to(site.root, "start", "&window" + run + std::string(session::kLinkIntoStep)),
                 escaped(tr("Open this event in Step")));
}

}  // namespace

std::string account_html(const step::Account& account) {
  std::string input = account.input.title.capitalised().text();
  for (const step::Field& field : account.input.fields)
    input = tr("{1}, {2}", input, field.name + " " + field.value.shown().text());
  std::string html = element("p", "", text_in("strong", "", account.what.capitalised().text())) +
                     remark_html(account.why.capitalised().text()) + remark_html(input);
  if (account.reference)
    html += rules_html(tr("What the reference would check"), account.reference->rules);
  for (const step::NodeAccount& node : account.nodes)
    html += rules_html(tr("What {1} checks", words::names({node.node})), node.rules) +
            changes_html(node);
  return html;
}

Result<std::string> inside_html(const lesson::Lesson& lesson, const Site& site) {
  if (!lesson.way_in) return std::string();
  RAFT_TRY_ASSIGN(const presenting::Inside inside, presenting::look_inside(lesson));
  RAFT_TRY_ASSIGN(const step::Account account, step::Accountant().latest(inside.session));
  const std::string summary =
      element("summary", "",
              text_in("strong", "", tr("Look inside:")) + " " + inline_html(lesson.way_in->text));
  return element(
      "details",
      attribute("id", "inside") + attribute("data-event", std::to_string(account.at.events)),
      summary + account_html(account) + step_link_html(inside, *lesson.way_in, site));
}

}  // namespace pages
