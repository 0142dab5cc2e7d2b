#include "app/front_ends/window/features/step/requests.h"

#include "app/front_ends/window/common/common.h"
#include "app/front_ends/window/features/step/debugging.h"
#include "app/front_ends/window/features/step/scenario/scenario_file.h"
#include "app/front_ends/window/features/step/scenario/scripting.h"

namespace ui {

void carry_out(const AnswerChangedFile& ask, Common& app) {
  app.part<ScenarioFile>().answer(ask.load);
}

void carry_out(const ChooseSource& ask, Common& app) {
  close_dialog_if(app.state(), choose_source(ask.folder, app.state()));
}

void carry_out(const InScript& ask, Common& app) { app.part<Scripting>().carry_out(ask); }

}  // namespace ui
