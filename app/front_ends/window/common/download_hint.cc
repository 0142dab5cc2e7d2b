// What a dialog in a browser shows for a format that only the desktop program can write.
#include "app/front_ends/window/common/dialog_box.h"

namespace ui {

void add_download_hint(PanelContext& c, Column& box, const std::string& why) {
  box.paragraph(why, box.type().body);
  if (c.state.downloads.empty()) {
    box.paragraph(tr("The Releases page of Raftarium's repository has it."), box.type().soft);
    return;
  }
  box.flow({piece::button("dialog.download",
                          {.label = tr("Download the desktop program"),
                           .kind = ButtonKind::kPrimary,
                           .tip = {c.state.downloads}},
                          c.sends(OpenDownloads{}))});
}

}  // namespace ui
