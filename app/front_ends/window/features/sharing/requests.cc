#include "app/front_ends/window/features/sharing/requests.h"

#include "app/front_ends/window/common/common.h"
#include "app/front_ends/window/features/sharing/actions.h"
#include "app/front_ends/window/features/sharing/export_state.h"
#include "app/front_ends/window/features/sharing/exporting.h"
#include "app/front_ends/window/state/outside.h"
#include "app/simulation/session/link.h"

namespace ui {

void carry_out(const SlidesOfLecture& ask, Common& app) {
  app.part<Exporting>().ask_for_slides_of(ask.playlist);
}

void carry_out(const CopyLink& ask, Common& app) {
  DialogState& dialog = app.state().dialog;
  if (const Status fits = session::check_sentence(ask.sentence); !fits) {
    dialog.error = fits.error().message;
    return;
  }
  dialog.open = Dialog::kNone;
  copy_link_with(app, ask.sentence);
}

void carry_out(const StartExport& /*ask*/, Common& app) {
  report_in_dialog(app, app.part<Exporting>().begin());
}

void carry_out(const OpenExported& /*ask*/, Common& app) {
  report_in_dialog(app, open_outside(app.state().own<ExportState>().written));
}

void carry_out(const PlayPreview& /*ask*/, Common& app) { app.part<Exporting>().play_or_stop(); }

void carry_out(const CopyPicture& /*ask*/, Common& app) {
  report_in_dialog(app, app.part<Exporting>().begin_copy());
}

}  // namespace ui
