package process

import statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"

// This file spares most waits a check of their own. Actor.Read costs a goroutine switch and an encoding of the state, and most changes of
// the state end no wait. So one Read asks all conditions first.

// findUnmet returns conditions of some processes that do not hold now. check has to decide about all others. It also finds the culprit if
// one of them fails, or changes the state.
func (s *Processes) findUnmet(key string, a Actor, numbers []uint64, now int64) map[*Condition]bool {
	processes := make([]*Process, 0, len(numbers))
	defer func() {
		for _, p := range processes {
			p.endChecks()
		}
	}()

	var conditions, callable []*Condition
	var ids []CodeID
	for _, number := range numbers {
		p := s.present(key, number, a)
		p.beginChecks()
		processes = append(processes, p)
		callable = p.appendCallable(callable[:0])
		for _, c := range callable {
			if p.goesOn(c, a, now) {
				conditions = append(conditions, c)
				ids = append(ids, c.step.codeID())
			}
		}
	}
	if len(conditions) < 2 {
		return nil
	}

	unmet := make(map[*Condition]bool, len(conditions))
	err := a.Read(ids, func(i int, instance any) {
		unmet[conditions[i]] = conditions[i].isUnmet(instance)
	})
	if err != nil {
		return nil
	}
	return unmet
}

// appendCallable appends the conditions that have their functions, and whose results are open.
func (p *Process) appendCallable(callable []*Condition) []*Condition {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, c := range p.conditions {
		if c.step != nil && !c.isLost && !c.isOver {
			callable = append(callable, c)
		}
	}
	return callable
}

// goesOn reports whether only its condition can end a wait now. Otherwise the code may have left it, so that the condition must not run.
func (p *Process) goesOn(c *Condition, a Actor, now int64) bool {
	step := func(name string) *statev1.Step { return a.Step(p.Number, name) }
	stored := step(c.name)
	isOpen := stored != nil && stored.GetEndedNanos() == 0 && now < stored.GetDueNanos()
	return isOpen && !IsCancelled(stored, a.Process(p.Number), step)
}

// isUnmet runs the condition. It returns false if that holds, fails or panics.
func (c *Condition) isUnmet(instance any) bool {
	defer func() { _ = recover() }()
	_, hasEnded, err := c.check(instance)
	return !hasEnded && err == nil
}
