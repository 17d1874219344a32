package memory

import (
	"errors"
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// addLight adds small actors without a state.
func (w *cells) addLight(prefix string, n int) {
	w.size = 100
	for i := range n {
		w.add(w.unstored, fmt.Sprint(prefix, i), "", 1)
	}
	w.size = mib
}

// useLight runs a script in the 512 small actors, which may have lost their data.
func (w *cells) useLight(script string) {
	w.size = 100
	for i := range 512 {
		if _, err := w.try(w.TB.Context(), w.unstored, fmt.Sprint("light", i), script); err != nil {
			w.Fatal(err)
		}
	}
}

// openStreams adds small actors that cannot leave.
func (w *cells) openStreams(n int) {
	w.size = 100
	for i := range n {
		if _, err := w.other.watch.Open(w.TB.Context(), w.pid(w.other, i), new(text)); err != nil {
			w.Fatal(err)
		}
	}
}

// TestLightActorsStay fills the memory with something else than 512 actors without a state.
func TestLightActorsStay(t *testing.T) {
	grow := func(w *cells, size int64) {
		w.allocate(size)
		w.Collect(false)
		<-time.After(5 * time.Second)
	}
	inSteps := func(script string) func(*cells) {
		return func(w *cells) {
			for _, size := range []int64{76, 8, 8} {
				grow(w, size*mib)
				w.addLight(fmt.Sprint(w.Read().Live, "/"), 80)
				w.useLight(script)
			}
		}
	}
	for name, c := range map[string]struct {
		lost int
		fill func(*cells)
	}{
		"own data": {2, func(w *cells) { grow(w, 80*mib) }},
		"slow OnPassivate": {2, func(w *cells) {
			w.leaving = time.Second
			grow(w, 80*mib)
		}},
		"own data that grow again": {2 + 20, func(w *cells) {
			grow(w, 80*mib)
			w.addLight("used meanwhile", 20)
			grow(w, 10*mib)
		}},
		"own data that grow between calls":              {2 + 2 + 2, inSteps("")},
		"own data that grow between calls with garbage": {2 + 16 + 16, inSteps("litter")},
		"own data after heavy actors": {80 + 512/4, func(w *cells) {
			for i := range 80 {
				w.add(w.unstored, i, "", 1)
				w.useLight("")
				w.size = mib
			}
			grow(w, 80*mib)
		}},
		"own data that come back": {2 + 2, func(w *cells) {
			grow(w, 80*mib)
			grow(w, -80*mib)
			w.addLight("used meanwhile", 20)
			grow(w, 90*mib)
		}},
		"own data beside streams": {2 + 16, func(w *cells) {
			w.openStreams(3)
			grow(w, 80*mib)
		}},
		"streams": {2 + 16, func(w *cells) {
			leave, _ := w.fill()
			leave()
		}},
	} {
		t.Run(name, func(t *testing.T) {
			withCells(t, func(t *testing.T, w *cells) {
				w.addLight("light", 512)
				c.fill(w)
				<-time.After(time.Minute)
				w.addLight("later", 1)
				if got := int(w.metric("cajun_memory_losses_total")); got > c.lost {
					t.Errorf("%d actors have lost their data, want at most %d", got, c.lost)
				}
			})
		})
	}
}

// TestHeavyActorsBehindLightOnes checks that the node stays below its limit and refuses nothing, although its first removal frees nothing.
// A sample can miss all heavy actors, see TestSampleMissesHeavyActors. So the node comes to rest between calls, and the scheduler does not choose it.
func TestHeavyActorsBehindLightOnes(t *testing.T) {
	for _, c := range []struct{ streams, between int }{{0, 0}, {0, 10}, {20, 0}, {20, 10}} {
		t.Run(fmt.Sprintf("%+v", c), func(t *testing.T) {
			withCells(t, func(t *testing.T, w *cells) {
				w.openStreams(c.streams)
				w.addLight("light", 512)
				for i := 0; i < 200 && !t.Failed(); i++ {
					w.add(w.unstored, i, "", 1)
					for j := range c.between {
						synctest.Wait()
						w.addLight(fmt.Sprint(i, "/", j, "/"), 1)
						synctest.Wait()
					}
				}
				w.wantPeak(95 * mib)
			})
		})
	}
}

// TestFewActorsGrow has three actors that grow without end among many that are in use. Garbage hides them until the limit is near.
func TestFewActorsGrow(t *testing.T) {
	for script, peak := range map[string]int64{"": 90, "litter": 100} {
		t.Run(script, func(t *testing.T) {
			withCells(t, func(t *testing.T, w *cells) {
				w.addLight("light", 512)
				w.allocate(70 * mib)
				for i := range 45 {
					w.useLight(script)
					<-time.After(time.Second)
					for j, script := range []string{"grow", "", ""} {
						if _, err := w.try(t.Context(), w.unstored, (i+j)%3, script); err != nil {
							t.Fatal(err)
						}
					}
					w.Collect(false)
					<-time.After(time.Second)
				}
				w.wantPeak(peak * mib)
				if got := w.metric("cajun_memory_losses_total"); script == "" && got > 40 {
					t.Errorf("%v actors have lost their data", got)
				}
			})
		})
	}
}

// TestSampleMissesHeavyActors has so few heavy actors that the node suspects its streams. It finds them later, and then refuses no more.
func TestSampleMissesHeavyActors(t *testing.T) {
	thorough.Slow(t, "it takes a second or more")
	withCells(t, func(t *testing.T, w *cells) {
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
			<-time.After(2 * time.Second)
			w.addLight(prefix+"last", 1)
			w.allocate(2 * mib)
			w.Collect(false)
			<-time.After(2 * time.Second)
			_, err := w.try(t.Context(), w.stored, prefix, "")
			return err
		}
		if err := fill("a"); !errors.Is(err, cajun.ErrMemoryFull) {
			t.Fatalf("after the first sample, the error is %v", err)
		}
		<-time.After(2 * time.Minute)
		if err := fill("b"); err != nil {
			t.Error(err)
		}
	})
}
