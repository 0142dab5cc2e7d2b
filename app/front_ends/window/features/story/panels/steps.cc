// The list of a story's steps. The chosen one is edited in place.
#include <algorithm>

#include "app/front_ends/window/features/story/panels/story.h"
#include "app/front_ends/window/features/story/story_requests.h"
#include "app/front_ends/window/widgets/key_names.h"
#include "app/teaching/lesson/deed.h"
#include "app/teaching/lesson/lines.h"
#include "app/teaching/lesson/outline/trimmed_steps.h"
#include "app/teaching/story/document/close_up_steps.h"

namespace ui {
namespace {

void add_problems(const story::Document& document, std::optional<std::size_t> step, Column& page) {
  for (const story::Problem& problem : document.problems()) {
    if (problem.step == step)
      page.paragraph(problem.text, problem.warning ? page.type().small : page.type().error);
  }
}

std::string place_of(const story::Document& document, std::size_t step, bool trimmed) {
  if (trimmed) return tr("step {1} · trimmed, without a slide", step + 1);
  const story::Played* played = document.played();
  return played == nullptr ? tr("step {1}", step + 1)
                           : tr("step {1} · to tick {2}", step + 1,
                                sim::screen_text(played->span_of(step).to.at));
}

Piece picture_of(PanelContext& c, std::size_t step) {
  return c.part<Storytelling>().document()->played() == nullptr ? piece::none()
                                                                : drawing::step_picture(c, step);
}

void add_picture_choices(PanelContext& c, Column& page) {
  Storytelling& story = c.part<Storytelling>();
  const story::Played* played = story.document()->played();
  if (played == nullptr || story.view().deck() == nullptr ||
      story::close_look_of(*played, story.step()) || story::is_text_slide(*played, story.step()))
    return;
  const bool ring = story.view().deck()->scene().needs(story.press()).form == picture::Form::kRing;
  page.flow(
      {piece::choice("story.form",
                     {{tr_later("Logs"), !ring, c.sends(InStory{in_story::ShowRing{false}})},
                      {tr_later("Ring"), ring, c.sends(InStory{in_story::ShowRing{true}})}}),
       piece::toggle("story.close_up", story.document()->has_close_up(story.step()),
                     [&c](bool on) { c.out.emplace_back(InStory{in_story::SwitchCloseUp{on}}); }),
       piece::label(tr("Close-up"), page.type().small)},
      Gap::kSmall);
}

void add_chosen_step(PanelContext& c, Column& page, bool trimmed) {
  Storytelling& story = c.part<Storytelling>();
  const story::Document& document = *story.document();
  const std::size_t step = story.step();
  page.line(
      {picture_of(c, step),
       piece::grown(piece::stacked(
           piece::input("story.step_title", story.typed.step_title,
                        {.hint = story.typed.source().steps()[step].heading.text, .mono = false}),
           piece::text(place_of(document, step, trimmed), page.type().faint)))});
  add_step_words(c, page);
  add_problems(document, step, page);
  add_picture_choices(c, page);
  const auto text_slide = [&](const char* name, const std::string& label, std::size_t place) {
    return story_link(page, name, label, {tr("Add a slide of text, without a picture")},
                      c.sends(InStory{in_story::AddTextSlide{place}}));
  };
  const bool last = step + 1 == document.steps();
  const bool walled = story.typed.has_wall();
  page.flow({story_link(page, "add_slide", walled ? tr("Add a slide") : tr("Own slide text"),
                        {walled ? tr("It shows the step's next pause, from the moment on the tape")
                                : tr("The class then gets a shorter text than readers do")},
                        c.sends(InStory{in_story::Button::kAddPress})),
             step == 0 ? text_slide("text_before", tr("Text before"), 0) : piece::none(),
             text_slide("text_after", tr("Text after"), step + 1),
             last ? piece::none()
                  : story_link(page, "join", tr("Join with step {1}", step + 2), {},
                               c.sends(InStory{in_story::JoinWithNext{step}})),
             story_link(page, "again", tr("Record again"),
                        {tr("Play on from this step's start. It and all later steps are replaced")},
                        c.sends(InStory{in_story::Button::kRecordAgain})),
             story_link(page, "remove", tr("Remove"),
                        {last ? tr("The story then ends earlier") : tr("Its time is trimmed")},
                        c.sends(InStory{in_story::RemoveStep{step}}))},
            Gap::kSmall);
}

void add_other_step(PanelContext& c, Column& page, std::size_t step, bool trimmed) {
  const story::Document& document = *c.part<Storytelling>().document();
  const bool wrong = std::any_of(
      document.problems().begin(), document.problems().end(),
      [step](const story::Problem& problem) { return problem.step == step && !problem.warning; });
  const Touch touch = page.item("story.step:" + std::to_string(step + 1), {}, [&](Column& row) {
    row.beside(picture_of(c, step), [&](Column& words) {
      const scene::Color ink = wrong ? words.theme().danger : words.theme().ink;
      words.text(document.title_of(step), colored(words.type().body, ink));
      words.line({piece::text(place_of(document, step, trimmed), words.type().faint)});
    });
  });
  if (touch.clicked) c.out.emplace_back(InStory{in_story::ChooseStep{step}});
}

void add_questions_of(PanelContext& c, Column& page, std::size_t step) {
  const story::Played* played = c.part<Storytelling>().document()->played();
  if (played == nullptr) return;
  const lesson::Step& parts = played->lesson.steps[step];
  const scene::Paint dashed = page.surface().pen().dashed(page.theme().control, 1,
                                                          length(Gap::kTight), length(Gap::kTight));
  if (parts.goal() != nullptr) {
    page.card(dashed, [&](Column& card) {
      card.text(task_line(lesson::condition_of(parts.goal()->source)), card.type().small);
      card.flow({story_link(card, "remove_task:" + std::to_string(step + 1), tr("Remove"), {},
                            c.sends(InStory{in_story::RemoveTask{step}}))},
                Gap::kTight);
    });
  }
  std::size_t number = 0;
  for (const lesson::Predict* question : lesson::parts_of<lesson::Predict>(parts)) {
    const Callback remove = c.sends(InStory{in_story::RemoveQuestion{step, number}});
    const Callback reword = c.sends(InStory{in_story::RewordQuestion{step, number}});
    const std::string name = "_question:" + std::to_string(question->index + 1);
    page.card(dashed, [&](Column& card) {
      card.between({piece::label("?", card.type().heading)}, [&](Column& words) {
        words.text(lesson::plain(question->question), words.type().small);
        if (!story::is_checked_in_story(*question))
          words.text(tr("Not checked against the run"), words.type().faint);
        words.flow({story_link(words, "reword" + name, tr("Reword"), {}, reword),
                    story_link(words, "remove" + name, tr("Remove"), {}, remove)},
                   Gap::kTight);
      });
    });
    ++number;
  }
}

}  // namespace

void add_steps(PanelContext& c, Column& page) {
  Storytelling& story = c.part<Storytelling>();
  const story::Document& document = *story.document();
  page.line({piece::input("story.title", story.typed.title,
                          {.hint = story.typed.source().title(), .mono = false})});
  page.gap(Gap::kTight);
  page.line({piece::label(tr("Subtitle"), page.type().small),
             piece::input("story.goal", story.typed.goal,
                          {.hint = story.typed.source().front().goal, .mono = false})});
  page.gap(Gap::kTight);
  const std::string name = split_path(story.file().path()).rest;
  page.line(
      {piece::text(story.file().is_unsaved() ? tr("not saved") : name, page.type().faint),
       piece::fill(),
       story_link(page, "more", story.editing.more ? tr("Less") : tr("More"),
                  {tr("The lesson's picture, and its way into Step")},
                  [&story] { story.editing.more = !story.editing.more; }),
       story_link(page, "save", tr("Save"),
                  {tr("Save the story as a lesson") + " [" + shortcut_name("Ctrl+S") + "]"},
                  c.sends(InStory{in_story::Button::kSave})),
       story_link(page, "draft", tr("Draft again"), {tr("Begin a new story from the run of Watch")},
                  c.sends(InStory{in_story::Button::kDraftAgain}))});
  add_problems(document, std::nullopt, page);
  // These two can be the cause of an error.
  const bool lost_way = !story.typed.fields.empty() && !document.way_in_event() &&
                        story.typed.fields.back().kind == story::FieldKind::kWayIn;
  if (story.editing.more || lost_way || document.source().front().card.step > document.steps())
    add_story_frame(c, page);
  std::vector<bool> trimmed;
  if (document.played() != nullptr) trimmed = story::trimmed_steps(*document.played());
  trimmed.resize(document.steps());
  for (std::size_t step = 0; step < document.steps(); ++step) {
    page.gap(step == story.step() ? Gap::kMedium : Gap::kTight);
    if (step == story.step()) {
      const scene::Box box = page.padded(0, Gap::kNone, [&](Column& all) {
        all.accented([&](Column& chosen) { add_chosen_step(c, chosen, trimmed[step]); });
      });
      if (story.turned()) page.surface().scroll_into_sight(step > 0 ? box : scene::Box{});
    } else {
      add_other_step(c, page, step, trimmed[step]);
    }
    add_questions_of(c, page, step);
  }
}

}  // namespace ui
