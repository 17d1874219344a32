//go:build slow

package doctor

import (
	"strings"
	"testing"
)

func TestArrivals(t *testing.T) {
	words := strings.NewReplacer("PAY", "func(ctx context.Context, key string) error { return f.pay(ctx, key, v) }", "NUMBER", `fmt.Sprint("pay ", i)`)
	for code, want := range map[string]int{
		`for i := range 3 { v := <-done; p.Step(NUMBER, PAY) }`:                                                 1,
		`for i := 0; i < 3; i++ { w := <-done; v := w.ID; p.Step(NUMBER, PAY) }`:                                1,
		`for v := range done { i++; name := NUMBER; p.Step(name, PAY) }`:                                        1,
		`go func() { for v := range done { i++; p.Step(NUMBER, PAY) } }()`:                                      1,
		`for range 3 { all = append(all, <-done) }; for i, v := range all { p.Step(NUMBER, PAY) }`:              1,
		`for w := range done { all = append(all, w) }; for i := range all { v := all[i]; p.Step(NUMBER, PAY) }`: 1,

		`for v := range done { p.Step("pay "+v.ID, PAY) }`:                                                                            0,
		`for v := range done { i := v.Index; p.Step(NUMBER, PAY) }`:                                                                   0,
		`for v := range done { var name string; name = v.ID; p.Step(name, PAY) }`:                                                     0,
		`for v := range done { var name = v.ID; p.Step(name, PAY) }`:                                                                  0,
		`for v := range done { for _, part := range v.Parts { p.Step(part, PAY) } }`:                                                  0,
		`for range done { i++; p.Sleep(NUMBER, time.Second) }`:                                                                        0,
		`for i := range 3 { v := <-f.results[i]; p.Step(NUMBER, PAY) }`:                                                               0,
		`for i, result := range f.results { v := <-result; p.Step(NUMBER, PAY) }`:                                                     0,
		`for i := range 3 { p.Step(NUMBER, func(ctx context.Context, key string) error { v := <-done; return f.pay(ctx, key, v) }) }`: 0,
		`for range 3 { all = append(all, <-done) }; sortByID(all); for i, v := range all { p.Step(NUMBER, PAY) }`:                     0,
	} {
		if _, hints := checkCode("done, i := make(chan item), 0; var all []item; " + words.Replace(code)); len(hints) != want {
			t.Errorf("%s\nhas the hints %v, want %d", code, hints, want)
		}
	}
}
