package main

import (
	"cmp"
	"context"
	"slices"
)

// After the first failing seed, this many more are played, in case one of them fails sooner.
const extraSeeds = 7

type catch struct {
	played    int
	failures  []result // the shortest first
	unnoticed []result // passing runs; each is the first that breaks one of its rules
	unknown   []string // what a passing run did not recognise
	coverage
}

// firstRecording says how a run is recorded before anything is known about it. One in real time cannot be played again.
func (p *player) firstRecording() string {
	switch {
	case p.real:
		return detailed
	case p.testsOnly:
		return unrecorded
	}
	return brief
}

func (c *catch) notePass(r result) {
	c.unknown = joined(c.unknown, r.retelling.unknown...)
	c.include(r.retelling.coverage)
	isNew := func(m *mistake) bool {
		return !slices.ContainsFunc(c.unnoticed, func(earlier result) bool { return earlier.retelling.breach(m.rule) != nil })
	}
	if slices.ContainsFunc(r.retelling.brokenRules(), isNew) || r.retelling.unread != "" {
		c.unnoticed = append(c.unnoticed, r)
	}
}

// hunt plays seeds from `first` on. Results count in the order of their seeds, so the outcome does
// not depend on the number of cores or on their load.
func (p *player) hunt(ctx context.Context, first int, out *console) (c catch, err error) {
	type outcome struct {
		result
		err error
	}
	ctx, cancel := context.WithCancel(ctx)
	// One slow run must not leave the other cores idle, so runs may finish well ahead of their turn.
	queue, busy := make(chan chan outcome, 16*p.jobs), make(chan struct{}, p.jobs)
	go func() {
		defer close(queue)
		for seed := first; seed <= p.seeds && ctx.Err() == nil; seed++ {
			busy <- struct{}{}
			done := make(chan outcome, 1)
			go func(seed int) {
				r, err := p.play(ctx, seed, p.firstRecording())
				if !p.real || !r.failed {
					r.prints, r.records = nil, nil
				}
				done <- outcome{r, err}
				<-busy
			}(seed)
			queue <- done
		}
	}()
	defer func() {
		cancel()
		for done := range queue {
			<-done
		}
	}()
	last := p.seeds
	for done := range queue {
		out.progress("%s: seed %d of %d", p.test, first+c.played, p.seeds)
		o := <-done
		if o.err != nil {
			return c, o.err
		}
		c.played++
		if o.failed {
			c.failures = append(c.failures, o.result)
		} else if !p.testsOnly {
			c.notePass(o.result)
		}
		switch {
		case p.all || !o.failed:
		case o.spins || p.real: // more such runs would take long
			last = o.seed
		default:
			last = min(last, o.seed+extraSeeds)
		}
		if o.seed >= last {
			break
		}
	}
	slices.SortStableFunc(c.failures, func(a, b result) int { return cmp.Compare(a.elapsed, b.elapsed) })
	return c, ctx.Err()
}
