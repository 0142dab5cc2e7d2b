#include "app/front_ends/window/features/story/actions.h"

#include <array>

#include "app/front_ends/window/common/common.h"
#include "app/front_ends/window/features/draw_logs/setting_up.h"
#include "app/front_ends/window/features/story/storytelling.h"

namespace ui {

namespace {

// While a proof of drawn logs is shown, Story drafts that.
void open_story(Common& app) {
  if (app.state().shown.has(Show::kCheck)) app.files().come_back();
  if (!app.state().shown.has(Show::kProof)) return app.part<Storytelling>().enter();
  auto proof = draft_of_proof(app.part<SettingUp>(), app.session());
  if (proof) return app.part<Storytelling>().enter_with(*std::move(proof));
  app.state().notice = proof.error().message;
}

// Each row has two lines: first the key and the texts, then the effect and `why_off`.
// clang-format off
constexpr auto kStoryActions = std::to_array<ActionInfo>({
    {action::kStoryMode, Menu::kMode, 910, tr_later("Story"), "Ctrl+4", key::k1 + 3, true, tr_later("Turn this run into a lesson, or edit the open lesson"), "",
     OnWindow{.act = open_story, .on = [](const UiState& state) { return state.shown.has(Show::kStory); }, .opens = Show::kStory, .needs_run = true}},
    {action::kMakeLesson, Menu::kLesson, 1450, tr_later("Open this run in Story"), "", 0, false, tr_later("Turn this run into a lesson, or edit the open lesson"), "",
     OnWindow{.act = open_story, .opens = Show::kStory}},
});
// clang-format on

}  // namespace

std::span<const ActionInfo> story_actions() { return kStoryActions; }

}  // namespace ui
