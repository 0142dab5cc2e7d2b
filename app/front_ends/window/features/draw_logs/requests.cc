#include "app/front_ends/window/features/draw_logs/requests.h"

#include "app/front_ends/window/common/common.h"
#include "app/front_ends/window/features/draw_logs/actions.h"
#include "app/front_ends/window/features/draw_logs/setting_up.h"
#include "app/support/words/error.h"

namespace ui {

void carry_out(const Redraw& ask, Common& app) {
  app.state().notice.clear();
  app.part<SettingUp>().draft().replace(ask.drawing);
}

void carry_out(const StartFrom& ask, Common& app) {
  app.state().dialog.open = Dialog::kNone;
  app.part<SettingUp>().start_from(ask.origin);
}

void carry_out(const ReadLogs& ask, Common& app) {
  close_dialog_if(app.state(), app.part<SettingUp>().read(ask.text));
}

void carry_out(const SetStartOption& ask, Common& app) {
  const Status set = app.part<SettingUp>().draft().set_option(ask.key, ask.value);
  app.state().console.error = set ? "" : words::sentence_of(set.error()).text();
}

void carry_out(const ShowProof& ask, Common& app) {
  app.part<SettingUp>().show_proof(ask.title, ask.scenario);
}

void carry_out(const Pose& ask, Common& app) {
  app.part<SettingUp>().pose(ask.problem);
  app.part<SettingUp>().new_problem.send();
}

void carry_out(const Practise& ask, Common& app) { practise(app, ask.level); }

void carry_out(const AnswerProblem& ask, Common& app) { app.part<SettingUp>().answer(ask.option); }

void carry_out(const CloseProblem& /*ask*/, Common& app) { app.part<SettingUp>().close(); }

}  // namespace ui
