// A point is something that a run shows about Raft, and that a replay can be tested for: two
// leaders at once, a lost write, a stale read. finding.h finds points, and point_words.h words
// them.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "app/simulation/checks/property.h"
#include "app/simulation/cluster/command.h"
#include "app/simulation/cluster/time.h"
#include "app/support/words/phrase.h"
#include "raft/mistakes.h"
#include "raft/types.h"

namespace story {

// The comments name the fields of Point. The order of the kinds means nothing.
enum class PointKind : std::uint8_t {
  // Elections.
  kElection,    // `winner` wins the first election, or one that a command starts at `node`
  kNewLeader,   // the leader `node` has a `fault`, and `winner` wins `term`
  kKeptWrite,   // the same, and `winner` has `write`, which was committed before
  kTwoLeaders,  // `winner` wins `term`, while `node` still believes that it leads
  kSplitVote,   // `nodes` split the votes of `term`, perhaps after the leader `node` has failed
  kRefusedCandidate,  // `node` loses its election, because its log is too old. It lacks `write`
  kDisruption,        // the higher term of `node` deposes the healthy leader `other`
  kPreVote,           // `node` fails its pre-votes, and `other` stays the leader
  kCheckQuorum,       // the leader `node` hears no majority, and steps down
  kHandover,          // the leader `other` hands over to `node`
  kCutLink,           // `winner` replaces the healthy leader `node`, as their link is cut
  // Logs.
  kReplication,    // the leader `winner` commits `write`
  kMinorityFails,  // the leader `winner` commits `write`, while `nodes` have a `fault`
  kNoMajority,     // `write` waits at the leader `node`. Or `other` asks for votes in vain
  kCatchUp,        // `node` had a `fault`, and gets `write`, which it has missed, from `winner`
  kLostWrite,      // an entry of `winner` replaces `write`, which the leader `node` had appended
  kLostMajorityEntry,  // the same, although a majority had stored the entry (figure 8)
  kInheritedWrite,     // `winner` commits `write`, which the leader `node` had left uncommitted
  kLogRepair,          // `winner` replaces the entries of `node` from `index` on
  kWalkBack,           // `node` refuses `count` appends, until `winner` finds a match at `index`
  kBlackout,           // all nodes are down at once, and the next leader `winner` has `write`
  kRestart,            // `node` crashes, and reads its term, its vote and `write` from its disk
  kCompaction,         // the leader `winner` drops its entries up to `index`
  kSnapshot,           // `node` installs a snapshot from `winner`
  // Clients.
  kStaleRead,    // `node` answers `read`, after `write` has succeeded
  kSafeRead,     // `node` leads without a majority, and does not answer a read of `key`
  kLease,        // `node` answers `read` on its lease, which then ends for lack of a majority
  kRead,         // `winner` answers `read`, which is the result of `write`
  kRedirect,     // `node` refuses `write`, because it does not lead
  kRetry,        // `write` is committed twice, and takes effect once
  kBusyClients,  // `count` writes of a workload are committed
  // Members.
  kNewMember,      // `node` becomes a voter
  kLearner,        // `node` becomes a learner
  kRemovedMember,  // `node` is no longer a member
  kJointChange,    // `nodes` join or leave in one change
  // Failures.
  kHalt,       // `node` halts for a `reason`
  kViolation,  // `nodes` violate `property`
  kOwn,        // the answer to the teacher's own question; see own_point.h
};
// Returns the name in JSON, such as "stale-read".
std::string_view point_kind_name(PointKind kind);

// What keeps a node from taking part.
enum class PointFault : std::uint8_t { kNone, kCrash, kPause, kCut, kDisk, kHalt };

// Something that follows a point, and that proves or resolves it. If the teacher has played it, a
// short run must have it, too.
struct Sequel {
  enum class Kind : std::uint8_t {
    kReadBack,    // a read of `key` shows what has become of the write
    kCommitted,   // the write that has waited is committed, or the cluster commits a new one
    kElected,     // a node wins an election after all
    kReturned,    // the node is back, and follows the leader
    kAnswered,    // the client gets its answer
    kUnanswered,  // the node does not answer the next read
    kPromoted,    // the learner becomes a voter
    kAgain,       // the same happens a second time
  };
  Kind kind = Kind::kReadBack;
  sim::Position at{};
  // kCommitted: the write. kReadBack: the answer, such as "x=1", or empty if the key has no value.
  std::string value{};
};

struct OwnPoint;

// A field that the kind does not need is empty. Writes and answers are named as the logs show them.
struct Point {
  PointKind kind = PointKind::kReplication;

  // These make it the same point in another replay.
  raft::NodeId node{};
  std::vector<raft::NodeId> nodes{};  // if `node` is a leader that is cut off: its island
  PointFault fault = PointFault::kNone;
  bool drops_tail = false;  // kWalkBack: the follower had entries after the match, such as `write`
  bool leader_failed = false;  // one of the faults that it rests on has hit a leader
  std::string key{}, write{};  // "x" and "x=3"
  std::string read{};          // "x=1". Empty if the key has no value
  // Set for kViolation, and for a kStaleRead, which violates linearizability.
  std::optional<check::Property> property{};
  std::vector<Sequel> sequels{};  // oldest first

  // These nodes have their part because of an election. See Likeness.
  raft::NodeId winner{}, other{};
  // How the newest leader had won when the point was found. A short run keeps that, too.
  bool won_at_once = false;     // no term without a leader came just before its own
  bool won_by_command = false;  // a command made it a candidate after the point's leader had failed

  // These may differ in another replay. A position is the one just after its event.
  sim::Position begins{};              // the fault or the request with which it begins
  sim::Position seen{};                // a picture of this moment shows it
  sim::Position ends{};                // its last sequel, or the moment from which it is certain
  std::vector<sim::Position> turns{};  // moments before `seen` at which a draft stops
  raft::Term term{};
  raft::Index index{};        // the entry that it is about
  std::uint64_t request = 0;  // the read that it is about, or else the write; 0: none
  std::uint64_t count = 0;    // for a lost entry: how many nodes have replaced it
  std::string reason{};       // as in NodeView::reason
  words::Phrase report{};     // of the check that has found the violation
  // For a violation or a halt: the mistakes that were switched on, and whether a disk was lost.
  // blame.h keeps only those that it needs.
  raft::MistakeSet mistakes{};
  bool lost_disk = false;
  bool local_read = false;  // kStaleRead: the client has asked for a local read
  // True if it is only a stage of another point, a repetition, or routine beside the others.
  bool minor = false;
  std::shared_ptr<const OwnPoint> own{};  // only for kOwn

  bool is_violation() const { return property.has_value(); }
  bool has(Sequel::Kind sequel) const;
};

// Chance picks the winner of an election. A slip may move the timers, and so be needed for the same
// winner, although the point does not depend on who wins.
enum class Likeness : std::uint8_t {
  kSameNodes,
  kAnyWinner,
  // The same happens to the same node, and to the same write if the point is about its fate. The
  // other values and the sequels may differ.
  kSameOutcome,
};
// True if `found`, a point of another replay, is `wanted`.
bool is_same_point(const Point& wanted, const Point& found, Likeness likeness);

}  // namespace story
