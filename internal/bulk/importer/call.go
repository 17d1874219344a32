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
}

// call makes the calls of a batch. The requests follow each other, so each actor gets its lines in their order.
func (m *Import) call(ctx context.Context, batch []*planned, result *Result) error {
	callAll := func(steps ...*planned) error {
		var calls []lineCall
		for _, s := range steps {
			for i, line := range s.lines {
				if m.log.isUnexecuted(line) {
					result.fail(line, s.actor, "it is left out, because it has failed before its handler, or --skip-line has named it after an "+
						"interruption: check its actor, and call it from another file if it is missing")
					continue
				}
				key := fmt.Sprintf("%016x-%d", m.head.Run, line)
				calls = append(calls, lineCall{line, &adminv1.KeyedCall{Key: s.key, Request: s.step.GetRows()[i].GetValue(), CallKey: key}})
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

// callEach makes calls until each has succeeded, or has failed for good.
func (m *Import) callEach(ctx context.Context, open []lineCall, result *Result) error {
	for progressed, attempt := time.Now(), 1; ; attempt++ {
		request := &adminv1.CallEachRequest{Kind: m.head.Kind, Method: m.head.Method, Run: m.head.Run}
		for _, c := range open {
			request.Calls = append(request.Calls, c.KeyedCall)
		}
		reply, err := ask(ctx, &m.client, finishing(m.service.CallEach), request)
		if err != nil {
			return err
		} else if len(reply.GetResults()) != len(open) {
			return errBadAnswer
		}
		var again []lineCall
		var unexecuted []int64
		var stuck error
		isOverloaded := false
		for i, got := range reply.GetResults() {
			of, failure := actor{m.head.Kind, open[i].GetKey()}, got.GetFailure()
			switch code := connect.Code(failure.GetCode()); {
			case failure.GetIsTransient():
				if again = append(again, open[i]); stuck == nil {
					stuck = fmt.Errorf("line %d: %w. If its handler needs more than 45 s, go on with --skip-line %[1]d", open[i].line,
						notAnswered(of, failure, patience))
				}
				isOverloaded = isOverloaded || code == connect.CodeResourceExhausted
			case failure != nil:
				if got.GetIsNotExecuted() {
					unexecuted = append(unexecuted, open[i].line)
				}
				result.fail(open[i].line, of, fmt.Sprintf("%s: %s", code, failure.GetMessage()))
			default:
				if result.Calls++; got.GetIsRepeat() && (m.head.Preview.Continues || !m.head.Repeats.IsZero()) {
					result.Earlier++
				}
			}
		}
		switch err := m.log.addUnexecuted(unexecuted); {
		case err != nil || len(again) == 0:
			return err
		case len(again) < len(open):
			progressed, attempt = time.Now(), 1
		case time.Since(progressed) > patience:
			return stuck
		}
		open = again
		m.pause(ctx, attempt, isOverloaded)
	}
}
