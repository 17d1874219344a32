package processes

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

// wantMove moves the processes of one actor or all, and checks the counts. It returns the reasons of the others by their keys.
func (w *adminOrders) wantMove(key string, moved, unchanged, unmoved int) map[string]string {
	w.Helper()
	request := &adminv1.MoveProcessesRequest{Kind: adminKind.Name, Key: key, Method: "Fulfil"}
	reasons := make(map[string]string)
	var got [3]int
	for hasMore := true; hasMore; hasMore = request.GetPageToken() != "" {
		page, err := w.versions().MoveProcesses(w.Context(), request)
		w.Must(err)
		got[0] += int(page.GetMoved())
		got[1] += int(page.GetUnchanged())
		got[2] += len(page.GetUnmoved())
		for _, p := range page.GetUnmoved() {
			reasons[p.GetKey()] = p.GetReason()
		}
		request.PageToken = page.GetNextPageToken()
	}
	if want := [3]int{moved, unchanged, unmoved}; got != want {
		w.Fatalf("moved, unchanged and unmoved are %v, want %v: %q", got, want, reasons)
	}
	return reasons
}

// withFee has the step "fee" from version 2 on.
func (w *adminOrders) withFee(p *adminProcess) error {
	err := stepReturning(p, "large", strings.Repeat("x ", 1<<17))
	p.Sleep("first day", day)
	if p.Version() >= 2 {
		err = errors.Join(err, w.steps(p, "fee"))
	}
	p.Sleep("second day", day)
	return errors.Join(err, w.steps(p, "ship"))
}

func TestMoveTakesTheProcessesThatFit(t *testing.T) {
	withAdmin(t, func(t *testing.T, w *adminOrders) {
		w.deploy(hostAdmin(0, w.withFee))
		w.start("late zero")
		w.deploy(hostAdmin(1, w.withFee))
		w.start("late")
		w.Advance(day + time.Minute)
		w.start("early", "other")
		w.deploy(hostAdmin(0, w.withFee))
		w.start("early zero")
		w.deploy(hostAdmin(2, w.withFee))

		w.wantMove("early", 1, 0, 0)
		w.wantProcess("other", "v1 WAITING")
		for _, moved := range []int{2, 0} {
			reasons := w.wantMove("", moved, 3-moved, 2)
			for _, key := range []string{"late", "late zero"} {
				if !hasAll(reasons[key], `"second day"`, `version 2 comes to the Step "fee"`) {
					t.Errorf("the reasons are %q", reasons)
				}
			}
		}
		w.wantCalls("")

		w.deploy(hostAdmin(2, w.withFee))
		w.Advance(3 * day)
		for key, want := range map[string]string{"early": "v2", "other": "v2", "early zero": "v2", "late": "v1", "late zero": "v0"} {
			w.wantProcess(key, want+" ENDED")
			if hasFee := w.keys[key+" fee"] != nil; hasFee != (want == "v2") {
				t.Errorf("%s has paid the fee: %t", key, hasFee)
			}
		}

		_, err := w.versions().MoveProcesses(t.Context(), &adminv1.MoveProcessesRequest{Kind: adminKind.Name, Method: "Fulfill"})
		harness.WantError(t, err, `no workflow "Fulfill"`)
	})
}

func TestMoveBackAfterARollback(t *testing.T) {
	withAdmin(t, func(t *testing.T, w *adminOrders) {
		w.deploy(hostAdmin(2, w.withFee))
		w.start("late")
		w.Advance(day + time.Minute)
		w.start("early")
		w.wantCalls("fee")

		w.deploy(hostAdmin(1, w.withFee))
		w.wantMove("", 1, 0, 1)
		w.wantProcess("late", "v2 STOPPED")
		w.Must(w.change("late", adminv1.ProcessChange_PROCESS_CHANGE_CANCEL))
		w.Advance(3 * day)
		w.wantCalls("ship")
		w.wantProcess("early", "v1 ENDED")
	})
}

// A forgotten version stops the old processes. With the version added afterwards, it stops those that have begun with the new steps.
func TestMoveSortsOutAForgottenVersion(t *testing.T) {
	withAdmin(t, func(t *testing.T, w *adminOrders) {
		program := func(version uint32, hasFee func(*adminProcess) bool) cajun.Option {
			return hostAdmin(version, func(p *adminProcess) (err error) {
				if hasFee(p) {
					err = w.steps(p, "fee")
				}
				p.Sleep("rest", time.Hour)
				return errors.Join(err, w.steps(p, "ship"))
			})
		}
		w.deploy(program(1, func(*adminProcess) bool { return true }))
		w.start("17")
		w.deploy(program(2, func(p *adminProcess) bool { return p.Version() >= 2 }))
		w.Advance(time.Hour)
		w.wantProcess("17", "v1 STOPPED")

		w.wantMove("", 1, 0, 0)
		w.wantCalls("fee ship")
	})
}

// The step returns at some time around the move. Its run must not go on with the old version.
func TestMoveDuringARun(t *testing.T) {
	for _, returnsWith := range []string{"its context", "the replay"} {
		t.Run(returnsWith, func(t *testing.T) {
			withAdmin(t, func(t *testing.T, w *adminOrders) {
				replays := make(chan struct{})
				code := func(p *adminProcess) error {
					if p.Version() == 2 && returnsWith == "the replay" && !isClosed(replays) {
						close(replays)
						time.Sleep(time.Second) // the commit of the step waits for the actor now
					}
					err := p.Step("charge", func(ctx context.Context, key string) error {
						w.call(p, "charge", key)
						if p.Version() == 1 {
							select {
							case <-ctx.Done():
							case <-replays:
							}
						}
						return nil
					})
					return errors.Join(err, w.steps(p, fmt.Sprint("v", p.Version())))
				}
				w.deploy(hostAdmin(1, code))
				w.start("17")
				w.deploy(hostAdmin(2, code), cajun.WithProcessReplay(false))
				w.wantCalls("charge charge")

				w.wantMove("", 1, 0, 0)
				w.wantCalls("charge v2")
				w.wantProcess("17", "v2 ENDED")
			})
		})
	}
}

func isClosed(c chan struct{}) bool {
	select {
	case <-c:
		return true
	default:
		return false
	}
}

// There are more dead letters than one page has, and than the actor keeps in memory.
func TestMoveOfDeadLetters(t *testing.T) {
	withAdmin(t, func(t *testing.T, w *adminOrders) {
		code := func(p *adminProcess) error {
			return p.Step("charge", func(context.Context, string) error {
				if p.Version() == 1 {
					return cajun.Final(errors.New("declined"))
				}
				return nil
			})
		}
		w.deploy(hostAdmin(1, code))
		w.start(slices.Repeat([]string{"17"}, 110)...)
		w.deploy(hostAdmin(2, code))
		w.wantMove("", 110, 0, 0)
		w.wantMove("", 0, 110, 0)
		w.wantProcess("17", "v2 DEAD")

		w.resendAll()
		w.wantProcess("17", "v2 ENDED")
		if n, err := w.Node(w.node).CountDeadLetters(t.Context(), adminKind.Name); n != 0 || err != nil {
			t.Errorf("%d dead letters are left: %v", n, err)
		}
	})
}
