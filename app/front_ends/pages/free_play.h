// The program on a phone: a cluster to play with, its logs, and time.
#pragma once

#include <memory>
#include <optional>
#include <string>

#include "app/explaining/explain/run_words.h"
#include "app/front_ends/pages/lesson_canvas.h"
#include "app/front_ends/pages/live.h"
#include "app/presenting/headliner.h"
#include "app/presenting/idle_skip.h"
#include "app/presenting/play_pace.h"
#include "app/teaching/progress/memory.h"

namespace pages {

// The acts:
//   run LINES          runs statements, which are separated by semicolons
//   choose N           opens a node's sheet; 0 closes it
//   inside             opens the chosen node's close-up, until the next act
//   tap X Y            chooses an entry in the logs or a message, or closes the sheet
//   drag X Y X Y       shows where a line would cut the network
//   drop X Y X Y       cuts it there
//   share P            goes to P thousandths of the run
//   open LINK          opens the run of a link
//   seek POSITION      goes to a position such as tick:12
//   execute LINE       runs one statement
//   remark TEXT        shows the text over the picture
//   skip               turns the skipping of idle time off or on
//   cluster, logs, play, back, next, new
class FreePlay final : public Live {
 public:
  // Starts with a leader at work. `measure` and `memory` must outlive the result.
  static Result<std::unique_ptr<FreePlay>> begin(const scene::TextMeasure& measure,
                                                 const progress::Memory& memory);

  session::Session& session() override { return session_; }
  Status act(std::string_view line) override;
  std::string kept() override;
  Frame frame(double seconds, const Room& room) override;

 private:
  FreePlay(session::Session session, const scene::TextMeasure& measure,
           const progress::Memory& memory);
  Status execute(std::string_view line);
  Status run(std::string_view lines);
  Status open(std::string_view link);
  Status replace(session::Session session);
  Status go_to(const session::Target& target);
  Status cut(std::string_view line, bool ends);
  void tap(scene::Point point);
  bool runs() const { return playing_ && chosen_ == raft::kNoNode && !close_up_; }
  void pass(double seconds);
  void follow_headline(double seconds);
  void show_close_up(const Room& room, Frame& frame);
  std::string words_html();
  std::string note_html();
  std::string tape_html(const Room& room);

  session::Session session_;
  const scene::TextMeasure& measure_;
  const progress::Memory& memory_;
  Canvas canvas_;
  LessonCanvas close_up_canvas_{measure_};
  presenting::CloseUpOf close_up_;
  bool first_ = true;  // nothing has been done yet
  bool playing_ = true, logs_ = false;
  bool drawn_ = false;  // this run has had a frame
  presenting::PlayPace pace_;
  bool skips_idle_ = true;
  presenting::IdleSkip skip_;
  presenting::Headliner headliner_;
  raft::NodeId chosen_;
  struct Entry {
    raft::NodeId node;
    std::uint64_t index = 0;
  };
  std::optional<Entry> tapped_;
  std::optional<std::pair<scene::Point, scene::Point>> line_;
  std::string remark_;  // a link's sentence, or why the last act failed
};

}  // namespace pages
