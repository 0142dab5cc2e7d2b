#include "app/front_ends/window/common/actions.h"

#include <algorithm>
#include <map>
#include <unordered_map>
#include <vector>

#include "app/front_ends/window/common/action_names.h"
#include "app/front_ends/window/common/feature.h"
#include "app/front_ends/window/state/outside.h"
#include "app/front_ends/window/widgets/key_names.h"
#include "raft/assert.h"

namespace ui {

namespace {

std::vector<ActionInfo> rows_of_all_features() {
  std::vector<ActionInfo> rows;
  for (const FeatureInfo* feature : all_features()) {
    const std::span<const ActionInfo> own = feature->actions();
    rows.insert(rows.end(), own.begin(), own.end());
  }
  std::stable_sort(rows.begin(), rows.end(), [](const ActionInfo& one, const ActionInfo& other) {
    return one.place < other.place;
  });
  return rows;
}

std::map<int, std::string>& key_names() {
  static std::map<int, std::string> names;
  return names;
}

}  // namespace

std::span<const ActionInfo> action_table() {
  static const std::vector<ActionInfo> kRows = rows_of_all_features();
  return kRows;
}

const ActionInfo& info(Action action) {
  static const auto kByName = [] {
    std::unordered_map<std::string_view, const ActionInfo*> rows;
    for (const ActionInfo& row : action_table()) rows.emplace(row.action.name, &row);
    return rows;
  }();
  const auto found = kByName.find(action.name);
  RAFT_ASSERT(found != kByName.end());  // each action needs a row in its feature's actions.cc
  return *found->second;
}

std::string key_of(const ActionInfo& row) {
  // Browsers reserve Ctrl+N, so app/front_ends/web/input.cc uses F8 instead.
  if (kInBrowser && row.action == action::kNewRun) return "F8";
  const auto named = row.keys.empty() ? key_names().end() : key_names().find(row.code);
  if (named == key_names().end() || named->second.empty()) return shortcut_name(row.keys);
  return shortcut_name((row.control ? "Ctrl+" : "") + named->second);
}

void name_key(int code, std::string keys) { key_names()[code] = std::move(keys); }

std::optional<Action> action_of_key(int code, bool control, const KeyScopes& scopes) {
  const auto active = [&](KeyScope scope) {
    return scope == KeyScope::kAlways || (scope == KeyScope::kStepping && scopes.stepping) ||
           (scope == KeyScope::kMessage && scopes.message) ||
           (scope == KeyScope::kInbox && scopes.inbox) ||
           (scope == KeyScope::kCompare && scopes.compare) ||
           (scope == KeyScope::kLecture && scopes.lecture) ||
           (scope == KeyScope::kRemote && scopes.remote);
  };
  std::optional<Action> found;
  KeyScope best = KeyScope::kAlways;
  for (const ActionInfo& row : action_table()) {
    if (row.code == 0 || row.code != code || row.control != control || !active(row.scope)) continue;
    if (found && row.scope <= best) continue;
    found = row.action;
    best = row.scope;
  }
  return found;
}

}  // namespace ui
