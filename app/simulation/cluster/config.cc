#include "app/simulation/cluster/config.h"

#include <algorithm>
#include <array>
#include <optional>

#include "app/simulation/cluster/cluster_state.h"
#include "app/simulation/cluster/dialect.h"
#include "app/support/words/error.h"
#include "app/support/words/tr.h"
#include "raft/node_name.h"

namespace sim {

using words::phrase;
using words::tr_later;

namespace {

std::optional<std::uint64_t> parse_number(std::string_view text) {
  if (text.empty() || text.size() > 18) return std::nullopt;
  std::uint64_t value = 0;
  for (const char c : text) {
    if (c < '0' || c > '9') return std::nullopt;
    value = value * 10 + static_cast<std::uint64_t>(c - '0');
  }
  return value;
}

// Parses a number of ticks with at most three decimals. "0.35" gives 350 thousandths of a tick.
std::optional<Duration> parse_duration(std::string_view text) {
  const std::size_t dot = text.find('.');
  const auto whole = parse_number(text.substr(0, dot));
  if (!whole || *whole > 1'000'000'000) return std::nullopt;
  if (dot == std::string_view::npos) return ticks(*whole);
  std::string decimals(text.substr(dot + 1));
  if (decimals.size() > 3) return std::nullopt;
  const auto fraction = parse_number(decimals);
  if (!fraction) return std::nullopt;
  decimals.append(3 - decimals.size(), '0');
  return Duration{*whole * 1000 + *parse_number(decimals)};
}

// Describes how to parse and print one option of a node or of the cluster.
template <class Of>
struct OptionOf {
  std::string_view key;
  std::string_view expects;
  bool (*set)(Of&, std::string_view);
  std::string (*print)(const Of&);
  bool of_core = false;  // see is_core_option()
  bool of_etcd = false;  // the dialect figure-2 allows only its default
};
using Option = OptionOf<NodeOptions>;
using ClusterOption = OptionOf<ClusterConfig>;

template <std::uint64_t NodeOptions::*Field, std::uint64_t Least>
constexpr Option number_option(std::string_view key, std::string_view expects) {
  const auto set = [](NodeOptions& options, std::string_view text) {
    const auto value = parse_number(text);
    if (!value || *value < Least || *value > 1'000'000'000) return false;
    options.*Field = *value;
    return true;
  };
  return {key, expects, set,
          [](const NodeOptions& options) { return std::to_string(options.*Field); }};
}

bool read_switch(bool& field, std::string_view text) {
  if (text != "on" && text != "off") return false;
  field = text == "on";
  return true;
}

template <bool NodeOptions::*Field>
constexpr Option switch_option(std::string_view key) {
  return {
      key, tr_later("on or off"),
      [](NodeOptions& options, std::string_view text) { return read_switch(options.*Field, text); },
      [](const NodeOptions& options) { return std::string(options.*Field ? "on" : "off"); }};
}

constexpr Option core_only(Option option) {
  option.of_core = true;
  return option;
}

constexpr Option etcd_only(Option option) {
  option.of_etcd = true;
  return option;
}

bool set_client_timeout(ClusterConfig& config, std::string_view text) {
  const auto value = parse_duration(text);
  if (!value || value->millis == 0) return false;
  config.client_timeout = *value;
  return true;
}

template <Duration NodeOptions::*Field>
constexpr Option latency_option(std::string_view key) {
  const auto set = [](NodeOptions& options, std::string_view text) {
    const auto value = parse_duration(text);
    if (value) options.*Field = *value;
    return value.has_value();
  };
  return {key, tr_later("a number of ticks with at most three decimals"), set,
          [](const NodeOptions& options) { return short_text(options.*Field); }};
}

bool set_tick_phase(NodeOptions& options, std::string_view text) {
  if (text != "random" && text != "aligned") return false;
  options.aligned_ticks = text == "aligned";
  return true;
}

bool set_read_mode(NodeOptions& options, std::string_view text) {
  if (text != "safe" && text != "lease") return false;
  options.read_mode = text == "lease" ? raft::ReadMode::kLease : raft::ReadMode::kSafe;
  return true;
}

using O = NodeOptions;
constexpr std::array kOptions = {
    number_option<&O::election_tick, 2>(
        "election-tick", tr_later("a number of ticks from 2 to 1000000000, above heartbeat-tick")),
    number_option<&O::heartbeat_tick, 1>("heartbeat-tick",
                                         tr_later("a number of ticks from 1, below election-tick")),
    core_only(switch_option<&O::equal_timeouts>("equal-timeouts")),
    etcd_only(core_only(switch_option<&O::pre_vote>("pre-vote"))),
    etcd_only(core_only(switch_option<&O::check_quorum>("check-quorum"))),
    core_only(number_option<&O::max_size_per_message, 0>("max-size-per-msg",
                                                         tr_later("a number of bytes"))),
    etcd_only(core_only(number_option<&O::max_inflight, 1>(
        "max-inflight", tr_later("a number of messages, at least 1")))),
    etcd_only(core_only(number_option<&O::max_inflight_bytes, 0>(
        "max-inflight-bytes", tr_later("a number of bytes, 0 for no limit")))),
    etcd_only(core_only(number_option<&O::max_uncommitted_size, 0>(
        "max-uncommitted-size", tr_later("a number of bytes, 0 for no limit")))),
    core_only(number_option<&O::max_committed_size, 0>(
        "max-committed-size", tr_later("a number of bytes, 0 for no limit"))),
    core_only(switch_option<&O::fast_backtracking>("fast-backtracking")),
    etcd_only(core_only({"read-mode", tr_later("safe or lease"), set_read_mode,
                         [](const O& o) {
                           return std::string(o.read_mode == raft::ReadMode::kLease ? "lease"
                                                                                    : "safe");
                         }})),
    etcd_only(core_only(switch_option<&O::proposal_forwarding>("proposal-forwarding"))),
    etcd_only(core_only(switch_option<&O::step_down_on_removal>("step-down-on-removal"))),
    etcd_only(core_only(switch_option<&O::conf_change_validation>("conf-change-validation"))),
    etcd_only(core_only(switch_option<&O::answer_old_terms>("answer-old-terms"))),
    number_option<&O::log_gc_count, 0>("log-gc-count", tr_later("a number of entries, 0 for none")),
    number_option<&O::log_gc_bytes, 0>("log-gc-bytes", tr_later("a number of bytes, 0 for none")),
    number_option<&O::session_limit, 0>("session-limit",
                                        tr_later("a number of sessions, 0 for no limit")),
    number_option<&O::snapshot_chunk, 1>("snapshot-chunk",
                                         tr_later("a number of bytes, at least 1")),
    etcd_only(number_option<&O::snapshot_window, 1>("snapshot-window",
                                                    tr_later("a number of chunks, at least 1"))),
    etcd_only(number_option<&O::snapshot_streams, 0>(
        "snapshot-streams", tr_later("a number of transfers, 0 for no limit"))),
    etcd_only(number_option<&O::snapshot_rate, 0>(
        "snapshot-rate", tr_later("a number of bytes a tick, 0 for no limit"))),
    latency_option<&O::sync_latency>("sync-latency"),
    core_only(latency_option<&O::apply_latency>("apply-latency")),
    Option{"tick-phase", tr_later("random or aligned"), set_tick_phase,
           [](const O& o) { return std::string(o.aligned_ticks ? "aligned" : "random"); }},
    switch_option<&O::power_safe_overwrite>("power-safe-overwrite"),
};

constexpr std::array kClusterOptions = {
    ClusterOption{
        "client-timeout", tr_later("a number of ticks above 0 with at most three decimals"),
        set_client_timeout, [](const ClusterConfig& c) { return short_text(c.client_timeout); }},
    ClusterOption{"wire", tr_later("on or off"),
                  [](ClusterConfig& c, std::string_view text) { return read_switch(c.wire, text); },
                  [](const ClusterConfig& c) { return std::string(c.wire ? "on" : "off"); }},
    ClusterOption{
        "check-invariants", tr_later("on or off"),
        [](ClusterConfig& c, std::string_view text) {
          return read_switch(c.check_invariants, text);
        },
        [](const ClusterConfig& c) { return std::string(c.check_invariants ? "on" : "off"); }},
};

// `expects` is a text that zh.po translates.
Error bad_value(std::string_view key, std::string_view value, std::string_view expects) {
  return words::invalid(phrase("the value '{1}' does not fit {2}: expected {3}", value, key,
                               words::Phrase::of_key(std::string(expects))));
}

}  // namespace

ClusterConfig with_dialect(ClusterConfig config, raft::Dialect dialect) {
  if (config.dialect() == dialect) return config;
  NodeOptions usual;
  if (dialect == raft::Dialect::kFigure2) {
    usual.fast_backtracking = false;
    usual.answer_old_terms = true;
    usual.snapshot_window = 1;
    usual.snapshot_streams = 0;
  }
  config.options.resize(kMaxNodes);
  for (NodeOptions& options : config.options) {
    options.dialect = dialect;
    options.fast_backtracking = usual.fast_backtracking;
    for (const Option& option : kOptions) {
      if (option.of_etcd) option.set(options, option.print(usual));
    }
  }
  return config;
}

ClusterConfig with_visible_applying(ClusterConfig config) {
  for (NodeOptions& options : config.options)
    options.apply_latency = config.program ? Duration{} : kVisibleApplyLatency;
  return config;
}

bool ignores_apply_latency(const ClusterConfig& config) {
  return config.program &&
         std::any_of(config.options.begin(), config.options.end(),
                     [](const NodeOptions& options) { return options.apply_latency.millis > 0; });
}

bool is_core_option(std::string_view key) {
  return std::any_of(kOptions.begin(), kOptions.end(),
                     [key](const Option& option) { return option.key == key && option.of_core; });
}

bool is_fixed_in_figure_2(std::string_view key) {
  return std::any_of(kOptions.begin(), kOptions.end(),
                     [key](const Option& option) { return option.key == key && option.of_etcd; });
}

Status set_option(ClusterConfig& config, raft::NodeId node, std::string_view key,
                  std::string_view value, std::uint64_t last_node) {
  if (node.value > std::max(config.nodes, last_node)) {
    return words::error_of(Code::kNotFound, phrase("there is no node {1}", raft::node_name(node)));
  }
  for (const ClusterOption& option : kClusterOptions) {
    if (option.key != key) continue;
    ClusterConfig changed = config;
    if (!option.set(changed, value)) return bad_value(key, value, option.expects);
    if (node != raft::kNoNode) {
      return words::invalid(phrase("{1} holds for all, not for one node", key));
    }
    config = std::move(changed);
    return ok();
  }
  const auto option =
      std::find_if(kOptions.begin(), kOptions.end(), [&](const Option& o) { return o.key == key; });
  if (option == kOptions.end()) {
    std::string known;
    for (const ClusterOption& o : kClusterOptions) known += std::string(o.key) + ", ";
    for (const Option& o : kOptions) known += std::string(o.key) + ", ";
    known.resize(known.size() - 2);
    return words::invalid(phrase("there is no option '{1}'; the options are {2}", key, known));
  }
  config.options.resize(kMaxNodes);
  ClusterConfig changed = config;
  for (std::uint64_t i = 0; i < kMaxNodes; ++i) {
    if (node != raft::kNoNode && node.value != i + 1) continue;
    NodeOptions& options = changed.options[i];
    if (!option->set(options, value)) return bad_value(key, value, option->expects);
    if (option->of_etcd && config.is_figure_2() && options != config.options[i]) {
      return needs_etcd(
          phrase("{1} is always {2} in the paper's Raft", key, option->print(config.options[i])));
    }
    if (options.election_tick <= options.heartbeat_tick) {
      return bad_value(key, value, tr_later("election-tick above heartbeat-tick"));
    }
    if (options.read_mode == raft::ReadMode::kLease && !options.check_quorum) {
      return bad_value(key, value,
                       tr_later("check-quorum on while read-mode is lease (set it first)"));
    }
    if (options.max_inflight_bytes > 0 &&
        options.max_inflight_bytes < options.max_size_per_message) {
      return bad_value(key, value, tr_later("max-inflight-bytes 0, or not below max-size-per-msg"));
    }
  }
  config = std::move(changed);
  return ok();
}

std::vector<OptionValue> option_values(const ClusterConfig& config, raft::NodeId node) {
  std::vector<OptionValue> out;
  const std::uint64_t at = node.value == 0 ? 0 : node.value - 1;
  const NodeOptions options = at < config.options.size() ? config.options[at] : NodeOptions{};
  for (const Option& option : kOptions)
    out.push_back({std::string(option.key), option.print(options), option.expects});
  if (node != raft::kNoNode) return out;
  for (const ClusterOption& option : kClusterOptions)
    out.push_back({std::string(option.key), option.print(config), option.expects});
  return out;
}

RAFTARIUM_COMPILE_HERE(ClusterConfig);

bool validates_changes(const ClusterConfig& config) {
  return std::all_of(config.options.begin(), config.options.end(),
                     [](const NodeOptions& node) { return node.conf_change_validation; });
}

}  // namespace sim
