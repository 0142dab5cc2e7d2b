#include "app/front_ends/window/features/watch/requests.h"

#include "app/front_ends/window/common/common.h"
#include "app/front_ends/window/common/scripted_run.h"
#include "app/front_ends/window/features/watch/actions.h"
#include "app/front_ends/window/features/watch/additions.h"
#include "app/front_ends/window/features/watch/asking.h"
#include "app/front_ends/window/features/watch/searching.h"
#include "app/front_ends/window/features/watch/violations.h"

namespace ui {

void carry_out(const OpenBranch& ask, Common& app) {
  app.playback().end_comparison();
  app.playback().open_branch(ask.number);
}

void carry_out(const NameBranch& ask, Common& app) {
  report_in_dialog(app, app.session().rename_branch(ask.number, ask.name));
}

void carry_out(const DeleteBranch& ask, Common& app) {
  app.playback().end_comparison();  // deleting renumbers the branches
  report_in_dialog(app, app.session().delete_branch(ask.number));
}

void carry_out(const CompareWith& ask, Common& app) { app.playback().compare_with(ask.number); }

void carry_out(const EndComparison& /*ask*/, Common& app) { app.playback().end_comparison(); }

void carry_out(const StopWhen& ask, Common& app) {
  const Status added = app.playback().stop_when(ask.predicate);
  close_dialog_if(app.state(), added);
  if (!added) app.state().dialog.fresh = true;  // the field takes the keyboard again
}

void carry_out(const ForgetStop& ask, Common& app) {
  auto& stops = app.session().breakpoints();
  stops.erase(stops.begin() + static_cast<std::ptrdiff_t>(ask.place));
}

void carry_out(const ChangeMark& ask, Common& app) {
  if (app.commands().script().in_trial())
    return close_dialog_if(app.state(), Error{Code::kUnavailable, app.why_off(action::kBookmark)});
  close_dialog_if(app.state(), app.playback().change_mark(ask.mark, ask.text, ask.to));
}

void carry_out(const Follow& ask, Common& app) { app.part<StepInWatch>().follow(ask.thread); }

void carry_out(const CheckHistory& /*ask*/, Common& app) {
  check_history(app.session(), app.state());
}

void carry_out(const CloseQuestion& /*ask*/, Common& app) { app.part<Asking>().close(); }

void carry_out(const ShowWayOn& /*ask*/, Common& app) { app.part<Asking>().show_way_on(); }

void carry_out(const AskInTurn& ask, Common& app) {
  show_error(app.state(), app.part<Asking>().ask_in_turn(ask.link));
}

void carry_out(const GoBackToQuestion& /*ask*/, Common& app) {
  show_error(app.state(), app.part<Asking>().go_back());
}

void carry_out(const VisitMoment& ask, Common& app) { app.part<Asking>().visit(ask.at); }

void carry_out(const why::OtherRun& ask, Common& app) { app.part<Asking>().try_other_run(ask); }

void carry_out(const FindNeeds& ask, Common& app) {
  if (ask.cancel) return app.part<Asking>().experiments().cancel();
  app.part<Asking>().find_needs();
}

void carry_out(const StartSearch& /*ask*/, Common& app) {
  report_in_dialog(app, app.part<Searching>().begin());
}

void carry_out(const why::Question& ask, Common& app) {
  show_error(app.state(), app.part<Asking>().ask(ask));
}

}  // namespace ui
