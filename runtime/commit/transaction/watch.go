package transaction

import linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"

// Watch describes an evaluation of a watch. That is a transaction which only reads, and whose calls return stamps in place of parts.
type Watch struct {
	// Reuses is true if handlers may get the replies that their calls had in earlier evaluations, except those with a stamp in Ended.
	Reuses bool
	Ended  []Stamp
	// IsLog is true if the watch is that of a log.
	IsLog bool
}

// IsWatchWithoutLocks reports whether the transaction is an evaluation of a watch without locks. Such an evaluation makes no other transaction
// run again, and no writer waits while it calls other actors.
func (i *Info) IsWatchWithoutLocks() bool { return i.Watch != nil && !i.LockReads }

// Stamp names the state of an actor until its next turn that may change it.
type Stamp struct {
	// Session is that of the actor's node. Number is unique within this session.
	Session string
	Number  uint64
}

// Seen is what a result in an evaluation of a watch depends on.
type Seen struct {
	Stamps []Stamp
	// IsPolled is true if the result also depends on something without a stamp, such as an index.
	IsPolled bool
	// IsPersonal is true if a handler or an interceptor has asked for a header.
	IsPersonal bool
	// Lives describes the actors with the stamps, in the watch of a log. Nobody modifies its elements.
	Lives []*linkv1.Life
	// Parcel is set if the caller has to fetch the reply. Add leaves it out.
	Parcel *linkv1.Parcel
}

// Add adds what a call has seen.
func (s *Seen) Add(other Seen) {
	s.Stamps = append(s.Stamps, other.Stamps...)
	s.Lives = append(s.Lives, other.Lives...)
	s.IsPolled = s.IsPolled || other.IsPolled
	s.IsPersonal = s.IsPersonal || other.IsPersonal
}

func (w *Watch) message() *linkv1.WatchRun {
	if w == nil {
		return nil
	}
	return &linkv1.WatchRun{Reuses: w.Reuses, Ended: stampMessages(w.Ended), IsLog: w.IsLog}
}

func watchOf(m *linkv1.WatchRun) *Watch {
	if m == nil {
		return nil
	}
	return &Watch{Reuses: m.GetReuses(), Ended: stampsOf(m.GetEnded()), IsLog: m.GetIsLog()}
}

func (s *Seen) message() *linkv1.Seen {
	if s == nil {
		return nil
	}
	return &linkv1.Seen{Stamps: stampMessages(s.Stamps), IsPolled: s.IsPolled, IsPersonal: s.IsPersonal, Parcel: s.Parcel, Lives: s.Lives}
}

func seenOf(m *linkv1.Seen) *Seen {
	if m == nil {
		return nil
	}
	return &Seen{Stamps: stampsOf(m.GetStamps()), IsPolled: m.GetIsPolled(), IsPersonal: m.GetIsPersonal(), Parcel: m.GetParcel(),
		Lives: m.GetLives()}
}

func stampMessages(stamps []Stamp) []*linkv1.Stamp {
	messages := make([]*linkv1.Stamp, len(stamps))
	for i, s := range stamps {
		messages[i] = &linkv1.Stamp{Session: s.Session, Number: s.Number}
	}
	return messages
}

func stampsOf(messages []*linkv1.Stamp) []Stamp {
	stamps := make([]Stamp, len(messages))
	for i, m := range messages {
		stamps[i] = Stamp{m.GetSession(), m.GetNumber()}
	}
	return stamps
}
