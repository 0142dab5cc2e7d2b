// Connects the bar, the buttons and the drags on the class picture to the window's run.
#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "app/presenting/acting/overlay.h"

namespace ui {

class Phones;
class Lecture;
class Playback;
struct UiState;

class Acting {
 public:
  // The arguments must outlive this object.
  Acting(UiState& state, Playback& playback, Lecture& lecture, const Phones& phones);

  // False if the class sees no run to act on, such as drawn logs, a puzzle or a room's code.
  bool is_on() const;
  enum class Screen : std::uint8_t { kDemo, kSecondWindow, kLecturerPicture, kLecturerBar };
  // An overlay that a frame does not ask for forgets its state.
  presenting::Overlay& overlay(Screen screen);
  // The result is valid until the next call.
  const presenting::Offered& offered(bool with_buttons);
  // Keeps the intent until the frame is drawn.
  void ask(presenting::Intent intent);
  // The drag on any of the screens, which all of them show.
  const picture::Drag& drag() const;
  // The words for each widget of the picture in this frame, for screen readers.
  std::map<std::string, std::string> labels;

  // --- Each frame, in this order
  void pass(double seconds, bool time_waits);
  // Adds the close-up and the preview of a drag. `stage` is the one that the sight was made from.
  void show(const presenting::Stage& stage, presenting::Sight& sight);
  // `act` runs a command. Returns true if there was anything to do.
  using Act = std::function<Status(const sim::Command&)>;
  bool carry_out(const Act& act);

  // Cancels a drag, or closes More, the sheet or a close-up. Returns false if there was none of
  // these.
  bool escape();
  bool holds_time() const;
  bool moving() const;
  const presenting::Controls& controls() const { return controls_; }

 private:
  presenting::Lecture* script();
  presenting::Controls::Context context(const Act& act = {});
  void follow_audience();
  void share_choice();
  void undo_action();
  Status carry_out(const presenting::Intent& intent, const Act& act);

  UiState& state_;
  Playback& playback_;
  Lecture& lecture_;
  const Phones& phones_;
  presenting::Controls controls_;
  std::array<std::optional<presenting::Overlay>, 4> overlays_;
  std::array<bool, 4> drawn_{};
  presenting::Offered offered_;
  int offered_for_ = 0;  // frames until its buttons are worked out again
  sim::Instant shown_at_;
  std::vector<presenting::Intent> asked_;
  // The commands of each gesture that has needed several. Undo takes them back together.
  std::vector<std::vector<session::RecordedCommand>> gestures_;
  raft::NodeId shared_;                   // the chosen node, when both sides last agreed on it
  std::array<std::uint64_t, 4> slide_{};  // changes with the run, and with the lecture's place
  bool was_on_ = false, sped_up_ = false, shows_exhibit_ = false;
};

}  // namespace ui
