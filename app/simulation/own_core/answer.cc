#include "app/simulation/own_core/answer.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <utility>

#include "app/simulation/own_core/base64.h"
#include "app/support/characters/unicode.h"

namespace own {
namespace {

using nlohmann::json;
using raft::MessageType;

// TinyKV's names of message types, where they differ from etcd's.
constexpr std::pair<std::string_view, MessageType> kTinyKvNames[] = {
    {"MsgPropose", MessageType::kPropose},
    {"MsgAppend", MessageType::kAppend},
    {"MsgAppendResponse", MessageType::kAppendReply},
    {"MsgRequestVote", MessageType::kVote},
    {"MsgRequestVoteResponse", MessageType::kVoteReply},
    {"MsgSnapshot", MessageType::kSnapshot},
    {"MsgHeartbeatResponse", MessageType::kHeartbeatReply},
};

// Returns nullopt if the type is unknown or is never sent between nodes.
std::optional<MessageType> type_by_number(std::uint64_t number, Numbers numbers) {
  if (numbers == Numbers::kTinyKv) {
    // TinyKV and etcd use the same numbers up to the heartbeat reply.
    if (number == 11) return MessageType::kTransferLeader;
    if (number == 12) return MessageType::kTimeoutNow;
    if (number > 9) return std::nullopt;
  }
  if (number > static_cast<std::uint64_t>(MessageType::kForgetLeader)) return std::nullopt;
  const auto type = static_cast<MessageType>(number);
  return raft::is_local(type) ? std::nullopt : std::optional(type);
}

// Returns the type that has this name in TinyKV or etcd. Returns nullopt in the same cases as
// type_by_number().
std::optional<MessageType> type_by_name(std::string_view name) {
  for (const auto& [known, type] : kTinyKvNames) {
    if (known == name) return type;
  }
  for (std::uint64_t i = 0; i <= static_cast<std::uint64_t>(MessageType::kForgetLeader); ++i) {
    const auto type = static_cast<MessageType>(i);
    if (!raft::is_local(type) && raft::core_name(type) == name) return type;
  }
  return std::nullopt;
}

const json& nothing() {
  static const json kNothing;
  return kNothing;
}

const json& part(const json& object, const char* name) {
  const auto found = object.find(name);
  return found == object.end() ? nothing() : *found;
}

// Reads the fields of an answer. It continues after an error, and remembers the first one.
class Reader {
 public:
  Reader(Numbers numbers, bool reads_disk) : numbers_(numbers), reads_disk_(reads_disk) {}

  Answer read(const json& whole) {
    Answer answer;
    const json& counts = part(whole, "numbers");
    if (counts == "etcd") {
      answer.numbers = numbers_ = Numbers::kEtcd;
    } else if (!counts.is_null() && counts != "tinykv") {
      fail("has in 'numbers' " + counts.dump() + "; there is \"etcd\"");
    }
    if (const json& ready = object_in(whole, "ready"); !ready.is_null()) {
      answer.ready = std::make_shared<const OwnReady>(read_ready(ready));
    }
    if (const json& status = object_in(whole, "status"); !status.is_null()) {
      answer.status = read_status(status);
    }
    const json& error = part(whole, "error");
    if (!error.is_null()) {
      answer.error = error.is_string() ? error.get<std::string>() : error.dump();
    }
    return answer;
  }
  const std::string& wrong() const { return wrong_; }

 private:
  void fail(std::string what) {
    if (wrong_.empty()) wrong_ = std::move(what);
  }

  const json& object_in(const json& parent, const char* name) {
    const json& found = part(parent, name);
    if (found.is_null() || found.is_object()) return found;
    fail(std::string("has in '") + name + "' no object, but " + found.dump());
    return nothing();
  }

  std::uint64_t number_in(const json& object, const char* name) {
    const json& found = part(object, name);
    if (found.is_null()) return 0;
    if (found.is_number_unsigned()) return found.get<std::uint64_t>();
    fail(std::string("has in '") + name + "' no number from 0 on, but " + found.dump());
    return 0;
  }

  bool flag_in(const json& object, const char* name) {
    const json& found = part(object, name);
    if (found.is_null()) return false;
    if (found.is_boolean()) return found.get<bool>();
    fail(std::string("has in '") + name + "' neither true nor false, but " + found.dump());
    return false;
  }

  std::string bytes_in(const json& object, const char* name) {
    const json& found = part(object, name);
    if (found.is_null()) return {};
    if (found.is_string()) {
      if (auto bytes = from_base64(found.get_ref<const std::string&>())) return *std::move(bytes);
    }
    fail(std::string("has in '") + name + "' no bytes in base64, but " + found.dump());
    return {};
  }

  template <class Take>
  void each_in(const json& object, const char* name, const Take& take) {
    const json& found = part(object, name);
    if (found.is_null()) return;
    if (!found.is_array()) return fail(std::string("has in '") + name + "' no list");
    for (const json& item : found) {
      if (!item.is_object()) {
        return fail(std::string("has in '") + name + "' no object, but " + item.dump());
      }
      take(item);
    }
  }

  raft::EntryPtr read_entry(const json& from) {
    auto entry = std::make_shared<raft::Entry>();
    entry->term = {number_in(from, "term")};
    entry->index = {number_in(from, "index")};
    entry->data = bytes_in(from, "data");
    const json& type = part(from, "entry_type");
    const bool changes = type == 1 || type == "EntryConfChange";
    if (changes) {
      entry->type = raft::EntryType::kConfChange;
    } else if (!type.is_null() && type != 0 && type != "EntryNormal") {
      fail("has an entry of the type " + type.dump() + "; there are 0 and 1");
    }
    return entry;
  }

  // Returns null if the message or Ready has no snapshot.
  raft::SnapshotPtr snapshot_in(const json& parent) {
    const json& from = object_in(parent, "snapshot");
    if (from.is_null()) return nullptr;
    const json& metadata = object_in(from, "metadata");
    auto snapshot = std::make_shared<raft::Snapshot>();
    snapshot->index = {number_in(metadata, "index")};
    snapshot->term = {number_in(metadata, "term")};
    snapshot->data = bytes_in(from, "data");
    // Go programs send an empty snapshot when they have none.
    return snapshot->index.value == 0 ? nullptr : snapshot;
  }

  raft::MessageType read_type(const json& from) {
    const json& type = part(from, "msg_type");
    const auto known = type.is_string() ? type_by_name(type.get_ref<const std::string&>())
                                        : type_by_number(number_in(from, "msg_type"), numbers_);
    if (known) return *known;
    fail("sends a message of the type " + (type.is_null() ? "0" : type.dump()) +
         ", which nodes do not send to each other");
    return raft::MessageType::kHeartbeat;
  }

  raft::Message read_message(const json& from) {
    raft::Message message;
    message.type = read_type(from);
    message.to = {number_in(from, "to")};
    message.from = {number_in(from, "from")};
    message.term = {number_in(from, "term")};
    message.log_term = {number_in(from, "log_term")};
    message.index = {number_in(from, "index")};
    message.commit = {number_in(from, "commit")};
    message.reject = flag_in(from, "reject");
    each_in(from, "entries",
            [&](const json& entry) { message.entries.push_back(read_entry(entry)); });
    message.snapshot = snapshot_in(from);
    message.context = from.dump();
    return message;
  }

  OwnReady read_ready(const json& from) {
    OwnReady ready;
    if (const json& state = object_in(from, "hard_state"); !state.is_null()) {
      ready.hard_state.emplace(raft::HardState{
          {number_in(state, "term")}, {number_in(state, "vote")}, {number_in(state, "commit")}});
    }
    each_in(from, "entries",
            [&](const json& entry) { ready.entries.push_back(read_entry(entry)); });
    ready.snapshot = snapshot_in(from);
    if (reads_disk_ && !part(from, "disk").is_null()) {
      constexpr std::size_t kMostDiskBytes = 4U << 20U;
      ready.disk = std::make_shared<const std::string>(bytes_in(from, "disk"));
      if (ready.disk->size() > kMostDiskBytes) fail("has in 'disk' more than 4 MiB");
    }
    each_in(from, "committed_entries",
            [&](const json& entry) { ready.committed.push_back(read_entry(entry)); });
    each_in(from, "messages",
            [&](const json& message) { ready.messages.push_back(read_message(message)); });
    std::stable_sort(ready.messages.begin(), ready.messages.end(),
                     [](const raft::Message& a, const raft::Message& b) { return a.to < b.to; });
    return ready;
  }

  raft::Role read_role(const json& role) {
    if (role == 0) return raft::Role::kFollower;
    if (role == 1) return raft::Role::kCandidate;
    if (role == 2) return raft::Role::kLeader;
    if (role == 3) return raft::Role::kPreCandidate;
    std::string word =
        characters::in_small_letters(role.is_string() ? role.get<std::string>() : "");
    if (word.starts_with("state")) word.erase(0, 5);
    if (word == "follower") return raft::Role::kFollower;
    if (word == "candidate") return raft::Role::kCandidate;
    if (word == "leader") return raft::Role::kLeader;
    if (word == "pre-candidate" || word == "precandidate") return raft::Role::kPreCandidate;
    fail("has in 'role' " + role.dump() + "; there are 0 follower, 1 candidate, 2 leader");
    return raft::Role::kFollower;
  }

  OwnStatus read_status(const json& from) {
    OwnStatus status;
    const auto told = [&from](const char* name) { return !part(from, name).is_null(); };
    if (told("term")) status.term = {number_in(from, "term")};
    if (told("vote")) status.vote = {number_in(from, "vote")};
    if (told("leader")) status.leader = {number_in(from, "leader")};
    if (told("commit")) status.commit = {number_in(from, "commit")};
    if (told("role")) status.role = read_role(part(from, "role"));
    if (const json& timer = object_in(from, "timer"); !timer.is_null()) {
      status.timer = raft::Timer{number_in(timer, "elapsed"), number_in(timer, "limit")};
    }
    for (const auto& [name, peer] : object_in(from, "progress").items()) {
      const bool is_node =
          !name.empty() && name.size() < 10 &&
          std::all_of(name.begin(), name.end(), [](char c) { return c >= '0' && c <= '9'; });
      if (!is_node || !peer.is_object()) {
        fail("has in 'progress' something else than nodes: '" + name + "'");
        break;
      }
      status.progress[{std::stoull(name)}] = {{number_in(peer, "match")},
                                              {number_in(peer, "next")}};
    }
    return status;
  }

  Numbers numbers_;
  bool reads_disk_;
  std::string wrong_;
};

json written(const raft::Entry& entry) {
  json out = {{"term", entry.term.value}, {"index", entry.index.value}};
  if (entry.type != raft::EntryType::kNormal) out["entry_type"] = 1;
  if (!entry.data.empty()) out["data"] = base64(entry.data);
  return out;
}

json written(const raft::Snapshot& snapshot) {
  json nodes = json::array();
  for (const raft::NodeId node : snapshot.config.voters) nodes.push_back(node.value);
  return {{"data", base64("snapshot-" + std::to_string(snapshot.index.value))},
          {"metadata",
           {{"conf_state", {{"nodes", std::move(nodes)}}},
            {"index", snapshot.index.value},
            {"term", snapshot.term.value}}}};
}

// Returns a call as JSON. The field `call` comes first, so that people can read it easily. The
// bytes enter digests, so the library keeps writing them, with its sorted names.
std::string call(std::string_view name, const json& fields) {
  const std::string rest = fields.dump();
  return "{\"call\":\"" + std::string(name) + (fields.empty() ? "\"" : "\",") + rest.substr(1);
}

}  // namespace

Result<Answer> read_answer(std::string_view line, Numbers numbers, bool reads_disk) {
  const json whole = json::parse(line, nullptr, false);
  if (!whole.is_object()) return Error{Code::kInvalidArgument, "is no JSON object"};
  Reader reader(numbers, reads_disk);
  Answer answer = reader.read(whole);
  if (!reader.wrong().empty()) return Error{Code::kInvalidArgument, reader.wrong()};
  return answer;
}

std::string call_start(const Start& start) {
  json voters = json::array();
  for (const raft::NodeId node : start.voters) voters.push_back(node.value);
  json entries = json::array();
  for (const raft::EntryPtr& entry : start.entries) entries.push_back(written(*entry));
  json fields = {{"protocol", 1},
                 {"id", start.id.value},
                 {"voters", std::move(voters)},
                 {"election_tick", start.election_tick},
                 {"heartbeat_tick", start.heartbeat_tick},
                 {"seed", start.seed},
                 {"hard_state",
                  {{"term", start.hard_state.term.value},
                   {"vote", start.hard_state.vote.value},
                   {"commit", start.hard_state.commit.value}}},
                 {"applied", start.applied.value},
                 {"entries", std::move(entries)}};
  if (start.snapshot != nullptr) fields["snapshot"] = written(*start.snapshot);
  if (!start.disk.empty()) fields["disk"] = base64(start.disk);
  return call("start", fields);
}

std::string call_plain(std::string_view name) { return call(name, json::object()); }

std::string call_step(const raft::Message& message) {
  const std::string_view sent = message.context;
  if (message.snapshot == nullptr)
    return "{\"call\":\"step\",\"message\":" + std::string(sent) + "}";
  json whole = json::parse(sent, nullptr, false);
  whole["snapshot"] = written(*message.snapshot);
  return call("step", {{"message", std::move(whole)}});
}

std::string call_propose(std::string_view data) {
  return call("propose", {{"data", base64(data)}});
}

std::string call_transfer(raft::NodeId to) { return call("transfer", {{"to", to.value}}); }

std::string call_change(std::string_view name, const raft::ConfChangeSingle& change) {
  const int type = change.type == raft::ConfChangeType::kRemoveNode ? 1 : 0;
  return call(name, {{"change", {{"change_type", type}, {"node_id", change.node.value}}}});
}

std::string call_compact(const raft::Snapshot& snapshot) {
  return call("compact", {{"snapshot", written(snapshot)}});
}

}  // namespace own
