// Runs the export that the export dialog describes.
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
  // The arguments must outlive this object.
  Exporting(session::Session& session, UiState& state);
  ~Exporting();

  void open_dialog();
  // Starts the export. Errors: a field is invalid, or an existing file would be overwritten.
  Status begin();
  void follow();  // call once per frame

 private:
  session::Session& session_;
  UiState& state_;
  std::unique_ptr<exporter::Job> job_;
};

}  // namespace ui
