#include "app/front_ends/pages/reading.h"

#include <algorithm>
#include <utility>

#include "app/explaining/explain/sentences.h"
#include "app/front_ends/pages/html.h"
#include "app/front_ends/pages/tables.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/lines.h"
#include "app/teaching/lesson/verdict.h"

namespace pages {
namespace {

using words::tr;

// What the reader starts is over within this many seconds.
constexpr double kAct = 2.8;

bool has_room_for_both(const Room& room) { return room.h >= 480; }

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

// Says where the newest write is that the step points at, or else the newest write of all. An empty
// entry counts only if there is no write, since a lesson is seldom about it.
std::string logs_sentence(const sim::ClusterView& view, std::vector<std::uint64_t> indexes) {
  constexpr std::uint64_t kLookBack = 8;
  const sim::NodeView* newest = explain::newest_log(view);
  if (newest == nullptr) return "";
  const std::uint64_t last = newest->last.value;
  const bool pointed = !indexes.empty();
  std::reverse(indexes.begin(), indexes.end());
  for (std::uint64_t back = 0; !pointed && back < std::min(last, kLookBack); ++back)
    indexes.push_back(last - back);
  std::vector<const sim::NodeView*> holders = {newest};
  for (const sim::NodeView& node : view.nodes) holders.push_back(&node);
  for (const std::uint64_t index : indexes) {
    for (const sim::NodeView* node : holders) {
      std::string what = explain::entry_sentences(view, *node, index).what;
      if (!what.empty() && !node->log->entry({index})->data.empty()) return what;
    }
  }
  return explain::entry_sentences(view, *newest, last).what;
}

}  // namespace

std::string task_button(const Section& section, std::size_t number, std::size_t done) {
  const std::string act = "do " + std::to_string(number);
  if (done == section.stretches.size()) return button({act, "again", tr("Start again"), "plain"});
  return button({act, section.stretches[done].icon, section.stretches[done].label, "primary"});
}

std::string time_buttons(bool playing) {
  return button({"play", playing ? "pause" : "play", tr(playing ? "Pause" : "Play"), "sign"}) +
         button({"again", "again", tr("Play this part again"), "sign"});
}

std::string unanswered_words() { return tr("Choose one. The cluster shows whether it is true."); }

Reading::Reading(std::unique_ptr<Outline> outline, std::string name,
                 const scene::TextMeasure& measure, progress::Memory& memory)
    : outline_(std::move(outline)),
      name_(std::move(name)),
      memory_(memory),
      canvas_(measure),
      standings_(outline_->sections.size()) {}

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
Status Reading::move(const sim::Position& from, double most) {
  const std::size_t done = standings_[current_].done;
  paused_ = false;
  canvas_.arrive();
  return movement_.begin(session(), from,
                         done == 0 ? shown().rest : shown().stretches[done - 1].end, most);
}

Status Reading::enter(std::size_t section) {
  if (section >= standings_.size()) return unknown_act("section");
  if (acted_) {
    // The reader scrolls on while an answer is being played. Its verdict must not be lost.
    RAFT_TRY(movement_.go_to(session(), 1));
    settle();
    acted_ = false;
  }
  current_ = section;
  other_view_ = false;
  standings_[section].seen = true;
  for (std::size_t i = 0; i < section; ++i) standings_[i].passed = true;
  if (!name_.empty() && shown().step > 0)
    memory_.remember_step(name_, shown().step + 1, outline_->lesson.steps.size(),
                          section + 1 == standings_.size());
  return move(shown().from);
}

Status Reading::play_next_stretch() {
  const std::size_t done = standings_[current_].done++;
  acted_ = true;
  return move(done == 0 ? shown().rest : shown().stretches[done - 1].end,
              shown().by_hand ? kAct : explain::Pace::kMost);
}

Status Reading::press(std::size_t section) {
  if (section != current_) RAFT_TRY(enter(section));
  if (standings_[current_].done < shown().stretches.size()) return play_next_stretch();
  return act("again");
}

Status Reading::answer(std::size_t question, std::size_t choice) {
  for (std::size_t i = 0; i < standings_.size(); ++i) {
    for (const lesson::Predict* asked : outline_->sections[i].questions) {
      if (asked->index != question || choice >= asked->choices.size()) continue;
      if (i != current_) RAFT_TRY(enter(i));
      if (!answers_.contains(question) && !name_.empty())
        memory_.remember_answer(name_, progress::questions_of(outline_->lesson)[question],
                                progress::stored_number(*asked, choice),
                                asked->choices[choice].right);
      answers_[question] = choice;
      if (shown().by_hand || standings_[i].done > 0 || !is_answered(shown())) return ok();
      if (!shown().stretches.empty()) return play_next_stretch();
      acted_ = true;
      return movement_.go_to(session(), 1);
    }
  }
  return unknown_act("answer");
}

// For each section: the stretches that are done, and each question's option from 1, or 0.
std::string Reading::kept() {
  std::string line = "recall";
  for (std::size_t i = 0; i < standings_.size(); ++i) {
    line += " " + std::to_string(standings_[i].done);
    for (const lesson::Predict* question : outline_->sections[i].questions) {
      const auto answer = answers_.find(question->index);
      line += " " + std::to_string(answer == answers_.end() ? 0 : answer->second + 1);
    }
  }
  return line;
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
        standing.done == section.stretches.size() && (section.by_hand || is_answered(section));
  }
  return move(shown().from);
}

Status Reading::act(std::string_view line) {
  const std::string_view word = lesson::take_word(line);
  if (word == "recall") return recall(line);
  const std::size_t number = take_number(line);
  if (word == "section")
    return number == current_ && standings_[current_].seen ? ok() : enter(number);
  if (word == "answer") return answer(number, take_number(line));
  if (word == "do") return press(number);
  if (word == "point") {
    pointed_ = {number};
  } else if (word == "skip" && number < standings_.size()) {
    standings_[number].passed = true;
  } else if (word == "finish") {
    const std::size_t steps = outline_->lesson.steps.size();
    if (!name_.empty()) memory_.remember_step(name_, steps, steps, true);
  } else if (word == "logs") {
    other_view_ = !other_view_;
  } else if (word == "share") {
    paused_ = true;
    canvas_.arrive();
    return movement_.go_to(session(), static_cast<double>(number) / 1000);
  } else if (word == "play" && !movement_.over()) {
    paused_ = !paused_;
  } else if (word == "play" || word == "again") {
    if (word == "again" && shown().by_hand) standings_[current_].done = 0;
    acted_ = true;
    return move(shown().from);
  } else {
    return unknown_act(word);
  }
  return ok();
}

// Call when a movement that the reader has started is over.
void Reading::settle() {
  Standing& standing = standings_[current_];
  standing.decided = standing.decided || standing.done == shown().stretches.size();
  standing.tables = tables_html(shown(), covers());
}

Look Reading::look_in(const Room& room) const {
  const std::size_t done = standings_[current_].done;
  const bool over = done == shown().stretches.size() && (done > 0 || is_answered(shown()));
  Look look{.covers = covers(),
            .selected = pointed_,
            .pointed = over ? shown().pointed_after : shown().pointed};
  if (has_room_for_both(room)) {
    look.logs = shown().has_logs();
  } else {
    look.logs = (shown().is_about_logs() && shown().has_writes) != other_view_;
    look.ring = !look.logs;
  }
  return look;
}

std::string Reading::sentence(const Look& look) const {
  const sim::ClusterView& view = canvas_.view();
  const std::string entry = look.ring ? "" : logs_sentence(view, look.pointed.entries);
  return entry.empty() ? explain::cluster_sentence(view) : entry;
}

void Reading::add_question(const lesson::Predict& question, std::size_t section,
                           Frame& frame) const {
  const auto answer = answers_.find(question.index);
  if (answer == answers_.end()) return;
  const Section& in = outline_->sections[section];
  const lesson::Choice& choice = question.choices[answer->second];
  const bool decided = standings_[section].decided;
  const std::string id = std::to_string(question.index);
  frame.chosen.push_back(id + " " + std::to_string(answer->second));
  frame.parts["why-" + id] =
      decided ? verdict_html(question, choice)
              : escaped(tr(in.by_hand        ? "Now find out with the button below."
                           : is_answered(in) ? "Watch the cluster…"
                                             : "Answer the other question, too."));
  for (std::size_t i = 0; i < question.choices.size(); ++i)
    frame.parts["mark-" + id + "-" + std::to_string(i)] =
        !decided                    ? ""
        : question.choices[i].right ? icon("check")
        : i == answer->second       ? element("span", attribute("class", "wrong"), icon("close"))
                                    : "";
}

Frame Reading::frame(double seconds, const Room& room) {
  if (!paused_) movement_.pass(session(), room.calm ? explain::Pace::kMost : seconds);
  const bool settles = movement_.over() && std::exchange(acted_, false);
  // After a reload, the tables of a decided section still show its beginning.
  if (settles ||
      (movement_.over() && standings_[current_].done > 0 && standings_[current_].tables.empty()))
    settle();
  const Look look = look_in(room);
  Frame frame;
  frame.picture = canvas_.draw(session(), room, look, seconds);
  const bool playing = !paused_ && !movement_.over();
  frame.moving = playing || canvas_.moving();
  frame.share = movement_.share();
  frame.section = current_;
  if (settles) said_ = escaped(sentence(look)) + " " + canvas_.note();
  const bool switches = !has_room_for_both(room) && shown().has_logs();
  frame.parts = {
      {"sentence", escaped(sentence(look))},
      {"note", canvas_.note()},
      {"said", said_},
      {"time", time_buttons(playing)},
      {"view", switches ? button({"logs", look.logs ? "ring" : "logs",
                                  tr(look.logs ? "Show the nodes" : "Show the logs"), "sign"})
                        : ""}};
  const std::optional<std::size_t> open = open_section();
  for (std::size_t i = 0; i < standings_.size(); ++i) {
    const Section& section = outline_->sections[i];
    for (const lesson::Predict* question : section.questions) add_question(*question, i, frame);
    if (section.by_hand)
      frame.parts["task-" + std::to_string(i)] = task_button(section, i, standings_[i].done);
    if (!standings_[i].tables.empty())
      frame.parts["tables-" + std::to_string(i)] = standings_[i].tables;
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
