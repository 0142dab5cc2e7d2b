#include "app/presenting/acting/overlay.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "app/pictures/signs/palette.h"
#include "app/support/words/tr.h"

namespace presenting {
namespace {

using picture::ButtonFace;
using picture::ButtonSign;
using picture::Mark;
using picture::MarkKind;
using words::tr;

// The overlay's own buttons and groups. The groups of Controls are not negative.
constexpr const char *kMoreButton = "bar.more", *kLessButton = "bar.less",
                     *kScriptButton = "bar.script", *kHandleButton = "bar.show";
constexpr int kBackGroup = -1, kMoreGroup = -2, kNodeGroup = -3;

std::vector<ButtonFace> node_faces(const Offered& offered) {
  std::vector<ButtonFace> faces;
  for (const Button& button : offered.node) {
    faces.push_back(
        {"class." + button.name, button.label, button.what, button.enabled, kNodeGroup});
    if (button.name == "crash") faces.back().other_labels = {tr("Crash"), tr("Restart")};
  }
  return faces;
}

void add_bar_faces(const Offered& offered, bool more, std::vector<ButtonFace>& faces) {
  if (more) {
    faces.push_back({kLessButton, tr("Close"), tr("Show the usual buttons"), true, kBackGroup,
                     ButtonSign::kBack});
  } else if (offered.has_script) {
    faces.push_back({kScriptButton, tr("Script"),
                     offered.left_script ? tr("Return to the script") : tr("You are on the script"),
                     offered.left_script, kBackGroup, ButtonSign::kBack});
  }
  for (const Button& button : more ? offered.more : offered.bar) {
    ButtonFace face{"bar." + button.name, button.label, button.what, button.enabled, button.group};
    if (button.name == "all-nodes") face.sign = ButtonSign::kBack;
    if (button.name == "play") {
      face.sign = offered.playing ? ButtonSign::kPause : ButtonSign::kPlay;
      face.other_labels = {tr("Play"), tr("Pause")};
    }
    faces.push_back(std::move(face));
  }
  if (!more && !offered.more.empty())
    faces.push_back({kMoreButton, tr("More"), tr("Show the other buttons"), true, kMoreGroup});
}

// A lecturer who points at a slide's words does not want the bar.
bool calls_for_bar(const picture::Frame& frame, scene::Point point) {
  return point.y >= picture::bar_box(frame).y;
}

}  // namespace

float Overlay::opacity() const {
  if (kind_ != Kind::kForClass) return 1;
  return static_cast<float>(std::clamp((kStays + kFades - rested_) / kFades, 0.0, 1.0));
}

void Overlay::pass(double seconds) {
  if (!std::exchange(attended_, false) && !grip_ && !awaits_choice()) rested_ += seconds;
  unseen_ -= seconds;
  if (!is_visible()) raised_ = false;
}

void Overlay::lower() {
  raised_ = clicked_node_ = more_ = false;
  grip_.reset();
  drag_ = {};
}

bool Overlay::escape() {
  if (!grip_) return std::exchange(more_, false);
  grip_.reset();
  drag_ = {};
  return true;
}

// Returns false if the picture has no place for the card.
bool Overlay::lay_node_buttons(const scene::TextMeasure& measure, const Ground& ground,
                               const Offered& offered) {
  const picture::ButtonSet before = std::exchange(card_, {});
  const Mark* node = picture::mark_of_node(ground.marks, chosen_);
  if (node == nullptr || offered.node.empty() || ground.frame.narrow) return false;
  // The card waits until its node has stopped gliding, or else it would jump around.
  if (std::exchange(chosen_at_, node->box).value_or(node->box) != node->box) return true;
  // The picture on the lecturer's screen may be too small for buttons in its own scale.
  constexpr float kLeastScale = 0.48F;
  card_ =
      picture::lay_card(measure, node_faces(offered), std::max(kLeastScale, ground.frame.scale));
  card_.move_to({before.box.x, before.box.y});
  if (!before.buttons.empty() && picture::card_may_lie(card_.box, ground.marks)) return true;
  scene::Box room = ground.frame.box.inset(4 * ground.frame.scale);
  room.y += 80 * ground.frame.scale;  // the headline stays free
  room.h = picture::bar_box(ground.frame).y - room.y;
  if (const auto corner = picture::place_for_card(card_, *node, ground.marks, room)) {
    card_.move_to(*corner);
    return true;
  }
  card_ = {};
  return false;
}

void Overlay::lay(const scene::TextMeasure& measure, const Ground& ground, const Offered& offered) {
  rewires_ = offered.rewires;
  on_slide_ = offered.on_slide;
  if (std::exchange(chosen_, offered.chosen) != offered.chosen || !is_visible()) {
    card_ = {};
    chosen_at_.reset();
  }
  bar_ = {};
  handle_.reset();
  more_ = more_ && !offered.more.empty();
  if (is_visible()) {
    const bool shows_bar = raised_ || !on_slide_ || kind_ == Kind::kOnlyBar;
    std::vector<ButtonFace> faces;
    // Where the card has no place, as on a phone, the node's buttons join the bar.
    if (kind_ != Kind::kOnlyBar && !lay_node_buttons(measure, ground, offered))
      faces = node_faces(offered);
    if (!faces.empty()) faces.back().ends_row = ground.frame.narrow;
    raised_ = !faces.empty() || (raised_ && kind_ == Kind::kForClass);
    if (kind_ != Kind::kOnlyPicture) add_bar_faces(offered, more_, faces);
    const scene::Box room =
        kind_ == Kind::kOnlyBar ? ground.frame.box : picture::bar_box(ground.frame);
    if (shows_bar) bar_ = picture::lay_bar(measure, std::move(faces), room, ground.frame.scale);
  }
  if (kind_ == Kind::kForClass && bar_.buttons.empty()) {
    handle_ = {.name = kHandleButton,
               .label = tr("Show the buttons"),
               .box = picture::handle_box(ground.frame)};
  }
}

std::vector<const ButtonFace*> Overlay::buttons() const {
  std::vector<const ButtonFace*> all;
  for (const ButtonFace& button : card_.buttons) all.push_back(&button);
  for (const ButtonFace& button : bar_.buttons) all.push_back(&button);
  if (handle_) all.push_back(&*handle_);
  return all;
}

const ButtonFace* Overlay::button_at(scene::Point point) const {
  const ButtonFace* button = card_.at(point);
  return button != nullptr ? button : bar_.at(point);
}

Intent Overlay::press(const ButtonFace& button) {
  wake();
  if (!button.enabled) return intent::ExplainRefusal{button.what};
  clicked_node_ = false;
  more_ = button.name == kMoreButton;
  if (button.name == kHandleButton) raised_ = true;
  if (more_ || button.name == kLessButton || button.name == kHandleButton) return {};
  if (button.name == kScriptButton) return intent::ReturnToScript{};
  return intent::PressButton{button.name.substr(button.name.find('.') + 1)};
}

Intent Overlay::click_at(const Ground& ground, scene::Point point) const {
  // A direct hit comes first. Dots and zigzags are small, so a near miss counts too.
  for (const float reach : {0.0F, 14 * ground.frame.scale}) {
    const auto find = [&](MarkKind kind) {
      return picture::mark_near(ground.marks, kind, point, reach);
    };
    if (const Mark* message = find(MarkKind::kMessage)) return intent::OpenMessage{message->number};
    if (const Mark* node = find(MarkKind::kNode)) return intent::ChooseNode{node->node};
    for (const Mark* zigzag : {find(MarkKind::kCut), find(MarkKind::kPartition)}) {
      if (zigzag != nullptr && rewires_)
        return Rewiring{.restored = picture::links_of(ground.sight.content, *zigzag)};
    }
    if (const Mark* option = picture::mark_at(ground.marks, MarkKind::kOption, point))
      return intent::PickOption{static_cast<std::size_t>(option->number)};
  }
  return intent::ChooseNode{};
}

void Overlay::follow(const Ground& ground, const Pointer& pointer) {
  constexpr double kLongestTap = 0.5;
  const std::optional<scene::Point> before = std::exchange(pointer_, pointer.at);
  if (!pointer.at) return;
  if (pointer.at != before) {
    // A finger comes from nowhere, and must not press a button that it could not see.
    bool appears = !before && !is_visible();
    if (handle_ && !grip_ && !raised_ && on_slide_ && calls_for_bar(ground.frame, *pointer.at))
      raised_ = appears = true;
    unseen_ = appears ? kLongestTap : 0;
    wake();
  }
  attended_ =
      (!bar_.buttons.empty() && pointer.at->y >= bar_.box.y) || card_.box.contains(*pointer.at);
}

Intent Overlay::release(const Pointer& pointer) {
  const Grip grip = *std::exchange(grip_, std::nullopt);
  if (!grip.button.empty()) {
    const ButtonFace* button = pointer.at ? button_at(*pointer.at) : nullptr;
    return button != nullptr && button->name == grip.button ? press(*button) : Intent{};
  }
  if (grip.moved) return std::exchange(drag_, {});
  // A finger cannot hover at the bottom edge, so a tap on nothing brings the bar, too.
  const auto* choice = std::get_if<intent::ChooseNode>(&grip.click);
  if (choice != nullptr && choice->node == raft::kNoNode && chosen_ == raft::kNoNode && handle_)
    raised_ = true;
  clicked_node_ = choice != nullptr && choice->node != raft::kNoNode;
  more_ = more_ && clicked_node_;
  return grip.click;
}

Intent Overlay::point(const Ground& ground, const Pointer& pointer) {
  constexpr float kLongestClick = 24;
  follow(ground, pointer);
  if (pointer.pressed && pointer.at) {
    wake();
    const bool blind = std::exchange(unseen_, 0.0) > 0;
    const ButtonFace* button = button_at(*pointer.at);
    if (button != nullptr && !blind) grip_ = {*pointer.at, button->name};
    if (!attended_ && kind_ != Kind::kOnlyBar)
      grip_ = {*pointer.at, "", click_at(ground, *pointer.at)};
  }
  if (!grip_) return {};
  if (is_gripped() && pointer.at) {
    const scene::Point from = grip_->from, to = *pointer.at;
    if (std::hypot(to.x - from.x, to.y - from.y) > kLongestClick * ground.frame.scale)
      grip_->moved = true;
    const auto* held = std::get_if<intent::ChooseNode>(&grip_->click);
    if (grip_->moved && rewires_) {
      drag_ = picture::read_drag(ground.frame, ground.sight.content, ground.marks,
                                 held == nullptr ? raft::kNoNode : held->node, from, to);
    }
  }
  return pointer.down ? Intent{} : release(pointer);
}

void Overlay::draw(const scene::Pen& pen, const Ground& ground) const {
  if (!is_visible()) return;
  const ButtonFace* under = pointer_ && !is_gripped() ? button_at(*pointer_) : nullptr;
  const std::string lit = under == nullptr ? "" : under->name;
  pen.list.push_alpha(opacity());
  picture::draw_bar(pen, bar_, lit);
  if (handle_ && on_slide_) picture::draw_handle(pen, ground.frame);
  const Mark* node = picture::mark_of_node(ground.marks, chosen_);
  if (node != nullptr && drag_.kind == picture::Drag::Kind::kNone) {
    if (card_.buttons.empty()) {
      const float width = 5 * ground.frame.scale;
      const scene::Box ring = node->box.inset(-width / 2);
      pen.list.rect(ring, ring.w / 2,
                    {.stroke = picture::palette_for(pen.t).highlight_edge, .width = width});
    } else {
      picture::draw_card(pen, card_, *node, lit);
    }
  }
  pen.list.pop_alpha();
}

}  // namespace presenting
