#include "app/front_ends/cli/tick_output.h"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "app/front_ends/cli/account_output.h"
#include "app/front_ends/cli/output.h"
#include "app/simulation/teller/labels.h"
#include "app/support/characters/json_writer.h"
#include "app/support/characters/shortened.h"

namespace cli {
namespace {

std::vector<std::string> stop_names_in(const step::HitFinder& finder, std::uint64_t event) {
  std::vector<std::string> names;
  for (const step::Hit& hit : finder.in_event(event)) {
    const std::string_view name = step::stop_kinds()[hit.stop].name;
    if (std::find(names.begin(), names.end(), name) == names.end()) names.emplace_back(name);
  }
  return names;
}

void print_node_change(const step::TickAccount& tick, const analysis::NodeChange& node) {
  const std::vector<step::ShownChange> changes = step::shown_changes(tick, node, SIZE_MAX);
  const auto text = [](const words::Phrase& words) {
    constexpr std::size_t kLongest = 80;
    return characters::shortened(words.english(), kLongest);
  };
  if (!changes.empty()) print_line("\nwhat changed on " + words::names({node.node}));
  for (const step::ShownChange& one : changes)
    print_one_line("  " + text(one.name) + ": " + text(one.before) + " -> " + text(one.after));
}

// Prints the events that matter, or else those of the others that are commands or hit a stop.
void print_tick_events(const step::TickAccount& tick, const step::HitFinder& finder, bool matters) {
  for (const step::TickEvent& event : tick.events) {
    std::string stops;
    for (const std::string& name : stop_names_in(finder, event.at.events))
      stops += (stops.empty() ? "" : ", ") + name;
    const bool stands_out = event.kind == step::TickEvent::Kind::kCommand || !stops.empty();
    if (event.matters != matters || (!matters && !stands_out)) continue;
    print_one_line("  event:" + std::to_string(event.at.events) + "  tick " +
                   sim::screen_text(event.at.at) + "  " + event.text.english() +
                   (stops.empty() ? "" : "  [" + stops + "]"));
  }
}

json::Object tick_position_json(const sim::Position& at) {
  return {{"event", at.events}, {"tick", json::thousandths(at.at.millis)}};
}

json::Object tick_value_json(const step::TickValue& value) {
  json::Object out{{"name", value.name}};
  if (value.follower != raft::kNoNode) out.add("follower", value.follower.value);
  if (value.before) out.add("before", value_json(*value.before));
  if (value.after) out.add("after", value_json(*value.after));
  return out;
}

json::Object entry_change_json(const analysis::EntryChange& change) {
  const auto side = [](const raft::EntryPtr& entry) {
    return entry == nullptr ? nullptr : json::Value(log_entry_json(entry));
  };
  return {{"index", change.index}, {"before", side(change.before)}, {"after", side(change.after)}};
}

json::Object key_change_json(const analysis::KeyChange& change) {
  const auto side = [](const std::optional<std::string>& value) {
    return value ? json::Value(*value) : nullptr;
  };
  return {{"key", change.key}, {"before", side(change.before)}, {"after", side(change.after)}};
}

json::Object node_change_json(const step::TickAccount& tick, const analysis::NodeChange& node) {
  const std::vector<const char*> unreported = step::unreported_names(node);
  return {{"node", node.node.value},
          {"changes", json::list_of(step::changed_values(tick, node), tick_value_json)},
          {"entries", json::list_of(node.entries, entry_change_json)},
          {"keys", json::list_of(node.keys, key_change_json)},
          {"not_reported", std::vector<std::string>(unreported.begin(), unreported.end())}};
}

}  // namespace

void print_tick_text(const step::TickAccount& tick, const step::HitFinder& finder) {
  print_one_line("tick " + sim::screen_text(tick.from.at) + " to " + sim::screen_text(tick.to.at) +
                 ": " + tick.what.english() + (tick.why.empty() ? "" : "; " + tick.why.english()));
  for (const analysis::NodeChange& node : tick.nodes) print_node_change(tick, node);
  if (!tick.remarks.empty()) print_line("");
  for (const words::Phrase& remark : tick.remarks) print_one_line(remark.english());
  print_line("\nevents that matter: " + std::to_string(tick.mattering) + " of " +
             std::to_string(tick.events.size()));
  print_tick_events(tick, finder, true);
  if (tick.mattering == tick.events.size()) return;
  print_line("\n" + step::other_events_words(tick).english() + ": " +
             step::other_kinds_words(tick).english());
  print_tick_events(tick, finder, false);
}

void print_tick_json(const step::TickAccount& tick, const step::HitFinder& finder) {
  json::List events, others;
  for (const step::TickEvent& event : tick.events) {
    json::Object one = tick_position_json(event.at);
    one.add("kind", step::kind_name(event.kind)).add("text", event.text.english());
    (event.matters ? events : others).add(one.add("stops", stop_names_in(finder, event.at.events)));
  }
  print_line(json::Object{
      {"from", tick_position_json(tick.from)},
      {"to", tick_position_json(tick.to)},
      {"text", tick.what.capitalised().english()},
      {"more", json::text_or_null(tick.why.capitalised().english())},
      {"nodes", json::list_of(tick.nodes,
                              [&tick](const auto& node) { return node_change_json(tick, node); })},
      {"events", events},
      {"other_events",
       others}}.text());
}

}  // namespace cli
