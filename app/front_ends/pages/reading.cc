#include "app/front_ends/pages/reading.h"

#include <algorithm>
#include <utility>

#include "app/front_ends/pages/html.h"
#include "app/front_ends/pages/tables.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/attempt.h"
#include "app/teaching/lesson/lines.h"
#include "app/teaching/lesson/verdict.h"

namespace pages {
namespace {

using words::tr;

// What the reader starts is over within this many seconds.
constexpr double kAct = 2.8;

std::string verdict_html(const lesson::Predict& question, const lesson::Choice& choice) {
  const std::string remark = lesson::contradiction(question);
  std::string html = (choice.right ? text_in("strong", "", tr("Right."))
                                   : text_in("strong", "wrong", tr("Not quite."))) +
                     " " + inline_html(choice.comment);
  for (const lesson::Choice& other : question.choices) {
    if (choice.right || !other.right) continue;
    html += element("span", attribute("class", "instead"),
                    text_in("strong", "", tr("The right answer: {1}", lesson::plain(other.text))) +
                        "<br>" + inline_html(other.comment));
  }
  return html + (remark.empty() ? "" : " " + text_in("strong", "", remark));
}

}  // namespace

std::string task_html(const SectionedLesson& outline, std::size_t number, std::size_t done,
                      bool asks, bool has_tried) {
  using State = lesson::Offer::State;
  const Section& section = outline.sections[number];
  const lesson::Task& task = *section.task;
  const std::string id = std::to_string(number);
  std::string html;
  if (!section.opening && !asks && section.sentence == nullptr) {
    const lesson::Goal& goal = *outline.lesson.steps[section.step].goal();
    html = element("p", "",
                   text_in("small", "", tr("Goal")) + " " +
                       element("strong", "", inline_html(lesson::goal_sentence(goal, task))));
  }
  if (done == task.model && section.sentence != nullptr) return html;
  if (done == task.model) return html + button({"do " + id, "again", tr("Start again"), "plain"});
  // A page has neither hints nor a console, so it shows a model answer at once.
  for (const lesson::Offer& offer : lesson::offers_of(task, done, true)) {
    const bool hides_later = asks || section.sentence != nullptr;
    if (offer.state == State::kMade || (hides_later && offer.state == State::kLater)) continue;
    const lesson::Move& move = task.moves[offer.move];
    const bool crash = move.command && std::holds_alternative<sim::Crash>(*move.command);
    html +=
        button({offer.move == done ? "do " + id : "try " + id + " " + std::to_string(offer.move),
                crash ? "crash" : "play", move.label.text(),
                offer.state == State::kNext ? "primary" : "plain", offer.can_be_pressed()});
  }
  return has_tried ? html + text_in("p", "", tr("That has not reached the goal yet.")) : html;
}

std::string turn_buttons(std::size_t section, bool goes_on, bool is_last) {
  const std::string back = "section " + std::to_string(std::max<std::size_t>(section, 1) - 1);
  const std::string next = "next " + std::to_string(section + 1);
  return button({back, "", tr("Back"), "plain", section > 0}) +
         (is_last ? "" : button({next, "", tr("Next"), "primary", goes_on}));
}

bool has_beats(const lesson::Lesson& lesson) {
  return std::any_of(lesson.steps.begin(), lesson.steps.end(),
                     [](const lesson::Step& step) { return !step.beats.empty(); });
}

std::string time_buttons(bool playing) {
  return button({"play", playing ? "pause" : "play", tr(playing ? "Pause" : "Play"), "sign"}) +
         button({"again", "again", tr("Play this part again"), "sign"});
}

std::string unanswered_words() { return tr("Choose one. The cluster shows whether it is true."); }

Reading::Reading(std::unique_ptr<SectionedLesson> outline, std::string name,
                 const scene::TextMeasure& measure, progress::Memory& memory)
    : outline_(std::move(outline)),
      name_(std::move(name)),
      memory_(memory),
      canvas_(measure),
      standings_(outline_->sections.size()) {
  recall_stored_answers();
}

// A reader who comes back to an unfinished lesson finds its questions as they were left.
void Reading::recall_stored_answers() {
  const auto questions = lesson::parts_of<lesson::Predict>(outline_->lesson.steps);
  for (const auto& [question, choice] : memory_.choices_so_far(name_, outline_->lesson)) {
    const bool may_try_again =
        has_beats(outline_->lesson) && lesson::allows_another_try(*questions[question], choice);
    (may_try_again ? tries_ : answers_)[question] = choice;
  }
  for (std::size_t i = 0; i < standings_.size(); ++i) {
    const Section& section = outline_->sections[i];
    standings_[i].decided = !section.questions.empty() && is_answered(section) && !section.task;
    if (standings_[i].decided) standings_[i].done = section.stretches.size();
  }
}

bool Reading::is_answered(const Section& section) const {
  return std::all_of(section.questions.begin(), section.questions.end(),
                     [this](const auto* question) { return answers_.contains(question->index); });
}

std::optional<std::size_t> Reading::open_section() const {
  for (std::size_t i = 0; i < standings_.size(); ++i) {
    const Section& section = outline_->sections[i];
    const bool settled = standings_[i].decided && is_answered(section);
    if (!section.questions.empty() && !settled && !standings_[i].passed) return i;
  }
  return std::nullopt;
}

const lesson::Covers& Reading::covers() const {
  static const lesson::Covers kNone;
  const Section& section = shown();
  if (standings_[current_].done == 0 && !is_answered(section)) return section.covers;
  const auto next = std::find_if(
      outline_->sections.begin() + static_cast<std::ptrdiff_t>(current_) + 1,
      outline_->sections.end(), [](const Section& one) { return !one.questions.empty(); });
  return next == outline_->sections.end() || is_answered(*next) ? kNone : section.covers_after;
}

// Plays from this position to where the reader has brought the section.
Status Reading::move(const sim::Position& from, double most, double wait) {
  const std::size_t done = standings_[current_].done;
  paused_ = false;
  inside_ = nullptr;
  tapped_ = {};
  RAFT_TRY(leave_try());
  if (from != session().position()) canvas_.arrive();
  return movement_.begin(session(), from, done == 0 ? shown().rest : shown().stretches[done - 1],
                         most, wait);
}

Status Reading::enter(std::size_t section) {
  if (section >= standings_.size()) return unknown_act("section");
  RAFT_TRY(leave_try());
  if (acted_) {
    // The reader scrolls on while an answer is being played. Its verdict must not be lost.
    RAFT_TRY(movement_.go_to(session(), 1));
    show();
    settle();
    acted_ = false;
  }
  if (outline_->sections[section].run != shown().run) canvas_.arrive();
  current_ = section;
  standings_[section].seen = true;
  for (std::size_t i = 0; i < section; ++i) standings_[i].passed = true;
  // A reader who turns the beats has seen them. One who scrolls finishes with the act `finish`.
  if (!name_.empty() && !is_looked_up_ && !shown().opening &&
      (shown().step > 0 || !shown().begins_step))
    memory_.remember_step(name_, shown().step + 1, outline_->lesson.steps.size(),
                          section + 1 == standings_.size() && has_beats(outline_->lesson));
  return move(shown().from, explain::Pace::kMost,
              presenting::seconds_before_movement(shown().sentence));
}

Status Reading::tap(scene::Point point) {
  const std::size_t done = standings_[current_].done;
  if (const std::optional<lesson::Task>& task = shown().task;
      task && shown().sentence != nullptr && done < task->model && is_answered(shown()) &&
      task->moves[done].command && canvas_.gives(point, *task->moves[done].command))
    return play_next_stretch();
  if (outline_->lesson.close_ups) tapped_ = canvas_.at(point);
  return ok();
}

Status Reading::play_next_stretch() {
  const std::size_t done = standings_[current_].done++;
  acted_ = true;
  return move(done == 0 ? shown().rest : shown().stretches[done - 1],
              shown().task ? kAct : explain::Pace::kMost);
}

Status Reading::press(std::size_t section) {
  if (section != current_) RAFT_TRY(enter(section));
  if (standings_[current_].done < shown().stretches.size()) return play_next_stretch();
  return act("again");
}

// A wrong move is played on a branch, which lasts until the next movement.
Status Reading::try_move(std::size_t section, std::size_t move_number) {
  if (section != current_) RAFT_TRY(enter(section));
  const std::size_t done = standings_[current_].done;
  const std::optional<lesson::Task>& task = shown().task;
  if (!task || done == task->model || move_number <= task->model ||
      move_number >= task->moves.size())
    return ok();
  const sim::Position from = done == 0 ? shown().rest : shown().stretches[done - 1];
  RAFT_TRY(move(from));
  RAFT_TRY(movement_.go_to(session(), 1));
  RAFT_TRY(session().fork());
  has_tried_ = true;
  acted_ = false;
  lesson::Attempt attempt(outline_->lesson.steps[shown().step], session());
  RAFT_TRY(session().act(*task->moves[move_number].command));
  attempt.follow(session());
  return movement_.begin(session(), from, session().position(), kAct);
}

Status Reading::leave_try() {
  if (!std::exchange(has_tried_, false)) return ok();
  const std::size_t branch = session().active_branch();
  canvas_.arrive();
  RAFT_TRY(session().open_branch(0, session::AtPosition{shown().rest}));
  return session().delete_branch(branch);
}

Status Reading::answer(std::size_t question, std::size_t choice) {
  for (std::size_t i = 0; i < standings_.size(); ++i) {
    for (const lesson::Predict* asked : outline_->sections[i].questions) {
      if (asked->index != question || choice >= asked->choices.size()) continue;
      if (i != current_ || inside_ != nullptr) RAFT_TRY(enter(i));
      if (!answers_.contains(question) && !tries_.contains(question) && !name_.empty())
        memory_.remember_answer(name_, progress::questions_of(outline_->lesson)[question],
                                progress::stored_number(*asked, choice),
                                asked->choices[choice].right);
      if (shown().sentence != nullptr && !answers_.contains(question) &&
          lesson::allows_another_try(*asked, choice)) {
        tries_[question] = choice;
        return ok();
      }
      answers_[question] = choice;
      if (shown().task || standings_[i].done > 0 || !is_answered(shown())) return ok();
      if (!shown().stretches.empty()) return play_next_stretch();
      acted_ = true;
      return movement_.go_to(session(), 1);
    }
  }
  return unknown_act("answer");
}

// For each section: the stretches that are done, and each question's option from 1, or 0. In a
// lesson in beats, the shown section follows.
std::string Reading::kept() {
  std::string line = "recall";
  for (std::size_t i = 0; i < standings_.size(); ++i) {
    line += " " + std::to_string(standings_[i].done);
    for (const lesson::Predict* question : outline_->sections[i].questions) {
      const auto answer = answers_.find(question->index);
      line += " " + std::to_string(answer == answers_.end() ? 0 : answer->second + 1);
    }
  }
  return has_beats(outline_->lesson) ? line + " " + std::to_string(current_) : line;
}

Status Reading::recall(std::string_view numbers) {
  for (std::size_t i = 0; i < standings_.size(); ++i) {
    const Section& section = outline_->sections[i];
    Standing& standing = standings_[i];
    standing.done = std::min(take_number(numbers), section.stretches.size());
    for (const lesson::Predict* question : section.questions) {
      const std::size_t choice = take_number(numbers);
      if (choice > 0 && choice <= question->choices.size()) answers_[question->index] = choice - 1;
    }
    standing.decided =
        standing.done == section.stretches.size() && (section.task || is_answered(section));
  }
  const std::size_t section = take_number(numbers);
  return section > 0 && section < standings_.size() ? enter(section) : move(shown().from);
}

Status Reading::look_inside(std::uint64_t event) {
  const std::vector<Section>& sections = outline_->sections;
  const auto found = std::find_if(sections.begin(), sections.end(), [event](const Section& one) {
    return !one.opening && one.end().events >= event;
  });
  if (found == sections.end()) return unknown_act("inside");
  RAFT_TRY(enter(sections.size() - 1));
  inside_ = &*found;
  movement_ = {};
  canvas_.arrive();
  return session().seek(session::AtEvent{event});
}

Status Reading::act(std::string_view line) {
  const std::string_view word = lesson::take_word(line);
  if (word == "recall") return recall(line);
  if (word == "tap") return tap(take_point(line));
  if (word == "close" || word == "answer" || word == "share") tapped_ = {};
  if (word == "close") return ok();
  const std::size_t number = take_number(line);
  const bool stays = number == current_ && standings_[current_].seen && inside_ == nullptr;
  // Fast taps on Next skip no beat unseen.
  if (word == "next" && !movement_.over()) return movement_.go_to(session(), 1);
  if (word == "section" || word == "next") return stays ? ok() : enter(number);
  if (word == "inside") return look_inside(number);
  if (word == "answer") return answer(number, take_number(line));
  if (word == "do") return press(number);
  if (word == "try") return try_move(number, take_number(line));
  if (word == "point") {
    pointed_ = {number};
  } else if (word == "look-up") {
    is_looked_up_ = true;
  } else if (word == "slide") {
    standings_[current_].slid = number;
  } else if (word == "skip" && number < standings_.size()) {
    standings_[number].passed = true;
  } else if (word == "finish") {
    const std::size_t steps = outline_->lesson.steps.size();
    if (!name_.empty() && !is_looked_up_) memory_.remember_step(name_, steps, steps, true);
  } else if (word == "share") {
    paused_ = true;
    canvas_.arrive();
    return movement_.go_to(session(), static_cast<double>(number) / 1000);
  } else if (word == "play" && !movement_.over()) {
    paused_ = !paused_;
  } else if (word == "play" || word == "again") {
    if (word == "again" && shown().task) standings_[current_].done = 0;
    acted_ = true;
    canvas_.arrive();
    return move(shown().from);
  } else {
    return unknown_act(word);
  }
  return ok();
}

// Gives the current moment to the canvas.
void Reading::show() {
  if (inside_ != nullptr) return canvas_.show(*inside_, inside_->end_cue, {});
  const Section& section = shown();
  const std::size_t done = standings_[current_].done;
  const bool over = done == section.stretches.size() && (done > 0 || is_answered(section));
  canvas_.show(section, over ? section.end_cue : section.rest_cue + done, covers());
}

// Returns false unless a run of the beat's slider has taken the picture.
bool Reading::show_sample() {
  for (const lesson::Part& part : shown().parts) {
    const auto* slider = std::get_if<lesson::Slider>(&part);
    if (slider == nullptr || shown().sentence == nullptr || !movement_.over()) continue;
    sample_.follow(*slider, std::min(standings_[current_].slid.value_or(slider->at),
                                     slider->values.size() - 1));
    canvas_.show(sample_);
    return true;
  }
  return false;
}

std::string Reading::turn_html() const {
  const Standing& standing = standings_[current_];
  const bool is_done = is_answered(shown()) && standing.done == shown().stretches.size();
  return turn_buttons(current_, is_done || standing.passed || shown().opening,
                      current_ + 1 == standings_.size());
}

// Call after show(), when a movement that the reader has started is over.
void Reading::settle() {
  Standing& standing = standings_[current_];
  standing.decided = standing.decided || standing.done == shown().stretches.size();
  if (shown().sentence == nullptr)
    standing.tables = tables_html(shown(), covers(), canvas_.shows_stores());
  standing.outcome = canvas_.description_html();
}

void Reading::add_question(const lesson::Predict& question, std::size_t section,
                           Frame& frame) const {
  const auto answer = answers_.find(question.index);
  const std::string id = std::to_string(question.index);
  if (const auto tried = tries_.find(question.index);
      tried != tries_.end() && answer == answers_.end()) {
    frame.chosen.push_back(id + " " + std::to_string(tried->second));
    frame.parts["why-" + id] = text_in("strong", "wrong", tr("Not quite. Try again.")) + " " +
                               inline_html(question.choices[tried->second].comment);
  }
  if (answer == answers_.end()) return;
  const Section& in = outline_->sections[section];
  const lesson::Choice& choice = question.choices[answer->second];
  const bool decided = standings_[section].decided;
  frame.chosen.push_back(id + " " + std::to_string(answer->second));
  frame.parts["why-" + id] =
      decided ? verdict_html(question, choice)
              : escaped(tr(in.task           ? "Now find out with the button below."
                           : is_answered(in) ? "Watch the cluster…"
                                             : "Answer the other question, too."));
  for (std::size_t i = 0; i < question.choices.size(); ++i) {
    std::string& mark = frame.parts["mark-" + id + "-" + std::to_string(i)];
    if (decided && i == answer->second)
      mark = element("span", attribute("class", "wrong"), icon("close"));
    if (decided && question.choices[i].right) mark = icon("check");
  }
}

Frame Reading::frame(double seconds, const Room& room) {
  // A beat waits before it moves, so it takes longer than the longest movement.
  if (!paused_ && !tapped_)
    movement_.pass(session(), room.calm ? 2 * explain::Pace::kMost : seconds);
  const bool settles = movement_.over() && std::exchange(acted_, false);
  show();
  // After a reload, a decided section still tells its beginning.
  const Standing& standing = standings_[current_];
  const bool recalled = inside_ == nullptr && standing.done > 0 && standing.outcome.empty();
  if (settles || (movement_.over() && recalled)) settle();
  const bool has_sample = show_sample();
  if (settles || (shown().sentence != nullptr && movement_.over())) said_ = canvas_.announcement();
  const std::optional<picture::Words> close_up = canvas_.open(session(), tapped_);
  if (!close_up) tapped_ = {};
  Frame frame;
  frame.picture = canvas_.draw(room, seconds, pointed_);
  const bool playing = !paused_ && !tapped_ && !movement_.over();
  frame.moving = playing || canvas_.moving();
  frame.share = movement_.share();
  frame.section = current_;
  frame.parts = {{"sentence", escaped(has_sample ? sample_.caption() : canvas_.sentence())},
                 {"note", canvas_.note()},
                 {"said", said_},
                 {"time", time_buttons(playing)}};
  if (has_beats(outline_->lesson)) frame.parts["turn"] = turn_html();
  const std::optional<std::size_t> open = open_section();
  if (close_up) {
    frame.parts["sentence"] = escaped(close_up->headline);
    frame.parts["said"] = canvas_.announcement();
    frame.parts["time"] = button({"close", "close", tr("Close"), "sign"});
  }
  // On a phone the picture then grows over the text, but not over the title or an open question.
  if (close_up || (canvas_.has_exhibit() && current_ > 0 && open != current_))
    frame.state.emplace_back("close-up");
  for (std::size_t i = 0; i < standings_.size(); ++i) {
    const Section& section = outline_->sections[i];
    for (const lesson::Predict* question : section.questions) add_question(*question, i, frame);
    if (section.task)
      frame.parts["task-" + std::to_string(i)] = task_html(
          *outline_, i, standings_[i].done, !is_answered(section) && !standings_[i].passed,
          has_tried_ && i == current_ && movement_.over());
    if (!standings_[i].outcome.empty()) {
      if (section.sentence == nullptr)
        frame.parts["tables-" + std::to_string(i)] = standings_[i].tables;
      frame.parts["outcome-" + std::to_string(i)] = standings_[i].outcome;
    }
    if (!section.questions.empty())
      frame.parts["skip-" + std::to_string(i)] =
          open == i
              ? button({"skip " + std::to_string(i), "", tr("Skip the question, and read on")})
              : "";
    if (open && i > *open) frame.veiled.push_back(i);
  }
  return frame;
}

}  // namespace pages
