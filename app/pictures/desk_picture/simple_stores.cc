#include "app/pictures/desk_picture/simple_stores.h"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "app/pictures/desk_picture/log_cells.h"
#include "app/pictures/scene/fitted_label.h"
#include "app/simulation/analysis/stores.h"
#include "app/simulation/fact_words/labels.h"
#include "app/support/words/tr.h"

namespace scene {

using analysis::ValueAge;
using words::tr;

namespace {

constexpr float kKeyGap = 4, kKeyPadding = 8;

// Returns "+12" for the keys that have no column.
std::string more_keys_text(std::size_t count) { return count == 0 ? "" : "+" + short_count(count); }

std::size_t keys_left_out(const sim::NodeView& node, const std::vector<KeyColumn>& keys) {
  if (!analysis::has_known_store(node)) return 0;
  std::size_t count = node.rows->size();
  for (const KeyColumn& column : keys) count -= node.rows->count(column.key);
  return count;
}

bool is_in_a_store(const sim::ClusterView& view, const std::string& key) {
  return std::any_of(view.nodes.begin(), view.nodes.end(), [&key](const sim::NodeView& node) {
    return analysis::stored_row(node, key) != nullptr;
  });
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
    g.value_size = std::min(fit.size, std::max(g.store_h - 5, std::min(12.0F, g.store_h - 1)));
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

bool has_entries_to_apply(const sim::NodeView& node) {
  return node.state != sim::NodeState::kDown && !node.unknown.commit && !node.unknown.applied &&
         node.applied < node.commit;
}

void draw_row_indexes(const Pen& pen, const sim::NodeView& node, const SimpleLogsInput& input,
                      const SimpleLogsLayout& g, float mid) {
  ChangedIndexes changed;
  for (const ChangedIndexes& one : input.changed) {
    if (one.node != node.id) continue;
    changed.commit |= one.commit;
    changed.applied |= one.applied;
  }
  const bool wide = g.place == StorePlace::kBeside, below = g.place == StorePlace::kBelow;
  const auto figure = [&](float x, const char* name, raft::Index index, sim::Untold untold,
                          bool lit) {
    Style style{.size = std::min(wide ? 15.0F : 13.0F, g.store_h),
                .color = node.state == sim::NodeState::kDown ? pen.t.ink3 : pen.t.ink,
                .face = Face::kMono,
                .weight = lit && !untold ? 700 : 400,
                .anchor = Anchor::kMiddle};
    std::string text =
        wide || untold ? words::figure_text(index.value, untold) : short_count(index.value);
    if (below) {
      text = tr(name) + " " + text;
      style = {.size = 12, .color = pen.t.ink2, .anchor = Anchor::kMiddle};
    }
    const float base = mid + 0.35F * style.size, end = pen.list.text(x, base, text, style);
    if (lit && !untold)
      pen.list.line({2 * x - end, base + 3}, {end, base + 3}, pen.stroked(pen.t.accent, 2));
  };
  if (const float step = g.applied - g.commit; !below && has_entries_to_apply(node)) {
    pen.list.rect({g.commit - 0.4F * step, mid - g.store_h / 2 + 1, 1.8F * step, g.store_h - 2},
                  g.store_h / 2 - 1, pen.stroked(pen.t.ink2, 1.2F));
  }
  figure(g.commit, "commit", node.commit, node.unknown.commit, changed.commit);
  figure(g.applied, "applied", node.applied, node.unknown.applied, changed.applied);
}

Color color_of_age(const Theme& t, ValueAge age, bool down) {
  if (age == ValueAge::kDiverged) return t.danger;
  if (age == ValueAge::kLate) return t.warn;
  return age == ValueAge::kOld || down ? t.ink3 : t.ink;
}

std::string store_note(const sim::ClusterView& view, const sim::NodeView& node, ValueAge worst) {
  if (worst == ValueAge::kDiverged) return tr("differs");
  if (node.state == sim::NodeState::kDown) return node.rows->empty() ? "" : tr("on its disk");
  const raft::Index newest = analysis::newest_store(view)->applied;
  if (worst != ValueAge::kCurrent && node.commit < newest)
    return tr("{1} behind", newest.value - node.applied.value);
  return has_entries_to_apply(node) ? tr("{1} to apply", node.commit.value - node.applied.value)
                                    : "";
}

}  // namespace

void place_keys(const sim::ClusterView& view, SimpleLogsLayout& g) {
  constexpr std::size_t kShownKeys = 3;
  if (g.store >= g.right) return;
  std::vector<float> widths;
  for (std::string& key : analysis::keys_to_show(view, kShownKeys)) {
    const kv::Row* longest = nullptr;
    for (const sim::NodeView& node : view.nodes) {
      const kv::Row* row = analysis::stored_row(node, key);
      if (longest == nullptr || (row != nullptr && row->value.size() > longest->value.size()))
        longest = row;
    }
    widths.push_back(
        label_width(words::value_label(key, longest == nullptr ? "no" : longest->value), 1));
    g.keys.push_back({std::move(key)});
  }
  for (; !g.keys.empty(); g.keys.pop_back()) {
    std::size_t more = 0;
    for (const sim::NodeView& node : view.nodes) more = std::max(more, keys_left_out(node, g.keys));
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

void draw_store_heads(const Pen& pen, const SimpleLogsLayout& g) {
  if (g.place == StorePlace::kNowhere || g.place == StorePlace::kBelow) return;
  const bool wide = g.place == StorePlace::kBeside, has_store = g.store < g.right;
  const Style name{.size = 13, .color = pen.t.ink2, .anchor = Anchor::kMiddle};
  const float step = g.applied - g.commit;
  const bool in_full = step >= 50;
  pen.list.text(g.commit, g.head, in_full ? tr("commit") : tr("com."), name);
  pen.list.text(g.applied, g.head, in_full ? tr("applied") : tr("app."), name);
  for (int i = 0; wide && i < (has_store ? 3 : 2); ++i)
    pen.list.text(g.commit + (static_cast<float>(i) - 0.5F) * step, g.head, "→",
                  {.size = 13, .color = pen.t.ink3, .anchor = Anchor::kMiddle});
  if (!has_store) return;
  pen.list.text(g.store, g.head, wide ? tr("Key-value store") : tr("Store"),
                {.size = 14, .color = pen.t.ink, .weight = 600});
}

float draw_store_row(const Pen& pen, const sim::ClusterView& view, const SimpleLogsInput& input,
                     const SimpleLogsLayout& g, const SimpleRow& row) {
  if (g.place == StorePlace::kNowhere) return g.right;
  const sim::NodeView& node = *view.node(row.node);
  const Theme& t = pen.t;
  const float mid = row.store + g.store_h / 2;
  draw_row_indexes(pen, node, input, g, mid);
  if (g.store >= g.right) return g.right;
  // Below a log, the values have a name and no boxes, or they would seem to belong to the cards.
  const bool below = g.place == StorePlace::kBelow;
  if (below && !g.keys.empty())
    pen.list.text(g.store - 1, mid + 4.2F, tr("store:"),
                  {.size = 12, .color = t.ink2, .anchor = Anchor::kEnd});
  float end = g.keys.empty() ? g.store : g.keys.back().x + g.keys.back().w;
  if (!analysis::has_known_store(node)) {
    end = std::max(end, g.store + 48);
    draw_covered(pen, {g.store, row.store, end - g.store, g.store_h});
    return end;
  }
  Style words{.size = std::min(13.0F, g.store_h), .color = t.ink3};
  const float base = mid + 0.35F * words.size;
  if (g.keys.empty())
    return g.place == StorePlace::kBeside ? pen.list.text(end, base, tr("no keys"), words) : end;
  ValueAge worst = ValueAge::kCurrent;
  for (const KeyColumn& column : g.keys) {
    const ValueAge age = analysis::value_age(view, node, column.key, input.overdue);
    worst = std::max(worst, age);
    Style style{.size = g.value_size,
                .color = color_of_age(t, age, node.state == sim::NodeState::kDown),
                .face = Face::kMono,
                .weight = 600,
                .anchor = Anchor::kMiddle};
    std::string text = "–";
    if (const kv::Row* stored = analysis::stored_row(node, column.key)) {
      if (!below)
        pen.list.rect({column.x, row.store, column.w, g.store_h}, 4,
                      {.fill = t.ink2.faded(style.color == t.ink ? 0.17F : 0.07F)});
      text = fitted_label(pen.list.measure(), words::value_label(column.key, stored->value),
                          column.w - kKeyPadding + 4, style);
    } else if (!is_in_a_store(view, column.key)) {
      // No other row names this column's key.
      style = {.size = words.size, .color = style.color, .anchor = Anchor::kMiddle};
      const std::string named = tr("no {1}", column.key);
      if (pen.list.width(named, style) <= column.w) text = named;
    }
    pen.list.text(column.x + column.w / 2, mid + 0.35F * style.size, text, style);
  }
  if (const std::size_t more = keys_left_out(node, g.keys); more > 0)
    end = pen.list.text(end + 6, base, more_keys_text(more),
                        {.size = words.size, .color = t.ink2, .face = Face::kMono});
  const std::string note = store_note(view, node, worst);
  words.color = color_of_age(t, worst, true);
  if (note.empty() || end + pen.list.width(note, words) > g.right) return end;
  end = pen.list.text(end + 9, base, note, words);
  // The log's note would mostly repeat that the node is behind.
  return node.state == sim::NodeState::kDown ? end : g.right;
}

}  // namespace scene
