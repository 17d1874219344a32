package main

import (
	"fmt"
	"math/rand/v2"
	"strconv"
)

const (
	// openingCents is the initial money of every account.
	openingCents = 100_00
	// maxCents is the largest amount of an order. Some accounts do not have enough money for it.
	maxCents = 30_00
	// nobody is the key of an account that is never opened. One in nobodyPart orders sends money to
	// this account. The bank refuses such an order after the withdrawal.
	nobody     = "nobody"
	nobodyPart = 16
)

// plan determines the orders. An order depends only on its number, so that a restarted client
// repeats exactly the same order.
type plan struct {
	seed     uint64
	accounts int
	clients  int
}

// order moves money from one account to another.
type order struct {
	number   uint64
	from, to string
	cents    int64
	// atomically is true if the client makes the calls to both accounts, and false if
	// a handler makes them.
	atomically bool
}

// key identifies the order in all attempts.
func (o order) key() string { return strconv.FormatUint(o.number, 10) }

// number returns the number of the i-th order of a client. Both arguments count from 0.
func (p plan) number(client, i int) uint64 { return uint64(i*p.clients + client + 1) }

// order returns the order with this number.
func (p plan) order(number uint64) order {
	rnd := rand.New(rand.NewPCG(p.seed, number))
	from := rnd.IntN(p.accounts)
	to := (from + 1 + rnd.IntN(p.accounts-1)) % p.accounts
	o := order{
		number:     number,
		from:       accountKey(from),
		to:         accountKey(to),
		cents:      1 + rnd.Int64N(maxCents),
		atomically: rnd.IntN(2) == 0,
	}
	if rnd.IntN(nobodyPart) == 0 {
		o.to = nobody
	}
	return o
}

// accountKey returns the key of the i-th account.
func accountKey(i int) string { return fmt.Sprintf("account-%03d", i) }

// customers returns the accounts between which orders move money.
func (p plan) customers() []string {
	keys := make([]string, p.accounts)
	for i := range keys {
		keys[i] = accountKey(i)
	}
	return keys
}
