#include "app/front_ends/window/features/watch/searching.h"

#include <algorithm>
#include <charconv>
#include <thread>

#include "app/checking/explore/job.h"
#include "app/front_ends/window/features/watch/watch_state.h"
#include "app/front_ends/window/state/files.h"
#include "app/front_ends/window/state/ui_state.h"
#include "app/simulation/scenario/impossible.h"
#include "app/simulation/session/session.h"

namespace ui {

using words::tr;

namespace {

// Parses a number from `least` to `most` into `out`. Errors: kInvalidArgument, with the field's
// name in the message.
Status read_bound(const std::string& text, const char* field, std::uint64_t least,
                  std::uint64_t most, std::uint64_t& out) {
  const char* end = text.data() + text.size();
  const auto [read, error] = std::from_chars(text.data(), end, out);
  if (error == std::errc() && read == end && out >= least && out <= most) return ok();
  return Error{Code::kInvalidArgument, tr("{1}: enter a number from {2} to {3}", tr(field),
                                          std::to_string(least), std::to_string(most))};
}

}  // namespace

Searching::Searching(session::Session& session, UiState& state, Files& files)
    : session_(session), state_(state), files_(files) {}
Searching::~Searching() = default;

Status Searching::begin() {
  SearchState& state = state_.own<WatchState>().search;
  state.told.clear();
  explore::Question question;
  explore::Bounds& bounds = question.bounds;
  RAFT_TRY(read_bound(state.terms, "Terms", 1, explore::kMostTerms, bounds.terms));
  RAFT_TRY(read_bound(state.entries, "Entries", 1, explore::kMostEntries, bounds.entries));
  RAFT_TRY(read_bound(state.crashes, "Crashes", 0, explore::kMostOfAKind, bounds.crashes));
  if (!state.goal.empty()) {
    RAFT_TRY_ASSIGN(question.until, scenario::parse_goal(state.goal));
    RAFT_TRY(explore::check_goal(*question.until));
  }
  if (state.from_here) {
    question.from = &session_;
  } else {
    bounds.mistakes = session_.view().nodes.front().mistakes;
  }
  explore::Limits limits;
  limits.bytes = 2ull << 30;
  // Leave one CPU core for the window.
  limits.threads = std::max(2u, std::thread::hardware_concurrency()) - 1;
  RAFT_TRY_ASSIGN(explore::Job job, explore::Job::start(question, limits));
  job_ = std::make_unique<explore::Job>(std::move(job));
  state.running = true;
  state.states = state.depth = 0;
  return ok();
}

void Searching::follow() {
  if (!job_) return;
  SearchState& state = state_.own<WatchState>().search;
  const bool runs = job_->poll();
  state.states = job_->survey().states;
  state.depth = job_->survey().depth;
  // Closing the dialog cancels the search.
  if (state_.dialog.open != Dialog::kSearch) {
    job_.reset();
    state.running = false;
    return;
  }
  if (runs) return;
  state.running = false;
  const std::unique_ptr<explore::Job> done = std::move(job_);
  if (!done->result()) {
    state_.dialog.error = done->result().error().message;
  } else if (done->scenario().empty()) {
    const std::string states = std::to_string(state.states);
    state.told = done->end() == explore::End::kMemory
                     ? tr("Nothing found in {1} states; the memory limit was reached.", states)
                     : tr("Nothing found in {1} states: that is all that can happen.", states);
  } else {
    // The found schedule opens at its end, and the timeline shows the steps that led there.
    files_.leave(
        [this, text = done->scenario()] { return files_.play_scenario(text, tr("the schedule")); });
  }
}

}  // namespace ui
