#include "app/simulation/session/state_json.h"

#include <map>

#include "app/simulation/checks/earlier_faults.h"
#include "app/simulation/checks/history_watch.h"
#include "app/simulation/cluster/dialect.h"
#include "app/simulation/scenario/names.h"
#include "app/support/characters/json_writer.h"
#include "app/support/characters/unicode.h"
#include "kv/command.h"

namespace session {
namespace {

std::string hex(std::string_view bytes) {
  std::string out;
  for (const char c : bytes) out += characters::byte_escape(c).substr(2);
  return out;
}

json::Value tick(sim::Instant at) { return json::thousandths(at.millis); }

json::Value endpoint(const sim::Endpoint& e) {
  return e.client != 0 ? json::Value("c" + std::to_string(e.client)) : json::Value(e.node.value);
}

json::Object config(const raft::ConfState* config) {
  const raft::ConfState none;
  const raft::ConfState& c = config ? *config : none;
  return {{"voters", json::ids(c.voters)},
          {"outgoing", json::ids(c.outgoing)},
          {"learners", json::ids(c.learners)},
          {"learners_next", json::ids(c.learners_next)},
          {"auto_leave", c.auto_leave}};
}

constexpr scenario::Named<kv::Op> kOpWords[] = {
    {kv::Op::kPut, "put"},       {kv::Op::kDelete, "delete"},  {kv::Op::kCas, "cas"},
    {kv::Op::kAppend, "append"}, {kv::Op::kRead, "read"},      {kv::Op::kScan, "scan"},
    {kv::Op::kBatch, "batch"},   {kv::Op::kCompact, "compact"}};

json::Object with_command(json::Object out, const kv::Command& command) {
  const kv::Op op = command.op;
  out.add("type", scenario::word_for(kOpWords, op));
  if (op == kv::Op::kCompact) return out.add("to", command.compact_index.value);
  if (op == kv::Op::kBatch) {
    const auto part_json = [](const kv::Command& part) { return with_command({}, part); };
    return out.add("ops", json::list_of(command.ops, part_json));
  }
  out.add("key", command.key);
  if (op == kv::Op::kScan) out.add("last_key", command.value);
  if (op == kv::Op::kCas) out.add("expect", command.expect);
  if (op == kv::Op::kPut || op == kv::Op::kCas || op == kv::Op::kAppend) {
    out.add("value", command.value);
  }
  return out;
}

// Returns the membership changes in an entry, such as ["+6","~5"]. The list is empty for an entry
// that leaves a joint configuration.
json::List changes(const raft::Entry& e) {
  const auto change = raft::decode_conf_change(e.type, e.data);
  return change ? json::list_of(change->changes, sim::change_text) : json::List();
}

json::Object entry(const raft::Entry& e) {
  json::Object out{{"index", e.index.value}, {"term", e.term.value}};
  if (e.type != raft::EntryType::kNormal) {
    return out.add("type", "conf-change").add("changes", changes(e));
  }
  if (e.data.empty()) return out.add("type", "noop");
  const auto command = kv::decode(e.data);
  if (command) return with_command(std::move(out), *command);
  return out.add("type", "unreadable").add_verbatim("reason", command.error().message);
}

json::List log(const sim::NodeView& node, std::uint64_t tail) {
  json::List out;
  if (node.last < node.first || tail == 0) return out;
  const std::uint64_t length = node.last.value - node.first.value + 1;
  raft::Index at{length > tail ? node.last.value - tail + 1 : node.first.value};
  for (; at <= node.last; at = raft::next_index(at)) out.add(entry(*node.log->entry(at)));
  return out;
}

template <class Rows, class ValueOf>
json::Object object_of(const Rows& rows, const ValueOf& value_of) {
  json::Object out;
  for (const auto& [key, value] : rows) out.add(key, value_of(value));
  return out;
}

json::Object progress(const sim::NodeView& node) {
  json::Object out;
  for (const sim::ProgressView& p : node.progress) {
    const std::string_view state = scenario::word_for(scenario::kProgressWords, p.progress.state);
    out.add(std::to_string(p.node.value),
            json::Object{{"match", p.progress.match.value},
                         {"next", p.progress.next.value},
                         {"state", state},
                         {"inflight", p.progress.inflights.count()},
                         {"pending_snapshot", p.progress.pending_snapshot.value},
                         {"active", p.progress.recently_active}});
  }
  return out;
}

json::Object transfer_json(const kv::TransferStatus& t) {
  return {{"to", t.to.value}, {"index", t.index.value}, {"sent", t.sent},
          {"acked", t.acked}, {"of", t.count},          {"waiting", t.waiting}};
}

json::Value timer_json(const sim::NodeView& node) {
  if (!node.timer) return nullptr;
  return json::Object{{"elapsed", node.timer->elapsed}, {"limit", node.timer->limit}};
}

json::Object node_json(const sim::NodeView& node, const StateOptions& options) {
  json::Object out{{"id", node.id.value},
                   {"status", sim::node_state_name(node.state)},
                   {"reason", json::text_or_null(node.reason)},
                   {"role", sim::role_name(node.role)},
                   {"term", node.term.value},
                   {"vote", node.vote.value},
                   {"leader", node.leader.value},
                   {"commit", node.commit.value},
                   {"applied", node.applied.value},
                   {"first", node.first.value},
                   {"last", node.last.value},
                   {"durable", node.durable.value},
                   {"snapshot", json::Object{{"index", node.snapshot_index.value},
                                             {"term", node.snapshot_term.value}}},
                   {"timer", timer_json(node)},
                   {"votes", json::Object{{"granted", json::ids(node.votes.granted)},
                                          {"rejected", json::ids(node.votes.rejected)}}},
                   {"transferee", node.transferee.value},
                   {"clock", std::to_string(node.clock.numerator) + "/" +
                                 std::to_string(node.clock.denominator)},
                   {"disk", json::list_of(node.disk_faults, json::verbatim)}};
  if (node.crashed != sim::NodeView::Crashed{}) {
    out.add("crashed", json::Object{{"stored", node.crashed.stored},
                                    {"lost", node.crashed.lost},
                                    {"torn", node.crashed.torn}});
  }
  out.add("mistakes", json::list_of(node.mistakes.list(), raft::mistake_name));
  out.add("log", log(node, options.log_tail));
  out.add("kv", object_of(*node.rows, [](const auto& row) { return row.value; }));
  out.add("sessions", node.sessions);
  out.add("progress", progress(node));
  if (!node.transfers.empty() || node.making_snapshot) {
    out.add("sending", json::list_of(node.transfers, transfer_json));
  }
  if (node.staged_of > 0) {
    out.add("receiving", json::Object{{"chunks", node.staged_chunks}, {"of", node.staged_of}});
  }
  return out;
}

json::Object in_flight_json(const sim::MessageView& m) {
  json::Object out{{"id", m.id},
                   {"type", m.type},
                   {"from", endpoint(m.from)},
                   {"to", endpoint(m.to)},
                   {"term", m.term.value},
                   {"sent", tick(m.sent)},
                   {"due", m.due ? tick(*m.due) : nullptr}};
  if (m.wire != nullptr) out.add("wire", hex(*m.wire));
  return out;
}

json::Object network(const sim::ClusterView& view) {
  json::List cuts, holds;
  for (const sim::LinkView& link : view.links) {
    const json::List pair{endpoint(link.from), endpoint(link.to)};
    if (link.cut) cuts.add(pair);
    if (link.held) holds.add(pair);
  }
  json::Object out{{"in_flight", json::list_of(view.messages, in_flight_json)},
                   {"cuts", cuts},
                   {"holds", holds}};
  const json::List snapshots = json::list_of(view.snapshots, [](const auto& begun) {
    return json::Object{{"from", begun.from.value}, {"to", begun.to.value}, {"count", begun.count}};
  });
  if (!snapshots.empty()) out.add("snapshots", snapshots);
  return out;
}

// Returns a request's answer in the format of a history file. That is a bool for cas and delete,
// null for an absent key, and otherwise a string.
json::Value output(const sim::RequestView& request) {
  if (!request.output) return nullptr;
  const bool boolean = request.request.operation == sim::Operation::kCas ||
                       request.request.operation == sim::Operation::kDelete;
  if (boolean) return *request.output == "true";
  return *request.output;
}

json::Object request_json(const sim::RequestView& request) {
  const sim::Request& asked = request.request;
  json::Object out{{"id", request.id},
                   {"client", request.client},
                   {"op", scenario::word_for(scenario::kOperationWords, asked.operation)}};
  if (asked.operation == sim::Operation::kReadIndex) {
    out.add("key", nullptr).add("node", asked.via.value);
  } else {
    out.add("key", asked.key);
  }
  if (asked.operation == sim::Operation::kScan) out.add("last_key", asked.value);
  if (asked.operation == sim::Operation::kCas) out.add("expect", asked.expect);
  if (asked.operation == sim::Operation::kPut || asked.operation == sim::Operation::kCas ||
      asked.operation == sim::Operation::kAppend) {
    out.add("value", asked.value);
  }
  out.add("result", sim::outcome_name(request.outcome));
  out.add("reason", json::text_or_null(request.reason));
  if (asked.operation == sim::Operation::kScan && request.outcome == sim::Outcome::kOk) {
    out.add("output", object_of(request.rows, [](const auto& value) { return value; }));
  } else if (request.has_output) {
    out.add("output", output(request));
  }
  return out;
}

// Returns the requests whose answers are not linearizable, each with the newer request that it
// missed, or 0. They are not recorded as violations, because the user did not request this check.
std::map<std::uint64_t, std::uint64_t> unexplained_requests(const Session& session,
                                                            const sim::ClusterView& view) {
  constexpr std::uint64_t kSteps = 50'000'000;  // about a second
  std::map<std::uint64_t, std::uint64_t> out;
  check::HistoryWatch watch(session.held_at_boot());
  if (!watch.follow(view.requests, view.position.events, kSteps)) return out;
  for (const check::Unexplained& one : watch.unexplained()) {
    if (!one.holds_at(view.position.events)) continue;
    std::uint64_t& newer = out[one.request];
    if (one.newer != 0) newer = one.newer;
  }
  return out;
}

json::List requests_json(const Session& session, const sim::ClusterView& view) {
  const auto unexplained = unexplained_requests(session, view);
  return json::list_of(view.requests, [&](const sim::RequestView& request) {
    json::Object out = request_json(request);
    if (const auto found = unexplained.find(request.id); found != unexplained.end()) {
      out.add("unexplained", true);
      if (found->second != 0) out.add("newer", found->second);
    }
    return out;
  });
}

json::Object violation_json(const check::Violation& violation) {
  return {{"property", check::property_name(violation.property)},
          {"event", violation.event},
          {"text", check::text_with_earlier_faults(violation).english()},
          {"expected", violation.expected}};
}

}  // namespace

std::string state_json(Session& session, const StateOptions& options) {
  const sim::ClusterView& view = session.view();
  const auto of_node = [&](const sim::NodeView& node) { return node_json(node, options); };
  json::Object out;
  out.add("model", view.config.rules);
  if (view.config.is_figure_2()) out.add("dialect", sim::dialect_name(view.config.dialect()));
  out.add_with_text("seed", view.config.seed);
  out.add("tick", tick(view.position.at));
  out.add("event", view.position.events);
  out.add_verbatim("branch", session.branch(session.active_branch()).name);
  out.add("digest", session.cluster().digest().text());
  out.add("config", config(view.members()));
  out.add("nodes", json::list_of(view.nodes, of_node));
  out.add("network", network(view));
  out.add("requests", requests_json(session, view));
  out.add("violations", json::list_of(session.violations(), violation_json));
  return out.text();
}

}  // namespace session
