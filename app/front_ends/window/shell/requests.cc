#include "app/front_ends/window/shell/requests.h"

#include "app/front_ends/window/common/common.h"
#include "app/front_ends/window/common/core_in_shell.h"
#include "app/front_ends/window/common/recovering.h"
#include "app/front_ends/window/state/keeping.h"
#include "app/front_ends/window/state/outside.h"
#include "app/front_ends/window/state/program.h"

namespace ui {

void carry_out(const StartRun& ask, Common& app) {
  app.files().leave([&app, ask, keeps_core = app.state().dialog.keeps_core] {
    // The new run may use the same program as the current run.
    const std::string core = keeps_core ? running_core(app.session()) : "";
    const Status started = core.empty()
                               ? app.files().start(ask.seed, ask.nodes, nullptr, ask.dialect)
                               : app.part<CoreInShell>().start(core, ask.seed, ask.nodes);
    app.state().playing = started.has_value();
    return started;
  });
}

void carry_out(const OpenExample& ask, Common& app) {
  app.files().leave([&app, ask] { return app.files().open_example(ask.name); });
}

void carry_out(const KeepFolder& ask, Common& app) {
  app.files().keeping().keep(ask.path, ask.replace);
}

void carry_out(const AnswerAboutFolder& ask, Common& app) {
  app.files().answer_about_folder(ask.answer);
}

void carry_out(const LeaveWork& ask, Common& app) { app.leaving().answer(ask.save); }

void carry_out(const RecoverSpare& ask, Common& app) {
  recover_spare(ask.spare, app.leaving(), app.state());
}

void carry_out(const DeleteSpare& ask, Common& app) {
  delete_spare(ask.spare, app.leaving(), app.state());
}

void carry_out(const SetMenuEntry& ask, Common& app) {
  const Status done = set_menu_entry(ask.wanted);
  close_dialog_if(app.state(), done);
  if (done)
    app.state().notice =
        ask.wanted ? tr("Raftarium is in your menu") : tr("Raftarium is no longer in your menu");
}

}  // namespace ui
