#include "app/front_ends/window/state/keeping.h"

#include <cstdint>

#include "app/front_ends/window/state/file_dialog.h"
#include "app/front_ends/window/state/recent.h"
#include "app/front_ends/window/state/ui_state.h"

namespace ui {
namespace {

using KeeperStage = session::FolderKeeper::Stage;

words::Phrase trouble_of_keeper(const session::FolderKeeper::Report& report) {
  if (!report.problem.empty())
    return words::phrase("{1} The folder is not up to date.", report.problem);
  if (report.unsound.empty()) return {};
  if (!report.has_set) return words::phrase("{1} Nothing is written meanwhile.", report.unsound);
  return words::phrase("{1} The folder keeps the last sound databases.", report.unsound);
}

}  // namespace

void Keeping::ask() {
  KeptFolder& kept = state_.kept;
  kept.typed = kept.source.empty() ? in_last_folder(state_, "my-cluster") : kept.source;
  kept.occupied.clear();
  show_dialog(state_, Dialog::kKeepFolder);
}

void Keeping::keep(const std::string& folder, bool replace) {
  if (keeper_ != nullptr) return;
  wanted_ = usual_path(folder);
  replaces_ = replace;
  busy_ = true;
}

void Keeping::pulse(const session::Session& run, bool time_passes) {
  constexpr std::chrono::milliseconds kEvery{500};
  constexpr std::uint64_t kEventsPerFrame = 1000;
  hear_ended();
  if (!wanted_.empty() && ending_.empty()) {
    // The next start would give an own core's databases to the built-in core.
    if (run.cluster().config().program != nullptr) state_.kept.starts = false;
    const Own& allowed = replaces_ ? asked_about_ : own_;
    keeper_ = std::make_unique<session::FolderKeeper>(
        wanted_, allowed.folder == wanted_ ? allowed.contents : session::FolderContents{},
        before_step_);
    wanted_.clear();
  }
  busy_ = !ending_.empty();
  if (keeper_ == nullptr) return;
  const auto now = std::chrono::steady_clock::now();
  if (!keeper_->has_followed(run) && (!time_passes || now - followed_ >= kEvery)) {
    keeper_->follow(run, kEventsPerFrame);
    if (keeper_->has_followed(run)) followed_ = now;
  }
  busy_ = busy_ || !keeper_->has_followed(run);
  hear_keeper();
}

bool Keeping::has_news() const {
  if (keeper_ == nullptr) return false;
  const session::FolderKeeper::Report report = keeper_->report();
  return report.writing || report.restored != restored_;
}

void Keeping::hear_keeper() {
  const session::FolderKeeper::Report report = keeper_->report();
  KeptFolder& kept = state_.kept;
  busy_ = busy_ || report.writing || report.stage == KeeperStage::kOpening;
  if (report.stage == KeeperStage::kOpening) return;
  if (report.stage == KeeperStage::kKeeping) {
    if (kept.folder.empty()) begin_showing();
    if (std::exchange(restored_, report.restored) < report.restored)
      state_.notice = words::tr("A database was removed from the folder, and is now written again");
    const words::Phrase trouble = trouble_of_keeper(report);
    // Commands clear the notice, so repeat the warning while the folder is out of date.
    const bool repeats = !trouble.empty() && state_.notice.empty();
    if (std::exchange(kept.trouble, trouble) == trouble && !repeats) return;
    state_.notice =
        trouble.empty() ? words::tr("The folder follows the run again") : trouble.text();
    return;
  }
  const bool asks = state_.dialog.open == Dialog::kKeepFolder;
  if (report.stage == KeeperStage::kRefused) {
    (asks ? state_.dialog.error : state_.notice) = report.problem.text();
    state_.dialog.fresh = state_.dialog.fresh || asks;  // the field takes the keyboard again
    kept.occupied.clear();
  } else if (asks) {
    asked_about_ = {keeper_->folder(), report.contents};
    kept.occupied = keeper_->folder();
    state_.dialog.fresh = true;
  } else {
    state_.notice = words::tr("{1} has other databases, so nothing was written", keeper_->folder());
  }
  keeper_.reset();
}

void Keeping::begin_showing() {
  KeptFolder& kept = state_.kept;
  kept.folder = kept.source = keeper_->folder();
  kept.occupied.clear();
  if (kept.starts) {
    kept.start = kept.folder;
  } else if (kept.start == kept.folder) {
    kept.start.clear();
  }
  note_recent(state_.recent, kept.folder);
  const bool asked = state_.dialog.open == Dialog::kKeepFolder;
  if (asked) state_.dialog.open = Dialog::kNone;
  if (asked || state_.notice.empty())
    state_.notice = words::tr("The databases are kept in {1}", kept.folder);
}

// Returns the trouble with which a keeper has ended, if any.
std::string Keeping::hear_ended() {
  std::string trouble;
  std::erase_if(ending_, [&](const auto& keeper) {
    const session::FolderKeeper::Report report = keeper->report();
    if (report.stage == KeeperStage::kOpening || report.stage == KeeperStage::kKeeping)
      return false;
    if (report.stage != KeeperStage::kEnded) return true;
    if (keeper->folder() == state_.kept.source) own_ = {keeper->folder(), report.contents};
    if (const words::Phrase why = trouble_of_keeper(report); !why.empty())
      state_.notice = trouble = keeper->folder() + ": " + why.text();
    if (state_.notice.empty())
      state_.notice = words::tr("{1} is no longer updated. Its databases stay",
                                split_path(keeper->folder()).rest);
    return true;
  });
  return trouble;
}

void Keeping::stop(const session::Session& run) {
  wanted_.clear();
  if (keeper_ == nullptr) return;
  keeper_->follow(run);
  keeper_->end();
  ending_.push_back(std::move(keeper_));
  busy_ = true;
  state_.kept.folder.clear();
  state_.kept.trouble = {};
  state_.notice.clear();
}

void Keeping::leave(const session::Session& run) {
  stop(run);
  adopt({});
}

std::string Keeping::finish(const session::Session& run) {
  stop(run);
  for (const auto& keeper : ending_) keeper->wait();
  return hear_ended();
}

Keeping::Own Keeping::before_boot(const session::Session& run, const std::string& folder) {
  const std::string whole = usual_path(folder);
  if (keeper_ == nullptr || keeper_->folder() == whole) finish(run);
  return {whole, session::contents_of_folder(whole)};
}

void Keeping::adopt(Own own) {
  own_ = std::move(own);
  state_.kept.source = own_.folder;
}

}  // namespace ui
