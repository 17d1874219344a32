package pgstate

import (
	"context"
	"sync"
	"time"

	"github.com/cajun-go/cajun/internal/store/pgclient"
)

// ageInterval is the shortest time between two questions for the oldest transaction.
const ageInterval = 10 * time.Second

// readAge asks for the age of everything that keeps the server from removing old versions of rows. Every role may read
// these columns. An autovacuum has no user, and is no obstacle. A standby has no database. An idle transaction
// that has written has only a backend_xid at the level read committed.
const readAge = `
select coalesce(max(age(x)), 0)::bigint from (
  select unnest(array[backend_xmin, backend_xid]) from pg_catalog.pg_stat_activity
    where pid <> pg_backend_pid() and usesysid is not null and coalesce(datname = current_database(), true)
  union all select xmin from pg_catalog.pg_replication_slots
  union all select transaction from pg_catalog.pg_prepared_xacts where database = current_database()
) as open (x)`

// oldest is the age of the oldest transaction when the store last asked for it.
type oldest struct {
	connections *pgclient.Connections

	mu    sync.Mutex
	asked time.Time
	age   int64
}

// last returns the last known age, and asks for the next one in the background.
func (o *oldest) last() int64 {
	o.mu.Lock()
	defer o.mu.Unlock()
	if time.Since(o.asked) < ageInterval {
		return o.age
	}
	o.asked = time.Now()
	o.connections.Go(func(ctx context.Context) {
		ctx, cancel := context.WithTimeout(ctx, ageInterval)
		defer cancel()
		age, err := pgclient.Query(ctx, o.connections, pgclient.One[int64], readAge)
		if err == nil { // otherwise the metric of failed commits shows the outage
			o.mu.Lock()
			defer o.mu.Unlock()
			o.age = age
		}
	})
	return o.age
}
