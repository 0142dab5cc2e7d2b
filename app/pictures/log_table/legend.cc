// The foot of the table: a sentence about the leader's marks, and the legend of the marks in sight.
#include <algorithm>
#include <array>
#include <string>

#include "app/pictures/log_table/table_parts.h"
#include "app/pictures/signs/signs.h"
#include "app/support/words/tr.h"

namespace picture {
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
Term sample_term(const Content& content) {
  Term highest{1};
  for (const Node& node : content.nodes) {
    if (node.log && !node.log->stretches.empty())
      highest = std::max(highest, node.log->stretches.back().term);
  }
  return highest;
}

void draw_sample(const TableCanvas& c, LogMark mark, const Box& box) {
  const Point mid = centre_of(box);
  const Term term = sample_term(c.content);
  const Box sign = c.for_signs(box);
  const auto cell = [&](EntryState state) {
    draw_entries(c.signs, sign, {0, 0, term, state}, {.blank = true});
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
      return draw_commit_post(c.signs, {sign.right(), centre_of(sign).y}, sign.h);
    case LogMark::kAppliedLine:
      return draw_applied_line(c.signs, {sign.x, sign.y, sign.w, 0.7F * sign.h});
    case LogMark::kSkipped:
      c.list.text(box.right(), mid.y + 4, "( )",
                  {.size = 13, .color = c.theme.ink, .anchor = Anchor::kEnd});
      return;
    case LogMark::kReplaced:
    case LogMark::kCrashed:
      return draw_former_frame(c, box, term, mark == LogMark::kCrashed);
    case LogMark::kMatch:
    case LogMark::kNext:
      return draw_progress_sign(c, {mid.x + 5, mid.y}, mark, c.theme.ink);
  }
}

// Returns "" for a mark that needs no explanation.
std::string legend_words(const TableCanvas& c, LogMark mark, bool brief) {
  const auto place = static_cast<std::size_t>(mark);
  const bool in_headings = (c.table.place == StorePlace::kBeside || c.is(Density::kStep)) &&
                           (mark == LogMark::kCommitPost || mark == LogMark::kAppliedLine);
  if (!c.seen[place] || in_headings) return "";
  const auto hides_commit = [](const Node& node) { return node.covered && !node.commit; };
  if (mark == LogMark::kUntold && !brief &&
      std::any_of(c.content.nodes.begin(), c.content.nodes.end(), hides_commit))
    return tr("in its log; whether it is committed is covered");
  return tr(kLogMarkWords[place][brief ? 1 : 0]);
}

}  // namespace

void draw_foot(const TableCanvas& c) {
  const Table& table = c.table;
  Box box = table.foot;
  const scene::Style style{.size = c.is(Density::kStep) ? kDeskText : 13, .color = c.theme.ink3};
  if (!c.look.foot.empty()) {
    const float end =
        c.list.text_within(box.x, box.y + box.h / 2 + 4.5F, c.look.foot, box.w, style) + kLegendGap;
    box = {end, box.y, box.right() - end, box.h};
  }
  if (!c.look.legend) return;
  const bool among_heads = box.h <= 0;
  if (among_heads) {
    const float free = std::max(table.logs, table.columns.width()) + 12;
    box = {free, table.head - 10, table.logs_end - 12 - free, 20};
  }
  const auto room_for = [&](const std::string& text) {
    return text.empty() ? 0 : kLegendSample + c.list.width(text, style) + kLegendGap;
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
  float x = among_heads || !c.look.foot.empty() ? std::max(box.x, box.right() - wide) : box.x;
  const float mid = box.y + box.h / 2;
  for (std::size_t i = 0; i < kLogMarks; ++i) {
    if (texts[i].empty()) continue;
    draw_sample(c, static_cast<LogMark>(i), {x, mid - 7, 20, 14});
    x = c.list.text(x + kLegendSample, mid + 4.5F, texts[i], style) + kLegendGap;
  }
}

}  // namespace picture
