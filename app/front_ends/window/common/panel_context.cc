#include "app/front_ends/window/common/panel_context.h"

#include <utility>

#include "app/front_ends/window/state/lesson_run.h"

namespace ui {

LessonRun* lesson_of_learner(Playback& playback) {
  LessonRun* const lesson = playback.own_run().lesson.get();
  return lesson != nullptr && lesson->presented ? nullptr : lesson;
}

PanelContext::PanelContext(Common& app, const Layout& within, const explain::ChecksView& all_checks,
                           Outbox& outbox)
    : gui(app.gui()),
      state(app.state()),
      layout(within),
      run(app.playback().run()),
      view(app.view()),
      checks(all_checks),
      stage(app.playback().readings().stage),
      readings(app.playback().readings()),
      motion(readings.motion[gui.picture ? 1 : 0]),
      compare(app.playback().comparison()),
      lesson(lesson_of_learner(app.playback())),
      puzzle(app.playback().own_run().puzzle.get()),
      out(outbox),
      app_(app) {}

std::function<void()> PanelContext::sends(Request request) const {
  return [&to = out, request = std::move(request)] { to.push_back(request); };
}

}  // namespace ui
