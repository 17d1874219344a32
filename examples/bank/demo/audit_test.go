package main

import (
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
	p := plan{seed: 1, accounts: 4, clients: 2}
	l := ledger{&evidence{
		plan:     p,
		accounts: make(map[string]*bankv1.AccountState),
		inboxes:  make(map[string][]uint64),
		maxTicks: 3,
	}, t}
	for _, key := range append(p.customers(), treasury) {
		l.accounts[key] = &bankv1.AccountState{Open: true, Cents: openingCents, OpenedWith: openingCents}
	}
	l.accounts[nobody] = &bankv1.AccountState{}
	l.accounts[treasury].InterestPaid = make(map[string]int64)
	for i, key := range p.customers() {
		l.tick(key, uint64(2*i), 10)
		l.tick(key, uint64(2*i+1), 10)
	}
	for i := range 100 {
		number := p.number(i%p.clients, i/p.clients)
		l.make(p.order(number), i%10 == 0, i%25 != 0)
	}
	return l
}

// tick handles a tick of a timer and pays the interest.
func (l ledger) tick(key string, id uint64, cents int64) {
	a, t := l.accounts[key], l.accounts[treasury]
	a.Ticks = append(a.Ticks, id)
	a.InterestDue, a.InterestReceived, a.Cents = a.InterestDue+cents, a.InterestReceived+cents, a.Cents+cents
	t.InterestPaid[key], t.Cents = t.InterestPaid[key]+cents, t.Cents-cents
}

// make executes an order, or refuses it.
func (l ledger) make(o order, refuse, answer bool) {
	n := entry{number: o.number, answer: answerRefused}
	if !refuse && o.to != nobody {
		n.answer = answerDone
		l.withdraw(o)
		l.deposit(o)
		l.inboxes[o.from], l.inboxes[o.to] = append(l.inboxes[o.from], o.number), append(l.inboxes[o.to], o.number)
	}
	if !answer {
		n.answer = ""
	}
	l.entries = append(l.entries, n)
}

func (l ledger) withdraw(o order) {
	a := l.accounts[o.from]
	a.Cents, a.Withdrawn = a.Cents-o.cents, append(a.Withdrawn, o.number)
}

func (l ledger) deposit(o order) {
	a := l.accounts[o.to]
	a.Cents, a.Deposited = a.Cents+o.cents, append(a.Deposited, o.number)
}

// undo removes all effects of an order.
func (l ledger) undo(o order) {
	from, to := l.accounts[o.from], l.accounts[o.to]
	from.Cents, from.Withdrawn = from.Cents+o.cents, without(from.Withdrawn, o.number)
	to.Cents, to.Deposited = to.Cents-o.cents, without(to.Deposited, o.number)
	l.inboxes[o.from], l.inboxes[o.to] = without(l.inboxes[o.from], o.number), without(l.inboxes[o.to], o.number)
}

// some returns the first order with this answer.
func (l ledger) some(a answer) (order, *entry) {
	for i := range l.entries {
		if l.entries[i].answer == a {
			return l.plan.order(l.entries[i].number), &l.entries[i]
		}
	}
	l.t.Fatalf("no order has the answer %q: choose another seed", a)
	return order{}, nil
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
	first := accountKey(0)
	for name, test := range map[string]struct {
		plant func(ledger)
		want  string
	}{
		"a cent lost":              {func(l ledger) { l.accounts[first].Cents-- }, "all accounts together"},
		"a cent made":              {func(l ledger) { l.accounts[treasury].Cents++ }, "all accounts together"},
		"money of another account": {func(l ledger) { l.accounts[first].Cents--; l.accounts[treasury].Cents++ }, "but its orders and its interest"},
		"an account lost":          {func(l ledger) { l.accounts[first].Reset() }, "is open: false"},
		"a withdrawal twice":       {func(l ledger) { o, _ := l.some(answerDone); l.withdraw(o) }, "was withdrawn from"},
		"a deposit twice":          {func(l ledger) { o, _ := l.some(answerDone); l.deposit(o) }, "was deposited to"},
		"an order twice": {func(l ledger) {
			o, _ := l.some(answerDone)
			l.withdraw(o)
			l.deposit(o)
		}, "was withdrawn from"},
		"a deposit missing": {func(l ledger) {
			o, _ := l.some(answerDone)
			a := l.accounts[o.to]
			a.Cents, a.Deposited = a.Cents-o.cents, without(a.Deposited, o.number)
		}, "all accounts together"},
		"half of an unanswered order": {func(l ledger) {
			o, n := l.some(answerDone)
			n.answer = ""
			a := l.accounts[o.from]
			a.Cents, a.Withdrawn = a.Cents+o.cents, without(a.Withdrawn, o.number)
		}, `was answered "", but was deposited to`},
		"an acknowledged order missing": {func(l ledger) {
			o, _ := l.some(answerDone)
			l.undo(o)
		}, `was answered "done", but was withdrawn from []`},
		"a refused order made": {func(l ledger) {
			o, _ := l.some(answerRefused)
			l.withdraw(o)
			l.deposit(o)
		}, `was answered "refused", but was withdrawn from`},
		"a notification lost": {func(l ledger) {
			o, _ := l.some(answerDone)
			l.inboxes[o.to] = without(l.inboxes[o.to], o.number)
		}, "was notified to"},
		"a notification of a refused order": {func(l ledger) {
			o, _ := l.some(answerRefused)
			l.inboxes[o.from] = append(l.inboxes[o.from], o.number)
		}, "was notified to"},
		"a notification twice": {func(l ledger) {
			o, _ := l.some(answerDone)
			l.inboxes[o.to] = append(l.inboxes[o.to], o.number)
		}, "was notified to"},
		"money of nobody": {func(l ledger) {
			l.accounts[accountKey(0)].Cents--
			l.accounts[nobody].Cents++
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
			a, t := l.accounts[first], l.accounts[treasury]
			a.Cents, a.InterestReceived = a.Cents+10, a.InterestReceived+10
			t.Cents, t.InterestPaid[first] = t.Cents-10, t.InterestPaid[first]+10
		}, "requested 0.20 of interest, 0.30 were paid, and 0.30 arrived"},
		"interest lost after it was paid": {func(l ledger) {
			a := l.accounts[first]
			a.Cents, a.InterestReceived = a.Cents-10, a.InterestReceived-10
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
			o, n := l.some(answerDone)
			l.undo(o)
			n.answer = ""
		},
		"an unanswered order was made": func(l ledger) { _, n := l.some(answerDone); n.answer = "" },
		"one more tick":                func(l ledger) { l.tick(accountKey(0), 100, 0) },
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
