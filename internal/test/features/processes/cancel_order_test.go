package processes

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

// This file cancels in the handler of a message, while starts wait behind that message.

var revoke = cajun.NewOneWay[*wrappedInt](orders, "Revoke", cajun.MethodOptions{})

func (p orderPid) Revoke(ctx context.Context, n *wrappedInt) error { return revoke.Send(ctx, p.Pid, n) }

// The request of Revoke tells what happens before it cancels.
const (
	revokeAtOnce     = iota
	revokeInRetry    // so later messages are stored behind it
	revokeAfterStart // it fails once, and then starts a process for 3
)

// startRevoking returns an order whose process is booking 1. Its method Halt calls send.
func startRevoking(t *testing.T, d *diary, send func(context.Context, orderPid) error) orderPid {
	own := func(o *order) orderPid { return orderPid{cajun.NewPid(o.self, orders, o.self.Key())} }
	hasFailed := false
	c := harness.Start(t, 1, cajun.HostWithState(orders, newOrder, cajun.HandleProcess(fulfil, d.bookRequest),
		cajun.HandleOneWay(revoke, func(o *order, ctx context.Context, n *wrappedInt) (err error) {
			if n.GetValue() != revokeAtOnce && !hasFailed {
				hasFailed = true
				return errBusy
			}
			if n.GetValue() == revokeAfterStart {
				err = own(o).Fulfil(ctx, number(3))
			}
			if err = errors.Join(err, cajun.Cancel(ctx, own(o).Fulfil)); err != nil {
				t.Error(err)
			}
			return err
		}),
		cajun.Handle(halt, func(o *order, ctx context.Context, n *wrappedInt) (*wrappedInt, error) { return n, send(ctx, own(o)) })))
	pid := cajun.NewPid(c.Client(), orders, "a")
	begin(t, pid, 1)
	d.want(t, time.Second, "")
	return orderPid{pid}
}

func TestCancelKeepsOrderOfSender(t *testing.T) {
	byPid := func(ctx context.Context, pid orderPid, how int64) error {
		return errors.Join(pid.Revoke(ctx, number(how)), pid.Fulfil(ctx, number(2)))
	}
	bySendAll := func(ctx context.Context, _ orderPid, how int64) error {
		to := cajun.Keys{"a"}
		return errors.Join(cajun.SendAll(ctx, orderPid.Revoke, number(how), to), cajun.SendAll(ctx, orderPid.Fulfil, number(2), to))
	}
	for name, c := range map[string]struct {
		send    func(context.Context, orderPid, int64) error
		isActor bool
		how     int64
		want    string
	}{
		"caller":                {byPid, false, revokeInRetry, "undo 1, 2"},
		"caller, with a notice": {byPid, false, revokeAfterStart, "undo 1, 2, undo 3"},
		"own Pid":               {byPid, true, revokeInRetry, "undo 1, undo 2"},
		"own SendAll":           {bySendAll, true, revokeAtOnce, "undo 1, 2"},
		"own SendAll, accepted": {bySendAll, true, revokeInRetry, "undo 1, 2"},
	} {
		t.Run(name, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				var err error
				d := new(diary)
				pid := startRevoking(t, d, func(ctx context.Context, own orderPid) error { return c.send(ctx, own, c.how) })
				if c.isActor {
					_, err = halt.Call(t.Context(), pid.Pid, number(0))
				} else {
					err = c.send(t.Context(), pid, c.how)
				}
				if err != nil {
					t.Fatal(err)
				}
				d.want(t, 3*time.Minute, c.want)
			})
		})
	}
}
