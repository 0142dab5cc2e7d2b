#include "app/front_ends/window/features/watch/panels/databases_foot.h"

#include <string>

#include "app/front_ends/window/state/file_dialog.h"
#include "app/front_ends/window/state/leaving.h"
#include "app/simulation/session/session.h"
#include "raft/node_name.h"

namespace ui {
namespace {

std::string where_databases_are(const PanelContext& c, bool is_kept) {
  const KeptFolder& kept = c.state.kept;
  if (!is_kept) return tr("The databases are on simulated disks.");
  if (!kept.trouble.empty()) return kept.trouble.text();
  const std::string name = shown_name(split_path(kept.folder).rest);
  if (c.run.session()->in_past()) return tr("{1} has the databases of the run's end.", name);
  return tr("The databases are kept in {1}.", name);
}

Piece keeping_button(const PanelContext& c, bool is_kept, const std::string& why_off) {
  if (c.state.in_browser) return piece::none();
  if (is_kept) {
    return piece::grown(piece::button(
        "disk.stop_keeping", {.label = tr("Stop keeping them"), .tip = {c.state.kept.folder}},
        c.sends(StopKeeping{})));
  }
  return piece::grown(
      piece::button("disk.keep",
                    {.label = tr("Keep them in a folder…"),
                     .enabled = why_off.empty(),
                     .tip = {why_off.empty() ? tr(info(action::kKeepFolder).what) : why_off}},
                    c.sends(action::kKeepFolder)));
}

}  // namespace

void draw_databases_foot(PanelContext& c, Column& page, raft::NodeId node) {
  if (c.run.session() == nullptr || c.layout.guide) return;
  // The action is off while another run is shown in place of the kept one.
  const std::string why_off = c.why_off(action::kKeepFolder);
  const bool is_kept = !c.state.kept.folder.empty() && why_off.empty();
  page.paragraph(where_databases_are(c, is_kept),
                 is_kept && !c.state.kept.trouble.empty() ? page.type().error : page.type().faint);
  const std::string file = raft::node_name(node) + ".sqlite";
  const Callback save = [&] {
    c.state.dialog.database = node;
    ask_where_to_write(c.state, Writing::kDatabase, file);
  };
  page.flow({keeping_button(c, is_kept, why_off),
             piece::button("disk.save",
                           {.label = tr("Save {1}…", file),
                            .tip = {tr("An SQLite file, as this node sees it now")}},
                           save)},
            Gap::kSmall);
}

}  // namespace ui
