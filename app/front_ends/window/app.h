// App is the part of the window that needs no window system. It makes the features, and builds one
// frame at a time. The platform code (or a test) feeds input to ImGui and renders the draw data
// that frame() produces.
#pragma once

#include <functional>
#include <string>

#include "app/front_ends/window/common/common.h"
#include "app/front_ends/window/common/requests.h"

namespace ui {

class App final : public Common {
 public:
  // `session` must outlive the app; opening a file replaces its value. An ImGui context must be
  // current.
  explicit App(session::Session& session);
  ~App() override;

  // Loads fonts and style for a window of this size in pixels. Errors: fonts are missing.
  Status prepare(float width, float height);
  // Advances time and draws one frame into ImGui. `seconds` is the time since the last frame.
  // REQUIRES: prepare().
  void frame(double seconds);
  // Call after frame(). If the frame used characters that are not loaded yet, such as pasted
  // Chinese text, loads them and redraws the frame. Calls `loaded` after each rebuild of the font
  // atlas.
  Status complete_frame(float width, float height, const std::function<void()>& loaded);
  // Sets the callback that displays the waiting screen and returns whether to keep waiting. Without
  // this callback the user cannot cancel a wait.
  void set_display(Wait shows) { shows_ = std::move(shows); }
  // Draws the screen that replaces normal frames while the window waits for the user's program.
  void draw_waiting(const Waiting& waiting);
  // Returns true if the window has work for the next frame, as when time is running. An animation
  // need not report here: platform/settling.h asks for frames until the picture stays the same.
  bool moving();
  // True if an idle window must call look_at_files() a few times a second.
  bool watches_files();
  // Returns true if another program has changed a file, or a check has news, so that a frame is
  // due.
  bool look_at_files();

  // Skips to just before the first election, and starts playing so that the user can watch it.
  // `bare` means that the user has asked for nothing. Then it offers the work that was not saved.
  // If there is none, the welcome screen opens, until the user has once chosen Play.
  void begin_first_start(bool bare = true);
  // Returns the text for the title bar: the file, the seed and the program's name.
  std::string title();

 private:
  bool wait(const Waiting& waiting) override;
  void work(Phase phase, double seconds);
  bool is_kept(int code, bool control);
  void handle_focus();
  void handle_keys();
  void draw_panels();
  bool draw(Place place, PanelContext& c);
  void draw_places(PanelContext& c);
  // Draws the second window, which uses the layout of demo mode.
  void draw_wall(const explain::ChecksView& checks, LayoutWishes wishes);
  void carry_out_requests();

  Wait shows_;
  bool drawing_ = false;  // true between ImGui::NewFrame() and ImGui::Render()
  // The last frame has carried out requests after drawing, or has left the checks unfinished.
  bool unshown_ = false;
  Outbox out_;
};

}  // namespace ui
