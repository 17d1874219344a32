package demo

import (
	"fmt"
	"math/rand/v2"
	"strconv"
)

const (
	// OpeningCents is the initial money of every account.
	OpeningCents = 100_00
	// maxCents is the largest amount of an order. Some accounts do not have enough money for it.
	maxCents = 30_00
	// Nobody is the key of an account that is never opened. One in nobodyPart orders sends money to
	// this account. The bank refuses such an order after the withdrawal.
	Nobody     = "nobody"
	nobodyPart = 16
)

// Plan determines the orders. An order depends only on its number, so that a restarted client
// repeats exactly the same order.
type Plan struct {
	Seed              uint64
	Accounts, Clients int
}

// Order moves money from one account to another.
type Order struct {
	Number   uint64
	From, To string
	Cents    int64
	// Atomically is true if the client makes the calls to both accounts, and false if
	// a handler makes them.
	Atomically bool
}

// key identifies the order in all attempts.
func (o Order) key() string { return strconv.FormatUint(o.Number, 10) }

// number returns the number of the i-th order of a client. Both arguments count from 0.
func (p Plan) number(client, i int) uint64 { return uint64(i*p.Clients + client + 1) }

// order returns the order with this number.
func (p Plan) order(number uint64) Order {
	rnd := rand.New(rand.NewPCG(p.Seed, number))
	from := rnd.IntN(p.Accounts)
	to := (from + 1 + rnd.IntN(p.Accounts-1)) % p.Accounts
	o := Order{
		Number:     number,
		From:       AccountKey(from),
		To:         AccountKey(to),
		Cents:      1 + rnd.Int64N(maxCents),
		Atomically: rnd.IntN(2) == 0,
	}
	if rnd.IntN(nobodyPart) == 0 {
		o.To = Nobody
	}
	return o
}

// AccountKey returns the key of the i-th account.
func AccountKey(i int) string { return fmt.Sprintf("account-%03d", i) }

// customers returns the accounts between which orders move money.
func (p Plan) customers() []string {
	keys := make([]string, p.Accounts)
	for i := range keys {
		keys[i] = AccountKey(i)
	}
	return keys
}
