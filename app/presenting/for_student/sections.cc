#include "app/presenting/for_student/sections.h"

#include <algorithm>
#include <utility>

#include "app/support/characters/line_breaks.h"
#include "app/teaching/lesson/played_parts.h"
#include "app/teaching/lesson/verdict.h"

namespace presenting {
namespace {

using lesson::Commands;
using lesson::Part;

// Each move is a stretch. It ends where the first command of the next move was given. REQUIRES: the
// section's run has played the task, from `from` to `to`, and stands at its end.
void add_task(Section& section, lesson::Task task, sim::Position from, sim::Position to) {
  const std::vector<session::RecordedCommand> all = section.run->commands();
  auto next = std::find_if(all.begin(), all.end(),
                           [&](const auto& one) { return one.at.events >= from.events; });
  for (std::size_t move = 0; move + 1 < task.model; ++move) {
    const std::vector<scenario::Statement>& given = task.moves[move].statements;
    // The task was planned on a copy, where a line such as `crash leader` may have meant more.
    next += std::min(std::count_if(given.begin(), given.end(), scenario::known_command),
                     all.end() - next);
    section.stretches.push_back(next != all.end() && next->at.events < to.events ? next->at : to);
  }
  section.stretches.push_back(to);
  section.task = std::move(task);
}

// A long preparation is not played: the section starts a few ticks before it rests.
Status skip_preparation(Section& section) {
  constexpr std::uint64_t kShown = 3000;  // thousandths of a tick
  const std::uint64_t rest = section.rest.at.millis;
  if (rest <= kShown) return ok();
  RAFT_TRY(section.run->seek(session::AtTick{{rest - kShown}}));
  section.from = section.run->position();
  return ok();
}

Status add_opening(SectionedLesson& whole) {
  const lesson::Opening& opening = *whole.lesson.opening;
  RAFT_TRY_ASSIGN(session::Session run, session::Session::start(opening.config));
  whole.opening_run = std::make_unique<session::Session>(std::move(run));
  Section section;
  section.run = whole.opening_run.get();
  section.opening = true;
  std::span<const scenario::Statement> left = opening.commands.statements;
  for (; !left.empty() && !std::holds_alternative<sim::Command>(left.front().what);
       left = left.subspan(1))
    RAFT_TRY(section.run->execute(left.front()));
  section.rest = section.run->position();
  lesson::Task task = lesson::plan_task(left, nullptr, section.run->cluster());
  for (const scenario::Statement& statement : left) RAFT_TRY(section.run->execute(statement));
  add_task(section, std::move(task), section.rest, section.run->position());
  RAFT_TRY(skip_preparation(section));
  whole.sections.push_back(std::move(section));
  return ok();
}

// Returns the step's model answer, or else its goal. Returns null if the step has no task.
const Part* first_of_task(const lesson::Step& step) {
  const Commands* answer = step.by_hand();
  for (const Part& part : step.parts) {
    if (answer != nullptr && std::get_if<Commands>(&part) == answer) return &part;
  }
  return lesson::last_of_goal(step);
}

class StepReader {
 public:
  // `at` has the position before each part of the step, and its end.
  StepReader(SectionedLesson& whole, std::size_t step, const std::vector<sim::Position>& at,
             const std::optional<lesson::Task>& task)
      : whole_(whole), number_(step), step_(whole.lesson.steps[step]), at_(at), task_(task) {}

  void read() {
    begin(0);
    for (std::size_t i = 0; i < step_.parts.size(); ++i) {
      const Part& part = step_.parts[i];
      take(part, i);
      if (&part == first_of_task(step_)) {
        add_task(section_, *task_, at_[i], at_[i + 1]);
      } else if (std::holds_alternative<Commands>(part) || &part == lesson::last_of_goal(step_)) {
        move_on(at_[i + 1]);
      }
      decided_ = decided_ || &part == lesson::last_of_goal(step_);
    }
    end(step_.parts.size());
  }

 private:
  void begin(std::size_t part) {
    section_ = {};
    section_.run = whole_.run.get();
    section_.step = number_;
    section_.begins_step = part == 0;
    section_.from = section_.rest = at_[part];
    section_.pointed = pointed_;
    first_ = part;
    decided_ = false;
  }

  void end(std::size_t part) {
    section_.parts = std::span(step_.parts).subspan(first_, part - first_);
    section_.covers_after = lesson::covers_at(whole_.lesson, number_, part);
    if (section_.questions.empty() && section_.stretches.empty())
      section_.covers = section_.covers_after;
    section_.pointed_after = pointed_;
    whole_.sections.push_back(std::move(section_));
  }

  void take(const Part& part, std::size_t index) {
    const bool shown = !std::holds_alternative<lesson::Focus>(part) &&
                       !std::holds_alternative<lesson::Hint>(part) &&
                       !std::holds_alternative<lesson::Cover>(part);
    const bool begins_beat = std::count(step_.beats.begin(), step_.beats.end(), index) > 0;
    if ((decided_ && shown) || (begins_beat && index > 0)) {
      end(index);
      begin(index);
    }
    if (begins_beat)
      section_.sentence = lesson::sentence_of(whole_.lesson, {number_, index, step_.parts.size()});
    if (const auto* focus = std::get_if<lesson::Focus>(&part)) {
      section_.focus = focus;
      pointed_ = focus;
      if (section_.questions.empty() && !decided_) section_.pointed = pointed_;
    }
    if (const auto* question = std::get_if<lesson::Predict>(&part)) {
      if (section_.questions.empty())
        section_.covers = lesson::covers_at(whole_.lesson, number_, index);
      section_.questions.push_back(question);
    }
  }

  void move_on(const sim::Position& to) {
    if (!section_.stretches.empty()) {
      section_.stretches.back() = to;
    } else if (section_.questions.empty()) {
      section_.rest = to;
    } else {
      section_.stretches.push_back(to);
      decided_ = true;
    }
  }

  SectionedLesson& whole_;
  const std::size_t number_;
  const lesson::Step& step_;
  const std::vector<sim::Position>& at_;
  const std::optional<lesson::Task>& task_;
  Section section_;
  const lesson::Focus* pointed_ = nullptr;  // a focus lasts to the end of its step
  std::size_t first_ = 0;                   // the section's first part
  bool decided_ = false;                    // the section's question or task is over
};

void add_cues(Section& section, bool hides_mistakes, std::vector<Cue>& cues) {
  const auto add = [&](const sim::Position& at, const lesson::Covers& covers,
                       const lesson::Focus* focus) {
    cues.push_back({at, covers, focus == nullptr ? lesson::Focus{} : *focus, hides_mistakes});
  };
  section.rest_cue = cues.size();
  add(section.rest, section.covers, section.pointed);
  for (const sim::Position& stretch : section.stretches) {
    const bool last = &stretch == &section.stretches.back();
    add(stretch, section.covers_after, last ? section.pointed_after : section.pointed);
    cues.back().answers = !section.questions.empty();
  }
  if (section.stretches.empty() && section.pointed_after != section.pointed)
    add(section.rest, section.covers_after, section.pointed_after);
  section.end_cue = cues.size() - 1;
}

// The prose calls the nodes n1, n2 and so on, so the picture does not use the names for a class.
Status add_scene(SectionedLesson& whole, session::Session& run, ClassScene& scene) {
  std::vector<Cue> cues;
  for (Section& section : whole.sections) {
    if (section.run != &run) continue;
    section.scene = &scene;
    add_cues(section, lesson::hides_mistakes(whole.lesson, section.step), cues);
  }
  // A beginner cannot read the badge that names the run's dialect and settings.
  for (Cue& cue : cues) cue.names_changes = whole.lesson.close_ups;
  RAFT_TRY_ASSIGN(scene, ClassScene::of(run, std::move(cues)));
  return ok();
}

}  // namespace

bool Section::names_panel(std::string_view name) const {
  return focus != nullptr && presenting::names_panel(*focus, name);
}

const Section& SectionedLesson::pictured() const {
  return *std::find_if(sections.rbegin(), sections.rend(),
                       [this](const Section& one) { return one.step < lesson.card.step; });
}

double seconds_before_movement(const lesson::Text* sentence) {
  constexpr double kForColumn = 0.03, kLongest = 2.5;
  if (sentence == nullptr) return 0;
  const auto columns = static_cast<double>(characters::columns_of(lesson::plain(*sentence)));
  return std::min(kForColumn * columns, kLongest);
}

Result<std::unique_ptr<SectionedLesson>> in_sections(lesson::Lesson lesson) {
  auto whole = std::make_unique<SectionedLesson>();
  whole->lesson = std::move(lesson);
  RAFT_TRY_ASSIGN(session::Session run, lesson::boot(whole->lesson));
  whole->run = std::make_unique<session::Session>(std::move(run));
  if (whole->lesson.opening) RAFT_TRY(add_opening(*whole));
  const std::size_t first = whole->sections.size();
  const std::vector<lesson::Step>& steps = whole->lesson.steps;
  std::vector<std::optional<lesson::Task>> tasks(steps.size());
  lesson::PlayWatcher watcher;
  watcher.meet = [&](std::size_t step, std::size_t part) {
    if (part < steps[step].parts.size() && &steps[step].parts[part] == first_of_task(steps[step]))
      tasks[step] = lesson::plan_task(steps[step], whole->run->cluster());
  };
  watcher.judged = [&](const auto& asked) { lesson::judge(whole->lesson, asked, *whole->run); };
  lesson::PlayedParts played;
  RAFT_TRY(lesson::play_whole(whole->lesson, *whole->run, played, watcher));
  for (std::size_t step = 0; step < steps.size(); ++step)
    StepReader(*whole, step, played.parts[step], tasks[step]).read();
  RAFT_TRY(skip_preparation(whole->sections[first]));
  RAFT_TRY(add_scene(*whole, *whole->run, whole->scene));
  if (whole->opening_run) RAFT_TRY(add_scene(*whole, *whole->opening_run, whole->opening_scene));
  return whole;
}

}  // namespace presenting
