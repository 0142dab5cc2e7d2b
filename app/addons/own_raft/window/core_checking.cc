#include "app/addons/own_raft/window/core_checking.h"

#include <algorithm>
#include <chrono>
#include <string_view>
#include <utility>

#include "app/addons/own_raft/window/core_loop.h"
#include "app/addons/own_raft/window/recorded_check.h"
#include "app/front_ends/window/features/step/step_state.h"
#include "app/front_ends/window/state/files.h"
#include "app/front_ends/window/state/playback.h"
#include "app/front_ends/window/state/ui_state.h"
#include "app/support/characters/lines.h"

namespace ui {

using words::tr;

namespace {

using RowVerdict = core_check::Verdict;

// A comment after a statement is the message for its failure. Beside a line that holds, it would
// read as an accusation.
std::string text_for_editor(const core_check::Row& row) {
  std::string text = "# " + row.title.capitalised().text() + "\n";
  for (std::string_view line : characters::lines_of(row.scenario)) {
    if (line.empty() || line.starts_with("# Builds on: ")) continue;
    // The first line has the title. The comments of a small case are in the row, too.
    if (line.starts_with('#') && (row.is_group() || line.data() == row.scenario.data())) continue;
    if (line.starts_with("# ")) {
      text += "# " + tr(line.substr(2));
    } else {
      line = line.substr(0, line.find(" # "));
      text += line.substr(0, line.find_last_not_of(' ') + 1);
    }
    text += '\n';
  }
  return text;
}

}  // namespace

CoreChecking::CoreChecking(session::Session& session, UiState& state, Playback& playback,
                           Files& files, CoreLoop& loop, Wait wait)
    : session_(session),
      state_(state),
      playback_(playback),
      files_(files),
      loop_(loop),
      wait_(std::move(wait)) {}

// --- The verdicts

const std::vector<core_check::Row>& CoreChecking::rows() const {
  return rows_[static_cast<std::size_t>(words::language())];
}

std::size_t CoreChecking::count(RowVerdict verdict) const {
  return static_cast<std::size_t>(std::count_if(
      rows().begin(), rows().end(), [verdict](const auto& row) { return row.verdict == verdict; }));
}

std::optional<std::size_t> CoreChecking::place_of(const std::string& name) const {
  for (std::size_t i = 0; i < rows().size(); ++i) {
    if (rows()[i].name == name) return i;
  }
  return std::nullopt;
}

CoreChecking::Stage CoreChecking::stage() const {
  if (command_.empty()) return Stage::kNoCore;
  if (outdated_) return Stage::kAwaitsBuild;
  if (job_ || due_) return Stage::kRuns;
  return count(RowVerdict::kNotTried) == 0 ? Stage::kDone : Stage::kRests;
}

void CoreChecking::list(core_check::Course course) {
  course_ = course;
  rows_.fill(core_check::Suite(command_, course).rows());
  kept_.assign(rows().size(), {});
  problem_.clear();
}

void CoreChecking::forget_verdicts() {
  end_job();
  std::vector<Kept> kept;
  for (std::size_t i = 0; i < kept_.size(); ++i) {
    const RowVerdict last = rows()[i].verdict;
    kept.push_back(
        {"", last == RowVerdict::kNotTried ? failed_before(i) : last == RowVerdict::kFails});
  }
  list(course_);
  kept_ = std::move(kept);
  if (wanted_.empty() && opened() != nullptr) {
    wanted_ = opened_;
    reopens_ = true;
  }
  if (const auto recorded = recorded_check(session_, state_, course_);
      recorded && wanted_.empty()) {
    if (recorded->course != course_) choose(recorded->course);
    wanted_ = recorded->name;
    reopens_ = true;
    // `core check` records only failures.
    if (const auto place = place_of(wanted_)) kept_[*place].failed_before = true;
  }
  due_ = due_ || by_itself_ || !wanted_.empty();
}

void CoreChecking::follow_core() {
  if (std::exchange(openings_, playback_.openings()) != playback_.openings()) wanted_.clear();
  const bool built = std::exchange(builds_, loop_.builds()) != loop_.builds();
  const bool was_outdated = std::exchange(outdated_, loop_.is_outdated());
  // Nobody watches the source of a core that is not in use, so its verdicts cannot be kept.
  if (command_ != loop_.command()) {
    stop();
    command_ = loop_.command();
    knows_course_ = false;
    list(core_check::Course::kTinyKv);
    due_ = by_itself_;
  } else if (built || (outdated_ && !was_outdated)) {
    forget_verdicts();
  }
}

void CoreChecking::take(CheckNews news) {
  if (news.kind == CheckNews::Kind::kCourse) {
    // TinyKV is only the default, which a program that fails at its start gets, too.
    if (news.course == core_check::Course::kMit) knows_course_ = true;
    if (news.course != course_) list(news.course);
    return;
  }
  if (news.place >= kept_.size()) return;
  if (news.kind == CheckNews::Kind::kProgress) {
    current_ = Current{news.place, news.cases};
    return;
  }
  // The failure that the user is reading stays, even if an earlier row turns out to share its
  // cause.
  if (opened() == &rows()[news.place] && opened()->verdict == RowVerdict::kFails &&
      !news.row[0].stopped_by.empty())
    return;
  // The verdict must stay that of the shown run, even if the core does not repeat itself.
  std::string& recording = kept_[news.place].recording;
  const bool has_no_run = news.row[0].scenario.empty();
  const bool has_other_run = has_no_run || (!news.recording.empty() && news.recording != recording);
  if (has_other_run) recording = std::move(news.recording);
  if (has_other_run && opened() == &rows()[news.place] && wanted_.empty()) {
    wanted_ = opened_;
    reopens_ = true;
  }
  for (std::size_t i = 0; i < rows_.size(); ++i) {
    core_check::Row& row = rows_[i][news.place];
    core_check::Row listed = std::exchange(row, std::move(news.row[i]));
    row.name = std::move(listed.name);
    row.part = std::move(listed.part);
    row.title = std::move(listed.title);
    row.group = listed.group;
  }
}

// --- The work

void CoreChecking::follow() {
  follow_core();
  if (command_.empty() || outdated_) return;
  if (due_ && (state_.shown.has(Show::kStep) || !wanted_.empty())) begin_job();
  look();
  open_wanted();
}

// A row that has failed in an earlier job is checked again, since it may explain later failures.
CheckOrder CoreChecking::order() const {
  CheckOrder order{.command = command_, .first = {wanted_}};
  if (const auto recorded = recorded_check(session_, state_, course_))
    order.first.push_back(recorded->name);
  if (knows_course_) order.course = course_;
  for (std::size_t i = 0; i < kept_.size(); ++i) {
    const core_check::Row& row = rows()[i];
    if (row.verdict == RowVerdict::kHolds) order.skipped.push_back(row.name);
    if (row.verdict == RowVerdict::kFails || failed_before(i)) order.first.push_back(row.name);
  }
  return order;
}

void CoreChecking::begin_job() {
  end_job();
  due_ = false;
  problem_.clear();
  if (state_.in_browser) return check_behind_waiting_screen();
  Result<session::Child> started = start_check_job(order());
  if (started) {
    job_ = *std::move(started);
  } else {
    problem_ = started.error().message;
  }
}

// A page has no second process, and it cannot draw a frame while it waits for the core.
void CoreChecking::check_behind_waiting_screen() {
  constexpr std::chrono::milliseconds kDrawEvery{100};
  std::chrono::steady_clock::time_point drawn;
  bool goes_on = true;
  const auto wants_more = [&, only = wanted_] {
    const std::optional<std::size_t> wanted = place_of(only);
    if (wanted && rows()[*wanted].verdict != RowVerdict::kNotTried) goes_on = false;
    if (!goes_on || std::chrono::steady_clock::now() - drawn < kDrawEvery) return goes_on;
    const std::size_t all = rows().size(), done = all - count(RowVerdict::kNotTried);
    goes_on = wait_({tr("Checking your core: {1} of {2} done, {3} failed", done, all,
                        count(RowVerdict::kFails)),
                     tr("Esc stops, and keeps the verdicts so far"), command_, done * 1000 / all});
    drawn = std::chrono::steady_clock::now();
    return goes_on;
  };
  const Status done = do_check_job(
      order(),
      {[this](const std::string& message) { take(read_check_news(message)); }, wants_more});
  if (!done && goes_on) problem_ = done.error().message;
  end_job();
}

bool CoreChecking::look() {
  if (!job_) return false;
  bool runs = true;
  std::vector<std::string> messages = job_->poll(runs);
  for (std::string& message : messages) take(read_check_news(std::move(message)));
  if (runs) return !messages.empty();
  const Status done = job_->outcome().value_or(Error{Code::kIo, tr("their process has ended")});
  if (!done) problem_ = done.error().message;
  end_job();
  return true;
}

void CoreChecking::end_job() {
  job_.reset();
  current_.reset();
}

void CoreChecking::start() {
  follow_core();
  // The waiting screen of a page must appear only when the user asks for it.
  by_itself_ = !state_.in_browser;
  // A page does not see a save, so there the source may have changed at any time.
  if (stage() == Stage::kDone || state_.in_browser) forget_verdicts();
  if (state_.in_browser) wanted_.clear();
  due_ = true;
  if (outdated_ && !loop_.busy()) loop_.again();
}

void CoreChecking::stop() {
  end_job();
  due_ = false;
  wanted_.clear();
}

void CoreChecking::choose(core_check::Course course) {
  knows_course_ = true;
  if (course == course_) return;
  close();
  stop();
  list(course);
  due_ = by_itself_;
}

// --- The open check

void CoreChecking::open(const std::string& name) {
  follow_core();
  const std::optional<std::size_t> place = place_of(name);
  if (!reopens_) wanted_.clear();
  if (!place || !may_show(state_, Show::kCheck)) return;
  if (outdated_ && !loop_.busy()) {
    state_.notice = tr("A check can open only when your core builds and starts.");
    return;
  }
  wanted_ = name;
  reopens_ = false;
  if (rows()[*place].verdict == RowVerdict::kNotTried && !(current_ && current_->place == *place))
    due_ = true;
}

void CoreChecking::open_wanted() {
  const std::optional<std::size_t> place = place_of(wanted_);
  if (!place || rows()[*place].verdict == RowVerdict::kNotTried) {
    if (!job_) wanted_.clear();
    return;
  }
  if (state_.dialog.open != Dialog::kNone) return;
  const std::string name = std::exchange(wanted_, "");
  // The user may have turned to something else since the click.
  if (!(reopens_ || state_.shown.has(Show::kStep)) || !may_show(state_, Show::kCheck)) return;
  if (has_run(*place)) return show_error(state_, show(*place));
  detailed = detailed == name && !reopens_ ? "" : name;
  if (!reopens_) return;
  close();
  if (rows()[*place].verdict == RowVerdict::kHolds)
    state_.notice = tr("This holds now: {1}", rows()[*place].title.text());
  if (recorded_check(session_, state_))
    state_.notice = tr("{1} {2}", tr("This recording shows your old core."), state_.notice);
}

Status CoreChecking::show(std::size_t place) {
  const core_check::Row& row = rows()[place];
  RAFT_TRY_ASSIGN(session::LoadedRecording loaded,
                  session::decode_recording(kept_[place].recording, row.name));
  loaded.recording.main.marks.clear();  // they repeat the verdict in English
  RAFT_TRY_ASSIGN(session::Session run,
                  session::Session::replay(loaded.recording, session::AtEnd{}));
  // After a repair, the user sees what the core now does in the same event.
  const bool holds = row.verdict == RowVerdict::kHolds;
  const std::uint64_t event = holds ? session_.position().events : row.event;
  if ((!holds || reopens_) && event < run.tip().events) RAFT_TRY(run.seek(session::AtEvent{event}));
  RAFT_TRY(session::program_of(run)->allow(command_));
  files_.visit(std::move(run));
  state_.shown.open(Show::kCheck);
  openings_ = playback_.openings();
  state_.opened = opened_ = row.name;
  playback_.script() = {text_for_editor(row), row.name};
  state_.notice.clear();
  if (state_.own<StepState>().folder.empty())
    state_.own<StepState>().folder = state_.own<CoreState>().watched;
  if (!holds && row.node != raft::kNoNode) state_.selected = scene::Target::of_node(row.node);
  if (!reopens_ || state_.own<StepState>().tab == StepTab::kResult)
    state_.own<StepState>().show(row.verdict == RowVerdict::kFails ? StepTab::kEvent
                                                                   : StepTab::kResult);
  return ok();
}

const core_check::Row* CoreChecking::opened() const {
  if (!state_.shown.has(Show::kCheck)) return nullptr;
  const std::optional<std::size_t> place = place_of(opened_);
  return place ? &rows()[*place] : nullptr;
}

const core_check::Row* CoreChecking::failure_here() const {
  const core_check::Row* const row = opened();
  const bool fails = row != nullptr && row->verdict == RowVerdict::kFails;
  return fails && row->event == session_.position().events ? row : nullptr;
}

bool CoreChecking::close() {
  if (!state_.shown.has(Show::kCheck)) return false;
  files_.come_back();
  state_.notice.clear();
  return true;
}

void CoreChecking::edit_copy() {
  files_.leave([this, text = playback_.script().text, name = opened_ + ".scenario",
                command = command_, event = session_.position().events]() -> Status {
    RAFT_TRY(files_.play_scenario(text, name, command));
    if (event < session_.tip().events) playback_.go_to(session::AtEvent{event});
    return ok();
  });
}

}  // namespace ui
