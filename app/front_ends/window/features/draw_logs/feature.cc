// Draw logs and Practice: logs without a run, and the runs that prove their answers.
#include <memory>
#include <utility>

#include "app/checking/drawn/saved.h"
#include "app/front_ends/window/common/panels.h"
#include "app/front_ends/window/common/undoing.h"
#include "app/front_ends/window/features/draw_logs/actions.h"
#include "app/front_ends/window/features/draw_logs/dialogs.h"
#include "app/front_ends/window/features/draw_logs/requests.h"
#include "app/front_ends/window/features/draw_logs/set_up.h"
#include "app/front_ends/window/features/lessons/learning.h"
#include "app/front_ends/window/features/watch/additions.h"
#include "app/support/files/text_file.h"

namespace ui {

namespace {

Draft& edits_of_drawing(Common& app) { return app.part<SettingUp>().draft(); }

class DrawLogsFeature final : public Feature {
 public:
  explicit DrawLogsFeature(Common& app)
      : app_(app),
        state_(app.state()),
        setting_up_(app.session(), state_, app.playback(), app.files(),
                    app.part<Learning>().memory()) {
    app.offer(setting_up_, options_);
  }

  void work(Phase phase, double /*seconds*/) override {
    if (phase == Phase::kBeforeTime || phase == Phase::kAfterKeys) setting_up_.follow();
    if (phase == Phase::kAfterRequests) setting_up_.file().catch_up();
  }

  void wish(const explain::ChecksView& /*checks*/, LayoutWishes& wishes) override {
    if (state_.shown.has(Show::kProof)) wishes.banner = true;
  }

  bool draw(Place place, PanelContext& c) override {
    if (const std::string* title = setting_up_.proof_title();
        title != nullptr && place == Place::kBanner)
      draw_proof_bar(c, *title);
    if (place != Place::kEditor || !state_.shown.sets_up()) return false;
    draw_set_up(c);
    return true;
  }

  bool take_keys(const KeyboardUse& use) override {
    if (!use.for_mode || !state_.shown.sets_up()) return false;
    // In Practice, the B of a remote must not answer the class's problem. The key 2 still does.
    const bool blanks = state_.shown.has(Show::kPractice) && key_pressed('B', false) &&
                        state_.presenter.remote && app_.why_off(action::kBlack).empty();
    return !blanks && setting_up_.take_keys();
  }

  bool escape(Depth depth) override {
    if (depth == Depth::kWork) return setting_up_.close_chooser();
    if (depth != Depth::kView || !setting_up_.close()) return false;
    state_.console.error.clear();
    return true;
  }

  void adapt(Action action, OnWindow& effect) override {
    if (state_.shown.sets_up()) undo_in<edits_of_drawing>(action, effect);
  }

  std::optional<Status> open(const Opening& opening) override {
    if (files::ending_of(opening.path) != drawn::kSavedEnding) return std::nullopt;
    DrawingFile& file = setting_up_.file();
    if (opening.by_hand) {
      open_instead_of(app_, file, opening.path);
      return ok();
    }
    if (std::string why = state_.shown.why_not(Show::kSetUp); !why.empty())
      return Error{Code::kInvalidArgument, std::move(why)};
    Status opened = file.open(opening.path);
    if (opened) file.show();
    return opened;
  }

  bool write(Writing what, const std::string& path) override {
    Exercising& exercising = setting_up_.exercising();
    if (what != Writing::kExercises && what != Writing::kKey) return false;
    const Status saved =
        what == Writing::kKey ? exercising.write_key(path) : exercising.write(path);
    finish_saving(app_, path, saved);
    if (saved && what == Writing::kExercises && exercising.writes_key_apart())
      exercising.ask_where_for_key(path);
    return true;
  }

  Work* shown_work() override {
    return state_.shown.has(Show::kSetUp) ? &setting_up_.file() : nullptr;
  }

 private:
  Common& app_;
  UiState& state_;
  SettingUp setting_up_;
  OptionsOfDrawing options_{[](const PanelContext& c, const std::string& key) {
                              return c.part<SettingUp>().draft().option(key);
                            },
                            [](const std::string& key, const std::string& value) -> Request {
                              return SetStartOption{key, value};
                            }};
};

constexpr DialogInfo kDrawLogsDialogs[] = {
    {Dialog::kStartFrom, tr_later("Start from"), DialogWidth::kNarrow, draw_start_from},
    {Dialog::kPasteLogs, tr_later("Paste logs as text"), DialogWidth::kUsual, draw_paste_logs},
    {Dialog::kExercises, tr_later("Make exercises"), DialogWidth::kSheet, draw_exercises},
};

}  // namespace

extern const FeatureInfo kDrawLogsFeature{draw_logs_actions, kDrawLogsDialogs,
                                          make_feature<DrawLogsFeature>};

}  // namespace ui
