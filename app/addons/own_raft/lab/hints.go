package main

// Says where to look for what `core check` and the campaign report. These lines are a guess from the
// source, unless core_lines.go finds them in the run.

import (
	"slices"
	"strings"
)

// A hint says where to look for what Raftarium reports, and which causes may explain it.
type hint struct {
	topics []topic
	clue   clue
}

const (
	voteHandler, appendHandler, snapshotHandler = "vote", "append", ".snap"
	voteField, commitField                      = `^voted?(for|to)?(id)?$`, `^commit(t?ed)?(index|idx|id)?$`
	termField                                   = `^(current)?term$`
	timerField                                  = `time|elect|heard|deadline|beat|last(recv|recei|contact|active)`
)

var (
	votingHint   = hint{[]topic{secondVote, lostVote}, clue{handler: voteHandler, field: voteField}}
	countingHint = hint{[]topic{twoLeaders, lateVote, secondVote, lostVote}, clue{reads: grantedField}}
	logCheckHint = hint{[]topic{olderLog}, clue{handler: voteHandler, reads: lastLogField}}
	appendHint   = hint{[]topic{truncation, wrongLog}, clue{handler: appendHandler, field: logField, cuts: true}}
	matchHint    = hint{[]topic{noMajority, lateReply, wrongCommit}, clue{reads: `^(success|succeed|ok)$`}}
	commitHint   = hint{[]topic{olderTerm, noMajority, wrongCommit}, clue{field: commitField}}
	storageHint  = hint{[]topic{lostEntry}, clue{lost: lostSomewhere, field: logField}}
	timerHint    = hint{[]topic{timerReset}, clue{handler: "^ticker$|elect"}}
	snapshotHint = hint{[]topic{snapshots, truncation}, clue{handler: snapshotHandler, field: logField}}

	// By the names of behaviours, and of properties. Any other is about snapshots.
	hints = map[string]hint{
		"election": countingHint, "majority": countingHint, "late-vote": countingHint, "election-safety": countingHint,
		"one-vote": votingHint, "vote-once": votingHint, "timeout": timerHint, "split-vote": timerHint, "heartbeat": timerHint, "liveness": timerHint,
		"complete-log": logCheckHint, "vote-after-snapshot": logCheckHint,
		"write": appendHint, "conflict": appendHint, "late-append": appendHint, "log-matching": appendHint, "leader-append-only": appendHint,
		"disk-log-matching": appendHint, "commit-by-majority": matchHint, "late-acknowledgement": matchHint,
		"earlier-terms": commitHint, "restart-applies": commitHint, "monotonic": commitHint, "state-machine-safety": commitHint,
		"linearizability": commitHint, "applied-equals-log": commitHint, "log-survives": storageHint, "durable-before-ack": storageHint,
		"leader-completeness": {[]topic{olderLog, olderTerm, noMajority, truncation}, commitHint.clue},
		"newer-term":          {[]topic{twoLeaders, oldLeader}, clue{handler: voteHandler, reads: "^term$"}},
		"gives-in":            {[]topic{twoLeaders}, clue{handler: appendHandler, reads: "^term$"}},
		"old-leader":          {[]topic{oldLeader}, clue{handler: appendHandler, reads: "^term$"}},
		"vote-lasts":          {votingHint.topics, clue{handler: appendHandler, field: voteField}},
		"vote-survives":       {votingHint.topics, clue{lost: lostSomewhere, field: voteField}},
		"catch-up":            {[]topic{slowSearch}, matchHint.clue},
		"refusal-keeps-timer": {[]topic{timerReset}, clue{handler: voteHandler, field: timerField}},
	}
)

// A behaviour may fail at a wrong step that has nothing to do with its title. Then Raftarium names that step.
type wrongStep struct {
	words string
	hint
}

var wrongSteps = []wrongStep{{"by counting", hint{[]topic{olderTerm}, commitHint.clue}}, {"is older than mine", logCheckHint},
	{"with the votes of", hint{[]topic{twoLeaders, lateVote}, countingHint.clue}}, {"without its snapshot", hint{[]topic{lostEntry, snapshots}, clue{lost: lostSomewhere, field: "snap"}}},
	{"I already voted", votingHint}, {"(vote-once)", votingHint}, {"all its entries in", appendHint}, {"servers commit nothing", commitHint},
	{"takes its service back", hint{[]topic{snapshots}, clue{handler: snapshotHandler}}},
	{"gives its snapshot the term", hint{[]topic{snapshots}, clue{handler: "^snapshot$", field: "term$"}}}}

// By the names of Raftarium's differences from Raft's rules.
var differenceHints = map[string]hint{
	"vote-for-older-log": logCheckHint, "vote-refused": {[]topic{noElection}, logCheckHint.clue}, "vote-not-kept": votingHint,
	"own-vote-not-stored":      {[]topic{lostVote}, clue{field: termField}},
	"majority-not-leading":     {[]topic{noElection}, clue{counts: true, reads: grantedField}},
	"needless-election":        {[]topic{timerReset}, clue{handler: appendHandler}},
	"append-accepted":          {[]topic{wrongLog}, clue{handler: appendHandler, reads: prevTermName.String()}},
	"commits-too-much":         {[]topic{wrongCommit}, clue{handler: appendHandler, field: commitField}},
	"wrong-previous-term":      {[]topic{wrongRequest, snapshots}, clue{builds: prevTermName.String(), request: "append"}},
	"match-outlived":           {[]topic{noMajority}, clue{counts: true, field: "^next"}},
	"commits-without-majority": {matchHint.topics, commitHint.clue},
	"match-unacknowledged":     matchHint, "refused-again": hints["catch-up"],
	"snapshot-again":         {[]topic{snapshots}, clue{builds: ".", request: "snapshot"}},
	"majority-not-committed": {[]topic{noReplication}, commitHint.clue},
}

var (
	termHint    = hint{[]topic{oldLeader, twoLeaders}, clue{reads: "^term$"}}
	sendingHint = hint{[]topic{wrongRequest}, clue{builds: "commit", request: "append"}}

	// By the names of the small cases' rules, where no difference has that name.
	smallCaseHints = map[string]hint{
		"obeys-older-term": termHint, "keeps-older-term": termHint, "does-not-follow": termHint, "newer-term-in-reply-ignored": termHint,
		"votes-twice": votingHint, "refuses-free-vote": differenceHints["vote-refused"], "vote-not-stored": hints["vote-survives"],
		"accepts-mismatch": differenceHints["append-accepted"], "refuses-fitting-append": differenceHints["append-accepted"],
		"removes-entry": appendHint, "log-differs": appendHint, "acknowledges-too-much": appendHint,
		"snapshot-keeps-conflict": snapshotHint, "snapshot-removes-entry": snapshotHint, "installs-old-snapshot": snapshotHint, "installs-unknown-snapshot": snapshotHint,
		"append-differs-from-log": differenceHints["wrong-previous-term"], "sends-high-commit": sendingHint, "sends-wrong-commit": sendingHint,
		"leads-without-majority": countingHint, "commits-old-term": {[]topic{olderTerm}, commitHint.clue}, "no-progress": hints["catch-up"],
		"same-timeout":           {[]topic{noElection}, timerHint.clue},
		"term-goes-back":         {termHint.topics, clue{field: termField}},
		"term-not-stored":        {[]topic{lostVote}, clue{lost: lostSomewhere, field: termField}},
		"names-wrong-last-entry": {sendingHint.topics, clue{builds: lastLogField, request: "vote"}},
	}

	// A step that breaks one of these may have written that field after its last save.
	leftUnsaved = map[string]string{"vote-not-stored": voteField, "term-not-stored": termField}
	// A step that breaks one of these rules has written a wrong value to that field.
	wronglyWritten = map[string]string{
		"match-unacknowledged": "^match", "term-goes-back": termField,
		"commits-too-much": commitField, "commits-old-term": commitField, "removes-entry": logField, "leader-changes-log": logField,
	}
)

// hintFor takes the name of a behaviour or a property. A wrong step says more than that name.
func hintFor(name, difference, why string) hint {
	h, known := hints[name]
	if !known {
		h = snapshotHint
	}
	step := slices.IndexFunc(wrongSteps, func(step wrongStep) bool { return strings.Contains(why, step.words) })
	if other, named := differenceHints[difference]; named {
		h = other
	} else if step >= 0 && !slices.Equal(h.topics, wrongSteps[step].topics) {
		h = wrongSteps[step].hint
	}
	if strings.Contains(name, "snapshot") {
		h.topics = joined(h.topics, snapshots)
	}
	return h
}
