#include "app/front_ends/window/features/welcome/actions.h"

#include <array>
#include <utility>

#include "app/front_ends/window/common/common.h"
#include "app/front_ends/window/features/welcome/welcome.h"

namespace ui {

namespace {

void toggle_welcome(Common& app) {
  if (!std::exchange(app.state().welcome_open, false)) app.part<Welcome>().open();
}

void begin_tour(Common& app) {
  UiState& state = app.state();
  state.tour = 0;
  state.welcome_open = false;
  open_page(state, Page::kNode);
}

// Each row has two lines: first the key and the texts, then the effect and `why_off`.
// clang-format off
constexpr auto kWelcomeActions = std::to_array<ActionInfo>({
    {action::kWelcome, Menu::kHelp, 1770, tr_later("Welcome"), "F1", key::kF1, false, tr_later("Choose again: learn, teach a class or play"), "",
     OnWindow{.act = toggle_welcome, .keeps_welcome = true}},
    {action::kTour, Menu::kHelp, 1780, tr_later("Tour of the window"), "", 0, false, tr_later("What is where, in seven steps"), "",
     OnWindow{.act = begin_tour, .use = Use::kRun}},
});
// clang-format on

}  // namespace

std::span<const ActionInfo> welcome_actions() { return kWelcomeActions; }

}  // namespace ui
