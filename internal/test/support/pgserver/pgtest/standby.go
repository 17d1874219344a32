package pgtest

import (
	"context"
	"testing"
)

// Alone is a primary whose synchronous standby can be away.
type Alone struct {
	// Conn is the connection string.
	Conn string
}

// NewAlone starts a server. Its commits wait for nobody, except in [Alone.WithoutStandby].
func NewAlone(t testing.TB) Alone {
	t.Helper()
	return Alone{Conn: New(t, "fsync = off\n").Conn}
}

// WithoutStandby runs do while each commit waits for a standby that never comes.
func (a Alone) WithoutStandby(t testing.TB, do func()) {
	t.Helper()
	a.SetStandbys(t, "away")
	defer a.SetStandbys(t, "")
	do()
}

// SetStandbys sets synchronous_standby_names. The checkpointer applies it to commits, and reads it before a checkpoint.
func (a Alone) SetStandbys(t testing.TB, names string) {
	t.Helper()
	c := Connect(t, a.Conn)
	c.Do("set synchronous_commit = local")
	c.Do("alter system set synchronous_standby_names = '" + names + "'")
	c.Do("select pg_reload_conf()")
	Until(t, "new connections have the setting", func() bool {
		fresh := Connect(t, a.Conn)
		defer fresh.Close(Deadline(t))
		return fresh.Number("select count(*) from pg_settings where name = 'synchronous_standby_names' and setting = $1", names) == 1
	})
	c.Do("checkpoint")
}

// CancellingWaits returns the result of a request, and cancels each wait for the standby meanwhile. What has waited becomes visible.
func (a Alone) CancellingWaits(t testing.TB, request func(context.Context) error) error {
	t.Helper()
	c := Connect(t, a.Conn)
	defer c.Close(Deadline(t))
	ctx := Deadline(t)
	done := make(chan error, 1)
	go func() { done <- request(ctx) }()
	Until(t, "the request has ended", func() bool {
		c.Do("select pg_cancel_backend(pid) from pg_stat_activity where wait_event = 'SyncRep'")
		return len(done) > 0
	})
	return <-done
}
