// What Files needs to know of the scenario that a run comes from. ScenarioFile implements it.
#pragma once

#include <string>

#include "app/simulation/session/session.h"

namespace ui {

class RunText {
 public:
  virtual ~RunText() = default;

  // Replaces the run; after an error nothing has changed. `core` is the command of a program
  // that the user has allowed, or empty. A text with errors opens, too.
  virtual Status open_file(const std::string& path, const session::Target& at,
                           const std::string& core) = 0;
  // The run that has just begun has brought its text, which has no file and needs no saving.
  virtual void adopt_played() = 0;

  // True if the user has opened or edited a scenario. Ctrl+S then saves its text.
  virtual bool is_open() const = 0;
  virtual bool has_file() const = 0;
  virtual bool has_unsaved_text() const = 0;
  // The open Save dialog will write the shown branch, even if that is a live run or a recording.
  virtual void choose_shown_branch() = 0;
  // True if only a recording would keep some bookmark or caption.
  virtual bool lacks_marks() const = 0;
  // While this is set, the user has agreed that unsaved text is lost.
  virtual void allow_loss(bool allowed) = 0;
  // Another run is about to begin. Unless its loss is allowed, File > Recover gets unsaved text.
  virtual void close() = 0;
};

}  // namespace ui
