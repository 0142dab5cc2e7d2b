// The controls that lie on one class picture. An overlay places the buttons, lets them fade, and
// turns the pointer's presses, moves and releases into intents. It changes no run itself.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "app/pictures/class_picture/buttons.h"
#include "app/presenting/acting/rewiring.h"
#include "app/presenting/controls.h"

namespace presenting {

namespace intent {
struct PressButton {
  std::string name;  // for Controls::press()
};
struct ExplainRefusal {
  std::string why;
};
struct ChooseNode {
  raft::NodeId node;  // no node: the choice ends
};
struct OpenMessage {
  std::uint64_t id = 0;
};
struct PickOption {
  std::size_t place = 0;
};
struct ReturnToScript {};
struct TurnSlide {
  bool ahead = true;
};
}  // namespace intent

// What the lecturer has asked for. A drag is one that was released.
using Intent = std::variant<std::monostate, intent::PressButton, intent::ExplainRefusal,
                            intent::ChooseNode, intent::OpenMessage, intent::PickOption,
                            intent::ReturnToScript, intent::TurnSlide, Rewiring, picture::Drag>;

// What can be done at this moment.
struct Offered {
  std::vector<Button> bar{}, more{}, node{};
  picture::Sheet sheet{};
  raft::NodeId chosen{};
  bool playing = false;
  bool has_script = false, left_script = false;
  bool on_slide = false;  // the bar comes only when the lecturer reaches for it
  bool rewires = false;   // links can be cut and restored
};

class Overlay {
 public:
  // The lecturer's screen has the bar below its picture. Nothing fades there.
  enum class Kind : std::uint8_t { kForClass, kOnlyPicture, kOnlyBar };
  explicit Overlay(Kind kind = Kind::kForClass) : kind_(kind) {}

  // The picture under the overlay. For kOnlyBar, the frame is the bar's room.
  struct Ground {
    picture::Frame frame;
    const Sight& sight;
    const picture::Marks& marks;
  };
  struct Pointer {
    std::optional<scene::Point> at{};  // none: it is elsewhere, or the finger is lifted
    bool pressed = false;              // in this frame
    bool down = false;
  };

  // --- Each frame, in this order
  void pass(double seconds);
  // If this is false, lay() needs no buttons.
  bool is_visible() const { return opacity() > 0; }
  void lay(const scene::TextMeasure& measure, const Ground& ground, const Offered& offered);
  Intent point(const Ground& ground, const Pointer& pointer);
  void draw(const scene::Pen& pen, const Ground& ground) const;

  // The buttons in sight. Their names begin with "bar.", with kSheetPrefix or, for a node's menu,
  // with "class.".
  std::vector<const picture::ButtonFace*> buttons() const;
  // Presses a button without the pointer.
  Intent press(const picture::ButtonFace& button);
  // Keeps the buttons in sight for a few more seconds.
  void wake() { rested_ = 0; }
  // Hides the bar for the next slide, unless the bar has turned to that slide.
  void lower();
  // Cancels a drag, or closes More. Returns false if there was neither.
  bool escape();

  const picture::Drag& drag() const { return drag_; }
  // True while a button of the mouse is held on the picture. Time should wait, so that the rows and
  // messages stay under the pointer.
  bool is_gripped() const { return grip_ && grip_->button.empty(); }
  bool has_pointer_on_buttons() const { return attended_; }
  // The lecturer has opened More, the sheet or a node's menu, and may talk before pressing one.
  bool awaits_choice() const {
    return more_ || has_sheet_ || (clicked_node_ && chosen_ != raft::kNoNode);
  }
  // True while the buttons are going to fade.
  bool moving() const {
    return kind_ == Kind::kForClass && is_visible() && !attended_ && !awaits_choice();
  }

 private:
  static constexpr double kStays = 3, kFades = 0.3;  // seconds
  struct Grip {
    scene::Point from{};
    std::string button{};
    Intent click{};  // what a release at the same place means
    bool moved = false;
  };
  float opacity() const;
  const picture::ButtonFace* button_at(scene::Point point) const;
  void follow(const Ground& ground, const Pointer& pointer);
  Intent click_at(const Ground& ground, scene::Point point) const;
  Intent release(const Pointer& pointer);

  Kind kind_;
  picture::ButtonSet bar_, menu_;
  picture::Sheet sheet_;
  std::optional<picture::ButtonFace> handle_, badge_;
  raft::NodeId chosen_;
  bool rewires_ = false, on_slide_ = false, raised_ = false, more_ = false;
  bool has_sheet_ = false;
  bool clicked_node_ = false, turned_slide_ = false;  // and no button since
  double rested_ = kStays + kFades;
  bool attended_ = false;  // the pointer is on the buttons
  double unseen_ = 0;      // seconds until buttons that have just appeared take a press
  std::optional<scene::Point> pointer_;
  std::optional<Grip> grip_;
  picture::Drag drag_;
};

}  // namespace presenting
