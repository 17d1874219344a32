package processes

import (
	"context"
	"fmt"
	"runtime"
	"testing"
	"time"
	"weak"

	"github.com/cajun-go/cajun"
)

// This file checks results that goroutines decode before they may return them.

// bulky is a result whose decoding takes as long as it says, like that of a large one.
type bulky time.Duration

func (b bulky) MarshalText() ([]byte, error) { return []byte(time.Duration(b).String()), nil }

func (b *bulky) UnmarshalText(text []byte) error {
	d, err := time.ParseDuration(string(text))
	time.Sleep(d)
	*b = bulky(d)
	return err
}

func fetchBulky(p *process, decoding time.Duration) (bulky, error) {
	return cajun.Step(p, "bulky", func(context.Context, string) (bulky, error) { return bulky(decoding), nil })
}

func TestSlowDecodingKeepsOrder(t *testing.T) {
	for name, place := range placesOfCode() {
		for _, decoding := range []time.Duration{10 * time.Millisecond, 500 * time.Millisecond} {
			t.Run(fmt.Sprint(name, "/", decoding), func(t *testing.T) {
				wantSameArguments(t, func(p *process, y *payment) error {
					var order string
					if err := place(p, func(p *process) error {
						results := make(chan string, 2)
						go func() {
							b, _ := fetchBulky(p, decoding)
							time.Sleep(50 * time.Microsecond)
							results <- fmt.Sprint(b)
						}()
						go func() { name, _ := deaf(p, "small", 5*time.Second); results <- name }()
						order = <-results + " " + <-results
						return nil
					}); err != nil {
						return err
					}
					if want := fmt.Sprint(bulky(decoding), " small"); order != want {
						t.Errorf("a run has got %s, want %s", order, want)
					}
					return y.pay(p, order)
				})
			})
		}
	}
}

// TestLateResultOfGoroutine has a result that is decoded while its branch loses. The code must not get it.
func TestLateResultOfGoroutine(t *testing.T) {
	for wins := 50 * time.Millisecond; wins < 400*time.Millisecond; wins += 100 * time.Millisecond { // storing the result decodes it, too
		t.Run(wins.String(), func(t *testing.T) { testLateResult(t, wins) })
	}
}

func testLateResult(t *testing.T, wins time.Duration) {
	wantSameArguments(t, func(p *process, y *payment) error {
		got := make(chan bulky, 1)
		if _, err := cajun.First(p, "group", func(*process) error { time.Sleep(wins); return nil }, func(p *process) error {
			go func() {
				b, hasEnded := cajun.Wait(p, "late", day, func(*order) (bulky, bool) { return bulky(100 * time.Millisecond), true })
				if !hasEnded && b != 0 {
					t.Error("a wait without a result has returned a value")
				}
				got <- b
			}()
			return stopped(p)
		}); err != nil {
			return err
		}
		return y.pay(p, <-got)
	})
}

func TestRunKeepsNoResultOfGoroutine(t *testing.T) {
	fakeTime(t, func(t *testing.T) {
		type page struct{ Text string }
		_, pid := startOne(t, func(p *process) error {
			results := make(chan weak.Pointer[page], 1)
			go func() {
				result, _ := cajun.Step(p, "fetch", func(context.Context, string) (*page, error) { return &page{"text"}, nil })
				results <- weak.Make(result)
			}()
			result := <-results
			time.Sleep(time.Millisecond) // until the goroutine has ended
			runtime.GC()
			return setEnd(p, result.Value() == nil)
		}, cajun.WithProcessReplay(false))
		if !await(t, pid, "end").GetBoolValue() {
			t.Error("the run keeps a result that the code has dropped")
		}
	})
}
