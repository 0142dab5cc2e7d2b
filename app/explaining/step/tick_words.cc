// The headline of a tick, its remarks, and the names of its values and events.
#include <algorithm>
#include <array>
#include <string_view>

#include "app/explaining/step/tick_parts.h"
#include "app/simulation/analysis/nodes.h"
#include "app/support/words/lists.h"
#include "app/support/words/tr.h"
#include "kv/command.h"

namespace step {
namespace {

using analysis::Aspect;
using words::phrase;
using words::Phrase;
using words::tr_later;

const char* aspect_name(Aspect aspect, bool disk_lies) {
  constexpr const char* kNames[] = {tr_later("state"),  tr_later("role"),     tr_later("term"),
                                    tr_later("vote"),   tr_later("snapshot"), tr_later("last"),
                                    tr_later("stored"), tr_later("commit"),   tr_later("applied")};
  if (aspect == Aspect::kStored && disk_lies) return tr_later("confirmed");
  return kNames[static_cast<std::size_t>(aspect)];
}

std::optional<Value> aspect_value(const analysis::Aspects& node, Aspect aspect) {
  if (!node[aspect]) return std::nullopt;
  const std::uint64_t value = *node[aspect];
  if (aspect == Aspect::kState)
    return Value::word(sim::node_state_name(static_cast<sim::NodeState>(value)));
  if (aspect == Aspect::kVote) return Value::of(raft::NodeId{value});
  if (aspect != Aspect::kRole) return Value::of(value);
  const auto role = static_cast<sim::RoleName>(value);
  return role == sim::RoleName::kNone ? Value{} : Value::word(sim::role_name(role));
}

Phrase kind_count_words(TickEvent::Kind kind, std::size_t count) {
  const bool one = count == 1;
  switch (kind) {
    case TickEvent::Kind::kSync:
      return one ? phrase("1 sync") : phrase("{1} syncs", count);
    case TickEvent::Kind::kHeartbeat:
      return one ? phrase("1 heartbeat or reply") : phrase("{1} heartbeats and replies", count);
    case TickEvent::Kind::kMessage:
      return one ? phrase("1 other message") : phrase("{1} other messages", count);
    case TickEvent::Kind::kSend:
      return one ? phrase("1 message sent") : phrase("{1} messages sent", count);
    case TickEvent::Kind::kClock:
      return one ? phrase("1 clock tick") : phrase("{1} clock ticks", count);
    case TickEvent::Kind::kClientTimer:
      return one ? phrase("1 timer of a client") : phrase("{1} timers of clients", count);
    case TickEvent::Kind::kCommand:
      return one ? phrase("1 command") : phrase("{1} commands", count);
    case TickEvent::Kind::kOther:
      break;
  }
  return phrase("{1} of another kind", count);
}

// Returns the latest of the weightiest deeds that differ from `told`. Both may be null.
const Deed* weightiest_deed(const std::vector<Deed>& deeds, const Deed* told) {
  const Deed* best = nullptr;
  for (const Deed& deed : deeds) {
    if (told != nullptr && deed.said.one == told->said.one) continue;
    // The later deed has overtaken this one, as a restart does a crash.
    if (told != nullptr && deed.node == told->node && deed.weight == told->weight &&
        deed.aspect == told->aspect)
      continue;
    if (best == nullptr || deed.weight >= best->weight) best = &deed;
  }
  return best;
}

// Says the deed of all nodes that do it.
Phrase shared_deed_sentence(const std::vector<Deed>& deeds, const Deed& shared) {
  std::vector<raft::NodeId> nodes;
  for (const Deed& deed : deeds) {
    if (deed.said.one == shared.said.one && !analysis::lists(nodes, deed.node))
      nodes.push_back(deed.node);
  }
  std::sort(nodes.begin(), nodes.end());
  return words::done_by(nodes, shared.said);
}

bool is_wholly_reported(const TickAccount& tick) {
  return std::all_of(tick.nodes.begin(), tick.nodes.end(),
                     [](const auto& node) { return unreported_names(node).empty(); });
}

bool interrupts_spans(const Deed& deed) {
  return deed.aspect == Aspect::kVote ||
         (deed.aspect && deed.weight > decisions::Weight::kLeaderCommits);
}

// A node that commits entry 2 and then entry 3 "commits entries 2 to 3" in the tick. That holds
// only if nothing greater happens to it in between.
std::vector<Deed> with_joined_spans(std::vector<Deed> deeds, const TickAccount& tick) {
  for (const analysis::NodeChange& node : tick.nodes) {
    const auto interrupts = [&node](const Deed& deed) {
      return deed.node == node.node && interrupts_spans(deed);
    };
    if (std::any_of(deeds.begin(), deeds.end(), interrupts)) continue;
    for (const Deed& whole : deeds_of(node)) {
      for (Deed& part : deeds) {
        if (part.node != node.node || part.aspect != whole.aspect || part.weight != whole.weight)
          continue;
        part.said = whole.said;
      }
    }
  }
  return deeds;
}

void add_tick_headline(TickAccount& tick, const std::vector<Deed>& deeds) {
  const Deed* const first = weightiest_deed(deeds, nullptr);
  if (first == nullptr) {
    tick.what = is_wholly_reported(tick) ? phrase("no node changes in this tick")
                                         : phrase("no node reports a change in this tick");
    for (const TickEvent& event : tick.events) {
      if (event.matters) tick.what = event.text;
    }
    return;
  }
  tick.what = shared_deed_sentence(deeds, *first);
  tick.why = first->why;
  for (const Deed& deed : deeds) {
    if (deed.said.one != first->said.one) continue;
    tick.events[deed.event].in_headline = true;
    if (deed.why != first->why) tick.why = {};
  }
  const Deed* const second = weightiest_deed(deeds, first);
  if (tick.why.empty() && second != nullptr) tick.why = shared_deed_sentence(deeds, *second);
}

// A node may have changed and changed back, so this also looks at the deeds.
void remark_on_quiet_nodes(TickAccount& tick, const std::vector<Deed>& deeds,
                           const std::vector<raft::NodeId>& with_details) {
  std::vector<raft::NodeId> same, back, silent;
  std::vector<std::string_view> names;
  Phrase missing;
  for (const analysis::NodeChange& node : tick.nodes) {
    const std::vector<const char*> unreported = unreported_names(node);
    for (const char* name : unreported) {
      if (std::find(names.begin(), names.end(), name) != names.end()) continue;
      names.emplace_back(name);
      missing = words::with_item(missing, name_words(on_screen(TickValue{.name = name})));
    }
    // A follower's row shows the leader's progress of it.
    const auto is_shown_here = [&node](const TickValue& one) {
      return one.node == node.node || one.follower == node.node;
    };
    if (node.any() || std::any_of(tick.details.begin(), tick.details.end(), is_shown_here))
      continue;
    const bool has_changed = analysis::lists(with_details, node.node) ||
                             std::any_of(deeds.begin(), deeds.end(), [&](const Deed& deed) {
                               return deed.node == node.node && deed.aspect.has_value();
                             });
    auto& quiet = unreported.empty() ? same : silent;
    (has_changed ? back : quiet).push_back(node.node);
  }
  std::vector<Phrase>& remarks = tick.remarks;
  if (!same.empty()) remarks.push_back(phrase("{1} did not change", words::named_nodes(same)));
  if (!back.empty())
    remarks.push_back(phrase("{1} changed, and changed back", words::named_nodes(back)));
  if (!silent.empty())
    remarks.push_back(phrase("{1} reported no change", words::named_nodes(silent)));
  if (!missing.empty())
    remarks.push_back(phrase("not reported by some or all nodes: {1}", missing));
}

// A reader may expect that a removed write takes its key with it.
void remark_on_removed_write(TickAccount& tick, const sim::ClusterView& end) {
  constexpr std::size_t kLongest = 24;
  raft::EntryPtr removed;
  for (const analysis::NodeChange& node : tick.nodes) {
    if (!node.knows_store || !node.keys.empty()) return;
    if (removed == nullptr && !node.entries.empty()) removed = node.entries.front().before;
  }
  if (removed == nullptr || removed->type != raft::EntryType::kNormal) return;
  const auto command = kv::decode(removed->data);
  if (!command) return;
  const std::string* value = nullptr;
  for (const sim::NodeView& node : end.nodes) {
    const auto row = node.rows->find(command->key);
    if (row == node.rows->end() || (value != nullptr && *value != row->second.value)) return;
    value = &row->second.value;
  }
  if (value != nullptr && command->key.size() + value->size() <= kLongest)
    tick.remarks.push_back(phrase("every store still has {1}={2}", command->key, *value));
}

}  // namespace

std::vector<TickValue> changed_values(const TickAccount& tick, const analysis::NodeChange& node) {
  std::vector<TickValue> values;
  for (const Aspect aspect : analysis::kAspects) {
    if (!node.differs(aspect)) continue;
    values.push_back({aspect, aspect_name(aspect, node.disk_lies),
                      aspect_value(node.before, aspect), aspect_value(node.after, aspect)});
    if (node.is_new && aspect == Aspect::kState) values.back().before = Value{};
  }
  for (const TickValue& detail : tick.details) {
    if (detail.node == node.node) values.push_back(detail);
  }
  return values;
}

TickValue on_screen(TickValue value) {
  if (std::string_view(value.name) == "stored") value.name = tr_later("stabled");
  if (std::string_view(value.name) != "snapshot") return value;
  value.name = tr_later("first");
  if (value.before) ++value.before->number;
  if (value.after) ++value.after->number;
  return value;
}

Phrase name_words(const TickValue& value) {
  const Phrase name = Phrase::of_key(value.name);
  return value.follower == raft::kNoNode ? name : phrase("{1}'s {2}", value.follower, name);
}

Phrase side_words(const std::optional<Value>& side) {
  return side ? side->shown() : phrase("not reported");
}

std::vector<const char*> unreported_names(const analysis::NodeChange& node) {
  std::vector<const char*> names;
  for (const Aspect aspect : analysis::kAspects) {
    if (aspect != Aspect::kState && (!node.before[aspect] || !node.after[aspect]))
      names.push_back(aspect_name(aspect, false));
  }
  if (!node.knows_entries) names.push_back(tr_later("log"));
  if (!node.knows_store) names.push_back(tr_later("keys"));
  return names;
}

const char* kind_name(TickEvent::Kind kind) {
  constexpr const char* kNames[] = {"sync",  "heartbeat",    "message", "send",
                                    "clock", "client-timer", "command", "other"};
  return kNames[static_cast<std::size_t>(kind)];
}

Phrase other_events_words(const TickAccount& tick) {
  const std::size_t count = tick.events.size() - tick.mattering;
  if (count == 0) return {};
  if (!is_wholly_reported(tick)) {
    return count == 1 ? phrase("1 other event reported no change")
                      : phrase("{1} other events reported no change", count);
  }
  return count == 1 ? phrase("1 other event changed none of this")
                    : phrase("{1} other events changed none of this", count);
}

Phrase other_kinds_words(const TickAccount& tick) {
  std::array<std::size_t, static_cast<std::size_t>(TickEvent::Kind::kOther) + 1> counts{};
  for (const TickEvent& event : tick.events) {
    if (!event.matters) ++counts[static_cast<std::size_t>(event.kind)];
  }
  Phrase all;
  for (std::size_t i = 0; i < counts.size(); ++i) {
    if (counts[i] > 0)
      all = words::with_item(all, kind_count_words(static_cast<TickEvent::Kind>(i), counts[i]));
  }
  return all;
}

Phrase event_sentence(const std::vector<Deed>& deeds) {
  // One event can answer thousands of requests.
  constexpr std::size_t kMostDeeds = 5;
  const std::size_t count = std::min(deeds.size(), kMostDeeds);
  Phrase all, list;
  for (std::size_t i = 0; i < count; ++i) {
    const Deed& deed = deeds[i];
    if (i + 1 < count && deeds[i + 1].node == deed.node) {
      list = list.empty() ? deed.said.one : phrase("{1}, {2}", list, deed.said.one);
      continue;
    }
    list = list.empty() ? deed.said.one : phrase("{1}, and {2}", list, deed.said.one);
    const Phrase sentence = phrase("{1} {2}", deed.node, list);
    all = all.empty() ? sentence : phrase("{1}; {2}", all, sentence);
    list = {};
  }
  return count < deeds.size() ? phrase("{1}, among other things", all) : all;
}

void sum_up_tick(TickAccount& tick, const std::vector<Deed>& deeds,
                 const std::vector<raft::NodeId>& with_details, const sim::ClusterView& end) {
  add_tick_headline(tick, with_joined_spans(deeds, tick));
  remark_on_quiet_nodes(tick, deeds, with_details);
  remark_on_removed_write(tick, end);
}

}  // namespace step
