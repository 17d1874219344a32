package journal

import (
	"context"
	"strings"
	"sync"
	"time"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/state"
)

// senders knows for which actors the shards of the cluster have stored messages. It reads a shard at most once per
// sendersAge, however many actors are removed.
type senders struct {
	store state.Store
	clock Clock
	// mu is also held while a shard is read, so that it is read once.
	mu     sync.Mutex
	shards map[state.Shard]*receivers
}

// receivers has the keys of the actors for which a shard has messages that are not delivered, and dead letters that keep their numbers.
type receivers struct {
	// at is the time before the shard was read, on Clock.Elapsed.
	at   int64
	keys map[string]struct{}
	// tooMany is true if the shard has more such messages than this node reads, or if it may have missed one.
	tooMany bool
	// hasBroadcasts is true if the shard has a broadcast, which may be for any key.
	hasBroadcasts bool
}

const (
	// sendersAge is the age at which the receivers of a shard are read again if that can make a difference.
	sendersAge = time.Hour
	// maxSending limits how many actors of a shard with messages are read.
	maxSending = 1000
	// sendingPage is how many agendas one read returns.
	sendingPage = 1000
	// sendersTimeout limits the time to read a shard.
	sendersTimeout = 30 * time.Second
)

// mayRepeat reports whether the sender of a message that the actor has handled may send it again. The sender has then
// not learned that, and still has the message or its dead letter in the store.
//
// A message that the actor has handled was stored before, and its sender never stores it again under the same number.
// So a list of the stored messages that is younger than the last use of the actor is good enough. The parameters are
// the actor's key, its answered calls by caller, and the stored time of its latest use.
func (s *senders) mayRepeat(ctx context.Context, key string, callers []caller, used int64) (bool, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, c := range callers {
		kind, number, ok := guarantee.ParseShardCaller(strings.TrimSuffix(c.session, broadcastSuffix))
		if !ok || c.Len() == 0 {
			continue
		}
		shard := state.Shard{Kind: kind, Number: number}
		r := s.shards[shard]
		lastUse := used*int64(time.Second) + int64(retentionStep)
		if r == nil || r.at <= lastUse || (r.has(key, c.session) && s.clock.Since(r.at) > sendersAge) {
			ctx, cancel := context.WithTimeout(ctx, sendersTimeout)
			var err error
			r, err = s.read(ctx, shard)
			cancel()
			if err != nil {
				return true, err
			}
			if s.shards == nil {
				s.shards = make(map[state.Shard]*receivers)
			}
			s.shards[shard] = r
		}
		if r.has(key, c.session) {
			return true, nil
		}
	}
	return false, nil
}

func (r *receivers) has(key, caller string) bool {
	_, found := r.keys[key]
	return found || r.tooMany || (r.hasBroadcasts && isBroadcastCaller(caller))
}

// read reads the receivers of the messages that a shard has stored.
func (s *senders) read(ctx context.Context, shard state.Shard) (*receivers, error) {
	r := &receivers{at: s.clock.Elapsed(), keys: make(map[string]struct{})}
	fence := state.Fence{}
	read := 0
	for after := ""; ; {
		page, err := s.store.Agenda(ctx, shard, after, sendingPage)
		if err != nil {
			return nil, err
		}
		for _, e := range page {
			after = e.Key
			if e.Agenda.Due != AtOnce && e.Agenda.Dead == 0 {
				continue
			}
			read++
			if read > maxSending {
				r.tooMany = true
				return r, nil
			}
			snapshot, isWhole, err := peekItems(ctx, s.store, state.Actor{Shard: shard, Key: e.Key}, &fence)
			if err != nil {
				return nil, err
			}
			if !isWhole {
				r.tooMany = true
				return r, nil
			}
			if err := r.add(snapshot.Rows); err != nil {
				return nil, err
			}
		}
		if len(page) < sendingPage {
			return r, nil
		}
	}
}

// add adds the receivers of an actor's messages.
func (r *receivers) add(rows []state.Row) error {
	sent := new(items)
	for _, row := range rows {
		if _, err := sent.load(row); err != nil {
			return err
		}
	}
	for _, row := range sent.outbox {
		r.hasBroadcasts = r.hasBroadcasts || IsBroadcast(row.GetMessage())
		r.keys[row.GetMessage().GetKey()] = struct{}{}
	}
	for _, row := range sent.dead {
		if KeepsNumber(row) {
			r.keys[row.GetMessage().GetKey()] = struct{}{}
		}
	}
	return nil
}
