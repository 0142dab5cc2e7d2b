// What the export dialog leads to.
#pragma once

#include <memory>

#include "raft/result.h"

namespace exporter {
class Job;
}
namespace session {
class Session;
}

namespace ui {

struct UiState;

class Exporting {
 public:
  // Both must outlive it.
  Exporting(session::Session& session, UiState& state);
  ~Exporting();

  void open_dialog();
  // Errors: one of the fields cannot be, or the file would be lost.
  Status begin();
  void follow();  // each frame

 private:
  session::Session& session_;
  UiState& state_;
  std::unique_ptr<exporter::Job> job_;
};

}  // namespace ui
