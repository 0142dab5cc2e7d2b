// Draws the single values of a row: its role, its term, its vote and its indexes.
#include <algorithm>
#include <optional>
#include <string>

#include "app/pictures/log_table/table_parts.h"
#include "app/pictures/signs/signs.h"
#include "app/support/words/tr.h"

namespace picture {
namespace {

using words::tr;
using words::tr_later;

std::optional<std::string> figure_of(const std::optional<std::uint64_t>& number) {
  return number ? std::optional(std::to_string(*number)) : std::nullopt;
}

// Returns nullopt if the value is hidden or not reported.
std::optional<std::string> text_of(const Node& node, Field field) {
  switch (field) {
    case Field::kRole:
      return node.title.empty() ? std::nullopt : std::optional(node.title.text());
    case Field::kTerm:
      return figure_of(node.term ? std::optional(node.term->value) : std::nullopt);
    case Field::kVote:
      return node.vote && node.vote->empty() ? tr("none") : node.vote;
    case Field::kFirst:
      return figure_of(node.first);
    case Field::kApplied:
      return figure_of(node.applied);
    case Field::kCommit:
      return figure_of(node.commit);
    case Field::kStabled:
      return figure_of(node.stabled);
    case Field::kLast:
      return figure_of(node.last);
  }
  return std::nullopt;
}

Type type_of(const TableCanvas& c, const Node& node, Field field) {
  const Table& table = c.table;
  const bool down = node.health == Health::kDown;
  Type type{13, down ? c.faint() : c.brush.colours().ink, Font::kPlainCode, Anchor::kMiddle};
  if (c.is(Density::kWall)) {
    type.size = table.cell_h + table.gap < 60 ? 26 : 32;
    type.font = down ? Font::kPlain : Font::kStrong;
  } else if (field == Field::kRole) {
    type.font = node.role == Role::kLeader ? Font::kStrong : Font::kPlain;
    type.anchor = Anchor::kStart;
    if (down || node.health == Health::kHalted) type.color = c.theme.danger;
  } else if (c.is(Density::kStep)) {
    if (field == Field::kVote) type.font = Font::kPlain;
  } else if (field == Field::kTerm) {
    type = {std::min(kDeskText, table.text_size), down ? c.faint() : c.theme.ink2, Font::kPlain};
  } else if (table.has_fields_below()) {
    type = {kDeskText, c.theme.ink2, Font::kPlain, Anchor::kMiddle};
  } else {
    type.size = std::min(table.place == StorePlace::kBeside ? 15.0F : 13.0F, table.store_h + 1);
  }
  return type;
}

// The last digits of a long index are those that differ between the nodes.
std::string within(const TableCanvas& c, std::string text, const Type& type, float room) {
  if (c.brush.width(text, type) <= room) return text;
  if (text.find_first_not_of("0123456789") != std::string::npos)
    return c.brush.fitted(text, type, room);
  while (text.size() > 1 && c.brush.width("…" + text, type) > room) text.erase(0, 1);
  return "…" + text;
}

// Shows "2→3". If that is too wide, the old value stands above the new one.
void draw_both_values(const TableCanvas& c, const Box& place, const std::string& before,
                      const std::string& now, bool is_code) {
  constexpr float kArrow = 12, kPadding = 3, kLine = 13;
  const Type type{kDeskText, c.theme.ink, is_code ? Font::kCode : Font::kStrong};
  const Type old{kDeskText, c.theme.ink2, is_code ? Font::kPlainCode : Font::kPlain};
  const float room = place.w - 1 - kPadding;
  const std::string old_text = within(c, before, old, room), new_text = within(c, now, type, room);
  const float old_w = c.brush.width(old_text, old), new_w = c.brush.width(new_text, type);
  const bool in_line = old_w + kArrow + new_w + kPadding <= room;
  const float arrow = in_line || kArrow + new_w <= room ? kArrow : 0;
  const float wide = in_line ? old_w + arrow + new_w : std::max(old_w, arrow + new_w);
  const Point middle = centre_of(place);
  c.light(box_around(middle, std::min(wide + 4 * kPadding, place.w - 1),
                     in_line ? place.h : 2 * kLine + 2));
  const float right = middle.x + wide / 2, drop = in_line ? 0 : kLine / 2;
  c.brush.text({in_line ? right - wide : right - old_w, middle.y - drop}, old_text, old);
  if (arrow > 0)
    c.brush.text({right - new_w - arrow / 2, middle.y + drop}, "→",
                 {kDeskText, old.color, Font::kPlainCode, Anchor::kMiddle});
  c.brush.text({right - new_w, middle.y + drop}, new_text, type);
}

void draw_value(const TableCanvas& c, const Node& node, const FieldColumn& column, float y) {
  const Field field = column.field;
  const Node* const earlier = c.before(node.id);
  const std::optional<std::string> now = text_of(node, field);
  const std::optional<std::string> before = earlier == nullptr ? now : text_of(*earlier, field);
  const bool changed = now && before && now != before;
  Type type = type_of(c, node, field);
  const Box place{column.x, y - c.table.cell_h / 2, column.w, c.table.cell_h};
  if (changed && c.is(Density::kStep))
    return draw_both_values(c, place, *before, *now, type.font == Font::kPlainCode);
  std::string text = now.value_or(node.covered || c.is(Density::kWall) ? "?" : "–");
  if (c.is(Density::kWatch) && field == Field::kTerm) {
    const std::string worded = tr("term {1}", text);
    if (c.brush.width(worded, type) <= column.w - 3) text = worded;
  } else if (c.table.has_fields_below()) {
    const float name = c.brush.width(tr(field_name(field)) + " ", type);
    text = tr(field_name(field)) + " " + within(c, text, type, column.w - name - 2);
  } else if (!c.is(Density::kWall)) {
    if (c.brush.width(text, type) > column.w - 3) type.size = std::min(type.size, kDeskText);
    text = within(c, text, type, column.w - 3);
  }
  const Point at{type.anchor == Anchor::kStart ? column.x : column.middle(), y};
  const Box box = c.brush.box_of(at, text, type);
  if (changed) c.light(box_around(centre_of(box), box.w + 6, std::min(c.table.store_h + 2, 21.0F)));
  c.brush.label(at, text, type);
  if (field == Field::kCommit || field == Field::kApplied)
    c.brush.take({field == Field::kCommit ? MarkKind::kCommit : MarkKind::kApplied,
                  box_around(at, column.w / 2, std::min(36.0F, c.table.cell_h + c.table.gap)),
                  false, node.id});
  constexpr float kCrown = 30;
  const float crown = kCrown * c.table.sign_scale;
  if (field == Field::kRole && node.role == Role::kLeader && box.w + crown + 6 <= column.w) {
    const Box foot = c.for_signs({box.right() + 6 + crown / 2, y + 0.3F * crown, 0, 0});
    draw_crown(c.signs, {foot.x, foot.y}, kCrown, node.without_majority);
  }
}

}  // namespace

const char* field_name(Field field) {
  constexpr const char* kNames[] = {tr_later("role"),    tr_later("term"),    tr_later("vote"),
                                    tr_later("first"),   tr_later("applied"), tr_later("commit"),
                                    tr_later("stabled"), tr_later("last")};
  return kNames[static_cast<std::size_t>(field)];
}

void draw_fields(const TableCanvas& c, const Node& node, const TableRow& row) {
  for (const FieldColumn& column : c.table.fields)
    draw_value(c, node, column, field_middle(c.table, row, column.field));
}

}  // namespace picture
