// The lecture of the editor as a piece of work: its draft, its undo history and its files.
#pragma once

#include <functional>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "app/front_ends/window/state/text_work.h"
#include "app/support/characters/undo_history.h"
#include "app/support/files/scratch_folder.h"
#include "app/teaching/own_lecture/lecture_draft.h"

namespace ui {

// Puts the playlist first in "Teach a class", unless it comes with the program.
void note_own_lecture(UiState& state, const std::string& path);

class LectureFile final : public TextWork {
 public:
  struct Version {
    own_lecture::LectureDraft draft{};
    std::size_t chosen = 0;  // a scene, or 0 if there is none
  };

  // `shows` opens the editor.
  LectureFile(UiState& state, Leaving& leaving, std::function<void()> shows);

  const Version& now() const { return now_; }
  const std::optional<lesson::PlaylistLine>& unknown_line() const { return unknown_; }
  // Replaces the lecture, without a question, by one that has no file.
  void start(own_lecture::LectureDraft draft);
  // A change that `joins` is undone together with the one before it. Errors: the playlist would be
  // too large. Nothing has changed then.
  Status change(Version next, bool joins);
  bool can_undo() const { return history_.can_undo(); }
  void undo();
  void redo();
  void refresh() { now_.draft.refresh(); }

  // Returns a new folder for a file that has no other home until Save. It survives a crash.
  Result<std::string> make_holding_folder();
  // True if the file lies in such a folder, which goes with this lecture.
  bool holds(const std::string& path) const;
  // Writes the lecture as it is now into a temporary folder, and returns the playlist's path.
  Result<std::string> write_rehearsal();
  // The name of its file, or the name that Save will propose.
  std::string title() const override;

  // Returns once the name of a shipped lesson that a file beside the saved playlist now replaces.
  std::string take_replaced_lesson() { return std::exchange(replaced_, ""); }

  // True if the last Save has put this file beside the playlist.
  bool has_copied(const std::string& file) const { return copied_.contains(file); }

  std::string name() const override;
  std::string text() const override { return now_.draft.text(); }
  void show() override { shows_(); }
  // It also copies the user's files beside the playlist.
  Status save(const std::string& path) override;
  void give_up() override;
  void delete_spare(const std::string& spare) override;

 private:
  std::string first_file_name() const override;
  Status take(const std::string& text, const std::string& file) override;
  Status write(const std::string& path, const std::string& bytes) const override;
  void replace_draft(own_lecture::LectureDraft draft);
  void follow_change(const std::string& playlist);
  std::vector<std::string> held_folders_of(const own_lecture::LectureDraft& draft) const;
  Result<std::string> make_scratch_folder();

  std::function<void()> shows_;
  Version now_;
  characters::UndoHistory<Version> history_;
  std::optional<lesson::PlaylistLine> unknown_;
  std::vector<std::string> held_;  // the holding folders, which Undo may still need after Save
  std::string replaced_;
  std::set<std::string> copied_;
  bool saving_ = false;
  std::vector<files::ScratchFolder> scratch_;
  std::string rehearsals_;  // a folder in `scratch_`
};

}  // namespace ui
