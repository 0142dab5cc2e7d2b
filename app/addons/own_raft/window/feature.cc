// The user's own core: starting it, building it again after each save, and its checks.
#include <memory>

#include "app/addons/own_raft/window/actions.h"
#include "app/addons/own_raft/window/core_checking.h"
#include "app/addons/own_raft/window/core_checks.h"
#include "app/addons/own_raft/window/core_loop.h"
#include "app/addons/own_raft/window/core_round.h"
#include "app/addons/own_raft/window/dialogs.h"
#include "app/addons/own_raft/window/requests.h"
#include "app/addons/own_raft/window/source_watch.h"
#include "app/front_ends/window/common/core_in_shell.h"
#include "app/front_ends/window/common/panels.h"
#include "app/front_ends/window/features/step/core_in_step.h"
#include "app/front_ends/window/features/step/step_state.h"
#include "app/front_ends/window/features/watch/additions.h"
#include "app/front_ends/window/features/watch/pages/pages.h"

namespace ui {

namespace {

class OwnCoreFeature final : public Feature, public CoreInStep, public CoreInShell {
 public:
  explicit OwnCoreFeature(Common& app)
      : app_(app),
        state_(app.state()),
        own_(state_.own<CoreState>()),
        cores_(app.session(), state_, app.files(), app.waiter()),
        loop_(app.session(), state_, app.playback(), app.part<Scripting>(), cores_),
        checking_(app.session(), state_, app.playback(), app.files(), loop_, app.waiter()) {
    app.offer(cores_, loop_, checking_, page_, static_cast<CoreInStep&>(*this),
              static_cast<CoreInShell&>(*this));
    state_.signals.new_run.listen([this] {
      own_.find.clear();
      own_.unfolded.clear();
    });
    state_.signals.rerun.listen([this] { own_.unfolded.clear(); });
  }

  void work(Phase phase, double seconds) override {
    if (phase != Phase::kAfterTime) return;
    cores_.follow();
    loop_.follow(seconds);
    checking_.follow();
  }

  bool watches_files() override { return loop_.watches(); }
  bool look_at_files() override { return loop_.look() || checking_.look(); }

  void wish(const explain::ChecksView& /*checks*/, LayoutWishes& wishes) override {
    if (state_.shown.has(Show::kCheck) && !state_.shown.has(Show::kStep)) wishes.banner = true;
  }

  bool draw(Place place, PanelContext& c) override {
    if (place == Place::kBanner && state_.shown.has(Show::kCheck) && c.layout.banner.h > 0)
      draw_check_bar(c);
    return false;
  }

  bool escape(Depth depth) override {
    if (depth == Depth::kWork) return loop_.cancel();
    if (depth != Depth::kView || !checking_.close()) return false;
    state_.console.error.clear();
    return true;
  }

  // No other feature has taken the file, so it is a recording.
  std::optional<Status> open(const Opening& opening) override {
    if (opening.core.empty()) return std::nullopt;
    if (Status opened = app_.files().open_recording(opening.path, opening.at); !opened)
      return opened;
    // `core check` and `fuzz` print such a command, to show the lines that ran in this event.
    if (std::holds_alternative<session::AtEvent>(opening.at)) {
      state_.shown.open(Show::kStep);
      if (!kInBrowser) state_.own<StepState>().folder = source_folder_of(opening.core, "");
    }
    return cores_.allow(opening.core);
  }

  std::optional<ShownCheck> opened_check() const override {
    const core_check::Row* const row = checking_.opened();
    if (row == nullptr) return std::nullopt;
    return ShownCheck{row->is_group(), row->verdict != core_check::Verdict::kNotTried,
                      row->verdict == core_check::Verdict::kFails, row->why};
  }
  bool fails_here() const override { return checking_.failure_here() != nullptr; }
  bool has_checks(const PanelContext& c) const override { return has_core_checks(c); }
  bool is_out_of_date() const override {
    using enum CoreState::Loop::Stage;
    return own_.loop.stage == kBuilding || own_.loop.stage == kBroken;
  }
  ShownVerdict verdict_of_check(const PanelContext& c) const override {
    return verdict_of_open_check(c);
  }
  // A check that was clicked earlier must not take the editor away from a user who types.
  void notice_typing(PanelContext& c) const override {
    if (!checking_.wanted().empty()) c.out.emplace_back(OpenCheck{});
  }
  void draw_result(PanelContext& c, Column& page) const override {
    draw_core_loop(c, page);
    if (checking_.opened() != nullptr) draw_check_result(c, page);
  }
  void draw_failed_case(Column& page) const override { draw_small_case(page, *checking_.opened()); }
  void draw_checks(PanelContext& c, const scene::Box& box) const override {
    draw_core_checks(c, box);
  }
  void draw_fold(PanelContext& c, ScriptPane& pane, scene::Box& rest) const override {
    draw_checks_fold(c, pane, rest);
  }

  Status start(const std::string& command, std::uint64_t seed, std::uint64_t nodes) override {
    return cores_.start(command, seed, nodes);
  }
  void check_by_itself() override { checking_.start_by_itself(); }
  bool is_busy() const override { return loop_.busy(); }
  std::string source_folder(const std::string& command) const override {
    return source_folder_of(command, "");
  }

 private:
  Common& app_;
  UiState& state_;
  CoreState& own_;
  OwnCores cores_;
  CoreLoop loop_;
  CoreChecking checking_;
  ProgramPage page_{draw_program};
};

constexpr DialogInfo kOwnCoreDialogs[] = {
    {Dialog::kOwnCore, tr_later("Own core"), DialogWidth::kUsual, draw_own_dialog},
    {Dialog::kDebug, tr_later("Debug this event"), DialogWidth::kCode, draw_debug_dialog},
};

}  // namespace

extern const FeatureInfo kOwnCoreFeature{own_core_actions, kOwnCoreDialogs,
                                         make_feature<OwnCoreFeature>};

}  // namespace ui
