#include "app/simulation/checks/reference_differences.h"

#include <string>
#include <utility>

#include "app/simulation/teller/difference.h"
#include "app/support/words/lists.h"

namespace check {
namespace {

using words::phrase;

void set_words(Difference& out, std::string_view name, std::string_view cite, words::Phrase rule,
               words::Phrase deed) {
  out.name = name;
  out.cite = cite;
  out.rule = std::move(rule);
  out.deed = std::move(deed);
}

ComparedValue compared(std::string name, raft::Index before, raft::Index demanded,
                       raft::Index actual) {
  return {std::move(name), std::to_string(before.value), std::to_string(demanded.value),
          std::to_string(actual.value)};
}

void word_granted_vote(Difference& out, const kv::Difference& step) {
  const raft::Event& reason = step.reference;
  if (reason.reason == raft::Reason::kLogOlder) {
    return set_words(
        out, "vote-for-older-log", "§5.4.1",
        phrase("Vote only for a log that is at least as up to date. The last term counts first."),
        phrase("Yours votes for {1}, whose log ends with entry {2} of term {3}. Its own ends with "
               "entry {4} of term {5}.",
               step.peer, reason.index, reason.term, reason.other_index, reason.other_term));
  }
  if (reason.reason == raft::Reason::kAlreadyVoted) {
    return set_words(
        out, "second-vote", "§5.2", phrase("A node votes once in a term."),
        phrase("Yours votes for {1}, after it has voted for {2}.", step.peer, reason.voted_for));
  }
  set_words(out, "old-term-accepted", "§5.1", phrase("A node refuses a request of an older term."),
            phrase("Yours votes for {1}.", step.peer));
}

void word_accepted_append(Difference& out, const kv::Difference& step, words::Phrase deed) {
  if (step.reference.reason == raft::Reason::kTermOlder) {
    return set_words(out, "old-term-accepted", "§5.1",
                     phrase("A node refuses a request of an older term."), std::move(deed));
  }
  set_words(
      out, "append-accepted", "§5.3",
      phrase("A follower refuses an append unless it has the previous entry, with the same term."),
      std::move(deed));
}

void word_followers_log(Difference& out, const kv::Difference& step) {
  out.value = compared("last", step.before, step.other, step.index);
  words::Phrase deed = phrase("Yours ends its log at entry {1}.", step.index);
  if (step.reference.kind == raft::EventKind::kAppendRefused ||
      step.reference.reason == raft::Reason::kTermOlder) {
    return word_accepted_append(out, step, std::move(deed));
  }
  words::Phrase rule =
      phrase("A follower takes only entries that fit, and removes all after a conflict.");
  if (step.index < step.other) {
    rule = step.index < step.before
               ? phrase("A follower removes entries only from the first conflict on.")
               : phrase("A follower appends all new entries that fit its log.");
  }
  set_words(out, "wrong-log-end", "§5.3", std::move(rule), std::move(deed));
}

void word_step(Difference& out, const kv::Difference& step) {
  using enum kv::DifferenceKind;
  const raft::NodeId peer = step.peer;
  switch (step.kind) {
    case kGrantsVote:
      return word_granted_vote(out, step);
    case kRefusesVote:
      return set_words(out, "vote-refused", "figure 2",
                       phrase("A node with a free vote grants it to a log that is up to date."),
                       phrase("Yours refuses {1}.", peer));
    case kAnswersOldTerm:
      return set_words(out, "old-term-in-reply", "§5.1",
                       phrase("A reply carries the newest term that the node has seen."),
                       phrase("Yours answers with term {1}, not {2}.", step.other_term, step.term));
    case kVotesForItself:
      return set_words(out, "second-vote", "§5.2", phrase("A node votes once in a term."),
                       phrase("Yours votes for {1}, after it has voted for {2}.", out.node, peer));
    case kAcceptsAppend:
      return word_accepted_append(out, step,
                                  phrase("Yours accepts the append after entry {1}.", step.index));
    case kRefusesAppend:
      return set_words(out, "append-refused", "§5.3",
                       phrase("A follower accepts an append whose previous entry it has."),
                       phrase("Yours refuses the append after entry {1}.", step.index));
    case kLogEndsAt:
      return word_followers_log(out, step);
    case kLogHolds:
      return set_words(out, "conflict-kept", "§5.3",
                       phrase("A follower replaces an entry that conflicts with the leader's."),
                       phrase("Yours has another entry {1} than {2} has sent.", step.index, peer));
    case kAcknowledges:
      return set_words(out, "acknowledges-too-much", "§5.3",
                       phrase("A follower acknowledges only the entries that it has compared."),
                       phrase("Yours acknowledges up to {1}, not {2}.", step.index, step.other));
    case kCommits:
      out.value = compared("commit", step.before, step.other, step.index);
      return set_words(out, "commits-too-much", "figure 2",
                       phrase("A follower commits up to the leader's commit index, but only "
                              "entries that it has compared."),
                       phrase("Yours commits up to {1}.", step.index));
    case kToldToCommit:
      std::swap(out.node, out.peer);
      return set_words(
          out, "sends-high-commit", "§5.3",
          phrase("A heartbeat compares no logs, so its commit index is at most matchIndex."),
          phrase("Yours sends {1}, and {2} lacks that entry.", step.index, out.peer));
    case kCommitsOldTerm:
      out.value = compared("commit", step.before, step.before, step.index);
      return set_words(out, "commits-old-term", "§5.4.2",
                       phrase("A leader counts copies only of an entry of its own term."),
                       phrase("Yours commits entry {1} of term {2}.", step.index, step.other_term));
    case kCommitsWithoutMajority:
      return set_words(out, "commits-without-majority", "§5.3",
                       phrase("A leader commits an entry only once a majority has it."),
                       phrase("Yours commits entry {1}, which it knows only on {2}.", step.index,
                              words::node_list(step.members)));
    case kLeadsWithoutMajority:
      return set_words(out, "leads-without-majority", "§5.2",
                       phrase("A candidate needs a majority of the votes of its term."),
                       phrase("Yours leads term {1} without one.", step.term));
    case kOwnVoteNotStored:
      return set_words(out, "own-vote-not-stored", "§5.2",
                       phrase("A candidate votes for itself, and stores that vote."),
                       phrase("Yours leads term {1}, and has not stored its vote.", step.term));
    case kVoteNotKept:
      return set_words(out, "vote-not-kept", "figure 2",
                       phrase("A node notes whom it has voted for."),
                       phrase("Yours votes for {1}, and does not note it.", peer));
    case kWrongPreviousTerm:
      out.value = {"prevLogTerm", "", std::to_string(step.own_term.value),
                   std::to_string(step.other_term.value)};
      return set_words(out, "wrong-previous-term", "figure 2",
                       phrase("An append names the term of the entry before the new ones."),
                       phrase("Yours names term {1} for entry {2}.", step.other_term, step.index));
    case kStartsWithoutVote:
      return set_words(out, "starts-without-vote", "figure 2",
                       phrase("A node reads its term and its vote from its disk."),
                       phrase("Yours starts without its vote for {1}.", peer));
    case kStartsInRole:
      return set_words(out, "starts-in-role", "§5.2", phrase("A node starts as a follower."),
                       step.role == raft::Role::kLeader ? phrase("Yours starts as leader.")
                                                        : phrase("Yours starts as candidate."));
  }
}

}  // namespace

Difference difference_from(raft::NodeId node, const kv::Difference& step, const sim::Position& at) {
  Difference out{.at = at, .evidence = at, .node = node, .peer = step.peer};
  out.text = words::difference_words(node, step).what;
  word_step(out, step);
  return out;
}

}  // namespace check
