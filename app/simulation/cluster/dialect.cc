#include "app/simulation/cluster/dialect.h"

#include <algorithm>
#include <array>
#include <variant>

#include "app/support/words/error.h"

namespace sim {

using words::phrase;
using words::Phrase;

namespace {

// These break rules that the paper's Raft does not have.
constexpr std::array kMistakesOfEtcd = {
    raft::Mistake::kPreVoteCounts,         raft::Mistake::kReadBeforeOwnCommit,
    raft::Mistake::kReadContextReused,     raft::Mistake::kLeaseFromReply,
    raft::Mistake::kReadBeforeApply,       raft::Mistake::kChangeBeforeOwnCommit,
    raft::Mistake::kSeveralChangesPending, raft::Mistake::kRotTruncates,
    raft::Mistake::kSnapshotUnchecked};

// Says why figure 2 has no such command. Most commands work in both dialects.
struct Figure2Lacks {
  static Phrase read_index() {
    return phrase("figure 2 has no read index and no lease, so a read goes through the log");
  }
  static Phrase of(ReadMode read) {
    return read == ReadMode::kIndex || read == ReadMode::kLease ? read_index() : Phrase();
  }

  Phrase operator()(const auto& /*command*/) const { return {}; }
  Phrase operator()(const Request& request) const {
    return request.operation == Operation::kReadIndex ? read_index() : of(request.read);
  }
  Phrase operator()(const Workload& workload) const { return of(workload.options.read); }
  Phrase operator()(const Change& /*command*/) const {
    return phrase("figure 2 has no changes of members");
  }
  Phrase operator()(const Transfer& /*command*/) const {
    return phrase("figure 2 has no transfer of leadership");
  }
  Phrase operator()(const ForgetLeader& /*command*/) const {
    return phrase(
        "in figure 2, knowing a leader holds back no vote, so forgetting it changes nothing");
  }
  Phrase operator()(const Compact& compact) const {
    if (compact.to == 0) return {};
    return phrase("in the paper, a snapshot covers all applied entries, so no index can be chosen");
  }
  Phrase operator()(const Crash& crash) const {
    if (crash.at != CrashPoint::kMidApply) return {};
    return phrase("in figure 2, applying an entry writes nothing to the disk");
  }
  Phrase operator()(const DiskFault& fault) const {
    const bool rots = fault.kind == DiskFaultKind::kRotLog ||
                      fault.kind == DiskFaultKind::kRotVote || fault.kind == DiskFaultKind::kRotKv;
    return rots ? phrase("figure 2 has no rule that repairs a rotten disk") : Phrase();
  }
  Phrase operator()(const SetMistake& set) const {
    if (!set.on || std::count(kMistakesOfEtcd.begin(), kMistakesOfEtcd.end(), set.mistake) == 0)
      return {};
    return phrase("the mistake {1} breaks a rule that figure 2 does not have",
                  raft::mistake_name(set.mistake));
  }
};

}  // namespace

std::string_view dialect_name(raft::Dialect dialect) {
  return dialect == raft::Dialect::kFigure2 ? "figure-2" : "etcd";
}

std::optional<raft::Dialect> dialect_of(std::string_view name) {
  for (const raft::Dialect dialect : {raft::Dialect::kEtcd, raft::Dialect::kFigure2}) {
    if (name == dialect_name(dialect)) return dialect;
  }
  return std::nullopt;
}

Phrase dialect_words(raft::Dialect dialect) {
  return dialect == raft::Dialect::kFigure2 ? phrase("Raft as in figure 2")
                                            : phrase("Raft as in etcd");
}

raft::MessageType handled_as(raft::MessageType type, raft::Dialect dialect) {
  using enum raft::MessageType;
  if (dialect == raft::Dialect::kEtcd) return type;
  return type == kHeartbeat ? kAppend : type == kHeartbeatReply ? kAppendReply : type;
}

Error needs_etcd(const Phrase& why) {
  return words::error_of(Code::kInvalidArgument,
                         phrase("{1}; for that, start a run with the line: dialect etcd", why),
                         why);
}

Phrase why_not_in_dialect(const ClusterConfig& config, const Command& command) {
  return config.is_figure_2() ? std::visit(Figure2Lacks(), command) : Phrase();
}

Status check_dialect(const ClusterConfig& config, const Command& command) {
  const Phrase why = why_not_in_dialect(config, command);
  return why.empty() ? ok() : Status(needs_etcd(why));
}

Status check_dialect(const ClusterConfig& config) {
  if (!config.is_figure_2()) return ok();
  if (!since::kDialects.in(config.rules))
    return needs_etcd(phrase("model {1} has only etcd's Raft", config.rules));
  if (config.program)
    return needs_etcd(phrase("an own core follows its own rules, so it has no dialect"));
  const bool commits = std::any_of(config.boots.begin(), config.boots.end(),
                                   [](const Boot& boot) { return boot.commit.value > 0; });
  if (commits)
    return needs_etcd(phrase("in figure 2 no disk holds a commit index, so boot takes no commit="));
  return ok();
}

}  // namespace sim
