// The last two parts of an event's account: the Readies with their SQL, and the RaftLog.
#include <algorithm>
#include <span>
#include <utility>

#include "app/front_ends/window/common/signs.h"
#include "app/front_ends/window/features/step/drawings/raft_log.h"
#include "app/front_ends/window/features/step/pages/step.h"
#include "app/front_ends/window/features/step/step_state.h"
#include "app/support/characters/shortened.h"

namespace ui {
namespace {

void draw_ready(Column& page, const step::TakenReady& taken) {
  const Type& type = page.type();
  for (const step::ReadyLine& line : step::ready_lines(taken)) {
    if (line.value.empty()) continue;
    page.between({piece::label(line.name, type.small_code, "CommittedEntries")},
                 [&](Column& middle) {
                   middle.text(line.value.text(), colored(type.small, type.body.color));
                 });
  }
  std::string times;
  for (const words::Phrase& time : step::ready_times(taken))
    times += (times.empty() ? "" : " · ") + time.text();
  page.gap(Gap::kTight);
  page.text(times, type.small);
}

// A click unfolds the statements, and wraps the long ones.
void draw_sql(PanelContext& c, Column& page, const step::NodeAccount& node) {
  constexpr std::size_t kFolded = 4, kMostUnfolded = 200, kMostBytes = 600;
  bool& open = c.state.own<StepState>().sql_open;
  const Type& type = page.type();
  const bool only_count = c.layout.small && !open;
  const std::size_t most = open ? kMostUnfolded : kFolded;
  std::size_t count = 0;
  const auto draw_statements = [&](Column& item) {
    for (const storage::Transaction& transaction : node.transactions) {
      if (!transaction.committed) item.text(tr("This transaction failed:"), type.error);
      for (const std::string& statement : transaction.statements) {
        if (++count > most || only_count) continue;
        const std::string text = statement.size() > kMostBytes
                                     ? characters::shortened(statement, kMostBytes)
                                     : statement + ";";
        const scene::Style style = colored(type.small_code, type.soft.color);
        if (open) {
          item.text(text, style);
        } else {
          item.line({piece::text(text, style)});
        }
      }
    }
    if (only_count) return item.text(tr("SQL statements: {1}", count), type.faint);
    if (count > most) item.text(tr("and {1} more", count - most), type.faint);
  };
  page.gap(Gap::kSmall);
  const Touch touch =
      page.item("step.sql",
                {.tip = {tr("What SQLite really ran"),
                         open ? tr("Click to fold it") : tr("Click to see all of it")},
                 .paint = {.fill = page.theme().sunken}},
                draw_statements);
  if (touch.clicked) open = !open;
}

}  // namespace

void draw_step_ready(PanelContext& c, Column& page, const step::NodeAccount& node) {
  constexpr std::size_t kMost = 8;
  const std::size_t count = node.readies.size();
  const bool several = count > 1;
  draw_step_section(c, page,
                    several ? tr("The Readies that came out") : tr("The Ready that came out"),
                    node.readies.empty() ? tr("none") : "");
  Gap above = Gap::kTight;
  for (const step::TakenReady& taken : std::span(node.readies).first(std::min(count, kMost))) {
    page.gap(std::exchange(above, Gap::kSmall));
    draw_ready(page, taken);
  }
  if (count > kMost) page.text(tr("and {1} more", count - kMost), page.type().faint);
  if (!node.transactions.empty()) draw_sql(c, page, node);
}

void draw_step_log(const PanelContext& c, Column& page, const step::NodeAccount& node) {
  draw_step_section(c, page, tr("RaftLog of {1}", words::names({node.node})),
                    node.log.changed ? "" : tr("unchanged"));
  page.line({drawing::raft_log(node.log)});
}

}  // namespace ui
