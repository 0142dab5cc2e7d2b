package main

// The table that `class` writes for the teacher.

import (
	"bytes"
	"encoding/csv"
	"fmt"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
)

const tableName = "class.csv"

func (v *verdict) status() string {
	switch {
	case v.TimedOut:
		return "timed out"
	case strings.Contains(v.Run.Error, " does not build:"):
		return "does not build"
	case v.Run.ExitCode == exitCannotRun:
		return "cannot run"
	case v.Run.ExitCode == exitFails:
		return "fails"
	}
	return "passes"
}

func (v *verdict) summary(testsOnly bool) string {
	if v.Run.ExitCode == exitCannotRun || testsOnly {
		return v.status()
	}
	return v.status() + ": " + v.Run.counts(false)
}

// asText keeps a spreadsheet from reading a cell as a formula.
func asText(cell string) string {
	if cell != "" && strings.ContainsRune("=+-@\t\r", rune(cell[0])) {
		return "'" + cell
	}
	return cell
}

var tableHead = []string{"hand-in", "result", "tests", "tests passed", "failed seeds", "findings", "failed tests", "first cause", "look at", "not checked", "seconds"}

// row leaves the counts empty if the tests did not all run. `v` is nil for a hand-in that has not been tested.
func (v *verdict) row(name string) []string {
	row := make([]string, len(tableHead))
	if row[0], row[1] = name, "not tested yet"; v == nil {
		return row
	}
	var failed []string
	for _, test := range v.Run.Tests {
		if len(test.FailedSeeds) > 0 {
			failed = append(failed, test.Name)
		}
	}
	row[1], row[6], row[7], row[10] = v.status(), strings.Join(failed, " "), oneLine(v.Run.Error), fmt.Sprint(v.Seconds)
	if v.Run.ExitCode == exitCannotRun {
		return row
	}
	for i, count := range []int{len(v.Run.Tests), len(v.Run.Tests) - len(failed), v.Run.FailedSeeds, v.Run.Findings} {
		row[2+i] = strconv.Itoa(count)
	}
	row[7], row[8] = v.Run.firstCause()
	row[9] = strings.Join(slices.Concat(v.Run.NotChecked, v.Run.LeftOut), "; ")
	return row
}

// writeTable adds to `verdicts` what other shards have finished.
func (o classOptions) writeTable(all []handIn, verdicts []*verdict) error {
	b := bytes.NewBufferString("\ufeff") // without this mark, Excel misreads names that are not ASCII
	table := csv.NewWriter(b)
	_ = table.Write(tableHead) // writing to memory cannot fail
	for i, h := range all {
		if verdicts[i] == nil {
			verdicts[i] = o.stored(h)
		}
		row := verdicts[i].row(h.name)
		if o.testsOnly {
			row[5] = "" // nobody has looked for findings
		}
		for column := range row {
			row[column] = asText(row[column])
		}
		_ = table.Write(row)
	}
	table.Flush()
	return writeWhole(filepath.Join(o.results, tableName), b.Bytes())
}
