#include "app/checking/interact/commands.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <optional>

#include "app/simulation/models/models.h"

namespace interact {
namespace {

using Ids = std::vector<raft::NodeId>;

Result<std::uint64_t> read_number(std::string_view text) {
  std::uint64_t value = 0;
  const auto [end, fault] = std::from_chars(text.data(), text.data() + text.size(), value);
  if (fault != std::errc() || end != text.data() + text.size()) {
    return invalid("'" + std::string(text) + "' is no number");
  }
  return value;
}

// Accepts the same spellings as Go's strconv.ParseBool.
Result<bool> boolean(std::string_view text) {
  for (const std::string_view yes : {"1", "t", "T", "true", "TRUE", "True"}) {
    if (text == yes) return true;
  }
  for (const std::string_view no : {"0", "f", "F", "false", "FALSE", "False"}) {
    if (text == no) return false;
  }
  return invalid("'" + std::string(text) + "' is neither true nor false");
}

Result<raft::NodeId> node_id(std::string_view text) {
  RAFT_TRY_ASSIGN(const std::uint64_t id, read_number(text));
  return raft::NodeId{id};
}

// Among the arguments that have no `=value`, returns the one at `place`, counted from 0.
Result<std::string> bare(const Directive& directive, std::size_t place) {
  for (const Argument& argument : directive.arguments) {
    if (argument.values.empty() && place-- == 0) return argument.key;
  }
  return invalid(directive.command + " needs another argument");
}

Result<std::uint64_t> bare_number(const Directive& directive, std::size_t place) {
  RAFT_TRY_ASSIGN(const std::string text, bare(directive, place));
  return read_number(text);
}

const Argument* find_key(const Directive& directive, std::string_view key) {
  for (const Argument& argument : directive.arguments) {
    if (!argument.values.empty() && argument.key == key) return &argument;
  }
  return nullptr;
}

// Returns the nodes that the arguments without `=value` name. Fails unless all exist and are up.
Result<Ids> nodes(const Environment& environment, const Directive& directive) {
  Ids ids;
  for (const Argument& argument : directive.arguments) {
    if (!argument.values.empty()) continue;
    RAFT_TRY_ASSIGN(const raft::NodeId id, node_id(argument.key));
    RAFT_TRY(environment.find(id));
    ids.push_back(id);
  }
  return ids;
}

Result<Ids> id_list(const Argument& argument) {
  Ids ids;
  for (const std::string& value : argument.values) {
    RAFT_TRY_ASSIGN(const raft::NodeId id, node_id(value));
    ids.push_back(id);
  }
  std::sort(ids.begin(), ids.end());
  ids.erase(std::unique(ids.begin(), ids.end()), ids.end());
  return ids;
}

Status set_option(NodeOptions& options, const Argument& argument) {
  const std::string& value = argument.values.front();
  raft::Config& core = options.core;
  const auto set_number = [&](std::uint64_t& field) -> Status {
    RAFT_TRY_ASSIGN(field, read_number(value));
    return ok();
  };
  const auto set_switch = [&](bool& field) -> Status {
    RAFT_TRY_ASSIGN(field, boolean(value));
    return ok();
  };
  if (argument.key == "voters" || argument.key == "learners") {
    options.bootstrap = true;
    raft::ConfState& config = options.snapshot.config;
    RAFT_TRY_ASSIGN((argument.key == "voters" ? config.voters : config.learners),
                    id_list(argument));
    return ok();
  }
  if (argument.key == "index") {
    options.bootstrap = true;
    return set_number(options.snapshot.index.value);
  }
  if (argument.key == "content") {
    options.bootstrap = true;
    options.snapshot.data = value;
    return ok();
  }
  if (argument.key == "as-server") return set_switch(options.as_server);
  if (argument.key == "mistakes") {
    for (const std::string& name : argument.values) {
      const auto mistake = raft::mistake_of(name);
      if (!mistake) return invalid("there is no mistake '" + name + "'");
      core.mistakes.set(*mistake, true);
    }
    return ok();
  }
  if (argument.key == "rules") {
    RAFT_TRY_ASSIGN(const std::uint64_t rules, read_number(value));
    if (rules < sim::kOldestModel || rules > sim::kModelVersion) {
      return invalid("rules expects " + decimal(sim::kOldestModel) + " to " +
                     decimal(sim::kModelVersion) + ", found '" + value + "'");
    }
    sim::follow_model(rules, core);
    return ok();
  }
  if (argument.key == "inflight") return set_number(core.max_inflight_messages);
  if (argument.key == "async-storage-writes") return set_switch(options.async_storage_writes);
  if (argument.key == "prevote") return set_switch(core.pre_vote);
  if (argument.key == "checkquorum") return set_switch(core.check_quorum);
  if (argument.key == "max-committed-size-per-ready") {
    return set_number(core.max_committed_size_per_ready);
  }
  if (argument.key == "disable-conf-change-validation") {
    RAFT_TRY_ASSIGN(const bool disabled, boolean(value));
    core.conf_change_validation = !disabled;
    return ok();
  }
  if (argument.key == "read-only") {
    if (value != "safe" && value != "lease-based") {
      return invalid("invalid read-only option '" + value + "'");
    }
    core.read_mode = value == "safe" ? raft::ReadMode::kSafe : raft::ReadMode::kLease;
    return ok();
  }
  if (argument.key == "step-down-on-removal") return set_switch(core.step_down_on_removal);
  if (argument.key == "max-size-per-msg") return set_number(core.max_size_per_message);
  if (argument.key == "max-inflight-bytes") return set_number(core.max_inflight_bytes);
  if (argument.key == "max-uncommitted-size") return set_number(core.max_uncommitted_size);
  if (argument.key == "disable-proposal-forwarding") {
    return set_switch(core.disable_proposal_forwarding);
  }
  return invalid("add-nodes knows no option '" + argument.key + "'");
}

Status add_nodes(Environment& environment, const Directive& directive) {
  RAFT_TRY_ASSIGN(const std::uint64_t count, bare_number(directive, 0));
  NodeOptions options;
  options.core.election_tick = 3;
  options.core.heartbeat_tick = 1;
  const Argument* as_server = find_key(directive, "as-server");
  if (as_server != nullptr) RAFT_TRY(set_option(options, *as_server));
  if (!options.as_server) {
    options.core.max_inflight_messages = INT32_MAX;
    options.core.step_down_on_removal = false;
  }
  for (const Argument& argument : directive.arguments) {
    if (!argument.values.empty()) RAFT_TRY(set_option(options, argument));
  }
  if (options.core.max_committed_size_per_ready == 0) {
    options.core.max_committed_size_per_ready = raft::kNoLimit;
  }
  return environment.add_nodes(count, options);
}

Status set_log_level(Environment& environment, const std::string& name) {
  const auto level = level_named(name);
  if (!level) {
    return invalid("log levels must be either of [DEBUG INFO WARN ERROR FATAL NONE]");
  }
  environment.set_level(*level);
  return ok();
}

Status log_level(Environment& environment, const Directive& directive) {
  RAFT_TRY_ASSIGN(const std::string name, bare(directive, 0));
  return set_log_level(environment, name);
}

Status campaign(Environment& environment, raft::NodeId id, const Directive&) {
  // If the node may not campaign, it logs why. As in etcd, that is not an error.
  (void)environment.core(id).campaign();
  return ok();
}

Status propose(Environment& environment, raft::NodeId id, const Directive& directive) {
  if (!environment.core(id).propose(directive.rest)) return invalid("raft proposal dropped");
  return ok();
}

Result<std::vector<raft::ConfChangeSingle>> parse_changes(const std::string& input) {
  constexpr const char* kBlanks = " \n\t\r";
  std::vector<raft::ConfChangeSingle> changes;
  for (std::size_t at = 0; (at = input.find_first_not_of(kBlanks, at)) != std::string::npos;) {
    const std::string word = input.substr(at, input.find_first_of(kBlanks, at) - at);
    at += word.size();
    if (word.size() < 2) return invalid("unknown token " + word);
    const std::size_t type = kChangeLetters.find(word.front());
    if (type == std::string_view::npos) return invalid("unknown input: " + word);
    const auto id = node_id(word.substr(1));
    if (!id) {
      return invalid("strconv.ParseUint: parsing " + go_quoted(word.substr(1)) +
                     ": invalid syntax");
    }
    changes.push_back({static_cast<raft::ConfChangeType>(type), *id});
  }
  return changes;
}

Status propose_conf_change(Environment& environment, raft::NodeId id, const Directive& directive) {
  raft::ConfChange change;
  bool first_version = false;
  for (const Argument& argument : directive.arguments) {
    if (argument.values.empty()) continue;
    const std::string& value = argument.values.front();
    if (argument.key == "v1") {
      RAFT_TRY_ASSIGN(first_version, boolean(value));
    } else if (argument.key != "transition") {
      return invalid("unknown command " + argument.key);
    } else if (value == "auto") {
      change.transition = raft::ConfTransition::kAuto;
    } else if (value == "implicit") {
      change.transition = raft::ConfTransition::kImplicit;
    } else if (value == "explicit") {
      change.transition = raft::ConfTransition::kExplicit;
    } else {
      return invalid("unknown transition " + value);
    }
  }
  RAFT_TRY_ASSIGN(change.changes, parse_changes(directive.input));
  const Status status = environment.core(id).propose_conf_change(change, first_version);
  if (status) return ok();
  if (status.error().code == Code::kInvalidArgument) {
    return invalid("v1 conf change can only have one operation and no transition");
  }
  return invalid("raft proposal dropped");
}

// Runs `process` for each node. With several nodes, each output is indented under a heading.
Status for_each_node(Environment& environment, const Directive& directive, const char* heading,
                     Status (Environment::*process)(raft::NodeId)) {
  RAFT_TRY_ASSIGN(const Ids ids, nodes(environment, directive));
  if (ids.empty()) return invalid(directive.command + " needs a node");
  if (ids.size() == 1) return (environment.*process)(ids.front());
  for (const raft::NodeId id : ids) {
    environment.write_line("> " + decimal(id.value) + " " + heading);
    RAFT_TRY(environment.indented([&] { return (environment.*process)(id); }));
  }
  return ok();
}

Status process_ready(Environment& environment, const Directive& directive) {
  return for_each_node(environment, directive, "handling Ready", &Environment::process_ready);
}

Status process_append_thread(Environment& environment, const Directive& directive) {
  return for_each_node(environment, directive, "processing append thread",
                       &Environment::process_append);
}

Status process_apply_thread(Environment& environment, const Directive& directive) {
  return for_each_node(environment, directive, "processing apply thread",
                       &Environment::process_apply);
}

Status deliver_msgs(Environment& environment, const Directive& directive) {
  std::vector<Recipient> recipients;
  std::optional<raft::MessageType> type;
  std::optional<std::uint64_t> nth;
  for (const Argument& argument : directive.arguments) {
    if (argument.values.empty()) {
      RAFT_TRY_ASSIGN(const raft::NodeId id, node_id(argument.key));
      recipients.push_back({id, false});
    } else if (argument.key == "type") {
      type = type_named(argument.values.front());
      if (!type) return invalid("unknown message type " + argument.values.front());
    } else if (argument.key == "nth") {
      RAFT_TRY_ASSIGN(nth, read_number(argument.values.front()));
    } else if (argument.key == "drop") {
      for (const std::string& value : argument.values) {
        RAFT_TRY_ASSIGN(const raft::NodeId id, node_id(value));
        recipients.push_back({id, true});
      }
    } else {
      return invalid("deliver-msgs knows no option '" + argument.key + "'");
    }
  }
  for (const Recipient& a : recipients) {
    for (const Recipient& b : recipients) {
      if (a.id == b.id && a.drop != b.drop) {
        return invalid("can't both deliver and drop msgs to " + decimal(a.id.value));
      }
    }
  }
  if (nth) {
    if (recipients.size() != 1 || recipients.front().drop || type) {
      return invalid("nth= goes with one node, without type= and drop=");
    }
    const raft::NodeId id = recipients.front().id;
    const bool delivered = environment.find(id) && environment.deliver_nth(id, *nth);
    if (!delivered) environment.write_line("no messages");
    return ok();
  }
  if (environment.deliver(recipients, type) == 0) environment.write_line("no messages");
  return ok();
}

Status stabilize(Environment& environment, const Directive& directive) {
  RAFT_TRY_ASSIGN(const Ids ids, nodes(environment, directive));
  const Level before = environment.level();
  if (const Argument* level = find_key(directive, "log-level")) {
    RAFT_TRY(set_log_level(environment, level->values.front()));
  }
  const Status status = environment.stabilize(ids);
  environment.set_level(before);
  return status;
}

Status tick(Environment& environment, raft::NodeId id, const Directive& directive) {
  const int ticks = directive.command == "tick-election" ? 3 : 1;
  for (int i = 0; i < ticks; ++i) environment.core(id).tick();
  return ok();
}

Status set_timeout(Environment& environment, raft::NodeId id, const Directive& directive) {
  const Argument* timeout = find_key(directive, "timeout");
  if (timeout == nullptr) return invalid("timeout= is missing");
  RAFT_TRY_ASSIGN(const std::uint64_t ticks, read_number(timeout->values.front()));
  if (ticks == 0) return invalid("the timeout must not be 0");
  environment.core(id).set_timer_limit(ticks);
  return ok();
}

Status raft_log(Environment& environment, const Directive& directive) {
  RAFT_TRY_ASSIGN(const std::uint64_t id, bare_number(directive, 0));
  if (!environment.exists({id})) return environment.find({id});
  environment.print_log({id});
  return ok();
}

Status raft_state(Environment& environment, const Directive&) {
  environment.print_states();
  return ok();
}

Status status(Environment& environment, raft::NodeId id, const Directive&) {
  environment.print_status(id);
  return ok();
}

Status compact(Environment& environment, raft::NodeId id, const Directive& directive) {
  RAFT_TRY_ASSIGN(const std::uint64_t index, bare_number(directive, 1));
  return environment.compact(id, {index});
}

Status send_snapshot(Environment& environment, raft::NodeId id, const Directive& directive) {
  RAFT_TRY_ASSIGN(const std::uint64_t to, bare_number(directive, 1));
  return environment.send_snapshot(id, {to});
}

Status report_unreachable(Environment& environment, raft::NodeId id, const Directive& directive) {
  RAFT_TRY_ASSIGN(const std::uint64_t peer, bare_number(directive, 1));
  environment.core(id).report_unreachable({peer});
  return ok();
}

Status transfer_leadership(Environment& environment, const Directive& directive) {
  const Argument* from = find_key(directive, "from");
  const Argument* to = find_key(directive, "to");
  if (from == nullptr || to == nullptr) return invalid("from= and to= are needed");
  RAFT_TRY_ASSIGN(const raft::NodeId id, node_id(from->values.front()));
  RAFT_TRY_ASSIGN(const raft::NodeId target, node_id(to->values.front()));
  RAFT_TRY(environment.find(id));
  return environment.core(id).transfer_leader(target);
}

Status forget_leader(Environment& environment, raft::NodeId id, const Directive&) {
  // With lease reads, the node refuses and logs why. As in etcd, that is not an error.
  (void)environment.core(id).forget_leader();
  return ok();
}

Status breakpoint(Environment&, const Directive&) { return ok(); }

Status read_index(Environment& environment, raft::NodeId id, const Directive& directive) {
  return environment.core(id).read_index(directive.rest);
}

Status dup_msgs(Environment& environment, const Directive& directive) {
  RAFT_TRY_ASSIGN(const std::uint64_t id, bare_number(directive, 0));
  environment.duplicate({id});
  return ok();
}

Status step(Environment& environment, raft::NodeId id, const Directive& directive) {
  return environment.step_by_hand(id, directive.rest);
}

Status crash(Environment& environment, raft::NodeId id, const Directive&) {
  environment.crash(id);
  return ok();
}

Status restart(Environment& environment, const Directive& directive) {
  RAFT_TRY_ASSIGN(const std::uint64_t id, bare_number(directive, 0));
  if (!environment.exists({id})) return environment.find({id});
  return environment.restart({id});
}

Status check_safety(Environment& environment, const Directive&) {
  environment.check_safety();
  return ok();
}

struct Command {
  std::string_view name;
  Status (*run)(Environment&, const Directive&);
};

constexpr std::array kCommands = {
    Command{"_breakpoint", breakpoint},
    Command{"add-nodes", add_nodes},
    Command{"check-safety", check_safety},
    Command{"deliver-msgs", deliver_msgs},
    Command{"dup-msgs", dup_msgs},
    Command{"log-level", log_level},
    Command{"process-append-thread", process_append_thread},
    Command{"process-apply-thread", process_apply_thread},
    Command{"process-ready", process_ready},
    Command{"raft-log", raft_log},
    Command{"raft-state", raft_state},
    Command{"restart", restart},
    Command{"stabilize", stabilize},
    Command{"transfer-leadership", transfer_leadership},
};

// A command whose first argument is a node that exists and is up.
struct NodeCommand {
  std::string_view name;
  Status (*run)(Environment&, raft::NodeId, const Directive&);
};

constexpr std::array kNodeCommands = {
    NodeCommand{"campaign", campaign},
    NodeCommand{"compact", compact},
    NodeCommand{"crash", crash},
    NodeCommand{"forget-leader", forget_leader},
    NodeCommand{"propose", propose},
    NodeCommand{"propose-conf-change", propose_conf_change},
    NodeCommand{"read-index", read_index},
    NodeCommand{"report-unreachable", report_unreachable},
    NodeCommand{"send-snapshot", send_snapshot},
    NodeCommand{"set-randomized-election-timeout", set_timeout},
    NodeCommand{"status", status},
    NodeCommand{"step", step},
    NodeCommand{"tick-election", tick},
    NodeCommand{"tick-heartbeat", tick},
};

}  // namespace

Status execute(Environment& environment, const Directive& directive) {
  for (const Command& command : kCommands) {
    if (command.name == directive.command) return command.run(environment, directive);
  }
  for (const NodeCommand& command : kNodeCommands) {
    if (command.name != directive.command) continue;
    RAFT_TRY_ASSIGN(const std::uint64_t id, bare_number(directive, 0));
    RAFT_TRY(environment.find({id}));
    return command.run(environment, {id}, directive);
  }
  return invalid("unknown command");
}

}  // namespace interact
