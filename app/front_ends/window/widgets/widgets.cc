#include "app/front_ends/window/widgets/widgets.h"

#include <imgui_stdlib.h>

#include <algorithm>
#include <cmath>

#include "app/front_ends/window/widgets/clipboard.h"
#include "app/front_ends/window/widgets/keys.h"
#include "app/front_ends/window/widgets/own_field.h"
#include "app/front_ends/window/widgets/stand_ins.h"
#include "app/front_ends/window/widgets/text_field.h"
#include "app/support/characters/line_breaks.h"
#include "app/support/characters/printable.h"

namespace ui {

using scene::Anchor;
using scene::Box;
using scene::Color;
using scene::Face;
using scene::Style;

namespace {

constexpr float kKeySize = 13;

Style label_style(Color color, int weight = 500) {
  return {.size = 14, .color = color, .weight = weight};
}

}  // namespace

float keycap_width(Surface& s, const std::string& key) {
  return s.list().width(key, {.size = kKeySize, .face = Face::kMono}) + 8;
}

float keycap(Surface& s, float x, float y, const std::string& key, Color color) {
  const float w = keycap_width(s, key);
  s.list().rect({x, y - 9, w, 18}, 4, {.stroke = color.faded(0.7f), .width = 1});
  s.list().text(x + w / 2, y + 4.5f, key,
                {.size = kKeySize, .color = color, .face = Face::kMono, .anchor = Anchor::kMiddle});
  return x + w;
}

float button_width(Surface& s, const std::string& label, const std::string& key) {
  return s.list().width(label, label_style({})) + (key.empty() ? 0 : keycap_width(s, key) + 8) + 24;
}

bool enter_is_free(const Gui& gui) {
  return key_pressed(key::kEnter, false) && !ImGui::GetIO().WantTextInput && gui.focus.empty();
}

bool button(Surface& s, const std::string& name, const Box& box, const ButtonOptions& options) {
  const Touch touch = s.touch(name, box, options.enabled);
  s.tip(name, touch, options.tip);
  const scene::Theme& t = s.t();
  Color fill, stroke, ink;
  switch (options.kind) {
    case ButtonKind::kPlain:
      fill = t.raised;
      stroke = t.control;
      ink = t.ink;
      break;
    case ButtonKind::kPrimary:
      fill = t.accent;
      ink = t.on_accent;
      break;
    case ButtonKind::kQuiet:
      ink = t.ink2;
      break;
    case ButtonKind::kDanger:
      fill = t.raised;
      stroke = t.danger;
      ink = t.danger;
      break;
    case ButtonKind::kChosen:
      fill = t.select;
      stroke = t.accent;
      ink = t.accent;
      break;
  }
  if (options.enabled && options.kind != ButtonKind::kPrimary) {
    if (touch.hovered) fill = t.select;
    if (touch.held) fill = t.divider;
  }
  if (!options.enabled) s.list().push_alpha(0.42f);
  s.list().rect(box, 6, {.fill = fill, .stroke = stroke, .width = 1 * t.line});
  if (options.kind == ButtonKind::kPrimary && touch.hovered) {
    s.list().rect({box.x - 3, box.y - 3, box.w + 6, box.h + 6}, 8,
                  {.stroke = t.accent.faded(0.6f), .width = 1.5f * t.line});
  }
  const float kw = options.key.empty() ? 0 : keycap_width(s, options.key) + 8;
  const float iw = options.icon == nullptr ? 0 : options.label.empty() ? 14 : 22;
  // The icon, the label and the key are centred together.
  const float room = box.w - kw - iw, centre = box.x + iw + room / 2, mid = box.y + box.h / 2;
  Style style = label_style(ink);
  style.anchor = Anchor::kMiddle;
  const float half =
      options.label.empty()
          ? 0
          : s.list().text_within(centre, mid + 5, options.label, room, style) - centre;
  if (options.icon != nullptr)
    scene::draw_icon(s.pen(), *options.icon, centre - half - iw + 7, mid, ink);
  if (kw > 0) keycap(s, centre + half + 8, mid, options.key, ink);
  if (!options.enabled) s.list().pop_alpha();
  return touch.clicked;
}

float segment_width(Surface& s, const std::string& item) {
  return s.list().width(words::translation(item), {.size = 13, .weight = 500}) + 24;
}

float segmented_width(Surface& s, const std::vector<std::string>& items) {
  float w = 0;
  for (const std::string& item : items) w += segment_width(s, item);
  return w;
}

int segmented(Surface& s, const std::string& name, float x, float y,
              const std::vector<std::string>& items, int chosen, float h) {
  const scene::Theme& t = s.t();
  s.list().rect({x, y, segmented_width(s, items), h}, 7,
                {.fill = t.sunken, .stroke = t.divider, .width = 1});
  int choice = chosen;
  for (std::size_t i = 0; i < items.size(); ++i) {
    const Style style{.size = 13,
                      .color = static_cast<int>(i) == chosen ? t.accent : t.ink2,
                      .weight = 500,
                      .anchor = Anchor::kMiddle};
    const float w = segment_width(s, items[i]);
    const Touch touch = s.touch(name + ":" + items[i], {x, y, w, h});
    if (static_cast<int>(i) == chosen) {
      s.list().rect({x + 2, y + 2, w - 4, h - 4}, 5,
                    {.fill = t.select, .stroke = t.accent, .width = 1 * t.line});
    } else if (touch.hovered) {
      s.list().rect({x + 2, y + 2, w - 4, h - 4}, 5, {.fill = t.select});
    }
    s.list().text(x + w / 2, y + h / 2 + 4.6f, words::translation(items[i]), style);
    if (touch.clicked) choice = static_cast<int>(i);
    x += w;
  }
  return choice;
}

bool toggle(Surface& s, const std::string& name, float x, float y, bool on) {
  const scene::Theme& t = s.t();
  const Touch touch = s.touch(name, {x, y, 34, 18});
  s.list().rect(
      {x, y, 34, 18}, 9,
      {.fill = on ? t.accent : t.sunken, .stroke = on ? Color{} : t.control, .width = 1.2f});
  s.list().circle(x + (on ? 25.0f : 9.0f), y + 9, 6, {.fill = on ? t.on_accent : t.control});
  return touch.clicked ? !on : on;
}

float slider(Surface& s, const std::string& name, float x, float y, float w, float value) {
  const scene::Theme& t = s.t();
  const Touch touch = s.touch(name, {x - 8, y - 12, w + 16, 24});
  if (touch.held) value = std::clamp((s.mouse().x - x) / w, 0.0f, 1.0f);
  if (touch.focused && key_pressed(key::kUp)) value = std::min(1.0f, value + 1.0f / 14);
  if (touch.focused && key_pressed(key::kDown)) value = std::max(0.0f, value - 1.0f / 14);
  s.list().line({x, y}, {x + w, y}, {.stroke = t.control, .width = 3, .round = true});
  s.list().line({x, y}, {x + w * value, y}, {.stroke = t.ink, .width = 3, .round = true});
  s.list().circle(x + w * value, y, touch.hovered || touch.held ? 8.0f : 7.0f, {.fill = t.accent});
  s.list().circle(x + w * value, y, 3, {.fill = t.panel});
  return value;
}

bool input(Surface& s, const std::string& name, const Box& box, std::string& text,
           const InputOptions& options) {
  const scene::Theme& t = s.t();
  const float k = s.gui().k;
  const Face face = options.mono ? Face::kMono : Face::kSans;
  if (options.lines > 1) {
    plain_field(s, name, box, text, face, options.focus);
    return false;
  }
  s.list().rect(box, 6, {.fill = t.sunken, .stroke = t.divider, .width = 1});
  s.flush();
  const Fonts::Picked picked = s.gui().fonts->pick(face, 400, options.mono ? 15.0f : 14.0f);
  ImGui::SetCursorScreenPos(s.at(box.x + 4, box.y));
  imgui::push_font(*picked.font, picked.line);
  const float pad = std::max(0.0f, (box.h * k - picked.line) / 2);
  ImGui::PushStyleVar(ImGuiStyleVar_FramePadding, {8 * k, pad});
  ImGui::PushItemWidth((box.w - 8) * k);
  Gui& gui = s.gui();
  gui.order.push_back(name);
  const bool reached = gui.focus == name && gui.focus_moved;
  if (options.focus || reached) imgui::focus_next_field();
  const std::string id = "##" + name;
  FieldText shown = for_field(text);
  const ImGuiInputTextFlags flags =
      options.flags | (shown.whole ? 0 : ImGuiInputTextFlags_ReadOnly);
  const std::string before = shown.text;
  bool entered = false;
  {
    const clipboard::InField in_field;
    entered = ImGui::InputTextWithHint(id.c_str(), options.hint.c_str(), &shown.text,
                                       flags | ImGuiInputTextFlags_EnterReturnsTrue,
                                       options.callback, options.user);
  }
  if (shown.text != before) text = from_field(shown.text);
  if (ImGui::IsItemActivated()) imgui::forget_field_undo();
  const bool active = ImGui::IsItemActive();
  gui.fonts->note_drawn(shown.text);
  if (active) gui.edited = name;
  gui.fonts->note_drawn(options.hint);
  s.gui().widgets.add(name, s.at(box.x, box.y), s.at(box.right(), box.bottom()), true);
  ImGui::PopItemWidth();
  ImGui::PopStyleVar();
  ImGui::PopFont();
  if (active)
    s.list().rect({box.x, box.y, box.w, box.h}, 6, {.stroke = t.accent, .width = 1.5f * t.line});
  if (options.active != nullptr) *options.active = active;
  return entered;
}

std::string text_before_caret(const ImGuiInputTextCallbackData& field) {
  return from_field(
      {field.Buf, static_cast<std::size_t>(std::clamp(field.CursorPos, 0, field.BufTextLen))});
}

void insert_text(ImGuiInputTextCallbackData& field, std::string_view text) {
  const FieldText shown = for_field(text);
  if (shown.whole) field.InsertChars(field.CursorPos, shown.text.c_str());
  imgui::forget_field_undo();
}

void replace_text(ImGuiInputTextCallbackData& field, std::string_view text) {
  const FieldText shown = for_field(text);
  if (!shown.whole) return;
  field.DeleteChars(0, field.BufTextLen);
  field.InsertChars(0, shown.text.c_str());
  imgui::forget_field_undo();
}

scene::Style with_face(scene::Style style, std::string_view text) {
  const bool plain = std::all_of(text.begin(), text.end(), [](char c) { return (c & 0x80) == 0; });
  if (!plain && style.face == Face::kMono) style.face = Face::kSans;
  return style;
}

void draw_floating(const scene::Pen& pen, Box box, float radius) {
  const Color shade = pen.t.outlined ? Color{0, 0, 0, 15} : pen.t.sunken.faded(0.28f);
  for (const float n : {3.0f, 2.0f, 1.0f}) {
    pen.list.rect({box.x - n, box.y - n + 3, box.w + 2 * n, box.h + 2 * n}, radius + n,
                  {.fill = shade});
  }
  pen.list.rect(box, radius, {.fill = pen.t.raised, .stroke = pen.t.control, .width = 1});
}

std::vector<std::string> wrapped(const scene::TextMeasure& measure, std::string_view text,
                                 float room, const Style& style) {
  const std::string clean = characters::printable(text.substr(0, 4000));
  const auto wide = [&](std::string_view part) {
    return measure.width(part, style.size, style.face, style.weight);
  };
  // Fast path: most texts fit on one line and have no extra spaces.
  const bool tidy = !clean.empty() && clean.front() != ' ' && clean.back() != ' ' &&
                    clean.find("  ") == std::string::npos;
  if (tidy && wide(clean) <= room) return {clean};
  std::vector<std::string> lines = characters::wrapped(clean, room, wide);
  for (std::string& line : lines) {
    if (wide(line) > room) line = scene::shortened(measure, line, room, style);
  }
  return lines;
}

namespace {

constexpr float kSeparatorHeight = 11;

struct MenuGrid {
  std::size_t columns = 1, per_column = 0;  // separators count as items
  float row_height = 0, height = 0;
};

// Fits the items into `room`. It shrinks the rows a little, then adds columns, then shrinks
// further.
MenuGrid menu_grid(const std::vector<MenuItem>& items, float room, std::size_t most_columns) {
  constexpr float kUsual = 30, kComfortable = 22;
  for (std::size_t columns = 1;; ++columns) {
    MenuGrid grid{columns, std::max<std::size_t>((items.size() + columns - 1) / columns, 1),
                  kUsual};
    std::vector<std::pair<float, float>> counts(columns);  // rows and separators of each column
    for (std::size_t i = 0; i < items.size(); ++i) {
      auto& [rows, separators] = counts[i / grid.per_column];
      ++(items[i].name.empty() ? separators : rows);
    }
    for (const auto& [rows, separators] : counts) {
      if (rows > 0)
        grid.row_height = std::min(grid.row_height, (room - separators * kSeparatorHeight) / rows);
    }
    if (grid.row_height < kComfortable && columns < most_columns) continue;
    grid.row_height = std::max(grid.row_height, 1.0f);
    for (const auto& [rows, separators] : counts)
      grid.height = std::max(grid.height, rows * grid.row_height + separators * kSeparatorHeight);
    return grid;
  }
}

float label_indent(const MenuItem& item) { return item.sign ? kMenuSignWidth + 28 : 16; }

// Returns true if the item was clicked.
bool draw_menu_item(Surface& s, const MenuItem& item, const Box& row) {
  const scene::Theme& t = s.t();
  const Box inner{row.x + 5, row.y, row.w - 10, row.h};
  const Touch touch = s.touch(item.name, inner, item.enabled, !item.is_hint);
  if (!item.enabled && !item.why_off.empty()) s.tip(item.name, touch, {item.why_off, "", ""});
  if (item.enabled && !item.line.empty()) s.tip(item.name, touch, {"> " + item.line, "", ""});
  const bool lit = touch.hovered && item.enabled, dimmed = !item.enabled && !item.is_hint;
  const float middle = row.y + row.h / 2, baseline = row.y + row.h * 0.67f;
  if (dimmed) s.list().push_alpha(0.42f);
  if (lit) s.list().rect(inner, 5, {.fill = t.select, .stroke = t.accent, .width = 1.5f * t.line});
  if (item.sign) item.sign(s.pen(), {row.x + 16 + kMenuSignWidth / 2, middle});
  const Color ink = item.is_hint ? t.ink2 : t.ink;
  s.list().text(row.x + label_indent(item), baseline, item.label,
                {.size = 14, .color = lit ? t.accent : ink});
  if (item.checked)
    scene::draw_icon(s.pen(), scene::Icon::kCheck, row.right() - 22, middle, t.ink2);
  if (!item.key.empty()) {
    s.list().text(row.right() - 16 - (item.checked ? 22.0f : 0.0f), baseline, item.key,
                  {.size = 13, .color = t.ink3, .face = Face::kMono, .anchor = Anchor::kEnd});
  }
  if (dimmed) s.list().pop_alpha();
  return touch.clicked;
}

// If most items are disabled, one last line stands for them, with their most frequent reason.
std::vector<MenuItem> without_mostly_grey(const std::vector<MenuItem>& all) {
  std::vector<MenuItem> kept;
  std::vector<std::string> reasons;
  std::size_t enabled = 0;
  for (const MenuItem& item : all) {
    if (item.name.empty()) {
      if (!kept.empty() && !kept.back().name.empty()) kept.push_back(item);
    } else if (item.enabled || item.is_hint) {
      kept.push_back(item);
      ++enabled;
    } else {
      reasons.push_back(item.why_off);
    }
  }
  if (reasons.size() <= std::max<std::size_t>(enabled, 1)) return all;
  const auto is_rarer = [&reasons](const std::string& one, const std::string& other) {
    return std::count(reasons.begin(), reasons.end(), one) <
           std::count(reasons.begin(), reasons.end(), other);
  };
  if (!kept.empty() && !kept.back().name.empty()) kept.emplace_back();
  kept.push_back({.name = "menu.left_out",
                  .label = tr("{1} more do not apply now", reasons.size()),
                  .enabled = false,
                  .why_off = *std::max_element(reasons.begin(), reasons.end(), is_rarer)});
  return kept;
}

}  // namespace

int menu(Gui& gui, const char* id, ImVec2 at, const std::string& title,
         const std::vector<MenuItem>& all, MenuPlace place) {
  if (!ImGui::IsPopupOpen(id)) return -1;
  const std::vector<MenuItem> items = without_mostly_grey(all);
  gui.order.clear();
  constexpr float kMargin = 8;
  float column_width = 180;
  for (const MenuItem& item : items) {
    const float keys = item.key.empty() ? 0 : gui.fonts->width(item.key, 13, Face::kMono, 400) + 28;
    column_width = std::max(column_width, gui.fonts->width(item.label, 14, Face::kSans, 400) +
                                              keys + label_indent(item) + 34);
  }
  column_width = std::max(column_width, gui.fonts->width(title, 13, Face::kSans, 400) + 32);
  const ImVec2 display = gui.display;
  const float frame = title.empty() ? 16.0f : 44.0f;
  const float top = place == MenuPlace::kBelow ? at.y / gui.k : 6;
  const float bottom = (place == MenuPlace::kAbove ? at.y : display.y) / gui.k;
  const MenuGrid grid = menu_grid(items, bottom - top - 6 - frame,
                                  static_cast<std::size_t>((display.x / gui.k - 4) / column_width));
  const float wide = column_width * static_cast<float>(grid.columns), h = grid.height + frame;
  const float row_height = grid.row_height;
  const float x = std::max(0.0f, std::min(at.x, display.x - (wide + 4) * gui.k)),
              y = std::max(0.0f, std::min(at.y, (bottom - h - 6) * gui.k));
  ImGui::SetNextWindowPos({std::round(x - kMargin * gui.k), std::round(y - kMargin * gui.k)});
  ImGui::SetNextWindowSize(
      {std::round((wide + 2 * kMargin) * gui.k), std::round((h + 2 * kMargin) * gui.k)});
  if (!ImGui::BeginPopup(id, ImGuiWindowFlags_NoDecoration | ImGuiWindowFlags_NoMove |
                                 ImGuiWindowFlags_NoSavedSettings | ImGuiWindowFlags_NoBackground |
                                 ImGuiWindowFlags_NoNav)) {
    return -1;
  }
  gui.menu_open = true;
  int chosen = -1;
  {
    Surface s(gui);
    const scene::Theme& t = s.t();
    draw_floating(s.pen(), {kMargin, kMargin, wide, h}, 8);
    if (!title.empty())
      s.list().text(kMargin + 16, kMargin + 26, title, {.size = 13, .color = t.ink3});
    float row = 0, left = kMargin - column_width;
    for (std::size_t i = 0; i < items.size(); ++i) {
      const MenuItem& item = items[i];
      if (i % grid.per_column == 0) {
        row = kMargin + (title.empty() ? 6.0f : 36.0f);
        left += column_width;
      }
      if (item.name.empty() && i % grid.per_column == 0) continue;
      if (item.name.empty()) {
        s.list().line({left + 12, row + 5}, {left + column_width - 12, row + 5},
                      {.stroke = t.divider, .width = 1});
        row += kSeparatorHeight;
        continue;
      }
      if (draw_menu_item(s, item, {left, row, column_width, row_height})) {
        const auto is_it = [&item](const MenuItem& one) { return one.name == item.name; };
        chosen = static_cast<int>(std::find_if(all.begin(), all.end(), is_it) - all.begin());
      }
      row += row_height;
    }
    s.flush();
  }
  if (chosen >= 0 || gui.close_menus) ImGui::CloseCurrentPopup();
  ImGui::EndPopup();
  return chosen;
}

}  // namespace ui
