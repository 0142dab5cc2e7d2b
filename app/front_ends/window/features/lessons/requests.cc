#include "app/front_ends/window/features/lessons/requests.h"

#include <filesystem>

#include "app/front_ends/window/common/common.h"
#include "app/front_ends/window/features/lessons/guide.h"
#include "app/front_ends/window/features/lessons/learning.h"
#include "app/front_ends/window/features/lessons/puzzling.h"
#include "app/front_ends/window/state/file_dialog.h"

namespace ui {

void carry_out(const AnswerLesson& ask, Common& app) { app.part<Guide>().answer(ask.choice); }

void carry_out(const PressMove& ask, Common& app) { app.part<Guide>().press(ask.move); }

void carry_out(const GoToStep& ask, Common& app) { app.part<Guide>().go_to_step(ask.step); }

void carry_out(const PlayUnderRules& ask, Common& app) {
  app.files().leave([&app, ask] {
    return Puzzling::takes(ask.path) ? app.part<Puzzling>().open(ask.path, ask.rules)
                                     : app.part<Guide>().open(ask.path, ask.rules);
  });
}

void carry_out(const OpenAtStep& ask, Common& app) {
  app.files().leave([&app, ask] { return app.part<Learning>().open_at(ask.path, ask.step); });
}

void carry_out(const HandIn& ask, Common& app) {
  DialogState& dialog = app.state().dialog;
  std::error_code ignored;
  if (dialog.overwrite != ask.path && std::filesystem::exists(ask.path, ignored)) {
    dialog.overwrite = ask.path;
    dialog.error = tr("{1} already exists. Replace it?", ask.path);
    return;
  }
  const Status written = app.part<Learning>().hand_in(ask.path, ask.name);
  close_dialog_if(app.state(), written);
  if (!written) return;
  remember_folder_of(app.state(), ask.path);
  app.state().notice = tr("{1} is ready to hand in", ask.path);
}

void carry_out(const ForgetLearnt& /*ask*/, Common& app) {
  const Status forgotten = app.part<Learning>().memory().forget();
  app.state().notice =
      forgotten ? tr("What you have learnt is forgotten") : forgotten.error().message;
}

}  // namespace ui
