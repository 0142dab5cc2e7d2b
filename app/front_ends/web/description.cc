#include "app/front_ends/web/description.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "app/front_ends/pages/html.h"
#include "app/front_ends/pages/inside.h"
#include "app/front_ends/window/app.h"
#include "app/front_ends/window/features/draw_logs/setting_up.h"
#include "app/front_ends/window/features/lectures/acting.h"
#include "app/front_ends/window/features/lectures/audience.h"
#include "app/front_ends/window/features/lectures/editor/lecture_editor.h"
#include "app/front_ends/window/features/lessons/guide.h"
#include "app/front_ends/window/features/lessons/learning.h"
#include "app/front_ends/window/features/step/stepping.h"
#include "app/front_ends/window/features/story/story_start.h"
#include "app/front_ends/window/features/story/storytelling.h"
#include "app/front_ends/window/features/welcome/welcome.h"
#include "app/pictures/class_picture/description.h"
#include "app/pictures/desk_picture/log_cells.h"
#include "app/pictures/scene/target.h"
#include "app/presenting/for_class/content.h"
#include "app/simulation/teller/labels.h"
#include "app/support/characters/json_writer.h"
#include "app/support/words/server_names.h"
#include "app/support/words/tr.h"
#include "app/teaching/exercises/sheets.h"

namespace web {
namespace {

// The page shows these texts as they are, so no backslash is doubled.
json::Object spoken_json(const std::string& now, const std::vector<std::string>& events,
                         const std::vector<std::string>& nodes) {
  return {{"now", json::verbatim(now)},
          {"events", json::list_of(events, json::verbatim)},
          {"nodes", json::list_of(nodes, json::verbatim)}};
}

using words::tr;

constexpr std::size_t kEvents = 12;

std::string of_node(const sim::NodeView& node) {
  const std::string name = words::node_label(node.id);
  if (node.state == sim::NodeState::kDown) return tr("{1} is down.", name);
  if (node.state == sim::NodeState::kHalted) return tr("{1} has halted.", name);
  if (node.unknown != sim::Unknown{})  // the node comes from a trace that lacks some values
    return tr("{1}: {2}, term {3}, log up to {4}, committed up to {5}.", name,
              words::role_label(node), words::figure_text(node.term.value, node.unknown.term),
              words::figure_text(node.last.value, node.unknown.last),
              words::figure_text(node.commit.value, node.unknown.commit));
  const std::string term = std::to_string(node.term.value), last = std::to_string(node.last.value),
                    commit = std::to_string(node.commit.value);
  if (node.state == sim::NodeState::kPaused)
    return tr("{1} is paused in term {2}: log up to {3}, committed up to {4}.", name, term, last,
              commit);
  if (node.role == sim::RoleName::kLeader)
    return tr("{1} leads term {2}: log up to {3}, committed up to {4}.", name, term, last, commit);
  if (node.leader != raft::kNoNode)
    return tr("{1} follows {2} in term {3}: log up to {4}, committed up to {5}.", name,
              words::node_label(node.leader), term, last, commit);
  return tr("{1} knows no leader in term {2}: log up to {3}, committed up to {4}.", name, term,
            last, commit);
}

std::string sentence(const words::Phrase& phrase) {
  return phrase.empty() ? "" : " " + phrase.capitalised().text() + ".";
}

// The sentence that a link or a lesson has brought, and in Step the account of the event.
std::string step_html(ui::App& app) {
  const std::string& task = app.state().look_at.sentence;
  const step::Account* account =
      app.state().shown.has(ui::Show::kStep) ? app.part<ui::Stepping>().account() : nullptr;
  return (task.empty() ? "" : pages::text_in("p", "", task)) +
         (account == nullptr ? "" : pages::account_html(*account));
}

// Lessons and Step speak of single entries. Before a class, these are the words for its picture.
std::vector<std::string> logs_words(ui::App& app) {
  if (app.part<ui::Audience>().acting().is_on()) {
    const presenting::Sight& sight = app.part<ui::Audience>().sight();
    std::vector<std::string> lines = description_of(sight.content, sight.needs().form);
    lines.insert(lines.begin(), presenting::all_text_of(sight.words));
    return lines;
  }
  if (const ui::LessonRun* run = app.part<ui::Guide>().lesson();
      run != nullptr && run->walk().sentence() != nullptr &&
      !app.state().shown.has(ui::Show::kAllTools)) {
    const presenting::StudentPicture& shown = app.part<ui::Guide>().picture();
    std::vector<std::string> lines = description_of(shown.content(), shown.form());
    lines.insert(lines.begin(), lesson::plain(*run->walk().sentence()));
    return lines;
  }
  if (app.part<ui::Guide>().lesson() == nullptr && !app.state().shown.has(ui::Show::kStep))
    return {};
  presenting::Stage stage;
  app.playback().run().show_on(stage);
  constexpr auto kRows = picture::Form::kRows;
  return picture::description_of(
      presenting::content_of(stage, {.form = kRows, .hides_mistakes = true}), kRows);
}

std::string describe_set_up(ui::App& app) {
  ui::SettingUp& set_up = app.part<ui::SettingUp>();
  const exercises::Practice* practice = set_up.practice();
  const ui::Draft& draft = set_up.draft();
  std::vector<std::string> lines;
  if (practice != nullptr) {
    const exercises::Problem& problem = practice->problem();
    lines.push_back(practice->decided()
                        ? practice->verdict().text() + " " + practice->explanation().text()
                        : problem.question.text());
    for (std::size_t i = 0; i < problem.options.size(); ++i)
      lines.push_back(exercises::letter(i) + ": " + problem.options[i].text.text());
  } else {
    lines.push_back(draft.hidden ? tr("Draw logs") : draft.answers().occurrence.reason.text());
    for (std::size_t place = 0; !draft.hidden && place < draft.answers().ballots.size(); ++place)
      lines.push_back(drawn::ballot_words(draft.drawing(), place).text());
    for (const drawn::Stretch& stretch : draft.answers().stretches) {
      if (!draft.hidden)
        lines.push_back(drawn::stretch_words(stretch).text() + ": " + stretch.reason.text());
    }
  }
  const std::vector<std::string> logs{
      exercises::logs_in_words(practice != nullptr ? practice->problem()
                                                   : exercises::Problem{.drawing = draft.drawing()})
          .text()};
  return spoken_json(lines.front() + " " + app.state().notice, lines, logs).text();
}

std::string describe_lecture_editor(ui::App& app) {
  const ui::LectureEditor& editor = app.part<ui::LectureEditor>();
  std::vector<std::string> scenes;
  for (const own_lecture::DraftScene& one : editor.draft().scenes()) {
    scenes.push_back(tr("{1}: {2}", one.title(), own_lecture::summary_of(one.scene, *one.facts)) +
                     " · " + tr("{1} min", one.scene.minutes));
  }
  const std::string now = scenes.empty() ? tr("An empty lecture") : scenes[editor.chosen()];
  return spoken_json(now + " " + app.state().notice, scenes, {}).text();
}

std::string card_in_words(const story_cards::StoryCard& card) {
  return tr("{1}: {2}", card.title.text(), card.sentence.text()) + sentence(card.slides_text());
}

std::string describe_story_start(ui::App& app, const ui::StoryStart& start) {
  const story_cards::StoryOffer& offer = start.offer();
  const story_cards::StoryCard& chosen = start.chosen();
  const std::string& focus = app.gui().focus;
  std::string now = tr("What do you want to show?") + " " +
                    (offer.has_titles() ? card_in_words(chosen) : offer.doing().text()) + " " +
                    tr("The arrow keys choose, and Enter drafts.");
  std::vector<std::string> lines{offer.introduction().text()};
  const auto add = [&](const std::string& widget, const std::string& text) {
    if (widget == focus) now = text;
    if (!text.empty()) lines.push_back(text);
  };
  std::vector<std::size_t> cards = start.cards();
  cards.push_back(story_cards::StoryOffer::kEverything);
  for (const std::size_t card : cards) {
    add(ui::card_widget(card), card_in_words(offer.card(card)));
    add(ui::add_point_widget(card), start.add_label(card));
  }
  add("points.more", start.more_label());
  lines.push_back(chosen.strip_title.text());
  for (std::size_t box = 0; box < chosen.strip.size(); ++box) {
    const story_cards::CommandUse use = chosen.strip[box].use;
    const bool is_back = use == story_cards::CommandUse::kPutBack;
    add(ui::put_back_widget(box),
        ui::box_in_words(chosen.strip[box]) + " · " +
            (is_back ? story_cards::remark_on(use) : story_cards::label_of(use)).text());
  }
  for (const words::Phrase& note : chosen.notes) lines.push_back(note.text());
  for (const auto& [widget, label] : {std::pair{"points.draft", chosen.button_text().text()},
                                      {"points.back", tr("Back to the story")},
                                      {"points.cancel", tr("Cancel")},
                                      {"points.search", tr("Search again")},
                                      {"points.earlier", tr("Earlier commands")},
                                      {"points.later", tr("Later commands")},
                                      {"points.unfold", tr("Show them")}}) {
    if (focus.starts_with(widget)) now = label;
  }
  for (const std::string& text :
       {offer.last_change().text(), chosen.failure.text(), app.state().notice})
    if (!text.empty()) now += " " + text;
  std::vector<std::string> picture;
  if (chosen.deck != nullptr)
    picture = picture::description_of(chosen.deck->scene().content(chosen.press),
                                      chosen.deck->scene().needs(chosen.press).form);
  return spoken_json(now, lines, picture).text();
}

std::string describe_story(ui::App& app) {
  if (const ui::StoryStart* start = app.part<ui::Storytelling>().start())
    return describe_story_start(app, *start);
  const auto& document = *app.part<ui::Storytelling>().document();
  std::vector<std::string> steps;
  for (std::size_t step = 0; step < document.steps(); ++step)
    steps.push_back(document.title_of(step) + ": " + document.text_of(step));
  return spoken_json(app.part<ui::Storytelling>().typed.step_title + " " +
                         app.part<ui::Storytelling>().new_part() + app.state().notice,
                     steps, {})
      .text();
}

std::string describe_welcome(ui::App& app) {
  const ui::WelcomePage page = app.part<ui::Welcome>().page();
  std::vector<std::pair<std::string, std::string>> controls;  // each widget's name and words
  for (const ui::WelcomeChoice& card : page.cards) {
    controls.emplace_back(card.name, tr("{1}: {2}", card.title, card.line));
    if (card.edit)
      controls.emplace_back(card.name + ":edit", tr("{1}: {2}", card.title, card.edit_label));
    if (card.slides)
      controls.emplace_back(card.name + ":slides", tr("{1}: {2}", card.title, tr("Slides…")));
  }
  for (const ui::WelcomeChoice& link : page.links) controls.emplace_back(link.name, link.title);
  if (page.target != raft::kNoNode) controls.emplace_back("welcome.leader", tr("Crash the leader"));
  std::string now = tr("{1}: {2}", page.title, page.line) + " " +
                    tr("The arrow keys move through the choices, and Enter chooses.");
  if (!page.cards.empty()) now += " " + controls.front().second;
  std::vector<std::string> choices;
  for (const auto& [name, text] : controls) {
    if (name == app.gui().focus) now = text;
    choices.push_back(text);
  }
  if (!app.state().notice.empty()) now += " " + app.state().notice;
  return spoken_json(now, choices, picture::description_of(page.cluster, picture::Form::kRing))
      .text();
}

std::string describe_course(ui::App& app) {
  ui::Learning& learning = app.part<ui::Learning>();
  const auto next = learning.next(app.part<ui::Guide>().lessons());
  std::string now =
      tr("Course") + ". " + tr("The arrow keys move through the choices, and Enter chooses.");
  if (next) now += " " + tr("Go on: {1}", next->title);
  std::vector<std::string> choices;
  std::size_t number = 0;
  for (const lesson::Chapter& chapter : app.part<ui::Guide>().course()) {
    choices.push_back(tr("{1}: {2}", chapter.title, chapter.question));
    if (app.gui().focus == "course.chapter:" + std::to_string(++number)) now = choices.back();
    for (const lesson::Station& one : chapter.stations) {
      const bool is_done =
          one.is_puzzle ? learning.memory().solved(one.name) : learning.standing(one.path).finished;
      choices.push_back(tr(
          "{1}: {2}", one.is_puzzle ? tr("Puzzle {1}", one.number) : tr("Lesson {1}", one.number),
          one.front.title));
      if (is_done) choices.back() = tr("{1}, {2}", choices.back(), tr("done"));
      if (app.gui().focus.ends_with(":" + one.name)) now = choices.back();
    }
  }
  return spoken_json(now, choices, {}).text();
}

}  // namespace

std::string description(ui::App& app) {
  if (app.part<ui::LectureEditor>().is_shown()) return describe_lecture_editor(app);
  if (app.state().welcome_open) return describe_welcome(app);
  if (app.state().shown.has(ui::Show::kCourse)) return describe_course(app);
  if (app.state().shown.sets_up()) return describe_set_up(app);
  if (app.state().shown.has(ui::Show::kStory)) return describe_story(app);
  ui::Run& run = app.playback().run();
  const words::ServerNumbers numbers(run.first_server());
  const sim::ClusterView& view = app.view();
  const scene::Told told = run.told();
  std::string now = tr("Tick {1}.", sim::screen_text(view.position.at));
  now += sentence(told.what) + sentence(told.why);
  if (const explain::Headline& headline = app.state().headliner.headline();
      headline.topic != explain::HeadlineTopic::kEvent && !app.state().shown.has(ui::Show::kStep) &&
      !ui::has_audience(app.state()) && !app.state().shown.has(ui::Show::kComparison))
    now += sentence(headline.first);
  const auto& labels = app.part<ui::Audience>().acting().labels;
  if (const auto focused = labels.find(app.gui().focus); focused != labels.end())
    now = focused->second + " · " + now;
  for (const std::string& text : {app.state().console.error, app.state().notice})
    if (!text.empty()) now += " " + text;

  std::vector<std::string> events, nodes;
  const auto& facts = run.facts();
  for (std::size_t i = facts.size() - std::min(facts.size(), kEvents); i < facts.size(); ++i) {
    const words::Narration words = run.words(facts[i]);
    events.push_back(tr("Tick {1}.", sim::screen_text(facts[i].at)) + sentence(words.what) +
                     sentence(words.reason));
  }
  for (const sim::NodeView& node : view.nodes) nodes.push_back(of_node(node));
  return spoken_json(now, events, nodes)
      .add("logs", json::list_of(logs_words(app), json::verbatim))
      .add_verbatim("step", step_html(app))
      .text();
}

}  // namespace web
