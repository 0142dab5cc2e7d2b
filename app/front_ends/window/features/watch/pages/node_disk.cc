// The disk on the page "Node": what it has not synced yet, and what a crash would leave.
#include <algorithm>
#include <optional>

#include "app/explaining/explain/crash_forecast.h"
#include "app/front_ends/window/common/signs.h"
#include "app/front_ends/window/features/watch/drawings/drawings.h"
#include "app/front_ends/window/features/watch/pages/node.h"
#include "app/presenting/offers.h"
#include "app/simulation/scenario/print.h"
#include "app/simulation/session/session.h"
#include "app/simulation/teller/labels.h"

namespace ui {
namespace {

// A menu of the scenario language's kinds of crash. Each entry says what the crash loses.
void draw_crash_menu(PanelContext& c, const sim::NodeView& node) {
  using sim::CrashPoint;
  using sim::Lose;
  if (!ImGui::IsPopupOpen("menu.crash")) return;
  const struct {
    const char* name;
    const char* label;
    CrashPoint at;
    Lose lose;
  } points[] = {
      {"crash.now", tr_later("now: what is not synced is lost"), CrashPoint::kNow, Lose::kUnsynced},
      {"crash.before_sync", tr_later("before the next sync: the write is lost"),
       CrashPoint::kBeforeSync, Lose::kUnsynced},
      {"crash.after_sync", tr_later("after the next sync: the write is kept, but not acknowledged"),
       CrashPoint::kAfterSync, Lose::kUnsynced},
      {"crash.mid_apply", tr_later("while applying: the rows are behind the log"),
       CrashPoint::kMidApply, Lose::kUnsynced},
      {"", "", CrashPoint::kNow, Lose::kUnsynced},
      {"crash.nothing", tr_later("now, and the disk keeps all"), CrashPoint::kNow, Lose::kNothing},
      {"crash.disk", tr_later("now, and the disk is gone"), CrashPoint::kNow, Lose::kDisk}};
  const auto crash = [&](const auto& point) {
    return sim::Command{sim::Crash{node.id, point.lose, point.at}};
  };
  std::vector<MenuItem> items;
  for (const auto& point : points) {
    const std::string why_off = presenting::why_not_in_dialect(c.view, crash(point));
    items.push_back({.name = point.name,
                     .label = tr(point.label),
                     .enabled = why_off.empty(),
                     .why_off = why_off,
                     .line = scenario::print(crash(point))});
  }
  const int chosen = menu(c.gui, "menu.crash", c.state.menu_at,
                          tr("Crash {1}", words::node_label(node.id)), items);
  if (chosen >= 0) c.out.emplace_back(crash(points[chosen]));
}

void draw_crash_button(PanelContext& c, Column& page, const sim::NodeView& node) {
  const bool can = c.run.why_not(Needs::kActing).empty() && explain::has_memory(node);
  const std::string name = words::node_label(node.id);
  const std::string tip =
      can ? tr("Choose the moment, and what the disk loses") : tr("{1} is not running", name);
  scene::Box place;
  const Piece crash = piece::button(
      "disk.crash",
      {.label = tr("Crash…"), .kind = ButtonKind::kDanger, .enabled = can, .tip = {tip, "", ""}},
      [&] {
        ImGui::OpenPopup("menu.crash");
        c.state.menu_at = page.surface().at(place.x, place.bottom());
      });
  page.flow({piece::located(place, crash)}, Gap::kSmall);
  draw_crash_menu(c, node);
}

// What the last loss of power did to the files.
void draw_power_loss(Column& page, const sim::NodeView& node) {
  const auto& [stored, lost, torn] = node.crashed;
  const std::uint64_t all = stored + lost + torn;
  if (all == 0) return;
  page.heading(tr("When it lost power"), tr("{1} blocks were being written", all));
  page.line({drawing::torn_pieces(node)});
  page.paragraph(tr("{1} had reached the disk, {2} had not, {3} were torn: half new, half old. The "
                    "database puts that right from its journal when the node starts.",
                    stored, lost, torn),
                 page.type().small);
}

void draw_unsynced(Column& page, const sim::NodeView& node) {
  if (node.pending_epochs == 0) return;
  page.heading(
      tr("On its way to the disk"),
      count_text(node.pending_epochs, tr_later("{1} sync to go"), tr_later("{1} syncs to go")));
  page.line({drawing::pending_epochs(node)});
  // A node with a mistake switched on might not wait for its disk, so the text below could be
  // false.
  if (!node.mistakes.list().empty()) return;
  page.paragraph(
      node.durable < node.last
          ? tr("Entries after {1} count as stored only once they are synced.", node.durable.value)
          : tr("Messages that wait for these writes are sent when the last one is synced."),
      page.type().small);
}

// The page asks in every frame. A moment belongs to one cluster, so windows can share the answer.
std::optional<analysis::AfterCrash> remembered_crash(const PanelContext& c, raft::NodeId node) {
  static struct {
    sim::Cluster::Moment at;
    raft::NodeId node;
    std::optional<analysis::AfterCrash> after;
  } latest;
  const sim::Cluster& cluster = c.run.session()->cluster();
  if (latest.at != cluster.moment() || latest.node != node)
    latest = {cluster.moment(), node, explain::crash_forecast(cluster, node)};
  return latest.after;
}

void draw_crash_line(Column& page, const std::string& word, const std::string& text,
                     bool danger = false) {
  const Type& type = page.type();
  const scene::Style style = bold(danger ? type.error : colored(type.small, type.body.color));
  const Piece above = piece::label(tr("after a crash"), type.small);
  // Draw the label on its own, so that its baseline matches the text's first line.
  const Piece label = piece::as_wide_as(above, piece::label(word, style));
  const scene::Box top = page.picture(0);
  Column(page.surface(), {top.x, top.y}, top.w).line({label});
  page.between({piece::blank(label)}, [&](Column& beside) { beside.text(text, type.small); });
}

void draw_crash_keeps(Column& page, const sim::NodeView& node, const analysis::AfterCrash& after) {
  const std::string vote = words::node_label(after.vote);
  draw_crash_line(page, tr("keeps"),
                  after.last >= after.first
                      ? tr("term {1}, vote {2}, entries {3} to {4}", after.term.value, vote,
                           after.first.value, after.last.value)
                      : tr("term {1}, vote {2}", after.term.value, vote));
  draw_crash_line(page, "",
                  after.applied.value == 0
                      ? tr("and no keys")
                      : tr("and the keys as entry {1} left them", after.applied.value));
  if (after.applied < node.applied)
    draw_crash_line(page, "", tr("Later ones come back when a leader sends its commit index."));
  if (after.survives < after.last)
    draw_crash_line(
        page, "",
        tr("From index {1} on, the disk still has its older entries.", after.survives.value + 1));
  if (after.survives > node.durable)
    draw_crash_line(page, "",
                    tr("Entries after {1} do not count as stored here yet.", node.durable.value));
}

void draw_crash_loses(Column& page, const sim::NodeView& node, const analysis::AfterCrash& after) {
  const std::uint64_t first = after.survives.value + 1, last = node.last.value;
  if (first > last) return;
  if (after.survives < node.durable)
    return draw_crash_line(page, tr("loses"),
                           tr("its log from entry {1} on, which the disk has not stored", first),
                           true);
  draw_crash_line(
      page, tr("may lose"),
      first == last ? tr("entry {1}, which does not count as stored here yet", first)
                    : tr("entries {1} to {2}, which do not count as stored here yet", first, last),
      true);
}

void draw_crash_now(const PanelContext& c, Column& page, const sim::NodeView& node) {
  constexpr std::uint64_t kMostBytesPerFrame = 1 << 18;
  const Type& type = page.type();
  page.heading(tr("A crash now"), "fig. 2");
  if (c.run.covers().hides(lesson::Coverable::kForecast)) return draw_covered_note(page);
  if (c.state.playing && node.disk_bytes > kMostBytesPerFrame)
    return page.text(tr("The database is large. Pause to see what a crash keeps."), type.small);
  const std::optional<analysis::AfterCrash> after = remembered_crash(c, node.id);
  if (!after) return page.text(tr("This is not known"), type.small);
  if (after->damaged) return page.text(tr("It would find its database damaged."), type.error);
  page.line({node.last < node.first ? piece::text(tr("Its log is empty."), type.small)
                                    : drawing::log_after_crash(node, c.view.node(c.view.leader),
                                                               after->survives, after->applied)});
  page.gap(Gap::kSmall);
  draw_crash_keeps(page, node, *after);
  draw_crash_loses(page, node, *after);
  draw_crash_line(page, tr("rebuilds"), tr("role, leader, timer, commit index"));
}

}  // namespace

void draw_node_disk(PanelContext& c, Column& page, const sim::NodeView& node) {
  page.gap(Gap::kSmall);
  if (!draw_node_fold(c, page, "disk", piece::label(tr("Syncs and crashes"), page.type().heading),
                      ""))
    return;
  draw_crash_button(c, page, node);
  if (explain::has_hidden_value(node)) return draw_covered_note(page);
  // The node knows only what its disk has confirmed to it.
  draw_figures(c, page,
               {{tr("used"), bytes_text(node.disk_bytes)},
                {tr("transactions"), std::to_string(node.transactions)},
                {tr("confirmed to"), tr("entry {1}", std::min(node.durable, node.last).value)}});
  if (explain::has_memory(node)) {
    draw_unsynced(page, node);
    draw_crash_now(c, page, node);
  }
  draw_power_loss(page, node);
  if (node.staged_of > 0)
    page.heading(tr("Snapshot on its way"),
                 tr("{1} of {2} chunks", node.staged_chunks, node.staged_of));
  page.rule();
}

}  // namespace ui
