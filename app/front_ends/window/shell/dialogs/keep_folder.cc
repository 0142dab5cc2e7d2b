// The dialogs that keep the databases in a folder, and that ask how to open such a folder.
#include <functional>
#include <string>
#include <utility>

#include "app/front_ends/window/common/dialog_box.h"
#include "app/front_ends/window/shell/dialogs.h"
#include "app/front_ends/window/shell/requests.h"
#include "app/front_ends/window/state/file_dialog.h"
#include "app/front_ends/window/state/folder.h"

namespace ui {
namespace {

void add_start_switch(const PanelContext& c, DialogBox& box, bool on,
                      std::function<void(bool)> on_change) {
  if (c.view.config.program != nullptr) return;  // only the user starts an own core
  box.row(tr("Start from this folder next time"), "",
          {piece::toggle("keep.start", on, std::move(on_change))});
}

// A long path is cut at its end, so the folder's name then gets a line of its own.
void add_folder(DialogBox& box, const std::string& path) {
  const scene::Style& style = box.type().code;
  const scene::TextMeasure& measure = box.surface().list().measure();
  if (measure.width(path, style.size, style.face, style.weight) <= box.width())
    return box.paragraph(path, style);
  const TypedPath parts = split_path(path);
  box.gap(Gap::kSmall);
  box.text(parts.folder, style);
  box.text(parts.rest, style);
  box.gap(Gap::kSmall);
}

void draw_kept_folder(PanelContext& c, DialogBox& box) {
  KeptFolder& kept = c.state.kept;
  box.paragraph(tr("The databases are kept in {1}", kept.folder), box.type().soft);
  box.paragraph(kept.trouble.text(), box.type().error);
  add_start_switch(c, box, kept.start == kept.folder,
                   [&](bool on) { kept.start = on ? kept.folder : ""; });
  box.foot({.no = tr("Close"),
            .left = piece::button("keep.stop", {.label = tr("Stop keeping them")},
                                  c.sends(StopKeeping{}))});
}

void draw_occupied_folder(PanelContext& c, DialogBox& box) {
  KeptFolder& kept = c.state.kept;
  add_folder(box, kept.occupied);
  box.paragraph(tr("This folder has other databases. Replace them? Their data would be lost."),
                box.type().soft);
  box.error();
  const Callback choose_again = [&] {
    kept.occupied.clear();
    c.state.dialog.fresh = true;
  };
  // Replace is at the left, where a double click on Keep cannot reach it.
  box.foot(
      {.yes = tr("Another folder"),
       .on_yes = choose_again,
       .left = piece::button("keep.replace", {.label = tr("Replace"), .kind = ButtonKind::kDanger},
                             c.sends(KeepFolder{kept.occupied, true}))});
}

std::string what_keeping_does(const sim::ClusterView& view) {
  if (view.nodes.size() <= 1) {
    return tr(
        "Raftarium writes n1.sqlite there, and updates it as the run goes on. Any SQLite "
        "tool can read it.");
  }
  return tr(
      "Raftarium writes n1.sqlite to n{1}.sqlite there, and updates them as the run goes "
      "on. Any SQLite tool can read them.",
      view.nodes.back().id.value);
}

}  // namespace

void draw_keep_folder(PanelContext& c, DialogBox& box) {
  KeptFolder& kept = c.state.kept;
  if (!kept.folder.empty()) return draw_kept_folder(c, box);
  if (!kept.occupied.empty()) return draw_occupied_folder(c, box);
  const Callback keep = [&] {
    c.state.dialog.error = kept.typed.empty() ? tr("Type a name for the folder.") : "";
    if (!kept.typed.empty())
      c.out.emplace_back(KeepFolder{in_last_folder(c.state, meant_path(kept.typed))});
  };
  box.paragraph(what_keeping_does(c.view), box.type().soft);
  box.gap(Gap::kMedium);
  box.line({piece::input("keep.folder", kept.typed,
                         {.hint = tr("folder"), .focus = c.state.dialog.fresh}, keep),
            piece::button("dialog.browse", {.label = tr("Choose…")},
                          c.sends(BrowseFor{Writing::kFolder, c.state.kept.typed}))});
  box.gap(Gap::kMedium);
  add_start_switch(c, box, kept.starts, [&](bool on) { kept.starts = on; });
  box.error();
  box.foot({.yes = tr("Keep"), .on_yes = keep});
}

void draw_offer_folder(PanelContext& c, DialogBox& box) {
  const std::string& folder = c.state.dialog.path;
  box.paragraph(tr("This is the database of one node. A cluster starts from all databases in its "
                   "folder:"),
                box.type().soft);
  add_folder(box, folder);
  box.error();
  box.foot({.yes = tr("Open"), .on_yes = c.sends(OpenFile{folder})});
}

void draw_folder_trouble(PanelContext& c, DialogBox& box) {
  using Answer = session::FolderAnswer;
  using Kind = session::FolderTrouble::Kind;
  const auto answers = [&](Answer answer) { return c.sends(AnswerAboutFolder{answer}); };
  const session::FolderTrouble& trouble = c.state.kept.question;
  Foot foot;
  std::string advice;
  switch (trouble.kind) {
    case Kind::kTwoSets:
      advice =
          tr("If you have restored a backup, use the .sqlite files. The files that you do not "
             "choose are moved to a subfolder, so nothing is lost.");
      foot.yes = tr("Use the .sqlite files");
      foot.on_yes = answers(Answer::kUseFiles);
      foot.left = piece::button("folder.use_update", {.label = tr("Use the update")},
                                answers(Answer::kUseNextSet));
      break;
    case Kind::kLostMinority:
      advice =
          tr("A majority still has every committed entry. Raftarium can replace each of these "
             "files in the folder with a copy of the newest database. It moves damaged files to a "
             "subfolder first.");
      foot.yes = tr("Start from a copy");
      foot.on_yes = answers(Answer::kStartWithout);
      break;
    case Kind::kLostMajority:
      advice = tr("The other nodes are no majority, so restore all files from one backup.");
      foot.no = tr("Close");
      break;
    case Kind::kMixed:
      advice =
          tr("A program that syncs folders can mix files like this. Restore all files from one "
             "backup, or move the stray ones out of the folder. Nothing was written.");
      foot.no = tr("Close");
      foot.left = piece::button("folder.open_mixed", {.label = tr("Open it only to look")},
                                answers(Answer::kOpenMixed));
      break;
  }
  add_folder(box, c.state.kept.troubled);
  box.gap(Gap::kSmall);
  box.paragraph(trouble.what.text(), box.type().soft);
  box.gap(Gap::kSmall);
  box.paragraph(advice, box.type().soft);
  box.error();
  box.foot(foot);
}

}  // namespace ui
