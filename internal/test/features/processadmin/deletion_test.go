package processadmin

import (
	"context"
	"errors"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/runtime/commit/journal"
)

// An actor with many dead letters keeps the older ones only in the store. Their compensations count as much as those in memory.
func TestDeleteWaitsForArchivedCompensations(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		var owes, isMended atomic.Bool
		program := host(0, func(p *process) error {
			owesRefund, _ := cajun.Step(p, "look", func(context.Context, string) (bool, error) { return owes.Swap(false), nil })
			if owesRefund {
				p.Compensate(func(p *process) error { return w.declines(p, "refund", &isMended) })
			}
			return cajun.Final(errors.New("sold out"))
		})
		deleteOrder := func() error {
			_, err := remove.Call(t.Context(), w.pid("17"), new(request))
			return err
		}

		w.deploy(program)
		owes.Store(true)
		w.start(slices.Repeat([]string{"17"}, journal.ResidentDeadProcesses+3)...)
		w.wantCalls("refund")
		wantError(t, deleteOrder(), "would lose its compensations")
		w.deploy(program)
		wantError(t, deleteOrder(), "would lose its compensations")

		isMended.Store(true)
		w.resendAll()
		time.Sleep(time.Minute)
		w.wantCalls("refund")
		w.must(deleteOrder()) // the others are dead letters again
	})
}
