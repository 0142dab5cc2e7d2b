#include "app/simulation/decisions/reasons.h"

#include <utility>

namespace decisions {
namespace {

using words::phrase;

Comparison own_against_sender(const Seen& seen, bool several, std::uint64_t own,
                              std::uint64_t other) {
  return {{own, several ? phrase("ours") : phrase("mine")},
          {other, phrase("{1}'s", seen.message.from)}};
}

words::Deed vote_deed(const Seen& seen, bool grants) {
  return words::deed::votes(phrase("{1}", seen.message.from), grants,
                            seen.message.type == raft::MessageType::kPreVote);
}

bool has_newer_log(const Seen& seen) {
  return std::pair(seen.last_term, seen.last) >
         std::pair(seen.message.log_term, seen.message.index);
}

// The last terms decide, and only then the lengths.
Reason with_last_entries(const Seen& seen, bool several, Reason reason) {
  const MessageHead& request = seen.message;
  if (seen.damaged || seen.last.value + request.index.value == 0) return reason;
  const bool terms_differ = seen.last_term != request.log_term && request.index.value != 0;
  reason.comparison =
      terms_differ ? own_against_sender(seen, several, seen.last_term.value, request.log_term.value)
                   : own_against_sender(seen, several, seen.last.value, request.index.value);
  reason.comparison->of_terms = terms_differ;
  reason.own_entry = {seen.last, seen.last_term};
  reason.other_entry = {request.index, request.log_term};
  return reason;
}

}  // namespace

Reason compares_last_entries(const Seen& seen, bool several) {
  Reason reason = with_last_entries(seen, several, {vote_deed(seen, false)});
  if (!reason.comparison) {
    reason.words = several ? phrase("Our damaged logs may have been newer")
                           : phrase("My damaged log may have been newer");
  } else if (reason.comparison->of_terms) {
    reason.words = several ? phrase("Our last entry is newer") : phrase("My last entry is newer");
  } else {
    reason.words = several ? phrase("Our log is longer") : phrase("My log is longer");
  }
  return reason;
}

// Only a mistake lets a node grant a vote against one of the two checks.
Reason grants_vote(const Seen& seen, bool several) {
  Reason reason{vote_deed(seen, true)};
  if (seen.message.term == seen.term && seen.vote != raft::kNoNode &&
      seen.vote != seen.message.from) {
    reason.words = several ? phrase("We have voted for {1}, but we vote again", seen.vote)
                           : phrase("I have voted for {1}, but I vote again", seen.vote);
    reason.field = "candidateId";
    return reason;
  }
  if (has_newer_log(seen)) {
    reason.words = several ? phrase("Our log is newer, but we do not check that")
                           : phrase("My log is newer, but I do not check that");
  } else {
    reason.words = several ? phrase("{1}'s log is not behind ours", seen.message.from)
                           : phrase("{1}'s log is not behind mine", seen.message.from);
  }
  return with_last_entries(seen, several, std::move(reason));
}

Reason has_voted(const Seen& seen, bool several) {
  Reason reason{.deed = vote_deed(seen, false), .field = "candidateId"};
  if (seen.vote == raft::kNoNode) {
    reason.words = several ? phrase("We follow {1} already", seen.leader)
                           : phrase("I follow {1} already", seen.leader);
  } else if (seen.vote == seen.node) {
    reason.words = phrase("I have voted for myself");
  } else {
    reason.words = several ? phrase("We have voted for {1}", seen.vote)
                           : phrase("I have voted for {1}", seen.vote);
  }
  return reason;
}

Reason protects_leader(const Seen& seen, bool /*several*/) {
  const raft::NodeId asker = seen.message.from;
  return {.deed = {phrase("ignores {1}'s request for a vote", asker),
                   phrase("ignore {1}'s request for a vote", asker)},
          .words = seen.role == raft::Role::kLeader ? phrase("I still lead")
                                                    : phrase("A leader may still be alive"),
          .field = "candidateId"};
}

Reason compares_previous_entry(const Seen& seen, bool several) {
  const MessageHead& append = seen.message;
  const raft::Index index = append.index;
  if (index.value == 0) return {};
  Reason reason{.own_entry = {index, seen.term_there}, .other_entry = {index, append.log_term}};
  if (seen.term_there != append.log_term) {
    reason.deed = {phrase("refuses {1}'s append", append.from),
                   phrase("refuse {1}'s append", append.from)};
  }
  if (index > seen.last) {
    reason.words =
        several ? phrase("We have no entry {1}", index) : phrase("I have no entry {1}", index);
    return reason;
  }
  reason.comparison =
      own_against_sender(seen, several, seen.term_there.value, append.log_term.value);
  reason.comparison->is_ordered = false;
  if (seen.term_there == append.log_term) return reason;
  reason.words = several ? phrase("Our entry {1} has another term", index)
                         : phrase("My entry {1} has another term", index);
  return reason;
}

Reason finds_conflict(const Seen& seen, bool several) {
  Reason reason{
      .deed = {words::deed::removes_from(seen.fresh).one,
               phrase("remove their entries from {1} on", seen.fresh)},
      .words = several ? phrase("Our entry {1} had another term", seen.fresh)
                       : phrase("My entry {1} had another term", seen.fresh),
      .comparison = own_against_sender(seen, several, seen.term_there.value, seen.fresh_term.value),
      .own_entry = {seen.fresh, seen.term_there},
      .other_entry = {seen.fresh, seen.fresh_term},
      .field = "entries[]"};
  reason.comparison->is_ordered = false;
  return reason;
}

Reason compares_terms(const Seen& seen, bool several) {
  const raft::NodeId sender = seen.message.from;
  Reason reason{
      .comparison = own_against_sender(seen, several, seen.term.value, seen.message.term.value),
      .field = "term"};
  if (seen.message.term < seen.term) {
    reason.deed = {phrase("refuses a message of {1}", sender),
                   phrase("refuse a message of {1}", sender)};
    reason.words = several ? phrase("Our term is newer") : phrase("My term is newer");
    return reason;
  }
  // A follower only takes the term.
  if (seen.role == raft::Role::kFollower) return {};
  reason.deed = seen.role == raft::Role::kLeader ? words::deed::steps_down()
                                                 : words::Deed{phrase("gives up its election"),
                                                               phrase("give up their elections")};
  reason.words = several ? phrase("Our term is over") : phrase("My term is over");
  return reason;
}

Reason counts_no_old_entry(const Seen& seen, bool /*several*/) {
  const raft::Index index{seen.number};
  const words::Phrase deed = phrase("does not commit entry {1} yet", index);
  return {.deed = {deed, deed},
          .words = phrase("A majority has it, but it is of an older term"),
          .comparison = Comparison{{seen.term.value, phrase("mine")},
                                   {seen.term_there.value, phrase("entry {1}", index)}},
          .own_entry = {index, seen.term_there}};
}

Reason goes_back(const Seen& seen, bool /*several*/) {
  const words::Phrase deed = phrase("goes back to entry {1} for {2}", seen.next, seen.message.from);
  return {{deed, deed}};
}

Reason adds_nothing(const Seen& /*seen*/, bool /*several*/) {
  return {{phrase("accepts, and adds nothing")}};
}

Reason resets_timer(const Seen& /*seen*/, bool /*several*/) {
  return {{phrase("resets its election timer")}};
}

Reason hears_follower(const Seen& seen, bool /*several*/) {
  return {{phrase("hears that {1} still follows", raft::NodeId{seen.number})}};
}

Reason turns_client_away(const Seen& /*seen*/, bool /*several*/) {
  return {{phrase("turns a client away"), phrase("turn clients away")}};
}

Reason does_not_lead(const Seen& seen, bool several) {
  if (seen.leader != raft::kNoNode)
    return {turns_client_away(seen, several).deed, phrase("Ask the leader, {1}", seen.leader)};
  return {turns_client_away(seen, several).deed,
          several ? phrase("We do not lead") : phrase("I do not lead")};
}

}  // namespace decisions
