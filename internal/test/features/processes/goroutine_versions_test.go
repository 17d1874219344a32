package processes

import (
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/cajun-go/cajun"
)

// This file deploys and rolls back a step with a compensation in goroutines of the program.

// bookWithFees books some items, each in a goroutine, and then waits.
func bookWithFees(p *process, d *diary, hasFee func(item string) bool, items ...string) error {
	var g errgroup.Group
	g.SetLimit(1)
	for _, item := range items {
		g.Go(func() error {
			if hasFee(item) {
				if err := d.book(p, "fee "+item, 0); err != nil {
					return err
				}
			}
			return d.book(p, item, 10*time.Second)
		})
	}
	if err := g.Wait(); err != nil {
		return err
	}
	return stopped(p)
}

func TestIsNewInGoroutineOfLoser(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		d := new(diary)
		isDeployed := new(atomic.Bool)
		c, _ := startOne(t, func(p *process) error {
			_, err := cajun.First(p, "group", func(p *process) error { return d.step(p, "winner", 20*time.Second) }, func(p *process) error {
				defer time.Sleep(20 * time.Second) // so the deployment comes before the compensations
				return bookWithFees(p, d, func(item string) bool { return isDeployed.Load() && p.IsNew(item) }, "hotel")
			})
			return err
		}, mode)
		time.Sleep(30 * time.Second)
		isDeployed.Store(true)
		c.Add()
		if err := c.Node(0).Close(); err != nil { // after a crash, IsNew would be false anyway
			t.Fatal(err)
		}
		d.want(t, 3*time.Minute, "hotel, winner, undo hotel")
	})
}

// TestRemovedCompensationOfGoroutine takes a paid fee out of the code. With a second item, the process has as many compensations as before.
func TestRemovedCompensationOfGoroutine(t *testing.T) {
	for name, items := range map[string][]string{"removed": {"hotel"}, "rolled back": {"hotel", "car"}} {
		t.Run(name, func(t *testing.T) {
			inBothModes(t, func(t *testing.T, mode cajun.Option) {
				d := new(diary)
				isGone := new(atomic.Bool)
				c, pid := startOne(t, func(p *process) error {
					return bookWithFees(p, d, func(item string) bool { return !isGone.Load() && (name == "removed" || p.IsNew(item)) }, items...)
				}, mode)
				time.Sleep(5 * time.Second)
				isGone.Store(true)
				crash(c)
				time.Sleep(time.Minute)
				if _, err := halt.Call(t.Context(), pid, number(0)); err != nil {
					t.Fatal(err)
				}
				until(t, "the stop", func() bool { return strings.Contains(failure(t, c, pid), `stored step "fee hotel", and may lack`) })
				isGone.Store(false)
				c.Advance(time.Hour)
				undone := map[string]string{"removed": "undo hotel", "rolled back": "car, undo car, undo hotel"}[name]
				d.want(t, 3*time.Minute, "fee hotel, hotel, "+undone+", undo fee hotel")
			})
		})
	}
}
