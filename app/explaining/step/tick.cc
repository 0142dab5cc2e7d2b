#include "app/explaining/step/tick.h"

#include <algorithm>
#include <deque>
#include <map>
#include <span>
#include <utility>

#include "app/explaining/explain/moments.h"
#include "app/explaining/explain/run_words.h"
#include "app/explaining/step/parts.h"
#include "app/explaining/step/tick_builder.h"
#include "app/explaining/step/tick_parts.h"
#include "app/simulation/analysis/messages.h"
#include "app/simulation/analysis/nodes.h"
#include "app/simulation/scenario/names.h"
#include "app/simulation/teller/labels.h"
#include "app/support/characters/shortened.h"
#include "app/support/words/tr.h"

namespace step {
namespace {

using words::phrase;
using words::Phrase;

// Collects the facts of an event, and the answers that nodes give to clients in it.
struct TickListener final : sim::FactSink, sim::Watchers, sim::NodeWatcher {
  void on_fact(const sim::Fact& fact) override { facts.push_back(fact); }
  void answered(const sim::GivenAnswer& answer) override { answers.push_back(answer); }
  sim::NodeWatcher& of(raft::NodeId /*node*/) override { return *this; }
  void checked(const raft::RuleCheck& /*check*/) override {}
  void checked(const kv::RuleCheck& /*check*/) override {}
  void took(const raft::Ready& /*ready*/, std::uint64_t /*round*/) override {}
  void finished(std::uint64_t /*round*/) override {}
  void ran(storage::Transaction /*transaction*/) override {}

  std::deque<sim::Fact> facts;
  std::vector<sim::GivenAnswer> answers;
};

// `after` has just handled `due`.
TickEvent queued_event(const sim::Cluster& after, const sim::Due& due,
                       const std::deque<sim::Fact>& facts) {
  TickEvent event{after.position()};
  const raft::NodeId node{due.subject};
  if (due.phase == sim::Phase::kTick) {
    event.kind = TickEvent::Kind::kClock;
    event.text = phrase("{1}'s clock ticks", node);
  } else if (due.phase == sim::Phase::kSync) {
    event.kind = TickEvent::Kind::kSync;
    event.text = phrase("{1}'s disk finishes a sync", node);
  } else if (due.phase == sim::Phase::kClient) {
    event.kind = TickEvent::Kind::kClientTimer;
    event.text = phrase("c{1}'s timer fires", due.subject);
  } else if (due.phase == sim::Phase::kApply) {
    event.text = phrase("the turn of {1}'s state machine", node);
  } else if (!facts.empty()) {
    event.kind = kind_of_message(facts.front().message_type);
  } else if (const sim::ClusterView view = after.view();
             const sim::MessageView* const waiting = message_in(view, due.subject)) {
    event.kind = kind_of_message(waiting->type);
    event.text = phrase("m{1} waits at {2}", waiting->id, waiting->to.node);
  }
  if (Phrase told = explain::narration(facts).what; !told.empty()) {
    event.text = std::move(told);
  } else if (event.text.empty() && !facts.empty()) {
    event.text = words::narrate(facts.front()).what;
  }
  return event;
}

TickEvent command_tick_event(const sim::Position& at, const session::RecordedCommand& command) {
  constexpr std::size_t kLongest = 80;
  return {.at = at,
          .kind = TickEvent::Kind::kCommand,
          .text = phrase("the command {1}", characters::shortened(command.line, kLongest))};
}

void add_what_happened(TickBuilder& builder, const sim::Cluster& after, const TickListener& heard,
                       const TickOptions& options) {
  const sim::ClusterView& view = after.nodes_view();
  for (const sim::NodeView& node : view.nodes) {
    if ((view.changed_nodes & sim::node_bit(node.id)) != 0) builder.compare(node);
  }
  for (const sim::GivenAnswer& answer : heard.answers) {
    const sim::RequestView& request = *after.request(answer.request);
    const std::size_t line = options.line_of_event ? options.line_of_event(request.call_event) : 0;
    builder.add(answer_deed(answer.node, request, answer.refusal != kv::ErrorKind{}, line));
  }
  for (const sim::Fact& fact : heard.facts) {
    if (auto deed = deed_beside_aspects(fact)) builder.add(*std::move(deed));
    const raft::Message* const sent =
        fact.kind == sim::FactKind::kSend ? fact.content.get() : nullptr;
    if (sent == nullptr || sent->type != raft::MessageType::kAppend || sent->entries.empty())
      continue;
    builder.sends(fact.from.node, fact.to.node, sent->entries.front()->index,
                  sent->entries.back()->index);
  }
}

}  // namespace

std::vector<TickValue> details_of(const sim::NodeView& node, bool is_built_in) {
  using words::tr_later;
  std::vector<TickValue> all;
  const auto add = [&](const char* name, Value value, raft::NodeId follower = {}) {
    all.push_back({.name = name, .after = std::move(value), .node = node.id, .follower = follower});
  };
  if (!node.unknown.leader) add(tr_later("leader"), Value::of(node.leader));
  for (const sim::ProgressView& known : node.progress) {
    add(tr_later("match"), Value::of(known.progress.match), known.node);
    if (known.progress.next.value > 0)
      add(tr_later("next"), Value::of(known.progress.next), known.node);
    const std::string_view state =
        scenario::word_for(scenario::kProgressWords, known.progress.state);
    if (is_built_in && !node.options.is_figure_2())
      add(tr_later("progress"), Value::word(state), known.node);
  }
  if (!is_built_in) return all;
  add(tr_later("votes granted"), Value::of(std::uint64_t{node.votes.granted.size()}));
  add(tr_later("votes refused"), Value::of(std::uint64_t{node.votes.rejected.size()}));
  add(tr_later("transfer target"), Value::of(node.transferee));
  add(tr_later("making a snapshot"), Value::flag(node.making_snapshot));
  add(tr_later("snapshot chunks"), Value::of(node.staged_chunks));
  return all;
}

std::vector<TickValue> changed_details(const std::vector<TickValue>& before,
                                       std::vector<TickValue> after) {
  for (TickValue& now : after) {
    for (const TickValue& was : before) {
      if (was.follower == now.follower && std::string_view(was.name) == now.name)
        now.before = was.after;
    }
  }
  std::erase_if(after, [](const TickValue& one) { return !one.before || one.before == one.after; });
  return after;
}

TickEvent::Kind kind_of_message(std::string_view type) {
  return analysis::is_heartbeat_type(type) ? TickEvent::Kind::kHeartbeat
                                           : TickEvent::Kind::kMessage;
}

bool begins_with_step(const sim::Position& to, const TickOptions& options) {
  return options.stepped_from.at + sim::ticks(1) == to.at &&
         options.stepped_from.events <= to.events;
}

Status check_tick_size(const sim::Position& from, const sim::Position& to,
                       const TickOptions& options) {
  if (from == to)
    return Error{Code::kNotFound, words::tr("nothing has happened yet; go to a later moment")};
  if (to.events - from.events <= options.most_events) return ok();
  return Error{Code::kUnavailable,
               words::tr("This tick has {1} events, too many to show here. The command raftarium "
                         "explain --tick lists them.",
                         to.events - from.events)};
}

std::vector<ShownChange> shown_changes(const TickAccount& tick, const analysis::NodeChange& node,
                                       std::size_t most) {
  std::vector<ShownChange> all;
  for (const TickValue& changed : changed_values(tick, node)) {
    const TickValue value = on_screen(changed);
    all.push_back(
        {name_words(value), side_words(value.before), side_words(value.after), changed.name});
  }
  const auto entry_words = [](const raft::EntryPtr& entry) {
    if (entry == nullptr) return phrase("none");
    return Phrase::as_is(std::to_string(entry->index.value) + ":" + words::term_text(entry->term) +
                         " " + words::entry_label(*entry));
  };
  for (const auto& entry : std::span(node.entries).first(std::min(most, node.entries.size())))
    all.push_back({phrase("entry {1}", entry.index), entry_words(entry.before),
                   entry_words(entry.after), "", entry.index});
  const auto value_words = [](const std::optional<std::string>& value) {
    return value ? Phrase::as_is(value->empty() ? "\"\"" : *value) : phrase("absent");
  };
  for (const auto& key : std::span(node.keys).first(std::min(most, node.keys.size())))
    all.push_back({phrase("{1} {2}", phrase("key"), key.key), value_words(key.before),
                   value_words(key.after), "key " + key.key});
  return all;
}

sim::Instant start_of_tick(sim::Instant end) {
  return {end.millis - std::min(end.millis, sim::ticks(1).millis)};
}

Result<TickAccount> latest_tick(const session::Session& session, Rerun& rerun,
                                const TickOptions& options) {
  const sim::Position to = session.position();
  RAFT_TRY(begins_with_step(to, options) ? rerun.go_to(session, options.stepped_from.events)
                                         : rerun.go_before(session, start_of_tick(to.at)));
  const sim::Position from{start_of_tick(to.at), rerun.cluster().position().events};
  RAFT_TRY(check_tick_size(from, to, options));
  TickListener heard;  // it must outlive the copy
  sim::Cluster copy = rerun.cluster().clone();
  copy.watch(&heard);
  copy.set_fact_sink(&heard);
  TickBuilder builder(copy.nodes_view(), from, to, copy.config().program == nullptr);
  for (std::uint64_t event = from.events + 1; event <= to.events; ++event) {
    const session::RecordedCommand* const command = session.command_at(event);
    const sim::Due due = copy.has_next() ? copy.due() : sim::Due{};
    heard.facts.clear();
    heard.answers.clear();
    if (!play_next(session, copy)) {
      return Error{Code::kCorruption,
                   words::tr("the run cannot be played again up to event {1}", event)};
    }
    add_what_happened(builder, copy, heard, options);
    builder.end_event(command != nullptr ? command_tick_event(copy.position(), *command)
                                         : queued_event(copy, due, heard.facts));
  }
  return builder.finish(copy.nodes_view());
}

}  // namespace step
