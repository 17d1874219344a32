package processes

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"slices"
	"testing"
	"time"
	"weak"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

// This file checks the results that branches decode.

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
					var order []string
					if err := place(p, func(p *process) error {
						return cajun.All(p, "both", 0, func(p *process) error {
							b, err := fetchBulky(p, decoding)
							time.Sleep(50 * time.Microsecond)
							order = append(order, fmt.Sprint(b))
							return err
						}, func(p *process) error {
							name, err := deaf(p, "small", 5*time.Second)
							order = append(order, name)
							return err
						})
					}); err != nil {
						return err
					}
					if want := []string{fmt.Sprint(bulky(decoding)), "small"}; !slices.Equal(order, want) {
						t.Errorf("a run has got %s, want %s", order, want)
					}
					return y.pay(p, fmt.Sprint(order))
				})
			})
		}
	}
}

func TestRunKeepsNoResultOfBranch(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		type page struct{ Text string }
		_, pid := startOne(t, func(p *process) error {
			var result weak.Pointer[page]
			err := cajun.All(p, "all", 0, func(p *process) error {
				fetched, err := cajun.Step(p, "fetch", func(context.Context, string) (*page, error) { return &page{"text"}, nil })
				result = weak.Make(fetched)
				return err
			})
			isDropped, next := cajun.Step(p, "next", func(context.Context, string) (bool, error) {
				time.Sleep(time.Millisecond) // until the goroutine of the branch has ended
				runtime.GC()
				return result.Value() == nil, nil
			})
			return errors.Join(err, next, setEnd(p, isDropped))
		}, cajun.WithProcessReplay(false))
		if !await(t, pid, "end").GetBoolValue() {
			t.Error("the run keeps a result that the code has dropped")
		}
	})
}
