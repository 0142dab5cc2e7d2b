#include "app/simulation/session/state_json.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "app/simulation/checks/history_watch.h"
#include "app/simulation/scenario/names.h"
#include "app/support/characters/unicode.h"
#include "kv/command.h"

namespace session {
namespace {

using OrderedJson = nlohmann::ordered_json;

std::string hex(std::string_view bytes) {
  std::string out;
  for (const char c : bytes) out += characters::byte_escape(c).substr(2);
  return out;
}

// Escapes invalid UTF-8 bytes and backslashes, because JSON strings must be valid text.
std::string text(std::string_view bytes) {
  std::string out;
  for (std::size_t at = 0; at < bytes.size();) {
    const std::size_t length = characters::character_at(bytes, at).bytes;
    if (length == 0) {
      out += characters::byte_escape(bytes[at]);
    } else if (bytes[at] == '\\') {
      out += "\\\\";
    } else {
      out += bytes.substr(at, length);
    }
    at += std::max<std::size_t>(length, 1);
  }
  return out;
}

// A double prints a tick's three decimals exactly. Whole ticks are printed as integers.
OrderedJson tick(sim::Instant at) {
  if (at.millis % 1000 == 0) return at.millis / 1000;
  return static_cast<double>(at.millis) / 1000;
}

OrderedJson ids(const std::vector<raft::NodeId>& nodes) {
  OrderedJson out = OrderedJson::array();
  for (const raft::NodeId node : nodes) out.push_back(node.value);
  return out;
}

OrderedJson text_or_null(const std::string& s) {
  return s.empty() ? OrderedJson(nullptr) : OrderedJson(text(s));
}

OrderedJson text_or_absent(const std::optional<std::string>& s) {
  return s ? OrderedJson(text(*s)) : OrderedJson(nullptr);
}

OrderedJson endpoint(const sim::Endpoint& e) {
  return e.client != 0 ? OrderedJson("c" + std::to_string(e.client)) : OrderedJson(e.node.value);
}

OrderedJson config(const raft::ConfState* config) {
  const raft::ConfState none;
  const raft::ConfState& c = config ? *config : none;
  return {{"voters", ids(c.voters)},
          {"outgoing", ids(c.outgoing)},
          {"learners", ids(c.learners)},
          {"learners_next", ids(c.learners_next)},
          {"auto_leave", c.auto_leave}};
}

constexpr scenario::Named<kv::Op> kOpWords[] = {
    {kv::Op::kPut, "put"},       {kv::Op::kDelete, "delete"},  {kv::Op::kCas, "cas"},
    {kv::Op::kAppend, "append"}, {kv::Op::kRead, "read"},      {kv::Op::kScan, "scan"},
    {kv::Op::kBatch, "batch"},   {kv::Op::kCompact, "compact"}};

void add_command(OrderedJson& out, const kv::Command& command) {
  const kv::Op op = command.op;
  out["type"] = scenario::word_for(kOpWords, op);
  if (op == kv::Op::kCompact) {
    out["to"] = command.compact_index.value;
    return;
  }
  if (op == kv::Op::kBatch) {
    out["ops"] = OrderedJson::array();
    for (const kv::Command& part : command.ops) add_command(out["ops"].emplace_back(), part);
    return;
  }
  out["key"] = text(command.key);
  if (op == kv::Op::kScan) out["last_key"] = text(command.value);
  if (op == kv::Op::kCas) out["expect"] = text_or_absent(command.expect);
  if (op == kv::Op::kPut || op == kv::Op::kCas || op == kv::Op::kAppend) {
    out["value"] = text(command.value);
  }
}

// Returns the membership changes in an entry, such as ["+6","~5"]. The list is empty for an entry
// that leaves a joint configuration.
OrderedJson changes(const raft::Entry& e) {
  OrderedJson out = OrderedJson::array();
  const auto change = raft::decode_conf_change(e.type, e.data);
  if (!change) return out;
  for (const raft::ConfChangeSingle& single : change->changes) {
    out.push_back(sim::change_text(single));
  }
  return out;
}

OrderedJson entry(const raft::Entry& e) {
  OrderedJson out = {{"index", e.index.value}, {"term", e.term.value}};
  if (e.type != raft::EntryType::kNormal) {
    out["type"] = "conf-change";
    out["changes"] = changes(e);
  } else if (e.data.empty()) {
    out["type"] = "noop";
  } else if (const auto command = kv::decode(e.data)) {
    add_command(out, *command);
  } else {
    out["type"] = "unreadable";
    out["reason"] = command.error().message;
  }
  return out;
}

OrderedJson log(const sim::NodeView& node, std::uint64_t tail) {
  OrderedJson out = OrderedJson::array();
  if (node.last < node.first || tail == 0) return out;
  const std::uint64_t length = node.last.value - node.first.value + 1;
  raft::Index at{length > tail ? node.last.value - tail + 1 : node.first.value};
  for (; at <= node.last; at = raft::next_index(at)) out.push_back(entry(*node.log->entry(at)));
  return out;
}

// Builds a JSON object. The keys are known to be unique, so we bypass the JSON library's search for
// duplicates.
template <class Rows, class ValueOf>
OrderedJson object_of(const Rows& rows, const ValueOf& value_of) {
  OrderedJson out = OrderedJson::object();
  auto& members = out.get_ref<OrderedJson::object_t&>();
  for (const auto& [key, value] : rows) members.emplace_back(text(key), text(value_of(value)));
  return out;
}

OrderedJson progress(const sim::NodeView& node) {
  OrderedJson out = OrderedJson::object();
  for (const sim::ProgressView& p : node.progress) {
    const std::string_view state = scenario::word_for(scenario::kProgressWords, p.progress.state);
    out[std::to_string(p.node.value)] = {{"match", p.progress.match.value},
                                         {"next", p.progress.next.value},
                                         {"state", state},
                                         {"inflight", p.progress.inflights.count()},
                                         {"pending_snapshot", p.progress.pending_snapshot.value},
                                         {"active", p.progress.recently_active}};
  }
  return out;
}

OrderedJson transfers(const sim::NodeView& node) {
  OrderedJson out = OrderedJson::array();
  for (const kv::TransferStatus& t : node.transfers) {
    out.push_back({{"to", t.to.value},
                   {"index", t.index.value},
                   {"sent", t.sent},
                   {"acked", t.acked},
                   {"of", t.count},
                   {"waiting", t.waiting}});
  }
  return out;
}

OrderedJson node_json(const sim::NodeView& node, const StateOptions& options) {
  OrderedJson out;
  out["id"] = node.id.value;
  out["status"] = sim::node_state_name(node.state);
  out["reason"] = text_or_null(node.reason);
  out["role"] = sim::role_name(node.role);
  out["term"] = node.term.value;
  out["vote"] = node.vote.value;
  out["leader"] = node.leader.value;
  out["commit"] = node.commit.value;
  out["applied"] = node.applied.value;
  out["first"] = node.first.value;
  out["last"] = node.last.value;
  out["durable"] = node.durable.value;
  out["snapshot"] = {{"index", node.snapshot_index.value}, {"term", node.snapshot_term.value}};
  out["timer"] = nullptr;
  if (node.timer) out["timer"] = {{"elapsed", node.timer->elapsed}, {"limit", node.timer->limit}};
  out["votes"] = {{"granted", ids(node.votes.granted)}, {"rejected", ids(node.votes.rejected)}};
  out["transferee"] = node.transferee.value;
  out["clock"] =
      std::to_string(node.clock.numerator) + "/" + std::to_string(node.clock.denominator);
  out["disk"] = node.disk_faults;
  if (node.crashed != sim::NodeView::Crashed{}) {
    out["crashed"] = {
        {"stored", node.crashed.stored}, {"lost", node.crashed.lost}, {"torn", node.crashed.torn}};
  }
  out["mistakes"] = OrderedJson::array();
  for (const raft::Mistake mistake : node.mistakes.list()) {
    out["mistakes"].push_back(raft::mistake_name(mistake));
  }
  out["log"] = log(node, options.log_tail);
  out["kv"] = object_of(*node.rows, [](const auto& row) { return row.value; });
  out["sessions"] = node.sessions;
  out["progress"] = progress(node);
  if (!node.transfers.empty() || node.making_snapshot) out["sending"] = transfers(node);
  if (node.staged_of > 0) {
    out["receiving"] = {{"chunks", node.staged_chunks}, {"of", node.staged_of}};
  }
  return out;
}

OrderedJson network(const sim::ClusterView& view) {
  OrderedJson in_flight = OrderedJson::array();
  for (const sim::MessageView& m : view.messages) {
    in_flight.push_back({{"id", m.id},
                         {"type", m.type},
                         {"from", endpoint(m.from)},
                         {"to", endpoint(m.to)},
                         {"term", m.term.value},
                         {"sent", tick(m.sent)},
                         {"due", m.due ? tick(*m.due) : OrderedJson(nullptr)}});
    if (m.wire != nullptr) in_flight.back()["wire"] = hex(*m.wire);
  }
  OrderedJson cuts = OrderedJson::array();
  OrderedJson holds = OrderedJson::array();
  for (const sim::LinkView& link : view.links) {
    const OrderedJson pair = OrderedJson::array({endpoint(link.from), endpoint(link.to)});
    if (link.cut) cuts.push_back(pair);
    if (link.held) holds.push_back(pair);
  }
  OrderedJson out = {{"in_flight", in_flight}, {"cuts", cuts}, {"holds", holds}};
  for (const auto& begun : view.snapshots) {
    out["snapshots"].push_back(
        {{"from", begun.from.value}, {"to", begun.to.value}, {"count", begun.count}});
  }
  return out;
}

// Returns a request's answer in the format of a history file. That is a bool for cas and delete,
// null for an absent key, and otherwise a string.
OrderedJson output(const sim::RequestView& request) {
  if (!request.output) return nullptr;
  const bool boolean = request.request.operation == sim::Operation::kCas ||
                       request.request.operation == sim::Operation::kDelete;
  if (boolean) return *request.output == "true";
  return text(*request.output);
}

OrderedJson request_json(const sim::RequestView& request) {
  const sim::Request& asked = request.request;
  OrderedJson out = {{"id", request.id},
                     {"client", request.client},
                     {"op", scenario::word_for(scenario::kOperationWords, asked.operation)}};
  if (asked.operation == sim::Operation::kReadIndex) {
    out["key"] = nullptr;
    out["node"] = asked.via.value;
  } else {
    out["key"] = text(asked.key);
  }
  if (asked.operation == sim::Operation::kScan) {
    out["last_key"] = text(asked.value);
  } else if (asked.operation == sim::Operation::kCas) {
    out["expect"] = text_or_absent(asked.expect);
  }
  if (asked.operation == sim::Operation::kPut || asked.operation == sim::Operation::kCas ||
      asked.operation == sim::Operation::kAppend) {
    out["value"] = text(asked.value);
  }
  out["result"] = sim::outcome_name(request.outcome);
  out["reason"] = text_or_null(request.reason);
  if (request.has_output) out["output"] = output(request);
  if (asked.operation == sim::Operation::kScan && request.outcome == sim::Outcome::kOk) {
    out["output"] = object_of(request.rows, [](const auto& value) { return value; });
  }
  return out;
}

// JavaScript and jq read numbers as doubles, so add a text field beside each number that is too
// large. A user's program may use any term, and a client may have any id.
void add_texts(OrderedJson& json) {
  if (json.is_array()) {
    for (OrderedJson& item : json) add_texts(item);
  }
  if (!json.is_object()) return;
  const auto is_large = [](const OrderedJson& value) {
    return value.is_number_unsigned() && value.get<std::uint64_t>() > characters::kMostExact;
  };
  bool large = false;
  for (OrderedJson& value : json) {
    add_texts(value);
    large = large || is_large(value);
  }
  if (!large) return;
  OrderedJson out = OrderedJson::object();
  for (auto& [name, value] : json.items()) {
    out[name] = value;
    if (is_large(value)) out[name + "_text"] = value.dump();
  }
  json = std::move(out);
}

// Marks the non-linearizable answers. They are not recorded as violations of the session, because
// the user did not request this check.
void mark_unexplained(const Session& session, const sim::ClusterView& view, OrderedJson& requests) {
  constexpr std::uint64_t kSteps = 50'000'000;  // about a second
  check::HistoryWatch watch(session.held_at_boot());
  if (!watch.follow(view.requests, view.position.events, kSteps)) return;
  for (const check::Unexplained& one : watch.unexplained()) {
    if (!one.holds_at(view.position.events)) continue;
    OrderedJson& request = requests[static_cast<std::size_t>(one.request - 1)];
    request["unexplained"] = true;
    if (one.newer != 0) request["newer"] = one.newer;
  }
}

}  // namespace

std::string without_unseen(std::string_view json) {
  std::string out;
  std::size_t begin = 0;  // the start of the bytes that are copied unchanged
  for (std::size_t at = 0; at < json.size();) {
    const auto byte = static_cast<unsigned char>(json[at]);
    if (byte < 0x7F) {  // lower control characters are already escaped, or are white space
      ++at;
      continue;
    }
    const characters::Character character = characters::character_at(json, at);
    if (character.bytes != 0 && characters::is_unseen(character.code)) {
      out += json.substr(begin, at - begin);
      out += characters::unicode_escape(character.code);
      begin = at + character.bytes;
    }
    at += std::max<std::size_t>(character.bytes, 1);
  }
  out += json.substr(begin);
  return out;
}

std::string json_string(std::string_view bytes) {
  return without_unseen(OrderedJson(text(bytes)).dump());
}

std::string json_seed(std::uint64_t seed) {
  const std::string digits = std::to_string(seed);
  return "\"seed\":" + digits + ",\"seed_text\":\"" + digits + '"';
}

std::string state_json(Session& session, const StateOptions& options) {
  const sim::ClusterView& view = session.view();
  OrderedJson out;
  out["model"] = view.config.rules;
  out["seed"] = view.config.seed;
  out["seed_text"] = std::to_string(view.config.seed);
  out["tick"] = tick(view.position.at);
  out["event"] = view.position.events;
  out["branch"] = session.branch(session.active_branch()).name;
  out["digest"] = session.cluster().digest().text();
  out["config"] = config(view.members());
  out["nodes"] = OrderedJson::array();
  for (const sim::NodeView& node : view.nodes) out["nodes"].push_back(node_json(node, options));
  out["network"] = network(view);
  out["requests"] = OrderedJson::array();
  for (const sim::RequestView& request : view.requests) {
    out["requests"].push_back(request_json(request));
  }
  mark_unexplained(session, view, out["requests"]);
  out["violations"] = OrderedJson::array();
  for (const check::Violation& violation : session.violations()) {
    out["violations"].push_back({{"property", check::property_name(violation.property)},
                                 {"event", violation.event},
                                 {"text", text(violation.text.english())},
                                 {"expected", violation.expected}});
  }
  add_texts(out["nodes"]);
  add_texts(out["network"]);
  add_texts(out["requests"]);
  return without_unseen(out.dump());
}

}  // namespace session
