//go:build lab

package time

import "runtime"

// labInherit makes a timer's function belong to the server that set the timer.
func labInherit(f func()) func() {
	life := runtime.LabCurrentLife()
	if life == nil {
		return f
	}
	return func() {
		if !life.Over {
			runtime.LabSetLife(life)
			f()
		}
	}
}
