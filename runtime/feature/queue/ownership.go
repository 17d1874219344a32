package queue

import (
	"sync"
	"time"

	"github.com/cajun-go/cajun/runtime/feature/queue/rate"
)

// Ownership tells the meters of a shard which stored attempts are those of earlier owners. It outlasts the actors in memory. The zero
// value is ready to use, and its method is safe for concurrent use.
type Ownership struct {
	once  sync.Once
	first rate.Owner
}

// owner returns the argument for a new meter, given a reading of the clock. The actor of the first meter is loaded, so the earlier owners
// are fenced by then.
func (o *Ownership) owner(now int64, corrected time.Duration) rate.Owner {
	o.once.Do(func() { o.first = rate.Owner{Since: now, Corrected: corrected} })
	return rate.Owner{Since: o.first.Since + int64(corrected-o.first.Corrected), Corrected: corrected}
}
