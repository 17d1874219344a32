package pgstate

import (
	"context"
	"sync"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/cajun-go/cajun/internal/store/pgclient"
)

// sequenceInterval is the shortest time between two questions for the sequences.
const sequenceInterval = 10 * time.Second

// findCaches reads all sequences of the database, so no commit but the first one waits for it.
const findCaches = `select exists (select from pg_catalog.pg_sequence where seqcache > 1)`

// sequences knows whether a sequence of the database had a cache when the store last asked. Sessions then keep the values of currval,
// because each commit would otherwise use up the numbers of a whole cache.
type sequences struct {
	mu         sync.Mutex
	asked      time.Time
	haveCaches bool
}

// release returns releaseSession or releaseAll. It asks for the first answer with c, and for later ones in the background.
func (s *sequences) release(ctx context.Context, cs *pgclient.Connections, c *pgx.Conn) (string, error) {
	haveCaches, isKnown := s.last(cs)
	if !isKnown {
		if err := c.QueryRow(ctx, findCaches).Scan(&haveCaches); err != nil {
			return "", err
		}
		s.note(haveCaches)
	}
	if haveCaches {
		return releaseSession, nil
	}
	return releaseAll, nil
}

// last returns the last answer, and asks for the next one if it is old.
func (s *sequences) last(cs *pgclient.Connections) (haveCaches, isKnown bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	isKnown = !s.asked.IsZero()
	if isKnown && time.Since(s.asked) >= sequenceInterval {
		s.asked = time.Now()
		cs.Go(func(ctx context.Context) {
			ctx, cancel := context.WithTimeout(ctx, sequenceInterval)
			defer cancel()
			if haveCaches, err := pgclient.Query(ctx, cs, pgclient.One[bool], findCaches); err == nil { // otherwise commits fail, too
				s.note(haveCaches)
			}
		})
	}
	return s.haveCaches, isKnown
}

func (s *sequences) note(haveCaches bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.asked = time.Now()
	s.haveCaches = haveCaches
}
