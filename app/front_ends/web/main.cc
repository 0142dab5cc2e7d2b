// Runs the window in a browser. The web page handles display and input, and calls the extern "C"
// functions below. The page asks for a frame only when something may have changed.
#include <emscripten.h>
#include <emscripten/html5.h>
#include <imgui.h>
#include <imgui_impl_opengl3.h>

#include <algorithm>
#include <cmath>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "app/explaining/explain/first_start.h"
#include "app/front_ends/web/browser.h"
#include "app/front_ends/web/class_state.h"
#include "app/front_ends/web/description.h"
#include "app/front_ends/web/input.h"
#include "app/front_ends/web/kept_lectures.h"
#include "app/front_ends/web/learning_store.h"
#include "app/front_ends/web/tab_state.h"
#include "app/front_ends/window/app.h"
#include "app/front_ends/window/common/core_in_shell.h"
#include "app/front_ends/window/common/recovering.h"
#include "app/front_ends/window/features/draw_logs/setting_up.h"
#include "app/front_ends/window/features/lectures/editor/lecture_editor.h"
#include "app/front_ends/window/features/lectures/hall_actions.h"
#include "app/front_ends/window/features/lessons/guide.h"
#include "app/front_ends/window/features/lessons/learning.h"
#include "app/front_ends/window/features/lessons/puzzling.h"
#include "app/front_ends/window/features/step/scenario/scenario_file.h"
#include "app/front_ends/window/features/step/scenario/scripting.h"
#include "app/front_ends/window/features/story/storytelling.h"
#include "app/front_ends/window/features/watch/watch_state.h"
#include "app/front_ends/window/platform/frame.h"
#include "app/front_ends/window/platform/gl_renderer.h"
#include "app/front_ends/window/state/puzzle_run.h"
#include "app/front_ends/window/widgets/clipboard.h"
#include "app/front_ends/window/widgets/key_names.h"
#include "app/front_ends/window/widgets/text_field.h"
#include "app/simulation/own_core/process.h"
#include "app/simulation/scenario/cursor.h"
#include "app/simulation/scenario/parser.h"
#include "app/simulation/session/link.h"
#include "app/simulation/session/state_json.h"
#include "app/support/characters/json_writer.h"
#include "app/support/files/text_file.h"
#include "app/support/files/whole_file.h"
#include "app/teaching/lesson/library.h"
#include "app/teaching/puzzle/library.h"

namespace web {
namespace {

constexpr const char* kShaderVersion = "#version 300 es";

constexpr const char* kSettings = "settings";

struct Window {
  explicit Window(session::Session first)
      : session(std::move(first)), app(session), frame(app, renderer) {}
  session::Session session;
  ui::App app;
  ui::GlRenderer renderer;
  ui::Frame frame;
  ui::Keyboard keyboard;
  ui::Pointer pointer;
  std::optional<ImVec2> caret;  // as last reported to the page
  std::string pasted;
  ui::Settings kept;
  double ratio = 1;  // screen pixels per CSS pixel
  bool demo = false;
  ImGuiMouseCursor cursor = ImGuiMouseCursor_Arrow;
  bool typing = false;
  bool copying = false;   // the last frame has asked the browser to copy a text
  std::string if_copied;  // the notice that waits for the browser's result
  ImVec2 size;
  // While the waiting screen is shown, all keys are ignored except Esc, which gives up.
  bool waiting = false;
  bool gave_up = false;
};
std::unique_ptr<Window> window;

void follow_cursor() {
  const ImGuiMouseCursor wanted = ImGui::GetMouseCursor();
  if (wanted == window->cursor) return;
  window->cursor = wanted;
  switch (wanted) {
    case ImGuiMouseCursor_TextInput:
      return web::set_cursor("text");
    case ImGuiMouseCursor_ResizeNS:
      return web::set_cursor("ns-resize");
    case ImGuiMouseCursor_ResizeEW:
      return web::set_cursor("ew-resize");
    case ImGuiMouseCursor_Hand:
      return web::set_cursor("pointer");
    default:
      return web::set_cursor("default");
  }
}

void keep_settings() {
  keep_lecture_files(window->app);
  const ui::Settings now = window->app.look().settings();
  if (now == window->kept || ImGui::IsMouseDown(ImGuiMouseButton_Left)) return;
  window->kept = now;
  keep(kSettings, ui::print_settings(now));
}

// Adapts to a new pixel size, which changes when the user zooms or moves to another screen.
void follow_ratio(double ratio) {
  if (ratio == window->ratio) return;
  ui::App& app = window->app;
  app.state().scale =
      std::clamp(app.state().scale * ratio / window->ratio, 0.75, ui::kLargestScale);
  app.look().set_natural_scale(static_cast<int>(std::lround(ratio * 100)));
  window->ratio = ratio;
}

// Enters or leaves full screen when demo mode is switched on or off.
void follow_demo() {
  const bool on = window->app.state().shown.has(ui::Show::kDemo);
  if (on == window->demo) return;
  window->demo = on;
  fill_screen(on);
}

// Reports the caret's position, so that an input method can show its suggestions there.
void follow_caret() {
  const std::optional<ImVec2> now = window->typing ? ui::imgui::caret() : std::nullopt;
  const std::optional<ImVec2> before = std::exchange(window->caret, now);
  if (!now || (before && before->x == now->x && before->y == now->y)) return;
  constexpr float kLine = 20;
  place_caret(true, now->x, now->y, kLine * window->app.gui().k);
}

// The browser shows this picture when the program is next suspended; see page/terminal.js.
bool show_waiting(const ui::Waiting& waiting) {
  window->waiting = true;
  window->frame.draw_waiting(window->size, waiting);
  window->frame.heard();
  return !std::exchange(window->gave_up, false);
}

// The program's files are gone when the tab closes, so the browser keeps the last spare copy.
void keep_spares(ui::TextWork& work, const char* name, const std::string& ending) {
  const std::string folder = std::string("/tmp/") + name;
  std::error_code ignored;
  std::filesystem::create_directories(folder, ignored);
  if (const std::string text = kept(name); !text.empty())
    (void)files::write_file(folder + "/unsaved-0" + ending, text);
  work.keep_in(folder);
  work.on_spare = [name](const std::string& text) { keep(name, text); };
}

Status begin_window() {
  RAFT_TRY_ASSIGN(session::Session session, explain::start_new_run());
  ImGui::CreateContext();
  ImGuiIO& io = ImGui::GetIO();
  io.BackendFlags |= ImGuiBackendFlags_HasMouseCursors;
  ui::clipboard::connect({[] { return window->pasted.c_str(); },
                          [](const char* text) {
                            window->copying = true;
                            copy(text);
                          }});
  window = std::make_unique<Window>(std::move(session));
  std::vector<std::string> remarks;
  window->kept = ui::parse_settings(kept(kSettings), {}, remarks);
  window->app.look().adopt(window->kept);
  if (own::starts_programs()) window->app.set_display(show_waiting);
  window->app.part<ui::Learning>().memory().keep_in(std::make_unique<LearningStore>());
  keep_spares(window->app.part<ui::ScenarioFile>(), "scenario", ".scenario");
  keep_spares(window->app.part<ui::Storytelling>().file(), "story", ".md");
  keep_spares(window->app.part<ui::SettingUp>().file(), "drawing",
              std::string(drawn::kSavedEnding));
  restore_lecture_files();
  ui::LectureFile& lecture = window->app.part<ui::LectureEditor>().file();
  keep_spares(lecture, "playlist", ".playlist");
  // The kept text does not say where its playlist was, so it names all files by their whole paths.
  lecture.on_spare = [&lecture](const std::string& text) {
    own_lecture::LectureDraft loose = lecture.now().draft;
    loose.belong_to("");
    keep("playlist", text.empty() ? "" : loose.text());
  };
  return ok();
}

std::string fragment() {
  return session::link_fragment(window->session.recording(), window->session.position());
}

// Returns a text that brings back what is shown: "lesson=PATH:STEP" for a built-in lesson,
// "puzzle=PATH:MOVES" for a built-in puzzle, "" for a trace, and otherwise the run as a link.
std::string kept_run() {
  ui::App& app = window->app;
  if (const session::Session& own = app.files().own_run(); &own != &app.session())
    return session::link_fragment(own.recording(), own.position());
  if (app.playback().run().session() == nullptr) return "";
  const ui::LessonRun* lesson = app.part<ui::Guide>().lesson();
  if (lesson != nullptr && lesson->path().starts_with(lesson::lessons_folder()))
    return "lesson=" + lesson->path() + ":" + std::to_string(lesson->walk().step());
  const ui::PuzzleRun* puzzle = app.part<ui::Puzzling>().puzzle();
  if (puzzle != nullptr && puzzle->path().starts_with(puzzle::puzzles_folder()))
    return "puzzle=" + puzzle->path() + ":" + puzzle->game().solution();
  return fragment();
}

Status open_puzzle(std::string_view kept) {
  const std::size_t colon = std::min(kept.find(':'), kept.size());
  RAFT_TRY(window->app.part<ui::Puzzling>().open(std::string(kept.substr(0, colon))));
  RAFT_TRY_ASSIGN(const scenario::Script moves,
                  scenario::parse_script(kept.substr(std::min(colon + 1, kept.size())), "moves"));
  for (const scenario::Statement& move : moves.statements)
    RAFT_TRY(window->app.playback().run().execute(move));
  return ok();
}

Status open_from_terminal(const std::string& path, const std::string& position, bool trace,
                          const std::string& core) {
  ui::App& app = window->app;
  RAFT_TRY_ASSIGN(const session::Target at, session::parse_target(position));
  RAFT_TRY(app.prepare(window->size.x, window->size.y));  // the waiting screen needs the fonts
  if (trace) return app.files().open_trace(path, at);
  if (!path.empty()) {
    RAFT_TRY(app.open_file(path, at, core));
    // Each call of a program suspends the frame, so slices would only make the run slower.
    if (!core.empty()) app.part<ui::Scripting>().finish();
    return ok();
  }
  const sim::ClusterConfig usual;
  return app.part<ui::CoreInShell>().start(core, usual.seed, usual.nodes);
}

// A script that calls raftarium.open() expects the whole run or an error, and no editor.
Status play_scenario_file(const std::string& path) {
  RAFT_TRY_ASSIGN(const std::string text, files::read_text_file(path, session::kMaxFileBytes));
  return window->app.files().play_scenario(text, path);
}

// The page has already checked that the browser supports WebGL 2.
bool begin_drawing() {
  EmscriptenWebGLContextAttributes wishes;
  emscripten_webgl_init_context_attributes(&wishes);
  wishes.majorVersion = 2;
  wishes.alpha = wishes.antialias = wishes.depth = false;
  wishes.enableExtensionsByDefault = false;  // we use none, and enabling them all is slow
  const EMSCRIPTEN_WEBGL_CONTEXT_HANDLE made = emscripten_webgl_create_context("#window", &wishes);
  return made > 0 && emscripten_webgl_make_context_current(made) == EMSCRIPTEN_RESULT_SUCCESS &&
         ImGui_ImplOpenGL3_Init(kShaderVersion);
}

}  // namespace
}  // namespace web

extern "C" {

using web::window;

// Call this once. Returns "" on success, or else the error.
EMSCRIPTEN_KEEPALIVE const char* web_begin(double ratio, const char* language, const char* theme,
                                           bool reduced_motion, bool light, bool apple) {
  if (const Status begun = web::begin_window(); !begun) return web::answer(begun);
  ui::set_mac_keyboard(apple);
  ui::App& app = window->app;
  window->ratio = ratio;
  app.look().set_natural_scale(static_cast<int>(std::lround(ratio * 100)));
  if (window->kept.scale == 0) app.state().scale = ratio;
  if (reduced_motion) app.state().reduced_motion = true;
  if (light && web::kept(web::kSettings).empty()) app.state().theme = scene::find_theme("light");
  if (const scene::Theme* wished = scene::find_theme(theme)) app.state().theme = wished;
  if (const auto wished = words::find_language(language)) app.look().lend_language(*wished);
  if (!web::begin_drawing()) return "the graphics cannot be started";
  return "";
}

// Plays the first election for a visitor whose link holds no run.
EMSCRIPTEN_KEEPALIVE void web_first_start(bool bare) {
  window->app.begin_first_start(bare);
  if (!bare) ui::mention_spares(window->app.leaving(), window->app.state());
  if (window->app.state().reduced_motion) window->app.state().playing = false;
}

// Draws a frame. Sizes are in pixels of the screen. Returns the milliseconds until the next frame
// is due, or -1 to wait for the next input.
EMSCRIPTEN_KEEPALIVE int web_frame(double seconds, int width, int height, double ratio) {
  web::follow_ratio(ratio);
  window->size = {static_cast<float>(width), static_cast<float>(height)};
  const Status drawn = window->frame.draw(window->keyboard, window->pointer, window->size,
                                          std::clamp(seconds, 0.0, 0.25));
  window->waiting = window->gave_up = false;
  if (!drawn) {
    window->app.state().notice = drawn.error().message;
    return -1;
  }
  web::follow_cursor();
  if (std::exchange(window->copying, false))
    window->if_copied = std::exchange(window->app.state().notice, "");
  const bool typing = ImGui::GetIO().WantTextInput;
  if (typing != window->typing) web::place_caret(typing, 0, 0, 0);
  window->typing = typing;
  web::follow_caret();
  web::keep_settings();
  web::follow_demo();
  const auto rest = window->frame.rest(window->keyboard);
  return rest ? static_cast<int>(*rest * 1000) : -1;
}

// Returns true if the window takes the key. The browser must then ignore it.
EMSCRIPTEN_KEEPALIVE bool web_key(const char* prints, const char* place, bool down, int mods) {
  // The page reports both Cmd and Ctrl as Ctrl. The one that went down last counts.
  if (const std::string_view name = prints; down && (name == "Meta" || name == "Control"))
    ui::use_mac_keys(name == "Meta");
  const ui::Keyboard::Event event = web::key_event(prints, place, down, mods);
  const bool lecture = ui::in_lecture(window->app);
  const bool stepping = window->app.state().shown.has(ui::Show::kStep);
  if (down && window->waiting) {
    window->gave_up |= std::string_view(prints) == "Escape";
    return web::is_ours(event, false, lecture, stepping);
  }
  if (down && !web::is_ours(event, window->typing, lecture, stepping)) return false;
  // After Esc, the next key fills the screen again. A browser allows that only during input.
  if (down && lecture && window->demo && event.code != ui::key::kEscape &&
      event.code != ui::key::kF11)
    web::fill_screen(true);
  window->keyboard.add(event);
  window->frame.heard();
  return true;
}

EMSCRIPTEN_KEEPALIVE void web_character(unsigned int value) {
  if (window->waiting) return;
  window->keyboard.add({.character = true, .value = value});
  window->frame.heard();
}

// `buttons` is MouseEvent.buttons. After a touch ends, the position is far off the canvas.
EMSCRIPTEN_KEEPALIVE void web_pointer(float x, float y, int buttons) {
  window->pointer.move({x, y});
  for (const int button : {0, 1, 2})
    window->pointer.press(button, (buttons & (1 << button)) != 0, window->keyboard);
  window->frame.heard();
}

EMSCRIPTEN_KEEPALIVE void web_wheel(float x, float y) {
  window->pointer.scroll({x, y});
  window->frame.heard();
}

// The browser has left full screen, as it does at Esc without passing on the key. In a lecture, the
// picture stays, because the class must not see the notes.
EMSCRIPTEN_KEEPALIVE void web_leave_demo() {
  if (window->demo && ui::in_lecture(window->app)) {
    for (const bool down : {true, false})
      window->keyboard.add(web::key_event("Escape", "Escape", down, 0));
  } else {
    window->app.state().shown.close(ui::Show::kDemo);
    window->demo = false;
  }
  window->frame.heard();
}

// The page calls this when the user pastes text, by a key or from a menu.
EMSCRIPTEN_KEEPALIVE void web_paste(const char* text) {
  window->pasted = text;
  for (const bool down : {true, false})
    window->keyboard.add(
        {.down = down, .code = 'V', .action = down, .mods = down ? web::kControl : 0});
  window->frame.heard();
}

// Opens the files that the user has chosen or dropped. `paths` has a line for the page's copy of
// each.
EMSCRIPTEN_KEEPALIVE void web_open_by_hand(const char* paths) {
  std::vector<std::string> all(1);
  for (const char c : std::string_view(paths)) {
    if (c == '\n') {
      all.emplace_back();
    } else {
      all.back().push_back(c);
    }
  }
  window->keyboard.after_input([all] { ui::open_dropped_files(window->app, all); });
  window->frame.heard();
}

// Opens a run from a file or a link. Our own page calls this, and so may a page that embeds it.
// Returns "" on success, or else the error.
EMSCRIPTEN_KEEPALIVE const char* web_open(const char* path_or_link) {
  const std::string what = path_or_link;
  session::Target at = session::AtEnd{};
  if (session::is_link(what)) {
    auto linked = session::read_link(what);
    if (!linked) return web::answer(linked.error());
    at = linked->target;
  }
  window->frame.heard();
  if (!session::is_link(what) && files::ending_of(what) == ".scenario")
    return web::answer(web::play_scenario_file(what));
  return web::answer(window->app.open_file(what, at));
}

// Opens what `npx raftarium FILE --at POS --core CMD` asks for. `path` or `core` may be empty.
EMSCRIPTEN_KEEPALIVE const char* web_open_from_terminal(const char* path, const char* position,
                                                        bool trace, const char* core, int width,
                                                        int height) {
  window->size = {static_cast<float>(width), static_cast<float>(height)};
  const Status opened = web::open_from_terminal(path, position, trace, core);
  window->waiting = window->gave_up = false;
  window->frame.heard();
  return web::answer(opened);
}

// Returns where a function is in the program's table. Only a call from there can be suspended.
EMSCRIPTEN_KEEPALIVE std::uintptr_t web_place_of(const char* name) {
  return std::string_view(name) == "frame"
             ? reinterpret_cast<std::uintptr_t>(&web_frame)
             : reinterpret_cast<std::uintptr_t>(&web_open_from_terminal);
}

// Opens a lesson by its number or name, or by the PATH:STEP that web_kept() returned.
EMSCRIPTEN_KEEPALIVE const char* web_open_lesson(const char* wished) {
  const std::string_view words = wished;
  const std::size_t colon = std::min(words.find(':'), words.size());
  const auto step = scenario::to_number(words.substr(std::min(colon + 1, words.size())));
  const auto path =
      lesson::find_lesson(std::string(words.substr(0, colon)), lesson::lessons_folder());
  const Status opened = path ? window->app.open_file(*path) : Status(path.error());
  ui::Guide& guide = window->app.part<ui::Guide>();
  // Skip to the step. Questions on the way get the answers from the lesson file, and the learner
  // can still answer them later.
  if (opened && step) guide.pass_to(*step);
  // The settings know the beat.
  const ui::LearnerPlace& place = window->app.state().learner;
  if (opened && step && place.lesson == *path) {
    guide.pass_until([&](const lesson::Walkthrough& walk) {
      return static_cast<int>(walk.beat()) >= place.beat ||
             walk.shown_beat().end == walk.shown_step().parts.size();
    });
  }
  window->frame.heard();
  return web::answer(opened);
}

// Opens a puzzle by the PATH:MOVES that web_kept() returned.
EMSCRIPTEN_KEEPALIVE const char* web_open_puzzle(const char* kept) {
  window->frame.heard();
  return web::answer(web::open_puzzle(kept));
}

EMSCRIPTEN_KEEPALIVE const char* web_open_room(const char* address) {
  window->frame.heard();
  return web::answer(ui::start_in_room(window->app, address));
}

EMSCRIPTEN_KEEPALIVE const char* web_kept() { return web::answer(web::kept_run()); }

// The page keeps this text, and passes it to web_restore_tab() after a reload.
EMSCRIPTEN_KEEPALIVE const char* web_tab_state() {
  return web::answer(web::tab_state(window->app));
}

EMSCRIPTEN_KEEPALIVE void web_restore_tab(const char* state) {
  web::restore_tab(window->app, state);
  window->frame.heard();
}

EMSCRIPTEN_KEEPALIVE const char* web_class_state() {
  return web::answer(web::class_state(window->app));
}

EMSCRIPTEN_KEEPALIVE void web_restore_class(const char* state) {
  web::restore_class(window->app, state);
}

// After this call, the page is notified whenever another run replaces the current one.
EMSCRIPTEN_KEEPALIVE void web_watch() {
  window->app.files().watch([] { web::leave(web::kept_run()); });
  window->app.files().trust([] {
    return session::check_for_link(window->session.recording()) && web::can_keep(web::fragment());
  });
}

EMSCRIPTEN_KEEPALIVE const char* web_show_panels(const char* list) {
  return web::answer(ui::show_panels(window->app.state(), list));
}

EMSCRIPTEN_KEEPALIVE void web_remark(const char* text) { window->app.state().notice = text; }

EMSCRIPTEN_KEEPALIVE void web_cannot_keep() {
  window->app.state().notice =
      words::tr("This browser cannot keep the run over a reload: save it as a file");
}

EMSCRIPTEN_KEEPALIVE void web_copied() {
  if (!window->if_copied.empty()) window->app.state().notice = std::exchange(window->if_copied, "");
}

EMSCRIPTEN_KEEPALIVE void web_progress_loaded() {
  window->app.state().notice = words::tr("Your progress is loaded.");
}

// The browser has replaced a WebGL context that it had taken away.
EMSCRIPTEN_KEEPALIVE void web_context_restored() {
  // Deleting the renderer's objects is not enough: it would remember the sizes of its buffers.
  ImGui_ImplOpenGL3_Shutdown();
  ImGui_ImplOpenGL3_Init(web::kShaderVersion);
  window->renderer.forget_context();
  window->frame.heard();
}

// Returns true if a finger that moves here should scroll a pane, instead of dragging something.
EMSCRIPTEN_KEEPALIVE bool web_scrolls() { return ui::imgui::hovered_window_scrolls(); }

EMSCRIPTEN_KEEPALIVE const char* web_execute(const char* line) {
  window->frame.heard();
  if (std::string why = window->app.commands().why_not(); !why.empty())
    return web::answer(std::move(why));
  window->app.commands().run({line});
  return web::answer(window->app.state().console.error);
}

EMSCRIPTEN_KEEPALIVE const char* web_seek(const char* position) {
  const auto target = session::parse_target(position);
  if (!target) return web::answer(target.error());
  window->frame.heard();
  window->app.state().playing = false;  // stay at the target
  const Status done = window->session.seek(*target);
  window->app.playback().arrive();
  return web::answer(done);
}

// Returns the same JSON as --state. Like the command line, it checks linearizability first.
EMSCRIPTEN_KEEPALIVE const char* web_state() {
  window->session.check_linearizability();
  return web::answer(session::state_json(window->session, {}));
}

// Returns the part of a link after the '#' ("r=…&at=…"), for the run at its current moment.
EMSCRIPTEN_KEEPALIVE const char* web_fragment() { return web::answer(web::fragment()); }

// Returns a number that changes when a run is started or opened, or the user does something in it.
EMSCRIPTEN_KEEPALIVE double web_work() { return static_cast<double>(window->session.work()); }

EMSCRIPTEN_KEEPALIVE const char* web_description() {
  return web::answer(web::description(window->app));
}

// Returns where widgets and drawn items are, in screen pixels: {"play":[x,y,width,height],…}.
EMSCRIPTEN_KEEPALIVE const char* web_places() {
  json::Object places;
  for (const auto& [name, place] : window->app.gui().widgets.all()) {
    places.add(name, json::List{std::lround(place.min.x), std::lround(place.min.y),
                                std::lround(place.max.x - place.min.x),
                                std::lround(place.max.y - place.min.y)});
  }
  return web::answer(places.text());
}

}  // extern "C"
