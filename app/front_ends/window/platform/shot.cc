// Draws screenshots of the window without a display.
#include <imgui.h>

#include <functional>

#include "app/checking/drawn/starts.h"
#include "app/front_ends/window/app.h"
#include "app/front_ends/window/common/core_in_shell.h"
#include "app/front_ends/window/features/draw_logs/setting_up.h"
#include "app/front_ends/window/features/lectures/hall_state.h"
#include "app/front_ends/window/features/lessons/actions.h"
#include "app/front_ends/window/features/lessons/guide.h"
#include "app/front_ends/window/features/lessons/panels/lesson_slider.h"
#include "app/front_ends/window/features/lessons/puzzling.h"
#include "app/front_ends/window/features/step/scenario/diagnosing.h"
#include "app/front_ends/window/features/step/scenario/scenario_file.h"
#include "app/front_ends/window/features/step/scenario/scripting.h"
#include "app/front_ends/window/features/step/step_state.h"
#include "app/front_ends/window/features/step/stepping.h"
#include "app/front_ends/window/features/story/story_start.h"
#include "app/front_ends/window/features/story/storytelling.h"
#include "app/front_ends/window/features/watch/asking.h"
#include "app/front_ends/window/platform/png.h"
#include "app/front_ends/window/state/lesson_run.h"
#include "app/front_ends/window/state/program.h"
#include "app/front_ends/window/state/puzzle_run.h"
#include "app/front_ends/window/widgets/imgui_back_end.h"
#include "app/front_ends/window/widgets/imgui_versions.h"
#include "app/front_ends/window/window.h"
#include "app/simulation/session/link.h"

namespace ui {
namespace {

bool shows_step(const ShotOptions& options) {
  return options.view == "step" || options.view == "tick";
}

Status check_options(const ShotOptions& options) {
  if (scene::find_theme(options.theme) == nullptr)
    return Error{Code::kInvalidArgument,
                 "theme '" + options.theme + "' is unknown: use dark, light or projector"};
  if (!stage_named(options.view) && !shows_step(options) && options.view != "set-up" &&
      options.view != "points" && options.view != "story" && options.view != "demo" &&
      options.view != "notes")
    return Error{Code::kInvalidArgument, "view '" + options.view +
                                             "' is unknown: use ring, sequence, both, history, "
                                             "step, tick, set-up, points, story, demo or notes"};
  const auto language = words::find_language(options.language);
  if (!language)
    return Error{Code::kInvalidArgument,
                 "language '" + options.language + "' is unknown: use en or zh"};
  if (*language == words::Language::kChinese) RAFT_TRY(Fonts::find_han());
  if (options.width < 64 || options.height < 64 || options.width > 16384 ||
      options.height > 16384) {
    return Error{Code::kInvalidArgument, "the picture must be 64 to 16384 pixels wide and high"};
  }
  if (!(options.scale >= 0.75 && options.scale <= 3))
    return Error{Code::kInvalidArgument, "the scale must be 0.75 to 3"};
  return ok();
}

void enter_story_for_shot(Storytelling& story, bool drafts_everything) {
  story.enter();
  if (drafts_everything && story.start() != nullptr) {
    story.start()->choose(story_cards::StoryOffer::kEverything);
    story.draft_chosen();
  }
  while (story.busy()) story.work();
}

// Calls `open` to load the content, draws the window, and writes the PNG file.
Status render(session::Session& session, const ShotOptions& options, const std::string& path,
              const std::function<Status(App&)>& open) {
  RAFT_TRY(check_options(options));
  const scene::Theme* theme = scene::find_theme(options.theme);
  const imgui::Context context;
  const words::LanguageScope words(words::language());  // restores the language afterwards
  ImGuiIO& io = ImGui::GetIO();
  io.DisplaySize = {static_cast<float>(options.width), static_cast<float>(options.height)};
  io.BackendFlags |= ImGuiBackendFlags_RendererHasVtxOffset;
  App app(session);
  RAFT_TRY(open(app));
  app.state().theme = theme;
  app.state().own<DemoState>().dark = theme == &scene::dark_theme();
  app.state().scale = options.scale;
  app.state().language = *words::find_language(options.language);
  app.state().stage_view = stage_named(options.view).value_or(StageView::kRing);
  Shown& shown = app.state().shown;
  // A playlist has opened the notes, but only the view decides what a picture shows.
  shown.close(Show::kNotes);
  if (options.view == "demo") shown.open(Show::kDemo);
  if (options.view == "story" || options.view == "points") {
    // A draft is in the language that the window speaks.
    RAFT_TRY(app.prepare(io.DisplaySize.x, io.DisplaySize.y));
    enter_story_for_shot(app.part<Storytelling>(), options.view == "story");
  }
  if (shows_step(options)) shown.open(Show::kStep);
  // Nobody can choose a folder in a picture.
  if (const std::string core = running_core(session); !core.empty())
    app.state().own<StepState>().folder = app.part<CoreInShell>().source_folder(core);
  if (options.view == "set-up") {
    if (std::string why = shown.why_not(Show::kSetUp); !why.empty())
      return Error{Code::kInvalidArgument, std::move(why)};
    RAFT_TRY_ASSIGN(drawn::Drawing moment, drawn::drawing_of_moment(app.view()));
    app.part<SettingUp>().enter();
    // At its start, a run with `boot` lines has brought its own drawing.
    if (app.view().config.boots.empty() || app.view().position.at.millis > 0)
      app.part<SettingUp>().draft().replace(std::move(moment), "moment");
  }
  // Lay out the notes as if the second window were open.
  app.state().presenter.wall = options.view == "notes";
  if (options.view == "notes") shown.open(Show::kNotes);
  // Nobody can click in a screenshot, so select the leader. Its page shows the most.
  const bool guided =
      app.part<Guide>().lesson() != nullptr || app.part<Puzzling>().puzzle() != nullptr;
  if (app.view().leader.value != 0 && !guided && !shows_step(options) && options.view != "notes")
    app.state().selected = scene::Target::of_node(app.view().leader);
  const script::Outcome* outcome = app.part<Scripting>().outcome();
  if (outcome != nullptr && outcome->run.verdict &&
      outcome->run.verdict->exit != session::Exit::kOk &&
      outcome->run.verdict->end == app.view().position)
    app.state().own<StepState>().tab = StepTab::kResult;
  if (options.view == "tick") app.state().own<StepState>().tab = StepTab::kTick;
  // Draw several frames, because scrolling areas learn their sizes in the first one.
  // After some five seconds, the picture shows the progress of an experiment instead of its result.
  constexpr int kMostFramesOfExperiment = 600;
  for (int i = 0; i < 3 || app.part<Stepping>().busy() ||
                  (i < kMostFramesOfExperiment &&
                   (app.part<Asking>().experiments().busy() || app.part<Diagnosing>().busy()));
       ++i) {
    RAFT_TRY(app.prepare(io.DisplaySize.x, io.DisplaySize.y));
    app.frame(0);
    app.part<Scripting>().finish();
    finish_sliders(app.part<Guide>().lesson());
  }
  RAFT_TRY(app.complete_frame(io.DisplaySize.x, io.DisplaySize.y, [] {}));
  return write_png(rasterise(*ImGui::GetDrawData(), *io.Fonts, im_color(theme->canvas)), path);
}

// Opens a puzzle and plays the first `moves` moves of its solution.
Status open_puzzle(App& app, const std::string& path, std::uint64_t moves) {
  RAFT_TRY(app.part<Puzzling>().open(path));
  const std::vector<puzzle::MoveLine> solution =
      app.part<Puzzling>().puzzle()->game().puzzle().solution;
  if (moves > solution.size()) {
    return Error{Code::kInvalidArgument,
                 path + " has the steps 1 to " + std::to_string(solution.size() + 1)};
  }
  for (std::uint64_t i = 0; i < moves; ++i) {
    app.commands().act(solution[i].command);
    if (!app.state().console.error.empty())
      return Error{Code::kInvalidArgument, app.state().console.error};
  }
  return ok();
}

}  // namespace

Status render_window_png(session::Session& session, const ShotOptions& options,
                         const std::string& path, const ShotSource& source) {
  return render(session, options, path, [&source](App& app) {
    app.state().opened = session::is_link(source.file) ? "" : split_path(source.file).rest;
    if (source.scenario.empty()) return ok();
    app.playback().script() = {source.scenario, source.file};
    app.part<Scripting>().finish();
    app.part<ScenarioFile>().adopt({source.file, true, source.scenario, source.scenario});
    return ok();
  });
}

Status render_trace_png(const std::string& trace, const session::Target& target,
                        const ShotOptions& options, const std::string& path) {
  // The window always has a session, even while it shows a trace.
  RAFT_TRY_ASSIGN(session::Session beside, session::Session::start({}));
  return render(beside, options, path, [&](App& app) { return app.open_file(trace, target); });
}

Status render_lesson_png(const std::string& lesson, std::uint64_t step, const ShotOptions& options,
                         const std::string& path, std::uint64_t beat) {
  RAFT_TRY_ASSIGN(session::Session beside, session::Session::start({}));
  return render(beside, options, path, [&](App& app) -> Status {
    if (Puzzling::takes(lesson)) return open_puzzle(app, lesson, step == 0 ? 0 : step - 1);
    RAFT_TRY(app.part<Guide>().open(lesson));
    const std::size_t steps = app.part<Guide>().lesson()->walk().lesson().steps.size();
    if (step < 1 || step > steps)
      return Error{Code::kInvalidArgument, lesson + " has the steps 1 to " + std::to_string(steps)};
    const LessonRun& run = *app.part<Guide>().lesson();
    const std::size_t beats = std::max<std::size_t>(
        run.walk().lesson().steps[static_cast<std::size_t>(step - 1)].beats.size(), 1);
    if (beat < 1 || beat > beats)
      return Error{Code::kInvalidArgument, "that step has the beats 1 to " + std::to_string(beats)};
    app.part<Guide>().pass_to(static_cast<std::size_t>(step - 1));
    app.part<Guide>().pass_until([wanted = run.walk().beat() + beat - 1](const auto& walk) {
      return walk.beat() >= wanted;
    });
    if (!run.error.empty() && run.walk().step() + 1 < step)
      return Error{Code::kInvalidArgument, run.error};
    return ok();
  });
}

}  // namespace ui
