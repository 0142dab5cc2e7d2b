// The form for a question in the teacher's own words, and its list of conditions.
#include <algorithm>
#include <array>
#include <utility>

#include "app/front_ends/window/features/story/panels/story.h"
#include "app/front_ends/window/features/story/story_requests.h"

namespace ui {
namespace {

using story::OwnQuestion;
using story::Subject;

constexpr std::array<std::pair<Subject, const char*>, 6> kConditionSubjects = {
    {{Subject::kLeaders, tr_later("Leaders")},
     {Subject::kRoles, tr_later("Roles")},
     {Subject::kTerms, tr_later("Terms")},
     {Subject::kLogs, tr_later("Logs")},
     {Subject::kStores, tr_later("Stores")},
     {Subject::kClients, tr_later("Clients")}}};

constexpr std::size_t kShortReasonBytes = 60;

Piece right_mark(const Column& page, bool right) {
  const Piece mark = piece::icon(scene::Icon::kCheck, page.theme().ink);
  return right ? mark : piece::blank(mark);
}

void add_condition_list(Column& page, QuestionForm& form, std::size_t option) {
  const std::vector<story::Condition>& all = form.question.conditions();
  page.line({piece::text(tr("Option {1} is right if…", option + 1), page.type().subtitle)});
  // Back stands lower than the form's buttons, so that a double click does not hit one of those.
  page.gap(Gap::kMedium);
  page.between({},
               [&](Column& words) { words.text(form.question.moment_words(), words.type().small); },
               {piece::button("story.conditions_back", {.label = tr("Back")},
                              [&form] { form.choosing.reset(); })});
  std::vector<piece::Option> subjects;
  for (const auto& named : kConditionSubjects) {
    const Subject subject = named.first;
    const auto is_about = [subject](const story::Condition& one) { return one.subject == subject; };
    if (std::any_of(all.begin(), all.end(), is_about))
      subjects.push_back(
          {named.second, subject == form.subject, [&form, subject] { form.subject = subject; }});
  }
  page.flow({piece::choice("story.subject", std::move(subjects))}, Gap::kSmall);
  const auto add_row = [&](std::string_view holds, const std::string& sentence, bool is_true) {
    const Touch touch =
        page.item("story.holds:" + std::string(holds), {.padding = Gap::kTight}, [&](Column& row) {
          row.between({}, [&](Column& words) { words.text(sentence, words.type().body); },
                      {piece::label(is_true ? tr("true") : "", row.type().faint)});
        });
    if (!touch.clicked) return;
    form.question.choose(option, holds);
    form.choosing.reset();
  };
  add_row(story::kNoneOfTheOthers, tr("None of the others"), false);
  for (const story::Condition& one : all) {
    if (one.subject == form.subject) add_row(one.holds, one.text.text(), one.is_true);
  }
}

// Returns true if the teacher removes the option.
bool add_own_option(Column& page, QuestionForm& form, std::size_t i) {
  OwnQuestion& question = form.question;
  story::Option& option = question.words.options[i];
  const std::string number = std::to_string(i + 1);
  bool removed = false;
  page.gap(Gap::kMedium);
  page.line({right_mark(page, question.is_right(i)),
             piece::input("story.option:" + number, option.text,
                          {.hint = tr("Option {1}", i + 1), .mono = false}),
             question.words.options.size() > OwnQuestion::kLeastOptions
                 ? story_link(page, "drop_option:" + number, tr("Remove"), {},
                              [&removed] { removed = true; })
                 : piece::none()});
  page.gap(Gap::kTight);
  page.between({right_mark(page, false)}, [&](Column& rest) {
    const std::string sentence = question.condition_words(i);
    if (question.by_run) {
      rest.line({piece::grown(piece::button(
          "story.condition:" + number,
          {.label = sentence.empty() ? tr("Choose a condition…") : tr("Change the condition…")},
          [&form, i] { form.choosing = i; }))});
      if (!sentence.empty()) rest.text(tr("Right if: {1}", sentence), rest.type().small);
    } else {
      rest.line({piece::toggle("story.right:" + number, option.right),
                 piece::text(tr("This option is right"), rest.type().small)});
    }
    rest.gap(Gap::kTight);
    rest.text(tr("Reason, shown to those who choose it"), rest.type().faint);
    rest.line({piece::input(
        "story.reason:" + number, option.comment,
        {.mono = false, .lines = option.comment.size() > kShortReasonBytes ? 4U : 2U})});
  });
  return removed;
}

}  // namespace

void add_question_form(PanelContext& c, Column& page, QuestionForm& form) {
  if (form.choosing) return add_condition_list(page, form, *form.choosing);
  OwnQuestion& question = form.question;
  std::vector<story::Option>& options = question.words.options;
  const std::string lack = question.lack();
  page.line(
      {piece::button("story.add_question",
                     {.label = question.is_new() ? tr("Add this question") : tr("Keep the changes"),
                      .kind = ButtonKind::kPrimary,
                      .enabled = lack.empty()},
                     c.sends(InStory{in_story::Button::kAddQuestion})),
       piece::fill(),
       piece::button("story.drop_form", {.label = tr("Cancel")},
                     c.sends(InStory{in_story::Button::kDropQuestion}))});
  page.gap(Gap::kTight);
  std::size_t right = 0;
  while (right < options.size() && !question.is_right(right)) ++right;
  const std::string verdict = question.by_run ? tr("The run makes option {1} right.", right + 1)
                                              : tr("Not checked against the run");
  page.text(lack.empty() ? verdict : lack, page.type().small);
  page.flow({piece::either("story.decider", tr_later("The run decides"), tr_later("I decide"),
                           question.by_run)},
            Gap::kSmall);
  page.field(tr("Your question"), {piece::input("story.question", question.words.question,
                                                {.mono = false, .lines = 2})});
  std::optional<std::size_t> removed;
  for (std::size_t i = 0; i < options.size(); ++i) {
    if (add_own_option(page, form, i)) removed = i;
  }
  if (removed) options.erase(options.begin() + static_cast<std::ptrdiff_t>(*removed));
  if (options.size() >= OwnQuestion::kMostOptions) return;
  page.flow({piece::button("story.add_option", {.label = tr("Add an option")},
                           [&options] { options.emplace_back(); })},
            Gap::kSmall);
}

}  // namespace ui
