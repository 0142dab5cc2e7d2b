package main

// Gradescope's results.json. Without that file a student sees only that the autograder has failed.

import (
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"
)

const gradescopeResults = "/autograder/results"

// fitGradescope changes the defaults. Of its 8 minutes, one is left for building lab.go and for ending a run that hangs.
func (o *classOptions) fitGradescope(flags *flag.FlagSet) {
	preset := func(name string, value any) {
		if !isGiven(flags, name) {
			_ = flags.Set(name, fmt.Sprint(value))
		}
	}
	preset("timeout", 7*time.Minute)
	preset("budget", o.timeout-o.timeout/10)
	preset("seeds", usualSeeds)
	if preset("j", 1); exists(gradescopeResults) {
		preset("o", gradescopeResults)
	}
}

// gradeOne writes the file first, so that there is one even if this process is killed. `problem` is about the options.
func (o classOptions) gradeOne(ctx context.Context, problem error, out *console) error {
	if problem == nil && !exists(o.folder) {
		problem = fmt.Errorf("there is no folder %s", o.folder)
	}
	o.folder, _ = filepath.Abs(o.folder)
	o.results, _ = filepath.Abs(o.results)
	excuse := func(why any) error {
		return o.writeResults([]gradedTest{}, fmt.Sprintf("No test has a result: %v. Please tell your course's staff.", why), 0)
	}
	if err := errors.Join(os.MkdirAll(o.results, 0o755), excuse("the autograder was stopped before it had finished")); err != nil {
		return err
	}
	if problem != nil {
		return errors.Join(problem, excuse(problem))
	}
	h := handIn{filepath.Base(o.folder), labsBelow(o.folder)}
	out.progress("testing %s for at most %v", oneLine(h.name), o.timeout)
	v, err := o.test(ctx, h)
	if err != nil {
		return errors.Join(err, excuse(err))
	}
	out.line("%-*s %s (%.0f s)", nameWidth, oneLine(h.name), v.summary(o.testsOnly), v.Seconds)
	return errors.Join(o.reportToGradescope(h, v, out), o.writeTable([]handIn{h}, []*verdict{v}))
}

type gradedTest struct {
	Name     string `json:"name"`
	Score    int    `json:"score"`
	MaxScore int    `json:"max_score"`
	Status   string `json:"status"`
	Output   string `json:"output"`
}

func graded(name string, passes bool, points int, output string) gradedTest {
	if passes {
		return gradedTest{name, points, points, "passed", output}
	}
	return gradedTest{name, 0, points, "failed", output}
}

// points gives one for each test. With -strict, there is one more for having no finding.
func (o classOptions) points(v *verdict) []gradedTest {
	tests := []gradedTest{}
	for _, test := range v.Run.Tests {
		output := counted(test.Seeds, "seed") + " played"
		if len(test.FailedSeeds) > 0 {
			output = fmt.Sprintf("seed %d fails: %s", test.FailedSeeds[0], test.Message)
		}
		tests = append(tests, graded(test.Name, test.Passes, 1, output))
	}
	for _, name := range v.Run.NotPlayed {
		tests = append(tests, graded(name, false, 1, "not played, so it gets no point: "+oneLine(v.Run.Error)))
	}
	worth, output := 0, counted(v.Run.Findings, "finding")
	if o.strict {
		worth = 1
	}
	for _, c := range v.Run.Causes {
		if c.Finding {
			output += "\n" + strings.Join(append([]string{c.What + c.where()}, c.Smallest...), "\n  ")
		}
	}
	if v.Run.SmallCases > 0 {
		output += "\n" + counted(v.Run.SmallCases, "small case") + " tried"
	}
	for _, what := range v.Run.LeftOut {
		output += "\nLeft out: " + what
	}
	switch {
	case o.testsOnly:
	case v.Run.ExitCode != exitCannotRun:
		tests = append(tests, graded("Raft's rules", v.Run.Findings == 0, worth, output))
	case o.strict:
		tests = append(tests, graded("Raft's rules", false, worth, "not checked, because the tests did not all run"))
	}
	return tests
}

func (o classOptions) resultsFile() string { return filepath.Join(o.results, "results.json") }

func (o classOptions) writeResults(tests []gradedTest, output string, seconds float64) error {
	score := 0
	for _, test := range tests {
		score += test.Score
	}
	object, _ := json.Marshal(map[string]any{"score": score, "execution_time": int(seconds), "output": output, "output_format": "text",
		"test_output_format": "text", "tests": tests})
	return writeWhole(o.resultsFile(), append(object, '\n'))
}

func (o classOptions) reportToGradescope(h handIn, v *verdict, out *console) error {
	text, _ := os.ReadFile(o.fileOf(h, "output.txt"))
	output := strings.TrimSpace(string(text))
	if !strings.Contains(output, v.Run.Error) {
		output = strings.TrimSpace(output + "\n" + v.Run.Error)
	}
	if within, err := filepath.Rel(o.folder, h.src); err == nil && within != "." {
		output = "The labs are in " + within + ".\n" + output
	}
	if o.course == "" && len(v.Run.Tests) > 0 {
		output += "\nThese are the tests that the hand-in holds."
	}
	if err := o.writeResults(o.points(v), output, v.Seconds); err != nil {
		return err
	}
	out.line("Wrote %s", o.resultsFile())
	return nil
}
