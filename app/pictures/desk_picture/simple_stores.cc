// The right part of the rows: the commit index, the applied index and a few keys of the store.
#include <algorithm>
#include <optional>
#include <string>
#include <vector>

#include "app/pictures/desk_picture/log_cells.h"
#include "app/pictures/desk_picture/simple_parts.h"
#include "app/pictures/scene/fitted_label.h"
#include "app/pictures/signs/signs.h"
#include "app/support/words/tr.h"

namespace scene {

using picture::ValueAge;
using words::tr;

namespace {

constexpr float kKeyGap = 4, kKeyPadding = 8;

// Returns "+12" for the keys that have no column.
std::string more_keys_text(std::size_t count) { return count == 0 ? "" : "+" + short_count(count); }

// REQUIRES: the table has a value of this key.
const picture::StoredValue& value_in(const picture::StoreTable& table, const std::string& key) {
  return *std::find_if(table.values.begin(), table.values.end(),
                       [&key](const picture::StoredValue& one) { return one.key == key; });
}

std::size_t keys_left_out(const picture::Node& node, const std::vector<KeyColumn>& keys) {
  if (!node.table) return 0;
  std::size_t count = node.table->keys;
  for (const KeyColumn& column : keys)
    count -= value_in(*node.table, column.key).label.empty() ? 0U : 1U;
  return count;
}

// Returns 0 if no store has the key.
float widest_label(const picture::Content& content, const std::string& key) {
  const std::string* longest = nullptr;
  for (const picture::Node& node : content.nodes) {
    if (!node.table) continue;
    const std::string& label = value_in(*node.table, key).label;
    if (longest == nullptr || label.size() > longest->size()) longest = &label;
  }
  return longest == nullptr ? 0 : label_width(*longest, 1);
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
bool fit_keys(const std::vector<float>& widths, float room, SimpleLogsLayout& g) {
  for (const KeyFit& fit : kKeyFits) {
    g.value_size = std::min(fit.size, std::max(g.store_h - 5, std::min(12.0F, g.store_h + 1)));
    const float least = std::min(fit.least, g.place == StorePlace::kBelow ? 40.0F : room);
    float taken = fit.note - kKeyGap;
    for (std::size_t i = 0; i < g.keys.size(); ++i) {
      g.keys[i].w = std::clamp(widths[i] * g.value_size + kKeyPadding + 1, least, fit.most);
      taken += g.keys[i].w + kKeyGap;
    }
    if (taken <= room) return true;
  }
  return false;
}

void draw_row_indexes(const RowsCanvas& c, const picture::Node& node, float mid) {
  const SimpleLogsLayout& g = c.layout;
  const Theme& t = c.pen.t;
  ChangedIndexes changed;
  for (const ChangedIndexes& one : c.input.changed) {
    if (one.node != node.id) continue;
    changed.commit |= one.commit;
    changed.applied |= one.applied;
  }
  const bool wide = g.place == StorePlace::kBeside;
  const auto figure = [&](float x, const char* name, const std::optional<std::uint64_t>& index,
                          bool lit) {
    constexpr std::uint64_t kTooLong = 10'000'000;
    Style style{.size = std::min(wide ? 15.0F : 13.0F, g.store_h + 1),
                .color = node.health == picture::Health::kDown ? t.ink3 : t.ink,
                .face = Face::kMono,
                .weight = lit && index ? 700 : 400,
                .anchor = Anchor::kMiddle};
    std::string text = figure_or_sign(node, index ? &*index : nullptr);
    if (index && (!wide || *index >= kTooLong)) text = short_count(*index);
    if (g.place == StorePlace::kBelow) {
      text = tr(name) + " " + text;
      style = {.size = 12, .color = t.ink2, .anchor = Anchor::kMiddle};
    }
    if (lit && index)
      c.pen.list.rect(picture::box_around({x, mid}, c.pen.list.width(text, style) + 6,
                                          std::min(g.store_h + 2, 21.0F)),
                      4, {.fill = t.accent.faded(0.2F)});
    c.pen.list.text(x, mid + 0.35F * style.size, text, style);
  };
  figure(g.commit, "commit", node.commit, changed.commit);
  figure(g.applied, "applied", node.applied, changed.applied);
}

Color color_of_age(const Theme& t, ValueAge age, bool down) {
  if (age == ValueAge::kDiverged) return t.danger;
  if (age == ValueAge::kLate) return t.warn;
  return age == ValueAge::kOld || down ? t.ink3 : t.ink;
}

void draw_stored_value(const RowsCanvas& c, const picture::StoredValue& value, const Box& box,
                       bool down) {
  const Theme& t = c.pen.t;
  Style style{.size = c.layout.value_size,
              .color = color_of_age(t, value.age, down),
              .face = Face::kMono,
              .weight = 600,
              .anchor = Anchor::kMiddle};
  std::string text = "–";
  if (!value.label.empty()) {
    // Below a log, boxes would seem to belong to its cells.
    if (c.layout.place != StorePlace::kBelow)
      c.pen.list.rect(box, 4, {.fill = t.ink2.faded(style.color == t.ink ? 0.17F : 0.07F)});
    text = fitted_label(c.pen.list.measure(), value.label, box.w - kKeyPadding + 4, style);
  } else if (widest_label(c.content, value.key) == 0) {
    // No other row names this column's key.
    style = {.size = std::min(13.0F, box.h + 1), .color = style.color, .anchor = Anchor::kMiddle};
    const std::string named = tr("no {1}", value.key);
    if (c.pen.list.width(named, style) <= box.w) text = named;
  }
  c.pen.list.text(box.x + box.w / 2, box.y + box.h / 2 + 0.35F * style.size, text, style);
}

}  // namespace

void place_keys(const picture::Content& content, SimpleLogsLayout& g) {
  const auto known = std::find_if(content.nodes.begin(), content.nodes.end(),
                                  [](const picture::Node& node) { return node.table.has_value(); });
  if (g.store >= g.right || known == content.nodes.end()) return;
  std::vector<float> widths;
  for (const picture::StoredValue& value : known->table->values) {
    const float widest = widest_label(content, value.key);
    widths.push_back(widest > 0 ? widest : label_width("no " + value.key, 1));
    g.keys.push_back({value.key});
  }
  for (; !g.keys.empty(); g.keys.pop_back()) {
    std::size_t more = 0;
    for (const picture::Node& node : content.nodes)
      more = std::max(more, keys_left_out(node, g.keys));
    const float room =
        g.right - g.store - (more == 0 ? 0 : label_width(more_keys_text(more), 13) + 6);
    if (fit_keys(widths, room, g)) break;
    if (g.keys.size() > 1) continue;
    g.keys.front().w = std::max(room, 30.0F);
    break;
  }
  // In the order of the alphabet, a key keeps its place when a client asks for another.
  for (auto next = g.keys.begin(); next != g.keys.end(); ++next) {
    std::iter_swap(next, std::min_element(next, g.keys.end(), [](const auto& a, const auto& b) {
                     return a.key < b.key;
                   }));
    next->x = next == g.keys.begin() ? g.store : (next - 1)->x + (next - 1)->w + kKeyGap;
  }
}

void draw_store_heads(const RowsCanvas& c) {
  const SimpleLogsLayout& g = c.layout;
  DisplayList& list = c.pen.list;
  if (g.place == StorePlace::kNowhere || g.place == StorePlace::kBelow) return;
  const bool wide = g.place == StorePlace::kBeside, in_full = g.applied - g.commit >= 50;
  const Style name{.size = 13, .color = c.pen.t.ink2, .anchor = Anchor::kMiddle};
  const float commit_end = list.text(g.commit, g.head, in_full ? tr("commit") : tr("com."), name);
  const float half =
      list.text(g.applied, g.head, in_full ? tr("applied") : tr("app."), name) - g.applied;
  // The headings wear the marks that stand for them in the logs.
  if (wide) {
    const Box post = c.for_brush({commit_end + 5, g.head - 11, 0, 12});
    picture::draw_commit_post(c.brush, picture::centre_of(post), post.h);
    picture::draw_applied_line(c.brush, c.for_brush({g.applied - half, g.head, 2 * half, 3}));
  }
  if (g.store < g.right)
    list.text(g.store, g.head, wide ? tr("Key-value store") : tr("Store"),
              {.size = 14, .color = c.pen.t.ink, .weight = 600});
}

float draw_store_row(const RowsCanvas& c, const picture::Node& node, const SimpleRow& row) {
  const SimpleLogsLayout& g = c.layout;
  if (g.place == StorePlace::kNowhere) return g.right;
  const Theme& t = c.pen.t;
  DisplayList& list = c.pen.list;
  const float mid = row.store + g.store_h / 2;
  draw_row_indexes(c, node, mid);
  if (g.store >= g.right) return g.right;
  if (g.place == StorePlace::kBelow && !g.keys.empty())
    list.text(g.store - 1, mid + 4.2F, tr("store:"),
              {.size = 12, .color = t.ink2, .anchor = Anchor::kEnd});
  float end = g.keys.empty() ? g.store : g.keys.back().x + g.keys.back().w;
  if (!node.table) {
    end = std::max(end, g.store + 48);
    draw_covered(c.pen, {g.store, row.store, end - g.store, g.store_h});
    return end;
  }
  Style words{.size = std::min(13.0F, g.store_h + 1), .color = t.ink3};
  const float base = mid + 0.35F * words.size;
  if (g.keys.empty())
    return g.place == StorePlace::kBeside ? list.text(end, base, tr("no keys"), words) : end;
  const bool down = node.health == picture::Health::kDown;
  for (const KeyColumn& column : g.keys)
    draw_stored_value(c, value_in(*node.table, column.key),
                      {column.x, row.store, column.w, g.store_h}, down);
  if (const std::size_t more = keys_left_out(node, g.keys); more > 0)
    end = list.text(end + 6, base, more_keys_text(more),
                    {.size = words.size, .color = t.ink2, .face = Face::kMono});
  ValueAge worst = ValueAge::kCurrent;
  for (const picture::StoredValue& value : node.table->values) worst = std::max(worst, value.age);
  const std::string remark = node.table->remark.text();
  words.color = color_of_age(t, worst, true);
  if (remark.empty() || end + list.width(remark, words) > g.right) return end;
  end = list.text(end + 9, base, remark, words);
  // The log's note would mostly repeat that the node is behind.
  return down ? end : g.right;
}

}  // namespace scene
