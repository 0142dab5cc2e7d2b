// The desktop window. GLFW creates it and reports its input.
#include <GLFW/glfw3.h>

#include <algorithm>
#include <chrono>
#include <cmath>
#include <cstdio>
#include <functional>
#include <string>
#include <utility>

#include "app/explaining/explain/first_start.h"
#include "app/front_ends/window/app.h"
#include "app/front_ends/window/common/core_in_shell.h"
#include "app/front_ends/window/common/recovering.h"
#include "app/front_ends/window/features/draw_logs/setting_up.h"
#include "app/front_ends/window/features/lectures/editor/lecture_editor.h"
#include "app/front_ends/window/features/lectures/hall_actions.h"
#include "app/front_ends/window/features/lectures/hall_state.h"
#include "app/front_ends/window/features/lessons/learning.h"
#include "app/front_ends/window/features/step/scenario/scenario_file.h"
#include "app/front_ends/window/features/story/storytelling.h"
#include "app/front_ends/window/platform/composing.h"
#include "app/front_ends/window/platform/frame.h"
#include "app/front_ends/window/platform/frame_clock.h"
#include "app/front_ends/window/platform/glfw_platform.h"
#include "app/front_ends/window/platform/hall_windows.h"
#include "app/front_ends/window/platform/input.h"
#include "app/front_ends/window/platform/keyboard.h"
#include "app/front_ends/window/platform/screen.h"
#include "app/front_ends/window/platform/x_keyboard.h"
#include "app/front_ends/window/state/keeping.h"
#include "app/front_ends/window/widgets/clipboard.h"
#include "app/front_ends/window/widgets/imgui_versions.h"
#include "app/front_ends/window/widgets/key_names.h"
#include "app/front_ends/window/widgets/text_field.h"
#include "app/front_ends/window/window.h"
#include "app/simulation/scenario/text.h"
#include "app/simulation/session/journal.h"
#include "app/support/os/chooser.h"
#include "app/support/os/desktop.h"
#include "app/support/os/paths.h"
#include "app/support/os/system.h"
#include "app/support/os/window.h"
#include "app/teaching/progress/file_store.h"

namespace ui {
namespace {

constexpr int kCannot = 2;  // exit code if the window or the file cannot be opened

int fail(const std::string& sentence) {
  std::fprintf(stderr, "raftarium: %s\n", scenario::printable(sentence).c_str());
  os::show_if_unseen(sentence);
  return kCannot;
}

struct Glfw {
  bool running = os::start_glfw();
  ~Glfw() {
    if (running) glfwTerminate();
  }
};

struct Listener {
  App& app;
  GLFWwindow* window;  // the main one, which has the text fields
  GLFWwindow* under_mouse = nullptr;
  Keyboard keyboard{};
  Pointer pointer{};
  Composing composing{[this](const Keyboard::Event& event) { keyboard.add(event); }};
  std::uint64_t heard = 0;  // counts input events of all kinds
  // While we wait for the user's program, all input is ignored except Esc, which cancels the wait.
  // Only the keys for a text field outside a dialog are kept for the next frame.
  bool waiting = false;
  bool gave_up = false;
  // Under Wayland, GLFW crashes if we query keys before it has seen a keyboard.
  bool has_keyboard = !os::is_wayland();
  // Draws a frame while the user drags a window. It is set only between frames.
  std::function<void()> draw_between_frames{};
  bool draws_in_drag = false;
  std::function<void()> at_first_scale{};  // called once, when the system changes the scale

  bool ignores_keys() const {
    return waiting && !(ImGui::GetIO().WantTextInput && app.state().dialog.open == Dialog::kNone);
  }
};

Listener& listener_of(GLFWwindow* window) {
  return *static_cast<Listener*>(glfwGetWindowUserPointer(window));
}

// Outside a text field, letter keys are shortcuts, and must not go to the input method.
void set_typing_in(GLFWwindow* window, bool typing) {
  x_keyboard::set_typing(typing);
  os::allow_input_method(window, typing);
}

void listen_for_keys(GLFWwindow* window) {
  os::allow_input_method(window, false);
  glfwSetKeyCallback(window, [](GLFWwindow* at, int place, int scancode, int action, int mods) {
    Listener& listener = listener_of(at);
    ++listener.heard;
    listener.has_keyboard = true;
    const x_keyboard::AtHand pressed = key_at_hand(place, scancode);
    const int key = meant_key(place, pressed.gives);
    if (action != GLFW_RELEASE &&
        (key == key::kEscape ? listener.waiting : listener.ignores_keys())) {
      listener.gave_up = listener.gave_up || key == key::kEscape;
      return;
    }
    // On macOS shortcuts are made with Cmd.
    if (os::kMacOs && (mods & mod::kSuper) != 0) mods = (mods & ~mod::kSuper) | mod::kControl;
    listener.composing.key({false, action != GLFW_RELEASE, key, scancode, action, mods, 0},
                           pressed.taken, pressed.time);
    // Enable the input method now, because the next key may arrive before the frame that opens the
    // field.
    if (listener.keyboard.leads_to_text()) set_typing_in(listener.window, true);
  });
  glfwSetCharCallback(window, [](GLFWwindow* at, unsigned int character) {
    ++listener_of(at).heard;
    if (listener_of(at).ignores_keys()) return;
    if (!x_keyboard::listens()) listener_of(at).keyboard.name_last(character);
    listener_of(at).keyboard.add({.character = true, .value = character});
  });
  glfwSetWindowRefreshCallback(window, [](GLFWwindow* at) { ++listener_of(at).heard; });
}

// A dropped file is opened like one from the dialog.
void on_drop(GLFWwindow* window, int count, const char** paths) {
  if (count < 1 || listener_of(window).waiting) return;
  Listener& listener = listener_of(window);
  ++listener.heard;
  std::vector<std::string> all;
  all.reserve(static_cast<std::size_t>(count));
  for (int i = 0; i < count; ++i) all.push_back(os::text_of(paths[i]));
  listener.keyboard.after_input([&app = listener.app, all] { open_dropped_files(app, all); });
}

// A frame has the second window's content to the right of the main window's, and one mouse for
// both.
void on_mouse_move(GLFWwindow* window, double x, double y) {
  Listener& listener = listener_of(window);
  ++listener.heard;
  ImVec2 at = in_pixels(window, x, y);
  if (window != listener.window) at.x = std::max(at.x, 0.0F) + listener.app.gui().display.x;
  listener.pointer.move(at);
  listener.under_mouse = window;
}

void on_mouse_button(GLFWwindow* window, int button, int action, int /*mods*/) {
  Listener& listener = listener_of(window);
  ++listener.heard;
  // A frozen window does not show what the click would hit.
  const bool frozen = window != listener.window && listener.app.state().own<HallState>().frozen;
  if ((listener.waiting || frozen) && action == GLFW_PRESS) return;
  listener.pointer.press(button, action == GLFW_PRESS, listener.keyboard);
}

[[maybe_unused]] void on_drag_timer(GLFWwindow* window) {
  Listener& listener = listener_of(window);
  if (!listener.draw_between_frames || listener.draws_in_drag) return;
  ++listener.heard;
  listener.draws_in_drag = true;
  listener.draw_between_frames();
  listener.draws_in_drag = false;
}

// Installs the callbacks, on the main window or the second one.
void listen(GLFWwindow* window) {
  listen_for_keys(window);
  if constexpr (os::kWindows) os::draw_while_dragged(window, on_drag_timer);
  glfwSetDropCallback(window, on_drop);
  glfwSetMouseButtonCallback(window, on_mouse_button);
  glfwSetScrollCallback(window, [](GLFWwindow* at, double x, double y) {
    ++listener_of(at).heard;
    listener_of(at).pointer.scroll({static_cast<float>(x), static_cast<float>(y)});
  });
  glfwSetCursorPosCallback(window, on_mouse_move);
  glfwSetCursorEnterCallback(window, [](GLFWwindow* at, int entered) {
    Listener& listener = listener_of(at);
    ++listener.heard;
    if (entered == GLFW_FALSE && listener.under_mouse == at) listener.pointer.leave();
  });
  glfwSetWindowFocusCallback(window, [](GLFWwindow* at, int) { ++listener_of(at).heard; });
  glfwSetFramebufferSizeCallback(window, [](GLFWwindow* at, int, int) { ++listener_of(at).heard; });
  glfwSetWindowContentScaleCallback(window, [](GLFWwindow* at, float, float) {
    ++listener_of(at).heard;
    if (const auto call = std::exchange(listener_of(at).at_first_scale, {})) call();
  });
}

// A closed window reports no releases, so its keys and buttons would stay down.
void release_input_of(GLFWwindow* window) {
  Listener& listener = listener_of(window);
  listener.keyboard.release_all();
  if (listener.under_mouse != window) return;
  listener.under_mouse = nullptr;
  for (int button = 0; button <= GLFW_MOUSE_BUTTON_MIDDLE; ++button)
    listener.pointer.press(button, false, listener.keyboard);
  listener.pointer.leave();
}

// Saves the settings on exit, and whenever they have changed and nothing is being dragged.
class SettingsKeeper {
 public:
  explicit SettingsKeeper(const Settings& kept) : kept_(kept) {}
  void note_size(int width, int height) {
    width_ = width;
    height_ = height;
  }
  void note(App& app) {
    Settings now = app.look().settings();
    now.width = width_;
    now.height = height_;
    // Do not write in every frame while the user resizes the window or drags a border.
    const bool calm = now == last_ && !ImGui::IsMouseDown(ImGuiMouseButton_Left);
    last_ = now;
    if (calm) write(app);
  }
  void write(App& app) {
    if (last_ == kept_) return;
    const Status saved = save_settings(last_, settings_path());
    if (!saved) app.state().notice = saved.error().message;
    kept_ = last_;  // also after an error, so that the error is reported only once
  }

 private:
  Settings kept_, last_ = kept_;
  int width_ = kept_.width, height_ = kept_.height;
};

// Keeps the window responsive while the user's program is slow. Returns whether to keep waiting.
bool show_waiting(Screen& screen, Listener& listener, Frame& frame, const Waiting& waiting) {
  GLFWwindow* const window = screen.window();
  listener.waiting = true;
  listener.gave_up = false;
  if (!listener.draws_in_drag) glfwPollEvents();  // GLFW forbids that within its own call
  listener.waiting = false;
  const ImVec2 pixels = pixels_of(window);
  if (pixels.x > 0 && pixels.y > 0) {
    frame.draw_waiting(pixels, waiting);
    screen.show();
  }
  frame.heard();
  return !listener.gave_up && glfwWindowShouldClose(window) == GLFW_FALSE;
}

// Returns true if a text field has the focus or is about to get it. ImGui's WantTextInput alone is
// not enough, because it turns false one frame late.
bool is_typing(const UiState& state) {
  return (ImGui::GetIO().WantTextInput && ImGui::IsAnyItemActive()) || state.console.focus ||
         state.console.awaited || state.dialog.fresh;
}

// Updates the scale, because the window may have moved to another screen. Under Wayland the scale
// is known only once the window is shown.
void follow_scale(GLFWwindow* window, App& app) {
  float scale = 1;
  glfwGetWindowContentScale(window, &scale, nullptr);
  app.look().follow_screen(static_cast<int>(std::lround(std::clamp(scale, 0.75f, 3.0f) * 100)));
}

// Reports the caret position to the input method, which shows its candidates below the field.
// `told` is the last reported position.
void follow_caret(GLFWwindow* window, ImVec2& told, float pixels_per_unit) {
  const ImVec2 now = imgui::caret().value_or(told);
  // On Windows, the input method may have been off when the caret came here.
  os::place_candidates(window, static_cast<int>(now.x), static_cast<int>(now.y));
  if (now.x == told.x && now.y == told.y) return;
  told = now;
  constexpr float kBelow = 28;
  x_keyboard::set_caret(static_cast<int>(now.x),
                        static_cast<int>(now.y + kBelow * pixels_per_unit));
}

// Returns 0 if no screen reports a real rate. Windows reports 1 for "the usual one".
int fastest_screen_hertz() {
  int count = 0, hertz = 0;
  GLFWmonitor** const monitors = glfwGetMonitors(&count);
  for (int i = 0; i < count; ++i) {
    const GLFWvidmode* const mode = glfwGetVideoMode(monitors[i]);
    if (mode != nullptr && mode->refreshRate > 1) hertz = std::max(hertz, mode->refreshRate);
  }
  return hertz;
}

// Waiting for the screen paces the frames. But a window that is minimised or covered may wait for
// ever, as under Wayland, and would stop the room and the wall. So a clock paces them in a lecture.
class FramePace {
 public:
  explicit FramePace(Screen& screen) : screen_(screen), by_screen_(screen.wait_for_refresh(true)) {}
  void follow(const UiState::Presenter& presenter) {
    const bool lecture = presenter.room || presenter.wall;
    if (std::exchange(lecture_, lecture) == lecture) return;
    by_screen_ = screen_.wait_for_refresh(!lecture);
    hertz_ = lecture ? fastest_screen_hertz() : 0;
  }
  bool in_lecture() const { return lecture_; }
  void wait() {
    if (!by_screen_) os::sleep_exactly(clock_.next_wait(std::chrono::steady_clock::now(), hertz_));
  }

 private:
  Screen& screen_;
  bool by_screen_, lecture_ = false;
  int hertz_ = 0;
  FrameClock clock_;
};

bool is_seen(GLFWwindow* window) {
  int width = 0, height = 0;
  glfwGetWindowSize(window, &width, &height);
  return width > 0 && height > 0 && glfwGetWindowAttrib(window, GLFW_ICONIFIED) == GLFW_FALSE;
}

// `rest` is what Frame::rest() has returned.
void wait_for_events(App& app, std::optional<double> rest) {
  if (rest && *rest == 0) {
    glfwPollEvents();
  } else if (rest) {
    glfwWaitEventsTimeout(*rest);
  } else if (app.watches_files()) {
    glfwWaitEventsTimeout(files::kLookEvery);
  } else {
    glfwWaitEvents();
  }
}

int run(Screen& screen, App& app, Listener& listener, SettingsKeeper& keeper) {
  GLFWwindow* const window = screen.window();
  Keyboard& keyboard = listener.keyboard;
  Frame frame(app, screen.renderer());
  Cursors cursors;
  ImVec2 caret;
  ImVec2 pixels = pixels_of(window);
  FramePace pace(screen);
  pace.follow(app.state().presenter);
  HallWindows hall(screen, app, {.opened = listen, .closing = release_input_of});
  app.set_display(
      [&](const Waiting& waiting) { return show_waiting(screen, listener, frame, waiting); });
  x_keyboard::on_given_back([&listener](int scancode, std::uint64_t time) {
    listener.composing.given_back(scancode, time);
    if (listener.keyboard.leads_to_text()) x_keyboard::set_typing(true);
  });
  frame.heard();
  double before = glfwGetTime(), named = -1;
  std::string title;
  // Draws a frame, and shows it in both windows.
  const auto draw = [&]() -> Status {
    const bool seen = is_seen(window);
    if (seen) pixels = pixels_of(window);
    follow_scale(window, app);
    const double now = glfwGetTime(), seconds = std::clamp(now - before, 0.0, 0.25);
    before = now;
    RAFT_TRY(frame.draw(keyboard, listener.pointer, pixels, seconds));
    pace.follow(app.state().presenter);
    if (seen) screen.show();
    hall.draw(frame);
    return ok();
  };
  while (!app.state().quit) {
    // Treat the close button like any other way to quit, so that it asks about unsaved changes.
    if (glfwWindowShouldClose(window) == GLFW_TRUE) {
      glfwSetWindowShouldClose(window, GLFW_FALSE);
      keyboard.after_input([&app] { app.perform(action::kQuit); });
      frame.heard();
      continue;
    }
    set_typing_in(window, is_typing(app.state()) || keyboard.leads_to_text());
    pace.wait();
    const std::uint64_t before_wait = listener.heard;
    const std::optional<double> rest = frame.rest(keyboard);
    // An error shows again in the next frame of this loop.
    listener.draw_between_frames = [&draw] { static_cast<void>(draw()); };
    wait_for_events(app, rest);
    listener.draw_between_frames = {};
    // The user may be editing in another program.
    if (!rest && app.watches_files() && app.look_at_files()) ++listener.heard;
    // Draw only if something has changed. Windows also ends the wait for its own timers.
    if (!rest && listener.heard == before_wait && !hall.needs_look()) continue;
    if (listener.heard != before_wait) frame.heard();
    if (hall.follow()) frame.heard();
    pace.follow(app.state().presenter);
    if (!is_seen(window) && !pace.in_lecture()) {
      app.files().keeping().pulse(app.files().own_run(), false);
      glfwWaitEventsTimeout(0.2);
      continue;
    }
    // The keyboard layout may change at any time, and GLFW does not report that.
    constexpr double kLayoutStays = 0.5;
    if (listener.has_keyboard && glfwGetTime() - named > kLayoutStays) {
      name_signs();
      named = glfwGetTime();
    }
    if (const Status drawn = draw(); !drawn) return fail(drawn.error().message);
    cursors.follow(window);
    if (std::string wanted = app.title(); wanted != title) {
      title = std::move(wanted);
      glfwSetWindowTitle(window, title.c_str());
    }
    follow_caret(window, caret, app.gui().k);
    int width = 0, height = 0;
    glfwGetWindowSize(window, &width, &height);
    if (is_seen(window) && !hall.fills()) keeper.note_size(width, height);
    keeper.note(app);
  }
  app.set_display({});
  keeper.write(app);
  return 0;
}

// Removes the journal when run_window() returns, unless there are unsaved changes to recover.
struct ClosedInOrder {
  App& app;
  session::Journal* journal;
  ~ClosedInOrder() {
    if (journal != nullptr && !app.files().unsaved()) journal->remove();
  }
};

struct Size {
  int width = 0, height = 0;
  bool fills = false;  // no room is left for a title bar
};

// Returns the saved window size or the default size, limited to the screen. Under Wayland, only an
// open `window` knows a scale such as 125 %, because the screen reports the next whole number.
Size fit_to_screen(const Settings& kept, GLFWwindow* window = nullptr) {
  const bool is_saved = kept.width > 0 && kept.height > 0;
  if (is_saved && os::is_wayland()) return {kept.width, kept.height};
  int width = 1600, height = 900;
  GLFWmonitor* const monitor = glfwGetPrimaryMonitor();
  if (monitor == nullptr) return {width, height};
  float scale = 1;
  glfwGetMonitorContentScale(monitor, &scale, nullptr);
  if (window != nullptr) glfwGetWindowContentScale(window, &scale, nullptr);
  int x = 0, y = 0, w = 0, h = 0;
  glfwGetMonitorWorkarea(monitor, &x, &y, &w, &h);
  // Wayland reports the screen's size in pixels, but expects the window's size in scaled units.
  if (os::is_wayland()) {
    w = static_cast<int>(static_cast<float>(w) / scale);
    h = static_cast<int>(static_cast<float>(h) / scale);
  }
  if (os::is_wayland() || os::kMacOs) scale = 1;
  if (w > 0 && h > 0) {
    // Scale the default size, so that the window looks equally large on a high-density screen.
    width = std::min(static_cast<int>(1920 * scale), w);
    height = std::min(static_cast<int>(1080 * scale), h);
  }
  if (is_saved) {
    width = w > 0 ? std::min(kept.width, w) : kept.width;
    height = h > 0 ? std::min(kept.height, h) : kept.height;
  }
  constexpr float kTitleBar = 40;
  return {width, height, h > 0 && height + static_cast<int>(kTitleBar * scale) > h};
}

// Opens the window on `app`, and returns the exit code when it is closed.
int show(App& app, const Settings& kept) {
  const Glfw glfw;
  if (!glfw.running)
    return fail("cannot open a window: " + glfw_error() +
                "; `raftarium shot` draws without a display");
  const Size size = fit_to_screen(kept);
  const Result<std::unique_ptr<Screen>> opened = Screen::open(size.width, size.height);
  if (!opened) return fail(opened.error().message + "; `raftarium shot` draws without it");
  GLFWwindow* const window = (*opened)->window();
  // Other systems keep a new window on the screen by themselves.
  if (os::kWindows && size.fills) glfwMaximizeWindow(window);
  Listener listener{.app = app, .window = window};
  glfwSetWindowUserPointer(window, &listener);
  listen(window);
  if (os::is_wayland() && kept.width <= 0) {
    listener.at_first_scale = [window, &kept] {
      const Size exact = fit_to_screen(kept, window);
      glfwSetWindowSize(window, exact.width, exact.height);
    };
  }
  clipboard::connect({[] { return glfwGetClipboardString(nullptr); },
                      [](const char* text) { glfwSetClipboardString(nullptr, text); }});
  if (os::desktop_has_chooser()) {
    app.choosing().set_desktop([window](os::FileQuestion question) {
      question.window = os::native_window(window);
      return os::ask_desktop(question);
    });
  }
  SettingsKeeper keeper(kept);
  return run(**opened, app, listener, keeper);
}

}  // namespace

int run_window(std::optional<std::string> file, const WindowOptions& options) {
  const words::Language language =
      words::find_language(options.language.value_or("en")).value_or(words::Language::kEnglish);
  if (language == words::Language::kChinese) {
    if (const auto font = Fonts::find_han(); !font) return fail(font.error().message);
  }
  auto started = explain::start_new_run();
  if (!started) return fail(started.error().message);
  session::Session session = *std::move(started);
  const imgui::Context context;
  App app(session);
  app.part<CoreInShell>().check_by_itself();
  use_mac_keys(os::kMacOs);
  set_mac_keyboard(os::kMacOs);
  const LoadedSettings kept = load_settings();
  app.look().adopt(kept.settings);
  if (options.language) app.look().lend_language(language);
  if (const std::string path = progress::learning_path(); !path.empty())
    app.part<Learning>().memory().keep_in(std::make_unique<progress::FileStore>(path));
  const auto seconds = [] {
    const auto now = std::chrono::steady_clock::now().time_since_epoch();
    return std::chrono::duration<double>(now).count();
  };
  auto journal = session::Journal::create(session::journal_folder(), seconds);
  const ClosedInOrder closed{app, journal ? journal->get() : nullptr};
  if (journal) {
    app.files().keep(journal->get());
    app.part<Storytelling>().file().keep_in(os::state_folder() + "/raftarium/stories");
    app.part<ScenarioFile>().keep_in(os::state_folder() + "/raftarium/scenarios");
    app.part<SettingUp>().file().keep_in(os::state_folder() + "/raftarium/drawings");
    app.part<LectureEditor>().file().keep_in(os::state_folder() + "/raftarium/playlists");
  }
  const bool bare = !file && options.core.empty() && options.room.empty();
  if (file) {
    app.state().pane_open = false;  // a click on a node opens it
    // Open the file first, so that an error is reported before any window appears.
    const Status opened = options.trace ? app.files().open_trace(*file, options.target)
                                        : app.open_file(*file, options.target, options.core);
    if (!opened) return fail(opened.error().message);
  } else if (!options.core.empty()) {
    const sim::ClusterConfig usual;
    const Status begun = app.part<CoreInShell>().start(options.core, usual.seed, usual.nodes);
    if (!begun) return fail(begun.error().message);
  } else {
    app.begin_first_start(bare);
  }
  if (!options.room.empty()) {
    const Status opened = start_in_room(app, options.room);
    if (!opened) return fail("--room: " + opened.error().message);
  }
  if (!kept.remarks.empty()) app.state().notice = kept.remarks.front();
  if (!journal) app.state().notice = journal.error().message;
  if (!bare && app.state().notice.empty()) mention_spares(app.leaving(), app.state());
  const int exit_code = show(app, kept.settings);
  const std::string unkept = app.files().keeping().finish(app.files().own_run());
  if (!unkept.empty()) fail(unkept);
  return exit_code;
}

}  // namespace ui
