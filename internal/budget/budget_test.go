package budget

import (
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/seed"
)

const size = 32 * Small

type evictFunc func()

func (f evictFunc) Evict() { f() }

func fixed() *Budget { return New(func() Room { return Room{Bytes: size} }) }

// fill takes charges of new clients until that fails, and returns their sum.
func fill(b *Budget, bytes int64, take func(*Charge, int64) error) (sum int64) {
	for take(new(b.NewClient(nil).NewCharge()), bytes) == nil {
		sum += bytes
	}
	return sum
}

func TestEachSortLeavesRoomForTheNext(t *testing.T) {
	b := fixed()
	got := []int64{fill(b, 2*Small, (*Charge).Add), fill(b, Small, (*Charge).Keep), fill(b, Small, (*Charge).Add)}
	if want := []int64{size / 8 * 6, size / 8, size / 8}; !slices.Equal(got, want) {
		t.Errorf("large, lasting and small charges got %d bytes, want %d", got, want)
	}

	if err := new(b.NewClient(nil).NewCharge()).Add(size / 2); !errors.Is(err, ErrFull) {
		t.Errorf("a charge that could fit later got %v", err)
	}
	if err := new(b.NewClient(nil).NewCharge()).Add(size); !errors.Is(err, ErrTooLarge) {
		t.Errorf("a charge that can never fit got %v", err)
	}
}

func TestLongestIdleClientGoesFirst(t *testing.T) { bubble.Test(t, testLongestIdleClientGoesFirst) }

func testLongestIdleClientGoesFirst(t *testing.T) {
	b := fixed()
	var evicted []int
	var clients []*Client
	for i := range 32 {
		c := b.NewClient(evictFunc(func() { evicted = append(evicted, i) }))
		c.Wait()
		if err := new(c.NewCharge()).Add(Small); err != nil {
			t.Fatal(err)
		}
		clients = append(clients, c)
	}
	early := b.NewClient(nil).NewCharge()
	if err := early.Add(2 * Small); err != nil || len(evicted) > 0 {
		t.Errorf("got %v, and %d were evicted at once", err, evicted)
	}
	early.Release()

	time.Sleep(patience)
	_ = clients[0].Work()
	clients[1].Wait()

	if err := new(b.NewClient(nil).NewCharge()).Add(2 * Small); err != nil || !slices.Equal(evicted, []int{2, 3}) {
		t.Errorf("got %v, and %d were evicted", err, evicted)
	}
	if clients[2].Work() == nil {
		t.Error("an evicted client can work")
	}
}

func TestFullHeapRefusesOnlyLargeCharges(t *testing.T) {
	charge := New(func() Room { return Room{Bytes: size, IsHeapFull: true} }).NewClient(nil).NewCharge()
	small := charge.Add(Small)
	large := charge.Add(1)
	if small != nil || large != ErrFull {
		t.Errorf("a small charge got %v, and a large one %v", small, large)
	}
}

func TestSizeFollowsTheLimit(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		limit := int64(size)
		b := New(func() Room { return Room{Bytes: limit} })
		b.Use()
		limit *= 2
		time.Sleep(roomPeriod)
		if _, got := b.Use(); got != limit {
			t.Errorf("the size is %d, want %d", got, limit)
		}
	})
}

// TestSumsStayExact makes random calls. Without Force, the charges never exceed the overdraft, and only waiting clients are evicted.
func TestSumsStayExact(t *testing.T) {
	random := seed.For(t)
	b := fixed()
	type entry struct {
		client    *Client
		charges   [2]Charge
		isWaiting bool
	}
	entries := make([]*entry, 200)
	evictions := 0
	for range 20_000 {
		i := random.IntN(len(entries))
		if entries[i] == nil {
			e := new(entry)
			e.client = b.NewClient(evictFunc(func() {
				evictions++
				if !e.isWaiting {
					t.Error("a working client was evicted")
				}
			}))
			e.charges = [2]Charge{e.client.NewCharge(), e.client.NewCharge()}
			entries[i] = e
		}

		e := entries[i]
		charge := &e.charges[random.IntN(2)]
		switch random.IntN(9) {
		case 0, 1, 2:
			_ = charge.Add(random.Int64N(Small))
		case 3:
			_ = charge.Keep(random.Int64N(Small / 4))
		case 4:
			charge.Release()
		case 5, 6:
			e.isWaiting = true
			e.client.Wait()
		case 7:
			e.isWaiting = e.isWaiting && e.client.Settle() != nil
		case 8:
			e.client.Close()
			entries[i] = nil
		}

		var sum, idle int64
		for _, e := range entries {
			if e != nil {
				sum += e.client.held + e.client.lasting
			}
		}
		for c := b.idlers.next; c != &b.idlers; c = c.next {
			idle += c.held + c.lasting
		}
		if used, _ := b.Use(); used != sum || used > size/8*overdraftShare || idle != b.idle {
			t.Fatalf("the budget has %d of %d bytes and %d idle ones, and its clients have %d and %d", used, size, b.idle, sum, idle)
		}
	}
	if evictions == 0 {
		t.Error("no client was evicted")
	}
}
