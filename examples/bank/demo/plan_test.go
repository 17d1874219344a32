//go:build slow

package demo

import "testing"

// TestOrdersAreFunctionsOfTheirNumbers checks that a restarted client repeats the same order.
func TestOrdersAreFunctionsOfTheirNumbers(t *testing.T) {
	p := Plan{Seed: 7, Accounts: 3, Clients: 2}
	other := Plan{Seed: 8, Accounts: 3, Clients: 2}
	seen := make(map[uint64]bool)
	same := 0
	atomically := 0
	toNobody := 0
	const orders = 1000
	for i := range orders {
		number := p.number(i%2, i/2)
		if number == 0 || seen[number] {
			t.Fatalf("the number %d is not new", number)
		}
		seen[number] = true
		o := p.order(number)
		if o != p.order(number) {
			t.Fatalf("the number of %v returns another order the next time", o)
		}
		if o == other.order(number) {
			same++
		}
		if o.From == o.To || o.Cents <= 0 || o.Cents > maxCents {
			t.Fatalf("%v moves nothing, or too much", o)
		}
		if o.Atomically {
			atomically++
		}
		if o.To == Nobody {
			toNobody++
		}
	}
	if same > orders/10 {
		t.Errorf("another seed gives %d equal orders of %d", same, orders)
	}
	if atomically < orders/3 || atomically > orders*2/3 || toNobody < orders/nobodyPart/2 || toNobody > orders/nobodyPart*2 {
		t.Errorf("%d orders use Atomically and %d are for nobody, of %d", atomically, toNobody, orders)
	}
}
