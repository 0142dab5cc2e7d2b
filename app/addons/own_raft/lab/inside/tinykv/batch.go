//go:build lab && go1.21

package engine_util

import badger "MODULE/lab_badger"

// labStages is called when a key is put into a WriteBatch.
func labStages(key []byte) { badger.Stage("", key) }

func labStagesData(family string, key []byte) { badger.Stage(family+"_", key) }
