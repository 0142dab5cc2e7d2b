#include "app/pictures/desk_picture/logs.h"

#include <algorithm>
#include <vector>

#include "app/pictures/scene/term_mark.h"

namespace scene {
namespace {

struct TermSpan {
  float from = 0, to = 0;  // positions along the bar, from 0 to 1
  raft::Term term;
};

// Finds where the term changes in a log of `last` entries, by sampling it at up to `places` points.
// Terms never decrease along a log, so it does not look between two points with the same term.
std::vector<TermSpan> term_spans(const sim::NodeView& node, std::uint64_t last, int places) {
  constexpr int kApart = 32;  // the largest distance between two samples
  const int end = std::max(1, places);
  const auto at = [&](int place) {
    const std::uint64_t index =
        1 + (last - 1) * static_cast<std::uint64_t>(place) / static_cast<std::uint64_t>(end);
    return term_at(node, index);
  };
  std::vector<TermSpan> spans = {{0, 1, at(0)}};
  const auto look_between = [&](const auto& self, int low, int high, raft::Term below,
                                raft::Term above) -> void {
    if (below == above) return;
    if (high - low > 1) {
      const int mid = low + (high - low) / 2;
      const raft::Term between = at(mid);
      self(self, low, mid, below, between);
      self(self, mid, high, between, above);
      return;
    }
    spans.back().to = static_cast<float>(high) / static_cast<float>(end);
    spans.push_back({spans.back().to, 1, above});
  };
  for (int low = 0; low + 1 < end;) {
    const int high = std::min(low + kApart, end - 1);
    look_between(look_between, low, high, spans.back().term, at(high));
    low = high;
  }
  return spans;
}

}  // namespace

std::uint64_t last_index(const sim::ClusterView& view) {
  std::uint64_t last = 0;
  for (const sim::NodeView& node : view.nodes) last = std::max(last, node.last.value);
  return last;
}

const sim::NodeView* longest_log(const sim::ClusterView& view) {
  const sim::NodeView* longest = nullptr;
  for (const sim::NodeView& node : view.nodes) {
    if (node.log != nullptr && (longest == nullptr || node.last > longest->last)) longest = &node;
  }
  return longest;
}

raft::Term term_at(const sim::NodeView& node, std::uint64_t index) {
  if (index < node.first.value) return node.snapshot_term;
  const raft::EntryPtr entry = node.log->entry({index});
  return entry == nullptr ? raft::Term{} : entry->term;
}

void draw_log_overview(const Pen& pen, const sim::ClusterView& view, Box bar, std::uint64_t first,
                       std::uint64_t count) {
  const sim::NodeView* longest = longest_log(view);
  if (longest == nullptr || longest->last.value == 0) return;
  const std::uint64_t last = longest->last.value;
  pen.list.rect(bar, 2, {.fill = pen.t.sunken});
  for (const TermSpan& span : term_spans(*longest, last, static_cast<int>(bar.w / 2))) {
    if (span.term.value == 0) continue;
    const Box box{bar.x + bar.w * span.from, bar.y, bar.w * (span.to - span.from), bar.h};
    pen.list.rect(box, 1, {.fill = pen.t.term(span.term).faded(0.7f)});
    hatch_term(pen, box, span.term, TermGround::kFilled);
  }
  const float x = bar.x + bar.w * static_cast<float>(first - 1) / static_cast<float>(last);
  const float w = std::max(8.0f, bar.w * static_cast<float>(count) / static_cast<float>(last));
  pen.list.rect({std::min(x, bar.right() - w), bar.y - 2, w, bar.h + 4}, 2,
                pen.stroked(pen.t.accent, 1.6f));
}

}  // namespace scene
