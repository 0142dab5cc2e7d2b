#include "app/checking/fuzz/dice.h"

#include <algorithm>

#include "app/checking/fuzz/plan.h"
#include "raft/node_name.h"

namespace fuzz {
namespace {

using sim::NodeId;

std::vector<std::string_view> split(std::string_view text, std::string_view at) {
  std::vector<std::string_view> parts;
  for (std::size_t end = text.find(at); end != std::string_view::npos; end = text.find(at)) {
    parts.push_back(text.substr(0, end));
    text.remove_prefix(end + at.size());
  }
  parts.push_back(text);
  return parts;
}

// These commands have many forms each, so more runs have them, and have them more often.
bool has_many_forms(std::string_view word) {
  return word == "crash" || word == "change" || word == "disk" || word == "set" || word == "put" ||
         word == "get" || word == "compact";
}

}  // namespace

std::vector<const scenario::CommandRow*> cluster_commands() {
  constexpr std::uint64_t kCommands = (std::uint64_t{1} << std::variant_size_v<sim::AnyCommand>)-1;
  std::vector<const scenario::CommandRow*> rows;
  for (const scenario::CommandRow& row : scenario::command_table()) {
    if ((row.syntax.types & kCommands) != 0) rows.push_back(&row);
  }
  return rows;
}

Dice::Dice(raft::Rng rng, std::uint64_t nodes)
    : rng_(rng),
      taste_(rng_.below(UINT32_MAX)),
      keys_(rng_.between(1, 3)),
      victim_{rng_.between(1, nodes)},
      victims_in_four_(rng_.below(4)),
      outdates_(rng_.chance(1, 4)) {
  const std::uint64_t one_in = pick<std::uint64_t>(rng_, {4, 12, 40});
  while (rows_.empty()) {
    for (const scenario::CommandRow* row : cluster_commands()) {
      const bool many = has_many_forms(row->help.word);
      const bool needed = outdates_ && row->help.word == "change";
      if (needed || (many ? rng_.chance(3, 5) : rng_.chance(1, one_in)))
        rows_.insert(rows_.end(), rng_.between(1, many ? 8 : 4), row);
    }
  }
  const std::uint64_t options_in = pick<std::uint64_t>(rng_, {2, 4, 8});
  for (const sim::OptionValue& known : sim::option_values({}, raft::kNoNode)) {
    // Correct Raft may never elect a leader with equal timeouts.
    if (known.key == "equal-timeouts") continue;
    // A latency changes the order of events, and so matters together with everything else.
    const bool latency = known.key.ends_with("latency");
    const bool often = latency || (outdates_ && known.key == "election-tick");
    if (rng_.chance(1, often ? 2 : options_in)) options_.push_back(known);
  }
}

sim::Duration Dice::time_up_to(sim::Duration most) {
  const std::uint64_t halvings = rng_.below(8);
  return {rng_.between(most.millis >> (halvings + 1), most.millis >> halvings)};
}

std::uint64_t Dice::form(std::uint64_t topic, std::uint64_t forms) {
  raft::Rng preference(taste_, topic);
  std::uint64_t chosen = preference.below(forms);
  for (std::uint64_t further = rng_.below(3); further > 0; --further)
    chosen = preference.below(forms);
  return chosen;
}

NodeId Dice::any_node() { return view_->nodes[rng_.below(view_->nodes.size())].id; }

NodeId Dice::node() {
  if (rng_.chance(victims_in_four_, 4)) return victim_;
  const NodeId any = any_node();
  const NodeId chosen = pick(rng_, {focus_, focus_, focus_, view_->leader, any});
  return chosen == raft::kNoNode ? any : chosen;
}

std::vector<sim::Boot> Dice::logs(std::uint64_t nodes) {
  std::vector<sim::Boot> boots;
  for (std::uint64_t id = 1; id <= nodes; ++id) boots.push_back({{id}});
  const auto rank = [](const sim::Boot& of) {
    return std::pair(of.log.empty() ? raft::Term{} : of.log.back(), of.log.size());
  };
  const std::uint64_t terms = rng_.between(1, 8);
  for (std::uint64_t term = 1; term <= terms; ++term) {
    sim::Boot& leader = boots[rng_.below(nodes)];
    const auto votes = std::count_if(boots.begin(), boots.end(), [&](const sim::Boot& voter) {
      return rank(voter) <= rank(leader);
    });
    if (2 * static_cast<std::uint64_t>(votes) <= nodes) continue;
    leader.log.insert(leader.log.end(), rng_.between(1, 4), {term});
    for (sim::Boot& follower : boots) {
      const auto sent =
          leader.log.begin() + static_cast<std::ptrdiff_t>(rng_.below(leader.log.size() + 1));
      const bool differs =
          std::mismatch(leader.log.begin(), sent, follower.log.begin(), follower.log.end()).first !=
          sent;
      if (differs && rng_.chance(2, 3)) follower.log.assign(leader.log.begin(), sent);
    }
  }
  return boots;
}

// `expects` either lists the values, as "on or off" does, or describes a number.
std::string Dice::option_value(std::string_view expects) {
  if (!expects.starts_with("a number")) {
    const auto values = split(expects, " or ");
    return std::string(values[rng_.below(values.size())]);
  }
  if (expects.find("decimals") != std::string_view::npos)
    return pick(rng_, {"0", "0.001", "0.3", "1", "2", "3", "5", "8", "15", "30"});
  return pick(rng_,
              {"0", "1", "1", "2", "3", "4", "6", "9", "16", "25", "64", "300", "1000000000"});
}

sim::SetOption Dice::option(const sim::OptionValue& of) {
  const NodeId one = node();
  return {rng_.chance(1, 2) ? one : raft::kNoNode, of.key, option_value(of.expects)};
}

std::vector<sim::SetOption> Dice::first_options(const sim::ClusterView& view) {
  view_ = &view;
  std::vector<sim::SetOption> out;
  for (const sim::OptionValue& known : options_) {
    if (known.key == "read-mode") out.push_back({{}, "check-quorum", "on"});  // a lease needs it
    for (std::uint64_t times = rng_.between(1, 2); times > 0; --times) out.push_back(option(known));
  }
  return out;
}

// Fills in one word of a command's usage, such as "nX->nY" or "lan|wan".
std::string Dice::filled_word(std::string_view word) {
  const auto choices = split(word, "|");
  word = choices[rng_.below(choices.size())];
  if (word == "nX") return raft::node_name(node());
  if (word == "nX->nY") {
    std::string ends[] = {raft::node_name(node()), raft::node_name(any_node())};
    if (rng_.chance(1, 4)) ends[1] = pick(rng_, {"*", "*", "c1", "c101"});
    if (rng_.chance(1, 2)) std::swap(ends[0], ends[1]);
    return ends[0] + "->" + ends[1];
  }
  if (word == "mK") {
    if (view_->messages.empty()) return {};
    return "m" + std::to_string(view_->messages[rng_.below(view_->messages.size())].id);
  }
  if (word.starts_with("K")) return key();
  if (word == "OLD") return "v" + std::to_string(values_);
  if (word == "V" || word == "NEW") return "v" + std::to_string(++values_);
  if (word == "N") return std::to_string(rng_.between(1, 4));
  if (word == "N/M") return pick(rng_, {"1/4", "1/2", "9/10", "10/9", "2/1", "4/1"});
  return std::string(word);
}

// Fills in the first form of a usage, without its optional parts.
std::string Dice::filled_usage(std::string_view usage) {
  std::string line;
  for (const std::string_view word : split(split(split(usage, " | ")[0], " [")[0], " "))
    line += filled_word(word) + " ";
  return line;
}

std::optional<sim::Command> Dice::command(const sim::ClusterView& view, NodeId focus) {
  view_ = &view;
  focus_ = focus;
  const scenario::CommandHelp& help = rows_[rng_.below(rows_.size())]->help;
  // These need more knowledge of the cluster than their usage has.
  if (help.word == "crash") return crash();
  if (help.word == "disk") return disk_fault();
  if (help.word == "change") return change();
  if (help.word == "partition") return partition();
  if (help.word == "links") return mesh();
  if (help.word == "link") return link();
  if (help.word == "clients") return workload(view);
  if (help.word == "compact") {
    const std::uint64_t drawn = rng_.below(view.commit.value + 2);
    const std::uint64_t to = view.config.is_figure_2() ? 0 : drawn;
    return rng_.chance(1, 2) ? sim::Compact{} : sim::Compact{node(), to};
  }
  if (help.word == "set") {
    if (options_.empty()) return std::nullopt;
    return option(options_[rng_.below(options_.size())]);
  }
  std::string line = filled_usage(help.usage);
  if (help.word == "delay") line += std::to_string(rng_.between(1, 40));
  Result<sim::Command> command = scenario::parse_command(line);
  if (!command) return std::nullopt;
  if (auto* request = std::get_if<sim::Request>(&*command)) vary(*request);
  if (auto* cut = std::get_if<sim::Cut>(&*command)) cut->both = rng_.chance(1, 2);
  return *std::move(command);
}

std::vector<sim::Command> Dice::companions(const sim::Command& command) {
  if (outdates_ && sim::is_one_of<sim::Change>(command)) return {sim::Cut{{victim_}, {}, true}};
  const auto* fault = std::get_if<sim::DiskFault>(&command);
  if (fault == nullptr || fault->kind != sim::DiskFaultKind::kFullAt) return {};
  // This cas fails, so its long entry needs room in the log, but in no snapshot.
  sim::Request write;
  write.operation = sim::Operation::kCas;
  write.key = write.value = "long";
  write.expect = std::string(rng_.between(1, 12000), 'v');
  if (rng_.chance(1, 3)) return {write};
  return {write, sim::DiskFault{fault->node, sim::DiskFaultKind::kSyncError, rng_.below(8)}};
}

void Dice::vary(sim::Request& request) {
  if (request.operation == sim::Operation::kReadIndex) return;
  if (rng_.chance(1, 2)) request.via = node();
  if (sim::is_read(request.operation)) request.read = read_mode();
  if (!rng_.chance(1, 12)) return;
  const std::uint64_t field = rng_.below(3);
  if (field == 0) request.term = rng_.between(1, view_->term.value + 1);
  if (field == 1) request.conf_version = rng_.between(1, 3);
  if (field == 2) request.store = any_node();
}

sim::ReadMode Dice::read_mode() {
  const auto drawn = static_cast<sim::ReadMode>(form(1, 4));
  return view_->config.is_figure_2() ? sim::ReadMode::kDefault : drawn;
}

sim::Workload Dice::workload(const sim::ClusterView& view) {
  view_ = &view;
  using sim::Operation;
  sim::Workload out{pick<std::uint64_t>(rng_, {0, 1, 1, 2, 4})};
  out.options.operations.insert(out.options.operations.end(),
                                {Operation::kDelete, Operation::kScan});
  out.options.keys = keys_;
  out.options.think = {{500}, sim::ticks(pick<std::uint64_t>(rng_, {2, 10, 40}))};
  out.options.read = read_mode();
  return out;
}

sim::Crash Dice::crash() {
  using sim::CrashPoint;
  sim::Crash out{node()};
  if (rng_.chance(1, 6)) out.lose = sim::Lose::kNothing;
  if (rng_.chance(1, 3))
    out.at = static_cast<CrashPoint>(form(2, static_cast<int>(CrashPoint::kIo) + 1));
  if (out.at == CrashPoint::kSnapshotChunk) out.nth = rng_.between(1, 3);
  if (out.at == CrashPoint::kIo) out.nth = rng_.between(1, 40);
  return out;
}

sim::DiskFault Dice::disk_fault() {
  using Kind = sim::DiskFaultKind;
  const sim::NodeView& at = *view_->node(node());
  sim::DiskFault out{at.id, static_cast<Kind>(form(3, static_cast<int>(Kind::kOk)))};
  // A node goes on with these, and so gets into the most states.
  if (form(4, 2) == 0) out.kind = pick(rng_, {Kind::kFull, Kind::kFullAt, Kind::kRotLog});
  const bool counts = out.kind == Kind::kWriteError || out.kind == Kind::kSyncError;
  if (counts) out.after = rng_.below(12);
  if (counts || out.kind == Kind::kReadError) out.always = rng_.chance(1, 3);
  if (out.kind == Kind::kFullAt) out.bytes = at.disk_bytes + 4096 * rng_.below(12);
  if (out.kind == Kind::kRotLog)
    out.index = rng_.between(at.first.value, std::max(at.first, at.last).value);
  if (out.kind == Kind::kRotKv) out.key = key();
  return out;
}

sim::Change Dice::change() {
  using Type = raft::ConfChangeType;
  sim::Change out;
  const raft::ConfState& members = *view_->members();
  if (rng_.chance(members.outgoing.empty() ? 1 : 24, 32)) return out;  // leaves the joint phase
  const std::uint64_t highest = std::min(view_->nodes.back().id.value + 2, sim::kMaxNodes);
  auto& changes = out.change.changes;
  // A new node replaces the leader, so that the next leader may be a stranger to the victim.
  const NodeId newcomer{view_->nodes.size() + 1};
  if (outdates_ && rng_.chance(2, 3) && newcomer != view_->leader) {
    changes = {{Type::kRemoveNode, view_->leader}, {Type::kAddNode, newcomer}};
    return out;
  }
  for (std::uint64_t count = 1 + form(5, 4); count > 0; --count) {
    const NodeId id = rng_.chance(1, 2) ? node() : NodeId{rng_.between(1, highest)};
    const bool votes = std::count(members.voters.begin(), members.voters.end(), id) != 0;
    const Type usual = votes ? Type::kRemoveNode : Type::kAddNode;
    const Type odd =
        pick(rng_, {Type::kAddLearner, Type::kAddLearner, Type::kRemoveNode, Type::kAddNode});
    const bool named = std::any_of(changes.begin(), changes.end(),
                                   [id](const auto& one) { return one.node == id; });
    if (!named) changes.push_back({rng_.chance(1, 4) ? odd : usual, id});
  }
  out.first_version = changes.size() == 1 && rng_.chance(1, 4);
  if (!out.first_version && rng_.chance(1, 4))
    out.change.transition =
        pick(rng_, {raft::ConfTransition::kImplicit, raft::ConfTransition::kExplicit});
  return out;
}

sim::Partition Dice::partition() {
  const NodeId first = node();
  const std::uint64_t one_in = pick<std::uint64_t>(rng_, {2, 3, 100});
  std::vector<NodeId> group;
  for (const sim::NodeView& other : view_->nodes) {
    if (other.id == first || rng_.chance(1, one_in)) group.push_back(other.id);
  }
  return {{group}};
}

sim::LinksOnly Dice::mesh() {
  sim::LinksOnly out;
  for (const sim::NodeView& a : view_->nodes) {
    for (const sim::NodeView& b : view_->nodes) {
      if (a.id < b.id && (out.links.empty() || rng_.chance(1, 2)))
        out.links.emplace_back(a.id, b.id);
    }
  }
  return out;
}

sim::SetLink Dice::link() {
  sim::SetLink out{{node()}, {}, {}, {}, {}};
  if (rng_.chance(1, 2)) out.to = {any_node()};
  if (rng_.chance(1, 2)) std::swap(out.from, out.to);
  const std::uint64_t quality = form(6, 3);
  if (quality == 0) out.delay = sim::DelayRange{{10}, sim::ticks(rng_.between(1, 20))};
  if (quality == 1) out.loss = sim::Ratio{1, rng_.between(2, 6)};
  if (quality == 2) out.duplicate = sim::Ratio{1, 2};
  return out;
}

}  // namespace fuzz
