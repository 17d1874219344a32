//go:build slow

package pgclient

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
)

func TestOnlyALastingReadOnlyPhaseIsFull(t *testing.T) {
	server := pgtest.New(t, "fsync = off\n")
	for _, attrs := range []string{"any", "read-write"} {
		cfg, err := Parse(server.Conn+" target_session_attrs="+attrs, 1)
		if err != nil {
			t.Fatal(err)
		}
		setting := "off"
		cfg.BeforeConnect = func(_ context.Context, c *pgx.ConnConfig) error {
			c.RuntimeParams["default_transaction_read_only"] = setting
			return nil
		}
		cs, err := Open(t.Context(), cfg, errors.New("closed"))
		if err != nil {
			t.Fatal(err)
		}
		defer cs.Close()
		now := time.Now()
		cs.readOnly.now = func() time.Time { return now }

		for i, step := range []struct {
			after   time.Duration
			setting string
			isFull  bool
		}{
			{0, "on", false},
			{9 * time.Second, "on", false},
			{time.Second, "on", true},
			{time.Second, "off", false},
			{time.Second, "on", false}, // a new phase
			{time.Hour, "on", false},   // nothing is known about the time in between
			{10 * time.Second, "on", true},
		} {
			now = now.Add(step.after)
			setting = step.setting
			cs.Pool.Reset()
			err := cs.Send(t.Context(), func(context.Context, *pgxpool.Conn) error { return nil })
			if IsFull(err) != step.isFull || (err == nil) != (setting == "off") {
				t.Errorf("%s, step %d: IsFull is %t for %v", attrs, i, IsFull(err), err)
			}
		}
	}
}

func TestStandbyIsNotFull(t *testing.T) {
	now := time.Now()
	phase := readOnlyPhase{now: func() time.Time { return now }}
	for range 20 {
		now = now.Add(time.Second)
		for _, err := range []error{&pgconn.PgError{Severity: "ERROR", Code: readOnlyTransaction}, fmt.Errorf("host: %w", ErrStandby)} {
			if IsFull(phase.note(err)) {
				t.Fatalf("%v counts as a full store", err)
			}
		}
	}
}
