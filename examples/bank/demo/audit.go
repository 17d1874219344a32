package demo

import (
	"fmt"
	"maps"
	"slices"
	"time"

	bankv1 "github.com/cajun-go/cajun/examples/gen/bank/v1"
)

// evidence contains the data that the clients and the actors have stored.
type evidence struct {
	plan     Plan
	entries  []entry
	accounts map[string]*bankv1.AccountState
	// booked has the entries of each account. The newest one comes first.
	booked  map[string][]*bankv1.Entry
	inboxes map[string][]uint64
	// maxTicks is the maximum number of due times of a timer.
	maxTicks int
}

// places lists the actors that each order has changed, with one element for each change.
type places map[uint64][]string

// audit returns a description of each error that it finds.
func (e *evidence) audit() []string {
	found := e.auditMoney()
	found = append(found, e.auditOrders()...)
	return append(found, e.auditTimers()...)
}

// auditMoney checks that no cent was created or lost, in total and in each account.
func (e *evidence) auditMoney() (found []string) {
	if got, want := e.found(), e.opened(); got != want {
		found = append(found, fmt.Sprintf("all accounts together have %s, but were opened with %s", money(got), money(want)))
	}
	for _, key := range slices.Sorted(maps.Keys(e.accounts)) {
		a := e.accounts[key]
		if a.GetOpen() != (key != Nobody) || (a.GetOpen() && a.GetOpenedWith() != OpeningCents) || (!a.GetOpen() &&
			a.GetCents() != 0) {
			found = append(found, fmt.Sprintf("%s is open: %t, was opened with %s, and has %s", key, a.GetOpen(),
				money(a.GetOpenedWith()), money(a.GetCents())))
		}
		found = append(found, auditEntries(key, a, e.booked[key])...)
		out, in := e.orders(key)
		want := a.GetOpenedWith() - e.sum(out) + e.sum(in) + a.GetInterestReceived()
		for _, paid := range a.GetInterestPaid() {
			want -= paid
		}
		if a.GetCents() != want {
			found = append(found, fmt.Sprintf("%s has %s, but its orders and its interest result in %s", key,
				money(a.GetCents()), money(want)))
		}
	}
	return found
}

// auditEntries checks that no entry of an account is missing, and that they add up to its money.
func auditEntries(key string, a *bankv1.AccountState, entries []*bankv1.Entry) []string {
	var sum int64
	for i, n := range entries {
		if want := int64(len(entries) - i); n.GetNumber() != want {
			return []string{fmt.Sprintf("%s has the entry %d in place of %d", key, n.GetNumber(), want)}
		}
		sum += n.GetCents()
	}
	if sum != a.GetCents() {
		return []string{fmt.Sprintf("%s has %s, but its %d entries result in %s", key, money(a.GetCents()), len(entries), money(sum))}
	}
	return nil
}

// orders returns the orders that have withdrawn money from an account, and those that have deposited money.
func (e *evidence) orders(key string) (out, in []uint64) {
	for _, n := range e.booked[key] {
		switch {
		case n.GetOrder() == 0:
		case n.GetCents() < 0:
			out = append(out, n.GetOrder())
		default:
			in = append(in, n.GetOrder())
		}
	}
	return out, in
}

// opened returns the money with which the accounts were opened.
func (e *evidence) opened() int64 { return int64(e.plan.Accounts+1) * OpeningCents }

func (e *evidence) found() (cents int64) {
	for _, a := range e.accounts {
		cents += a.GetCents()
	}
	return cents
}

func (e *evidence) sum(orders []uint64) (cents int64) {
	for _, number := range orders {
		cents += e.plan.order(number).Cents
	}
	return cents
}

// auditOrders checks that each order has changed both of its accounts once, or none of them, as its
// client was told.
func (e *evidence) auditOrders() (found []string) {
	withdrawn := make(places)
	deposited := make(places)
	notified := make(places)
	for _, key := range slices.Sorted(maps.Keys(e.accounts)) {
		out, in := e.orders(key)
		withdrawn.add(key, out)
		deposited.add(key, in)
		notified.add(key, e.inboxes[key])
	}
	known := make(map[uint64]bool, len(e.entries))
	for _, n := range e.entries {
		o := e.plan.order(n.number)
		if known[n.number] {
			found = append(found, fmt.Sprintf("two clients made %v, or one client made it twice", o))
		}
		known[n.number] = true
		var from, to []string
		if n.answer == AnswerDone || (n.answer == "" && len(withdrawn[n.number]) > 0) {
			from = []string{o.From}
			to = []string{o.To}
		}
		for _, effect := range []struct {
			name      string
			got, want []string
		}{
			{"withdrawn from", withdrawn[n.number], from},
			{"deposited to", deposited[n.number], to},
			{"notified to", notified[n.number], slices.Sorted(slices.Values(slices.Concat(from, to)))},
		} {
			if !slices.Equal(effect.got, effect.want) {
				found = append(found, fmt.Sprintf("%v was answered %q, but was %s %v instead of %v", o, n.answer, effect.name,
					effect.got, effect.want))
			}
		}
	}
	for _, p := range []places{withdrawn, deposited, notified} {
		for _, number := range slices.Sorted(maps.Keys(p)) {
			if !known[number] {
				found = append(found, fmt.Sprintf("order %d changed %v, but no client made it", number, p[number]))
			}
		}
	}
	return found
}

func (p places) add(actor string, orders []uint64) {
	for _, number := range orders {
		p[number] = append(p[number], actor)
	}
}

// auditTimers checks that each timer had a possible number of ticks, and that each tick was handled
// once. It also checks that the interest for each tick arrived once.
func (e *evidence) auditTimers() (found []string) {
	paid := e.accounts[treasury].GetInterestPaid()
	for _, key := range e.plan.customers() {
		a := e.accounts[key]
		ticks := slices.Clone(a.GetTicks())
		slices.Sort(ticks)
		if different := len(slices.Compact(slices.Clone(ticks))); different < len(ticks) {
			found = append(found, fmt.Sprintf("%s handled %d ticks for %d due times", key, len(ticks), different))
		}
		if len(ticks) > e.maxTicks {
			found = append(found, fmt.Sprintf("%s handled %d ticks, but its timer had at most %d due times", key, len(ticks),
				e.maxTicks))
		}
		if a.GetInterestDue() != paid[key] || paid[key] != a.GetInterestReceived() {
			found = append(found, fmt.Sprintf("%s requested %s of interest, %s were paid, and %s arrived",
				key, money(a.GetInterestDue()), money(paid[key]), money(a.GetInterestReceived())))
		}
	}
	return found
}

// String describes an order in an error of the audit.
func (o Order) String() string {
	return fmt.Sprintf("order %d (%s from %s to %s, atomically: %t)", o.Number, money(o.Cents), o.From, o.To, o.Atomically)
}

// money is an amount in cents.
type money int64

// String implements fmt.Stringer.
func (m money) String() string {
	sign := ""
	if m < 0 {
		sign = "-"
		m = -m
	}
	return fmt.Sprintf("%s%d.%02d", sign, m/100, m%100)
}

// maxTicks returns the maximum number of due times for a timer that existed for this time.
func maxTicks(lived time.Duration) int { return int(lived / InterestEvery) }
