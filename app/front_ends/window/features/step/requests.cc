#include "app/front_ends/window/features/step/requests.h"

#include <filesystem>
#include "app/front_ends/window/common/common.h"
#include "app/front_ends/window/features/step/editor/script_pane.h"
#include "app/front_ends/window/features/step/scenario/scenario_file.h"
#include "app/front_ends/window/features/step/scenario/scripting.h"
#include "app/front_ends/window/features/step/step_state.h"
#include "app/front_ends/window/features/step/stepping.h"
#include "app/support/os/paths.h"

namespace ui {
namespace {

Status choose_source(const std::string& folder, UiState& state) {
  std::error_code ignored;
  if (!std::filesystem::is_directory(folder, ignored))
    return Error{
        Code::kNotFound,
        words::tr("There is no folder “{1}”. Give the one that holds your source.", folder)};
  state.own<StepState>().folder = os::normal(os::absolute(folder));
  return ok();
}

}  // namespace

void carry_out(const AnswerChangedFile& ask, Common& app) {
  app.part<ScenarioFile>().answer(ask.load);
}

void carry_out(const AnswerUnsavedText& ask, Common& app) {
  app.part<ScenarioFile>().answer_offer(ask.restore);
}

void carry_out(const AnswerShiftedRequests& ask, Common& app) {
  Scripting& scripting = app.part<Scripting>();
  script::RequestWatch& watch = app.state().own<ScriptPane>().requests;
  scripting.catch_up();
  const script::Outcome* const ran = scripting.own_outcome();
  if (ran == nullptr) return;
  if (!ask.renumber) watch = {};
  watch.follow(*ran);
  if (!ask.renumber) return;
  if (ran->text == scripting.text()) {
    scripting.type(0, ran->text.size(), watch.renumbered(ran->text));
  } else {
    app.state().notice = tr("The numbers are known only after the edited text has run");
  }
}

void carry_out(const ChooseSource& ask, Common& app) {
  close_dialog_if(app.state(), choose_source(ask.folder, app.state()));
}

void carry_out(const GoToFollowed& ask, Common& app) {
  app.part<Stepping>().go_to_event(ask.event);
}

void carry_out(const InScript& ask, Common& app) { app.part<Scripting>().carry_out(ask); }

}  // namespace ui
