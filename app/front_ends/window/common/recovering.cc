#include "app/front_ends/window/common/recovering.h"

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <set>
#include <string>
#include <utility>

#include "app/front_ends/window/state/leaving.h"
#include "app/front_ends/window/state/work.h"

namespace ui {
namespace {

// A browser writes its copies anew at each start, so their age says nothing.
std::string age_of_spare(const std::string& path) {
  std::error_code failed;
  const std::filesystem::file_time_type written = std::filesystem::last_write_time(path, failed);
  if (failed || kInBrowser) return "";
  const auto age = std::filesystem::file_time_type::clock::now() - written;
  const auto minutes = std::chrono::duration_cast<std::chrono::minutes>(age).count();
  constexpr int kHour = 60, kDay = 24 * kHour;
  if (minutes >= 2 * kDay) return words::tr("{1} days ago", minutes / kDay);
  if (minutes >= 2 * kHour) return words::tr("{1} hours ago", minutes / kHour);
  return minutes >= 2 ? words::tr("{1} minutes ago", minutes) : words::tr("a moment ago");
}

}  // namespace

bool find_spares(Leaving& leaving, UiState& state) {
  state.dialog.spares.clear();
  for (const Work* work : leaving.guarded()) {
    for (Spare& spare : work->spares()) {
      spare.name = shown_name(spare.name);
      const std::string age = age_of_spare(spare.path);
      spare.detail += (spare.detail.empty() || age.empty() ? "" : " · ") + age;
      state.dialog.spares.push_back(std::move(spare));
    }
  }
  // Enter opens the first, and a typed text is worth more than its run.
  std::stable_partition(state.dialog.spares.begin(), state.dialog.spares.end(),
                        [](const Spare& spare) { return spare.kind == Writing::kScenario; });
  return !state.dialog.spares.empty();
}

void offer_spares(Leaving& leaving, UiState& state) {
  leaving.stay();
  find_spares(leaving, state);
  state.dialog.overwrite.clear();
  show_dialog(state, Dialog::kRecover);
}

void mention_spares(Leaving& leaving, UiState& state) {
  if (!find_spares(leaving, state)) return;
  std::string names;
  std::set<std::string> named;
  for (const Spare& spare : state.dialog.spares) {
    if (named.insert(spare.name).second)
      names = names.empty() ? spare.name : words::tr("{1}, {2}", names, spare.name);
  }
  state.notice = words::tr("File > Recover opens work that was not saved: {1}", names);
}

void recover_spare(const Spare& spare, Leaving& leaving, UiState& state) {
  Work& work = *leaving.work_of(spare.kind);
  if (spare.kind == Writing::kStory || spare.kind == Writing::kDrawing) {
    state.dialog.error =
        state.shown.why_not(spare.kind == Writing::kStory ? Show::kStory : Show::kSetUp);
    if (!state.dialog.error.empty()) return;
  }
  const bool asks = work.would_be_lost();
  work.leave([&work, path = spare.path] { return work.recover(path); });
  if (!asks && state.dialog.open == Dialog::kNone && find_spares(leaving, state))
    show_dialog(state, Dialog::kRecover);
}

void delete_spare(const Spare& spare, Leaving& leaving, UiState& state) {
  leaving.work_of(spare.kind)->delete_spare(spare.path);
  if (!find_spares(leaving, state)) state.dialog.open = Dialog::kNone;
}

}  // namespace ui
