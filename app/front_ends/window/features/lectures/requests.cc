#include "app/front_ends/window/features/lectures/requests.h"

#include "app/front_ends/window/common/common.h"
#include "app/front_ends/window/features/lectures/editor/lecture_editor.h"
#include "app/front_ends/window/features/lectures/hall_actions.h"
#include "app/front_ends/window/features/lectures/hall_state.h"
#include "app/front_ends/window/features/lectures/lecture.h"
#include "app/front_ends/window/features/lectures/phones.h"

namespace ui {

void carry_out(const EditLecture& ask, Common& app) { app.part<LectureEditor>().carry_out(ask); }

void open_dropped_files(Common& app, std::vector<std::string> paths) {
  LectureEditor& editor = app.part<LectureEditor>();
  editor.is_shown() ? editor.take_files(std::move(paths)) : app.open_by_hand(paths.front());
}

void carry_out(const GoToScene& ask, Common& app) {
  app.part<Phones>().put_away();
  show_error(app.state(), app.part<Lecture>().go_to(ask.scene, ask.press));
}

void carry_out(const TakeDetour& ask, Common& app) {
  app.state().own<HallState>().detours = {};
  app.clear_focus();
  app.part<Phones>().put_away();
  app.part<Lecture>().take_detour(ask.lesson, ask.step);
}

void carry_out(const BackToLectures& /*ask*/, Common& app) { offer_lectures(app); }

}  // namespace ui
