package processes

import (
	"context"
	"errors"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/runtime/commit/journal"
)

// An actor with many dead letters keeps the older ones only in the store. Their compensations count as much as those in memory.
func TestDeleteWaitsForArchivedCompensations(t *testing.T) {
	withAdmin(t, func(t *testing.T, w *adminOrders) {
		var owes, isMended atomic.Bool
		program := hostAdmin(0, func(p *adminProcess) error {
			owesRefund, _ := cajun.Step(p, "look", func(context.Context, string) (bool, error) { return owes.Swap(false), nil })
			if owesRefund {
				p.Compensate(func(p *adminProcess) error { return w.declines(p, "refund", &isMended) })
			}
			return cajun.Final(errors.New("sold out"))
		})
		deleteOrder := func() error {
			_, err := adminRemove.Call(t.Context(), w.pid("17"), new(adminRequest))
			return err
		}

		w.deploy(program)
		owes.Store(true)
		w.start(slices.Repeat([]string{"17"}, journal.ResidentDeadProcesses+3)...)
		w.wantCalls("refund")
		harness.WantError(t, deleteOrder(), "would lose its compensations")
		w.deploy(program)
		harness.WantError(t, deleteOrder(), "would lose its compensations")

		isMended.Store(true)
		w.resendAll()
		time.Sleep(time.Minute)
		w.wantCalls("refund")
		w.Must(deleteOrder()) // the others are dead letters again
	})
}
