// The steps of which stories are made. They work for cores of any style: with pre-vote or leases,
// with or without an empty entry in a new term, and with leaders that send only at a tick.
// A move that does not reach its aim gives up, unless it returns whether it did.
#pragma once

#include <functional>
#include <vector>

#include "app/addons/own_raft/small_cases/cluster.h"

namespace small_cases {

using Nodes = std::vector<raft::NodeId>;

// Makes the node a candidate in a new term, also if it leads. `voters` answer its pre-votes, if it
// has any. Its vote requests are then in flight, and its earlier messages are lost.
// It returns false if the node does not get that far.
bool stand(Cluster& cluster, raft::NodeId node, const Nodes& voters);
// Stands until the node's term is `term` or higher, and at least once.
bool stand_in(Cluster& cluster, raft::NodeId node, const Nodes& voters, raft::Term term);
raft::Term highest_term(const Cluster& cluster);
// Takes the messages on this link, and returns the newest vote request among them, or null.
SentPtr vote_request(Cluster& cluster, raft::NodeId candidate, raft::NodeId voter);
// Lets an election timeout pass at the node, so that no lease keeps it from voting.
void end_lease(Cluster& cluster, raft::NodeId node);
// Delivers what is in flight on this link.
void pass_on(Cluster& cluster, raft::NodeId from, raft::NodeId to);
bool has_log_of(const Cluster& cluster, raft::NodeId follower, raft::NodeId leader);
// Makes the node the leader of a term that is higher than any other node's. Only `voters` hear of
// it. The first messages of the new leader stay in flight, as do its vote requests to the others.
void elect(Cluster& cluster, raft::NodeId node, const Nodes& voters);
// Proposes until the leader's log ends at `last` or later.
void grow(Cluster& cluster, raft::NodeId leader, raft::Index last);
// Takes the messages in flight to the follower. If there are none, it ticks the leader until there
// are some. It returns none if the leader stays silent.
std::vector<SentPtr> next_requests(Cluster& cluster, raft::NodeId leader, raft::NodeId follower);
// Delivers messages between the leader and these followers, and ticks when there are none, until
// `done` holds. It asks after each message. It returns false if that does not happen.
bool talk(Cluster& cluster, raft::NodeId leader, const Nodes& followers,
          const std::function<bool()>& done);
// Talks until the follower has the leader's whole log. Its last reply stays in flight.
void replicate(Cluster& cluster, raft::NodeId leader, raft::NodeId follower);
// Talks until the leader has committed and applied its whole log, which must end in its own term.
// With `everywhere`, it goes on until these followers have done so, too.
void commit_all(Cluster& cluster, raft::NodeId leader, const Nodes& followers, bool everywhere);
// Commits the leader's log with these followers, and then an entry that compacts it up to `index`.
void compact(Cluster& cluster, raft::NodeId leader, const Nodes& followers, raft::Index index);
// Gives all nodes whose processes have started one term and one log, all of it applied. One of
// them then leads. It does nothing if all logs are empty.
void level(Cluster& cluster);

}  // namespace small_cases
