package journal

import (
	"cmp"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
)

const (
	// KeyRetention is how long an actor remembers a call with an idempotency key. After that, a call with the same key
	// runs again. Only time that has certainly passed counts, see Clock.
	KeyRetention = 24 * time.Hour
	// MaxCallKey is the maximum length of an idempotency key in bytes.
	MaxCallKey = 256
	// MaxKeys and MaxKeyBytes limit the number of idempotency keys that an actor remembers, and their approximate size
	// with their replies. The actor loads all of them into memory before its first turn.
	MaxKeys     = 16 << 10
	MaxKeyBytes = 16 << 20
	// keyOverhead estimates the memory of a key besides its text.
	keyOverhead = 128
	// maxExpires is the expiry time with the longest encoding.
	maxExpires = 1<<63 - 1
)

// keyRow is the prefix of the names of rows that store one call with an idempotency key. The result of keyName
// follows it.
const keyRow = "k/"

// keys holds the answered calls with idempotency keys.
type keys struct {
	rows map[string]*statev1.KeyRow // by keyName
	// bytes estimates the memory that rows takes.
	bytes int
	// aging holds the names of keys, ordered by expiry time. A key that was used again is in it several times.
	aging []aged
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
	k.aging = append(k.aging, aged{name, row.GetExpires()})
}

// forget removes the row of a key.
func (k *keys) forget(name string) {
	k.bytes -= keySize(name, k.rows[name])
	delete(k.rows, name)
}

// sort orders aging after the stored rows were added in the order of their names.
func (k *keys) sort() {
	slices.SortFunc(k.aging, func(x, y aged) int { return cmp.Compare(x.expires, y.expires) })
}

// isFull reports whether the actor cannot remember another key.
func (k *keys) isFull() bool { return len(k.rows) >= MaxKeys || k.bytes >= MaxKeyBytes }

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
func isOver(clock Clock, expires int64) bool {
	return clock.Since(expires*int64(time.Second)-int64(KeyRetention)) > KeyRetention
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
