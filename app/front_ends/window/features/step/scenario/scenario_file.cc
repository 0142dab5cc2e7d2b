#include "app/front_ends/window/features/step/scenario/scenario_file.h"

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <utility>

#include "app/checking/file_kinds/wrong_file.h"
#include "app/explaining/script/line_map.h"
#include "app/front_ends/window/features/step/scenario/scenario_disks.h"
#include "app/front_ends/window/features/step/scenario/scripting.h"
#include "app/front_ends/window/features/step/step_state.h"
#include "app/front_ends/window/state/files.h"
#include "app/front_ends/window/state/recent.h"
#include "app/front_ends/window/widgets/key_names.h"
#include "app/simulation/own_core/program.h"
#include "app/simulation/scenario/parser.h"
#include "app/simulation/session/own_program.h"
#include "app/support/characters/lines.h"
#include "app/support/files/new_file.h"
#include "app/support/files/text_file.h"
#include "app/support/files/text_form.h"
#include "app/support/files/whole_file.h"
#include "app/support/os/paths.h"

namespace ui {

using words::tr;

namespace {

// A trace or a lesson with a scenario's name is refused, because it would show only errors.
Status check_is_scenario(const std::string& path, const std::string& text) {
  for (const std::string_view line : characters::lines_of(text)) {
    const scenario::ParsedWords parsed = scenario::parse_words(line, nullptr);
    if (!parsed.statements.empty()) break;
    if (!parsed.error) continue;
    std::string why = file_kinds::wrong_file(path, file_kinds::window_as_taker()).instead;
    if (why.empty()) break;
    return Error{Code::kInvalidArgument, std::move(why)};
  }
  return ok();
}

}  // namespace

ScenarioFile::ScenarioFile(UiState& state, Files& files, Scripting& scripting)
    : TextWork(state, files.leaving(), Writing::kScenario, kScenarioEnding),
      files_(files),
      scripting_(scripting) {
  files_.pair_with(*this);
}

// --- Opening

Result<TextWork::Origin> ScenarioFile::read_scenario(const std::string& path) {
  RAFT_TRY_ASSIGN(std::string bytes, files::read_file(path, session::kMaxFileBytes));
  Result<std::string> text = files::plain_text(bytes);
  if (!text) return Error{text.error().code, path + ": " + text.error().message};
  return Origin{os::absolute(path), true, *std::move(text), std::move(bytes)};
}

// A student who opens one test after another must not get the built-in core's verdicts. This is
// only ever a command that the user has allowed, and never one that a file names.
std::string ScenarioFile::core_in_use() const {
  const std::shared_ptr<own::Program>& program = session::program_of(files_.own_run());
  if (program != nullptr) return program->may_run() ? program->command() : "";
  return opened_with_;  // a text with errors has not started it yet
}

Status ScenarioFile::open_text(const std::string& text, const std::string& name,
                               const session::Target& at, const std::string& core) {
  const std::string command = core.empty() ? core_in_use() : core;
  RAFT_TRY(scripting_.open({.text = text, .file = name, .core = command, .at = at}));
  opened_with_ = command;
  offer_.reset();
  name_ = split_path(name).rest;
  adopt({.saved = text, .bytes = text});
  return ok();
}

Status ScenarioFile::open_file(const std::string& path, const session::Target& at,
                               const std::string& core) {
  if (files::is_stream(path)) {
    RAFT_TRY_ASSIGN(const std::string text, files::read_text_file(path, most_bytes()));
    return open_text(text, path, at, core);
  }
  if (!folder().empty() && os::resolved(path).starts_with(os::resolved(folder()) + "/"))
    return recover(os::absolute(path));
  RAFT_TRY_ASSIGN(Origin read, read_scenario(path));
  RAFT_TRY(check_is_scenario(path, read.saved));
  const files::FileStamp stamp = files::stamp_of_file(path);
  remember(path);
  RAFT_TRY(open_text(read.saved, path, at, core));
  adopt(std::move(read));
  known_ = seen_ = stamp;
  opening_for_ = 0;
  note_recent(state().recent, path);
  find_offer();
  return ok();
}

Status ScenarioFile::begin_empty() {
  RAFT_TRY(open_text("", "new.scenario", session::AtEnd{}, ""));
  show();
  return ok();
}

void ScenarioFile::adopt_played() {
  name_ = state().opened;
  adopt({.saved = scripting_.text(), .bytes = scripting_.text()});
}

void ScenarioFile::show() {
  if (state().shown.why_not(Show::kStep).empty()) state().shown.open(Show::kStep);
}

void ScenarioFile::adopt(Origin origin) {
  text_ = scripting_.text();
  revision_ = scripting_.revision();
  edits_ = scripting_.edits();
  text_id_ = scripting_.text_id();
  open_ = of_file_ = true;
  unkept_ = state().own<ScenarioFileState>().changed_outside = false;
  known_ = seen_ = files::stamp_of_file(origin.source);
  begin(std::move(origin));
}

// --- Following the editor

bool ScenarioFile::is_in_editor() const { return files_.set_aside() == nullptr; }

bool ScenarioFile::is_open() const { return is_in_editor() ? scripting_.is_scenario() : open_; }

bool ScenarioFile::would_lose_text() const {
  return (is_unsaved() || unkept_) && text_ != origin().saved;
}

bool ScenarioFile::lacks_marks() const { return scripting_.has_marks_outside_text(); }

bool ScenarioFile::has_file() const {
  return state().own<ScenarioFileState>().saved != ScenarioFileState::Saved::kNoFile;
}

bool ScenarioFile::has_unsaved_text() const {
  if (!is_open() || !is_in_editor()) return is_unsaved();
  const bool edited = is_unsaved() || unkept_ || edits_ != scripting_.edits();
  return edited && scripting_.text() != origin().saved;
}

std::string ScenarioFile::name() const {
  if (!origin().source.empty()) return split_path(origin().source).rest;
  return name_.empty() ? files_.name() : name_;
}

void ScenarioFile::take_edits() {
  if (!is_in_editor()) return;
  const bool open = scripting_.is_scenario();
  if (revision_ == scripting_.revision() && open == open_) return;
  revision_ = scripting_.revision();
  const bool switched = scripting_.text_id() != text_id_;
  // A branch that was made in Watch has no typed text, so the last scenario remains the work.
  if (switched && !open) {
    open_ = false;
    return;
  }
  if (switched && would_lose_text()) park(text_);
  text_id_ = scripting_.text_id();
  branch_ = files_.own_run().branch(files_.own_run().active_branch()).name;
  of_file_ = scripting_.holds_file();
  // The edited run is no longer that of the recording's file.
  if (open && !open_ && !state().file.empty())
    state().opened = split_path(std::exchange(state().file, "")).rest;
  // Saving a recording later must not rename the text.
  if (open && name_.empty()) name_ = files_.name();
  if (!open && origin().source.empty()) name_.clear();
  // Time that passes lengthens the text, but that alone is nothing to ask about.
  const bool edited = std::exchange(edits_, scripting_.edits()) != scripting_.edits();
  if (edited || switched || (open_ && !open)) unkept_ = true;
  open_ = open;
  text_ = open ? scripting_.text() : origin().saved;
}

void ScenarioFile::catch_up() {
  take_edits();
  if (!std::exchange(unkept_, false)) return;
  const auto begun = std::chrono::steady_clock::now();
  keep();
  parked_.remove_if([this](const Parked& parked) {
    if (parked.text == text_) remove_spare(parked.path);
    return parked.text == text_;
  });
  // Each key is kept at once, unless the disk is so slow that typing would wait for it.
  constexpr double kRestsFor = 10, kLongestRest = 0.5;
  const std::chrono::duration<double> taken = std::chrono::steady_clock::now() - begun;
  keep_in_ = std::min(kRestsFor * taken.count(), kLongestRest);
}

// Only Step shows how far a slow file has run, and can cancel it.
void ScenarioFile::follow_opening(double seconds) {
  constexpr double kSlow = 2;
  if (!opening_for_) return;
  if (scripting_.progress() != Scripting::Progress::kRunning) return opening_for_.reset();
  *opening_for_ += seconds;
  if (*opening_for_ < kSlow) return;
  opening_for_.reset();
  if (state().shown.has(Show::kWatch)) show();
}

void ScenarioFile::follow(double seconds) {
  follow_opening(seconds);
  keep_in_ -= seconds;
  look_in_ -= seconds;
  if (state().dialog.open == Dialog::kNone) asked_for_shown_ = false;
  take_edits();
  if (keep_in_ <= 0) catch_up();
  if (look_in_ <= 0 && watches()) {
    const files::FileStamp before = seen_;
    if (look() && seen_ == before) read_changed_file();
  }
  using Saved = ScenarioFileState::Saved;
  ScenarioFileState& shown = state().own<ScenarioFileState>();
  shown.name = is_in_editor() ? name() : files_.name();
  shown.saved = Saved::kNoFile;
  shown.of_other_branch = open_ && is_in_editor() && !of_file_ && !origin().source.empty();
  if (!open_ || !is_in_editor()) return;
  if (!path().empty()) shown.saved = Saved::kSaved;
  if (text_ != origin().saved) shown.saved = Saved::kEdited;
}

bool ScenarioFile::busy() const { return unkept_ || (watches() && seen_ != known_); }

// --- Changes by other programs

// A read-only text, as during a game, takes the changes later.
bool ScenarioFile::watches() const {
  return !kInBrowser && origin().writable && is_in_editor() && scripting_.why_read_only().empty();
}

bool ScenarioFile::look() {
  if (!watches()) return false;
  seen_ = files::stamp_of_file(origin().source);
  look_in_ = seen_ == known_ ? files::kLookEvery : files::kSettlesWithin;
  return seen_ != known_;
}

void ScenarioFile::read_changed_file() {
  known_ = seen_;
  catch_up();
  Result<Origin> read = read_scenario(origin().source);
  state().own<ScenarioFileState>().changed_outside = false;
  if (!read) {
    state().notice =
        tr("{2} writes your text again. {1}", read.error().message, shortcut_name("Ctrl+S"));
    // The editor has the only copy now. The old bytes stay, so that saving keeps their form.
    begin({.source = origin().source, .writable = true, .bytes = origin().bytes});
    return;
  }
  // Some editors, and git, remove a file before they write it.
  if (const Result<std::string> old = files::plain_text(origin().bytes);
      old && *old != origin().saved)
    begin({origin().source, true, *old, origin().bytes});
  if (read->bytes == origin().bytes) return;
  if (scripting_.holds_file() && (read->saved == text_ || !is_unsaved())) return load();
  state().own<ScenarioFileState>().changed_outside = true;
  if (!state().shown.has(Show::kStep))
    state().notice = tr("Another program changed {1}. You can load it in Step.", name());
}

void ScenarioFile::load() {
  const files::FileStamp stamp = files::stamp_of_file(origin().source);
  Result<Origin> read = read_scenario(origin().source);
  if (!read) {
    state().notice = read.error().message;
    return;
  }
  remember(origin().source);
  state().notice = tr("Loaded the changes to {1}", name());
  scripting_.reload(read->saved);
  take_edits();
  adopt(*std::move(read));
  known_ = seen_ = stamp;
}

void ScenarioFile::answer(bool load) {
  if (!watches() || !std::exchange(state().own<ScenarioFileState>().changed_outside, false)) return;
  if (load) return this->load();
  // The text is unsaved even if the user undoes all edits, since the file has another one now.
  if (Result<Origin> read = read_scenario(origin().source)) begin(*std::move(read));
}

// --- Saving

std::string ScenarioFile::first_file_name() const {
  const std::filesystem::path known(name());
  return (known.has_extension() ? os::text_of(known.stem()) : "run") + kScenarioEnding;
}

std::string ScenarioFile::encoded(const std::string& text) const {
  const Result<std::string> old = files::plain_text(origin().bytes);
  const script::LineMap lines(old ? *old : "", text);
  return files::in_form_of(origin().bytes, text,
                           [&lines](std::size_t line) { return lines.was(line); });
}

std::string ScenarioFile::objection_to(const std::string& path) {
  if (std::string why = Work::objection_to(path); !why.empty()) return why;
  const bool other = saves_shown_text() ? !scripting_.holds_file() : !of_file_;
  return other && os::absolute(path) == origin().source
             ? tr("The file holds the text of another branch.")
             : "";
}

bool ScenarioFile::saves_shown_text() const {
  return is_open() || asked_for_shown_ || !is_unsaved();
}

Status ScenarioFile::save(const std::string& path) {
  if (!is_in_editor()) return Error{Code::kUnavailable, tr("Go back to your own run first")};
  const bool shown = saves_shown_text();
  std::string text = shown ? scripting_.whole_text() : text_;
  catch_up();
  const std::string whole = os::absolute(path);
  // A reload of the page has emptied the browser's file system.
  if (kInBrowser) (void)files::make_private_folder(split_path(whole).folder);
  RAFT_TRY(files::check_can_write(path));
  if (whole != origin().source) {
    if (kInBrowser && !files_.own_run().recording().disk_images.empty()) {
      return Error{Code::kUnavailable,
                   tr("A browser cannot save the databases with a scenario. Save a recording.")};
    }
    RAFT_TRY_ASSIGN(text, with_databases_beside(whole, std::move(text), files_.own_run()));
  }
  std::string bytes = encoded(text);
  RAFT_TRY(files::write_file(path, bytes));
  hand_over(path);
  remember(path);
  note_recent(state().recent, path);
  if (!shown) {
    text_ = text;
    begin({whole, true, std::move(text), std::move(bytes)});
    return ok();
  }
  if (!open_ && would_lose_text()) park(text_);
  const bool renamed_disks = text != scripting_.text();
  scripting_.saved_as(whole);
  if (renamed_disks) scripting_.reload(text);
  state().opened = split_path(whole).rest;
  adopt({whole, true, std::move(text), std::move(bytes)});
  return ok();
}

}  // namespace ui
