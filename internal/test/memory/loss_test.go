package memory

import (
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
)

// addLight adds small actors without a state.
func (w *world) addLight(prefix string, n int) {
	w.size = 100
	for i := range n {
		w.add(w.unstored, fmt.Sprint(prefix, i), "", 1)
	}
	w.size = mib
}

// openStreams adds small actors that cannot leave.
func (w *world) openStreams(n int) {
	w.size = 100
	for i := range n {
		if _, err := w.other.watch.Open(w.t.Context(), w.pid(w.other, i), new(text)); err != nil {
			w.t.Fatal(err)
		}
	}
}

// TestLightActorsStay fills the memory with something else than 512 actors without a state.
func TestLightActorsStay(t *testing.T) {
	grow := func(w *world, size int64) {
		w.allocate(size)
		w.Collect(false)
		during(5 * time.Second)
	}
	for name, c := range map[string]struct {
		lost int
		fill func(*world)
	}{
		"own data": {2, func(w *world) { grow(w, 80*mib) }},
		"slow OnPassivate": {2, func(w *world) {
			w.leaving = time.Second
			grow(w, 80*mib)
		}},
		"own data that grow again": {2 + 20, func(w *world) {
			grow(w, 80*mib)
			w.addLight("used meanwhile", 20)
			grow(w, 10*mib)
		}},
		"own data that come back": {2 + 2, func(w *world) {
			grow(w, 80*mib)
			grow(w, -80*mib)
			w.addLight("used meanwhile", 20)
			grow(w, 90*mib)
		}},
		"own data beside streams": {2 + 16, func(w *world) {
			w.openStreams(3)
			grow(w, 80*mib)
		}},
		"streams": {2 + 16, func(w *world) {
			leave, _ := w.fill()
			leave()
		}},
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, func(t *testing.T, w *world) {
				w.addLight("light", 512)
				c.fill(w)
				during(time.Minute)
				w.addLight("later", 1)
				if got := int(w.metric("cajun_memory_losses_total")); got > c.lost {
					t.Errorf("%d actors have lost their data, want at most %d", got, c.lost)
				}
			})
		})
	}
}

// TestHeavyActorsBehindLightOnes checks that the node stays below its limit and refuses nothing, although its first removal frees nothing.
func TestHeavyActorsBehindLightOnes(t *testing.T) {
	for _, c := range []struct{ streams, between int }{{0, 0}, {0, 10}, {20, 0}, {20, 10}} {
		t.Run(fmt.Sprintf("%+v", c), func(t *testing.T) {
			inWorld(t, func(t *testing.T, w *world) {
				w.openStreams(c.streams)
				w.addLight("light", 512)
				for i := 0; i < 200 && !t.Failed(); i++ {
					w.add(w.unstored, i, "", 1)
					w.addLight(fmt.Sprint(i, "/"), c.between)
				}
				w.wantPeak(95 * mib)
			})
		})
	}
}

// TestSampleMissesHeavyActors has so few heavy actors that the node suspects its streams. It finds them later, and then refuses no more.
func TestSampleMissesHeavyActors(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		w.openStreams(20)
		fill := func(prefix string) error {
			w.addLight(prefix, 600)
			w.size = 100
			for i := range 15 {
				w.add(w.unstored, fmt.Sprint(prefix, "heavy", i), "", 1)
			}
			for i := 0; w.Read().Live < 73*mib; i++ {
				w.add(w.unstored, fmt.Sprint(prefix, "heavy", i%15), "grow", int64(i/15+2))
				w.Collect(false)
			}
			during(2 * time.Second)
			w.addLight(prefix+"last", 1)
			w.allocate(2 * mib)
			w.Collect(false)
			during(2 * time.Second)
			_, err := w.try(t.Context(), w.stored, prefix, "")
			return err
		}
		if err := fill("a"); !errors.Is(err, cajun.ErrMemoryFull) {
			t.Fatalf("after the first sample, the error is %v", err)
		}
		during(2 * time.Minute)
		if err := fill("b"); err != nil {
			t.Error(err)
		}
	})
}
