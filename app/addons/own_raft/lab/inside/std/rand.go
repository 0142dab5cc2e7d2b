//go:build lab

package rand

import "runtime"

// The testers and the clerks take their seeds from crypto/rand, so it must follow the seed, too.
type labReader struct{}

func (labReader) Read(b []byte) (int, error) {
	for i := range b {
		b[i] = byte(runtime.LabRandom())
	}
	return len(b), nil
}

func init() { Reader = labReader{} }
