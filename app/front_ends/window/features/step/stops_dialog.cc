// The dialog "Stop when…".
#include "app/explaining/script/completion.h"
#include "app/front_ends/window/common/dialog_box.h"
#include "app/front_ends/window/features/step/dialogs.h"
#include "app/front_ends/window/features/step/pages/step.h"
#include "app/front_ends/window/features/watch/requests.h"
#include "app/simulation/scenario/predicate.h"
#include "app/simulation/scenario/text.h"
#include "app/simulation/session/session.h"

namespace ui {

namespace {

// Tab completes the word before the caret.
int complete_stop(ImGuiInputTextCallbackData* field) {
  const std::string before = text_before_caret(*field);
  insert_text(*field, script::complete_predicate(
                          before, *static_cast<script::Surroundings*>(field->UserData))
                          .rest_of(before));
  return 0;
}

}  // namespace

void draw_stops(PanelContext& c, DialogBox& box) {
  DialogState& dialog = c.state.dialog;
  if (c.run.session() == nullptr) return;
  const Callback play = [&] { c.out.emplace_back(StopWhen{dialog.path}); };
  if (c.state.shown.has(Show::kStep)) {
    constexpr std::size_t kColumns = 2;
    box.grid(kColumns, kColumns, Cell::kText, [&](Column& half, std::size_t i) {
      constexpr std::size_t kHalf = (step::kStopKinds + 1) / kColumns;
      for (std::size_t kind = i * kHalf; kind < (i + 1) * kHalf && kind < step::kStopKinds; ++kind)
        draw_stop_kind(c, half, "dialog.stop:", kind);
    });
  }
  script::Surroundings around{c.view.nodes.size(), c.run.covers().any() ? nullptr : &c.view};
  const InputOptions options{.hint = "leader any    applied n3 >= 5    halted n2",
                             .focus = dialog.fresh,
                             .callback = complete_stop,
                             .user = &around,
                             .flags = ImGuiInputTextFlags_CallbackCompletion};
  box.field(tr("Time stops just after the first event that makes this predicate true."),
            {piece::input("dialog.path", dialog.path, options, play)});
  std::string words;
  for (const std::string& word : script::complete_predicate(dialog.path, around).candidates)
    words += word + "  ";
  box.line({piece::label("Tab", box.type().small_code), piece::text(words, box.type().small_code)});
  box.error();
  const auto& stops = c.run.session()->breakpoints();
  for (std::size_t i = 0; i < stops.size(); ++i) {
    box.line({piece::text(scenario::print(stops[i]), box.type().code), piece::fill(),
              piece::button("dialog.forget" + std::to_string(i), {.label = tr("Forget")},
                            c.sends(ForgetStop{i}))});
    box.gap(Gap::kSmall);
  }
  box.foot({.yes = c.state.shown.has(Show::kStep) ? tr("Add") : tr("Play until then"),
            .on_yes = play,
            .any_enter = false,
            .no = tr("Close")});
}

}  // namespace ui
