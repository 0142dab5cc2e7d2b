package main

// What the rules report, and which of it a run keeps.

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// A topic groups the rules and the behaviours of `core check` that one wrong line tends to break.
type topic string

const (
	secondVote    topic = "second vote"
	lostVote      topic = "lost vote"
	olderLog      topic = "vote for an older log"
	twoLeaders    topic = "two leaders"
	lateVote      topic = "late vote"
	lateReply     topic = "late reply"
	oldLeader     topic = "old leader"
	timerReset    topic = "timer"
	truncation    topic = "truncation"
	wrongLog      topic = "wrong log"
	wrongRequest  topic = "wrong request"
	lostEntry     topic = "lost entry"
	noMajority    topic = "no majority"
	olderTerm     topic = "commit of an older term"
	wrongCommit   topic = "wrong commit"
	slowSearch    topic = "search"
	snapshots     topic = "snapshots"
	applying      topic = "applying"
	crashing      topic = "crash"
	lostCallback  topic = "callback"
	wrongAnswer   topic = "answer"
	endlessLoop   topic = "endless loop"
	noElection    topic = "election"
	noReplication topic = "replication"
)

// How likely a broken rule is to fail a test.
type gravity int

const (
	deviation gravity = iota // it departs from figure 2, and many solutions pass with it
	symptom                  // the run has stalled or ended here, but the cause may lie elsewhere
	risk                     // it may do harm later
	harm
)

type mistake struct {
	time    int64
	topic   topic
	rule    string // the same text for all breaches of one rule in one handler
	what    string
	clue    clue
	gravity gravity
	at      *record
	root    *mistake // an earlier step that may have led to it
}

func (t *teller) mistakeAt(r *record, about topic, c clue, format string, args ...any) *mistake {
	what := fmt.Sprintf(format, args...)
	if remark := t.origin.remark(); remark != "" {
		what += "; " + remark
	}
	return &mistake{r.Time, about, format + t.workAt(r), what, c, symptom, r, nil}
}

func (t *teller) mistakeNow(about topic, c clue, format string, args ...any) *mistake {
	return t.mistakeAt(t.now, about, c, format, args...)
}

// workAt names the request that a record belongs to, so that one handler's mistake does not hide another's.
func (t *teller) workAt(r *record) string {
	if r.rpc != nil {
		return r.rpc.kind
	}
	if s := t.servers[r.node]; s != nil {
		for _, m := range s.handling {
			if m.arrival.Goroutine == r.Goroutine {
				return m.kind
			}
		}
	}
	if m := t.answered[r.Goroutine]; m != nil {
		return m.kind + "-reply"
	}
	return ""
}

func (s *retelling) keep(m *mistake) {
	s.harms = withFirst(s.harms, m)
	if s.mistake == nil || m.time < s.mistake.time {
		s.mistake, m.gravity = m, harm
	}
}

// withFirst adds the first breach of a rule to a list in the order of time.
func withFirst(list []*mistake, m *mistake) []*mistake {
	if slices.ContainsFunc(list, func(other *mistake) bool { return other.rule == m.rule }) {
		return list
	}
	list = append(list, m)
	slices.SortStableFunc(list, func(a, b *mistake) int { return cmp.Compare(a.time, b.time) })
	return list
}

func (s *retelling) keepRisk(m *mistake) {
	m.gravity, s.risks = max(m.gravity, risk), withFirst(s.risks, m)
}
func (s *retelling) keepDeviation(m *mistake) { m.gravity, s.risks = deviation, withFirst(s.risks, m) }
func (s *retelling) suspect(m *mistake)       { s.suspects = withFirst(s.suspects, m) }

func (t *teller) broken(about topic, c clue, format string, args ...any) {
	t.keep(t.mistakeNow(about, c, format, args...))
}

func (t *teller) risked(about topic, c clue, format string, args ...any) {
	t.keepRisk(t.mistakeNow(about, c, format, args...))
}

func (t *teller) deviates(about topic, c clue, format string, args ...any) {
	t.keepDeviation(t.mistakeNow(about, c, format, args...))
}

// brokenRules returns the gravest first, but a risk before the harm that it has done. It leaves out all
// that came after the first mistake, since it may only follow from that one.
func (s *retelling) brokenRules() (all []*mistake) {
	for _, m := range s.risks {
		if s.mistake == nil || m.time <= s.mistake.time && m.rule != s.mistake.rule {
			all = append(all, m)
		}
	}
	slices.SortStableFunc(all, func(a, b *mistake) int { return cmp.Compare(b.gravity, a.gravity) })
	if s.mistake == nil {
		return all
	}
	leadsToIt := 0
	for leadsToIt < len(all) && all[leadsToIt].topic == s.mistake.topic {
		leadsToIt++
	}
	return slices.Insert(all, leadsToIt, s.mistake)
}

// breach returns how the run breaks this rule, or nil.
func (s *retelling) breach(rule string) *mistake {
	for _, m := range s.brokenRules() {
		if m.rule == rule {
			return m
		}
	}
	return nil
}

// clueAt points at the line that wrote a field, in the goroutine that made the record.
func (t *teller) clueAt(r *record, field string) clue {
	return clue{stack: r.Stack, field: field, ran: t.ran[r.Goroutine], at: r}
}

// clueIn points at the line of a request's handler that wrote a field.
func (t *teller) clueIn(m *message, field string) clue {
	return clue{handler: "^" + strings.ToLower(strings.ReplaceAll(m.handler(), "_", "")) + "$", field: field, ran: t.ran[t.now.Goroutine], at: m.arrival}
}

// requestClue points at the line that gave a request one of its fields.
func requestClue(m *message, field string) clue {
	return clue{stack: m.call.Stack, builds: field, request: m.kind, at: m.call}
}

// replyClue points at the code that gets a request's reply.
func replyClue(m *message, at *record) clue { return clue{stack: m.call.Stack, answers: true, at: at} }

// countingClue points at the code that counts the votes.
func countingClue(m *message, at *record) clue {
	return clue{stack: m.call.Stack, counts: true, reads: grantedField, at: at}
}

// noteSite keeps the latest sites of each goroutine.
func (t *teller) noteSite(r *record) {
	const most = 256
	ran := t.ran[r.Goroutine]
	t.ran[r.Goroutine] = append(ran[max(0, len(ran)-most):], r)
	isNext := func(field string) bool { return strings.HasPrefix(field, "next") }
	if m := t.answered[r.Goroutine]; (m == nil || m.kind == "vote") && t.nextSet == nil && slices.ContainsFunc(t.sites[r.ID].fields, isNext) && t.isElected() {
		t.nextSet = []*record{r}
	}
}
