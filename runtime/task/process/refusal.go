package process

import statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"

// This file bounds the goroutines that refused steps leave behind. A step in a goroutine of the program ends that goroutine, so code that waits
// for it at a channel stays blocked. A process that has stopped there would do that again in each comparison. Only other code can help it,
// so it runs again under a new owner, or after an operator has changed it.

// noteLeak notes that the process stops at a step in a goroutine of the program.
func (p *Process) noteLeak() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.leaking[processID{p.Key, p.Number}] = true
}

// wouldLeak reports whether a process with this row still has the stop of noteLeak. s.mu is held.
func (s *Processes) wouldLeak(id processID, row *statev1.StoredTask) bool {
	return s.leaking[id] && Differs(row)
}

// leaksGoroutine is wouldLeak for a caller without the lock.
func (p *Process) leaksGoroutine(row *statev1.StoredTask) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.wouldLeak(processID{p.Key, p.Number}, row)
}
