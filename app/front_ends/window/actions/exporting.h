// Runs the export that the export dialog describes.
#pragma once

#include <memory>
#include <string>

#include "raft/result.h"

namespace exporter {
class Job;
struct Options;
}  // namespace exporter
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
  // Starts a GIF of the last moments, under a name that no file has.
  Status begin_short_film();
  void follow();  // call once per frame

 private:
  Status start(const exporter::Options& options, const std::string& path);

  session::Session& session_;
  UiState& state_;
  std::unique_ptr<exporter::Job> job_;
};

}  // namespace ui
