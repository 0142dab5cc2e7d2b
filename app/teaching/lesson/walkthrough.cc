#include "app/teaching/lesson/walkthrough.h"

#include <algorithm>
#include <utility>

#include "app/teaching/lesson/play.h"
#include "app/teaching/lesson/trims.h"
#include "app/teaching/lesson/verdict.h"

namespace lesson {

namespace {

// Progress::cursor counts parts, so it stays valid only if the translation has the same parts.
bool same_parts(const Step& one, const Step& other) {
  return std::equal(one.parts.begin(), one.parts.end(), other.parts.begin(), other.parts.end(),
                    [](const Part& a, const Part& b) { return a.index() == b.index(); });
}

}  // namespace

Walkthrough::Walkthrough(Lesson lesson)
    : lesson_(std::move(lesson)), beats_(beats_of(lesson_)), progress_(no_progress()) {}

std::vector<Walkthrough::Progress> Walkthrough::no_progress() const {
  std::vector<Progress> all(beats_.size());
  for (std::size_t i = 0; i < all.size(); ++i) all[i].cursor = beats_[i].first;
  return all;
}

std::size_t Walkthrough::first_beat_of(std::size_t step) const {
  const auto is_earlier = [step](const Beat& one) { return one.step < step; };
  return static_cast<std::size_t>(std::partition_point(beats_.begin(), beats_.end(), is_earlier) -
                                  beats_.begin());
}

std::size_t Walkthrough::place_of_answer() const {
  const Commands* answer = shown_step().by_hand();
  std::size_t place = answer == nullptr ? shown_beat().end : shown_beat().first;
  while (place < shown_beat().end && std::get_if<Commands>(&shown_step().parts[place]) != answer)
    ++place;
  return place;
}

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
  const std::size_t latest = std::min(furthest_, first_beat_of(predict.step + 1) - 1);
  return by == nullptr ||
         (beats_[latest].step == predict.step && by < step.parts.data() + progress_[latest].cursor);
}

std::vector<std::size_t> Walkthrough::tries_at(const Predict& predict) const {
  const auto found = tries_.find(predict.index);
  return found == tries_.end() ? std::vector<std::size_t>() : found->second;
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

Status Walkthrough::play_block(session::Session& session, const Commands& commands,
                               std::span<const scenario::Statement> statements) {
  RAFT_TRY(leave_later_commands(session));
  if (on_block) on_block(&commands);
  const std::uint64_t first = session.position().events + 1;
  // What lies ahead was played on another branch.
  std::erase_if(trims_, [&](const auto& trim) {
    return session::is_before(session.position(), trim.second);
  });
  const std::set<std::size_t> trimmed = trimmed_lines(lesson_);
  Status played = ok();
  for (auto one = statements.begin(); played && one != statements.end(); ++one) {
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

void Walkthrough::mark_here(const session::Session& session) {
  progress().here = moment_of(session);
  progress().digest = session.cluster().digest();
}

Status Walkthrough::play_model_answer(session::Session& session, const Commands& answer) {
  if (attempt() == nullptr) return play_block(session, answer, answer.statements);
  for (std::size_t i = attempt()->played(); i < attempt()->task().model; ++i)
    RAFT_TRY(play_block(session, answer, attempt()->task().moves[i].statements));
  return ok();
}

Status Walkthrough::advance(session::Session& session, bool asks) {
  furthest_ = std::max(furthest_, beat_);
  Progress& now = progress();
  waits_ = Waits::kNothing;
  // The author's run has the model answer at its place. So until the task is done, the commands
  // and verdicts from there up to the goal must wait.
  const auto waits_for_task = [&, answer = place_of_answer()] {
    return !now.reached && now.cursor >= answer;
  };
  PartPlayer player;
  player.meet = [&](const Part& part) {
    if (now.cursor == shown_beat().end) return false;
    const auto* predict = std::get_if<Predict>(&part);
    if (asks && predict != nullptr && !answers_.contains(predict->index)) waits_ = Waits::kAnswer;
    return waits_ == Waits::kNothing;
  };
  player.play = [&](const Commands& commands) {
    if (waits_for_task()) return ok();
    return commands.doing == Doing::kByHand ? play_model_answer(session, commands)
                                            : play_block(session, commands, commands.statements);
  };
  player.reach = [&](const Goal& goal) -> Result<bool> {
    if (!now.reached) waits_ = Waits::kGoal;
    if (!now.reached) return false;
    RAFT_TRY(leave_later_commands(session));
    RAFT_TRY(reach(session, goal));
    return true;
  };
  player.judge = [&](const Predict& predict) {
    if (!waits_for_task()) let_run_judge(predict, session);
  };
  const bool begins = now.here.branch.empty();
  const Status played = play_parts(lesson_, step(), now.cursor, player);
  mark_here(session);
  if (begins) now.begins_at = progress_[std::max<std::size_t>(beat_, 1) - 1].here.at;
  if (!played) waits_ = Waits::kStuck;
  if (waits_ != Waits::kGoal || now.attempt) return played;
  now.attempt.emplace(shown_step(), session);
  // A goal that holds already leaves the learner nothing to do.
  return session.holds(shown_step().goal()->predicate) ? finish_task(session) : ok();
}

Status Walkthrough::begin(session::Session& session) { return advance(session); }

Status Walkthrough::answer(session::Session& session, std::size_t choice) {
  const Predict* predict = asked();
  if (!predict || choice >= predict->choices.size()) return ok();
  RAFT_TRY(come_back(session));
  const std::vector<std::size_t> tries = tries_at(*predict);
  answers_.emplace(predict->index, tries.empty() ? choice : tries.front());
  return advance(session);
}

void Walkthrough::try_wrong(std::size_t choice) {
  const Predict* predict = asked();
  if (!predict || choice >= predict->choices.size()) return;
  std::vector<std::size_t>& tries = tries_[predict->index];
  if (std::count(tries.begin(), tries.end(), choice) == 0) tries.push_back(choice);
}

void Walkthrough::answer_again(std::size_t choice) {
  const Predict* predict = open_again();
  if (!predict || choice >= predict->choices.size()) return;
  answers_[predict->index] = choice;
  open_again_.erase(predict->index);
}

void Walkthrough::recall(const std::map<std::size_t, std::size_t>& earlier) {
  for (auto& [question, answer] : answers_) {
    if (!answer && earlier.contains(question)) answer = earlier.at(question);
  }
}

Status Walkthrough::pass(session::Session& session) {
  const Predict* predict = asked();
  if (!predict) return ok();
  RAFT_TRY(come_back(session));
  if (const auto tries = tries_at(*predict); !tries.empty()) return answer(session, tries.front());
  answers_.emplace(predict->index, std::nullopt);
  return advance(session);
}

Status Walkthrough::finish_task(session::Session& session) {
  progress().reached = true;
  progress().cursor = std::min(progress().cursor, place_of_answer());
  return advance(session);
}

// The learner has already given the first `skipped` statements of the next move.
Status Walkthrough::play_move(session::Session& session, std::size_t skipped) {
  Attempt& attempt = *progress().attempt;
  const std::span<const scenario::Statement> all =
      attempt.task().moves[attempt.played()].statements;
  const Commands* answer = shown_step().by_hand();
  const Status played =
      answer == nullptr ? ok() : play_block(session, *answer, all.subspan(skipped));
  mark_here(session);
  if (!played) waits_ = Waits::kStuck;
  RAFT_TRY(played);
  attempt.count_played(session);
  return attempt.played() == attempt.task().model ? finish_task(session) : ok();
}

void Walkthrough::see(session::Session& session) {
  if (waits_ == Waits::kGoal) progress().attempt->see(session);
}

Status Walkthrough::follow(session::Session& session) {
  if (waits_ != Waits::kGoal) return ok();
  if (attempt()->has_begun_next_move(session)) return play_move(session, 1);
  progress().attempt->follow(session);
  return ok();
}

Status Walkthrough::press(session::Session& session, std::size_t move) {
  if (waits_ != Waits::kGoal || attempt()->has_reached_goal()) return ok();
  const std::vector<Offer> offers = offers_of(attempt()->task(), attempt()->made(), true);
  const auto is_it = [move](const Offer& one) { return one.move == move && one.can_be_pressed(); };
  if (std::none_of(offers.begin(), offers.end(), is_it)) return ok();
  if (move == attempt()->played() && attempt()->is_on_script(session)) return play_move(session, 0);
  return progress().attempt->make(session, move);
}

Status Walkthrough::step_back(session::Session& session) {
  if (waits_ != Waits::kGoal || !attempt()->can_step_back()) return ok();
  if (progress().attempt->step_back(session)) return ok();
  RAFT_TRY(come_back(session));
  return follow(session);
}

Status Walkthrough::show(session::Session& session) {
  if (waits_ != Waits::kGoal) return ok();
  const bool is_learners = attempt()->has_reached_goal();
  RAFT_TRY(come_back(session));
  progress().showed = !is_learners;
  return finish_task(session);
}

Status Walkthrough::next(session::Session& session) {
  if (beat_ + 1 == beats_.size()) return ok();
  if (beat_ < furthest_) return go_to_beat(session, beat_ + 1);
  RAFT_TRY(come_back(session));
  open_again_.clear();
  ++beat_;
  return advance(session);
}

Status Walkthrough::go_on(session::Session& session) {
  switch (waits_) {
    case Waits::kAnswer:
      return pass(session);
    case Waits::kGoal:
      return show(session);
    case Waits::kStuck:
      return start_over(session);  // it fails again, and says why
    case Waits::kNothing:
      break;
  }
  return next(session);
}

Status Walkthrough::back(session::Session& session) {
  return beat_ == 0 ? ok() : go_to_beat(session, beat_ - 1);
}

Status Walkthrough::go_to(session::Session& session, std::size_t step) {
  return go_to_beat(session, first_beat_of(step));
}

Status Walkthrough::go_to_beat(session::Session& session, std::size_t beat) {
  if (beat > furthest_) return ok();
  beat_ = beat;
  open_again_.clear();
  for (std::size_t part = shown_beat().first; part < shown_beat().end; ++part) {
    const auto* predict = std::get_if<Predict>(&shown_step().parts[part]);
    if (predict != nullptr && answers_.contains(predict->index) && !answer_to(*predict))
      open_again_.insert(predict->index);
  }
  RAFT_TRY(come_back(session));
  return advance(session);
}

Status Walkthrough::come_back(session::Session& session) {
  // Another branch may have got the name of a deleted one.
  if (go_to_moment(session, here()) && session.cluster().digest() == progress().digest) return ok();
  return start_over(session);
}

Status Walkthrough::start_over(session::Session& session) {
  const session::Target begin = session::AtPosition{};
  RAFT_TRY(session.active_branch() == 0 ? session.seek(begin) : session.open_branch(0, begin));
  const std::size_t shown = beat_;
  const std::vector<Progress> before = std::exchange(progress_, no_progress());
  for (beat_ = 0;; ++beat_) {
    progress().reached = beat_ < shown || before[beat_].reached;
    progress().showed = before[beat_].showed;
    const Status played = advance(session, beat_ == shown);
    furthest_ = beat_;  // the later beats will be played again
    if (!played || beat_ == shown) return played;
  }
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
  const std::size_t step = std::min(before.step(), lesson_.steps.size() - 1);
  beat_ = std::min(first_beat_of(step) + before.beat_ - before.first_beat_of(before.step()),
                   first_beat_of(step + 1) - 1);
  return start_over(session);
}

}  // namespace lesson
