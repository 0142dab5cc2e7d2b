// A lesson that is read as a web page. The cluster plays the section that the reader has scrolled
// to. A lesson in beats shows one section at a time, and has buttons that turn to the next.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "app/front_ends/pages/lesson_canvas.h"
#include "app/front_ends/pages/live.h"
#include "app/presenting/for_student/sections.h"
#include "app/teaching/progress/memory.h"

namespace pages {

// The acts:
//   section S     the reader has scrolled or turned to it
//   answer Q C    chooses an option; Q is Predict::index, and C counts from 0
//   do S          plays the next stretch of a task, or starts the task again
//   try S M       plays a wrong move of a task; M is a place in lesson::Task::moves
//   skip S        shows what follows the section, although its question is open
//   point N       selects a node; 0: none
//   tap X Y       makes the task's move, or opens the close-up of a node or a message, or closes it
//   slide V       moves the slider to its value number V
//   share P       goes to P thousandths of the current movement
//   inside E      shows the moment after event E, until the next movement
//   finish        the end of the text is in sight
//   recall …      see kept()
//   play, again, close
class Reading final : public Live {
 public:
  // Progress is kept under `name`, unless that is empty. `measure` and `memory` must outlive this
  // object.
  Reading(std::unique_ptr<SectionedLesson> outline, std::string name,
          const scene::TextMeasure& measure, progress::Memory& memory);

  session::Session& session() override { return *shown().run; }
  Status act(std::string_view line) override;
  std::string kept() override;
  Frame frame(double seconds, const Room& room) override;
  const LessonCanvas& canvas() const { return canvas_; }

 private:
  struct Standing {
    std::size_t done = 0;  // the stretches that have been started
    bool seen = false;
    bool decided = false;  // the last stretch has been played to its end
    bool passed = false;   // the reader has skipped its questions, or has been at a later section
    // These two are empty until the reader's acts have changed the cluster.
    std::string tables, outcome;
    std::optional<std::size_t> slid{};  // the value of its slider, once that has moved
  };

  const Section& shown() const { return outline_->sections[current_]; }
  bool is_answered(const Section& section) const;
  // Returns the first section with a question that the reader has yet to settle or to skip.
  std::optional<std::size_t> open_section() const;
  const lesson::Covers& covers() const;
  Status enter(std::size_t section);
  Status move(const sim::Position& from, double most = explain::Pace::kMost, double wait = 0);
  Status tap(scene::Point point);
  Status play_next_stretch();
  Status press(std::size_t section);
  Status try_move(std::size_t section, std::size_t move_number);
  Status leave_try();
  Status answer(std::size_t question, std::size_t choice);
  Status recall(std::string_view numbers);
  void recall_stored_answers();
  bool show_sample();
  std::string turn_html() const;
  Status look_inside(std::uint64_t event);
  void show();
  void settle();
  void add_question(const lesson::Predict& question, std::size_t section, Frame& frame) const;

  std::unique_ptr<SectionedLesson> outline_;
  const std::string name_;
  progress::Memory& memory_;
  LessonCanvas canvas_;
  presenting::Movement movement_;
  std::vector<Standing> standings_;
  std::map<std::size_t, std::size_t> answers_;  // by Predict::index
  std::map<std::size_t, std::size_t> tries_;    // likewise: the last wrong option in a beat
  presenting::SliderSample sample_;
  std::size_t current_ = 0;
  bool paused_ = false;
  bool is_looked_up_ = false;        // a search has led here, so the steps count as no progress
  bool has_tried_ = false;           // the run is on the branch of a wrong move
  const Section* inside_ = nullptr;  // the section with the event that the reader looks into
  bool acted_ = false;               // the reader has started the current movement
  raft::NodeId pointed_;
  presenting::CloseUpOf tapped_;  // time stands still while it is open
  std::string said_;              // for screen readers
};

// The pieces that the page shows before the lesson is live.
// While a question is open, the goal and the later moves are left out: they could answer it.
std::string task_html(const SectionedLesson& outline, std::size_t number, std::size_t done,
                      bool asks, bool has_tried = false);
std::string turn_buttons(std::size_t section, bool goes_on, bool is_last);
bool has_beats(const lesson::Lesson& lesson);
std::string time_buttons(bool playing);
std::string unanswered_words();

}  // namespace pages
