// What the search dialog leads to.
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
  // All must outlive it. What is found opens as a run.
  Searching(session::Session& session, UiState& state, Files& files);
  ~Searching();

  // Errors: one of the fields cannot be.
  Status begin();
  void follow();  // each frame

 private:
  session::Session& session_;
  UiState& state_;
  Files& files_;
  std::unique_ptr<explore::Job> job_;
};

}  // namespace ui
