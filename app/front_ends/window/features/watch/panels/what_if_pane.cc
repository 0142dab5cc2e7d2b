#include "app/front_ends/window/features/watch/panels/what_if_pane.h"

#include <algorithm>
#include <utility>

#include "app/front_ends/window/common/common.h"
#include "app/front_ends/window/widgets/fonts.h"
#include "app/presenting/what_if.h"

namespace ui {

void offer_new_run(UiState& state, const sim::ClusterView& view, raft::Dialect dialect) {
  state.dialog.seed = std::to_string(view.config.seed);
  state.dialog.nodes = std::to_string(view.config.nodes);
  state.dialog.is_etcd = dialect == raft::Dialect::kEtcd;
  show_dialog(state, Dialog::kNew);
}

void carry_out(const PressInSheet& ask, Common& app) {
  UiState& state = app.state();
  if (ask.button == presenting::kCloseSheetButton) {
    state.own<WhatIfPane>().open = false;
    return;
  }
  state.notice = app.commands().why_not();
  if (!state.notice.empty()) return;
  app.playback().stand();
  if (ask.button == presenting::kDialectButton)
    return offer_new_run(state, app.session().view(),
                         presenting::other_dialect(app.session().view()));
  const auto act = [&app, &state](const sim::Command& command) -> Status {
    app.commands().act(command);
    std::string why = std::exchange(state.console.error, "");
    return why.empty() ? ok() : Error{Code::kInvalidArgument, std::move(why)};
  };
  auto& what_if = state.own<presenting::WhatIf>();
  const bool resets = ask.button == presenting::kResetButton;
  if (resets) state.playing = false;
  show_error(state, resets ? what_if.reset(app.session())
                           : what_if.press(app.session(), ask.button, !state.playing, act));
  if (!state.playing) app.playback().arrive();
}

bool offers_what_if(const UiState& state) {
  const Shown& shown = state.shown;
  return shown.mode() == Show::kWatch && shown.why_not(Use::kCommand).empty() &&
         !shown.has(Show::kLesson) && !shown.has(Show::kPuzzle);
}

void draw_what_if_pane(PanelContext& c) {
  constexpr float kScale = 0.68F, kMargin = 8, kBelowBadges = 146;
  bool& open = c.state.own<WhatIfPane>().open;
  open = open && offers_what_if(c.state) && c.run.session() != nullptr && c.compare == nullptr;
  if (!open || c.state.dialog.open != Dialog::kNone) return;
  picture::Sheet sheet =
      presenting::what_if_sheet(c.view, presenting::WhatIf::can_reset(*c.run.session()));
  // It hangs below the badges, because the bar moves when the tape gets a new branch.
  const float width = std::min(c.layout.w - 2 * kMargin, kScale * picture::kSheetWidth);
  const float top = std::clamp(c.layout.h - 400, 0.0F, c.layout.stage.y + kBelowBadges);
  picture::lay_sheet(*c.gui.fonts, sheet, {0, 0, width, c.layout.h - kMargin - top}, kScale);
  const scene::Box size = sheet.laid.box;
  if (size.w < 1) return;
  picture::lay_sheet(*c.gui.fonts, sheet, {0, 0, size.w, size.h}, kScale);
  const float right = std::max(c.layout.stage.right() - kMargin, size.w + kMargin);
  const scene::Box box = c.state.own<WhatIfPane>().box = {right - size.w, top, size.w, size.h};
  Pane s(c.gui, "###what-if", box, {}, false, true);
  std::string lit;
  for (const picture::ButtonFace& button : sheet.laid.buttons) {
    const Touch touch = s.touch(button.name, button.box, button.enabled);
    if (!button.enabled) s.tip(button.name, touch, {button.what});
    if (touch.hovered) lit = button.name;
    if (touch.clicked) c.out.emplace_back(PressInSheet{button.name});
  }
  picture::draw_sheet(s.pen(), sheet, lit);
}

scene::Box logs_beside_sheet(PanelContext& c) {
  constexpr float kNarrowestLogs = 560;
  const WhatIfPane& sheet = c.state.own<WhatIfPane>();
  scene::Box logs = c.layout.logs;
  if (sheet.open && sheet.box.bottom() > logs.y && sheet.box.x - logs.x >= kNarrowestLogs)
    logs.w = std::min(logs.w, sheet.box.x - logs.x);
  return logs;
}

}  // namespace ui
