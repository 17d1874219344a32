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

// failovers implements state.LossWatcher. A server cannot tell what its predecessor had acknowledged, so each new one may have lost commits.
type failovers struct {
	store *Store
	// first is the server at Open.
	first int64
}

// askServer identifies the present server. A pgclient.Primary cannot do that, because it is 0 without synchronous standbys.
func (s *Store) askServer(ctx context.Context) (int64, error) {
	return pgclient.Query(ctx, s.connections, pgclient.One[int64], "select "+pgclient.ReadStartTime)
}

func newFailovers(ctx context.Context, s *Store) (*failovers, error) {
	first, err := s.askServer(ctx)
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
		server, err := f.store.askServer(limited)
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
