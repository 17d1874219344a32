package journal

import "context"

// Add stages a turn. It returns false if the next commit has no room for it.
func (a *Actor) Add(t Delta) bool {
	hasRoom := a.HasRoom(a.Size(t))
	if hasRoom {
		a.Stage(t)
	}
	return hasRoom
}

// Flush writes the added turns, and returns when the outcome is known.
func (a *Actor) Flush(ctx context.Context) error {
	if a.Waiting() == 0 {
		return nil
	}
	l, err := Launch([]*Actor{a})
	if err == nil {
		err = l.Write([]context.Context{ctx})
	}
	if err == nil {
		l.Land(0)
	}
	return a.Failure(err)
}

// Commit writes a single turn.
func (a *Actor) Commit(ctx context.Context, t Delta) error {
	a.Add(t)
	return a.Flush(ctx)
}

// Ticks returns how many due times of timers are stored, including the times of replaced timers.
func (a *Actor) Ticks() int { return len(a.items.due) }
