package main

// What the rules report, and which of it a run keeps.

import (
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
	lostEntry     topic = "lost entry"
	noMajority    topic = "no majority"
	olderTerm     topic = "commit of an older term"
	wrongCommit   topic = "wrong commit"
	slowSearch    topic = "search"
	snapshots     topic = "snapshots"
	applying      topic = "applying"
	lostCallback  topic = "callback"
	endlessLoop   topic = "endless loop"
	noElection    topic = "election"
	noReplication topic = "replication"
)

type mistake struct {
	time  int64
	topic topic
	rule  string // the same text for all breaches of one rule
	what  string
	clue  clue
}

func (t *teller) mistakeNow(about topic, c clue, format string, args ...any) *mistake {
	what := fmt.Sprintf(format, args...)
	if remark := t.origin.remark(); remark != "" {
		what += "; " + remark
	}
	return &mistake{t.now.Time, about, format, what, c}
}

func (s *retelling) keep(m *mistake) {
	if s.mistake == nil || m.time < s.mistake.time {
		s.mistake = m
	}
}

func (s *retelling) keepRisk(m *mistake) {
	if !slices.ContainsFunc(s.risks, func(other *mistake) bool { return other.rule == m.rule }) {
		s.risks = append(s.risks, m)
	}
}

func (t *teller) broken(about topic, c clue, format string, args ...any) {
	t.keep(t.mistakeNow(about, c, format, args...))
}

func (t *teller) risked(about topic, c clue, format string, args ...any) {
	t.keepRisk(t.mistakeNow(about, c, format, args...))
}

func (s *retelling) firstRisk() *mistake {
	if len(s.risks) == 0 {
		return nil
	}
	return s.risks[0]
}

// brokenRules leaves out all that came after the first mistake, since it may only follow from that one.
func (s *retelling) brokenRules() (all []*mistake) {
	for _, risk := range s.risks {
		if s.mistake == nil || risk.time <= s.mistake.time {
			all = append(all, risk)
		}
	}
	if s.mistake != nil {
		all = append(all, s.mistake)
	}
	return all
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
	return clue{stack: r.Stack, field: field, ran: t.ran[r.Goroutine]}
}

// clueIn points at the line of a request's handler that wrote a field.
func (t *teller) clueIn(m *message, field string) clue {
	return clue{handler: "^" + strings.ToLower(strings.ReplaceAll(m.handler(), "_", "")) + "$", field: field, ran: t.ran[t.now.Goroutine]}
}

// noteSite keeps the latest sites of each goroutine.
func (t *teller) noteSite(r *record) {
	const most = 256
	ran := t.ran[r.Goroutine]
	t.ran[r.Goroutine] = append(ran[max(0, len(ran)-most):], r)
}
