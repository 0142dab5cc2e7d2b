#include "app/presenting/for_class/subject.h"

#include <algorithm>

#include "app/presenting/stage.h"

namespace presenting {
namespace {

bool has_item(const lesson::Focus& focus, lesson::FocusKind kind, std::string_view name) {
  return std::any_of(focus.items.begin(), focus.items.end(), [&](const lesson::FocusItem& item) {
    return item.kind == kind && item.panel == name;
  });
}

}  // namespace

bool names_panel(const lesson::Focus& focus, std::string_view panel) {
  return has_item(focus, lesson::FocusKind::kPanel, panel);
}

bool is_about_logs(const lesson::Focus& focus) {
  return names_panel(focus, "logs") || has_item(focus, lesson::FocusKind::kLog, "");
}

bool shows_value(const lesson::Focus& focus, std::string_view value) {
  return has_item(focus, lesson::FocusKind::kShow, value);
}

Subject subject_of(const lesson::Focus& focus, picture::Form form) {
  const auto shows = [&focus](std::string_view value) { return shows_value(focus, value); };
  const bool only = shows("only"), terms = shows("terms");
  constexpr std::string_view kKey = "key ";
  std::vector<std::string> keys;
  for (const lesson::FocusItem& item : focus.items) {
    if (item.panel.starts_with(kKey)) keys.push_back(item.panel.substr(kKey.size()));
  }
  return {
      .form = form,
      .pointed = pointed_by(&focus),
      .stores = names_panel(focus, "store") || !keys.empty(),
      .clients = names_panel(focus, "clients"),
      .numbers = shows("commit"),
      .match = shows("match"),
      .votes = shows("vote"),
      .timers = shows("timer"),
      .held = shows("held"),
      .members = shows("members"),
      .timeouts = shows("timeout"),
      .node_terms = shows("term"),
      .asks_count = shows("count") || shows("known"),
      .keys = keys,
      .only_named_links = only || terms,
      .only_named_clients = only,
      .hides_counts = (only || terms) && !shows("count") && !shows("election") && !shows("known"),
      .counts_known = shows("known"),
      .fast_links = shows("fast"),
      .coming_answers = shows("answer"),
      .counts_winner = shows("election"),
      .as_stop = shows("decision"),
      .only_terms = terms};
}

}  // namespace presenting
