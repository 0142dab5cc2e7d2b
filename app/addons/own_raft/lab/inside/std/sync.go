//go:build lab

package sync

// A LabWatcher follows one Mutex.
type LabWatcher interface {
	Locking()
	Locked()
	Unlocking()
}

// LabWatcherOf is set by the network. It returns nil for most mutexes.
var LabWatcherOf func(m *Mutex) LabWatcher

func labWatcher(m *Mutex) LabWatcher {
	if LabWatcherOf == nil {
		return nil
	}
	return LabWatcherOf(m)
}

func (m *Mutex) Lock() {
	watcher := labWatcher(m)
	if watcher == nil {
		m.labLock()
		return
	}
	watcher.Locking()
	m.labLock()
	watcher.Locked()
}

func (m *Mutex) Unlock() {
	if watcher := labWatcher(m); watcher != nil {
		watcher.Unlocking()
	}
	m.labUnlock()
}
