package budget

import (
	"time"

	"github.com/cajun-go/cajun/internal/invariant"
)

// Evictable is what a Client stands for.
type Evictable interface {
	// Evict frees the memory soon, for example by closing a connection. It must not block.
	Evict()
}

// Client is a connection, a request or a socket.
type Client struct {
	budget *Budget
	owner  Evictable

	// The mutex of the budget guards the other fields. held and lasting are the sums of the charges.
	held, lasting       int64
	isWaiting, isClosed bool
	// previous and next are nil unless the client is idle.
	previous, next *Client
	idleSince      time.Time
}

// NewClient returns a client that holds nothing. owner may be nil if Wait is never called.
func (b *Budget) NewClient(owner Evictable) *Client { return &Client{budget: b, owner: owner} }

// Budget returns the budget of the client.
func (c *Client) Budget() *Budget { return c.budget }

// Held returns the sum of the client's charges.
func (c *Client) Held() int64 {
	c.budget.mu.Lock()
	defer c.budget.mu.Unlock()
	return c.held + c.lasting
}

// Close releases all charges, as an eviction does. Further ones fail with ErrFull.
func (c *Client) Close() {
	c.budget.mu.Lock()
	defer c.budget.mu.Unlock()
	c.close()
}

func (c *Client) close() {
	invariant.Held(&c.budget.mu)

	c.leaveIdlers()
	c.budget.used -= c.held + c.lasting
	c.held = 0
	c.lasting = 0
	c.isClosed = true
}

// Wait says that the node only waits for the client, and loses no work by evicting it.
func (c *Client) Wait() {
	c.budget.mu.Lock()
	defer c.budget.mu.Unlock()

	c.leaveIdlers()
	c.isWaiting = true
	c.joinIdlers()
}

// Work ends Wait. It returns ErrFull if the client was evicted.
func (c *Client) Work() error {
	c.budget.mu.Lock()
	defer c.budget.mu.Unlock()

	if c.isClosed {
		return ErrFull
	}
	c.leaveIdlers()
	c.isWaiting = false
	return nil
}

// Settle is Work for a client that will stay. It leaves the client waiting if that would take the room of small requests.
func (c *Client) Settle() error {
	b := c.budget
	b.mu.Lock()
	defer b.mu.Unlock()

	isIdle := c.next != nil
	if c.isClosed || (isIdle && b.used-b.idle+c.lasting > b.share(lastingShare)) {
		return ErrFull
	}
	c.leaveIdlers()
	c.isWaiting = false
	return nil
}

// joinIdlers makes the client the latest idle one, if it is idle. Each change of a client lies between leaveIdlers and joinIdlers.
func (c *Client) joinIdlers() {
	b := c.budget
	invariant.Held(&b.mu)

	sum := c.held + c.lasting
	isIdle := c.isWaiting && c.held <= Small && sum > 0
	if !isIdle {
		return
	}
	c.previous = b.idlers.previous
	c.next = &b.idlers
	c.previous.next = c
	c.next.previous = c
	c.idleSince = time.Now()
	b.idle += sum
}

func (c *Client) leaveIdlers() {
	invariant.Held(&c.budget.mu)

	if c.next == nil {
		return
	}
	c.previous.next = c.next
	c.next.previous = c.previous
	c.previous = nil
	c.next = nil
	c.budget.idle -= c.held + c.lasting
}
