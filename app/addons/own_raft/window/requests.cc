#include "app/addons/own_raft/window/requests.h"

#include "app/addons/own_raft/window/core_checking.h"
#include "app/addons/own_raft/window/core_loop.h"
#include "app/front_ends/window/common/common.h"

namespace ui {

void carry_out(const StartCore& ask, Common& app) {
  if (const Status begun = app.part<CoreLoop>().allow(ask); !begun) report_in_dialog(app, begun);
  // If the dialog is still open, focus its field again so that the user can fix a typo.
  DialogState& dialog = app.state().dialog;
  dialog.fresh = dialog.fresh || dialog.open == Dialog::kOwnCore;
}

void carry_out(const OpenCheck& ask, Common& app) { app.part<CoreChecking>().open(ask.name); }

void carry_out(const ChooseCourse& ask, Common& app) {
  app.part<CoreChecking>().choose(ask.lab ? core_check::Course::kMit : core_check::Course::kTinyKv);
}

}  // namespace ui
