// Ask here: the questions and tasks that the run offers at the chosen step.
#include <algorithm>

#include "app/front_ends/window/features/story/panels/story.h"
#include "app/front_ends/window/features/story/story_requests.h"

namespace ui {
namespace {

const story::Proposal* changed_proposal(const Storytelling& story, std::size_t number) {
  return story.reworded_offers().changed(story.step(), story.proposals()[number]);
}

void add_open_proposal(PanelContext& c, Column& page) {
  story::Proposal& proposal = c.part<Storytelling>().reworded();
  page.line({piece::input("story.question", proposal.question, {.mono = false, .lines = 3})});
  for (std::size_t i = 0; i < proposal.options.size(); ++i) {
    story::Option& option = proposal.options[i];
    const Piece mark = piece::icon(scene::Icon::kCheck, page.theme().ink);
    page.gap(Gap::kSmall);
    page.line(
        {option.right ? mark : piece::blank(mark),
         piece::input("story.option:" + std::to_string(i + 1), option.text, {.mono = false})});
    // In a low window the reasons would push the button out of sight.
    if (c.layout.small) continue;
    page.between({piece::blank(mark)},
                 [&](Column& rest) { rest.text(option.comment, rest.type().faint); });
  }
  page.flow({piece::button("story.add_question", {.label = tr("Add this question")},
                           c.sends(InStory{in_story::Button::kAddQuestion})),
             changed_proposal(c.part<Storytelling>(), *c.part<Storytelling>().opened) == nullptr
                 ? piece::none()
                 : piece::button("story.drop_words", {.label = tr("Cancel")},
                                 c.sends(InStory{in_story::Button::kDropQuestion}))},
            Gap::kSmall);
}

void add_closed_proposal(PanelContext& c, Column& page, std::size_t number) {
  const story::Proposal* changed = changed_proposal(c.part<Storytelling>(), number);
  const story::Proposal& proposal =
      changed == nullptr ? c.part<Storytelling>().proposals()[number] : *changed;
  const auto right = std::find_if(proposal.options.begin(), proposal.options.end(),
                                  [](const story::Option& option) { return option.right; });
  const Touch touch =
      page.item("story.proposal:" + std::to_string(number + 1), {}, [&](Column& row) {
        row.text(proposal.question, row.type().body);
        row.line({piece::text(right->text, row.type().faint)});
      });
  if (touch.clicked) c.part<Storytelling>().opened = number;
}

// Returns false if the chosen step has no question.
bool add_asked_questions(Storytelling& story, Column& page) {
  const story::Played* played = story.document()->played();
  if (played == nullptr) return false;
  const auto asked = lesson::parts_of<lesson::Predict>(played->lesson.steps[story.step()]);
  for (const lesson::Predict* one : asked) {
    page.gap(Gap::kTight);
    page.line(
        {piece::icon(scene::Icon::kCheck, page.theme().ink),
         piece::text(tr("In the story: {1}", lesson::plain(one->question)), page.type().body)});
  }
  return !asked.empty();
}

void add_tasks(PanelContext& c, Column& page) {
  const Storytelling& story = c.part<Storytelling>();
  if (story.tasks().empty()) return;
  page.rule();
  page.heading(tr("Let the student do this"));
  for (std::size_t i = 0; i < story.tasks().size(); ++i) {
    const story::Task& task = story.tasks()[i];
    page.row(task.goal, task.command,
             {piece::button("story.task:" + std::to_string(i + 1), {.label = tr("Make a task")},
                            c.sends(InStory{in_story::MakeTask{i}}))});
  }
}

}  // namespace

void add_ask(PanelContext& c, Column& page) {
  Storytelling& story = c.part<Storytelling>();
  const std::size_t step = story.step();
  if (QuestionForm* form = story.form()) return add_question_form(c, page, *form);
  page.line({c.layout.tabbed ? piece::none() : piece::label(tr("Ask here"), page.type().subtitle),
             piece::fill(),
             piece::button("story.own_question",
                           {.label = tr("Write your own"),
                            .enabled = story.document()->played() != nullptr,
                            .tip = {tr("A question in your own words")}},
                           c.sends(InStory{in_story::RewordQuestion{step, story::kNewQuestion}}))});
  const bool asks = add_asked_questions(story, page);
  if (asks && story.proposals().empty()) return add_tasks(c, page);
  page.text(
      story.proposals().empty()
          ? tr("The run offers no question after step {1}. Write your own, or choose another step.",
               step + 1)
          : tr("Students answer after step {1}. You can change the words, but the run decides what "
               "is right.",
               step + 1),
      page.type().small);
  for (std::size_t i = 0; i < story.proposals().size(); ++i) {
    page.gap(Gap::kMedium);
    if (story.opened == i) {
      page.accented([&](Column& open) { add_open_proposal(c, open); });
    } else {
      add_closed_proposal(c, page, i);
    }
  }
  add_tasks(c, page);
}

}  // namespace ui
