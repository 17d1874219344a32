package process

import (
	"cmp"
	"context"
	"maps"

	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/task/script"
)

// Compare returns nil if the code of a method, with a version, comes to all entries in the log of a process. It returns a *script.Difference
// if it does not. Other errors give no answer: a value cannot be read, the code hangs, or ctx has ended. A process without a log is
// converted in memory.
//
// It is the replay with which each run begins. It needs no node, runs no step, and stores nothing. The method needs only Spec and Code.
func Compare(ctx context.Context, version uint32, p Log) error {
	ctx, fail := context.WithCancelCause(ctx)
	defer fail(nil)
	read := func(ctx context.Context, v collection.Value) ([]byte, error) {
		data, err := p.read(ctx, v)
		if err != nil {
			fail(err) // or else the run would try again
		}
		return data, err
	}

	r := newDetachedRun(ctx, p.Method, p.Key, p.Row, p.Steps, read)
	d := newDriver(r, version, maps.Clone(p.Steps))
	r.driver = d
	if !journal.HasLog(p.Row) {
		_, err := d.convertedRows()
		return cmp.Or(context.Cause(ctx), err, r.Refusal())
	}

	pass := newPass(r, version, &d.log)
	err := pass.replay()
	if err == nil {
		err = giveStoredResults(pass)
	}
	_ = pass.close() // a deferred step is not in the log

	switch refusal := r.Refusal(); {
	case ctx.Err() != nil:
		return context.Cause(ctx)
	case isDifference(err):
		return err
	case refusal != nil && len(p.Steps) > 0:
		return &script.Difference{Stored: "results", Code: "is refused with them: " + refusal.Error()}
	case pass.IsAtEnd(): // behind the end of the log, the code is free to fail
		return nil
	}
	return err
}

// giveStoredResults lets the code read the results that turns have stored behind the end of the log.
func giveStoredResults(p *pass) error {
	for _, s := range p.Open() {
		if s.Row.GetEndedNanos() != 0 && !s.IsLost() {
			if err := p.End(s, s.Row, true); err != nil {
				return err
			}
		}
	}
	return nil
}

func (p Log) read(ctx context.Context, v collection.Value) ([]byte, error) {
	if p.ReadValue == nil {
		return nil, collection.ErrNoValue
	}
	return p.ReadValue(ctx, v)
}
