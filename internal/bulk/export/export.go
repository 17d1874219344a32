// Package export writes the stored actors of a selection to a file of package exportfile. It only reads the state store.
//
// Each actor is as of one moment. A small one is read into memory, and read again if its version has changed meanwhile. A large or a busy
// one is read in a state.Moment.
package export

import (
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/bulk/exportfile"
	"github.com/cajun-go/cajun/internal/cluster/declared"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/placement"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
)

var (
	// ErrSelection means that a selection is invalid, or names a kind or an option home that the store does not have.
	ErrSelection = errors.New("the selection is invalid")
	// ErrEmpty means that the selection has no actors. Nothing was written.
	ErrEmpty = errors.New("the selection has no actors")
	// ErrRefused means that the stored data does not allow this export. A repeat does not help.
	ErrRefused = errors.New("the export is refused")

	errLarge     = errors.New("it is too large for the memory")
	errChanged   = errors.New("it has changed while it was read")
	errUnpacking = errors.New("it is in the middle of an import: let a node finish that, and export again. A restored backup needs a paused node for that")
	errClosed    = errors.New("a restore has closed it, so other actors may be replaced already: finish that import, or end it with cajun release")
)

const (
	// smallBytes is the size up to which an actor is read into memory. Each of its parts counts partBytes besides its data.
	smallBytes, partBytes = 2 << 20, 256
	// An actor that cannot be read at one moment is tried again for patience, with a pause between two attempts.
	patience, pause = 30 * time.Second, 20 * time.Millisecond
)

// Options configures Write.
type Options struct {
	// WithHidden also exports the fields with debug_redact.
	WithHidden bool
	// AtOneMoment reads all actors at one moment, if the store can do that. It is for a store without nodes.
	AtOneMoment bool
	// Time returns the time of the data, for a store that may be behind the present. Write calls it once, after its first read. The
	// default is time.Now.
	Time func() time.Time
}

// Write exports an actor, a home or some kinds. A kind of the selection is a full name or an alias. After an error, the lines have no end
// mark, so no import takes them.
func Write(ctx context.Context, store state.Store, of *adminv1.Selection, o Options, out io.Writer) error {
	cluster, err := store.Cluster(ctx)
	if err != nil {
		return err
	}

	e := &exporter{store: store, from: newReading(store, nil), isSingle: of.GetKey() != ""}
	header := exportfile.Header{Time: time.Now(), Cluster: cluster, HasHidden: o.WithHidden}
	if o.AtOneMoment {
		switch m, err := store.OpenMoment(ctx); {
		case err == nil:
			defer m.Close()
			e.from, header.IsOneMoment = newReading(store, m), store.Limits().Partitions <= 1
		case !errors.Is(err, state.ErrNoMoments):
			return err
		}
	}
	kinds, err := placement.StoredKinds(ctx, e.from)
	if err != nil {
		return err
	}
	if o.Time != nil {
		header.Time = o.Time()
	}
	selected, err := selectKinds(kinds, of)
	if err != nil {
		return err
	}
	e.kinds, header.Selection = byName(kinds), &adminv1.Selection{Key: of.GetKey(), Option: of.GetOption(), Name: of.GetName()}
	if of.GetOption() == "" {
		for _, k := range selected {
			header.Selection.Kinds = append(header.Selection.Kinds, k.Identity)
		}
	}
	e.file, err = exportfile.NewWriter(out, header, func(name string) (exportfile.Kind, bool, error) { return e.kind(ctx, name) })
	if err != nil {
		return err
	}
	for a, err := range e.from.list(ctx, selected, of, state.Actor{}) {
		if err == nil {
			err = explain(a.ID, e.actor(ctx, a))
		}
		if err != nil {
			return err
		}
	}
	if !e.hasActors {
		return ErrEmpty
	}
	return e.file.End()
}

// explain adds the actor to an error, which may be nil.
func explain(a state.Actor, err error) error {
	switch {
	case err == nil:
		return nil
	case errors.Is(err, exportfile.ErrUnknownHidden):
		return fmt.Errorf("%w: %s: %w", ErrRefused, a.Shard.Kind, err)
	case errors.Is(err, journal.ErrCorrupt), errors.Is(err, errClosed):
		return fmt.Errorf("%w: the actor %q of %s: %w", ErrRefused, a.Key, a.Shard.Kind, err)
	}
	return fmt.Errorf("the actor %q of %s cannot be exported: %w", a.Key, a.Shard.Kind, err)
}

// exporter is one export.
type exporter struct {
	store state.Store
	// from reads the store, or the moment of the whole export.
	from      *reading
	kinds     map[string]*placement.KindInfo
	file      *exportfile.Writer
	hasActors bool
	// isSingle is true for one actor, which is whole also while it is closed.
	isSingle bool
}

func (e *exporter) kind(ctx context.Context, name string) (k exportfile.Kind, found bool, err error) {
	if e.kinds[name] == nil {
		return k, false, nil
	}
	k.KindInfo = *e.kinds[name]
	k.Schemas, err = declared.Load(ctx, e.from, k.Identity)
	if errors.As(err, new(*state.FencedError)) { // no node has stored a schema
		err = nil
	}
	return k, true, err
}

// actor writes an actor as of one moment.
func (e *exporter) actor(ctx context.Context, a Actor) error {
	if e.from.moment != nil {
		return e.stream(ctx, e.from, a)
	}
	for began, isBusy := time.Now(), false; ; isBusy = true {
		err := e.writeSmall(ctx, a)
		if errors.Is(err, errLarge) || (errors.Is(err, errChanged) && isBusy) {
			switch inMoment := e.writeInMoment(ctx, a.ID); {
			case !errors.Is(inMoment, state.ErrNoMoments):
				err = inMoment
			case errors.Is(err, errLarge):
				return e.writeUnprotected(ctx, a.ID)
			}
		}
		if (!errors.Is(err, errChanged) && !errors.Is(err, errUnpacking)) || time.Since(began) > patience {
			return withAdvice(err)
		}
		if isBusy && !sleep.For(ctx, pause) {
			return ctx.Err()
		}
		a, err = e.from.peek(ctx, a.ID)
		if err != nil {
			return err
		}
	}
}

func withAdvice(err error) error {
	if errors.Is(err, errChanged) {
		return fmt.Errorf("%w, and the state store cannot keep a moment, for example with a pool of one connection: stop the calls of the actor, and export again", err)
	}
	return err
}

// stream writes the parts of an actor while it reads them.
func (e *exporter) stream(ctx context.Context, from *reading, a Actor) error {
	return e.read(ctx, from, a, func(_ int, write func() error) error { return write() })
}

// writeSmall writes an actor after it has read all of it. It has written nothing after errLarge, errChanged and errUnpacking.
func (e *exporter) writeSmall(ctx context.Context, a Actor) error {
	var parts []func() error
	size := 0
	reads := e.from.reads.Load()
	err := e.read(ctx, e.from, a, func(bytes int, write func() error) error {
		parts = append(parts, write)
		size += bytes + partBytes
		if size > smallBytes {
			return errLarge
		}
		return nil
	})
	if e.from.reads.Load() > reads && (err == nil || errors.Is(err, journal.ErrCorrupt)) { // a change can look like damage
		if changed := e.from.checkSame(ctx, a); changed != nil {
			return changed
		}
	}
	for i := 0; i < len(parts) && err == nil; i++ {
		err = parts[i]()
	}
	return err
}

func (e *exporter) writeInMoment(ctx context.Context, id state.Actor) error {
	m, err := e.store.OpenMoment(ctx)
	if err != nil {
		return err
	}
	defer m.Close()
	from := newReading(e.store, m)
	a, err := from.peek(ctx, id)
	if err != nil {
		return err
	}
	return e.stream(ctx, from, a)
}

// writeUnprotected writes a large actor of a store without moments. Its lines cannot be taken back, so a change ends the export.
func (e *exporter) writeUnprotected(ctx context.Context, id state.Actor) error {
	a, err := e.from.peek(ctx, id)
	if err != nil {
		return err
	}
	err = e.stream(ctx, e.from, a)
	if err == nil || errors.Is(err, journal.ErrCorrupt) {
		if changed := e.from.checkSame(ctx, a); changed != nil {
			return withAdvice(changed)
		}
	}
	return err
}
