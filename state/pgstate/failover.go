package pgstate

import (
	"context"
	"fmt"
	"time"

	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/internal/store/pgclient"
)

const (
	// serverInterval is the time between two questions for the server. serverRetry replaces it after an error, because the next server
	// may be another one. serverTimeout limits a question.
	serverInterval = 500 * time.Millisecond
	serverRetry    = 100 * time.Millisecond
	serverTimeout  = 3 * time.Second
	// layoutEvery is the number of answers after which the tables are checked, too.
	layoutEvery = 4
)

// readServer identifies one start of one server. Every role may ask, and a pooler passes the question on. The timeline is not enough,
// because a server that starts on an old copy of the disk keeps it.
const readServer = `select extract(epoch from pg_catalog.pg_postmaster_start_time())::text`

// failovers implements state.LossWatcher. A server cannot tell what its predecessor had acknowledged, so each new one may have lost commits.
type failovers struct {
	store *Store
	// first is the server at Open.
	first string
}

func newFailovers(ctx context.Context, s *Store) (*failovers, error) {
	first, err := pgclient.Query(ctx, s.connections, pgclient.One[string], readServer)
	if err != nil {
		return nil, fmt.Errorf("cannot read when PostgreSQL has started: %w", err)
	}
	return &failovers{store: s, first: first}, nil
}

// Watch implements state.LossWatcher. It also notices tables that become unfit while the node runs.
func (f *failovers) Watch(ctx context.Context, lost func(partition int)) {
	ctx, leave, err := f.store.connections.Enter(ctx)
	if err != nil {
		return
	}
	defer leave()
	known := f.first
	answers := 0
	for pause := serverInterval; sleep.For(ctx, pause); {
		limited, cancel := context.WithTimeout(ctx, serverTimeout)
		server, err := pgclient.Query(limited, f.store.connections, pgclient.One[string], readServer)
		pause = serverRetry
		if err == nil { // an error needs no report, because loads and commits fail for the same reason
			if server != known {
				lost(0)
			}
			known = server
			pause = serverInterval
			answers++
			if answers%layoutEvery == 0 {
				_ = f.store.checkLayout(limited)
			}
		}
		cancel()
	}
}
