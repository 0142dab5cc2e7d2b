#include "app/front_ends/window/features/lectures/editor/lecture_editor.h"

#include <algorithm>
#include <utility>

#include "app/explaining/explain/first_start.h"
#include "app/front_ends/window/common/action_names.h"
#include "app/front_ends/window/features/lectures/lecture.h"
#include "app/front_ends/window/features/lectures/requests.h"
#include "app/front_ends/window/features/sharing/exporting.h"
#include "app/front_ends/window/features/story/actions.h"
#include "app/front_ends/window/features/story/storytelling.h"
#include "app/front_ends/window/state/file_dialog.h"
#include "app/front_ends/window/state/files.h"
#include "app/front_ends/window/state/playback.h"
#include "app/front_ends/window/state/recent.h"
#include "app/support/files/text_file.h"
#include "app/support/os/paths.h"
#include "app/teaching/lesson/library.h"
#include "app/teaching/own_lecture/scene_files.h"
#include "app/teaching/story/drafting/draft.h"

namespace ui {

using own_lecture::DraftScene;
using own_lecture::LectureDraft;
using words::tr;

LectureEditor::LectureEditor(const Parts& parts)
    : parts_(parts), file_(parts.state, parts.files.leaving(), [this] { show(); }) {}

void LectureEditor::show() {
  lectures_wanted.send();
  parts_.state.playing = false;
  open_ = true;
  waits_ = false;
  wants_picture_ = false;
  view = {.origin = view.origin, .reveals = 2};
  if (!in_story_.path.empty()) show_error(parts_.state, take_edited_slides());
  file_.refresh();
}

void LectureEditor::hide() {
  if (std::exchange(open_, false) && file_.is_unsaved()) waits_ = true;
}

bool LectureEditor::waits() const {
  return waits_ && !parts_.state.welcome_open && !has_audience(parts_.state);
}

// The window may still hold a lesson's run, with its future and its settings.
void LectureEditor::play_new_run() {
  if (!added_.file.empty() && has_added_run() && parts_.files.path().empty())
    parts_.files.forgive();
  parts_.files.leave([this]() -> Status {
    const sim::ClusterConfig usual;
    RAFT_TRY(parts_.files.start(usual.seed, usual.nodes));
    parts_.state.welcome_open = false;
    parts_.state.shown.open(Show::kWatch);
    waits_ = true;
    return ok();
  });
}

bool LectureEditor::has_added_run() const {
  return added_.run == parts_.playback.runs() && added_.work == parts_.files.own_run().work() &&
         parts_.files.set_aside() == nullptr;
}

// A run that is saved with the lecture need not be saved again.
void LectureEditor::forgive_saved_run() {
  if (added_.file.empty() || file_.is_unsaved() || !file_.has_copied(added_.file)) return;
  added_.file.clear();
  if (has_added_run() && parts_.files.path().empty()) parts_.files.forgive();
}

void LectureEditor::open(const std::string& playlist) {
  if (file_.is_unsaved() && !file_.path().empty() &&
      usual_path(playlist) == usual_path(file_.path())) {
    close_dialog_if(parts_.state, ok());
    return show();
  }
  file_.leave([this, playlist]() -> Status {
    std::string origin;
    if (playlist.empty()) {
      file_.start({});
    } else if (lesson::comes_along(playlist)) {
      RAFT_TRY_ASSIGN(LectureDraft copy, LectureDraft::copy_of(playlist));
      origin = copy.title();
      copy.set_title(tr("{1} (copy)", origin));
      file_.start(std::move(copy));
    } else {
      RAFT_TRY(lesson::check_scene_file(playlist));
      RAFT_TRY(file_.open(playlist));
      note_own_lecture(parts_.state, playlist);
    }
    view.origin = origin;
    in_story_ = {};
    show();
    return ok();
  });
}

// --- Previews

const own_lecture::ScenePreview* LectureEditor::preview_of(const DraftScene& one) const {
  for (const own_lecture::ScenePreview& preview : previews_) {
    if (preview.is_of(one)) return &preview;
  }
  return nullptr;
}

std::string LectureEditor::problem_of(const DraftScene& one) const {
  if (!one.facts->steps.empty() && own_lecture::kept_parts(one.scene, *one.facts).steps == 0)
    return tr("All steps are left out. Choose one to show");
  const own_lecture::ScenePreview* preview = preview_of(one);
  return preview == nullptr ? one.facts->problem : preview->problem();
}

std::size_t LectureEditor::previewed_step() const {
  const DraftScene& one = draft().scenes()[chosen()];
  if (one.facts->steps.empty()) return view.step.value_or(SIZE_MAX);
  std::size_t first = 0;
  while (first + 1 < one.facts->steps.size() && !own_lecture::shows_step(one.scene, first)) ++first;
  return view.step.value_or(first);
}

const DraftScene* LectureEditor::next_without_preview() const {
  const std::vector<DraftScene>& scenes = draft().scenes();
  for (std::size_t i = 0; i < scenes.size(); ++i) {
    const DraftScene& one = scenes[(chosen() + i) % scenes.size()];
    if (preview_of(one) == nullptr) return &one;
  }
  return nullptr;
}

bool LectureEditor::busy() const {
  return is_shown() && (view.reveals > 0 || view.drag || next_without_preview() != nullptr);
}

void LectureEditor::follow() {
  forgive_saved_run();
  if (parts_.story.document() != in_story_.document) in_story_ = {};
  // A browser does not report that its picker was cancelled.
  if (!kInBrowser && parts_.state.dialog.open == Dialog::kNone) wants_picture_ = false;
  if (view.names_scene && parts_.state.dialog.open == Dialog::kNone)
    parts_.state.dialog.fresh = false;
  if (!taught_.empty()) {
    const lesson::Playlist* playing = parts_.lecture.playlist();
    if (playing == nullptr) show();
    if (playing == nullptr || playing->file != taught_ || parts_.state.welcome_open)
      taught_.clear();
  }
  if (std::string name = file_.take_replaced_lesson(); !name.empty())
    parts_.state.notice =
        tr("Saved. The folder has its own {1}, which now replaces the shipped lesson", name);
  if (!is_shown()) return;
  if (view.field.empty()) typed_in_.clear();
  if (std::exchange(language_, words::language()) != words::language()) {
    previews_.clear();
    file_.refresh();
  }
  const DraftScene* next = next_without_preview();
  if (next == nullptr) return;
  previews_.emplace_back(*next);
  previews_.remove_if([this](const own_lecture::ScenePreview& preview) {
    return std::none_of(draft().scenes().begin(), draft().scenes().end(),
                        [&](const DraftScene& one) { return preview.is_of(one); });
  });
}

// --- Changes

Status LectureEditor::commit(LectureFile::Version next, bool joins) {
  if (next.chosen != chosen() || next.draft.scenes().size() != draft().scenes().size()) {
    view.step.reset();
    view.reveals = 2;
  }
  return file_.change(std::move(next), joins);
}

Status LectureEditor::add(const std::string& file, const std::string& title) {
  LectureFile::Version next = file_.now();
  next.chosen = std::min(chosen() + 1, draft().scenes().size());
  RAFT_TRY(next.draft.insert(next.chosen, file, title));
  view.names_scene = !title.empty();
  // Typed letters wait until the field has the caret, as they do for a new dialog.
  if (view.names_scene) parts_.state.dialog.fresh = true;
  view.tab = view.names_scene ? LectureView::Tab::kSteps : LectureView::Tab::kScenes;
  return commit(std::move(next));
}

// After an error, `next` is as it was.
Status LectureEditor::add_file(std::string path, LectureFile::Version& next) {
  if (lesson::names_scene_file(path)) {
    RAFT_TRY(lesson::check_scene_file(path));
    if (lesson::comes_along(path) && lesson::number_of(path)) {
      path = split_path(path).rest;
    } else if (kInBrowser || os::is_on_share(path) ||
               own_lecture::written_file_name(path).empty()) {
      // In these cases the spare copy could not name the file where it is.
      RAFT_TRY_ASSIGN(const std::string folder, file_.make_holding_folder());
      RAFT_TRY_ASSIGN(const std::string name, own_lecture::copy_scene_into(folder, path));
      path = os::beside(folder + "/", name);
    }
  }
  if (wants_picture_) return next.draft.set_picture(next.chosen, path);
  const std::optional<std::size_t> mended =
      lesson::names_scene_file(path) ? next.draft.supply(path) : std::nullopt;
  const std::size_t place = std::min(next.chosen + 1, next.draft.scenes().size());
  if (!mended) RAFT_TRY(next.draft.insert(place, path));
  next.chosen = mended.value_or(place);
  view.tab = LectureView::Tab::kScenes;
  return ok();
}

// Writes Story's text into a holding folder, and returns the path.
Result<std::string> LectureEditor::hold_story() {
  TextWork& told = parts_.story.file();
  told.catch_up();
  RAFT_TRY_ASSIGN(const std::string folder, file_.make_holding_folder());
  const std::string path = folder + "/" + stem_of_title(told.name(), "story") + ".md";
  RAFT_TRY(own_lecture::copy_story_parts(folder, told.text(), parts_.story.document()->file()));
  RAFT_TRY(story::save(path, told.text(), parts_.story.document()->images()));
  return path;
}

Status LectureEditor::add_current_run() {
  if (parts_.story.start() != nullptr)
    return Error{Code::kUnavailable, tr("Draft the slides first")};
  if (parts_.state.shown.has(Show::kStory)) {
    RAFT_TRY_ASSIGN(const std::string path, hold_story());
    return add(path);
  }
  if (std::string why = parts_.playback.run().why_not(Needs::kSaving); !why.empty())
    return Error{Code::kUnavailable, std::move(why)};
  const session::Session& run = *parts_.playback.run().session();
  if (run.tip().at.millis == 0 && (run.work() == 0 || explain::has_only_settings(run)) &&
      parts_.playback.run().view().config.boots.empty())
    return Error{Code::kUnavailable,
                 tr("Nothing has happened in the current run yet. Click “Play a run” first")};
  const UiState& state = parts_.state;
  const std::string name = lesson::name_of(state.file.empty() ? state.opened : state.file);
  RAFT_TRY_ASSIGN(const std::string folder, file_.make_holding_folder());
  const std::string path = folder + "/" + stem_of_title(name, "run") + ".raftrec";
  RAFT_TRY(session::write_recording(path, parts_.playback.run().session()->recording()));
  added_ = {parts_.playback.runs(), parts_.files.own_run().work(), path};
  return add(path, name.empty() ? tr("My run") : name);
}

Status LectureEditor::edit(const EditLecture& request) {
  using enum LectureEdit;
  LectureFile::Version next = file_.now();
  LectureDraft& edited = next.draft;
  const std::size_t scene = request.scene;
  if (request.what >= kChoose) {
    if (scene >= edited.scenes().size()) return ok();
    next.chosen = request.what == kMove ? request.number : scene;
  }
  switch (request.what) {
    case kSetTitle:
      edited.set_title(request.text);
      break;
    case kSetPlanned:
      edited.plan_minutes(request.number);
      break;
    case kCommentOut:
      edited.comment_out_unknown();
      break;
    case kMove:
      edited.move(scene, request.number);
      break;
    case kRemove:
      edited.remove(scene);
      break;
    case kRename:
      edited.rename(scene, request.text);
      break;
    case kSetText:
      edited.set_text(scene, request.text);
      break;
    case kSetNotes:
      edited.set_notes(scene, request.text);
      break;
    case kRemovePicture:
      RAFT_TRY(edited.set_picture(scene, ""));
      break;
    case kSetMinutes:
      edited.set_minutes(scene, request.number);
      break;
    case kToggleOptional:
      edited.toggle_optional(scene);
      break;
    case kToggleStep:
      RAFT_TRY(edited.toggle_step(scene, request.number));
      break;
    case kToggleQuestions:
      edited.toggle_questions(scene, request.number);
      break;
    default:
      break;
  }
  // All that is typed into one field is undone at once.
  const bool joins = !view.field.empty() && view.field == typed_in_;
  if (edited.text() != file_.text()) typed_in_ = view.field;
  return commit(std::move(next), joins);
}

// --- Requests

Result<std::string> LectureEditor::playlist_to_show() {
  file_.refresh();
  if (draft().scenes().empty()) return Error{Code::kInvalidArgument, tr("Add a scene first")};
  for (std::size_t i = 0; i < draft().scenes().size(); ++i) {
    const std::string problem = problem_of(draft().scenes()[i]);
    if (problem.empty()) continue;
    RAFT_TRY(commit({draft(), i}));
    return Error{Code::kInvalidArgument, problem};
  }
  return file_.write_rehearsal();
}

Status LectureEditor::teach() {
  RAFT_TRY_ASSIGN(const std::string playlist, playlist_to_show());
  parts_.files.leave([this, playlist]() -> Status {
    RAFT_TRY(parts_.lecture.open(playlist, file_.path().empty() ? file_.title() : file_.path()));
    taught_ = playlist;
    return ok();
  });
  return ok();
}

Status LectureEditor::dispatch(const EditLecture& request) {
  using enum LectureEdit;
  switch (request.what) {
    case kOpen:
      open(request.text);
      return ok();
    case kResume:
      show();
      return ok();
    case kTeach:
      return teach();
    case kSlides: {
      RAFT_TRY_ASSIGN(const std::string playlist, playlist_to_show());
      parts_.exporting.ask_for_slides_of(playlist);
      return ok();
    }
    case kPlayRun:
      play_new_run();
      return ok();
    case kOpenInStory:
      return open_in_story();
    case kHideBar:
      waits_ = false;
      return ok();
    case kAddCurrentRun:
      if (!is_shown()) show();
      return add_current_run();
    case kAskForRun:
    case kAskForPicture:
    case kAskForSlidePicture:
      file_.leaving().stay();
      if (!pick_file())
        ask_which_file(parts_.state, "",
                       request.what == kAskForRun ? Sought::kSceneRun : Sought::kScenePicture);
      return ok();
    case kAddTitle:
      return add("", tr("Untitled"));
    case kAddLesson:
      return add(request.text);
    default:
      return edit(request);
  }
}

void LectureEditor::carry_out(const EditLecture& request) {
  parts_.state.notice.clear();
  wants_picture_ = request.what == LectureEdit::kAskForSlidePicture && !draft().scenes().empty();
  show_error(parts_.state, dispatch(request));
}

void LectureEditor::take_files(std::vector<std::string> paths) {
  parts_.state.notice.clear();
  wants_picture_ = wants_picture_ && paths.size() == 1;
  for (const std::string& path : paths) {
    if (files::ending_of(path) == ".playlist") return open(path);
  }
  own_lecture::sort_as_pages(paths);
  LectureFile::Version next = file_.now();
  Status result = ok();
  std::size_t refused = 0;
  for (const std::string& path : paths) {
    const Status added = add_file(os::normal(os::absolute(path)), next);
    if (!added && refused++ == 0) result = added;
  }
  if (refused > 0 && paths.size() > 1) {
    result = Error{result.error().code, tr("{1} of {2} files were not added: {3}", refused,
                                           paths.size(), result.error().message)};
  }
  if (const Status kept = commit(std::move(next)); !kept) result = kept;
  if (result) wants_picture_ = false;
  close_dialog_if(parts_.state, result);
}

void LectureEditor::perform(Action action) {
  wants_picture_ = false;
  parts_.state.notice.clear();
  if (action == action::kStoryMode) return carry_out({LectureEdit::kOpenInStory});
  if (action == action::kSave) return file_.save_again();
  if (action == action::kSaveAs) return file_.save_under_another_name();
  action == action::kUndo ? file_.undo() : file_.redo();
  view.step.reset();
  view.drag.reset();
  view.reveals = 2;
}

void LectureEditor::take_keys() {
  if (view.drag) return;
  if (key_pressed(key::kDelete, false)) return carry_out({LectureEdit::kRemove, chosen()});
  std::size_t place = chosen();
  if (key_pressed(key::kUp) && place > 0) --place;
  if (key_pressed(key::kDown) && place + 1 < draft().scenes().size()) ++place;
  if (place == chosen()) return;
  carry_out(ImGui::GetIO().KeyAlt ? EditLecture{LectureEdit::kMove, chosen(), place}
                                  : EditLecture{LectureEdit::kChoose, place});
}

}  // namespace ui
