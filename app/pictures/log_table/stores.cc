// Draws a few keys of each node's store: side by side at a desk, and in one box on the wall.
#include <algorithm>
#include <cmath>
#include <string>
#include <vector>

#include "app/pictures/log_table/table_parts.h"
#include "app/pictures/scene/fitted_label.h"
#include "app/pictures/scene/parts.h"
#include "app/support/words/tr.h"

namespace picture {

using words::tr;

namespace {

constexpr float kKeyGap = 4, kKeyPadding = 8;
// In a lower row of the wall, the values of a store stand side by side.
constexpr float kLeastPitchForTwoValues = 46, kStoreRim = 4;

// Returns "+12" for the keys that have no column.
std::string more_keys_text(std::size_t count) {
  return count == 0 ? "" : "+" + scene::short_count(count);
}

// REQUIRES: the table has a value of this key.
const StoredValue& value_in(const StoreTable& table, const std::string& key) {
  return *std::find_if(table.values.begin(), table.values.end(),
                       [&key](const StoredValue& one) { return one.key == key; });
}

std::size_t keys_left_out(const Node& node, const std::vector<KeyColumn>& keys) {
  if (!node.table) return 0;
  std::size_t count = node.table->keys;
  for (const KeyColumn& column : keys)
    count -= value_in(*node.table, column.key).label.empty() ? 0U : 1U;
  return count;
}

// Returns 0 if no store has the key.
float widest_label(const Content& content, const std::string& key) {
  const std::string* longest = nullptr;
  for (const Node& node : content.nodes) {
    if (!node.table) continue;
    const std::string& label = value_in(*node.table, key).label;
    if (longest == nullptr || label.size() > longest->size()) longest = &label;
  }
  return longest == nullptr ? 0 : scene::label_width(*longest, 1);
}

// One way to set the keys. Each takes less room than the one before.
struct KeyFit {
  float size = 0, least = 0, most = 0;
  float note = 0;  // the room that stays free for "5 behind"
};
constexpr KeyFit kKeyFits[] = {{15, 72, 400, 120}, {15, 48, 400, 72}, {13, 36, 400, 68},
                               {13, 34, 400, 0},   {12, 30, 140, 0},  {12, 30, 96, 0},
                               {12, 30, 68, 0}};

// `widths` are those of the keys' texts at font size 1.
bool fit_keys(const std::vector<float>& widths, float room, Table& table) {
  for (const KeyFit& fit : kKeyFits) {
    table.value_size =
        std::min(fit.size, std::max(table.store_h - 5, std::min(12.0F, table.store_h + 1)));
    const float least = std::min(fit.least, table.place == StorePlace::kBelow ? 40.0F : room);
    float taken = fit.note - kKeyGap;
    for (std::size_t i = 0; i < table.keys.size(); ++i) {
      table.keys[i].w = std::clamp(widths[i] * table.value_size + kKeyPadding + 1, least, fit.most);
      taken += table.keys[i].w + kKeyGap;
    }
    if (taken <= room) return true;
  }
  return false;
}

Color color_of_age(const scene::Theme& t, ValueAge age, bool down) {
  if (age == ValueAge::kDiverged) return t.danger;
  if (age == ValueAge::kLate) return t.warn;
  return age == ValueAge::kOld || down ? t.ink3 : t.ink;
}

void draw_stored_value(const TableCanvas& c, const StoredValue& value, const Box& box, bool down) {
  const scene::Theme& t = c.theme;
  scene::Style style{.size = c.table.value_size,
                     .color = color_of_age(t, value.age, down),
                     .face = scene::Face::kMono,
                     .weight = 600,
                     .anchor = Anchor::kMiddle};
  // In Step, the store must not be taken for the indexes above it.
  if (c.is(Density::kStep)) style.weight = 400;
  if (c.is(Density::kStep) && style.color == t.ink && !value.is_new) style.color = t.ink2;
  std::string text = "–";
  if (!value.label.empty()) {
    // Below a log, boxes would seem to belong to its cells.
    if (c.table.place != StorePlace::kBelow)
      c.list.rect(box, 4, {.fill = t.ink2.faded(style.color == t.ink ? 0.17F : 0.07F)});
    text = scene::fitted_label(c.list.measure(), value.label, box.w - kKeyPadding + 4, style);
  } else if (c.is(Density::kStep)) {
    // There, a dash stands for a value that is not known.
    style.face = scene::Face::kSans;
    text = scene::shortened(c.list.measure(), tr("no {1}", value.key), box.w, style);
  } else if (widest_label(c.content, value.key) == 0) {
    // No other row names this column's key.
    style = {.size = std::min(13.0F, box.h + 1), .color = style.color, .anchor = Anchor::kMiddle};
    const std::string named = tr("no {1}", value.key);
    if (c.list.width(named, style) <= box.w) text = named;
  }
  c.list.text(box.x + box.w / 2, box.y + box.h / 2 + 0.35F * style.size, text, style);
}

// The room for "+3", which counts the keys that a store does not show.
float further_width(const Content& content) {
  constexpr float kSign = 16;
  std::size_t most = 0;
  for (const Node& node : content.nodes) most = std::max(most, node.further_keys);
  return most == 0 ? 0 : kSign * real(1 + std::to_string(most).size()) + kStoreRim;
}

void draw_wall_store(const TableCanvas& c, const Node& node, const TableRow& row) {
  const scene::PartScope part(c.list, scene::PartKind::kStore, {node.id.value});
  const Brush& brush = c.brush;
  const Palette& colours = brush.colours();
  const Table& table = c.table;
  const float pitch = table.cell_h + table.gap;
  const Point middle{(table.store + table.right) / 2, row.y + table.cell_h / 2};
  const Box box =
      box_around(middle, table.right - table.store - 2 * kStoreRim, std::min(68.0F, pitch - 1));
  brush.box(box, 8, colours.paper, {colours.line, box.h < 56 ? 1.0F : 2.0F});
  brush.take({.kind = MarkKind::kStore, .box = box, .node = node.id});
  const Type type{kSmallestText, node.health == Health::kDown ? colours.second_ink : colours.ink,
                  Font::kCode, Anchor::kMiddle};
  const float further = further_width(c.content);
  const Point step = pitch < kLeastPitchForTwoValues ? Point{(box.w - further) / 2, 0}
                                                     : Point{0, std::min(28.0F, box.h / 2 - 1.5F)};
  for (std::size_t i = 0; i < node.store.size(); ++i) {
    const float place = real(i) - real(node.store.size() - 1) / 2;
    const Point at{middle.x - further / 2 + place * step.x, middle.y - 2 + place * step.y};
    brush.text(at, node.store[i], type);
    brush.take({MarkKind::kKey, brush.box_of(at, node.store[i], type), false, node.id, {}, i});
  }
  if (node.further_keys == 0) return;
  brush.text({box.right() - 6, middle.y}, "+" + std::to_string(node.further_keys),
             {kSmallestText, colours.second_ink, Font::kPlain, Anchor::kEnd});
}

}  // namespace

float wall_stores_width(const Ruler& ruler, const Content& content, float pitch) {
  float widest = 72;
  const Node* before = nullptr;
  for (const Node& node : content.nodes) {
    if (before != nullptr && before->store == node.store) continue;
    before = &node;
    for (const std::string& value : node.store)
      widest = std::max(widest, std::ceil(ruler.width(value, kSmallestText, Font::kCode)) + 12);
  }
  return (pitch < kLeastPitchForTwoValues ? 2 * widest : widest) + further_width(content) +
         2 * kStoreRim;
}

void place_keys(const Content& content, Table& table) {
  const auto known = std::find_if(content.nodes.begin(), content.nodes.end(),
                                  [](const Node& node) { return node.table.has_value(); });
  if (table.store >= table.right || known == content.nodes.end()) return;
  std::vector<float> widths;
  for (const StoredValue& value : known->table->values) {
    const float widest = widest_label(content, value.key);
    widths.push_back(widest > 0 ? widest : scene::label_width("no " + value.key, 1));
    table.keys.push_back({value.key});
  }
  for (; !table.keys.empty(); table.keys.pop_back()) {
    std::size_t more = 0;
    for (const Node& node : content.nodes) more = std::max(more, keys_left_out(node, table.keys));
    const float room = table.right - table.store -
                       (more == 0 ? 0 : scene::label_width(more_keys_text(more), 13) + 6);
    if (fit_keys(widths, room, table)) break;
    if (table.keys.size() > 1) continue;
    table.keys.front().w = std::max(room, 30.0F);
    break;
  }
  // In the order of the alphabet, a key keeps its place when a client asks for another.
  for (auto next = table.keys.begin(); next != table.keys.end(); ++next) {
    std::iter_swap(next, std::min_element(next, table.keys.end(), [](const auto& a, const auto& b) {
                     return a.key < b.key;
                   }));
    next->x = next == table.keys.begin() ? table.store : (next - 1)->x + (next - 1)->w + kKeyGap;
  }
}

float draw_store(const TableCanvas& c, const Node& node, const TableRow& row) {
  const Table& table = c.table;
  if (table.store >= table.right) return table.right;
  if (c.is(Density::kWall)) {
    draw_wall_store(c, node, row);
    return table.right;
  }
  const scene::Theme& t = c.theme;
  scene::DisplayList& list = c.list;
  const float mid = row.store + table.store_h / 2;
  if (c.is(Density::kStep) && table.place == StorePlace::kBelow && !table.keys.empty())
    list.rect({table.store - kStoreLabel + 4, row.store + 1,
               table.right - table.store + kStoreLabel - 4, table.store_h - 1},
              4, {.fill = t.ink2.faded(0.08F)});
  if (table.place == StorePlace::kBelow && !table.keys.empty())
    list.text(
        table.store - 1, mid + 4.2F, tr("store:"),
        {.size = 12, .color = c.is(Density::kStep) ? t.ink3 : t.ink2, .anchor = Anchor::kEnd});
  float end = table.keys.empty() ? table.store : table.keys.back().x + table.keys.back().w;
  if (!node.table) {
    end = std::max(end, table.store + 48);
    scene::draw_covered(c.brush.pen(), {table.store, row.store, end - table.store, table.store_h});
    return end;
  }
  scene::Style words{.size = std::min(c.is(Density::kStep) ? kDeskText : 13, table.store_h + 1),
                     .color = t.ink3};
  const float base = mid + 0.35F * words.size;
  if (table.keys.empty())
    return table.place == StorePlace::kBeside ? list.text(end, base, tr("no keys"), words) : end;
  const bool down = node.health == Health::kDown;
  for (const KeyColumn& column : table.keys) {
    const StoredValue& value = value_in(*node.table, column.key);
    const Box box{column.x, row.store, column.w, table.store_h};
    if (c.is(Density::kStep) && value.is_new) c.light(box);
    draw_stored_value(c, value, box, down);
  }
  if (const std::size_t more = keys_left_out(node, table.keys); more > 0)
    end = list.text(end + 6, base, more_keys_text(more),
                    {.size = words.size, .color = t.ink2, .face = scene::Face::kMono});
  ValueAge worst = ValueAge::kCurrent;
  for (const StoredValue& value : node.table->values) worst = std::max(worst, value.age);
  const std::string remark = node.table->remark.text();
  words.color = color_of_age(t, worst, true);
  // Step has the indexes that the remark is made from.
  if (c.is(Density::kStep) && worst != ValueAge::kDiverged) return end;
  if (remark.empty() || end + list.width(remark, words) > table.right) return end;
  end = list.text(end + 9, base, remark, words);
  // The log's note would mostly repeat that the node is behind.
  return down ? end : table.right;
}

}  // namespace picture
