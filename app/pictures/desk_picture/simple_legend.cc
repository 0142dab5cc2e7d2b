// The legend of the rows. It explains the marks that are in sight.
#include <algorithm>
#include <array>
#include <string>

#include "app/pictures/desk_picture/simple_parts.h"
#include "app/pictures/signs/signs.h"
#include "app/support/words/tr.h"

namespace scene {
namespace {

using words::tr;
using words::tr_later;

constexpr float kLegendSample = 26, kLegendGap = 16;

// For each LogMark, a long and a short explanation.
constexpr std::array<std::array<const char*, 2>, kLogMarks> kLogMarkWords = {{
    {tr_later("committed: stays for ever"), tr_later("committed")},
    {tr_later("on this disk, not known to be committed"), tr_later("on its disk")},
    {tr_later("not on this disk yet: a crash may take it"), tr_later("not on its disk")},
    {tr_later("will be overwritten: another is committed there"), tr_later("will be overwritten")},
    {tr_later("in its log, not known to be committed"), tr_later("in its log")},
    {tr_later("commit"), tr_later("commit")},
    {tr_later("applied"), tr_later("applied")},
    {tr_later("skipped: it repeats a request"), tr_later("skipped")},
    {tr_later("replaced by the new leader's"), tr_later("replaced")},
    {tr_later("taken by a crash"), tr_later("taken by a crash")},
    {tr_later("match index"), tr_later("match")},
    {tr_later("next index"), tr_later("next")},
}};

// The samples stand for any term, and have the colour of the highest.
raft::Term sample_term(const picture::Content& content) {
  raft::Term highest{1};
  for (const picture::Node& node : content.nodes) {
    if (node.log && !node.log->stretches.empty())
      highest = std::max(highest, node.log->stretches.back().term);
  }
  return highest;
}

void draw_sample(const RowsCanvas& c, LogMark mark, const Box& box) {
  using picture::EntryState;
  const Point mid = picture::centre_of(box);
  const raft::Term term = sample_term(c.content);
  const Box sign = c.for_brush(box);
  const auto cell = [&](EntryState state) {
    picture::draw_entries(c.brush, sign, {0, 0, term, state}, {.blank = true});
  };
  switch (mark) {
    case LogMark::kCommitted:
      return cell(EntryState::kCommitted);
    case LogMark::kStored:
      return cell(EntryState::kStored);
    case LogMark::kUnsynced:
      return cell(EntryState::kUnsynced);
    case LogMark::kDoomed:
      return cell(EntryState::kDoomed);
    case LogMark::kUntold:
      return cell(EntryState::kUntold);
    case LogMark::kCommitPost:
      return picture::draw_commit_post(c.brush, {sign.right(), picture::centre_of(sign).y}, sign.h);
    case LogMark::kAppliedLine:
      return picture::draw_applied_line(c.brush, {sign.x, sign.y, sign.w, 0.7F * sign.h});
    case LogMark::kSkipped:
      c.pen.list.text(box.right(), mid.y + 4, "( )",
                      {.size = 13, .color = c.pen.t.ink, .anchor = Anchor::kEnd});
      return;
    case LogMark::kReplaced:
    case LogMark::kCrashed:
      return draw_former_frame(c, box, term, mark == LogMark::kCrashed);
    case LogMark::kMatch:
      return draw_match_mark(c.pen, mid.x + 5, mid.y, 3.2F);
    case LogMark::kNext:
      return draw_next_mark(c.pen, mid.x + 5, mid.y, NextKind::kReplicate, 4);
  }
}

// Returns "" for a mark that needs no explanation.
std::string legend_words(const RowsCanvas& c, LogMark mark, bool brief) {
  const auto place = static_cast<std::size_t>(mark);
  const bool in_headings = c.layout.place == StorePlace::kBeside &&
                           (mark == LogMark::kCommitPost || mark == LogMark::kAppliedLine);
  if (!c.seen[place] || in_headings) return "";
  const auto hides_commit = [](const picture::Node& node) { return node.covered && !node.commit; };
  if (mark == LogMark::kUntold && !brief &&
      std::any_of(c.content.nodes.begin(), c.content.nodes.end(), hides_commit))
    return tr("in its log; whether it is committed is covered");
  return tr(kLogMarkWords[place][brief ? 1 : 0]);
}

}  // namespace

void draw_log_legend(const RowsCanvas& c) {
  const SimpleLogsLayout& g = c.layout;
  Box box = g.legend;
  const bool among_heads = box.h <= 0;
  if (among_heads) {
    const float free = std::max(g.cards, g.columns.width()) + 12;
    box = {free, g.head - 14.5F, g.cards_end - 12 - free, 20};
  }
  const Style style{.size = 13, .color = c.pen.t.ink3};
  const auto room_for = [&](const std::string& text) {
    return text.empty() ? 0 : kLegendSample + c.pen.list.width(text, style) + kLegendGap;
  };
  std::array<std::string, kLogMarks> texts;
  float wide = 0;
  for (const bool brief : {false, true}) {
    wide = -kLegendGap;
    for (std::size_t i = 0; i < kLogMarks; ++i) {
      texts[i] = legend_words(c, static_cast<LogMark>(i), brief);
      wide += room_for(texts[i]);
    }
    if (wide <= box.w) break;
  }
  // If room is still short, the most familiar marks go first.
  for (std::string& text : texts) {
    if (wide <= box.w) break;
    wide -= room_for(text);
    text.clear();
  }
  float x = among_heads ? std::max(box.x, box.right() - wide) : box.x;
  const float mid = box.y + box.h / 2;
  for (std::size_t i = 0; i < kLogMarks; ++i) {
    if (texts[i].empty()) continue;
    draw_sample(c, static_cast<LogMark>(i), {x, mid - 7, 20, 14});
    x = c.pen.list.text(x + kLegendSample, mid + 4.5F, texts[i], style) + kLegendGap;
  }
}

}  // namespace scene
