// Scrolling and drawing. The field knows its top row, and never the height of the whole text.
#include "app/front_ends/window/widgets/text_field.h"

#include <algorithm>
#include <cmath>
#include <memory>
#include <utility>

#include "app/front_ends/window/widgets/own_field.h"

namespace ui {
namespace {

// The scroll bar gives each paragraph the same length. These two convert to and from 0 to 1.
double share_of_text(const characters::EditableText& text, TextPlace place) {
  const auto length = static_cast<double>(std::max<std::size_t>(text.length(place.paragraph), 1));
  return (static_cast<double>(place.paragraph) + static_cast<double>(place.letter) / length) /
         static_cast<double>(text.paragraphs());
}

TextPlace place_at_share(const characters::EditableText& text, double share) {
  if (share >= 1) return text.end();
  const double exact = std::max(share, 0.0) * static_cast<double>(text.paragraphs());
  const std::size_t paragraph = std::min(static_cast<std::size_t>(exact), text.paragraphs() - 1);
  const double letter = (exact - std::floor(exact)) * static_cast<double>(text.length(paragraph));
  return {paragraph, static_cast<std::size_t>(letter)};
}

}  // namespace

TextFields& text_fields(Gui& gui) {
  if (!gui.fields) gui.fields = std::make_shared<TextFields>();
  return *gui.fields;
}

bool editor_has_keys(const Gui& gui) {
  return ImGui::GetIO().WantTextInput && gui.fields && !gui.edited.empty() &&
         gui.fields->editor == gui.edited;
}

bool editor_takes_tab(const Gui& gui) {
  return editor_has_keys(gui) && gui.fields->editor_takes_tab && !ImGui::GetIO().KeyShift;
}

TextField::TextField(Surface& s, std::string name, characters::EditableText& text, TextLook look,
                     const scene::Box& room)
    : s_(s),
      name_(std::move(name)),
      text_(text),
      rows_(text, std::move(look), room.x, room.w),
      room_(room),
      memory_(text_fields(s.gui()).by_name[name_]) {}

TextField::ShownRow TextField::row_at(ShownRow from, float y) {
  while (y < from.y) {
    const TextRow* const above = rows_.next_to(*from.row, -1);
    if (above == nullptr) return from;
    from = {above, from.y - above->height};
  }
  while (y >= from.y + from.row->height) {
    const TextRow* const below = rows_.next_to(*from.row, 1);
    if (below == nullptr) return from;
    from = {below, from.y + from.row->height};
  }
  return from;
}

float TextField::fit_height(float least, float most) {
  room_.h = std::clamp(row_at({&rows_.row_of({}), 0}, most).y + rows_.look().row, least, most);
  return room_.h;
}

TextField::ShownRow TextField::top_row() {
  return {&rows_.row_of(memory_.top), room_.y - memory_.hidden};
}

void TextField::set_top(ShownRow known) {
  const ShownRow top = row_at(known, room_.y);
  memory_.top = top.row->begin();
  memory_.hidden = std::max(0.0F, room_.y - top.y);
}

void TextField::scroll_by(float distance) {
  const ShownRow top = top_row();
  set_top({top.row, top.y - distance});
}

const TextRow& TextField::row_showing(TextPlace place) {
  const bool upper = memory_.before_wrap == place && place.letter > 0;
  return rows_.row_of(upper ? text_.next_to(place, -1) : place);
}

void TextField::reveal(TextPlace place, float margin) {
  const TextRow& row = row_showing(place);
  const float height = row.height - (row.ends_paragraph ? rows_.look().gap : 0);
  const float spare = std::max(0.0F, room_.h - height);
  margin = std::min(margin, spare / 2);
  const auto top_with_row_at = [&](float y) {
    set_top({&row, room_.y + y});
    return std::pair(memory_.top, memory_.hidden);
  };
  const auto now = std::pair(top_row().row->begin(), memory_.hidden);
  const auto earliest = top_with_row_at(spare - margin), latest = top_with_row_at(margin);
  const auto top = std::min(std::max(now, earliest), latest);
  memory_.top = top.first;
  memory_.hidden = top.second;
}

void TextField::find_shown_rows() {
  // The text's end does not scroll above the room's bottom.
  const ShownRow last = row_at(top_row(), room_.bottom());
  const float unused = room_.bottom() - (last.y + last.row->height - rows_.look().gap);
  scroll_by(last.row->end() == text_.end() ? -std::max(0.0F, unused) : 0);
  shown_ = {top_row()};
  for (ShownRow at = shown_.back(); at.y + at.row->height < room_.bottom(); shown_.push_back(at)) {
    at = {rows_.next_to(*at.row, 1), at.y + at.row->height};
    if (at.row == nullptr) break;
  }
}

bool TextField::shows_all() const {
  const ShownRow& last = shown_.back();
  return memory_.top == TextPlace{} && memory_.hidden < 1 && last.row->end() == text_.end() &&
         last.y + last.row->height - rows_.look().gap < room_.bottom() + 1;
}

void TextField::scroll(const scene::Box& area) {
  constexpr float kWheelStep = 70;
  if (moved_) reveal(text_.caret());
  find_shown_rows();
  if (shows_all() || !area.contains(s_.mouse()) ||
      !ImGui::IsWindowHovered(ImGuiHoveredFlags_AllowWhenBlockedByActiveItem))
    return;
  imgui::keep_wheel();
  const ImGuiIO& io = ImGui::GetIO();
  if (io.MouseWheel == 0 || io.KeyCtrl) return;
  scroll_by(std::round(-io.MouseWheel * std::min(kWheelStep, room_.h / 2)));
  find_shown_rows();
}

std::optional<scene::Box> TextField::box_at(TextPlace place) {
  const TextRow& row = row_showing(place);
  for (const ShownRow& shown : shown_) {
    if (shown.row == &row) return scene::Box{row.x_of(place.letter), shown.y, 0, rows_.look().row};
  }
  return std::nullopt;
}

void TextField::draw_selection() {
  constexpr float kLineEnd = 5;
  const auto [from, to] = text_.selection();
  for (const auto& [row, y] : shown_) {
    if (to < row->begin() || row->end() < from) continue;
    const bool goes_on = row->ends_paragraph && row->end() < to;
    const float left = row->x_of(std::max(from, row->begin()).letter);
    const float right = row->x_of(std::min(to, row->end()).letter) + (goes_on ? kLineEnd : 0);
    if (right <= left) continue;
    s_.list().rect({left, y, right - left, rows_.look().row + (goes_on ? rows_.look().gap : 0)}, 0,
                   {.fill = s_.t().accent.faded(active_ ? 0.26F : 0.14F)});
  }
}

void TextField::draw_caret() {
  constexpr double kBlink = 1.2, kLit = 0.8;
  const std::optional<scene::Box> place = active_ ? box_at(text_.caret()) : std::nullopt;
  if (!place) return;
  const scene::Box bar{place->x, place->y + 1, 1.5F, place->h - 2};
  imgui::place_caret(s_.at(bar.x, bar.y), bar.h * s_.gui().k);
  if (moved_) s_.scroll_into_sight(bar);
  if (std::fmod(ImGui::GetTime() - std::max(memory_.key_time, memory_.click_time), kBlink) < kLit)
    s_.list().rect(bar, 0, {.fill = s_.t().ink});
}

void TextField::draw_scroll_bar(const scene::Box& area) {
  constexpr float kLeastThumb = 24;
  if (shows_all()) return;
  const scene::Box track{area.right() - kScrollBar, area.y + 2, kScrollBar, area.h - 4};
  const TextPlace last = shown_.back().row->end();
  const double above = share_of_text(text_, shown_.front().row->begin());
  const double below = last == text_.end() ? 0 : 1 - share_of_text(text_, last);
  const double unseen = std::max(above + below, 0.01);
  const float length = std::max(kLeastThumb, track.h * static_cast<float>(1 - unseen));
  const float way = std::max(1.0F, track.h - length);
  const float top = track.y + way * static_cast<float>(above / unseen);
  const Touch touch = s_.touch(name_ + ".scroll", track, true, false);
  const float width = touch.hovered || touch.held ? 5 : 3;
  s_.list().rect({track.right() - 3 - width, top, width, length}, width / 2,
                 {.fill = s_.t().control.faded(touch.held ? 1 : 0.6F)});
  // The bar takes the keyboard from the field while the mouse holds it.
  if (touch.held && !memory_.thumb)
    memory_.resumes = ImGui::GetIO().WantTextInput && s_.gui().edited == name_;
  if (!touch.held) return memory_.thumb.reset();
  if (memory_.thumb && ImGui::GetIO().MouseDelta.y == 0) return;
  const float mouse = s_.mouse().y;
  if (!memory_.thumb)
    memory_.thumb = mouse >= top && mouse < top + length ? mouse - top : length / 2;
  const auto share = static_cast<double>((mouse - *memory_.thumb - track.y) / way);
  memory_.top = place_at_share(text_, share >= 1 ? 1 : share * unseen);
  memory_.hidden = 0;
}

}  // namespace ui
