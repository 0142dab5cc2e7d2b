#include "app/front_ends/window/state/files.h"

#include <algorithm>
#include <filesystem>
#include <utility>

#include "app/checking/explore/interaction_trace.h"
#include "app/checking/file_kinds/output_guard.h"
#include "app/explaining/explain/first_start.h"
#include "app/explaining/step/open_trace.h"
#include "app/front_ends/window/state/built_in_texts.h"
#include "app/front_ends/window/state/keeping.h"
#include "app/front_ends/window/state/outside.h"
#include "app/front_ends/window/state/playback.h"
#include "app/front_ends/window/state/program.h"
#include "app/front_ends/window/state/recent.h"
#include "app/front_ends/window/state/run_text.h"
#include "app/front_ends/window/state/ui_state.h"
#include "app/simulation/session/disk_images.h"
#include "app/simulation/session/folder_boot.h"
#include "app/simulation/session/folder_repair.h"
#include "app/simulation/session/journal.h"
#include "app/simulation/session/link.h"
#include "app/simulation/session/run_scenario.h"
#include "app/support/files/new_file.h"
#include "app/support/files/old_text.h"
#include "app/support/files/text_file.h"
#include "app/support/files/whole_file.h"
#include "app/teaching/story/drafting/draft.h"

namespace ui {

using words::tr;

struct Files::Aside {
  bool unsaved;
  session::Session session;
  Playback::Belongings belongings;
  std::optional<std::uint64_t> saved_work;
  std::string file, opened;
  LookAt look_at;
  bool for_trial = false;  // then the belongings, the file and the view have stayed
};

Files::Files(session::Session& session, UiState& state, Playback& playback, Leaving& leaving)
    : Work(state, leaving, Writing::kRun),
      session_(session),
      state_(state),
      playback_(playback),
      keeping_(std::make_unique<Keeping>(state)) {
  if (explain::has_only_settings(session)) forgive();
}

Files::~Files() = default;

void Files::try_out(session::Session run) {
  if (aside_ == nullptr) {
    session_.cancel_seek();
    aside_ = std::make_unique<Aside>(
        Aside{has_unsaved_recording(), std::move(session_), {}, saved_work_, {}, {}, {}, true});
  }
  session_ = std::move(run);
  playback_.begin_rerun();
}

bool Files::tries_out() const { return aside_ != nullptr && aside_->for_trial; }

void Files::visit(session::Session run) {
  if (tries_out()) come_back();
  if (aside_ == nullptr) {
    session_.cancel_seek();
    aside_ = std::make_unique<Aside>(Aside{has_unsaved_recording(), std::move(session_),
                                           playback_.take_belongings(), saved_work_, state_.file,
                                           state_.opened, state_.look_at});
  }
  session_ = std::move(run);
  playback_.begin();
  forget_run(state_);
  state_.file.clear();
  state_.look_at = {};
}

void Files::come_back() {
  const std::unique_ptr<Aside> aside = std::move(aside_);
  if (aside == nullptr) return;
  session_ = std::move(aside->session);
  saved_work_ = aside->saved_work;
  if (aside->for_trial) return playback_.begin_rerun();
  playback_.begin(std::move(aside->belongings));
  forget_run(state_);
  state_.file = aside->file;
  state_.opened = aside->opened;
  state_.look_at = aside->look_at;
}

const session::Session* Files::set_aside() const {
  return aside_ == nullptr || tries_out() ? nullptr : &aside_->session;
}

const session::Session& Files::own_run() const {
  return aside_ == nullptr ? session_ : aside_->session;
}

void Files::begin(session::Session run) {
  come_back();
  keeping_->leave(session_);
  if (leaves_) leaves_();
  text_->close();
  session_ = std::move(run);
  playback_.begin();
  settle();
}

void Files::replace(session::Session run) {
  // The journal holds one run. So that a kill loses no branch, the other run gets a file beside it.
  const auto copy_of = [this](const std::string& bytes) {
    return files::with_mark(journal_->path(),
                            "-" + std::to_string(std::hash<std::string>()(bytes)));
  };
  if (journal_ != nullptr && session_.branches() > 1 && session_.work() != saved_work_) {
    const std::string bytes = session::encode_recording(session_.recording());
    show_error(state_, files::write_file(copy_of(bytes), bytes));
    NoteWriter().write(copy_of(bytes), {.name = name()});
  }
  // A browser has no journal, but its Back button returns to the run.
  if (leaves_ && session_.branches() > 1) leaves_();
  keeping_->leave(session_);
  session_ = std::move(run);
  saved_work_.reset();
  if (journal_ == nullptr) return;
  session_.set_journal(journal_);
  if (session_.branches() > 1 && journal_->problem().empty())
    remove_spare(copy_of(session::encode_recording(session_.recording())));
}

// Clears the state that belonged to the previous run.
void Files::settle() {
  forget_run(state_);
  state_.look_at = {};
  forgive();
  if (journal_ != nullptr) session_.set_journal(journal_);
}

Status Files::start(std::uint64_t seed, std::uint64_t nodes, std::shared_ptr<own::Program> program,
                    raft::Dialect dialect) {
  sim::ClusterConfig config = sim::with_dialect({}, dialect);
  config.seed = seed;
  config.nodes = nodes;
  config.program = std::move(program);
  RAFT_TRY_ASSIGN(session::Session started, explain::start_new_run(config));
  RAFT_TRY(check_program(started));
  begin(std::move(started));
  state_.file.clear();
  return ok();
}

Status Files::open_scenario(const std::string& path, const session::Target& at,
                            const std::string& core) {
  return text_->open_file(path, at, core);
}

Result<bool> Files::boot_or_ask(const FolderOpening& opening) {
  const std::string& path = opening.path;
  Keeping::Own own = keeping_->before_boot(own_run(), path);
  Result<session::Session> booted = explain::start_run_from(path, opening.at, opening.core);
  if (booted) RAFT_TRY(check_program(*booted));
  const std::optional<session::FolderTrouble> trouble =
      booted ? session::find_mixed_databases(*booted) : session::find_trouble(path);
  if (trouble && !opening.takes_mixed) {
    asked_about_ = opening;
    question_waits_ = true;
    state_.kept.troubled = own.folder;
    state_.kept.question = *trouble;
    return false;
  }
  if (!booted) return booted.error();
  begin(*std::move(booted));
  state_.file.clear();
  state_.opened = split_path(own.folder).rest;
  state_.playing = std::holds_alternative<session::AtEnd>(opening.at);
  state_.notice = tr("The folder changes only if you keep it: see the File menu");
  note_recent(state_.recent, path);
  if (trouble) return true;  // keeping this run must ask before it replaces the files
  keeping_->adopt(std::move(own));
  if (opening.keeps) {
    state_.notice.clear();
    state_.pane_open = false;
    keeping_->keep(path);
  }
  return true;
}

Status Files::open_folder(const std::string& path, const session::Target& at,
                          const std::string& core) {
  RAFT_TRY(boot_or_ask({path, at, core}));
  return ok();
}

void Files::answer_about_folder(session::FolderAnswer answer) {
  leave([this, answer, opening = asked_about_]() mutable -> Status {
    opening.takes_mixed = answer == session::FolderAnswer::kOpenMixed;
    RAFT_TRY_ASSIGN(const std::string aside, session::repair_folder(opening.path, answer));
    RAFT_TRY(boot_or_ask(opening));
    if (!aside.empty()) state_.notice = tr("The other files are now in {1}", aside);
    return ok();
  });
}

bool Files::open_start_folder() {
  const std::string folder = state_.kept.start;
  if (folder.empty()) return false;
  const Result<bool> opened = boot_or_ask({.path = folder, .at = session::AtEnd{}, .keeps = true});
  if (opened && *opened) return true;
  state_.notice = tr("This is a new cluster. {1}",
                     opened ? state_.kept.question.what.text() : opened.error().message);
  // Forget databases that the user has deleted, but not those on a drive that is away.
  std::error_code away;
  const bool mounted = !std::filesystem::is_empty(split_path(folder).folder, away) && !away;
  if (mounted && !session::has_databases(folder)) state_.kept.start.clear();
  return false;
}

bool Files::offer_folder_of(const std::string& path) {
  const std::optional<std::string> folder = session::folder_of_database(path);
  if (!folder || state_.in_browser) return false;
  state_.dialog.path = *folder;
  show_dialog(state_, Dialog::kOfferFolder);
  return true;
}

void Files::stop_keeping() {
  if (state_.kept.start == state_.kept.folder) state_.kept.start.clear();
  if (state_.dialog.open == Dialog::kKeepFolder) state_.dialog.open = Dialog::kNone;
  keeping_->stop(own_run());
}

// Unlike the user's file, such a text runs to its end at once, and is refused if it cannot run.
Status Files::begin_scenario(std::string_view text, const std::string& name,
                             const session::Target& at, const std::string& core) {
  session::RunOptions options;
  options.core = core;
  session::RunOutcome outcome = session::run_scenario_text(text, name, options);
  if (!outcome.session) return Error{Code::kInvalidArgument, outcome.message};
  if (!std::holds_alternative<session::AtEnd>(at)) RAFT_TRY(outcome.session->seek(at));
  begin(*std::move(outcome.session));
  playback_.script() = {std::string(text), name};
  state_.opened = split_path(name).rest;
  state_.notice.clear();
  state_.file.clear();
  text_->adopt_played();
  return ok();
}

Status Files::play_scenario(const std::string& text, const std::string& name,
                            const std::string& core) {
  return begin_scenario(text, name, session::AtEnd{}, core);
}

Status Files::open_example(const std::string& name) {
  for (const files::Embedded& example : example_files()) {
    if (example.name != name) continue;
    state_.pane_open = false;
    return begin_scenario(example.text, name, session::AtEvent{0}, "");
  }
  return Error{Code::kNotFound, tr("there is no example {1}", name)};
}

Status Files::open_recording(const std::string& path, const session::Target& at) {
  RAFT_TRY_ASSIGN(const session::LoadedRecording loaded, session::read_recording(path));
  const std::string name = session::is_link(path) ? "the link" : path;
  auto opened = session::Session::replay_what_agrees(loaded.recording, at);
  if (!opened) return Error{opened.error().code, name + ": " + opened.error().message};
  begin(std::move(opened->session));
  if (!session::is_link(path)) state_.opened = split_path(path).rest;
  state_.notice = opened->note.empty() ? loaded.note : name + ": " + opened->note;
  if (session::is_link(path)) {
    RAFT_TRY_ASSIGN(const session::LinkedRun linked, session::read_link(path));
    state_.look_at = {linked.sentence, ""};
    if (linked.into_step) state_.shown.open(Show::kStep);
  }
  // A recovered session is now in our own journal, so delete its old file. Keep that file if part
  // of it could not be replayed.
  const bool left_behind = std::filesystem::path(path).parent_path() == session::journal_folder();
  const bool whole = opened->note.empty();
  if (left_behind) {
    const SpareNote note = inherit(path);
    if (whole && journal_ != nullptr && journal_->problem().empty()) remove_spare(path);
    saved_work_.reset();
    state_.opened = note.name;
    state_.file = whole && note.writable ? note.source : "";
    return ok();
  }
  // Ctrl+S must not write to a link, or overwrite a recording that was only partly replayed.
  state_.file = !whole || session::is_link(path) ? "" : path;
  if (!state_.file.empty()) remember(path);
  note_recent(state_.recent, path);
  return ok();
}

Status Files::open_trace(const std::string& path, const session::Target& at) {
  RAFT_TRY_ASSIGN(auto trace, explain::open_trace(path));
  return show_trace(std::move(trace), path, at);
}

Status Files::open_interaction(const std::string& path, const session::Target& at) {
  RAFT_TRY_ASSIGN(const std::string text, files::read_text_file(path, session::kMaxFileBytes));
  auto trace = explore::interaction_trace(text);
  if (!trace) return Error{trace.error().code, path + ": " + trace.error().message};
  RAFT_TRY_ASSIGN(auto run, explain::trace_of_text(*trace, path));
  return show_trace(std::move(run), path, at);
}

Status Files::show_trace(std::unique_ptr<explain::Trace> trace, const std::string& path,
                         const session::Target& at) {
  RAFT_TRY(trace->go_to(at));
  const auto& remarks = trace->report().remarks;
  const std::string remark = remarks.empty() ? "" : tr("remark: {1}", remarks.front());
  come_back();
  keeping_->leave(session_);
  text_->close();
  playback_.begin(std::move(trace));
  settle();
  state_.file = path;
  state_.opened = split_path(path).rest;
  state_.faults_open = false;
  if (!remark.empty()) state_.notice = remark;
  return ok();
}

Status Files::save(const std::string& path) {
  RAFT_TRY(file_kinds::guard_output({path, ".raftrec|.md"}));
  if (tries_out()) come_back();
  // A lesson holds only the current branch, so the run still counts as unsaved.
  if (files::names_lesson(path)) {
    const session::Recording recording = session_.recording();
    RAFT_TRY_ASSIGN(
        const std::string text,
        story::draft(recording,
                     {.file = path, .name = std::filesystem::path(name()).stem().string()}));
    RAFT_TRY(files::keeping_old_text(
        path, [&] { return story::save(path, text, recording.disk_images); }));
    hand_over(path);
    return ok();
  }
  RAFT_TRY(session_.save(path));
  hand_over(path);
  remember(path);
  note_recent(state_.recent, path);
  forgive();
  state_.file = path;
  return ok();
}

Status Files::save_database(raft::NodeId node, const std::string& path) {
  RAFT_TRY_ASSIGN(const std::string bytes, session_.cluster().database(node));
  RAFT_TRY(session::write_database(path, bytes));
  hand_over(path);
  state_.notice = saved_words(path);
  return ok();
}

// A scenario's text holds all of its run, but no other branch.
bool Files::has_unsaved_recording() const {
  if (aside_ != nullptr) return aside_->unsaved;
  if (text_->is_open() && !text_->lacks_marks() && session_.branches() == 1) return false;
  return playback_.run().why_not(Needs::kSaving).empty() && session_.work() != saved_work_;
}

bool Files::has_scenario_file() const { return text_->has_file(); }

bool Files::unsaved() const { return has_unsaved_recording() || text_->has_unsaved_text(); }

void Files::forgive() { saved_work_ = session_.work(); }

void Files::leave(std::function<Status()> next) {
  come_back();
  Work::leave([this, next = std::move(next)] {
    text_->allow_loss(true);
    Status done = next();
    text_->allow_loss(false);
    return done;
  });
}

bool Files::would_be_lost() const {
  return has_unsaved_recording() && !(restorable_ && restorable_());
}

std::string Files::name() const {
  if (!state_.file.empty()) return split_path(state_.file).rest;
  return state_.opened.empty() ? tr("Untitled") : state_.opened;
}

std::string Files::path() const {
  return files::ending_of(state_.file) == ".raftrec" ? state_.file : "";
}

void Files::give_up() {
  forgive();
  drop_note();
}

void Files::describe_journal() {
  if (aside_ != nullptr || state_.quit) return;
  const std::tuple now{name(), path(), has_unsaved_recording()};
  if (std::exchange(described_, now) != now)
    describe(journal_->path(), path(), has_unsaved_recording());
}

void Files::keep(session::Journal* journal) {
  journal_ = journal;
  session_.set_journal(journal);
}

void Files::pulse() {
  keeping_->pulse(own_run(), state_.playing);
  if (state_.dialog.open == Dialog::kNone && std::exchange(question_waits_, false))
    show_dialog(state_, Dialog::kFolderTrouble);
  if (journal_ == nullptr) return;
  describe_journal();
  const auto now = std::chrono::steady_clock::now();
  const bool due = now - pulsed_ >= std::chrono::seconds(1);
  // Write the position to the journal before the window shows it. After an error, such as a full
  // disk, retry only once a second, because each retry rewrites the whole journal.
  const sim::Position at = session_.position();
  if (due || (at != kept_ && journal_->problem().empty())) {
    kept_ = at;
    session_.pulse();
  }
  if (!due) return;
  pulsed_ = now;
  journal_->pulse();
  if (!journal_->problem().empty()) state_.notice = journal_->problem();
}

std::vector<Spare> Files::spares() const {
  std::vector<Spare> found;
  if (journal_ == nullptr) return found;
  for (const session::LeftBehind& left : session::left_behind(session::journal_folder())) {
    const SpareNote note = note_of(left.path);
    if (!note.unsaved || !session::is_worth_offering(left)) continue;
    std::string detail = tr("up to tick {1}", sim::screen_text(left.at.at));
    if (left.branches > 1) detail += " · " + tr("{1} branches", left.branches);
    found.push_back({kind(), left.path, note.name.empty() ? left.title : note.name, detail});
  }
  remove_stray_notes(session::journal_folder());
  return found;
}

Status Files::recover(const std::string& spare) { return open_recording(spare, session::AtEnd{}); }

}  // namespace ui
