package guarantee

import (
	"fmt"
	"strconv"
	"strings"
	"time"
)

// CallID identifies one call across all its attempts. It holds either a caller and that caller's running number, or an
// idempotency key that the caller chose. A key is scoped by actor and method. The zero CallID identifies no call.
type CallID struct {
	// Session is the caller: the session of a node, or a shard for calls that its actors send (see ShardCaller).
	Session string
	// Sequence counts the calls of Session, over all targets, from 1.
	Sequence uint64
	// Key is the caller's own idempotency key. A call with a key keeps its identity across sessions.
	Key string
}

// IsZero reports whether the call has no identity.
func (c CallID) IsZero() bool { return c == CallID{} }

// String returns a form for logs.
func (c CallID) String() string {
	switch {
	case c.Key != "":
		return fmt.Sprintf("key:%q", c.Key)
	case c.Session != "":
		var digits [20]byte
		return c.Session + "#" + string(strconv.AppendUint(digits[:0], c.Sequence, 10))
	}
	return ""
}

// shardPrefix is the first character of callers that are shards. No session starts with it.
const shardPrefix = "@"

// ShardCaller returns the name of a shard as the caller of the messages that its actors send. The shard numbers these messages, because
// durable messages outlive the session that created them.
func ShardCaller(kind string, number uint32) string {
	return fmt.Sprintf("%s%s/%d", shardPrefix, kind, number)
}

// IsShardCaller reports whether a caller is a shard, and not a session.
func IsShardCaller(caller string) bool { return strings.HasPrefix(caller, shardPrefix) }

// ParseShardCaller is the reverse of ShardCaller. It returns false if the caller is not a shard.
func ParseShardCaller(caller string) (kind string, number uint32, ok bool) {
	kind, digits, ok := strings.Cut(strings.TrimPrefix(caller, shardPrefix), "/")
	n, err := strconv.ParseUint(digits, 10, 32)
	return kind, uint32(n), ok && err == nil && IsShardCaller(caller)
}

// MaxCallTime is the maximum time of an EXACTLY_ONCE call without an idempotency key, with all its retries. It also limits the time between
// the first call of a transaction and its commit. After twice this time, the called actor may be removed with everything that it remembers.
const MaxCallTime = 12 * time.Hour

// sequenceBits is the position of the owner's epoch in the sequences of a shard. So the sequences of every owner are
// above those that all earlier owners have used.
const sequenceBits = 40

// FirstSequence returns the first sequence of the owner with this epoch. Only the lower 24 bits of the epoch count, which
// number the owners of the shard. So a shard can have 16 million owners, and each owner can send a trillion messages.
func FirstSequence(epoch uint64) uint64 { return epoch<<sequenceBits + 1 }

// StartSequence returns the sequence with which the owner with this epoch begins. The argument random is a random number.
// A restored cluster, or one that was started from a copy, has owners with the same numbers as the original. Their
// sequences must be different, because call IDs contain them. StartSequence uses half of the owner's sequences for that.
func StartSequence(epoch, random uint64) uint64 {
	return FirstSequence(epoch) + random>>(64-sequenceBits+1)
}
