// The settings of a cluster, from a scenario's header lines and from `set` commands.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "app/simulation/cluster/boot.h"
#include "app/simulation/cluster/compiled_once.h"
#include "app/simulation/cluster/time.h"
#include "app/simulation/models/models.h"
#include "raft/config.h"
#include "raft/result.h"
#include "raft/types.h"

namespace own {
class Program;
}

namespace sim {

inline constexpr std::uint64_t kMaxNodes = 9;

// The options of one node, which `set` changes.
struct NodeOptions {
  std::uint64_t election_tick = 10;
  std::uint64_t heartbeat_tick = 1;
  bool pre_vote = false;
  bool check_quorum = false;
  std::uint64_t max_size_per_message = 1048576;  // bytes; 0: one entry per message
  std::uint64_t max_inflight = 256;
  std::uint64_t max_inflight_bytes = 0;    // 0: no limit
  std::uint64_t max_uncommitted_size = 0;  // bytes; 0: no limit
  std::uint64_t max_committed_size = 1048576;
  bool fast_backtracking = true;
  raft::ReadMode read_mode = raft::ReadMode::kSafe;  // the default for reads
  bool proposal_forwarding = true;
  bool step_down_on_removal = true;
  bool conf_change_validation = true;
  bool answer_old_terms = false;
  std::uint64_t log_gc_count = 0;  // a leader compacts at this many applied entries; 0: never
  std::uint64_t log_gc_bytes = 0;  // a leader compacts at this many bytes of log; 0: never
  std::uint64_t session_limit = 1000;
  std::uint64_t snapshot_chunk = 65536;  // bytes
  std::uint64_t snapshot_window = 4;     // unanswered chunks per transfer
  std::uint64_t snapshot_streams = 2;    // transfers at a time; 0: no limit
  std::uint64_t snapshot_rate = 0;       // bytes per tick; 0: no limit
  Duration sync_latency{100};
  Duration apply_latency{};    // how long committed entries wait before they are applied
  bool aligned_ticks = false;  // `set tick-phase aligned`
  bool power_safe_overwrite = false;
  bool equal_timeouts = false;  // it also aligns the ticks
  // It is the same for all nodes, and no `set` changes it. See with_dialect().
  raft::Dialect dialect = raft::Dialect::kEtcd;
  bool is_figure_2() const { return dialect == raft::Dialect::kFigure2; }
  bool operator==(const NodeOptions&) const = default;
};

struct ClusterConfig {
  RAFTARIUM_COMPILED_ONCE(ClusterConfig);

  std::uint64_t seed = 1;
  std::uint64_t nodes = 5;  // 1 to kMaxNodes
  // The model version whose rules the run follows. It is not part of any digest.
  std::uint64_t rules = kModelVersion;
  Duration client_timeout{20000};
  // If set, messages between nodes travel as bytes (raft/eraft.proto). This changes no behaviour,
  // so it is not part of any digest.
  bool wire = false;
  // If set, the invariants are checked under models 5 to 7, too. It is not part of any digest.
  bool check_invariants = false;
  // options[i] belongs to node i + 1. Entries beyond `nodes` are for nodes that are added later.
  std::vector<NodeOptions> options{kMaxNodes};
  // The folder of real database files (n1.sqlite and so on), or empty for simulated disks. Nodes
  // continue from existing files. Real files are not recorded, and disk faults do not work on them.
  std::string disk_directory;
  // The user's own consensus core, which all nodes run. Null selects the built-in core.
  std::shared_ptr<own::Program> program;
  // The `boot` lines, by node. If there are any, all nodes boot from the drawing.
  std::vector<Boot> boots;
  raft::Dialect dialect() const {
    return options.empty() ? raft::Dialect::kEtcd : options.front().dialect;
  }
  bool is_figure_2() const { return dialect() == raft::Dialect::kFigure2; }
  bool operator==(const ClusterConfig&) const = default;
};

// Returns `config` in that dialect. If that is another one, each option that the dialects treat
// differently gets its default there.
ClusterConfig with_dialect(ClusterConfig config, raft::Dialect dialect);

// The apply-latency of a new run that somebody watches. It shows that commit and apply are two
// steps.
inline constexpr Duration kVisibleApplyLatency{500};
// Gives it to all nodes, unless they run an own core.
ClusterConfig with_visible_applying(ClusterConfig config);
// True if the nodes run an own core, which applies at once, although apply-latency is set.
bool ignores_apply_latency(const ClusterConfig& config);

// Sets the option `key` for `node`, or for all nodes if `node` is 0. Cluster-wide options require
// node 0. `last_node` is the highest existing node id; pass 0 to use config.nodes. Errors name the
// key, the value and the allowed values.
Status set_option(ClusterConfig& config, raft::NodeId node, std::string_view key,
                  std::string_view value, std::uint64_t last_node = 0);

// An option's key and its value as text. option_values() lists them in the order of the
// documentation.
struct OptionValue {
  std::string key;
  std::string value;
  std::string_view expects{};  // the allowed values in words, such as "safe or lease"
};
std::vector<OptionValue> option_values(const ClusterConfig& config, raft::NodeId node);

// True if only the built-in core has the option, so it cannot be set for a user's program.
bool is_core_option(std::string_view key);

// True if the dialect figure-2 allows only one value of the option.
bool is_fixed_in_figure_2(std::string_view key);

// True if every node has conf-change-validation on.
bool validates_changes(const ClusterConfig& config);

}  // namespace sim
