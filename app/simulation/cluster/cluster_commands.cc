// Runs the commands. Each handler checks everything before it changes anything.
#include <algorithm>
#include <utility>

#include "app/simulation/cluster/cluster_state.h"
#include "app/simulation/cluster/dialect.h"
#include "app/simulation/cluster/message_pattern.h"
#include "app/support/words/error.h"
#include "raft/node_name.h"

namespace sim {

using words::phrase;
using words::Phrase;

namespace {

Error impossible(const Phrase& why) { return words::error_of(Code::kNotFound, why); }
Error impossible(const Phrase& why, const Phrase& brief) {
  return words::error_of(Code::kNotFound, why, brief);
}

bool is_down(const NodeSlot& slot) { return !slot.server && slot.halted.empty(); }

// The brief form of a refusal that is due to the node's state.
Phrase state_words(const NodeSlot& slot) {
  const std::string name = raft::node_name(slot.id);
  if (is_down(slot)) return phrase("{1} is down", name);
  if (!slot.halted.empty()) return phrase("{1} is halted", name);
  if (slot.paused) return phrase("{1} is paused", name);
  return phrase("{1} is already running", name);
}

class Executor {
 public:
  explicit Executor(Cluster::State& state) : state_(state) {}

  Status operator()(const Request& command) {
    if (asks_for_read_index(command)) return has_no_call(raft::kNoNode);
    if (command.operation == Operation::kReadIndex) RAFT_TRY(check_runs(command.via));
    return state_.call(command);
  }

  Status operator()(const Campaign& command) {
    RAFT_TRY(check_runs(command.node));
    NodeSlot& slot = acting(command.node);
    // If the core refuses to campaign, it reports that as a fact. Only model version 5 treats the
    // refusal as an error, which ends the run.
    const Status done = slot.server->raft().campaign();
    if (!done && !since::kRefusedCampaignIsNoError.in(state_.config.rules)) return done;
    state_.drain(slot);
    return ok();
  }

  Status operator()(const Transfer& command) {
    RAFT_TRY(check_exists(command.node));
    RAFT_TRY_ASSIGN(const NodeId leader, leader_that_runs());
    NodeSlot& slot = acting(leader);
    // Nothing changes if the target is the leader itself, or if a transfer to the target is already
    // running. Report these cases in a note.
    const NodeId before = slot.server->raft().status().transferee;
    RAFT_TRY(slot.server->raft().transfer_leader(command.node));
    if (command.node == leader) {
      note(slot, {.kind = kv::NoteKind::kLeadsAlready});
    } else if (before == command.node) {
      note(slot, {.kind = kv::NoteKind::kHandsOverAlready, .peer = command.node});
    }
    state_.drain(slot);
    return ok();
  }

  Status operator()(const ForgetLeader& command) {
    RAFT_TRY(check_runs(command.node));
    NodeSlot& slot = acting(command.node);
    if (state_.config.program) return has_no_call(command.node);
    if (!slot.server->raft().forget_leader()) note(slot, {.kind = kv::NoteKind::kForgetsNobody});
    state_.drain(slot);
    return ok();
  }

  Status operator()(const Change& command) {
    RAFT_TRY_ASSIGN(const NodeId leader, leader_that_runs());
    for (const raft::ConfChangeSingle& single : command.change.changes) {
      if (single.node.value == 0 || single.node.value > kMaxNodes) {
        return words::invalid(
            phrase("a cluster has the nodes n1 to n9, not {1}", raft::node_name(single.node)));
      }
      if (single.type == raft::ConfChangeType::kRemoveNode) RAFT_TRY(check_exists(single.node));
    }
    for (const raft::ConfChangeSingle& single : command.change.changes) {
      if (state_.has_node(single.node)) continue;
      RAFT_TRY(state_.boot(state_.add_node(single.node)));
      if (!state_.config.program) reconfigure();  // its options may differ from the others'
      for (const auto& [id, client] : state_.clients) state_.note_next_node(client);
    }
    state_.cause = 0;
    NodeSlot& slot = acting(leader);
    RAFT_TRY_ASSIGN(const kv::ErrorKind refused,
                    slot.server->change(command.change, command.first_version));
    return done_or_refused(slot, refused, kv::NoteKind::kDoesNotChange);
  }

  Status operator()(const Compact& command) {
    if (state_.config.is_figure_2()) return compact_alone(command.node);
    if (command.node == raft::kNoNode) {
      RAFT_TRY_ASSIGN(const NodeId leader, leader_that_runs());
      return (*this)(Compact{leader, command.to});
    }
    RAFT_TRY(check_runs(command.node));
    NodeSlot& slot = acting(command.node);
    RAFT_TRY_ASSIGN(const kv::ErrorKind refused, slot.server->compact({command.to}));
    return done_or_refused(slot, refused, kv::NoteKind::kDoesNotCompact);
  }

  Status operator()(const Crash& command) {
    RAFT_TRY(check_exists(command.node));
    NodeSlot& slot = state_.node(command.node);
    if (is_down(slot))
      return impossible(phrase("{1} is down already", raft::node_name(slot.id)), state_words(slot));
    if (command.at != CrashPoint::kNow) return state_.arm_trap(slot, command);
    state_.crash(slot, command.lose);
    return ok();
  }

  Status operator()(const Sync& command) {
    RAFT_TRY(check_runs(command.node));
    if (state_.end_oldest_write(state_.node(command.node))) return ok();
    return impossible(
        phrase("the disk of {1} has stored all that was written", raft::node_name(command.node)));
  }

  Status operator()(const Restart& command) {
    RAFT_TRY(check_exists(command.node));
    NodeSlot& slot = state_.node(command.node);
    // Crash a halted node first, so that it loses its unsynced writes.
    if (!slot.halted.empty()) state_.crash(slot, Lose::kUnsynced);
    if (is_down(slot)) return state_.start(slot, false);
    return impossible(phrase("{1} is up; crash it first", raft::node_name(slot.id)),
                      slot.paused ? Phrase() : state_words(slot));
  }

  Status operator()(const Pause& command) {
    RAFT_TRY(check_runs(command.node));
    NodeSlot& slot = state_.node(command.node);
    slot.paused = true;
    ++slot.apply_stamp;
    ++slot.tick_stamp;
    state_.tell_node(FactKind::kPause, slot);
    return ok();
  }

  Status operator()(const Resume& command) {
    RAFT_TRY(check_exists(command.node));
    NodeSlot& slot = state_.node(command.node);
    if (!slot.server || !slot.paused)
      return impossible(phrase("{1} is not paused", raft::node_name(slot.id)), state_words(slot));
    slot.paused = false;
    state_.tell_node(FactKind::kResume, slot);
    state_.schedule_tick(slot);
    state_.schedule_apply(slot);
    const auto waiting = std::exchange(slot.waiting, {});
    for (std::size_t i = 0; i < waiting.size() && state_.runs(slot); ++i) {
      const Waiting& item = waiting[i];
      if (item.message == 0) {
        state_.log_durable(slot, item.write, std::span(waiting).subspan(i + 1));
        state_.drain(slot);
      } else if (state_.messages.contains(item.message)) {
        state_.hand_over(state_.take(item.message));
      }
    }
    return ok();
  }

  Status operator()(const SetClock& command) {
    RAFT_TRY(check_exists(command.node));
    if (command.rate.numerator == 0 || command.rate.denominator == 0) {
      return words::invalid(phrase("a clock's rate is above 0"));
    }
    NodeSlot& slot = state_.node(command.node);
    slot.clock = command.rate;
    slot.tick_base = state_.now;
    slot.tick_count = 1;
    if (state_.runs(slot)) state_.schedule_tick(slot);
    return ok();
  }

  Status operator()(const SetTimer& command) {
    RAFT_TRY(check_runs(command.node));
    NodeSlot& slot = state_.node(command.node);
    if (!slot.server->raft().set_timer(command.ticks)) return has_no_call(command.node);
    return ok();
  }

  Status operator()(const Partition& command) {
    std::vector<std::vector<NodeId>> groups = command.groups;
    std::vector<NodeId> rest;
    for (const auto& slot : state_.nodes) rest.push_back(slot->id);
    for (const auto& group : groups) {
      for (const NodeId id : group) {
        RAFT_TRY(check_exists(id));
        const auto found = std::find(rest.begin(), rest.end(), id);
        if (found == rest.end()) {
          return words::invalid(phrase("{1} stands in two groups", raft::node_name(id)));
        }
        rest.erase(found);
      }
    }
    if (!rest.empty()) groups.push_back(rest);
    set_mesh([&](NodeId a, NodeId b) {
      return std::any_of(groups.begin(), groups.end(), [&](const auto& group) {
        return std::count(group.begin(), group.end(), a) +
                   std::count(group.begin(), group.end(), b) ==
               2;
      });
    });
    state_.partition = groups.size() > 1 ? groups : std::vector<std::vector<NodeId>>{};
    return ok();
  }

  Status operator()(const LinksOnly& command) {
    for (const auto& [a, b] : command.links) {
      RAFT_TRY(check_exists(a));
      RAFT_TRY(check_exists(b));
    }
    set_mesh([&](NodeId a, NodeId b) {
      const auto& links = command.links;
      return std::count(links.begin(), links.end(), std::pair(a, b)) +
                 std::count(links.begin(), links.end(), std::pair(b, a)) >
             0;
    });
    state_.partition.clear();
    return ok();
  }

  Status operator()(const Cut& command) {
    return set_cut(command.from, command.to, command.both, true);
  }
  Status operator()(const Mend& command) {
    return set_cut(command.from, command.to, command.both, false);
  }

  Status operator()(const Heal&) {
    for (auto& [ends, link] : state_.links) {
      link.cut = false;
      if (!link.held) continue;
      link.held = false;
      state_.release_held(ends.first, ends.second);
    }
    state_.partition.clear();
    return ok();
  }

  Status operator()(const SetNetwork& command) {
    const auto quality = network_preset(command.preset);
    if (!quality) {
      return words::invalid(
          phrase("there is no network '{1}'; the presets are perfect, lan, wan, lossy, adversarial",
                 command.preset));
    }
    state_.base_quality = *quality;
    state_.preset = command.preset;
    for (auto& [ends, link] : state_.links) link.quality = *quality;
    return ok();
  }

  Status operator()(const SetLink& command) {
    if (command.delay && command.delay->low > command.delay->high) {
      return words::invalid(phrase("a delay's range begins above its end"));
    }
    for (const auto& ratio : {command.loss, command.duplicate}) {
      if (ratio && (ratio->denominator == 0 || ratio->numerator > ratio->denominator)) {
        return words::invalid(phrase("a ratio lies between 0 and 1"));
      }
    }
    RAFT_TRY_ASSIGN(const auto ends, all_ends(command.from, command.to));
    for (const auto& [from, to] : ends) {
      LinkQuality& quality = state_.link(from, to).quality;
      if (command.delay) quality.delay = *command.delay;
      if (command.loss) quality.loss = *command.loss;
      if (command.duplicate) quality.duplicate = *command.duplicate;
    }
    state_.preset.clear();
    return ok();
  }

  Status operator()(const Hold& command) {
    RAFT_TRY_ASSIGN(const auto ends, all_ends(command.from, command.to));
    for (const auto& [from, to] : ends) {
      state_.link(from, to).held = true;
      for (auto& [id, message] : state_.messages) {
        if (message.from != from || message.to != to || message.held || message.waiting ||
            message.unwritten_round != 0) {
          continue;
        }
        message.held = true;
        message.remaining = message.due - state_.now;
      }
    }
    return ok();
  }

  Status operator()(const Release& command) {
    RAFT_TRY_ASSIGN(const auto ends, all_ends(command.from, command.to));
    for (const auto& [from, to] : ends) {
      state_.link(from, to).held = false;
      state_.release_held(from, to);
    }
    return ok();
  }

  Status operator()(const Deliver& command) {
    RAFT_TRY_ASSIGN(const std::uint64_t id, find(command.message));
    if (!state_.leave_now(id)) return ok();  // the sender crashed instead
    InFlight& chosen = state_.messages.at(id);
    RAFT_TRY(check_under_way(chosen));
    chosen.fate = Fate::kArrives;
    if (chosen.to.node != raft::kNoNode && state_.node(chosen.to.node).paused) {
      // The message arrives now, and is handled when the node runs again.
      chosen.held = false;
      chosen.due = state_.now;
      chosen.waiting = true;
      state_.node(chosen.to.node).waiting.push_back({id, {}});
      return ok();
    }
    state_.hand_over(take(id));
    return ok();
  }

  Status operator()(const Drop& command) {
    RAFT_TRY_ASSIGN(const std::uint64_t id, find(command.message));
    if (!state_.leave_now(id)) return ok();  // the sender crashed instead
    state_.lose(take(id), Loss::kByHand);
    return ok();
  }

  Status operator()(const Duplicate& command) {
    RAFT_TRY_ASSIGN(const std::uint64_t id, find(command.message));
    if (!state_.leave_now(id)) return ok();  // the sender crashed instead
    InFlight copy = state_.messages.at(id);
    copy.id = ++state_.sent_messages;
    copy.duplicate = true;
    copy.cause = state_.tell_message(FactKind::kDuplicate, copy);
    if (!copy.held && !copy.waiting) state_.push(copy.due, Phase::kDelivery, copy.id, 0);
    if (copy.waiting) state_.node(copy.to.node).waiting.push_back({copy.id, {}});
    const std::uint64_t twin = copy.id;
    state_.messages.add(twin, std::move(copy));
    return ok();
  }

  Status operator()(const DelayBy& command) {
    RAFT_TRY_ASSIGN(const std::uint64_t id, find(command.message));
    if (!state_.leave_now(id)) return ok();  // the sender crashed instead
    InFlight& message = state_.messages.at(id);
    RAFT_TRY(check_under_way(message));
    message.remaining = {message.remaining.millis + command.by.millis};
    message.due = message.due + command.by;
    if (!message.held) state_.push(message.due, Phase::kDelivery, id, 0);
    return ok();
  }

  Status operator()(const DiskFault& command) {
    RAFT_TRY(check_exists(command.node));
    return state_.set_disk_fault(state_.node(command.node), command);
  }

  Status operator()(const Workload& command) {
    const ReadMode read = command.options.read;
    const bool by_index = read == ReadMode::kIndex || read == ReadMode::kLease;
    if (state_.config.program && by_index) return has_no_call(raft::kNoNode);
    return state_.set_workload(command);
  }

  Status operator()(const SetMistake& command) {
    const bool all = command.node == raft::kNoNode;
    if (!all) RAFT_TRY(check_exists(command.node));
    if (state_.config.program) return has_no_call(command.node);
    if (all) state_.mistakes.set(command.mistake, command.on);
    for (auto& slot : state_.nodes) {
      if (all || slot->id == command.node) slot->mistakes.set(command.mistake, command.on);
    }
    reconfigure();
    return ok();
  }

  Status operator()(const SetOption& command) {
    if (command.node != raft::kNoNode) RAFT_TRY(check_exists(command.node));
    const std::uint64_t last = state_.nodes.back()->id.value;
    const bool wire = state_.config.wire;
    if (state_.config.program && is_core_option(command.key)) {
      return has_no_call(command.node, command.key == "apply-latency" ? kv::NoteKind::kAppliesAtOnce
                                                                      : kv::NoteKind::kHasNoCall);
    }
    const bool unvalidated = !validates_changes(state_.config);
    const std::uint64_t least_limit = state_.least_session_limit();
    RAFT_TRY(set_option(state_.config, command.node, command.key, command.value, last));
    state_.was_unvalidated = state_.was_unvalidated || unvalidated;
    state_.least_earlier_session_limit = least_limit;
    state_.said_reads_safely = false;
    if (state_.config.wire != wire) {
      for (auto& [id, message] : state_.messages) state_.put_on_wire(message);
    }
    for (auto& slot : state_.nodes) {
      slot->disk.set_power_safe_overwrite(state_.options_of(slot->id).power_safe_overwrite);
      state_.schedule_apply(*slot);
      // Timeouts are equal only if the nodes also tick together.
      const bool is_named = command.node == raft::kNoNode || command.node == slot->id;
      if (command.key == "equal-timeouts" && is_named && state_.runs(*slot))
        state_.start_ticking(*slot);
    }
    reconfigure();
    return ok();
  }

 private:
  // Returns the node that will carry out the command. Resets its last_fact, so that the command's
  // effects do not name an older fact as their cause.
  NodeSlot& acting(NodeId id) {
    NodeSlot& slot = state_.node(id);
    slot.last_fact = 0;
    return slot;
  }

  // The node takes a snapshot of its own. Without a node, each one that runs does.
  Status compact_alone(NodeId node) {
    if (node != raft::kNoNode) RAFT_TRY(check_runs(node));
    for (const auto& one : state_.nodes) {
      if (!state_.runs(*one) || (node != raft::kNoNode && one->id != node)) continue;
      state_.cause = 0;
      NodeSlot& slot = acting(one->id);
      RAFT_TRY(slot.server->compact({}));
      state_.maintain(slot);
    }
    return ok();
  }

  // Passes changed options and mistakes to the running nodes.
  void reconfigure() {
    for (auto& slot : state_.nodes) {
      if (slot->server) slot->server->reconfigure(state_.server_options(*slot));
    }
  }

  bool asks_for_read_index(const Request& command) const {
    return state_.config.program &&
           (command.operation == Operation::kReadIndex || command.read == ReadMode::kIndex ||
            command.read == ReadMode::kLease);
  }

  // Reports that the user's own core does not support this command. Nothing changes. If the command
  // names no node, the first node that is not down reports it.
  Status has_no_call(NodeId id, kv::NoteKind remark = kv::NoteKind::kHasNoCall) {
    for (const auto& slot : state_.nodes) {
      // A fact carries its node's state, and a node that is down has none.
      if (!slot->server || (id != raft::kNoNode && slot->id != id)) continue;
      note(*slot, {.kind = remark});
      break;
    }
    return ok();
  }

  void note(const NodeSlot& slot, kv::Note told) {
    state_.tell_node(FactKind::kNote, slot, {}, std::move(told));
  }

  // Runs the node's Ready loop after a command. If the server refused the command, first reports
  // that as a fact. Returns ok in both cases.
  Status done_or_refused(NodeSlot& slot, kv::ErrorKind refused, kv::NoteKind does_not) {
    if (refused != kv::ErrorKind::kNone)
      note(slot, {.kind = does_not, .why = std::string(error_name(refused))});
    state_.drain(slot);
    return ok();
  }

  using Ends = std::vector<std::pair<Endpoint, Endpoint>>;

  Status check_exists(NodeId id) const {
    if (state_.has_node(id)) return ok();
    std::string there;
    for (const auto& slot : state_.nodes)
      there += (there.empty() ? "" : " ") + raft::node_name(slot->id);
    const std::string name = raft::node_name(id);
    return impossible(phrase("there is no node {1}; the nodes are {2}", name, there),
                      phrase("there is no node {1}", name));
  }

  Status check_runs(NodeId id) const {
    RAFT_TRY(check_exists(id));
    const NodeSlot& slot = state_.node(id);
    if (slot.server && slot.halted.empty() && !slot.paused) return ok();
    const Phrase state = state_words(slot);
    return impossible(
        slot.halted.empty() ? state : phrase("{1}: {2}", state, Phrase::of_key(slot.halted)),
        state);
  }

  // Returns the leader with the highest term. Commands for the whole cluster go to it.
  Result<NodeId> leader_that_runs() const {
    NodeId leader;
    raft::Term term;
    for (const auto& slot : state_.nodes) {
      const bool leads = slot->server && slot->halted.empty() &&
                         slot->server->raft().role() == raft::Role::kLeader;
      if (!leads || slot->server->raft().term() <= term) continue;
      leader = slot->id;
      term = slot->server->raft().term();
    }
    if (leader == raft::kNoNode)
      return impossible(phrase("there is no leader to ask for it"), phrase("there is no leader"));
    RAFT_TRY(check_runs(leader));
    return leader;
  }

  static Status check_under_way(const InFlight& message) {
    if (!message.waiting) return ok();
    return impossible(phrase("message m{1} has arrived at {2}, which is paused", message.id,
                             raft::node_name(message.to.node)));
  }

  // Returns the directed links from `from` to `to`. The endpoint `*` stands for any node.
  Result<Ends> all_ends(Endpoint from, Endpoint to) const {
    auto expand = [&](Endpoint end) -> std::vector<Endpoint> {
      if (end.client != 0 || end.node != raft::kNoNode) return {end};
      std::vector<Endpoint> all;
      for (const auto& slot : state_.nodes) all.push_back({slot->id, 0});
      return all;
    };
    for (const Endpoint& end : {from, to}) {
      if (end.client == 0 && end.node != raft::kNoNode) RAFT_TRY(check_exists(end.node));
    }
    Ends ends;
    for (const Endpoint& a : expand(from)) {
      for (const Endpoint& b : expand(to)) {
        if (a == b || (a.client != 0 && b.client != 0)) continue;
        ends.emplace_back(a, b);
      }
    }
    if (ends.empty()) {
      return words::invalid(phrase("a link joins two nodes, or a node and a client"));
    }
    return ends;
  }

  Status set_cut(Endpoint from, Endpoint to, bool both, bool cut) {
    RAFT_TRY_ASSIGN(Ends ends, all_ends(from, to));
    if (both) {
      RAFT_TRY_ASSIGN(const Ends back, all_ends(to, from));
      ends.insert(ends.end(), back.begin(), back.end());
    }
    for (const auto& [a, b] : ends) state_.link(a, b).cut = cut;
    state_.partition.clear();
    return ok();
  }

  template <class Whole>
  void set_mesh(const Whole& whole) {
    for (const auto& a : state_.nodes) {
      for (const auto& b : state_.nodes) {
        if (a != b) state_.link({a->id, 0}, {b->id, 0}).cut = !whole(a->id, b->id);
      }
    }
  }

  // Finds the message. If it waits for its sender's disk, also checks that it can be sent now.
  Result<std::uint64_t> find(const MessageSelector& selector) const {
    RAFT_TRY_ASSIGN(const std::uint64_t id, search(selector));
    const InFlight& found = state_.messages.at(id);
    if (found.unwritten_round == 0) return id;
    const NodeSlot& sender = std::as_const(state_).node(found.from.node);
    if (sender.paused || sender.server->disk_is_full()) {
      const std::string name = raft::node_name(sender.id);
      return impossible(
          sender.paused
              ? phrase("message m{1} waits for the disk of {2}, which is paused", id, name)
              : phrase("message m{1} waits for the disk of {2}, which is full", id, name));
    }
    if (state_.link_or_default(found.from, found.to).cut) {
      return impossible(phrase("message m{1} has not left, and its link is cut", id));
    }
    return id;
  }

  Result<std::uint64_t> search(const MessageSelector& selector) const {
    if (selector.id != 0) {
      if (state_.messages.contains(selector.id)) return selector.id;
      return impossible(phrase("message m{1} is not in flight", selector.id));
    }
    const MessagePattern pattern{selector.type, selector.from, selector.to};
    std::uint64_t seen = 0;
    for (const auto& [id, message] : state_.messages) {
      if (!pattern.matches(message.type, message.from, message.to)) continue;
      if (++seen == selector.nth) return id;
    }
    if (const Phrase why = pattern.why_impossible(); seen == 0 && !why.empty()) {
      return impossible(phrase("no such message is ever in flight: {1}", why));
    }
    return impossible(
        phrase("only {1} messages of the type {2} are in flight there", seen, selector.type));
  }

  InFlight take(std::uint64_t id) {
    InFlight message = state_.take(id);
    if (message.waiting) {
      std::erase_if(state_.node(message.to.node).waiting,
                    [id](const Waiting& item) { return item.message == id; });
    }
    return message;
  }

  Cluster::State& state_;
};

}  // namespace

Status Cluster::State::carry_out(const Command& command) {
  RAFT_TRY(check_dialect(config, command));
  return std::visit(Executor(*this), command);
}

}  // namespace sim
