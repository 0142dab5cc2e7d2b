package main

// Shares a budget of real time among the tests. Every test is played once before any is played twice.
// After that, the next seed goes to the test that has used the least time.

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"
)

const (
	usualSeeds  = 20
	usualBudget = 3 * time.Minute
	// The usual budget ends early once each test has had so many seeds.
	plentyOfSeeds = 100
)

// The slowest comes last.
var slowTests = []string{"UnreliableChurn", "Figure8Unreliable", "ReliableChurn"}

// A share is what one test has got so far.
type share struct {
	*player
	row            *testRow
	started, ended int // seeds
	spent          time.Duration
	unknown        []string
	coverage
}

func (s *share) isNamed(part string) bool { return strings.Contains(s.test, part) }

func (s *share) failed() bool { return len(s.row.FailedSeeds) > 0 }

func (s *share) timeOfASeed() time.Duration { return s.spent / time.Duration(max(1, s.ended)) }

// claim is the time that a test has had, with the seeds that are being played. Beyond the usual number of
// seeds it weighs more, because the slow tests find the most.
func (s *share) claim() time.Duration {
	const weightOfExtraSeeds = 4
	return s.timeOfASeed() * time.Duration(min(s.started, usualSeeds)+weightOfExtraSeeds*max(0, s.started-usualSeeds))
}

// nextShare returns the test whose turn it is, or nil.
func nextShare(shares []*share, most int, left time.Duration) *share {
	var open []*share
	for _, s := range shares {
		if s.started == 0 {
			return s
		}
		fits := 2*s.timeOfASeed() < left // a seed that shows something is played again
		if s.ended > 0 && s.started < most && (s.all || !s.failed()) && fits {
			open = append(open, s)
		}
	}
	if len(open) == 0 {
		return nil
	}
	return slices.MinFunc(open, func(a, b *share) int { return cmp.Compare(a.claim(), b.claim()) })
}

// A turn is one seed of one test.
type turn struct {
	share *share
	result
	once bool // it has failed once, but not again
	took time.Duration
	err  error
}

// take plays a seed. The deadline ends neither a test's first seed nor the second look at a failure,
// which is left out if the test is `known` to fail.
func (s *share) take(ctx context.Context, seed int, deadline time.Time, known bool) turn {
	t, begin := turn{share: s}, time.Now()
	limited, cancel := context.WithDeadline(ctx, deadline)
	defer cancel()
	if seed == 1 {
		limited = ctx
	}
	if t.result, t.err = s.play(limited, seed, s.firstRecording()); t.err == nil && t.failed && !known {
		var again result
		if again, t.err = s.inDetail(ctx, t.result, &console{}); t.err == nil {
			t.result, t.once = again, !again.failed
		}
	}
	t.took = time.Since(begin)
	return t
}

// count reports a turn at once if it shows anything.
func (s *share) count(ctx context.Context, t turn, out *console) error {
	s.ended, s.spent = s.ended+1, s.spent+t.took
	if t.err != nil && !t.failed {
		return t.err
	}
	known := s.failed()
	if s.row.Seeds++; t.failed {
		s.row.FailedSeeds = append(s.row.FailedSeeds, t.seed)
		slices.Sort(s.row.FailedSeeds)
	}
	switch {
	case known:
		return cmp.Or(t.err, s.reportOtherFailure(ctx, t.result, s.row, out))
	case t.err != nil:
		s.row.Message = s.testersMessage(t.result)
	case t.once:
		s.reportOnce(t.result, out)
	case t.failed:
		s.reportFailure(ctx, t.result, s.row, "", out)
	case !s.testsOnly:
		s.include(t.retelling.coverage)
		s.unknown = joined(s.unknown, t.retelling.unknown...)
		return s.reportUnnoticed(ctx, catch{unnoticed: []result{t.result}}, out)
	}
	return t.err
}

// playWithin plays all tests until the deadline. After an error, the rows have what was played until then.
func playWithin(ctx context.Context, players []*player, deadline time.Time, out *console) (err error) {
	o, tally := players[0].options, players[0].tally
	var shares []*share
	for _, p := range players {
		shares = append(shares, &share{player: p, row: tally.addTest(p.test, p.suspicion() != "")})
	}
	// The slow tests must not keep the others from their first seed.
	order := slices.Clone(shares)
	slices.SortStableFunc(order, func(a, b *share) int {
		return cmp.Compare(slices.IndexFunc(slowTests, a.isNamed), slices.IndexFunc(slowTests, b.isNamed))
	})
	turns, running, played := make(chan turn, o.jobs), 0, 0
	ticks := time.NewTicker(time.Second)
	defer ticks.Stop()
	for {
		most := o.seeds
		if o.endsEarly && slices.ContainsFunc(shares, (*share).failed) {
			most = usualSeeds // the student has something to mend
		}
		if s := nextShare(order, most, time.Until(deadline)); s != nil && running < o.jobs && err == nil {
			s.started, running = s.started+1, running+1
			go func(seed int, known bool) { turns <- s.take(ctx, seed, deadline, known) }(s.started, s.failed())
			continue
		}
		if running == 0 {
			break
		}
		out.progress("%s played, at most %.0f s left; Ctrl+C shows the result so far", players[0].count(played), max(0, time.Until(deadline).Seconds()))
		select {
		case <-ticks.C:
		case t := <-turns:
			running, played = running-1, played+1
			if problem := t.share.count(ctx, t, out); problem != context.DeadlineExceeded {
				err = cmp.Or(err, problem)
			}
		}
	}
	for _, s := range shares {
		s.row.Seconds = s.spent.Round(time.Millisecond).Seconds()
		if s.row.Passes = s.row.Seeds > 0 && !s.failed(); s.row.Passes {
			s.reportPass(s.row, s.spent, out)
			s.reportUnknown(s.unknown, out)
			s.reportCoverage(s.coverage, out)
		} else if s.failed() {
			out.line("%-*s fails%s", nameWidth, s.test, s.failureCounts(s.row, s.spent))
		}
	}
	return err
}
