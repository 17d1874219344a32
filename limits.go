package cajun

import "time"

// The defaults of the options idle_timeout, mailbox_capacity and shards of a service.
const (
	// DefaultIdleTimeout is how long an unused actor stays in memory.
	DefaultIdleTimeout = 60 * time.Second
	// DefaultMailboxCapacity is how many calls can wait for one actor.
	DefaultMailboxCapacity = 1024
	// DefaultShards is the number of shards of a kind.
	DefaultShards = 1024
)

// The limits of messages and timers. The page docs/limits.md has all limits.
const (
	// MaxSends is how many one-way calls and changes of timers one handler run can make.
	MaxSends = 64
	// MaxOutbox is how many stored one-way calls of one actor can wait for their delivery.
	MaxOutbox = 4096
	// MaxInbox is how many stored one-way calls can wait at one actor.
	MaxInbox = 1024
	// MaxTimers is the maximum number of timers of one actor.
	MaxTimers = 131_072
	// MaxPending is how many bytes the stored calls and timers of one actor can take together.
	MaxPending = 32 << 20
	// MaxHops is how many stored one-way calls can follow from each other. The next one becomes a dead
	// letter, because such a chain may be endless. A timer, a queue and [Node.Resend] begin a new chain.
	MaxHops = 100
)
