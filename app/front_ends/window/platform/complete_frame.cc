#include "app/front_ends/window/platform/complete_frame.h"

#include "app/front_ends/window/app.h"

namespace ui {

Status complete_frame(App& app, float width, float height, const std::function<void()>& loaded) {
  // Letters are narrower than boxes, so a redraw may fit more text and need more characters.
  constexpr int kTries = 3;
  for (int i = 0; i < kTries && app.look().waits(); ++i) {
    RAFT_TRY(app.prepare(width, height));
    loaded();
    app.frame(0);
  }
  return ok();
}

}  // namespace ui
