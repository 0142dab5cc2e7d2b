#include "app/explaining/explain/checks.h"

#include <algorithm>

#include "app/simulation/checks/checker_set.h"
#include "app/simulation/checks/trace.h"
#include "app/simulation/session/history_known.h"
#include "app/simulation/session/session.h"
#include "app/simulation/teller/labels.h"

namespace explain {

using words::phrase;

namespace {

using check::Property;
ChecksView empty_view(const std::vector<check::Violation>& violations) {
  ChecksView view;
  view.violations = &violations;
  for (std::uint64_t i = 0; i < check::kProperties; ++i) {
    CheckRow row;
    row.property = static_cast<Property>(i);
    row.expected = true;
    for (std::size_t place = 0; place < violations.size(); ++place) {
      if (violations[place].property != row.property) continue;
      if (row.times++ == 0) row.first = place;
      row.expected = row.expected && violations[place].expected;
    }
    if (row.times > 0) row.state = CheckState::kViolated;
    view.rows.push_back(row);
  }
  return view;
}

void count(ChecksView& view) {
  for (const CheckRow& row : view.rows) {
    view.held += row.state == CheckState::kHeld;
    view.broken += row.state == CheckState::kViolated;
    view.unexpected += row.state == CheckState::kViolated && !row.expected;
    view.checking = view.checking || row.state == CheckState::kChecking;
  }
}

}  // namespace

const CheckRow* ChecksView::row(Property property) const {
  for (const CheckRow& row : rows) {
    if (row.property == property) return &row;
  }
  return nullptr;
}

const CheckRow* ChecksView::first_unexpected() const {
  const CheckRow* best = nullptr;
  for (const CheckRow& row : rows) {
    if (row.state != CheckState::kViolated || row.expected) continue;
    if (best == nullptr || row.first < best->first) best = &row;
  }
  return best;
}

namespace {

// Fills the row for linearizability from the background check. `asked` is the result of a full
// check that the user requested.
void judge_history(const session::Session& session, const std::optional<HistoryCheck>& asked,
                   CheckRow& row) {
  const std::uint64_t now = session.position().events;
  const session::HistoryKnown& known = session.history_known();
  const bool here = known.branch == session.active_branch();
  const std::uint64_t upto = here ? std::min(known.upto, now) : 0;
  const bool searched = asked && asked->event == now;
  if (searched && asked->verdict == check::Verdict::kLinearizable) return;
  if (upto < now) {
    row.state = CheckState::kChecking;
    row.why = phrase("held up to event {1}", words::grouped(upto));
  } else if (!known.undecided.empty()) {
    row.state = CheckState::kUnknown;
    row.why = searched ? asked->text
                       : phrase("too many orders are possible at the key {1}",
                                known.undecided.front().key);
  }
}

}  // namespace

ChecksView checks_of(const session::Session& session, const std::optional<HistoryCheck>& history) {
  ChecksView view = empty_view(session.violations());
  for (CheckRow& row : view.rows) {
    if (row.state == CheckState::kViolated) continue;
    if (row.property == Property::kLinearizability) judge_history(session, history, row);
  }
  count(view);
  return view;
}

ChecksView checks_of(const check::TraceReport& report) {
  ChecksView view = empty_view(report.violations);
  for (CheckRow& row : view.rows) {
    if (row.state == CheckState::kViolated) continue;
    const auto& checked = report.checked;
    if (std::find(checked.begin(), checked.end(), row.property) != checked.end()) continue;
    row.state = CheckState::kNotChecked;
    row.why = phrase("a trace does not hold what it needs");
    for (const check::NotChecked& missing : report.not_checked) {
      if (missing.property == row.property) row.why = missing.why;
    }
  }
  count(view);
  return view;
}

words::Phrase held_words(const ChecksView& checks, bool brief) {
  if (checks.covered) return phrase("checks are hidden");
  if (checks.checking)
    return brief ? phrase("checking …") : phrase("checking what clients heard …");
  if (checks.held == 0) return phrase("nothing checked");
  return phrase("{1} checks hold", checks.held);
}

}  // namespace explain
