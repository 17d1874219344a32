package protocol

import "time"

// EndlessLease is the lease of a node whose stores run in its own process. It is longer than each lease that an option allows. So the
// next server of these stores knows it, and ends it.
const EndlessLease = 150 * 365 * 24 * time.Hour
