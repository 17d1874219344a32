package budget

import (
	"math"

	"github.com/cajun-go/cajun/internal/invariant"
)

// Charge is memory that a client holds for one purpose, until Release. A nil Charge has room for everything.
type Charge struct {
	client *Client
	// The mutex of the budget guards these.
	held, lasting int64
}

// NewCharge returns an empty charge. Do not copy it after its first use.
func (c *Client) NewCharge() Charge { return Charge{client: c} }

// Most returns a number of bytes above which Add certainly returns ErrTooLarge.
func (c *Charge) Most() int64 {
	if c == nil {
		return math.MaxInt64
	}
	b := c.client.budget
	b.mu.Lock()
	defer b.mu.Unlock()
	return max(b.share(largeShare), Small)
}

// Add takes further bytes. After ErrFull or ErrTooLarge, the charge is as before.
func (c *Charge) Add(bytes int64) error {
	if c == nil {
		return nil
	}
	return c.change(func(b *Budget) error {
		b.renewRoom()
		isLarge := c.client.held+bytes > Small
		room := b.share(smallShare)
		if isLarge {
			room = b.share(largeShare)
		}

		switch {
		case isLarge && c.held+bytes > room:
			return ErrTooLarge
		case b.used-b.idle+bytes > room, isLarge && b.room.IsHeapFull:
			return ErrFull
		}
		c.count(bytes, 0)
		return nil
	})
}

// Force is Add for memory that is taken already, or that another limit keeps small. It can overdraw the budget, and it counts as lasting.
func (c *Charge) Force(bytes int64) {
	_ = c.change(func(*Budget) error { // a closed client is about to end
		c.count(0, bytes)
		return nil
	})
}

// Keep takes further bytes, and makes the whole charge a lasting one, such as that of a stream. After ErrFull, it is as before.
// Without further bytes, it fails only for a closed client.
func (c *Charge) Keep(bytes int64) error { return c.keep(bytes, lastingShare) }

// KeepLarge is Keep within the share of large clients. It is for memory that a client can take without any permission.
func (c *Charge) KeepLarge(bytes int64) error { return c.keep(bytes, largeShare) }

func (c *Charge) keep(bytes, eighths int64) error {
	return c.change(func(b *Budget) error {
		if bytes > 0 && b.used-b.idle+bytes > b.share(eighths) {
			return ErrFull
		}
		c.count(-c.held, c.held+bytes)
		return nil
	})
}

// Release returns all bytes. The charge can be used again.
func (c *Charge) Release() {
	if c == nil {
		return
	}
	_ = c.change(func(*Budget) error { // a closed client has returned them already
		c.count(-c.held, -c.lasting)
		return nil
	})
}

// change calls f with the budget locked, and with the client counted as working. Then it evicts the clients that no longer fit.
func (c *Charge) change(f func(*Budget) error) error {
	b := c.client.budget
	b.mu.Lock()
	if c.client.isClosed {
		b.mu.Unlock()
		return ErrFull
	}
	c.client.leaveIdlers()
	err := f(b)
	evicted := b.evictSurplus()
	c.client.joinIdlers()
	b.mu.Unlock()

	for _, owner := range evicted {
		owner.Evict()
	}
	return err
}

func (c *Charge) count(held, lasting int64) {
	b := c.client.budget
	invariant.Held(&b.mu)

	c.held += held
	c.lasting += lasting
	c.client.held += held
	c.client.lasting += lasting
	b.used += held + lasting
}
