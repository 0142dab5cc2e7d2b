// The lecture editor's way from a scene into Story, and back with the edited slides.
#include <string>
#include <utility>

#include "app/front_ends/window/features/lectures/editor/lecture_editor.h"
#include "app/front_ends/window/features/story/storytelling.h"
#include "app/front_ends/window/state/files.h"
#include "app/front_ends/window/state/outside.h"
#include "app/front_ends/window/state/ui_state.h"
#include "app/support/files/text_file.h"
#include "app/support/os/paths.h"
#include "app/support/words/tr.h"

namespace ui {

using words::tr;

Status LectureEditor::open_in_story() {
  if (draft().scenes().empty()) return Error{Code::kInvalidArgument, tr("Add a scene first")};
  const own_lecture::DraftScene& one = draft().scenes()[chosen()];
  const std::string path = one.facts->path;
  if (one.scene.is_slide()) {
    view.tab = LectureView::Tab::kSteps;
    return Error{Code::kInvalidArgument,
                 tr("A slide of your own is edited here, and not in Story")};
  }
  if (!one.facts->stamp.exists) return Error{Code::kNotFound, problem_of(one)};
  if (files::ending_of(path) == ".jsonl")
    return Error{Code::kInvalidArgument, tr("A trace cannot become a story")};
  if (may_show(parts_.state, Show::kStory))
    files::names_lesson(path) ? edit_slides(path) : make_story(path);
  return ok();
}

void LectureEditor::edit_slides(const std::string& path) {
  parts_.story.file().leave([this, path, step = previewed_step()]() -> Status {
    Storytelling& story = parts_.story;
    RAFT_TRY(story.open(path));
    story.show();
    if (step < story.document()->steps()) story.choose(step);
    in_story_ = {path, story.document()};
    waits_ = true;
    return ok();
  });
}

void LectureEditor::make_story(const std::string& path) {
  const auto tell = [this]() -> Status {
    parts_.story.enter();
    // Story may hold the unsaved story of another run.
    if (parts_.state.shown.has(Show::kStory) && parts_.story.start() == nullptr)
      parts_.story.draft_again();
    waits_ = true;
    return ok();
  };
  if (path == added_.file && has_added_run()) return show_error(parts_.state, tell());
  parts_.files.leave([this, path, tell]() -> Status {
    if (files::ending_of(path) == ".scenario") {
      RAFT_TRY_ASSIGN(const std::string text, files::read_text_file(path, session::kMaxFileBytes));
      RAFT_TRY(parts_.files.play_scenario(text, path));
    } else {
      RAFT_TRY(parts_.files.open_recording(path, session::AtEnd{}));
    }
    parts_.state.file.clear();  // Ctrl+S must not change the lecture's copy
    return tell();
  });
}

// In a browser, each saving would be a download.
bool LectureEditor::edits_in_place() const {
  return !kInBrowser && !parts_.story.file().path().empty();
}

// After an error, Story still has the unsaved words.
Status LectureEditor::take_edited_slides() {
  const std::string old = std::exchange(in_story_, {}).path;
  TextWork& told = parts_.story.file();
  told.catch_up();
  std::string edited = os::normal(told.origin().source);
  if (told.is_unsaved() && edits_in_place() && told.objection_to(edited).empty()) {
    RAFT_TRY(told.save(edited));
  } else if (told.is_unsaved()) {
    RAFT_TRY_ASSIGN(edited, hold_story());
  }
  LectureFile::Version next = file_.now();
  next.draft.follow_lesson(old, edited);
  RAFT_TRY(commit(std::move(next)));
  view.step = parts_.story.step();
  view.tab = LectureView::Tab::kSteps;
  // The lecture has these words now, so Story need not ask about them. Later words must not be
  // saved into a folder that goes with the lecture.
  return file_.holds(edited) ? told.restore(told.text(), edited, false) : ok();
}

}  // namespace ui
