#include "app/addons/own_raft/small_cases/group.h"

#include "app/addons/own_raft/small_cases/follower_stories.h"
#include "app/addons/own_raft/small_cases/judge.h"
#include "app/addons/own_raft/small_cases/reply_groups.h"
#include "app/addons/own_raft/small_cases/two_step_groups.h"
#include "app/addons/own_raft/small_cases/voter_stories.h"

namespace small_cases {
namespace {

using words::phrase;

bool gets_vote_request(const Case& one) { return one.received && asks_for_vote(*one.received); }
bool gets_leaders_request(const Case& one) { return one.received && is_from_leader(*one.received); }

bool gets_request_or_restarts(const Case& one) {
  return gets_vote_request(one) || gets_leaders_request(one) || one.call == Call::kStart;
}

bool meets_snapshot(const Case& one) {
  return gets_request_or_restarts(one) &&
         (one.before.snapshot.value > 0 || (one.received && one.received->message.snapshot));
}

}  // namespace

std::vector<Group> groups() {
  return {
      {.name = "small-votes",
       .title = phrase("a node votes by the rules, in whatever order the requests arrive"),
       .part = "2AA",
       .lab_part = "3A",
       .builds_on = {"election", "one-vote", "newer-term"},
       .stories = vote_order_stories,
       .counts = gets_vote_request},
      candidate_group(),
      timeout_group(),
      {.name = "small-vote-logs",
       .title = phrase("a voter compares any two small logs correctly"),
       .part = "2AB",
       .lab_part = "3B",
       .builds_on = {"election", "one-vote", "newer-term", "write", "complete-log"},
       .stories = vote_log_stories,
       .counts = gets_vote_request},
      {.name = "small-appends",
       .title = phrase("a node with any small log handles each append, also a late one"),
       .part = "2AB",
       .lab_part = "3B",
       .builds_on = {"election", "newer-term", "write", "catch-up", "conflict"},
       .stories = append_stories,
       .counts = gets_leaders_request},
      leader_group(),
      pair_group(),
      batch_group(),
      {.name = "small-restarts",
       .title = phrase("a node stores each vote and entry before it replies"),
       .part = "2AC",
       .lab_part = "3C",
       .builds_on = {"election", "write", "conflict", "vote-survives", "log-survives"},
       .stories = restart_stories,
       .counts = gets_request_or_restarts,
       .judge = judge_stored},
      {.name = "small-snapshots",
       .title = phrase("a node with any small log handles each snapshot, also a late one"),
       .part = "2C",
       .lab_part = "3D",
       .builds_on = {"election", "write", "conflict", "compaction", "snapshot"},
       .stories = snapshot_stories,
       .counts = meets_snapshot,
       .judge = judge_stored},
      compacting_leader_group(),
  };
}

}  // namespace small_cases
