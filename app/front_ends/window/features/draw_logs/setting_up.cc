#include "app/front_ends/window/features/draw_logs/setting_up.h"

#include <memory>
#include <utility>

#include "app/checking/drawn/reader.h"
#include "app/checking/drawn/saved.h"
#include "app/checking/drawn/starts.h"
#include "app/front_ends/window/state/files.h"
#include "app/front_ends/window/state/outside.h"
#include "app/front_ends/window/state/playback.h"
#include "app/front_ends/window/widgets/clipboard.h"
#include "app/front_ends/window/widgets/keys.h"
#include "app/presenting/proof.h"
#include "app/support/files/text_file.h"
#include "app/teaching/progress/memory.h"
#include "app/teaching/story/document/document.h"
#include "app/teaching/story/drafting/proof_draft.h"

namespace ui {

using words::tr;

SettingUp::SettingUp(session::Session& session, UiState& state, Playback& playback, Files& files,
                     progress::Memory& memory)
    : session_(session),
      state_(state),
      playback_(playback),
      files_(files),
      memory_(memory),
      file_(state, files.leaving(), *this) {}

void SettingUp::open_mode() {
  files_.come_back();
  playback_.stand();
  state_.shown.open(practice_ ? Show::kPractice : Show::kSetUp);
  put_run_away(state_);
  state_.notice.clear();
}

void SettingUp::enter() {
  if (!may_show(state_, Show::kSetUp)) return;
  const bool from_proof = proof_title() != nullptr;
  if (!from_proof) practice_.reset();
  open_mode();
  if (std::exchange(booted_run_, playback_.runs()) == playback_.runs() || from_proof) return;
  // A scenario with `boot` lines brings its drawing along.
  const sim::ClusterConfig& config = playback_.run().view().config;
  if (config.boots.empty()) return;
  const drawn::Drawing booted = drawn::drawing_of(config);
  if (booted == drawn::all_terms_given(drawn::all_up(draft_.drawing()))) return;
  file_.leave([this, booted, is_figure_2 = config.is_figure_2()]() -> Status {
    draft_.replace(booted, "run");
    // It stays etcd if the drawing has an option that only etcd has.
    if (is_figure_2) (void)draft_.set_option(std::string(drawn::kDialectKey), "figure-2");
    file_.begin_without_file();
    return ok();
  });
}

void SettingUp::show_drawing() {
  practice_.reset();
  open_mode();
  booted_run_ = playback_.runs();
}

void SettingUp::follow() {
  // The problem stays while its deciding run is shown.
  if (!state_.shown.is_open(Show::kPractice) && proof_title() == nullptr) practice_.reset();
  if (state_.shown.sets_up()) state_.playing = false;
  file_.catch_up();
}

bool SettingUp::take_keys() {
  if (practice_) return !ImGui::GetIO().KeyCtrl && take_practice_keys();
  if (!ImGui::GetIO().KeyCtrl) return edit_by_keys(draft_);
  if (!key_pressed('V', false)) return false;
  const char* const text = clipboard::get();
  const Status done = read(text == nullptr ? "" : text);
  if (done) return true;
  show_dialog(state_, Dialog::kPasteLogs);
  state_.dialog.path = text == nullptr ? "" : std::string(text).substr(0, drawn::kMostTextBytes);
  state_.dialog.error = done.error().message;
  return true;
}

bool SettingUp::take_practice_keys() {
  for (int option = 0; option < 4; ++option) {
    if (!key_pressed('A' + option, false) && !key_pressed(key::k1 + option, false)) continue;
    answer(static_cast<std::size_t>(option));
    return true;
  }
  if (!practice_ || !practice_->decided()) return false;
  if (key_pressed(key::kSpace, false)) {
    show_deciding_run();
  } else if (key_pressed(key::kEnter, false)) {
    next_problem();
  } else {
    return false;
  }
  return true;
}

bool SettingUp::close_chooser() {
  return state_.shown.sets_up() && std::exchange(draft_.choosing, false);
}

bool SettingUp::close() {
  if (proof_title() != nullptr) {
    enter();
    return true;
  }
  if (!state_.shown.sets_up() || state_.shown.has(Show::kDemo)) return false;
  if (practice_) state_.shown.open(before_practice_);
  practice_.reset();
  draft_.cursor.reset();
  draft_.selected.reset();
  state_.notice.clear();
  return true;
}

void SettingUp::start_from(const std::string& origin) {
  const std::size_t nodes = draft_.drawing().size();
  Result<drawn::Drawing> drawing =
      origin == "moment"   ? drawn::drawing_of_moment(playback_.run().view())
      : origin == "empty"  ? drawn::empty_drawing(nodes)
      : origin == "random" ? drawn::random_drawing(++random_seed_, nodes)
                           : drawn::figure(origin);
  state_.notice = drawing ? "" : drawing.error().message;
  if (drawing) draft_.replace(*std::move(drawing), origin);
}

Status SettingUp::read(const std::string& text) {
  const std::string name = "text";
  RAFT_TRY_ASSIGN(const std::string plain, files::plain_text(text));
  std::vector<words::Phrase> remarks;
  Result<drawn::Drawing> drawing = drawn::read_drawing(plain, name, &remarks);
  if (!drawing) {
    // "text:2:5: what"
    const std::string& message = drawing.error().message;
    const std::size_t line = name.size() + 1, column = message.find(':', line) + 1,
                      what = message.find(": ", column);
    if (!message.starts_with(name + ":") || what == std::string::npos) return drawing.error();
    return Error{Code::kInvalidArgument,
                 tr("Line {1}, column {2}: {3}", message.substr(line, column - line - 1),
                    message.substr(column, what - column), message.substr(what + 2))};
  }
  draft_.replace(*std::move(drawing), "text");
  draft_.remarks = std::move(remarks);
  state_.notice.clear();
  return ok();
}

void SettingUp::play_from_here(const std::string& core) {
  files_.leave([this, core, scenario = draft_.scenario()]() -> Status {
    RAFT_TRY(files_.play_scenario(scenario, tr("Drawn logs"), core));
    booted_run_ = playback_.runs();
    state_.playing = true;
    return ok();
  });
}

void SettingUp::show_proof(const std::string& title, const std::string& scenario) {
  Result<presenting::Proof> proof = presenting::play_proof(scenario);
  if (!proof) {
    state_.notice = tr("This run cannot be shown: {1}", proof.error().message);
    return;
  }
  files_.visit(std::move(proof->session));
  state_.shown.open(Show::kProof);
  playback_.script() = {scenario, title};
  playback_.move(std::move(proof->pace));
  proof_title_ = title;
  proof_scenario_ = scenario;
  proof_commands_ = session_.branch(0).commands.size();
  draft_.choosing = false;
  state_.stage_view = StageView::kRing;
  state_.logs_open = true;
  state_.page = Page::kLogs;  // on a phone they are a tab
  state_.pane_open = state_.faults_open = false;
  state_.notice.clear();
}

const std::string* SettingUp::proof_title() const {
  return state_.shown.has(Show::kProof) ? &proof_title_ : nullptr;
}

void SettingUp::keep_proof() {
  const auto kept = std::make_shared<std::pair<session::Recording, sim::Position>>(
      session_.recording(), session_.position());
  open_mode();
  files_.leave([this, kept]() -> Status {
    RAFT_TRY_ASSIGN(session::Session run,
                    session::Session::replay(kept->first, session::AtPosition{kept->second}));
    files_.begin(std::move(run));
    state_.file.clear();
    booted_run_ = playback_.runs();
    return ok();
  });
}

Result<std::unique_ptr<story::Document>> SettingUp::draft_of_proof() const {
  if (session_.branches() > 1 || session_.branch(0).commands.size() != proof_commands_)
    return std::unique_ptr<story::Document>();
  // In Practice, the proof's title is a verdict.
  const std::string title = practice_ ? tr("The run that decides the problem") : proof_title_;
  RAFT_TRY_ASSIGN(std::string text, story::draft_proof(proof_scenario_, title, class_names()));
  return std::make_unique<story::Document>(std::move(text), "lesson.md");
}

void SettingUp::begin_problem() {
  ++problems_;
  deciding_run_.clear();
  open_mode();
}

void SettingUp::practise(std::uint64_t level, std::uint64_t seed) {
  if (!practice_) before_practice_ = proof_title() != nullptr ? Show::kSetUp : state_.shown.mode();
  practice_.emplace(seed, level);
  begin_problem();
}

void SettingUp::pose(exercises::Problem problem) {
  before_practice_ = Show::kSetUp;
  practice_.emplace(std::move(problem));
  begin_problem();
}

void SettingUp::answer(std::optional<std::size_t> option) {
  if (!practice_ || !practice_->answer(option)) return;
  deciding_run_ = practice_->deciding_run();
  // Before a class, the answers are not the user's own.
  const bool alone =
      !state_.presenter.room && !state_.shown.has(Show::kNotes) && !state_.shown.has(Show::kDemo);
  if (option && alone && practice_->level() != 0)
    memory_.remember_practice(exercises::kind_name(practice_->problem().kind), practice_->level(),
                              practice_->is_right());
}

void SettingUp::show_deciding_run() {
  if (!practice_ || !has_deciding_run()) return;
  const exercises::Problem& problem = practice_->problem();
  show_proof(
      words::phrase("{1} {2}", practice_->verdict(), problem.options[problem.right].text).text(),
      deciding_run_);
}

void SettingUp::next_problem() {
  if (practice_ && practice_->level() == 0) practice_.reset();
  if (practice_) practice_->next();
  begin_problem();
}

bool SettingUp::go_on() {
  if (!practice_) return false;
  if (!practice_->decided()) {
    answer(std::nullopt);
  } else if (proof_title() == nullptr && has_deciding_run()) {
    show_deciding_run();
  } else {
    next_problem();
  }
  return true;
}

std::optional<presenting::DrawnBoard> SettingUp::for_class() const {
  if (practice_ && (state_.shown.sets_up() || proof_title() != nullptr))
    return presenting::DrawnBoard(*practice_, problems_, class_names());
  if (!state_.shown.sets_up()) return std::nullopt;
  log_drawings::DrawnLogs logs =
      log_drawings::logs_of(draft_.drawing(), draft_.hidden ? nullptr : &draft_.answers());
  logs.selected = draft_.selected;
  return presenting::DrawnBoard(logs, class_names());
}

std::vector<std::string> SettingUp::class_names() const {
  const bool of_draft = !practice_ || practice_->problem().drawing == draft_.drawing();
  return presenting::paper_names(of_draft ? draft_.origin() : "");
}

}  // namespace ui
