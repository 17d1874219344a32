package group

import "sync"

// Mutex is a mutex that can be held while the state store is called. In a synctest bubble,
// time does not advance while a goroutine waits for a sync.Mutex, but it does while a goroutine
// waits for a Mutex. The zero value is unlocked.
type Mutex struct {
	mu       sync.Mutex
	isLocked bool
	// free wakes the goroutines that wait in Lock. It is nil until one has to wait, because each actor has a Mutex.
	free *sync.Cond
}

// Lock implements sync.Locker.
func (l *Mutex) Lock() {
	l.mu.Lock()
	defer l.mu.Unlock()
	for l.isLocked {
		if l.free == nil {
			l.free = sync.NewCond(&l.mu)
		}
		l.free.Wait()
	}
	l.isLocked = true
}

// Unlock implements sync.Locker.
func (l *Mutex) Unlock() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.isLocked = false
	if l.free != nil {
		l.free.Signal()
	}
}

// TryLock locks the mutex if it is free, and reports whether it was.
func (l *Mutex) TryLock() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.isLocked {
		return false
	}
	l.isLocked = true
	return true
}
