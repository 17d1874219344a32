package importer

import (
	"context"
	"fmt"
	"slices"
	"time"

	"connectrpc.com/connect/v2"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
)

// This file gives lines to a method.

// lineCall is the call for a line.
type lineCall struct {
	line int64
	*adminv1.KeyedCall
	// mayHaveRun is true if an attempt of this command may have had its effect.
	mayHaveRun bool
}

// call makes the calls of a batch. The requests follow each other, so each actor gets its lines in their order.
func (m *Import) call(ctx context.Context, batch []*planned, result *outcome) error {
	callAll := func(steps ...*planned) error {
		var calls []lineCall
		for _, s := range steps {
			for i, line := range s.lines {
				if m.log.isGivenUp(line) {
					result.fail(line, s.actor, "it is left out, because it has failed without an answer of its actor, or --skip-line has named "+
						"it after an interruption. It may have run: check its actor and its processes, and call it from another file if it is missing")
					continue
				}
				key := fmt.Sprintf("%016x-%d", m.head.Run, line)
				calls = append(calls, lineCall{line, &adminv1.KeyedCall{Key: s.key, Request: s.step.GetRows()[i].GetValue(), CallKey: key}, false})
			}
		}
		for some := range slices.Chunk(calls, batchActors) {
			if err := m.callEach(ctx, some, result); err != nil {
				return err
			}
		}
		return nil
	}
	for part, err := range m.folder.partsOf(batch[0]) {
		if err == nil {
			err = callAll(part)
		}
		if err != nil {
			return err
		}
	}
	return callAll(batch...)
}

// isRepeat reports whether an earlier command has used the same keys.
func (m *Import) isRepeat() bool { return m.head.Preview.Continues || !m.head.Repeats.IsZero() }

// callEach makes calls until each has succeeded, or has failed for good.
func (m *Import) callEach(ctx context.Context, open []lineCall, result *outcome) error {
	for progressed, attempt := time.Now(), 0; ; {
		results, err := m.sendCalls(ctx, open)
		if err != nil {
			return err
		}
		var again []lineCall
		var stuck error
		isOverloaded := false
		for i, got := range results {
			c := open[i]
			failure := got.GetFailure()
			c.mayHaveRun = c.mayHaveRun || got.GetMayHaveRun()
			if !failure.GetIsTransient() {
				if err := m.countCall(result, c, got); err != nil {
					return err
				}
				continue
			}
			again = append(again, c)
			if stuck == nil {
				stuck = fmt.Errorf("line %d: %w. Remove the reason. If that is the line itself, such as one that needs more than 45 s, add "+
					"--skip-line %[1]d", c.line, notAnswered(actor{m.head.Kind, c.GetKey()}, failure, patience))
			}
			isOverloaded = isOverloaded || connect.Code(failure.GetCode()) == connect.CodeResourceExhausted
		}
		switch err := m.log.sync(); { // before the next lines of their actors can run
		case err != nil || len(again) == 0:
			return err
		case len(again) < len(open):
			progressed = time.Now()
			attempt = 0
		case time.Since(progressed) > patience:
			return stuck
		}
		attempt++
		if len(again) == len(open) || isOverloaded {
			m.pause(ctx, attempt, isOverloaded)
		}
		open = again
	}
}

// sendCalls returns the results of one request. If that had to be repeated, it notes in the calls that they may have run.
func (m *Import) sendCalls(ctx context.Context, calls []lineCall) ([]*adminv1.KeyedCallResult, error) {
	request := &adminv1.CallEachRequest{Kind: m.head.Kind, Method: m.head.Method, Run: m.head.Run}
	for _, c := range calls {
		request.Calls = append(request.Calls, c.KeyedCall)
	}
	requests := 0
	reply, err := ask(ctx, &m.client, finishing(func(ctx context.Context, r *adminv1.CallEachRequest) (*adminv1.CallEachResponse, error) {
		requests++
		return m.service.CallEach(ctx, r)
	}), request)
	if err != nil {
		return nil, err
	} else if len(reply.GetResults()) != len(calls) {
		return nil, errBadAnswer
	}
	for i := range calls {
		calls[i].mayHaveRun = calls[i].mayHaveRun || requests > 1
	}
	return reply.GetResults(), nil
}

// countCall adds the last result of a call. The log remembers a failure that the key does not keep.
func (m *Import) countCall(result *outcome, c lineCall, got *adminv1.KeyedCallResult) error {
	failure := got.GetFailure()
	if failure == nil {
		result.Calls++
		switch {
		case !got.GetIsRepeat() || !m.isRepeat():
		case c.mayHaveRun:
			result.unsure++
		default:
			result.Earlier++
		}
		return nil
	}
	reason := fmt.Sprintf("%s: %s", connect.Code(failure.GetCode()), failure.GetMessage())
	if !got.GetIsKept() {
		if err := m.log.giveUp(c.line); err != nil {
			return fmt.Errorf("line %d: %s: %w", c.line, reason, err)
		} else if c.mayHaveRun || m.isRepeat() {
			reason += ". The line may have run in spite of that, so check its actor before you call it from another file"
		}
	}
	result.fail(c.line, actor{m.head.Kind, c.GetKey()}, reason)
	return nil
}
