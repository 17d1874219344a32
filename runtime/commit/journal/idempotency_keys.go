package journal

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
)

const (
	// KeyRetention is how long an actor remembers a call with an idempotency key. After that, a call with the same key
	// runs again. Only time that has certainly passed counts, see Clock.
	KeyRetention = 24 * time.Hour
	// MaxCallKey is the maximum length of an idempotency key in bytes.
	MaxCallKey = 256
	// keyOverhead estimates the memory of a key besides its text.
	keyOverhead = 128
	// maxExpires is the expiry time with the longest encoding.
	maxExpires = 1<<63 - 1
)

// keys has the answered calls with idempotency keys.
type keys struct {
	rows map[string]*statev1.KeyRow // by keyName
	// bytes estimates the memory that rows takes.
	bytes int
	// aging has the names of keys, ordered by expiry time. A key that was used again is in it several times.
	aging []aged
	// isPartial is true if the store may have further keys. Then aging is nil, and absent has the names that the latest read has not
	// found. See key_reads.go.
	isPartial bool
	absent    map[string]struct{}
	// flushed has the names that the latest commit writes. It may be on its way.
	flushed []string
	// plan tells when expired keys are deleted, see key_sweep.go.
	plan sweepPlan
	// mustSweep is true if the plan applies although the store prunes: the record has it, or the actor is about to be removed.
	mustSweep bool
}

// aged is a key with the expiry time of its row at the time when it was added.
type aged struct {
	name    string
	expires int64
}

// remember adds the row of a key, or replaces it.
func (k *keys) remember(name string, row *statev1.KeyRow) {
	if k.rows == nil {
		k.rows = make(map[string]*statev1.KeyRow)
	}
	k.bytes += keySize(name, row) - keySize(name, k.rows[name])
	k.rows[name] = row
	delete(k.absent, name)
	if !k.isPartial {
		k.aging = append(k.aging, aged{name, row.GetExpires()})
	}
}

// addKey adds the reply to a call with a key to a stage.
func (a *Actor) addKey(s *stage, name string, reply *statev1.Reply) {
	expires := keyExpiry(a.shard.Journal.clock)
	a.own().keys.remember(name, &statev1.KeyRow{Reply: reply, Expires: expires})
	a.keys.plan.cover(a.shard.Journal.clock, expires)
	s.keys = appendNew(s.keys, name)
}

// isCached reports whether a row belongs to a key that is in memory.
func (k *keys) isCached(row string) bool { return isKeyRow(row) && k.rows[row[len(keyRow):]] != nil }

// isKeyRow reports whether the row with this name belongs to a key.
func isKeyRow(name string) bool { return strings.HasPrefix(name, keyRow) }

// forget removes the row of a key.
func (k *keys) forget(name string) {
	k.bytes -= keySize(name, k.rows[name])
	delete(k.rows, name)
}

// openKeys ends the load of the keys. stored is the plan in the record, or nil.
func (a *Actor) openKeys(stored *statev1.KeySweep) {
	if len(a.keys.rows) == 0 && stored == nil {
		return
	}
	j := a.shard.Journal
	k := &a.own().keys
	k.plan = sweepPlan{due: cmp.Or(stored.GetDueMillis(), sweepNow), firstExpiry: stored.GetFirstExpiry(), from: string(stored.GetFrom())}
	k.mustSweep = stored != nil
	if len(k.rows) >= FirstRows {
		a.leaveKeysToStore()
	}
	slices.SortFunc(k.aging, func(x, y aged) int { return cmp.Compare(x.expires, y.expires) })
	a.discard(k.expire(j.clock)...)
	a.trimKeys()
}

// lookKey is Look for a call with an idempotency key.
func (a *Actor) lookKey(name string) (*statev1.Reply, guarantee.Verdict) {
	j := a.shard.Journal
	row, isRead := a.keys.rows[name]
	if isRead && !isOver(j.clock, row.GetExpires()) {
		return row.GetReply(), guarantee.Known
	}
	if _, isAbsent := a.keys.absent[name]; isAbsent || !a.keys.isPartial {
		isRead = true
	}
	a.discard(a.keys.expire(j.clock)...)
	a.trimKeys()
	if !isRead {
		return nil, Unread
	}
	return nil, guarantee.New
}

// expire forgets the expired keys, and returns the names of their rows.
func (k *keys) expire(clock Clock) (rows []string) {
	for len(k.aging) > 0 && isOver(clock, k.aging[0].expires) {
		next := k.aging[0]
		k.aging = k.aging[1:]
		if row, ok := k.rows[next.name]; ok && row.GetExpires() == next.expires {
			k.forget(next.name)
			rows = append(rows, keyRow+next.name)
		}
	}
	return rows
}

// keyExpiry returns the expiry time of a key that is stored now, in seconds of the clock.
func keyExpiry(clock Clock) int64 {
	return (clock.Elapsed() + int64(KeyRetention+time.Second-1)) / int64(time.Second)
}

// isOver reports whether a key with this expiry time has expired.
func isOver(clock Clock, expires int64) bool { return keyAge(clock, expires) > KeyRetention }

// keyAge returns the time that has certainly passed since a key with this expiry time was stored.
func keyAge(clock Clock, expires int64) time.Duration {
	return clock.Since(expires*int64(time.Second) - int64(KeyRetention))
}

// keySize estimates the memory of a remembered key. It returns 0 if row is nil.
func keySize(name string, row *statev1.KeyRow) int {
	if row == nil {
		return 0
	}
	return len(name) + proto.Size(row) + keyOverhead
}

// keyName returns the name of a key. The same key can identify one call of each method.
func keyName(method, key string) string { return method + "\x00" + key }
