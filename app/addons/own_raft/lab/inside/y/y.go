//go:build lab && go1.21

// Package y has the few helpers that TinyKV takes from badger.
package y

import "fmt"

type ValueStruct struct{ Value []byte }

func SafeCopy(to, from []byte) []byte { return append(to[:0], from...) }
func Assert(holds bool)               { AssertTruef(holds, "an assertion fails") }
func AssertTrue(holds bool)           { Assert(holds) }

func AssertTruef(holds bool, text string, values ...any) {
	if !holds {
		panic(fmt.Sprintf(text, values...))
	}
}
