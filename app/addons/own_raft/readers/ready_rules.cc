// Built-in rules for common log formats. `raftarium view --rules NAME` prints them, as a starting
// point for your own.
#include "app/addons/own_raft/readers/print_rules.h"

namespace check {
namespace {

constexpr std::string_view kDslogs =
    R"RULES(# dslogs: what Debug(topic, "S%d …") of the MIT course's labs prints: time, topic, server, words.
# The words are everybody's own. What no rule knows is shown and not checked: write a rule for it.
# Go's own log prefix may stand in front: date, time, and the place in the source.
line unit=100us : ^(?:(?:\d{4}/\d\d/\d\d )?\d\d:\d\d:\d\d(?:\.\d+)? )?(?:\S+\.go:\d+: )?(?<tick>\d+) +(?:[A-Z][A-Z0-9]{3} +)?S(?<node>\d+)\b
line : ^(?<tick>(?:\d{4}/\d\d/\d\d )?\d\d:\d\d:\d\d(?:\.\d+)?) +(?:\S+\.go:\d+: )?(?:[A-Z][A-Z0-9]{3} +)?S(?<node>\d+)\b

# What go test prints, for each test.
run : ^=== RUN +(?<reason>\w+)
run : ^Test \(\w+\): (?<reason>.+?) *\.\.\.

# What does not happen is no event.
note : (?:\b[Nn]o|\b[Nn]ot|\b[Nn]ever|n't|\b[Rr]efus\w*|\b[Rr]eject\w*|\b[Dd]en(?:y|ies|ied|ying))\b.*(?:[Vv]ot|[Ll]eader|[Cc]andidate|election|[Cc]ommit)

start : \bS\d+ (?:Follower, )?(?:[Cc]reated|[Ii]nitiali[sz]ed|(?:[Rr]e)?[Ss]tarted(?: && init success)?) *$

# Of itself, not of another server: no S stands between.
role role=leader : \b[Ee]lected as leader, (?<term>\d+)th term
role role=leader : ^[\d/:. ]+(?:\S+\.go:[\d: ]+)?(?:[A-Z][A-Z0-9]{3} +)?S\d+\b[^S]*(?:\bT[:(]?|\b[Tt]erm[:= (]*)(?<term>\d+)\b[^S]*\b(?:[Cc]onvert\w* to|[Bb]ec[oa]m\w*) (?:the |a |new )*[Ll]eader\b
role role=leader : ^[\d/:. ]+(?:\S+\.go:[\d: ]+)?(?:[A-Z][A-Z0-9]{3} +)?S\d+\b[^S]*\b(?:[Ee]lected as|[Cc]onvert\w* to|[Bb]ec[oa]m\w*) (?:the |a |new )*[Ll]eader\b[^S]*(?:\bT[:(]?|\b[Tt]erm[:= (]*)(?<term>\d+)
role role=candidate : \b[Ss]tart\w* (?:an? |the |new )*election, (?<term>\d+)th term
role role=candidate : ^[\d/:. ]+(?:\S+\.go:[\d: ]+)?(?:[A-Z][A-Z0-9]{3} +)?S\d+\b[^S]*\b(?:[Cc]onvert\w* to|[Bb]ec[oa]m\w*) (?:the |a )*[Cc]andidate\b[^S]*(?:\bT[:(]?|\b[Tt]erm[:= (]*)(?<term>\d+)
role role=follower : ^[\d/:. ]+(?:\S+\.go:[\d: ]+)?(?:[A-Z][A-Z0-9]{3} +)?S\d+\b[^S]*\b(?:[Cc]onvert\w* to|[Bb]ec[oa]m\w*) (?:the |a )*[Ff]ollower\b[^S]*(?:\bT[:(]?|\b[Tt]erm[:= (]*)(?<term>\d+)
role role=candidate : \b(?:[Ss]tart|[Cc]all)\w* (?:an? |the |new )*election\b(?: (?:at|for|in|with))?[ ,:.(]*(?:T:?|[Tt]erm[:= ]*)(?<term>\d+)

vote granted=true : \b[Vv]oting for S(?<candidate>\d+), (?<term>\d+)th term
vote granted=true : \b[Gg]rant\w* (?:its |a |my )?[Vv]ote (?:to|for) S(?<candidate>\d+)\b.*(?:\bT[:(]?|\b[Tt]erm[:= (]*)(?<term>\d+)

send type=vote : \bsending vote request to S(?<to>\d+), (?<message_term>\d+)th term
receive type=vote-reply : \breceiving reply from S(?<from>\d+), (?<message_term>\d+)th term, true

append : \bStart agreement, index (?<last>\d+)
append : \bReplicated entry .*index ?\[\d+, (?<last>\d+)\]
commit : \bCMIT\b.*\b[Cc]ommit ?[Ii]nd(?:e?x)?[:= ]*(?:to )?(?:\d+ *-> *)?(?<commit>\d+)
commit : \bCMIT\b.*\b[Cc]ommit\w* (?:up )?to (?<commit>\d+)
apply : \b[Aa]ppl(?:y|ied|ying)\b.*\b[Ii]ndex ?\[\d+, (?<applied>(?<commit>\d+))\]
)RULES";

constexpr std::string_view kEtcd =
    R"RULES(# etcd: etcd's own logs, as JSON or text, and what its raft writes when it is built with the tag with_tla.
line : "ts\\?":\\?"?(?<tick>\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[-+][\d:]+)?|\d+\.\d+)
line : (?<tick>\d{4}[-/]\d\d[-/]\d\d[T ]\d\d:\d\d:\d\d(?:\.\d+)?(?:Z|[-+]\d\d:?\d\d)?)
line : (?:^|\s)(?<tick>(?:Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec) +\d\d? \d\d:\d\d:\d\d(?:\.\d+)?)\s
line : (?<tick>(?:\d{4} ?[年년] ?)?\d\d? ?[月월] *\d\d?[日일]? +\d\d:\d\d:\d\d(?:\.\d+)?)\s
line : (?:^|\s)(?:[IWEF](?<tick>\d{4} \d\d:\d\d:\d\d\.\d+)|(?<tick>\d\d\.\d\d\.\d{4},? \d\d:\d\d:\d\d(?:[.,]\d+)?))\s
line : ^(?<tick>1\d{9}\.\d+)\s
# With any other date, only the time of day is read.
line : (?:^|[^\d:])(?<tick>\d\d?:\d\d:\d\d(?:[.,]\d+)?(?: [AP]M)?)(?:$|[^\d:])

# Many programs run several Raft groups: Fabric's channels, CockroachDB's ranges, TiKV's regions.
line : (?i)\b(?:channel|(?:raft[-_]?)?group|shard|partition)(?:[-_]?id)?\\?"?(?:=|: ?)\\?"?(?<group>[\w.-]+)
line : (?i)[\[ ,{"](?:region|range|group|shard|partition)(?:[-_]?id)?\\?"?[=: -] ?(?<group>\d+)\b
line : [\[,]n\d+,(?:s\d+,)?r(?<group>\d+)/

line : "nid":"(?<node>\d+)","state":\{"term":(?<term>\d+),"vote":"(?<vote>\d+)","commit":(?<commit>\d+)\},"role":"State(?<role>\w+)","log":(?<last>\d+)
line terms=rise : \b(?<node>[0-9a-f]{1,16}) (?:became |is starting a new election|\[(?:logterm|term)[: ]|(?:has )?received |(?:elected|changed|lost) leader|stepped down|switched to configuration)
line : (?: received (?:Msg(?:Pre)?VoteResp(?: rejection)?|a Msg\w+ message with higher term) from| elected leader| changed leader from \w+ to) (?<from>[0-9a-f]{1,16}) (?:at term|\[term)

# etcd's own logs. They show elections, but no entries.
# A new node prints this just before newRaft, which is its start.
note : \bbecame follower at term 0\b
start role=follower : \bnewRaft (?<node>[0-9a-f]{1,16}) \[peers: \[[^\]]*\], term: (?<term>0),
restart role=follower : \bnewRaft (?<node>[0-9a-f]{1,16}) \[peers: \[[^\]]*\], term: (?<term>\d+),
role : \b[0-9a-f]{1,16} became (?<role>follower|pre-candidate|candidate|leader) at term (?<term>\d+)
vote granted=true : \] (?:cast MsgVote|voted) for (?<candidate>[0-9a-f]{1,16}) \[.*\] at term (?<term>\d+)
vote granted=true pre_vote=true : \] cast MsgPreVote for (?<candidate>[0-9a-f]{1,16}) \[.*\] at term (?<term>\d+)
vote granted=false : \] rejected (?:MsgVote|vote) from (?<candidate>[0-9a-f]{1,16}) \[.*\] at term (?<term>\d+)
vote granted=false pre_vote=true : \] rejected MsgPreVote from (?<candidate>[0-9a-f]{1,16}) \[.*\] at term (?<term>\d+)
vote granted=false under_lease=true : \] ignored (?:MsgVote|vote) from (?<candidate>[0-9a-f]{1,16}) \[.*\] at term (?<term>\d+): lease is not expired
vote granted=false under_lease=true pre_vote=true : \] ignored MsgPreVote from (?<candidate>[0-9a-f]{1,16}) \[.*\] at term (?<term>\d+): lease is not expired
send type=vote : \[logterm: (?<entry_term>\d+), index: (?<index>\d+)\] sent (?:MsgVote|vote) request to (?<to>[0-9a-f]{1,16}) at term (?<term>\d+)
note : \b[0-9a-f]{1,16} (?:is starting a new election|(?:elected|changed|lost) leader [ \w]+) at term (?<term>\d+)

# The trace for the TLA+ model.
start : "name":"InitState"
role : "name":"Become(?:Follower|PreCandidate|Candidate|Leader)"
append : "name":"Replicate"
commit : "name":"Commit"

send type=vote : "name":"Send.*"type":"MsgVote","term":(?<message_term>\d+),"from":"\d+","to":"(?<to>\d+)","entries":\d+,"logTerm":(?<entry_term>\d+),"index":(?<index>\d+)
send type=vote-reply : "name":"Send.*"type":"MsgVoteResp","term":(?<message_term>\d+),"from":"\d+","to":"(?<to>\d+)",.*"reject":(?<reject>\w+)
send type=append : "name":"Send.*"type":"MsgApp","term":(?<message_term>\d+),"from":"\d+","to":"(?<to>\d+)","entries":\d+,"logTerm":(?<entry_term>\d+),"index":(?<index>\d+),"commit":(?<leader_commit>\d+)
send type=append-reply : "name":"Send.*"type":"MsgAppResp","term":(?<message_term>\d+),"from":"\d+","to":"(?<to>\d+)","entries":\d+,"logTerm":\d+,"index":(?<index>\d+),.*"reject":(?<reject>\w+)
send type=heartbeat : "name":"Send.*"type":"MsgHeartbeat","term":(?<message_term>\d+),"from":"\d+","to":"(?<to>\d+)",.*"commit":(?<leader_commit>\d+),"vote"
send type=heartbeat-reply : "name":"Send.*"type":"MsgHeartbeatResp","term":(?<message_term>\d+),"from":"\d+","to":"(?<to>\d+)"
send type=snapshot : "name":"Send.*"type":"MsgSnap","term":(?<message_term>\d+),"from":"\d+","to":"(?<to>\d+)"

receive type=vote : "name":"Receive.*"type":"MsgVote","term":(?<message_term>\d+),"from":"(?<from>\d+)"
receive type=vote-reply : "name":"Receive.*"type":"MsgVoteResp","term":(?<message_term>\d+),"from":"(?<from>\d+)",.*"reject":(?<reject>\w+)
receive type=append : "name":"Receive.*"type":"MsgApp","term":(?<message_term>\d+),"from":"(?<from>\d+)",.*"index":(?<index>\d+)
receive type=append-reply : "name":"Receive.*"type":"MsgAppResp","term":(?<message_term>\d+),"from":"(?<from>\d+)",.*"index":(?<index>\d+),.*"reject":(?<reject>\w+)
receive type=heartbeat : "name":"Receive.*"type":"MsgHeartbeat","term":(?<message_term>\d+),"from":"(?<from>\d+)"
receive type=heartbeat-reply : "name":"Receive.*"type":"MsgHeartbeatResp","term":(?<message_term>\d+),"from":"(?<from>\d+)"
receive type=snapshot : "name":"Receive.*"type":"MsgSnap","term":(?<message_term>\d+),"from":"(?<from>\d+)"
)RULES";

}  // namespace

std::optional<std::string_view> ready_rules(std::string_view name) {
  if (name == "dslogs") return kDslogs;
  if (name == "etcd") return kEtcd;
  return std::nullopt;
}

std::vector<std::string_view> ready_rules_for(std::string_view printed) {
  std::vector<std::string_view> names;
  for (const std::string_view name : {"dslogs", "etcd"}) {
    const auto rules = read_print_rules(ready_rules(name).value_or(""));
    if (!rules) continue;
    LongNumbers servers;
    const auto trace = trace_of_print(*rules, printed, servers);
    if (trace && trace->events > trace->titles) names.push_back(name);
  }
  return names;
}

}  // namespace check
