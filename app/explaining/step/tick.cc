#include "app/explaining/step/tick.h"

#include <algorithm>
#include <deque>
#include <map>
#include <span>
#include <utility>

#include "app/explaining/explain/moments.h"
#include "app/explaining/explain/run_words.h"
#include "app/explaining/step/parts.h"
#include "app/explaining/step/tick_parts.h"
#include "app/addons/own_raft/trace_run/trace_run.h"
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

// Each has its value in `after`. An own core reports no state of its progress.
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

// Progress that comes or goes with the role is no change of its own.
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

// Takes the events of a tick one by one, from a run or from a trace.
class TickBuilder {
 public:
  TickBuilder(const sim::ClusterView& start, sim::Position from, sim::Position to, bool is_built_in)
      : tick_{from, to}, is_built_in_(is_built_in) {
    // Copying a whole log after each event would be slow, and old committed entries stay.
    constexpr std::uint64_t kCommittedWatched = 200;
    for (const sim::NodeView& node : start.nodes) {
      const std::uint64_t settled = (node.unknown.commit ? node.last : node.commit).value;
      Watched& watched = nodes_[node.id];
      watched.from = {settled - std::min(settled, kCommittedWatched)};
      watched.at_start = analysis::copy_of_node(node);
      watched.latest = watched.copy(node);
      watched.details = watched.details_at_start = details_of(node, is_built_in_);
    }
  }

  // Call these three with what has happened in an event, and then end_event().
  void compare(const sim::NodeView& node) {
    Watched& watched = nodes_[node.id];
    analysis::NodeCopy now = watched.copy(node);
    const analysis::NodeChange change =
        analysis::change_between(watched.latest ? &*watched.latest : nullptr, now);
    watched.latest = std::move(now);
    const std::vector<TickValue> before =
        std::exchange(watched.details, details_of(node, is_built_in_));
    if (const auto details = changed_details(before, watched.details); !details.empty()) {
      if (!analysis::lists(with_details_, node.id)) with_details_.push_back(node.id);
      minor_ = deed_of(details.front());
    }
    if (!change.any()) return;
    has_changed_ = true;
    for (Deed& deed : deeds_of(change)) add(std::move(deed));
  }
  void add(Deed deed) { of_event_.push_back(std::move(deed)); }
  void sends(raft::NodeId from, raft::NodeId to, raft::Index first, raft::Index last) {
    for (SentEntries& sent : sent_) {
      if (sent.from != from || sent.first != first.value || sent.last != last.value) continue;
      if (!analysis::lists(sent.to, to)) sent.to.push_back(to);
      return;
    }
    sent_.push_back({from, first.value, last.value, {to}});
  }

  // The event keeps its own text only if it has no deeds.
  void end_event(TickEvent event) {
    for (const SentEntries& sent : std::exchange(sent_, {})) add(deed_of(sent));
    if (auto minor = std::exchange(minor_, std::nullopt); minor && of_event_.empty())
      add(*std::move(minor));
    std::stable_sort(of_event_.begin(), of_event_.end(),
                     [](const Deed& a, const Deed& b) { return a.node < b.node; });
    event.matters = std::exchange(has_changed_, false) || event.matters || !of_event_.empty();
    if (event.matters) ++tick_.mattering;
    if (!of_event_.empty()) event.text = event_sentence(of_event_);
    for (Deed& deed : std::exchange(of_event_, {})) {
      deed.event = tick_.events.size();
      deeds_.push_back(std::move(deed));
    }
    tick_.events.push_back(std::move(event));
  }

  TickAccount finish(const sim::ClusterView& end) {
    for (const sim::NodeView& node : end.nodes) {
      const std::optional<analysis::NodeCopy>& start = nodes_[node.id].at_start;
      tick_.nodes.push_back(
          analysis::change_between(start ? &*start : nullptr, analysis::copy_of_node(node)));
      for (TickValue& detail :
           changed_details(nodes_[node.id].details_at_start, details_of(node, is_built_in_)))
        tick_.details.push_back(std::move(detail));
    }
    sum_up_tick(tick_, deeds_, with_details_, end);
    return std::move(tick_);
  }

 private:
  struct Watched {
    std::optional<analysis::NodeCopy> at_start, latest;
    std::vector<TickValue> details_at_start, details;
    raft::Index from;

    // The store of a running node changes only together with its applied index.
    analysis::NodeCopy copy(const sim::NodeView& node) const {
      return analysis::copy_of_node(node, from, node.state == sim::NodeState::kDown);
    }
  };

  TickAccount tick_;
  bool is_built_in_;
  std::vector<raft::NodeId> with_details_;
  std::optional<Deed> minor_;  // the event tells it only if it has no other deed
  std::map<raft::NodeId, Watched> nodes_;
  std::vector<Deed> deeds_, of_event_;
  std::vector<SentEntries> sent_;
  bool has_changed_ = false;
};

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

TickEvent::Kind kind_of_message(std::string_view type) {
  return analysis::is_heartbeat_type(type) ? TickEvent::Kind::kHeartbeat
                                           : TickEvent::Kind::kMessage;
}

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

// The trace has just played the line.
void add_traced_line(TickBuilder& builder, const explain::TraceRun& trace) {
  const check::TraceRecord& line = trace.line(trace.position());
  const sim::Fact& fact = trace.facts().back();
  TickEvent event{.at = {line.at, trace.position()}, .text = trace.words(fact).what};
  if (fact.kind == sim::FactKind::kDurable) event.kind = TickEvent::Kind::kSync;
  if (fact.kind == sim::FactKind::kCommand || line.of_tester)
    event.kind = TickEvent::Kind::kCommand;
  if (fact.kind == sim::FactKind::kReceive || fact.kind == sim::FactKind::kDrop)
    event.kind = kind_of_message(line.type);
  if (const sim::NodeView* const node = trace.view().node(line.node)) builder.compare(*node);
  if (fact.kind == sim::FactKind::kSend) {
    const bool has_entries = line.type == "append" && !line.entries.empty();
    event.kind = TickEvent::Kind::kSend;
    if (auto deed = deed_beside_aspects(fact)) builder.add(*std::move(deed));
    event.matters = has_entries || fact.to.client != 0;
    if (has_entries && fact.to.node != raft::kNoNode)
      builder.sends(fact.from.node, fact.to.node, line.entries.front().index,
                    line.entries.back().index);
  }
  builder.end_event(std::move(event));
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

}  // namespace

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

Result<TickAccount> latest_tick(explain::TraceRun& trace, const TickOptions& options) {
  const std::size_t last = trace.position();
  const sim::Position to{trace.now(), last};
  std::size_t before = last;
  while (before > 0 && trace.line(before).at >= start_of_tick(to.at)) --before;
  if (begins_with_step(to, options)) before = static_cast<std::size_t>(options.stepped_from.events);
  const sim::Position from{start_of_tick(to.at), before};
  RAFT_TRY(check_tick_size(from, to, options));
  trace.seek(before);
  TickBuilder builder(trace.view(), from, to, false);
  while (trace.position() < last) {
    trace.seek(trace.position() + 1);
    add_traced_line(builder, trace);
  }
  RAFT_TRY(trace.go_to(session::AtPosition{to}));
  return builder.finish(trace.view());
}

}  // namespace step
