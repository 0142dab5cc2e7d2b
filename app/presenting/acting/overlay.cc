#include "app/presenting/acting/overlay.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "app/pictures/class_picture/head.h"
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
                     *kScriptButton = "bar.script", *kHandleButton = "bar.show",
                     *kPreviousSlideButton = "bar.previous-slide",
                     *kNextSlideButton = "bar.next-slide", *kBadgeButton = "badge.what-if";
constexpr float kLongestBar = 1240, kTwoRows = 82;
constexpr int kSlideGroup = -1, kMoreGroup = -2, kNodeGroup = -3;

std::vector<ButtonFace> node_faces(const Offered& offered) {
  std::vector<ButtonFace> faces;
  for (const Button& button : offered.node) {
    ButtonFace face{"class." + button.name, button.label, button.what, button.enabled, kNodeGroup};
    if (button.name == "crash") face.other_labels = {tr("Crash"), tr("Restart"), tr("Resume")};
    if (button.name == "cut-off") face.other_labels = {tr("Cut off"), tr("Connect")};
    if (button.name == "clock") face.other_labels = {tr("Clock {1}×", 8), tr("Clock {1}×", 4)};
    faces.push_back(std::move(face));
  }
  return faces;
}

void add_bar_faces(const Offered& offered, bool more, std::vector<ButtonFace>& faces) {
  if (offered.has_script) {
    faces.push_back(
        {kPreviousSlideButton, tr("Previous slide"), "", true, kSlideGroup, ButtonSign::kPrevious});
    faces.push_back({kScriptButton, tr("Slide"),
                     offered.left_script ? tr("Return to the script") : tr("You are on the script"),
                     offered.left_script, kSlideGroup});
    faces.push_back({kNextSlideButton, tr("Next slide"), "", true, kSlideGroup, ButtonSign::kNext});
  }
  for (const Button& button : more ? offered.more : offered.bar) {
    ButtonFace face{"bar." + button.name, button.label, button.what, button.enabled, button.group};
    if (button.name == "all-nodes") face.sign = ButtonSign::kBack;
    if (button.name == "play") {
      face.sign = offered.playing ? ButtonSign::kPause : ButtonSign::kPlay;
      face.other_labels = {tr("Play"), tr("Pause")};
    }
    face.at_right = button.name == "what-if";
    face.open = face.at_right && !offered.sheet.rows.empty();
    faces.push_back(std::move(face));
  }
  if (offered.more.empty()) return;
  faces.push_back({.name = more ? kLessButton : kMoreButton,
                   .label = tr("More"),
                   .what = more ? tr("Show the usual buttons") : tr("Show the other buttons"),
                   .group = kMoreGroup,
                   .at_right = more,
                   .open = more});
}

// The badges open the sheet, also while the bar is hidden.
std::optional<ButtonFace> badge_face(const scene::TextMeasure& measure,
                                     const Overlay::Ground& ground) {
  const picture::Frame& frame = ground.frame;
  const scene::Box room = picture::times({frame.box.x + frame.margin * frame.scale, frame.box.y,
                                          frame.box.w - 2 * frame.margin * frame.scale, 0},
                                         1 / frame.scale);
  const scene::Box box = picture::badges_box({measure, frame.scale}, ground.sight.content, room);
  if (box.w <= 0) return std::nullopt;
  return ButtonFace{
      .name = kBadgeButton, .label = tr("What if…"), .box = picture::times(box, frame.scale)};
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
  raised_ = std::exchange(turned_slide_, false);
  clicked_node_ = more_ = false;
  grip_.reset();
  drag_ = {};
}

bool Overlay::escape() {
  if (!grip_) return std::exchange(more_, false);
  grip_.reset();
  drag_ = {};
  return true;
}

void Overlay::lay(const scene::TextMeasure& measure, const Ground& ground, const Offered& offered) {
  const picture::Frame& frame = ground.frame;
  rewires_ = offered.rewires;
  on_slide_ = offered.on_slide;
  chosen_ = offered.chosen;
  has_sheet_ = !offered.sheet.rows.empty();
  if (has_sheet_) wake();
  bar_ = menu_ = {};
  handle_.reset();
  const bool has_picture = kind_ != Kind::kOnlyBar;
  badge_ = has_picture && rewires_ ? badge_face(measure, ground) : std::nullopt;
  sheet_ = has_picture ? offered.sheet : picture::Sheet{};
  const scene::Box bar = picture::bar_box(frame);
  const float top = frame.box.y + (picture::kBadgeHeight + 10) * frame.scale;
  picture::lay_sheet(measure, sheet_, {bar.x, top, bar.w, bar.y - 10 * frame.scale - top},
                     frame.narrow ? 2 * frame.scale : frame.scale);
  more_ = more_ && !offered.more.empty();
  if (is_visible()) {
    std::vector<ButtonFace> faces = has_picture ? node_faces(offered) : std::vector<ButtonFace>{};
    // On a phone, the node's buttons join the bar.
    if (!frame.narrow) menu_ = picture::lay_node_menu(measure, std::exchange(faces, {}), frame);
    if (!faces.empty()) faces.back().ends_row = true;
    raised_ = !faces.empty() || has_sheet_ || (raised_ && kind_ == Kind::kForClass);
    if (kind_ != Kind::kOnlyPicture) add_bar_faces(offered, more_, faces);
    // The scale suits the longest row of buttons, so that it is the same for every row.
    const scene::Box room = has_picture ? bar : frame.box;
    const bool has_rows = room.h > kTwoRows * frame.scale;
    const float scale = has_rows ? frame.scale : std::min(frame.scale, room.w / kLongestBar);
    if (raised_ || !on_slide_ || !has_picture)
      bar_ = picture::lay_bar(measure, std::move(faces), room, scale);
  }
  if (kind_ == Kind::kForClass && bar_.buttons.empty()) {
    handle_ = {.name = kHandleButton,
               .label = tr("Show the buttons"),
               .box = picture::handle_box(ground.frame)};
  }
}

std::vector<const ButtonFace*> Overlay::buttons() const {
  std::vector<const ButtonFace*> all;
  for (const picture::ButtonSet* set : {&sheet_.laid, &menu_, &bar_}) {
    for (const ButtonFace& button : set->buttons) all.push_back(&button);
  }
  if (badge_) all.push_back(&*badge_);
  if (handle_) all.push_back(&*handle_);
  return all;
}

const ButtonFace* Overlay::button_at(scene::Point point) const {
  for (const picture::ButtonSet* set : {&sheet_.laid, &menu_, &bar_}) {
    if (const ButtonFace* button = set->at(point)) return button;
  }
  return badge_ && badge_->box.contains(point) ? &*badge_ : nullptr;
}

Intent Overlay::press(const ButtonFace& button) {
  wake();
  if (!button.enabled) return intent::ExplainRefusal{button.what};
  clicked_node_ = false;
  more_ = button.name == kMoreButton;
  turned_slide_ = button.name == kPreviousSlideButton || button.name == kNextSlideButton;
  if (button.name == kHandleButton) raised_ = true;
  if (more_ || button.name == kLessButton || button.name == kHandleButton) return {};
  if (turned_slide_) return intent::TurnSlide{button.name == kNextSlideButton};
  if (button.name == kScriptButton) return intent::ReturnToScript{};
  if (button.name.starts_with(kSheetPrefix)) return intent::PressButton{button.name};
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
  attended_ = (!bar_.buttons.empty() && pointer.at->y >= bar_.box.y) ||
              menu_.box.contains(*pointer.at) || sheet_.laid.box.contains(*pointer.at) ||
              button_at(*pointer.at) != nullptr;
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
    const float width = 5 * ground.frame.scale;
    const scene::Box ring = node->box.inset(-width / 2);
    pen.list.rect(ring, ring.w / 2,
                  {.stroke = picture::palette_for(pen.t).highlight_edge, .width = width});
  }
  if (const picture::Node* named = ground.sight.content.node(chosen_);
      named != nullptr && !menu_.buttons.empty())
    picture::draw_node_menu(pen, menu_, named->name, lit);
  picture::draw_sheet(pen, sheet_, lit);
  pen.list.pop_alpha();
}

}  // namespace presenting
