package cajun

import (
	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/internal/task/storedtask"
)

const (
	// DefaultIdleTimeout is how long an unused actor stays in memory.
	DefaultIdleTimeout = rpc.DefaultIdleTimeout
	// DefaultMailboxCapacity is how many calls can wait for one actor.
	DefaultMailboxCapacity = rpc.DefaultMailboxCapacity
	// DefaultShards is the number of shards of a kind.
	DefaultShards = rpc.DefaultShards

	// MaxSends is how many one-way calls and changes of timers one handler run can make.
	MaxSends = storedtask.MaxSends
	// MaxOutbox is how many stored one-way calls of one actor can wait for their delivery.
	MaxOutbox = storedtask.MaxOutbox
	// MaxInbox is how many stored one-way calls can wait at one actor.
	MaxInbox = storedtask.MaxInbox
	// MaxTimers is the maximum number of timers of one actor.
	MaxTimers = storedtask.MaxTimers
	// MaxPending is how many bytes the stored calls and timers of one actor can take together.
	MaxPending = storedtask.MaxPending
	// MaxHops is how many stored one-way calls can follow from each other. The next one becomes a dead
	// letter, because such a chain may be endless.
	MaxHops = storedtask.MaxHops
)
