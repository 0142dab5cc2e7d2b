// Runs the search that the search dialog describes.
#pragma once

#include <memory>

#include "raft/result.h"

namespace explore {
class Job;
}
namespace session {
class Session;
}

namespace ui {

class Files;
struct UiState;

class Searching {
 public:
  // The arguments must outlive this object.
  Searching(session::Session& session, UiState& state, Files& files);
  ~Searching();

  // Starts the search. If the search finds a schedule of events, the window opens it as a run.
  // Fails if a field is invalid.
  Status begin();
  void follow();  // call once per frame

 private:
  session::Session& session_;
  UiState& state_;
  Files& files_;
  std::unique_ptr<explore::Job> job_;
};

}  // namespace ui
