// The window as a desktop runs it: it keeps spare copies, takes its input from the queues, and can
// be killed and started again.
#pragma once

#include <memory>
#include <string>
#include <string_view>

#include "app/simulation/session/journal.h"
#include "tests/ui/harness.h"

namespace ui {

class Restartable {
 public:
  // Empties the folder `name` in the tests' temporary folder, and starts with its state there.
  explicit Restartable(const std::string& name);
  ~Restartable();
  Restartable(const Restartable&) = delete;
  Restartable& operator=(const Restartable&) = delete;

  // Ends the program, as a kill does unless it has quit, and starts it again.
  void restart();
  Harness& h() { return *h_; }
  App& app() { return h_->app(); }
  UiState& state() { return h_->state(); }
  // A folder for the user's files, with its slash.
  const std::string& folder() const { return folder_; }

  // These only queue their input, as if no frame came in between.
  void key(int code, bool control = false);
  void type(std::string_view text);
  // Returns false if the last frame had no such widget.
  bool click(const std::string& widget);
  void close_window();
  // Draws frames until the queue is empty.
  void play();
  // The same, and then lets a second pass.
  void wait_a_second();

 private:
  void end();

  std::string folder_;
  std::unique_ptr<session::Journal> journal_;
  std::unique_ptr<Harness> h_;
  Keyboard keyboard_;
  Pointer pointer_;
};

}  // namespace ui
