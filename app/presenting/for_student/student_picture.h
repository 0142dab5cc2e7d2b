// The class picture as a student sees it beside a lesson or a puzzle: live, with the step's own
// focus, and with one headline that gives no answer away.
#pragma once

#include <optional>

#include "app/pictures/class_picture/picture.h"
#include "app/presenting/for_class/close_ups.h"
#include "app/presenting/for_student/sections.h"
#include "app/presenting/for_student/slider_sample.h"
#include "app/presenting/headliner.h"
#include "app/teaching/lesson/walkthrough.h"

namespace presenting {

class StudentPicture {
 public:
  struct Setting {
    // Both are null in a puzzle. `sections` is also null if the lesson cannot be played to its end.
    const lesson::Walkthrough* walk = nullptr;
    const SectionedLesson* sections = nullptr;
    picture::Form form = picture::Form::kRows;  // without `sections`
    bool shows_stores = false;                  // likewise
    Secrets secrets{};
    std::uint64_t news_after = 0;  // the events up to this one get no headline
    bool hides_mistakes = false;
    bool runs = false;           // time passes
    bool is_away = false;        // the run is not the author's
    bool is_on_its_way = false;  // a movement has not ended, although it may be paused
    double seconds = 0;          // since the last call
    raft::NodeId pointed_node{};
    std::uint64_t pointed_message = 0;
    const SliderSample* sample = nullptr;  // it takes the place of the lesson's run
  };
  // Call before each picture.
  void show(session::Session& session, const Setting& setting);
  // Call after a jump in time. It closes a close-up.
  void arrive();

  // Like arrive(), but two majorities then share another node.
  void play_again();
  // Call when a student's own run has reached a task's goal. If that has elected the leader, a
  // picture of majorities will show the votes that the student has delivered.
  void note_own_votes(const sim::ClusterView& view);

  // Opens the close-up of a node or a message. An empty `what` closes it.
  void open(const CloseUpOf& what) { opened_ = what; }
  bool has_opened() const { return static_cast<bool>(opened_); }

  // Without `glides`, everything stands at its place at once.
  const picture::Marks& draw(const scene::Pen& pen, const scene::Box& box, bool glides);
  bool moving() const { return glide_.moving(); }
  // These belong to the last show() and draw().
  picture::Form form() const { return needs_.form; }
  const picture::Content& content() const { return content_; }
  const picture::Words& words() const { return words_; }
  const picture::Frame& frame() const { return frame_; }

 private:
  void show_content(session::Session& session, const Setting& setting);
  std::string headline(session::Session& session, const Setting& setting);

  Stage stage_;
  Headliner headliner_;
  CloseUps close_ups_;
  CloseUpOf opened_;
  picture::Content content_;
  picture::Needs needs_;
  picture::Words words_;
  picture::Frame frame_;
  picture::Marks marks_;
  picture::Glide glide_;
  lesson::Moment shown_;
  std::vector<raft::NodeId> own_votes_;
  std::size_t replays_ = 0;
};

// Returns the mark on which a click gives this command, or null: its message, its node, or the
// zigzag that it removes.
const picture::Mark* mark_of_command(const picture::Marks& marks, const sim::Command& command,
                                     const sim::ClusterView& view);
// Returns the node if the command cuts off exactly one, and otherwise kNoNode.
raft::NodeId node_cut_off_by(const sim::Command& command, const sim::ClusterView& view);

}  // namespace presenting
