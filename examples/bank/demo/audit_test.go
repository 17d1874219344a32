//go:build slow

package demo

import (
	"slices"
	"strings"
	"testing"

	bankv1 "github.com/cajun-go/cajun/examples/gen/bank/v1"
)

// ledger is evidence without errors. Tests add errors to it.
type ledger struct {
	*evidence
	t *testing.T
}

// newLedger returns the evidence of a bank with orders of all kinds.
func newLedger(t *testing.T) ledger {
	p := Plan{Seed: 1, Accounts: 4, Clients: 2}
	l := ledger{&evidence{
		plan:     p,
		accounts: make(map[string]*bankv1.AccountState),
		booked:   make(map[string][]*bankv1.Entry),
		inboxes:  make(map[string][]uint64),
		maxTicks: 3,
	}, t}
	for _, key := range append(p.customers(), treasury) {
		l.accounts[key] = &bankv1.AccountState{Open: true, OpenedWith: OpeningCents}
		l.book(key, 0, OpeningCents)
	}
	l.accounts[Nobody] = &bankv1.AccountState{}
	l.accounts[treasury].InterestPaid = make(map[string]int64)
	for i, key := range p.customers() {
		l.tick(key, uint64(2*i), 10)
		l.tick(key, uint64(2*i+1), 10)
	}
	for i := range 100 {
		number := p.number(i%p.Clients, i/p.Clients)
		l.make(p.order(number), i%10 == 0, i%25 != 0)
	}
	return l
}

// tick handles a tick of a timer and pays the interest.
func (l ledger) tick(key string, id uint64, cents int64) {
	a := l.accounts[key]
	t := l.accounts[treasury]
	a.Ticks = append(a.Ticks, id)
	a.InterestDue, a.InterestReceived, t.InterestPaid[key] = a.InterestDue+cents, a.InterestReceived+cents, t.InterestPaid[key]+cents
	l.book(key, 0, cents)
	l.book(treasury, 0, -cents)
}

// make executes an order, or refuses it.
func (l ledger) make(o Order, refuse, answer bool) {
	n := entry{number: o.Number, answer: AnswerRefused}
	if !refuse && o.To != Nobody {
		n.answer = AnswerDone
		l.withdraw(o)
		l.deposit(o)
		l.inboxes[o.From], l.inboxes[o.To] = append(l.inboxes[o.From], o.Number), append(l.inboxes[o.To], o.Number)
	}
	if !answer {
		n.answer = ""
	}
	l.entries = append(l.entries, n)
}

func (l ledger) withdraw(o Order) { l.book(o.From, o.Number, -o.Cents) }

func (l ledger) deposit(o Order) { l.book(o.To, o.Number, o.Cents) }

func (l ledger) book(key string, order uint64, cents int64) {
	l.accounts[key].Cents += cents
	l.booked[key] = slices.Insert(l.booked[key], 0, &bankv1.Entry{Number: int64(len(l.booked[key]) + 1), Order: order, Cents: cents})
}

// unbook makes an account look as if an order had not changed it.
func (l ledger) unbook(key string, order uint64) {
	before := l.booked[key]
	l.accounts[key].Cents, l.booked[key] = 0, nil
	for _, n := range slices.Backward(before) {
		if n.Order != order {
			l.book(key, n.Order, n.Cents)
		}
	}
}

// undo removes all effects of an order.
func (l ledger) undo(o Order) {
	l.unbook(o.From, o.Number)
	l.unbook(o.To, o.Number)
	l.inboxes[o.From], l.inboxes[o.To] = without(l.inboxes[o.From], o.Number), without(l.inboxes[o.To], o.Number)
}

// some returns the first order with this answer.
func (l ledger) some(a Answer) (Order, *entry) {
	for i := range l.entries {
		if l.entries[i].answer == a {
			return l.plan.order(l.entries[i].number), &l.entries[i]
		}
	}
	l.t.Fatalf("no order has the answer %q: choose another seed", a)
	return Order{}, nil
}

// without returns the list without an order.
func without(list []uint64, number uint64) []uint64 {
	var rest []uint64
	for _, n := range list {
		if n != number {
			rest = append(rest, n)
		}
	}
	return rest
}

// TestAuditFinds checks that the audit finds each of these errors.
func TestAuditFinds(t *testing.T) {
	first := AccountKey(0)
	for name, test := range map[string]struct {
		plant func(ledger)
		want  string
	}{
		"a cent lost":              {func(l ledger) { l.accounts[first].Cents-- }, "all accounts together"},
		"a cent made":              {func(l ledger) { l.accounts[treasury].Cents++ }, "all accounts together"},
		"money of another account": {func(l ledger) { l.accounts[first].Cents--; l.accounts[treasury].Cents++ }, "but its orders and its interest"},
		"an account lost":          {func(l ledger) { l.accounts[first].Reset() }, "is open: false"},
		"the newest entry lost":    {func(l ledger) { l.booked[treasury] = l.booked[treasury][1:] }, "entries result in"},
		"an older entry lost":      {func(l ledger) { l.booked[first] = slices.Delete(l.booked[first], 1, 2) }, "in place of"},
		"a withdrawal twice":       {func(l ledger) { o, _ := l.some(AnswerDone); l.withdraw(o) }, "was withdrawn from"},
		"a deposit twice":          {func(l ledger) { o, _ := l.some(AnswerDone); l.deposit(o) }, "was deposited to"},
		"an order twice": {func(l ledger) {
			o, _ := l.some(AnswerDone)
			l.withdraw(o)
			l.deposit(o)
		}, "was withdrawn from"},
		"a deposit missing": {func(l ledger) {
			o, _ := l.some(AnswerDone)
			l.unbook(o.To, o.Number)
		}, "all accounts together"},
		"half of an unanswered order": {func(l ledger) {
			o, n := l.some(AnswerDone)
			n.answer = ""
			l.unbook(o.From, o.Number)
		}, `was answered "", but was deposited to`},
		"an acknowledged order missing": {func(l ledger) {
			o, _ := l.some(AnswerDone)
			l.undo(o)
		}, `was answered "done", but was withdrawn from []`},
		"a refused order made": {func(l ledger) {
			o, _ := l.some(AnswerRefused)
			l.withdraw(o)
			l.deposit(o)
		}, `was answered "refused", but was withdrawn from`},
		"a notification lost": {func(l ledger) {
			o, _ := l.some(AnswerDone)
			l.inboxes[o.To] = without(l.inboxes[o.To], o.Number)
		}, "was notified to"},
		"a notification of a refused order": {func(l ledger) {
			o, _ := l.some(AnswerRefused)
			l.inboxes[o.From] = append(l.inboxes[o.From], o.Number)
		}, "was notified to"},
		"a notification twice": {func(l ledger) {
			o, _ := l.some(AnswerDone)
			l.inboxes[o.To] = append(l.inboxes[o.To], o.Number)
		}, "was notified to"},
		"money of nobody": {func(l ledger) {
			l.accounts[AccountKey(0)].Cents--
			l.accounts[Nobody].Cents++
		}, "nobody is open: false, was opened with 0.00, and has 0.01"},
		"an order that nobody made": {func(l ledger) {
			o := l.plan.order(l.plan.number(0, 1000))
			l.withdraw(o)
			l.deposit(o)
		}, "no client made it"},
		"an order of two clients": {func(l ledger) { l.entries = append(l.entries, l.entries[0]) }, "two clients made"},
		"a tick twice": {func(l ledger) {
			l.tick(first, l.accounts[first].Ticks[0], 10)
		}, "3 ticks for 2 due times"},
		"ticks too many": {func(l ledger) { l.tick(first, 100, 10); l.tick(first, 101, 10) }, "at most 3 due times"},
		"interest paid twice": {func(l ledger) {
			a := l.accounts[first]
			t := l.accounts[treasury]
			a.Cents = a.Cents + 10
			a.InterestReceived = a.InterestReceived + 10
			t.Cents, t.InterestPaid[first] = t.Cents-10, t.InterestPaid[first]+10
		}, "requested 0.20 of interest, 0.30 were paid, and 0.30 arrived"},
		"interest lost after it was paid": {func(l ledger) {
			a := l.accounts[first]
			a.Cents = a.Cents - 10
			a.InterestReceived = a.InterestReceived - 10
		}, "0.20 were paid, and 0.10 arrived"},
	} {
		t.Run(name, func(t *testing.T) {
			l := newLedger(t)
			test.plant(l)
			if found := strings.Join(l.audit(), "\n"); !strings.Contains(found, test.want) {
				t.Errorf("the audit did not find %q:\n%s", test.want, found)
			}
		})
	}
}

// TestAuditAcceptsCorrectEvidence checks that the audit accepts correct evidence. An order without an answer may
// have been executed or not.
func TestAuditAcceptsCorrectEvidence(t *testing.T) {
	for name, change := range map[string]func(ledger){
		"all is well": func(ledger) {},
		"an unanswered order had no effect": func(l ledger) {
			o, n := l.some(AnswerDone)
			l.undo(o)
			n.answer = ""
		},
		"an unanswered order was made": func(l ledger) { _, n := l.some(AnswerDone); n.answer = "" },
		"one more tick":                func(l ledger) { l.tick(AccountKey(0), 100, 0) },
	} {
		t.Run(name, func(t *testing.T) {
			l := newLedger(t)
			change(l)
			if found := l.audit(); len(found) > 0 {
				t.Errorf("the audit found errors: %s", strings.Join(found, "\n"))
			}
		})
	}
}
