#include "app/front_ends/window/features/watch/violations.h"

#include <algorithm>
#include <map>
#include <optional>

#include "app/front_ends/window/features/watch/watch_state.h"
#include "app/front_ends/window/state/ui_state.h"
#include "app/simulation/checks/operations.h"
#include "app/simulation/checks/smallest.h"
#include "app/simulation/session/disk_images.h"
#include "app/simulation/session/history_known.h"
#include "app/simulation/session/session.h"

namespace ui {

namespace {

// Returns the violation that the continuous check has already found at this position, if any.
std::optional<check::LinearizabilityReport> found_already(const session::Session& session,
                                                          const sim::Requests& requests,
                                                          const check::History& history) {
  const session::HistoryKnown& known = session.history_known();
  if (known.unexplained.empty() || known.event != session.position().events) return std::nullopt;
  const check::Unexplained& first = known.unexplained.front();
  const std::uint64_t call = requests[first.request - 1].call_event;
  const auto culprit = std::find_if(
      history.operations.begin(), history.operations.end(),
      [&](const check::Operation& one) { return one.call == call && one.key == first.key; });
  if (culprit == history.operations.end()) return std::nullopt;
  check::LinearizabilityReport report;
  report.verdict = check::Verdict::kNotLinearizable;
  report.key = first.key;
  report.operation = static_cast<std::uint64_t>(culprit - history.operations.begin());
  report.text = check::unexplained_text(*culprit);
  return report;
}

}  // namespace

void check_history(session::Session& session, UiState& state) {
  const sim::Requests& requests = session.view().requests;
  const check::History history = session::history_of(session);
  const auto found = found_already(session, requests, history);
  const check::LinearizabilityReport report = found ? *found : session.check_linearizability();
  state.history_check =
      explain::HistoryCheck{report.verdict, report.text, session.position().events};
  if (report.verdict != check::Verdict::kNotLinearizable) return;
  state.own<WatchState>().check_chosen = check::Property::kLinearizability;
  std::map<std::uint64_t, std::uint64_t> by_call;
  for (const sim::RequestView& request : requests) by_call[request.call_event] = request.id;
  explain::HistoryCheck& told = *state.history_check;
  const check::Operation& culprit = history.operations[static_cast<std::size_t>(report.operation)];
  told.culprit = by_call[culprit.call];
  state.own<WatchState>().history.key = culprit.key;
  for (const std::size_t place : check::smallest_unordered(history, report))
    told.smallest.push_back(by_call[history.operations[place].call]);
}

void notice_violations(const explain::ChecksView& checks, bool elsewhere, UiState& state) {
  constexpr double kAlarmSeconds = 1.6;  // two pulses of the border
  const explain::CheckRow* first = checks.first_unexpected();
  if (checks.unexpected > state.own<WatchState>().unexpected_seen && first != nullptr) {
    if (state.own<WatchState>().unexpected_seen == 0)
      state.own<WatchState>().check_chosen = first->property;
    // If the user's core has halted, its own page has the error and the way to try again.
    const bool explained =
        state.page == Page::kProgram && first->property == check::Property::kLiveness;
    if (!elsewhere && !explained && !state.tabbed) state.page = Page::kChecks;
    state.own<WatchState>().alarm = state.reduced_motion ? 0 : kAlarmSeconds;
  }
  state.own<WatchState>().unexpected_seen = checks.unexpected;
}

}  // namespace ui
