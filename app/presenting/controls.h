// What a lecturer can do to the class picture: the buttons, the chosen node, the open close-up,
// the sheet "What if…", and the steps in time. Demo mode, a lecture and a room's desk only draw the
// buttons.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "app/presenting/caption.h"
#include "app/presenting/venue.h"
#include "app/presenting/what_if.h"

namespace presenting {

class Lecture;
class Stage;
struct Sight;

struct Button {
  std::string name{};  // such as "write"; it is the same in all languages
  std::string label{};
  std::string what{};  // what it does, or why it is disabled
  bool enabled = true;
  int group = 0;  // neighbours of one group are drawn as one piece
  bool operator==(const Button&) const = default;
};

class Controls {
 public:
  // What the controls work on. Make one for each call.
  struct Context {
    Venue& venue;
    Lecture* lecture;  // null without a lecture
    bool& playing;     // while it is set, the front end passes the time, and skips idle time
    // Runs a command, after Lecture::before_action(). Without it, the controls do both themselves.
    std::function<Status(const sim::Command&)> act{};
    Secrets secrets{};            // a lecture knows its own
    WhatIf* what_if = nullptr;    // set it if Watch has the sheet, too
    bool hides_mistakes = false;  // the sheet would show them. A lecture knows that itself
    // Offers a new run in place of the user's own. A playlist starts its runs by itself.
    std::function<void(raft::Dialect)> offer_new_run{};
  };

  Controls();
  Controls(Controls&&) noexcept;
  Controls& operator=(Controls&&) noexcept;
  ~Controls();

  // The bar follows the open close-up. A trace has only the buttons for time.
  std::vector<Button> bar(const Context& context) const;
  // What the bar's "More" opens. If this is empty, the bar has no such button.
  std::vector<Button> more(const Context& context) const;
  // Those of the chosen node: at most six.
  std::vector<Button> node_buttons(const Context& context) const;
  // It has no rows while it is closed.
  picture::Sheet sheet(const Context& context) const;
  bool has_sheet() const;
  // Presses a button of these four. Errors: there is no such button, or it is disabled.
  Status press(const Context& context, std::string_view name);
  // Runs the commands as one action, which Lecture::back() takes back as a whole.
  Status act(const Context& context, const std::vector<sim::Command>& commands);

  // --- None of these leaves a lecture's script. Opening a close-up stops time.
  void choose(raft::NodeId node);  // 0: none
  raft::NodeId chosen() const;
  void open_node(const Context& context, raft::NodeId node);
  void open_message(const Context& context, std::uint64_t id);
  bool has_close_up() const;
  // Closes the sheet or the close-up. Returns false if neither was open.
  bool close();

  // --- Each frame, in this order
  // Moves the run after Tick or "What happens next", until `has_time` says that the frame is used
  // up. Anything else that moves the run ends that motion.
  void pass(const Context& context, double seconds, const std::function<bool()>& has_time = {});
  bool moving() const;
  double ticks_per_second() const;  // of that motion; 0 if there is none
  // Puts the close-up into the sight, or the reason why nothing happens next, and chooses its
  // layout. REQUIRES: `stage` and `sight` show the present moment.
  void show(const Context& context, const Stage& stage, Sight& sight);

 private:
  struct State;
  std::unique_ptr<State> state_;
};

}  // namespace presenting
