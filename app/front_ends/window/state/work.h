// What runs, stories and drawings have in common. Each has a name, may have a file, and has a spare
// copy that survives a crash. None overwrites another program's changes without a question.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "app/front_ends/window/state/spare_note.h"
#include "app/front_ends/window/state/ui_state.h"
#include "raft/result.h"

namespace ui {

class Leaving;

class Work {
 public:
  // The references must outlive this object. `leaving` asks about it before the window closes.
  Work(UiState& state, Leaving& leaving, Writing kind);
  virtual ~Work() = default;
  Work(const Work&) = delete;
  Work& operator=(const Work&) = delete;

  Writing kind() const { return kind_; }
  // What the user knows it by.
  virtual std::string name() const = 0;
  // What the title bar calls it. Empty: the title bar names the run.
  virtual std::string title() const;
  // The file that Ctrl+S writes, or an empty string.
  virtual std::string path() const = 0;
  // True for a run whose scenario has a file of its own.
  virtual bool has_scenario_file() const { return false; }
  // Takes in what still stands in a field, so that it counts and is in the spare copy.
  virtual void catch_up() {}
  virtual bool would_be_lost() const = 0;
  // The user quits, and has saved or discarded it. The next start does not offer it.
  virtual void give_up() = 0;
  // Calls `next`, which replaces this work, once the user has saved or discarded it. Errors appear
  // in the dialog or below the stage.
  virtual void leave(std::function<Status()> next);
  Leaving& leaving() { return leaving_; }

  // Writes the file without any question.
  virtual Status save(const std::string& path) = 0;
  // Returns why the user must be asked before this file is replaced, or an empty string.
  virtual std::string objection_to(const std::string& path);
  // Saves to path(), and returns true. Returns false if it has opened a dialog instead, which ends
  // with save_from_dialog().
  Result<bool> save_or_ask();
  // These two are for the menu and its keys. The outcome appears as a notice.
  void save_again();
  void save_under_another_name();
  void save_from_dialog(const std::string& path);

  // The spare copies that programs have left behind, newest first.
  virtual std::vector<Spare> spares() const = 0;
  // Replaces this work with one of them, and shows it. It has its file again, and is unsaved.
  virtual Status recover(const std::string& spare) = 0;
  virtual void delete_spare(const std::string& spare) { remove_spare(spare); }

 protected:
  // The name that the Save dialog proposes if there is no file yet.
  virtual std::string first_file_name() const = 0;
  // Call it after reading or writing the file. objection_to() compares with what it holds now.
  void remember(const std::string& path);
  // Writes the note of the spare copy, if it has changed.
  void describe(const std::string& spare, const std::string& source, bool unsaved);
  void drop_note() { note_.remove(); }
  // Returns the note of a spare copy that is being recovered, and remembers its file.
  SpareNote inherit(const std::string& spare);

  UiState& state() const { return window_; }

 private:
  void ask_where();

  UiState& window_;
  Leaving& leaving_;
  Writing kind_;
  std::map<std::string, std::uint64_t> fingerprints_;  // by the whole path
  NoteWriter note_;
};

// Returns the notice for a saved file.
std::string saved_words(const std::string& path);

}  // namespace ui
