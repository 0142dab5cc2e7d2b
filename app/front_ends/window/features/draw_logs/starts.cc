// The left pane of Draw logs: what to start from, and the cluster's size and options.
#include "app/checking/drawn/starts.h"
#include "app/front_ends/window/features/draw_logs/requests.h"
#include "app/front_ends/window/features/watch/actions.h"

#include "app/front_ends/window/common/signs.h"
#include "app/front_ends/window/features/draw_logs/set_up.h"

namespace ui {
namespace {

void add_start(PanelContext& c, Column& page, const std::string& origin, const std::string& title,
               const std::string& about) {
  const bool chosen = c.part<SettingUp>().draft().origin() == origin;
  const Touch touch = page.item("start:" + origin, {.chosen = chosen}, [&](Column& row) {
    row.line({piece::text(title, row.type().body)});
    row.text(about, row.type().faint);
  });
  if (touch.clicked) c.out.emplace_back(StartFrom{origin});
}

void add_figure_8(PanelContext& c, Column& page) {
  page.item("", {}, [&](Column& row) {
    row.line({piece::text(tr("Figure 8"), row.type().body)});
    row.text(tr("an old entry on a majority"), row.type().faint);
    Pieces letters;
    for (const std::string_view name : drawn::figure_names()) {
      if (!name.starts_with('8')) continue;
      const std::string origin(name);
      const bool chosen = c.part<SettingUp>().draft().origin() == origin;
      letters.push_back(piece::grown(drawing::chip(
          "start:" + origin,
          {.label = origin.substr(1), .kind = chosen ? ButtonKind::kChosen : ButtonKind::kPlain},
          c.sends(StartFrom{origin}))));
    }
    row.gap(Gap::kSmall);
    row.line(letters);
  });
}

void add_cluster(PanelContext& c, Column& page) {
  const Draft& draft = c.part<SettingUp>().draft();
  const std::size_t nodes = draft.drawing().size();
  const auto resize = [&](const char* name, const char* sign, bool enabled, std::size_t count) {
    return drawing::chip(name, {.label = std::string(" ") + sign + " ", .enabled = enabled},
                         [&c, &draft, count] {
                           c.out.emplace_back(Redraw{drawn::with_nodes(draft.drawing(), count)});
                         });
  };
  page.heading(tr("Cluster"));
  page.line({piece::label(tr("Nodes"), page.type().soft), piece::fill(),
             resize("nodes.fewer", "−", nodes > 1, nodes - 1),
             piece::label(std::to_string(nodes), page.type().code),
             resize("nodes.more", "+", nodes < sim::kMaxNodes, nodes + 1)});
  for (const std::string key : {"pre-vote", "check-quorum"}) {
    page.gap(Gap::kMedium);
    page.line({piece::label(key, page.type().soft), piece::fill(),
               piece::toggle("start." + key, draft.option(key) == "on", [&c, key](bool on) {
                 c.out.emplace_back(SetStartOption{key, on ? "on" : "off"});
               })});
  }
  page.gap(Gap::kMedium);
  page.line({piece::touchable("start.options",
                              drawing::link(piece::label(tr("Raft's options…"), page.type().soft)),
                              {}, c.sends(action::kOptions))});
}

}  // namespace

void add_starts(PanelContext& c, Column& page) {
  if (c.state.dialog.open != Dialog::kStartFrom) page.heading(tr("Start from"));
  add_start(c, page, "moment", tr("This moment"), tr("the logs of your run"));
  add_start(c, page, "empty", tr("Empty logs"), tr("draw your own"));
  add_start(c, page, "6", tr("Figure 6"), tr("followers that lag"));
  add_start(c, page, "7", tr("Figure 7"), tr("logs that differ"));
  add_figure_8(c, page);
  add_start(c, page, "random", tr("Random logs"), tr("from a run with crashes"));
  page.rule();
  add_cluster(c, page);
  page.rule();
  page.flow({action_button(c, action::kPractice)});
}

}  // namespace ui
