#include "app/front_ends/window/common/dialog_box.h"

#include <algorithm>
#include <cmath>

#include "app/front_ends/window/widgets/wheel_rows.h"

namespace ui {
namespace {

constexpr const char* kPopupId = "###dialog";
constexpr float kAround = 8;    // minimum gap between the dialog and the window's edge
constexpr float kPadding = 24;  // left and right of the dialog's content
constexpr float kPaddingBelow = length(Gap::kLarge);
constexpr float kListRow = 32;
constexpr int kRowsPerNotch = 3;

// Returns the y of a dialog's top edge. The edge stays in place when an error makes the dialog
// taller. It moves up only if the dialog would not fit otherwise.
float top_of(const DialogState& dialog, float window_height) {
  constexpr float kUsualHeight = 480, kShareAbove = 0.4f;
  // Share is tall, and its height depends on the format.
  if (dialog.open == Dialog::kExport) return kAround;
  const float latest = window_height - dialog.body_height - dialog.foot_height - kAround;
  return std::max(kAround, std::min((window_height - kUsualHeight) * kShareAbove, latest));
}

// Handles the arrow keys and the wheel, and keeps a newly chosen row in sight.
void steer_list(UiState& state, const PickList& list, int shown) {
  DialogState& dialog = state.dialog;
  const int count = static_cast<int>(list.count), before = dialog.chosen;
  const int least = list.optional ? -1 : 0;
  if (list.arrows && key_pressed(key::kDown)) ++dialog.chosen;
  if (list.arrows && key_pressed(key::kUp)) --dialog.chosen;
  dialog.chosen = std::max(least, std::min(dialog.chosen, count - 1));
  if ((dialog.chosen != before || dialog.fresh) && dialog.chosen >= 0)
    dialog.first = std::clamp(dialog.first, dialog.chosen - shown + 1, dialog.chosen);
  dialog.first += state.own<WheelRows>().take(kRowsPerNotch);
  dialog.first = std::clamp(dialog.first, 0, std::max(0, count - shown));
}

}  // namespace

DialogBox::DialogBox(PanelContext& c, Surface& s, const scene::Box& room)
    : Column(s, {room.x + kPadding, room.y + kPaddingBelow - c.state.dialog.scroll},
             room.w - 2 * kPadding),
      c_(c),
      room_(room),
      bottom_(room.bottom() - c.state.dialog.foot_height) {
  s.set_height(bottom_);
  ImGui::PushClipRect(s.at(room.x, room.y + kAround), s.at(room.right(), bottom_), true);
}

void DialogBox::show(PanelContext& c, DialogWidth width, const std::string& title,
                     const std::function<void(DialogBox&)>& content) {
  if (!ImGui::IsPopupOpen(kPopupId)) ImGui::OpenPopup(kPopupId);
  c.gui.order.clear();
  const float k = c.gui.k, top = top_of(c.state.dialog, c.layout.h);
  const float w = std::min(static_cast<float>(width), c.layout.w - 2 * kAround);
  const scene::Box room{kAround, kAround, w, c.layout.h - top - kAround};
  ImGui::SetNextWindowPos(
      {std::round(((c.layout.w - w) / 2 - kAround) * k), std::round((top - kAround) * k)});
  ImGui::SetNextWindowSize(
      {std::round((room.right() + kAround) * k), std::round((room.bottom() + kAround) * k)});
  if (!ImGui::BeginPopupModal(kPopupId, nullptr,
                              ImGuiWindowFlags_NoDecoration | ImGuiWindowFlags_NoMove |
                                  ImGuiWindowFlags_NoSavedSettings | ImGuiWindowFlags_NoBackground |
                                  ImGuiWindowFlags_NoNav | ImGuiWindowFlags_NoScrollWithMouse)) {
    return;
  }
  {
    // The frame is drawn last, when its height is known, but must lie behind the content.
    enum Layer : std::uint8_t { kFrame, kContent, kLayers };
    ImDrawList* const drawing = ImGui::GetWindowDrawList();
    drawing->ChannelsSplit(kLayers);
    drawing->ChannelsSetCurrent(kContent);
    Surface s(c.gui);
    DialogBox box(c, s, room);
    box.text(title, box.type().title);
    box.gap(Gap::kMedium);
    content(box);
    if (!box.ended_) box.foot(Pieces{});
    s.flush();
    drawing->ChannelsSetCurrent(kFrame);
    box.draw_frame();
    drawing->ChannelsMerge();
  }
  ImGui::EndPopup();
}

void DialogBox::draw_frame() {
  const DialogState& dialog = c_.state.dialog;
  constexpr float kCorner = 10, kBar = 3;
  draw_floating(surface().pen(), {room_.x, room_.y, room_.w, bottom_ - room_.y}, kCorner);
  const float seen = bottom_ - room_.y - dialog.foot_height;
  if (const float share = seen / dialog.body_height; seen + 1 < dialog.body_height) {
    const float top = room_.y + kCorner + dialog.scroll * share;
    surface().list().rect({room_.right() - kCorner, top, kBar, seen * share - kCorner}, kBar / 2,
                          {.fill = theme().control});
  }
  surface().flush();
}

void DialogBox::scroll_with_arrows() {
  if (key_pressed(key::kDown)) c_.state.dialog.scroll += kListRow;
  if (key_pressed(key::kUp)) c_.state.dialog.scroll -= kListRow;
}

void DialogBox::reveal(const scene::Box& part) {
  c_.state.dialog.scroll = std::max(0.0F, part.y - used().y - room_.h / 2);
}

void DialogBox::end_content() {
  DialogState& dialog = c_.state.dialog;
  ended_ = true;
  surface().flush();
  ImGui::PopClipRect();
  surface().set_height(room_.bottom());
  const float height = kPaddingBelow + used().h, seen = bottom_ - room_.y;
  const float page = std::max(kListRow, seen - 2 * kListRow);
  if (key_pressed(key::kPageDown)) dialog.scroll += page;
  if (key_pressed(key::kPageUp)) dialog.scroll -= page;
  dialog.scroll -= ImGui::GetIO().MouseWheel * kRowsPerNotch * kListRow;
  dialog.scroll = std::clamp(dialog.scroll, 0.0f, std::max(0.0f, height - seen));
  dialog.body_height = height;
  bottom_ = std::min(bottom_, room_.y + height);
}

void DialogBox::foot(const Pieces& pieces) {
  end_content();
  Column column(surface(), {used().x, bottom_ + kPaddingBelow}, width());
  column.flow(pieces);
  const float height = column.used().h + 2 * kPaddingBelow;
  c_.state.dialog.foot_height = height;
  bottom_ += height;
}

Piece DialogBox::close_button(const std::string& label) const {
  return piece::button("dialog.no", {.label = label, .key = "Esc"}, c_.sends(action::kEscape));
}

void DialogBox::foot(const Foot& foot) {
  bool pressed = false;
  const ButtonOptions yes{.label = foot.yes,
                          .key = foot.dangerous ? "" : "Enter",
                          .kind = foot.dangerous ? ButtonKind::kDanger : ButtonKind::kPrimary};
  this->foot(Pieces{foot.left, piece::fill(),
                    foot.on_no
                        ? piece::button("dialog.no", {.label = foot.no, .key = "Esc"}, foot.on_no)
                        : close_button(foot.no),
                    foot.yes.empty() ? piece::none()
                                     : piece::button("dialog.yes", yes, [&] { pressed = true; })});
  const bool enter = foot.any_enter && !foot.dangerous && enter_is_free(c_.gui);
  if (foot.on_yes && (pressed || enter)) foot.on_yes();
}

void DialogBox::error() { paragraph(c_.state.dialog.error, type().error); }

std::optional<std::size_t> DialogBox::pick_list(const PickList& list) {
  constexpr std::size_t kLeastRows = 3, kMostRows = 11;
  constexpr float kCounters = 2 * kListRow, kField = 2 * kListRow;
  DialogState& dialog = c_.state.dialog;
  gap(Gap::kSmall);
  const float below = kCounters + (list.above_field ? kField : 0) + dialog.scroll;
  const std::size_t shown = std::clamp(lines_left(kListRow, below), kLeastRows, kMostRows);
  const int page = static_cast<int>(shown);
  steer_list(c_.state, list, page);
  // The list keeps its height, so that the buttons below stay under the mouse.
  const scene::Box box = picture(kListRow * static_cast<float>(shown));
  Column rows(surface(), {box.x, box.y}, box.w);
  const auto first = static_cast<std::size_t>(dialog.first);
  const std::size_t end = std::min(list.count, first + shown);
  std::optional<std::size_t> clicked;
  for (std::size_t i = first; i < end; ++i) {
    const ItemOptions options{.chosen = static_cast<int>(i) == dialog.chosen};
    if (rows.item(list.name(i), options, [&](Column& row) { list.row(row, i); }).clicked)
      clicked = i;
  }
  rows.paragraph(list.empty, type().soft);
  const auto counter = [&](const char* name, bool any, const std::string& words, int step) {
    if (!any) return piece::label(" ", type().small);
    return piece::touchable(name, piece::label(words, type().small), {},
                            [&dialog, step] { dialog.first += step; });
  };
  gap(Gap::kSmall);
  line({counter("dialog.earlier", first > 0, tr("{1} before", first), -page), piece::fill(),
        counter("dialog.more", end < list.count, tr("{1} more", list.count - end), page)});
  return clicked;
}

Pieces path_field(PanelContext& c, const std::string& name, std::string& path,
                  const BrowseFor& browse, const Callback& on_enter) {
  const bool focus = browse.what == Writing::kExport && c.state.dialog.fresh;
  return {piece::input(name, path, {.hint = tr("path"), .focus = focus}, on_enter),
          c.state.in_browser
              ? piece::none()
              : piece::button("dialog.browse", {.label = tr("Browse…")}, c.sends(browse))};
}

}  // namespace ui
