#include "raft/mistakes.h"

#include <array>

namespace raft {
namespace {

struct Row {
  std::string_view name;
  std::string_view rule;
  std::string_view harm;
  std::string_view source;
};

// Marks a text for translation. The library itself translates nothing.
constexpr std::string_view tr_later(std::string_view english) { return english; }

constexpr std::array<Row, kMistakes> kRows = {{
    {"commit-old-term-by-count",
     tr_later("the leader commits an entry of an older term by counting replicas"),
     "leader-completeness", "§5.4.2, figure 8"},
    {"vote-not-durable", tr_later("a node sends its vote before the vote is on its disk"),
     "durable-before-ack, then election-safety", "figure 2"},
    {"own-vote-not-durable", tr_later("a candidate counts its own vote before it is on its disk"),
     "durable-before-ack, then, with `ask-before-sync`, election-safety", "figure 2"},
    {"term-and-vote-in-two-writes", tr_later("the vote is written first and its term after it"),
     "vote-once", "figure 2"},
    {"any-message-resets-timer", tr_later("every message resets the election timer"), "liveness",
     "§5.2"},
    {"append-always-truncates", tr_later("every append removes the entries after its last one"),
     "leader-completeness", "figure 2"},
    {"apply-on-append", tr_later("a follower applies entries when it appends them"),
     "state-machine-safety", "§5.3"},
    {"local-read", tr_later("a leader answers reads without asking whether it still leads"),
     "linearizability", "thesis 6.4"},
    {"vote-without-log-check", tr_later("a vote is granted without comparing the logs"),
     "leader-completeness", "§5.4.1"},
    {"match-from-own-last",
     tr_later("on an acknowledgement, the leader sets the match index to its own last index"),
     "leader-completeness", "§5.3"},
    {"snapshot-replaces-log",
     tr_later("a snapshot replaces the log even if the node has committed its last entry, or has "
              "that entry in its log"),
     "leader-completeness", "§7, figure 13"},
    {"snapshot-keeps-conflict", tr_later("a snapshot leaves a conflicting entry at its last index"),
     "liveness", "§7, figure 13"},
    {"ack-before-sync", tr_later("entries are acknowledged before they are on the disk"),
     "durable-before-ack", "figure 2"},
    {"leader-counts-unsynced", tr_later("a leader counts its own entry before it is on its disk"),
     "durable-before-ack", "thesis 10.2.1"},
    {"commit-by-own-last", tr_later("a follower commits up to its own last entry"),
     "state-machine-safety (on bare cores)", "figure 2"},
    {"commit-without-floor", tr_later("a follower takes over a lower commit index"), "monotonic",
     "figure 2"},
    {"stale-vote-counts", tr_later("a vote of an earlier term counts"), "election-safety", "§5.1"},
    {"stale-append-reply-counts", tr_later("an acknowledgement of an earlier term counts"),
     "leader-completeness", "§5.1"},
    {"match-may-fall", tr_later("a late acknowledgement lowers the match index"), "monotonic",
     "figure 2"},
    {"vote-twice", tr_later("a node votes twice in one term"), "vote-once, then election-safety",
     "§5.2"},
    {"no-dedupe", tr_later("a retried request takes effect again"), "linearizability",
     "thesis 6.3"},
    {"term-lost-on-restart", tr_later("a node comes back in term 0, without its vote"), "monotonic",
     "figure 2"},
    {"snapshot-sets-term",
     tr_later("a node that installs a snapshot takes the term of the snapshot's last entry as its "
              "current term"),
     "monotonic", "§7"},
    {"vote-cleared-on-step-down", tr_later("stepping down within a term clears the vote"),
     "vote-once", "§5.2"},
    {"pre-vote-counts", tr_later("a granted pre-vote counts as a vote"), "election-safety",
     "thesis 9.6"},
    {"stable-without-term",
     tr_later(
         "a finished write counts for the entries that have replaced the written ones meanwhile"),
     "durable-before-ack (on bare cores)", ""},
    {"page-limit-skips",
     tr_later("committed entries that do not fit into a batch are never applied"),
     "applied-equals-log", ""},
    {"read-before-own-commit",
     tr_later("a leader takes a read index before it has committed an entry of its term"),
     "linearizability", "thesis 6.4"},
    {"read-context-reused", tr_later("replies to old heartbeats confirm a new read"),
     "linearizability", "thesis 6.4"},
    {"lease-from-reply",
     tr_later("the lease starts when the reply arrives, not when the heartbeat was sent"),
     "linearizability", "thesis 6.4.1"},
    {"change-before-own-commit",
     tr_later("a leader changes members before it has committed an entry of its term"),
     "membership, then leader-completeness",
     "a later correction of thesis 4.1, by its author on the list raft-dev (2015)"},
    {"several-changes-pending", tr_later("a membership change does not wait for the previous one"),
     "membership, then leader-completeness", "thesis 4.1"},
    {"rollback-to-commit",
     tr_later("on a conflict, a follower drops all entries after the commit index"),
     "leader-completeness", "figure 2"},
    {"rot-truncates", tr_later("a damaged entry is taken for the end of the log"),
     "leader-completeness", ""},
    {"snapshot-unchecked",
     tr_later("a snapshot is made without looking at the checksums of its rows"),
     "applied-equals-log", ""},
    {"sync-error-ignored", tr_later("a write whose sync failed counts as stored"),
     "durable-before-ack", ""},
    {"ask-before-sync",
     tr_later("a candidate asks for votes before its term and its log are on its disk"),
     "leader-completeness", "figure 2"},
    {"read-before-apply", tr_later("a read is answered before its read index is applied"),
     "linearizability; try it with `set apply-latency`", "thesis 6.4"},
    {"expired-session-is-new",
     tr_later("a retry whose session has expired is taken for a new request"),
     "linearizability; try it with `set session-limit 1`", "thesis 6.3"},
    {"vote-not-stored", tr_later("a vote is never written to the disk, so a restart forgets it"),
     "durable-before-ack, then election-safety", "figure 2"},
}};

const Row& row(Mistake mistake) { return kRows.at(static_cast<std::uint8_t>(mistake)); }

}  // namespace

std::string_view mistake_name(Mistake mistake) { return row(mistake).name; }
std::string_view mistake_rule(Mistake mistake) { return row(mistake).rule; }
std::string_view mistake_harm(Mistake mistake) { return row(mistake).harm; }
std::string_view mistake_source(Mistake mistake) { return row(mistake).source; }

std::optional<Mistake> mistake_of(std::string_view name) {
  for (std::uint8_t i = 0; i < kMistakes; ++i) {
    if (kRows[i].name == name) return static_cast<Mistake>(i);
  }
  return std::nullopt;
}

std::vector<Mistake> MistakeSet::list() const {
  std::vector<Mistake> out;
  for (std::uint8_t i = 0; i < kMistakes; ++i) {
    if (has(static_cast<Mistake>(i))) out.push_back(static_cast<Mistake>(i));
  }
  return out;
}

}  // namespace raft
