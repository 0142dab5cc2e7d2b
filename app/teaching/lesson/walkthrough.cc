#include "app/teaching/lesson/walkthrough.h"

#include <algorithm>

#include "app/teaching/lesson/deed.h"
#include "app/teaching/lesson/play.h"
#include "app/teaching/lesson/task_done.h"
#include "app/teaching/lesson/trims.h"
#include "app/teaching/lesson/verdict.h"

namespace lesson {

Moment moment_of(const session::Session& session) {
  return {session.branch(session.active_branch()).name, session.position()};
}

namespace {

// Progress::cursor counts parts, so it stays valid only if the translation has the same parts.
bool same_parts(const Step& one, const Step& other) {
  return std::equal(one.parts.begin(), one.parts.end(), other.parts.begin(), other.parts.end(),
                    [](const Part& a, const Part& b) { return a.index() == b.index(); });
}

// The user may have acted after the lesson's position. Passing time there would repeat those
// commands, so the lesson continues on a branch without them.
Status leave_later_commands(session::Session& session) {
  const auto& commands = session.branch(session.active_branch()).commands;
  if (commands.empty() || commands.back().at.events < session.position().events) return ok();
  RAFT_TRY(session.fork());
  return ok();
}

}  // namespace

Walkthrough::Walkthrough(Lesson lesson)
    : lesson_(std::move(lesson)), progress_(lesson_.steps.size()) {}

std::size_t Walkthrough::shown_parts() const {
  return std::min(progress().cursor + (waits_ == Waits::kNothing ? 0u : 1u),
                  shown_step().parts.size());
}

const Predict* Walkthrough::asked() const {
  if (waits_ != Waits::kAnswer) return nullptr;
  return std::get_if<Predict>(&shown_step().parts[progress().cursor]);
}

const Predict* Walkthrough::open_again() const {
  if (open_again_.empty()) return nullptr;
  for (const Predict* predict : parts_of<Predict>(shown_step())) {
    if (is_open_again(*predict)) return predict;
  }
  return nullptr;
}

std::optional<std::size_t> Walkthrough::answer_to(const Predict& predict) const {
  const auto found = answers_.find(predict.index);
  return found == answers_.end() ? std::nullopt : found->second;
}

bool Walkthrough::decided(const Predict& predict) const {
  if (!answers_.contains(predict.index)) return false;
  const Step& step = lesson_.steps[predict.step];
  const Part* by = decides(step, predict);
  return by == nullptr || by < step.parts.data() + progress_[predict.step].cursor;
}

bool Walkthrough::has_verdict(const Predict& predict) const {
  const auto answer = answer_to(predict);
  return answer &&
         (!predict.choices[*answer].holds || (decided(predict) && judged_.contains(predict.index)));
}

Score Walkthrough::score() const {
  Score score;
  for (const Predict* predict : parts_of<Predict>(lesson_.steps)) {
    ++score.asked;
    const auto answer = answer_to(*predict);
    if (!answer) continue;
    ++score.answered;
    if (has_verdict(*predict) && predict->choices[*answer].right) ++score.right;
  }
  return score;
}

const Focus* Walkthrough::focus() const {
  const Focus* last = nullptr;
  for (std::size_t i = 0; i < shown_parts(); ++i) {
    if (const auto* focus = std::get_if<Focus>(&shown_step().parts[i])) last = focus;
  }
  return last;
}

Status Walkthrough::play_block(session::Session& session, const Commands& commands) {
  RAFT_TRY(leave_later_commands(session));
  if (on_block) on_block(&commands);
  const std::uint64_t first = session.position().events + 1;
  // What lies ahead was played on another branch.
  std::erase_if(trims_, [&](const auto& trim) {
    return session::is_before(session.position(), trim.second);
  });
  const std::set<std::size_t> trimmed = trimmed_lines(lesson_);
  Status played = ok();
  for (auto one = commands.statements.begin(); played && one != commands.statements.end(); ++one) {
    const sim::Position from = session.position();
    played = session.execute(*one);
    if (trimmed.contains(static_cast<std::size_t>(one->place.line)))
      trims_.emplace_back(from, session.position());
  }
  if (commands.doing == Doing::kHidden) hidden_.emplace_back(first, session.position().events);
  if (on_block) on_block(nullptr);
  return played;
}

void Walkthrough::let_run_judge(const Predict& predict, session::Session& session) {
  judge(lesson_, predict, session);
  judged_.insert(predict.index);
}

bool Walkthrough::is_hidden(std::uint64_t event) const {
  return std::any_of(hidden_.begin(), hidden_.end(), [event](const auto& range) {
    return event >= range.first && event <= range.second;
  });
}

Status Walkthrough::advance(session::Session& session) {
  furthest_ = std::max(furthest_, step_);
  Progress& now = progress();
  waits_ = Waits::kNothing;
  PartPlayer player;
  player.meet = [&](const Part& part) {
    now.here = moment_of(session);
    const auto* predict = std::get_if<Predict>(&part);
    if (predict != nullptr && !answers_.contains(predict->index)) waits_ = Waits::kAnswer;
    return waits_ == Waits::kNothing;
  };
  player.play = [&](const Commands& commands) {
    return commands.doing == Doing::kByHand ? ok() : play_block(session, commands);
  };
  player.reach = [&](const Goal& goal) -> Result<bool> {
    now.reached = now.reached || session.holds(goal.predicate);
    if (!now.reached) waits_ = Waits::kGoal;
    return now.reached;
  };
  player.judge = [&](const Predict& predict) { let_run_judge(predict, session); };
  const Status played = play_parts(lesson_, step_, now.cursor, player);
  if (!played) waits_ = Waits::kStuck;
  if (waits_ == Waits::kNothing) now.here = moment_of(session);
  return played;
}

Status Walkthrough::begin(session::Session& session) { return advance(session); }

Status Walkthrough::answer(session::Session& session, std::size_t choice) {
  const Predict* predict = asked();
  if (!predict || choice >= predict->choices.size()) return ok();
  RAFT_TRY(return_to(session));
  answers_.emplace(predict->index, choice);
  return advance(session);
}

void Walkthrough::answer_again(std::size_t choice) {
  const Predict* predict = open_again();
  if (!predict || choice >= predict->choices.size()) return;
  answers_[predict->index] = choice;
  open_again_.erase(predict->index);
}

Status Walkthrough::pass(session::Session& session) {
  const Predict* predict = asked();
  if (!predict) return ok();
  RAFT_TRY(return_to(session));
  answers_.emplace(predict->index, std::nullopt);
  return advance(session);
}

Status Walkthrough::look(session::Session& session) {
  if (!is_task_done(*this, session)) return ok();
  if (deed_of(*shown_step().goal())) {
    RAFT_TRY(return_to(session));
    RAFT_TRY(play_block(session, *shown_step().by_hand()));
  }
  progress().reached = true;
  return advance(session);
}

Status Walkthrough::show(session::Session& session) {
  if (waits_ != Waits::kGoal) return ok();
  RAFT_TRY(return_to(session));
  RAFT_TRY(leave_later_commands(session));
  if (const Commands* answer = shown_step().by_hand()) RAFT_TRY(play_block(session, *answer));
  RAFT_TRY(reach(session, *shown_step().goal()));
  progress().reached = true;
  progress().showed = true;
  return advance(session);
}

Status Walkthrough::next(session::Session& session) {
  if (at_last_step()) return ok();
  if (step_ < furthest_) return go_to(session, step_ + 1);
  RAFT_TRY(return_to(session));
  open_again_.clear();
  ++step_;
  return advance(session);
}

Status Walkthrough::go_on(session::Session& session) {
  switch (waits_) {
    case Waits::kAnswer:
      return pass(session);
    case Waits::kGoal:
      return show(session);
    case Waits::kStuck:
      return start_over(session);
    case Waits::kNothing:
      break;
  }
  return next(session);
}

Status Walkthrough::back(session::Session& session) {
  return step_ == 0 ? ok() : go_to(session, step_ - 1);
}

Status Walkthrough::go_to(session::Session& session, std::size_t step) {
  if (step > furthest_) return ok();
  step_ = step;
  open_again_.clear();
  for (const Predict* predict : parts_of<Predict>(shown_step())) {
    if (answers_.contains(predict->index) && !answer_to(*predict))
      open_again_.insert(predict->index);
  }
  RAFT_TRY(return_to(session));
  return advance(session);
}

Status Walkthrough::return_to(session::Session& session) const {
  const Moment& to = here();
  if (moment_of(session) == to) return ok();
  for (std::size_t i = 0; i < session.branches(); ++i) {
    if (session.branch(i).name != to.branch) continue;
    const session::Target target = session::AtPosition{to.at};
    return i == session.active_branch() ? session.seek(target) : session.open_branch(i, target);
  }
  return Error{Code::kNotFound, "the branch '" + to.branch + "' of the lesson is no longer there"};
}

// Replays the finished parts of a step. The model answer replaces the learner's own commands.
Status Walkthrough::replay_step(session::Session& session, std::size_t number) {
  const Step& step = lesson_.steps[number];
  const Part* const goal_at = last_of_goal(step);
  Progress& now = progress_[number];
  const bool reached =
      goal_at && goal_at - step.parts.data() < static_cast<std::ptrdiff_t>(now.cursor);
  std::size_t cursor = 0;
  PartPlayer player;
  player.meet = [&](const Part&) { return cursor < now.cursor; };
  player.play = [&](const Commands& commands) {
    return reached || commands.doing != Doing::kByHand ? play_block(session, commands) : ok();
  };
  player.reach = [&](const Goal& goal) -> Result<bool> {
    RAFT_TRY(reach(session, goal));
    return true;
  };
  player.judge = [&](const Predict& predict) { let_run_judge(predict, session); };
  RAFT_TRY(play_parts(lesson_, number, cursor, player));
  now.here = moment_of(session);
  return ok();
}

Status Walkthrough::start_over(session::Session& session) {
  const session::Target begin = session::AtPosition{};
  RAFT_TRY(session.active_branch() == 0 ? session.seek(begin) : session.open_branch(0, begin));
  for (std::size_t i = 0; i < step_; ++i) {
    progress_[i].cursor = lesson_.steps[i].parts.size();
    RAFT_TRY(replay_step(session, i));
  }
  // The later steps will be played again.
  for (std::size_t i = step_ + 1; i < progress_.size(); ++i) progress_[i] = {};
  furthest_ = step_;
  RAFT_TRY(replay_step(session, step_));
  return advance(session);
}

bool Walkthrough::retell(Lesson translation) {
  const std::vector<Step>& steps = translation.steps;
  if (!differences(lesson_, translation).empty() ||
      !std::equal(steps.begin(), steps.end(), lesson_.steps.begin(), lesson_.steps.end(),
                  same_parts))
    return false;
  copy_verdicts(lesson_, translation);
  lesson_ = std::move(translation);
  return true;
}

Status Walkthrough::resume(session::Session& session, const Walkthrough& before) {
  for (const Predict* old : parts_of<Predict>(before.lesson_.steps)) {
    const auto answer = before.answers_.find(old->index);
    if (answer == before.answers_.end()) continue;
    for (const Predict* now : parts_of<Predict>(lesson_.steps)) {
      if (now->source == old->source) answers_.emplace(now->index, answer->second);
    }
  }
  step_ = std::min(before.step_, lesson_.steps.size() - 1);
  return start_over(session);
}

}  // namespace lesson
