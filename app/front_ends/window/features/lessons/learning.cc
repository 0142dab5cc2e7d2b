#include "app/front_ends/window/features/lessons/learning.h"

#include <algorithm>
#include <utility>

#include "app/checking/file_kinds/output_guard.h"
#include "app/front_ends/window/features/lessons/guide.h"
#include "app/front_ends/window/features/lessons/puzzling.h"
#include "app/front_ends/window/state/lesson_run.h"
#include "app/front_ends/window/state/outside.h"
#include "app/front_ends/window/state/puzzle_run.h"
#include "app/front_ends/window/state/ui_state.h"
#include "app/presenting/for_student/sections.h"
#include "app/support/files/whole_file.h"
#include "app/support/os/paths.h"
#include "app/teaching/lesson/library.h"
#include "app/teaching/progress/hand_in.h"
#include "app/teaching/progress/schedule.h"

namespace ui {

using words::tr;

namespace {

namespace fs = std::filesystem;

// Returns the canonical path of a lesson, or an empty string if the lesson is bundled.
std::string own_file(const std::string& path) {
  return lesson::comes_along(path) ? "" : os::resolved(path);
}

}  // namespace

Learning::Learning(UiState& state, Guide& guide, Puzzling& puzzling)
    : state_(state), guide_(guide), puzzling_(puzzling) {}

void Learning::follow() {
  constexpr std::chrono::seconds kBetween{1};
  if (const auto now = std::chrono::steady_clock::now(); now - refreshed_ > kBetween) {
    refreshed_ = now;
    memory_.refresh();
  }
  const LessonRun* run = guide_.lesson();
  if (run != nullptr) {
    look(*run);
  } else {
    answers_.clear();
    look_at_puzzle();
  }
  note_place();
  if (round_ && (run == nullptr || lesson::name_of(run->path()) != round_->question().lesson))
    round_.reset();
  if (std::string problem = memory_.take_problem(); !problem.empty())
    state_.notice = std::move(problem);
}

void Learning::note_place() {
  const LessonRun* run = guide_.lesson();
  const bool learns =
      run != nullptr && !run->is_on_trial() && !has_audience(state_) && looked_up_.empty();
  const bool is_home = state_.shown.has(Show::kCourse) || puzzling_.puzzle() != nullptr;
  state_.learner.screen = is_home ? "course" : learns ? "lesson" : "";
  if (!learns) return;
  if (run->path() != std::exchange(noted_path_, run->path()))
    state_.learner.lesson = os::resolved(run->path());
  state_.learner.beat = static_cast<int>(run->walk().beat());
}

bool Learning::has_ended_in_lesson() const {
  std::error_code ignored;
  return guide_.lesson() == nullptr && state_.learner.screen == "lesson" &&
         fs::exists(state_.learner.lesson, ignored);
}

void Learning::look(const LessonRun& run) {
  const lesson::Walkthrough& walk = run.walk();
  Seen now{walk.lesson().steps.data(), run.path(),     {}, walk.reached_step(),
           walk.reached_beat() > 0,    walk.finished()};
  // The author's run has judged all questions already, so an answer need not wait for its task.
  const presenting::SectionedLesson* judged = run.sections();
  for (const auto* predict : lesson::parts_of<lesson::Predict>(walk.lesson().steps)) {
    const bool counts = judged != nullptr || walk.has_verdict(*predict);
    const std::vector<std::size_t> tries = walk.tries_at(*predict);
    const auto answer = tries.empty() ? walk.answer_to(*predict) : tries.front();
    now.answers.push_back(counts ? answer : std::nullopt);
  }
  if (now == seen_) return;
  const std::string name = lesson::name_of(run.path());
  // A lesson keeps its answers when it is reloaded or switches language.
  if (name != lesson::name_of(seen_.path)) answers_.clear();
  if (!now.has_moved || name != looked_up_) looked_up_.clear();
  seen_ = now;
  std::map<std::string, std::size_t> answers;
  const std::vector<progress::QuestionPlace> questions = progress::questions_of(walk.lesson());
  const auto keys =
      lesson::parts_of<lesson::Predict>((judged != nullptr ? judged->lesson : walk.lesson()).steps);
  // In a lecture the answers come from the audience, or are wrong on purpose. Do not record them.
  const bool remembers = !state_.shown.has(Show::kNotes) && !run.is_on_trial();
  for (std::size_t i = 0; i < questions.size(); ++i) {
    if (!now.answers[i]) continue;
    const std::size_t choice = *now.answers[i];
    answers.emplace(questions[i].marks, choice);
    const auto before = answers_.find(questions[i].marks);
    if (!remembers || (before != answers_.end() && before->second == choice)) continue;
    memory_.remember_answer(name, questions[i],
                            progress::stored_number(*questions[i].predict, choice),
                            keys[i]->choices[choice].right);
  }
  answers_ = std::move(answers);
  // Looking at the first beat does not count as starting the lesson.
  if (!remembers || !looked_up_.empty() || (!now.has_moved && !now.finished && answers_.empty()))
    return;
  const auto known = memory_.learnt().lessons.find(name);
  const std::size_t steps = walk.lesson().steps.size();
  const bool news = known == memory_.learnt().lessons.end() || known->second.step <= now.step ||
                    known->second.steps != steps || (now.finished && !known->second.finished);
  if (news) memory_.remember_step(name, now.step + 1, steps, now.finished, own_file(run.path()));
}

// Records a solved puzzle. For a puzzle, `seen_.step` holds the number of moves.
void Learning::look_at_puzzle() {
  Seen now;
  if (const PuzzleRun* run = puzzling_.puzzle()) {
    now.path = run->path();
    now.step = static_cast<std::size_t>(run->game().count());
    now.finished = run->game().solved();
  }
  if (now == seen_) return;
  seen_ = now;
  if (now.finished) memory_.remember_solved(lesson::name_of(now.path), now.step);
}

const Learning::Catalogued& Learning::catalogued(const std::string& path) {
  std::error_code error;
  const fs::file_time_type written = fs::last_write_time(path, error);
  const auto [place, added] = catalogue_.try_emplace(path);
  Catalogued& there = place->second;
  if (!added && there.written == written) return there;
  there = {written, lesson::name_of(path), "", {}};
  const lesson::Loaded loaded = lesson::load_lesson(path);
  if (!loaded.parsed.lesson) return there;
  there.title = loaded.parsed.lesson->title;
  there.goal = loaded.parsed.lesson->goal;
  there.questions = progress::questions_of(*loaded.parsed.lesson);
  for (progress::QuestionPlace& question : there.questions) question.predict = nullptr;
  return there;
}

std::string Learning::path_of(const std::string& lesson, const std::string& file) const {
  const std::string folder = lesson::lessons_folder();
  const std::string path =
      !file.empty() || folder.empty() ? file : os::text_of(fs::path(folder) / (lesson + ".md"));
  std::error_code error;
  if (file.empty() && state_.language == words::Language::kChinese) {
    std::string translated = lesson::translation_path(path);
    if (fs::exists(translated, error)) return translated;
  }
  return fs::exists(path, error) ? path : "";
}

LessonStanding Learning::standing(const std::string& path) {
  LessonStanding out;
  const auto found = memory_.learnt().lessons.find(lesson::name_of(path));
  if (found == memory_.learnt().lessons.end()) return out;
  const progress::LessonLearnt& lesson = found->second;
  out.steps = lesson.steps;
  out.step = std::min(lesson.step, lesson.steps);
  out.finished = lesson.finished;
  std::vector<std::string> marks;
  for (const progress::QuestionPlace& question : catalogued(path).questions)
    marks.push_back(question.marks);
  out.questions = marks.size();
  out.right = progress::right_answers(lesson, marks);
  return out;
}

bool Learning::has_finished(const std::string& path) const {
  const auto found = memory_.learnt().lessons.find(lesson::name_of(path));
  return found != memory_.learnt().lessons.end() && found->second.finished;
}

std::vector<NextLesson> Learning::own_lessons() {
  std::vector<NextLesson> all;
  for (const auto& [name, lesson] : memory_.learnt().lessons) {
    if (lesson.file.empty() || path_of(name, lesson.file).empty()) continue;
    const Catalogued& read = catalogued(lesson.file);
    all.push_back(
        {lesson.file, read.title, read.goal, std::min(lesson.step, lesson.steps), lesson.steps});
  }
  return all;
}

std::optional<NextLesson> Learning::begun() {
  const progress::LessonLearnt* last = nullptr;
  std::string path;
  for (const auto& [name, lesson] : memory_.learnt().lessons) {
    if (lesson.finished || lesson.step == 0 || (last != nullptr && lesson.at < last->at)) continue;
    const std::string there = path_of(name, lesson.file);
    if (there.empty()) continue;
    last = &lesson;
    path = there;
  }
  if (last == nullptr) return std::nullopt;
  const Catalogued& read = catalogued(path);
  return NextLesson{path, read.title, read.goal, std::min(last->step, last->steps), last->steps};
}

std::optional<NextLesson> Learning::next(const std::vector<LessonEntry>& entries) {
  if (auto last = begun()) return last;
  const LessonEntry *first = nullptr, *behind = nullptr;
  progress::Seconds finished_at = 0;
  bool follows = false;  // the previous entry is the most recently finished one
  for (const LessonEntry& entry : entries) {
    if (entry.lecture) continue;
    const auto found = memory_.learnt().lessons.find(entry.name);
    if (found != memory_.learnt().lessons.end() && found->second.finished) {
      if (found->second.at < finished_at) continue;
      finished_at = found->second.at;
      behind = nullptr;
      follows = true;
      continue;
    }
    if (first == nullptr) first = &entry;
    if (std::exchange(follows, false)) behind = &entry;
  }
  if (behind == nullptr) behind = first;
  if (behind == nullptr) return std::nullopt;
  return NextLesson{behind->path, behind->title, behind->goal};
}

const std::vector<AskedAgain>& Learning::to_ask_again() {
  constexpr progress::Seconds kMinute = 60;
  const progress::Seconds now = memory_.now();
  if (again_version_ == memory_.version() && again_at_ / kMinute == now / kMinute) return again_;
  again_version_ = memory_.version();
  again_at_ = now;
  again_.clear();
  for (const auto& [name, lesson] : memory_.learnt().lessons) {
    const auto due = [&](const auto& question) {
      return progress::is_due(question.second.answers, now);
    };
    if (std::none_of(lesson.questions.begin(), lesson.questions.end(), due)) continue;
    const std::string path = path_of(name, lesson.file);
    if (path.empty()) continue;
    // If the author has changed a question, its id (`marks`) is different, so it is not asked
    // again.
    for (const progress::QuestionPlace& question : catalogued(path).questions) {
      const auto found = lesson.questions.find(question.marks);
      if (found != lesson.questions.end() && due(*found))
        again_.push_back({name, question.marks, path, question.step, question.number});
    }
  }
  return again_;
}

Status Learning::lead(const std::string& path, const There& there) {
  RAFT_TRY(guide_.open(path));
  looked_up_.clear();
  guide_.pass_until(there);
  LessonRun& run = *guide_.lesson();
  run.to_top = true;
  run.to_end = 0;
  if (!run.error.empty()) return Error{Code::kUnavailable, run.error};
  if (there(run.walk())) return ok();
  return Error{Code::kNotFound, tr("{1}: the lesson no longer reaches that question", path)};
}

Status Learning::open_at(const std::string& path, std::size_t step) {
  const LessonStanding before = standing(path);
  RAFT_TRY(lead(path, [step](const lesson::Walkthrough& walk) {
    return walk.step() >= step || walk.finished();
  }));
  if (!before.finished && step >= before.step) looked_up_ = lesson::name_of(path);
  return ok();
}

// The open lesson keeps its answers.
bool Learning::go_on_in_open_lesson() {
  const auto last = begun();
  if (!last || guide_.lesson() == nullptr || !looked_up_.empty() ||
      lesson::name_of(last->path) != lesson::name_of(guide_.lesson()->path()))
    return false;
  state_.shown.close(Show::kCourse);
  state_.welcome_open = false;
  return true;
}

Status Learning::go_on() {
  const LearnerPlace place = state_.learner;
  const auto last = has_ended_in_lesson() ? NextLesson{place.lesson, "", ""} : begun();
  if (!last) return ok();
  const std::string name = lesson::name_of(last->path);
  const auto is_at_beat = [&place](const lesson::Walkthrough& walk) {
    return static_cast<int>(walk.beat()) >= place.beat || walk.beat() + 1 == walk.beats().size();
  };
  RAFT_TRY(name == lesson::name_of(place.lesson) ? lead(last->path, is_at_beat)
                                                 : open_at(last->path, last->step - 1));
  recall_answers(memory_.choices_so_far(name, guide_.lesson()->walk().lesson()));
  return ok();
}

Status Learning::open_at_end(const std::string& path) {
  RAFT_TRY(open_at(path, SIZE_MAX));
  recall_answers(memory_.last_choices(lesson::name_of(path), guide_.lesson()->walk().lesson()));
  return ok();
}

void Learning::recall_answers(const std::map<std::size_t, std::size_t>& choices) {
  lesson::Walkthrough& walk = guide_.lesson()->walk();
  walk.recall(choices);
  // These answers are stored already, so look() must not take them for new ones.
  seen_.path = guide_.lesson()->path();
  answers_.clear();
  for (const progress::QuestionPlace& question : progress::questions_of(walk.lesson())) {
    if (const auto choice = walk.answer_to(*question.predict)) answers_[question.marks] = *choice;
  }
}

Status Learning::lead_to(const AskedAgain& question) {
  asked_at_ = memory_.now();
  RAFT_TRY(lead(question.path, [&](const lesson::Walkthrough& walk) {
    if (walk.asked() == nullptr || walk.step() + 1 != question.step) return false;
    const auto all = progress::questions_of(walk.lesson());
    return std::any_of(all.begin(), all.end(), [&](const progress::QuestionPlace& one) {
      return one.predict == walk.asked() && one.marks == question.marks;
    });
  }));
  // Scroll to the question, not to the top of its step. The layout needs a few frames to settle.
  LessonRun& run = *guide_.lesson();
  run.to_top = false;
  run.to_end = 6;
  run.new_from = run.walk().shown_parts() - 1;
  return ok();
}

Status Learning::ask_again() {
  if (round_) {
    ++round_->at;
  } else {
    round_ = Round{to_ask_again(), 0};
  }
  // Skip questions that the learner has answered since the round began.
  const auto waits = [&](const AskedAgain& question) {
    return std::any_of(to_ask_again().begin(), to_ask_again().end(), [&](const AskedAgain& one) {
      return one.lesson == question.lesson && one.marks == question.marks;
    });
  };
  while (round_->at < round_->questions.size() && !waits(round_->question())) ++round_->at;
  if (round_->at < round_->questions.size()) return lead_to(round_->question());
  round_.reset();
  guide_.open_course();
  return ok();
}

std::optional<progress::Answer> Learning::answered_now() const {
  const LessonRun* run = guide_.lesson();
  if (!round_ || run == nullptr || run->movement || run->walk().waits() == lesson::Waits::kGoal)
    return std::nullopt;
  const AskedAgain& question = round_->question();
  const auto lesson = memory_.learnt().lessons.find(question.lesson);
  if (lesson == memory_.learnt().lessons.end()) return std::nullopt;
  const auto found = lesson->second.questions.find(question.marks);
  if (found == lesson->second.questions.end() || found->second.answers.empty() ||
      found->second.answers.back().at < asked_at_)
    return std::nullopt;
  return found->second.answers.back();
}

Status Learning::hand_in(const std::string& path, const std::string& name) const {
  RAFT_TRY_ASSIGN(const progress::HandedIn handed_in, progress::hand_in(memory_.learnt(), name));
  RAFT_TRY(file_kinds::guard_output({path, ".json", file_kinds::FileKind::kHandIn}));
  RAFT_TRY(files::write_file(path, progress::print_handed_in(handed_in)));
  hand_over(path);
  return ok();
}

}  // namespace ui
